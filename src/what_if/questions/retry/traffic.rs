//! The service that a run simulates, and its traffic.
//!
//! A large service gets too many requests for a run. It is then replaced by a smaller one that is as busy, and whose
//! queue takes as long to work off. Fewer workers make calls wait a little longer, so the smaller one errs on the bad side.

use crate::protocols::retry::OPS_MAX;
use crate::sim::Micros;
use crate::what_if::{Trouble, Values};

pub(super) const TAIL_PERCENT: u64 = 5;
/// The stage draws twenty clients well. The lesson takes ten times as many.
const CLIENTS: (u64, u64) = (20, 200);
/// With five trials, this is enough for a 99th percentile.
const REQUESTS_MIN: u64 = 300;
/// A service is made smaller until a run has about this many requests, but keeps so many workers.
const REQUESTS_WANTED: u64 = 2_500;
const WORKERS_WANTED_MIN: u64 = 8;
/// With more requests than this, three attempts each come near the limit of steps. It then loses more workers.
const REQUESTS_MAX: u64 = 8_000;
const WORKERS_MIN: u64 = 2;
/// The most that the lesson takes.
const WORKERS_MAX: u64 = 64;
/// All rows get the same workers, so the length of a run is estimated as if no request stayed open longer than this.
const LIFETIME_USUAL: Micros = Micros::from_s(5);

#[derive(Copy, Clone, PartialEq, Eq)]
pub(super) struct Service {
    pub workers: u64,
    pub queue: u64,
    pub call_ms: u64,
    pub slow_ms: u64,
    busy: u64,
}

impl Service {
    /// The user's own.
    pub fn of(numbers: &Values) -> Self {
        let [workers, queue, call_ms, slow_ms, busy] =
            ["workers", "queue", "call_ms", "slow_ms", "busy"].map(|key| numbers.number(key));
        Self { workers, queue, call_ms, slow_ms: slow_ms.max(call_ms), busy }
    }

    /// The one that is simulated. `timeout_ms` is the least time after which a client does not wait for a call.
    pub fn simulated(numbers: &Values, incident: Trouble, timeout_ms: u64) -> Self {
        let own = Self::of(numbers);
        let length = 2.0 * seconds(numbers.ms("wait_ms").min(LIFETIME_USUAL)) + seconds(own.window(numbers, incident));
        let requests_per_worker = own.rate() * length / own.workers as f64;
        let fitting = |requests: u64, least: u64| ((requests as f64 / requests_per_worker) as u64).max(least);
        let mut workers = own.workers.min(WORKERS_MAX).min(fitting(REQUESTS_WANTED, WORKERS_WANTED_MIN));
        // Longer calls would falsify the times of a normal day. Beside a freeze they matter little while they stay far
        // below the timeout.
        let stretch_max = if incident == Trouble::Freeze { (timeout_ms / (4 * own.slow_ms)).max(1) } else { 1 };
        let stretch = ((requests_per_worker * workers as f64) as u64 / REQUESTS_WANTED).clamp(1, stretch_max);
        workers = workers.min(fitting(REQUESTS_MAX * stretch, WORKERS_MIN));
        // Few workers need some room for the bursts that many take in their stride.
        let queue_min = (own.queue + own.workers - workers).min(2 * workers);
        let queue = (own.queue * workers).div_ceil(own.workers * stretch).max(queue_min);
        Self { workers, queue, call_ms: own.call_ms * stretch, slow_ms: own.slow_ms * stretch, ..own }
    }

    /// The mean time of a call, with the slow ones.
    pub fn call(&self) -> Micros {
        Micros(1_000 * self.call_ms + 10 * (self.slow_ms - self.call_ms) * TAIL_PERCENT)
    }

    /// Requests per second.
    pub fn rate(&self) -> f64 {
        (self.workers * self.busy) as f64 / (100.0 * seconds(self.call()))
    }

    /// The time in which so many requests come.
    fn time_of(&self, requests: u64) -> Micros {
        Micros(requests * (100 * self.call().0 / (self.workers * self.busy)))
    }

    /// The lesson's settings for its clients. `lifetime` is the longest that a request stays open.
    pub fn clients(&self, lifetime: Micros) -> String {
        // On average, each client stays a quarter below its limit of open requests. It asks at least once a minute if
        // it can, and so seldom that whole milliseconds are exact enough.
        let (period_min, gap) = ((4 * lifetime.0 / (3 * OPS_MAX as u64)).max(50_000), self.time_of(1).0);
        let clients = period_min.div_ceil(gap).clamp(CLIENTS.0, CLIENTS.1).min(60_000_000 / gap).max(1);
        format!("clients={clients} ask_every_ms={}", (clients * gap + 500) / 1000)
    }

    /// How long requests are counted. Without retries, the service would have caught up with a freeze after half of
    /// that, so a row that still fails in the last quarter has kept it overloaded.
    pub fn window(&self, numbers: &Values, incident: Trouble) -> Micros {
        let usual = self.time_of(REQUESTS_MIN);
        if incident != Trouble::Freeze {
            return usual;
        }
        let longest = numbers.ms("freeze_ms").0 * 7 / 5;
        let backlog = longest.min(self.time_of(self.queue).0);
        usual.max(Micros(2 * (longest + backlog * self.busy / (100 - self.busy))))
    }
}

fn seconds(span: Micros) -> f64 {
    span.0 as f64 / 1e6
}
