//! The figures of one trial, or of several together.

use super::judge::{Fate, Request};
use super::trial::{Counted, Ratio, Trial};
use crate::sim::Micros;

/// A 99th percentile of fewer requests would be that of a handful.
const SLOW_REQUESTS_MIN: usize = 1_000;

/// The pooled counts of some trials.
#[derive(Clone, PartialEq, Debug, Default)]
pub struct Figures {
    /// How many they are.
    pub trials: u32,
    /// Their needless elections, if those are counted.
    pub elections: Option<u32>,
    /// Their requests; none if keys are counted.
    pub requests: Vec<Request>,
    /// Their messages.
    pub messages: u32,
    /// Their calls to the service, if those are counted.
    pub calls: Option<u32>,
    /// Their keys, if those are counted.
    pub keys: Option<Ratio>,
}

impl Figures {
    /// Pools trials.
    pub fn of<'a>(trials: impl IntoIterator<Item = &'a Trial>) -> Self {
        let mut sum = Self::default();
        for trial in trials {
            sum.trials += 1;
            match &trial.counted {
                Counted::Requests { each, messages, calls, elections } => {
                    sum.elections = elections.map(|elections| elections + sum.elections.unwrap_or(0));
                    sum.requests.extend(each);
                    sum.messages += messages;
                    sum.calls = calls.map(|calls| calls + sum.calls.unwrap_or(0));
                }
                Counted::Keys(ratio) => {
                    let before = sum.keys.unwrap_or(Ratio { part: 0, whole: 0 });
                    sum.keys = Some(Ratio { part: before.part + ratio.part, whole: before.whole + ratio.whole });
                }
            }
        }
        sum
    }

    /// The figures of those requests that pass a test.
    pub fn only(&self, test: impl Fn(&Request) -> bool) -> Self {
        Self { requests: self.requests.iter().copied().filter(test).collect(), ..Self::default() }
    }

    /// How many requests had this fate.
    pub fn count(&self, fate: Fate) -> usize {
        self.requests.iter().filter(|request| request.fate == fate).count()
    }

    /// The share of requests with this fate, from 0 to 1.
    pub fn share(&self, fate: Fate) -> f64 {
        self.count(fate) as f64 / self.requests.len().max(1) as f64
    }

    /// The time within which so many percent of the requests were answered, by nearest rank. A failed request counts
    /// as the slowest, so there is none if too many failed.
    fn percentile(&self, percent: usize) -> Option<Micros> {
        let mut times: Vec<Micros> = self.requests.iter().filter_map(|request| request.took).collect();
        let rank = (self.requests.len() * percent).div_ceil(100).checked_sub(1)?;
        (rank < times.len()).then(|| *times.select_nth_unstable(rank).1)
    }

    /// The median time.
    pub fn median(&self) -> Option<Micros> {
        self.percentile(50)
    }

    /// The 99th percentile, if there are enough requests for one.
    pub fn slow(&self) -> Option<Micros> {
        if self.requests.len() < SLOW_REQUESTS_MIN {
            return None;
        }
        self.percentile(99)
    }

    /// The longest time of a request that did not fail.
    pub fn longest(&self) -> Option<Micros> {
        self.requests.iter().filter_map(|request| request.took).max()
    }

    /// Calls to the service for each request.
    pub fn load(&self) -> Option<f64> {
        self.calls.map(|calls| f64::from(calls) / self.requests.len() as f64)
    }

    /// Needless elections in a trial, on average.
    pub fn elections_per_trial(&self) -> Option<f64> {
        self.elections.map(|elections| f64::from(elections) / f64::from(self.trials))
    }

    /// Whether the service, whose load is counted, serves under half in the last quarter of the run.
    pub fn ends_overloaded(&self) -> bool {
        let last = self.only(|request| request.is_late_in_run);
        self.calls.is_some() && !last.requests.is_empty() && last.share(Fate::Served) < 0.5
    }
}
