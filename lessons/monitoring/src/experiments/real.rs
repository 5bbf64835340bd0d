//! The fast burn alert in real units: a promise of 99.9 % and a window of a full hour. The monitor's own rule reads
//! computed counters, because an hour of requests would take too long to simulate.

use super::{EAGER, FAST_RULE, PPM_PER_PERCENT, fault_start, is_eager, seconds};
use crate::protocol::{self, Monitoring, Rule, SCRAPE_EVERY, Sample};
use engine::sim::Micros;
use kit::session::{Param, Params};
use kit::{param, sweep};

/// A real hour.
pub const HOUR: Micros = Micros::from_s(3_600);
/// How many requests in a million may fail.
const BUDGET_PPM: u32 = 1_000;
/// The time between two requests.
const ASK_EVERY: Micros = Micros::from_ms(1);

/// The parameters of the experiment on the time until an alert.
#[rustfmt::skip]
pub static PARAMS: [Param; 3] = [
    sweep::FINE,
    EAGER,
    param!("real", flag, default: 0,
        label: ("Real units", "实际单位"),
        help: ("The window is a full hour, and the promise is 99.9 %.", "窗口为整整一小时，承诺的成功率为 99.9%。")),
];

/// Whether the experiment uses real units.
pub fn is_chosen(params: &Params) -> bool {
    params.is_on(&PARAMS, "real")
}

/// The seconds until the failures reach the limit, in theory.
pub fn until_limit(percent: f64) -> f64 {
    // The fast alert's limit, as a multiple of the error budget.
    const FAST_BURN_RATE: f64 = 14.4;
    FAST_BURN_RATE * f64::from(BUDGET_PPM) / PPM_PER_PERCENT * seconds(HOUR) / percent
}

/// After a healthy hour, the given percentage of requests fail. Returns the seconds until the alert fires.
pub fn until_alert(params: &Params, percent: f64, seed: u64) -> Option<f64> {
    let service = Monitoring { budget_ppm: Some(BUDGET_PPM), ..Monitoring::new(1) };
    let fast = service.rules()[FAST_RULE];
    // The lesson's windows are scaled down, so that `protocol::HOUR` stands for an hour. Scale them back up.
    let stretched = |window: Micros| Micros(window.0 * (HOUR.0 / protocol::HOUR.0));
    let rule = Rule { long: stretched(fast.long), short: stretched(fast.short), ..fast };
    let failing_from = HOUR + fault_start(seed);
    let sample = |at: Micros| Sample {
        at,
        requests: at.0 / ASK_EVERY.0,
        failed: ((at.0.saturating_sub(failing_from.0) / ASK_EVERY.0) as f64 * percent / 100.0) as u64,
        ..Sample::default()
    };
    let mut scrapes = (0..HOUR.0 / SCRAPE_EVERY.0).map(|round| HOUR + Micros(round * SCRAPE_EVERY.0));
    // No counter is reset here, so only the samples at the ends of the windows matter.
    let exceeded_at = scrapes.find(|&at| {
        let samples = [at - rule.long, at - rule.short, at].map(sample);
        service.holds(&rule, &samples) == Some(true)
    })?;
    let fires_at = if is_eager(params) { exceeded_at } else { exceeded_at + SCRAPE_EVERY };
    Some(seconds(fires_at - failing_from))
}
