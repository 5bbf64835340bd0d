//! Hybrid clocks: times of day that respect causes (Kulkarni, Demirbas, Madappa, Avva and Leone 2014).
//!
//! [paper]: https://cse.buffalo.edu/tech-reports/2014-04.pdf

use super::{Clocks, Variant};
use engine::sim::Micros;
use serde::Serialize;

/// A reading of a hybrid clock. The time decides which of two is greater, then the count.
#[derive(Copy, Clone, PartialEq, Eq, PartialOrd, Ord, Hash, Debug, Serialize)]
pub struct Hybrid {
    /// The latest reading of a wall clock that the event knows of, in microseconds since the run began.
    pub time_us: i64,
    /// Orders the events that share `time_us`: it grows by one from cause to effect.
    pub count: u32,
}

impl Hybrid {
    /// Less than every reading.
    pub const FIRST: Self = Self { time_us: i64::MIN, count: 0 };
}

impl Clocks {
    /// The next reading at an event that received nothing (figure 5): the wall clock, unless it is behind.
    pub(super) fn next_hybrid(&self, last: Hybrid, wall_us: i64) -> Hybrid {
        if wall_us > last.time_us {
            return Hybrid { time_us: wall_us, count: 0 };
        }
        Hybrid { count: last.count + 1, ..last }
    }

    /// The reading on receiving a payment (figure 5): the latest known time, and one more than the
    /// highest count seen with that time.
    pub(super) fn receipt_hybrid(&self, last: Hybrid, payment: Hybrid, wall_us: i64) -> Hybrid {
        let time_us = wall_us.max(last.time_us).max(payment.time_us);
        if self.variants.has(Variant::EqualNotCounted) {
            let count = if time_us > last.time_us { 0 } else { last.count };
            return Hybrid { time_us, count };
        }
        let known = [last, payment].into_iter();
        let same = known.filter(|known| known.time_us == time_us);
        let count = same.map(|known| known.count + 1).max();
        Hybrid { time_us, count: count.unwrap_or(0) }
    }

    /// Whether a payment comes from so far in the future that its clock must be wrong.
    pub(super) fn is_refused(&self, payment: Hybrid, wall_us: i64) -> bool {
        let bound = self.bound.filter(|_| !self.variants.has(Variant::BelievesAll));
        let ahead_us = payment.time_us.saturating_sub(wall_us);
        bound.is_some_and(|bound| ahead_us > span_us(bound))
    }
}

/// A duration as signed microseconds, for arithmetic with clock readings.
pub fn span_us(span: Micros) -> i64 {
    i64::try_from(span.0).unwrap_or(i64::MAX)
}
