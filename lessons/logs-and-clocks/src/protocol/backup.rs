//! The banks' balances at a cut through the run (Mattern 1989). A *line* is the cut after the first entries of the
//! sorted log, which are *above* it.
//!
//! A cut is consistent if it includes the causes of all its entries. It is then a state that the banks could really
//! have been in, where payments that were sent but not yet received are in transit.

use super::{Entry, Event, Log, Order, includes, sorted};

/// Every bank's initial balance.
pub const INITIAL_BALANCE: i64 = 100;
/// How much every payment is.
pub const PAYMENT: i64 = 10;

/// Where the money is, according to the entries above a line.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Backup {
    /// Each bank's balance.
    pub banks: Vec<i64>,
    /// The money paid but not received above the line.
    pub on_the_way: i64,
}

impl Backup {
    /// The backup derived from the first `line` entries of a log sorted in this order.
    pub fn of(log: &Log, order: Order, line: u32, banks: u16) -> Self {
        if let Some(top) = log.top(order, line) {
            let above = top.iter().filter_map(|at| log.get(*at));
            return Self::of_entries(log, above, |at| top.contains(&at), banks);
        }
        let rows = sorted(log, order);
        let above = (0..line).zip(&rows).map(|(_, (entry, _))| *entry);
        let mut is_above = vec![false; log.len()];
        for at in above.clone().filter_map(|entry| log.position((entry.bank, entry.number))) {
            is_above[at] = true;
        }
        Self::of_entries(log, above, |at| is_above[at], banks)
    }

    /// The backup derived from the entries in a cut.
    pub fn at_cut(log: &Log, cut: &[u32], banks: u16) -> Self {
        let is_inside = |at| log.get(at).is_some_and(|entry| includes(cut, (entry.bank, entry.number)));
        Self::of_entries(log, log.within(cut), is_inside, banks)
    }

    /// `is_above` says whether the entry at a position in the log is one of `above`.
    fn of_entries<'a>(
        log: &Log,
        above: impl Iterator<Item = &'a Entry>,
        is_above: impl Fn(usize) -> bool,
        banks: u16,
    ) -> Self {
        let mut backup = Self { banks: vec![INITIAL_BALANCE; usize::from(banks)], on_the_way: 0 };
        for entry in above {
            let receipts = log.receipts_of((entry.bank, entry.number));
            let is_received = receipts.iter().any(|at| is_above(*at));
            let (change, on_the_way) = match entry.event {
                Event::Checked => (0, 0),
                Event::Paid { .. } if is_received => (-PAYMENT, 0),
                Event::Paid { .. } => (-PAYMENT, PAYMENT),
                Event::WasPaid { .. } => (PAYMENT, 0),
            };
            backup.banks[entry.bank.index()] += change;
            backup.on_the_way += on_the_way;
        }
        backup
    }

    /// The total amount, including money in transit.
    pub fn sum(&self) -> i64 {
        self.banks.iter().sum::<i64>() + self.on_the_way
    }

    /// The excess over the initial total. A payment counts twice if the backup has its receipt but not its sending.
    pub fn too_much(&self) -> i64 {
        self.sum() - self.banks.iter().map(|_| INITIAL_BALANCE).sum::<i64>()
    }
}
