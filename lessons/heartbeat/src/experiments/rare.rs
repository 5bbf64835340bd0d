//! False alarms that are too rare to count, measured by importance sampling: we draw delays that often cause an alarm,
//! and weight each alarm by how much less likely its delays are on the real network.

use super::{DELAY, DELAY_STREAM, DETECTOR, DEVIATION, INTERVAL_US, TRIAL_HEARTBEATS, WINDOW, deviations};
use engine::sim::{Latency, Micros, Random};

/// The highest threshold at which normal delays raise enough alarms to count them.
pub const COUNTED_MAX: f64 = 3.0;

/// A normal delay whose mean is moved by `shift` standard deviations, and the likelihood ratio that undoes the shift.
fn shifted_delay(random: &mut Random, shift: f64) -> (i64, f64) {
    // A latency is never negative, so the noise is drawn around a distant mean.
    let (distant_mean, deviation) = (Micros::from_ms(100), DEVIATION.0 as f64);
    let noise = Latency::Normal(distant_mean, DEVIATION).draw(random).0 as f64 - distant_mean.0 as f64;
    let z_score = noise / deviation + shift;
    let delay = (DELAY.0 as f64 + z_score * deviation).max(0.0);
    // The density of N(0, 1) divided by that of N(shift, 1), at `z_score`.
    let weight = libm::exp(shift * (shift / 2.0 - z_score));
    (delay as i64, weight)
}

/// The share of heartbeats that raise a false alarm when delays are normal.
///
/// A window of ordinary intervals slides along with its last slot free. At each position, we try a pair of shifted
/// heartbeats: an early one fills that slot, and a late one may raise the alarm. The pair is then discarded.
pub fn share(threshold: f64, seed: u64) -> f64 {
    let allowed_deviations = deviations(threshold);
    // The likeliest cause of an alarm is an early heartbeat followed by an equally late one.
    let shift = allowed_deviations / core::f64::consts::SQRT_2;
    let mut random = Random::stream(seed, DELAY_STREAM);
    let mut intervals = Vec::with_capacity(WINDOW);
    let (mut previous_delay, _) = shifted_delay(&mut random, 0.0);
    let mut alarms = 0.0;
    for _ in 1..WINDOW as u32 + TRIAL_HEARTBEATS {
        if intervals.len() == WINDOW - 1 {
            let (early, early_weight) = shifted_delay(&mut random, -shift);
            let (late, late_weight) = shifted_delay(&mut random, shift);
            // The detector learns from the early heartbeat before it judges the late one.
            intervals.push(INTERVAL_US + early - previous_delay);
            let (mean, deviation) = DETECTOR.usual(&intervals);
            let late_interval = INTERVAL_US + late - early;
            if (late_interval - mean) as f64 > allowed_deviations * deviation as f64 {
                alarms += early_weight * late_weight;
            }
            // Discard the early heartbeat, and slide the window.
            intervals.pop();
            intervals.remove(0);
        }
        let (next_delay, _) = shifted_delay(&mut random, 0.0);
        intervals.push(INTERVAL_US + next_delay - previous_delay);
        previous_delay = next_delay;
    }
    alarms / f64::from(TRIAL_HEARTBEATS)
}
