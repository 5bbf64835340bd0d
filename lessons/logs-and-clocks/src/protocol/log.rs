//! Log entries, and the orders in which the collector can sort them (Lamport 1978).

use super::{Log, Stamp};
use engine::sim::{NodeId, Sorted};
use serde::{Deserialize, Serialize};

/// An event at a bank.
#[derive(Copy, Clone, PartialEq, Eq, Hash, Debug, Serialize)]
pub enum Event {
    /// It checked its books, a purely local event.
    Checked,
    /// It paid another bank.
    Paid {
        /// The other bank.
        to: NodeId,
    },
    /// It was paid by another bank.
    WasPaid {
        /// The other bank.
        by: NodeId,
        /// The number of the payment's entry in the other bank's log.
        entry: u32,
    },
}

/// One entry of a bank's log: one event.
#[derive(Clone, PartialEq, Eq, Hash, Debug, Serialize)]
#[allow(missing_docs)]
pub struct Entry {
    pub bank: NodeId,
    /// Its number in the log of that bank, from one.
    pub number: u32,
    pub event: Event,
    /// The bank's wall-clock time, in microseconds since the run began.
    pub clock_us: i64,
    /// Its Lamport time, vector and hybrid time.
    pub stamp: Stamp,
}

impl Entry {
    /// This entry's direct causes, as (bank, number): the previous entry in its bank's log, and the
    /// payment's entry.
    pub fn causes(&self) -> impl Iterator<Item = (NodeId, u32)> + use<> {
        let before = (self.number > 1).then(|| (self.bank, self.number - 1));
        let payment = match self.event {
            Event::WasPaid { by, entry } => Some((by, entry)),
            Event::Checked | Event::Paid { .. } => None,
        };
        before.into_iter().chain(payment)
    }

    /// Whether this is the entry of that bank with that number.
    pub fn is(&self, (bank, number): (NodeId, u32)) -> bool {
        self.bank == bank && self.number == number
    }
}

/// The collector's sort order.
#[derive(Copy, Clone, PartialEq, Eq, Hash, Debug, Default, Serialize, Deserialize)]
pub enum Order {
    /// By the times that the banks' wall clocks showed.
    #[default]
    Clock,
    /// By Lamport times, and equal ones by the numbers of the banks.
    Lamport,
    /// By the readings of hybrid clocks, and equal ones by the numbers of the banks.
    Hybrid,
    /// By vector sum: anything that happened before an event has a smaller sum.
    Vector,
    /// In order of arrival.
    Arrival,
    /// By wall clocks, except that every entry waits for its causes.
    Causal,
}

impl Order {
    /// Every order.
    pub const ALL: [Self; 6] = [Self::Clock, Self::Lamport, Self::Hybrid, Self::Vector, Self::Arrival, Self::Causal];

    /// The sort key of an entry that arrived after `position` others: smaller keys come first.
    pub(super) fn place(self, entry: &Entry, position: usize) -> (i64, u32, NodeId, u32) {
        let first = match self {
            Self::Clock | Self::Causal => entry.clock_us,
            Self::Lamport => i64::try_from(entry.stamp.time).unwrap_or(i64::MAX),
            Self::Hybrid => entry.stamp.hybrid.time_us,
            Self::Vector => entry.stamp.vector.iter().copied().map(i64::from).sum(),
            Self::Arrival => i64::try_from(position).unwrap_or(i64::MAX),
        };
        let tie_break = match self {
            Self::Hybrid => entry.stamp.hybrid.count,
            _ => 0,
        };
        (first, tie_break, entry.bank, entry.number)
    }
}

/// Where an entry's direct causes are in a sorted log.
#[derive(Copy, Clone, PartialEq, Eq, Debug)]
pub enum Standing {
    /// All causes come before the entry.
    Sound,
    /// A cause comes after the entry.
    Early,
    /// A cause is missing from the log.
    Orphan,
}

/// A log sorted in this order, with each entry's standing.
pub fn sorted(log: &Log, order: Order) -> Vec<(&Entry, Standing)> {
    sorted_since(log, order, 0)
}

/// Like [`sorted`], but only for the entries from position `first` on.
pub fn sorted_since(log: &Log, order: Order, first: usize) -> Vec<(&Entry, Standing)> {
    let mut positions: Vec<usize> = (first..log.len()).collect();
    positions.sort_by_key(|at| log.get(*at).map(|entry| order.place(entry, *at)));
    if order == Order::Causal {
        return causes_first(log, &positions, first);
    }
    let row = |at| Some((log.get(at)?, log.standing(at, order)));
    positions.into_iter().filter_map(row).collect()
}

/// A topological sort: repeatedly lists the earliest entry whose causes are listed. `by_clock` has the positions in
/// wall-clock order, and an entry's rank is its index there. The entries before position `first` count as listed.
fn causes_first<'a>(log: &'a Log, by_clock: &[usize], first: usize) -> Vec<(&'a Entry, Standing)> {
    // Only entries that are not yet listed have a rank.
    let mut ranks = vec![None; by_clock.len()];
    for (rank, at) in by_clock.iter().enumerate() {
        ranks[at - first] = Some(rank);
    }
    let unlisted_rank = |ranks: &[Option<usize>], at: usize| ranks[at.checked_sub(first)?];
    let mut rows = Vec::with_capacity(by_clock.len());
    // The entries whose causes are all listed, by rank.
    let mut ready = Sorted::new();
    // The entries that may have become ready: at first all, then the direct effects of the one just listed.
    let mut candidates = by_clock.to_vec();
    let mut cycle_breakers = by_clock.iter().copied();
    loop {
        for at in candidates.drain(..) {
            let causes = log.get(at).into_iter().flat_map(Entry::causes);
            if let Some(rank) = unlisted_rank(&ranks, at)
                && causes.filter_map(|cause| log.position(cause)).all(|cause| unlisted_rank(&ranks, cause).is_none())
            {
                ready.insert(rank, at);
            }
        }
        // A wiped bank reuses its numbers, so causes can form a cycle in which no entry is ready. The earliest
        // unlisted entry then comes next.
        let is_cycle = ready.is_empty();
        let next = ready.pop_first().map(|(_, at)| at);
        let next = next.or_else(|| cycle_breakers.find(|at| unlisted_rank(&ranks, *at).is_some()));
        let Some((at, entry)) = next.and_then(|at| Some((at, log.get(at)?))) else {
            return rows;
        };
        ranks[at - first] = None;
        rows.push(match log.standing(at, Order::Causal) {
            Standing::Sound if is_cycle => (entry, Standing::Early),
            standing => (entry, standing),
        });
        candidates.extend(log.position((entry.bank, entry.number + 1)));
        candidates.extend(log.receipts_of((entry.bank, entry.number)));
    }
}
