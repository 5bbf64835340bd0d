//! Counters, as a monitor reads them: they only grow, and begin at zero again when their owner does (Prometheus
//! documentation).

use super::{Monitoring, Variant};
use engine::sim::{Cx, Micros};
use serde::Serialize;

/// A node's report on its requests.
#[derive(Copy, Clone, PartialEq, Eq, Hash, Debug, Default, Serialize)]
pub struct Sample {
    /// When it was taken, by the node's clock.
    pub at: Micros,
    /// When the node started, by the same clock. Its counters began at zero then.
    pub born: Micros,
    /// How many requests it has sent or handled since then.
    pub requests: u64,
    /// How many of them have failed, as far as it knows.
    pub failed: u64,
    /// How full its disk is, in parts per million.
    pub used_ppm: u32,
    /// Whether it fails the deep health check.
    #[serde(skip_serializing_if = "core::ops::Not::not")]
    pub is_unhealthy: bool,
}

impl Sample {
    /// Whether the counters have restarted from zero since an earlier sample.
    pub(super) fn is_reset_since(&self, earlier: &Self) -> bool {
        self.born != earlier.born
    }
}

/// By how much counters have grown.
#[derive(Copy, Clone, PartialEq, Eq, Debug, Default)]
pub struct Growth {
    /// From the first sample that counts to the last.
    pub over: Micros,
    /// By how many requests.
    pub requests: u64,
    /// By how many that failed.
    pub failed: u64,
}

/// The index of the first sample of a window that ends at the newest sample. It is the latest sample that is at
/// least `window` older, or else the oldest.
pub(super) fn beginning(samples: &[Sample], window: Micros) -> usize {
    let newest = samples.last().map_or(Micros::ZERO, |sample| sample.at);
    let is_old = |sample: &Sample| sample.at + window <= newest;
    samples.iter().rposition(is_old).unwrap_or(0)
}

impl Monitoring {
    /// By how much the counters of a node have grown in a window that ends with its newest sample.
    pub fn increase(&self, samples: &[Sample], window: Micros) -> Growth {
        let samples = &samples[beginning(samples, window)..];
        let (Some(first), Some(last)) = (samples.first(), samples.last()) else {
            return Growth::default();
        };
        let mut growth = Growth { over: last.at - first.at, ..Growth::default() };
        for pair in samples.windows(2) {
            let (mut before, after) = (pair[0], pair[1]);
            // After a restart, all that a counter shows is new.
            if after.is_reset_since(&before) && !self.variants.has(Variant::ResetIsNegative) {
                before = Sample::default();
            }
            // If a restart goes unnoticed, `to` can be less than `from`, and the difference wraps round.
            let add = |sum: u64, from: u64, to: u64| sum.wrapping_add(to.wrapping_sub(from));
            growth.requests = add(growth.requests, before.requests, after.requests);
            growth.failed = add(growth.failed, before.failed, after.failed);
        }
        growth
    }

    /// Sends the monitor the counters it asked for.
    pub(super) fn answer_scrape(&self, sample: Sample, asked_at: Micros, cx: &mut Cx<Self>) {
        cx.send(self.monitor(), super::Message::Sample { asked_at, sample });
    }
}
