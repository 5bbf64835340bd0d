//! A log with an index of causes and effects (Lamport 1978). Appending and looking up take constant time.
//!
//! An entry has a *number* in its own bank's log, from one, and a *position* (`at`) in this log, from zero. The
//! properties ask about the sorted log at every step, and sorting it each time would be too slow. So each append
//! updates two summaries for every sort order: the first few entries (`tops`), and how many receipts are listed after
//! their causes, before them or without them (`standings`).

use super::pages::Pages;
use super::{Entry, Event, Hybrid, Order, Standing};
use core::hash::{Hash, Hasher};
use engine::sim::NodeId;
use std::rc::Rc;

/// How many of the first entries in each order are indexed.
const TOP: usize = 16;

/// The index for one bank. Its keys are entry numbers, and its values are positions in the log.
#[derive(Clone, PartialEq, Eq, Debug, Default)]
struct BankIndex {
    positions: Pages<usize>,
    /// A payment has several receipts only after a disk has lost data.
    receipts: Pages<Vec<usize>>,
    /// How many of the bank's entries the log has.
    count: usize,
    /// The number of the last one.
    last: u32,
}

/// Entries in the order in which they were appended.
#[derive(Clone, PartialEq, Eq, Debug, Default)]
pub struct Log {
    entries: Pages<Entry>,
    len: usize,
    banks: Vec<BankIndex>,
    /// The number of receipts, by sort order and by [`Standing`]: whether their causes come first, later or not at all.
    standings: [[i32; 3]; Order::ALL.len()],
    /// The positions of the first entries, by order. A small backup needs no others, however long the log is.
    tops: Rc<[Vec<usize>; Order::ALL.len()]>,
    latest_clock_us: Option<i64>,
    latest_hybrid: Option<Hybrid>,
}

impl Log {
    /// Appends an entry. Its number must exceed all earlier numbers of its bank.
    pub fn push(&mut self, entry: Entry) {
        let at = self.len;
        // These receipts arrived before their payment, so their standing changes. They are taken out of the
        // counts here, and counted again once the entry is in the log.
        let mut changed = self.receipts_of((entry.bank, entry.number)).to_vec();
        self.tally(&changed, -1);
        let index = self.index_of(entry.bank);
        *index.positions.slot(entry.number as usize) = Some(at);
        index.count += 1;
        index.last = entry.number;
        if let Event::WasPaid { by, entry } = entry.event {
            let receipts = self.index_of(by).receipts.slot(entry as usize);
            receipts.get_or_insert_default().push(at);
            changed.push(at);
        }
        self.latest_clock_us = self.latest_clock_us.max(Some(entry.clock_us));
        self.latest_hybrid = self.latest_hybrid.max(Some(entry.stamp.hybrid));
        *self.entries.slot(at) = Some(entry);
        self.len += 1;
        self.tally(&changed, 1);
        for order in Order::ALL {
            self.rank(at, order);
        }
    }

    /// Inserts the entry at position `at` into `tops`, if it is among the first `TOP` in this order.
    fn rank(&mut self, at: usize, order: Order) {
        let sort_key = |at| self.get(at).map(|entry| order.place(entry, at));
        let (own, top) = (sort_key(at), &self.tops[order as usize]);
        let above = top.iter().rposition(|other| sort_key(*other) < own);
        let rank = above.map_or(0, |above| above + 1);
        if rank < TOP {
            let top = &mut Rc::make_mut(&mut self.tops)[order as usize];
            top.insert(rank, at);
            top.truncate(TOP);
        }
    }

    /// The positions of the first `count` entries in an order; `None` if only sorting the whole log can tell. Causal
    /// order has no sort key, so it always needs that.
    pub fn top(&self, order: Order, count: u32) -> Option<&[usize]> {
        let top = self.tops[order as usize].get(..self.len.min(count as usize));
        top.filter(|top| top.is_empty() || order != Order::Causal)
    }

    /// The entries in a cut, bank by bank.
    pub fn within<'a>(&'a self, cut: &'a [u32]) -> impl Iterator<Item = &'a Entry> {
        (0..).map(NodeId).zip(cut).flat_map(move |(bank, count)| {
            (1..=self.last_of(bank).min(*count)).filter_map(move |number| self.find((bank, number)))
        })
    }

    fn index_of(&mut self, bank: NodeId) -> &mut BankIndex {
        let banks = self.banks.len().max(bank.index() + 1);
        self.banks.resize_with(banks, BankIndex::default);
        &mut self.banks[bank.index()]
    }

    /// Adds `change` to `standings` for the receipts at these positions, in every order.
    fn tally(&mut self, receipts: &[usize], change: i32) {
        for at in receipts {
            for order in Order::ALL {
                self.standings[order as usize][self.standing(*at, order) as usize] += change;
            }
        }
    }

    /// The number of entries.
    pub fn len(&self) -> usize {
        self.len
    }

    /// Whether there are no entries.
    pub fn is_empty(&self) -> bool {
        self.len == 0
    }

    /// The entry at a position.
    pub fn get(&self, at: usize) -> Option<&Entry> {
        self.entries.get(at)
    }

    /// The newest entry.
    pub fn last(&self) -> Option<&Entry> {
        self.get(self.len.checked_sub(1)?)
    }

    /// All entries, oldest first.
    pub fn iter(&self) -> impl DoubleEndedIterator<Item = &Entry> {
        self.since(0)
    }

    /// The entries from a position on.
    pub fn since(&self, first: usize) -> impl DoubleEndedIterator<Item = &Entry> {
        (first..self.len).filter_map(|at| self.get(at))
    }

    /// The position of a bank's entry.
    pub fn position(&self, (bank, number): (NodeId, u32)) -> Option<usize> {
        self.banks.get(bank.index())?.positions.get(number as usize).copied()
    }

    /// A bank's entry with this number.
    pub fn find(&self, id: (NodeId, u32)) -> Option<&Entry> {
        self.get(self.position(id)?)
    }

    /// The positions of a payment's receipts.
    pub fn receipts_of(&self, (bank, number): (NodeId, u32)) -> &[usize] {
        let index = self.banks.get(bank.index());
        index.and_then(|index| index.receipts.get(number as usize)).map_or(&[], Vec::as_slice)
    }

    /// The number of a bank's last entry; zero if there is none.
    pub fn last_of(&self, bank: NodeId) -> u32 {
        self.banks.get(bank.index()).map_or(0, |index| index.last)
    }

    /// How many entries belong to a bank.
    pub fn count_of(&self, bank: NodeId) -> usize {
        self.banks.get(bank.index()).map_or(0, |index| index.count)
    }

    /// The greatest wall-clock time of any entry.
    pub fn latest_clock_us(&self) -> Option<i64> {
        self.latest_clock_us
    }

    /// The greatest hybrid time of any entry.
    pub fn latest_hybrid(&self) -> Option<Hybrid> {
        self.latest_hybrid
    }

    /// The number of receipts.
    pub fn receipts(&self) -> i32 {
        // Every order counts each receipt once, so any of them will do.
        self.standings[Order::Arrival as usize].iter().sum()
    }

    /// Whether any receipt has this standing.
    pub fn has_receipt(&self, order: Order, standing: Standing) -> bool {
        self.standings[order as usize][standing as usize] > 0
    }

    /// The standing of the entry at a position. In causal order, an entry waits and so does not count as early.
    pub fn standing(&self, at: usize, order: Order) -> Standing {
        let sort_key = |at| self.get(at).map(|entry| order.place(entry, at));
        let mut standing = Standing::Sound;
        for cause in self.get(at).into_iter().flat_map(Entry::causes) {
            let Some(cause) = self.position(cause) else {
                return Standing::Orphan;
            };
            if order != Order::Causal && sort_key(cause) > sort_key(at) {
                standing = Standing::Early;
            }
        }
        standing
    }
}

/// The entries determine the index.
impl Hash for Log {
    fn hash<H: Hasher>(&self, hasher: &mut H) {
        self.len.hash(hasher);
        self.iter().for_each(|entry| entry.hash(hasher));
    }
}

impl FromIterator<Entry> for Log {
    fn from_iter<I: IntoIterator<Item = Entry>>(entries: I) -> Self {
        let mut log = Self::default();
        entries.into_iter().for_each(|entry| log.push(entry));
        log
    }
}
