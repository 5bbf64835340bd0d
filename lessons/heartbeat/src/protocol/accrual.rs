//! How long the monitor waits when it learns from earlier heartbeats: the φ accrual detector (Hayashibara, Défago, Yared
//! and Katayama 2004).
//!
//! By default, it assumes that inter-arrival times are normally distributed. After a silence of `t`, φ is
//! -log10 of the probability that the next heartbeat arrives later still. The server is suspected
//! when φ reaches a threshold or, equivalently, when the silence reaches the mean plus a certain
//! number of standard deviations, which is how it is computed here.

use super::watched::span_us;
use super::{Heartbeat, LocalUs, Variant, Watched};
use engine::sim::Micros;

/// A gap longer than this many heartbeat intervals counts as an outage rather than normal
/// behaviour.
pub const OUTAGE: u64 = 5;

/// The thresholds that can be chosen, and by how many millionths of a standard deviation a silence exceeds the mean
/// when φ reaches them: exactly, and by the logistic approximation.
pub const QUANTILES: [(u16, i64, i64); 6] = [
    (1, 1_281_552, 1_282_215),
    (2, 2_326_348, 2_322_746),
    (3, 3_090_232, 3_058_938),
    (5, 4_264_891, 4_119_191),
    (8, 5_612_001, 5_225_987),
    (12, 7_034_484, 6_292_124),
];

/// The natural logarithm of ten, in millionths.
const LN_10_MICRO: i64 = 2_302_585;

/// The distribution that the detector assumes for intervals.
#[derive(Copy, Clone, PartialEq, Eq, Debug)]
pub enum Distribution {
    /// The normal distribution, as in the paper.
    Normal,
    /// A logistic approximation of the normal distribution, as in Akka.
    Logistic,
    /// The exponential distribution, as in Cassandra. It ignores the deviation.
    Exponential,
}

impl Distribution {
    /// The probability that an interval is longer than this silence. Decisions use [`Accrual::deadline`] instead.
    pub fn later(self, silence: f64, mean: f64, deviation: f64) -> f64 {
        let y = (silence - mean) / deviation;
        match self {
            Self::Normal => libm::erfc(y / core::f64::consts::SQRT_2) / 2.0,
            Self::Logistic => 1.0 / (1.0 + libm::exp(y * (1.5976 + 0.070_566 * y * y))),
            Self::Exponential => libm::exp(-silence / mean),
        }
    }
}

/// The settings of the accrual detector.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Accrual {
    /// The φ at which a server is suspected: one of [`QUANTILES`].
    pub threshold: u16,
    /// The distribution that it assumes.
    pub distribution: Distribution,
    /// How many intervals the monitor remembers of each server.
    pub window: u16,
    /// The least standard deviation that it assumes, so that a steady network makes it no less patient.
    pub least_deviation: Micros,
}

impl Accrual {
    /// By how many millionths of a standard deviation a silence may exceed the mean.
    pub fn quantile(&self) -> i64 {
        let found = QUANTILES.iter().find(|(of, ..)| *of == self.threshold);
        let (_, exact, logistic) = *found.unwrap_or(&QUANTILES[0]);
        if self.distribution == Distribution::Logistic { logistic } else { exact }
    }

    /// The mean and the standard deviation that these intervals suggest.
    pub fn usual(&self, intervals: &[LocalUs]) -> (LocalUs, LocalUs) {
        let count = i64::try_from(intervals.len()).unwrap_or(1).max(1);
        let mean = intervals.iter().sum::<LocalUs>() / count;
        let squares = intervals.iter().map(|interval| (interval - mean).saturating_pow(2));
        let deviation = (squares.fold(0, i64::saturating_add) / count).isqrt();
        (mean, deviation.max(span_us(self.least_deviation)))
    }

    /// How long a silence may last after these intervals, in microseconds.
    pub fn patience(&self, intervals: &[LocalUs]) -> LocalUs {
        let (mean, deviation) = self.usual(intervals);
        self.deadline(mean, deviation)
    }

    /// The silence at which φ reaches the threshold, in microseconds.
    pub fn deadline(&self, mean: LocalUs, deviation: LocalUs) -> LocalUs {
        if self.distribution == Distribution::Exponential {
            return mean.saturating_mul(i64::from(self.threshold) * LN_10_MICRO) / 1_000_000;
        }
        mean + deviation * self.quantile() / 1_000_000
    }
}

impl Heartbeat {
    /// The monitor's initial estimate for a server it has not heard from: two intervals with the
    /// correct mean and a large deviation.
    pub(super) fn first_intervals(&self) -> Vec<LocalUs> {
        let interval = span_us(self.interval);
        match self.accrual {
            Some(_) => vec![interval * 3 / 4, interval * 5 / 4],
            None => Vec::new(),
        }
    }

    /// Records a heartbeat and, if `learns`, adds the interval before it to the window. Returns true if this ends a
    /// suspicion.
    pub(super) fn heard_by_accrual(
        &self,
        accrual: &Accrual,
        watched: &mut Watched,
        (sent_at, now): (LocalUs, LocalUs),
        learns: bool,
    ) -> bool {
        if watched.newest.is_some_and(|newest| sent_at <= newest) {
            return false;
        }
        watched.newest = Some(sent_at);
        let longest = Micros(self.interval.0 * OUTAGE);
        let interval = watched.heard_at.map(|before| now - before);
        let is_usual = |interval: &LocalUs| {
            let has = |variant| self.variants.has(variant);
            let is_skipped = (*interval > span_us(longest) && !has(Variant::OutagesCount))
                || (has(Variant::OnlyShorter) && *interval >= accrual.usual(&watched.intervals).0)
                || (has(Variant::SkipsNegative) && *interval < 0);
            !is_skipped
        };
        if let Some(interval) = interval.filter(is_usual).filter(|_| learns) {
            if watched.intervals.len() >= usize::from(accrual.window) {
                watched.intervals.remove(0);
            }
            watched.intervals.push(interval);
        }
        let fresh_until = now + accrual.patience(&watched.intervals);
        self.refresh(watched, fresh_until, now)
    }
}
