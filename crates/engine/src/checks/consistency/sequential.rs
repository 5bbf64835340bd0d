//! Sequential consistency: one order of all operations keeps each client's order, and explains every read.
//!
//! Deciding that is NP-complete ([Gibbons and Korach 1997][hardness]), so the search is bounded. It goes depth first,
//! and enters no configuration twice. It chooses only among writes that somebody reads: a read that fits, or a write
//! that nobody reads and that replaces nothing needed, can always come next.
//!
//! A *program* is one client's operations, and a *cell* is a pair of a key and a value. A *configuration* is how far
//! each program has got, with the cells that the keys hold.
//!
//! [hardness]: https://doi.org/10.1137/S0097539794279614

use super::programs::Programs;
use super::{Access, AccessKind, Anomaly, Report, Verdict};
use crate::checks::linearizable::{Bound, Limits};
use std::collections::BTreeSet;

/// The memory that a stored configuration takes in addition to its vector's elements.
const OVERHEAD_BYTES: u64 = 100;
/// The least effort that shrinking gets for each operation of the history.
const EFFORT_PER_OPERATION: u64 = 100;
/// One search during shrinking gets the remaining effort divided by this.
const EFFORT_DIVISOR: u64 = 16;

/// Checks a history. Unless [`Limits::effort`] is zero, a violation comes with a small set of operations that has no order.
pub fn sequential(history: &[Access], limits: &Limits<'_>) -> Report {
    let mut report = search(history, limits.configurations, limits);
    if let Verdict::Violated(Anomaly::NoOrder { is_smallest }, core) = &mut report.verdict
        && limits.effort > 0
    {
        *core = (0..history.len()).collect();
        *is_smallest = shrink(history, core, limits);
    }
    report
}

/// Shrinks `core`, a set of operations without a valid order, by delta debugging: it removes ever shorter ranges while
/// the rest still fails. Returns whether the result is known to be minimal.
fn shrink(history: &[Access], core: &mut Vec<usize>, limits: &Limits<'_>) -> bool {
    let (mut effort, mut is_minimal) = (limits.effort.max(EFFORT_PER_OPERATION * history.len() as u64), true);
    let mut length = core.len().div_ceil(2);
    loop {
        let (before, mut end) = (core.len(), core.len());
        while end > 0 {
            let start = end.saturating_sub(length);
            let rest = without(history, core, start..end);
            end = start;
            if rest.len() == core.len() {
                continue;
            }
            let part: Vec<Access> = rest.iter().map(|index| history[*index]).collect();
            // One hard part must not use up what the others need.
            let report = search(&part, effort / EFFORT_DIVISOR, limits);
            effort = effort.saturating_sub(report.explored + core.len() as u64);
            match report.verdict {
                Verdict::Violated(..) => *core = rest,
                Verdict::GaveUp(Bound::Time) => return false,
                Verdict::GaveUp(_) => is_minimal &= length > 1,
                Verdict::Holds(_) => {}
            }
            if effort == 0 {
                return false;
            }
        }
        if length == 1 && core.len() == before {
            return is_minimal;
        }
        length = length.min(core.len()).div_ceil(2);
    }
}

/// The core without a run of it. A write stays while its value is read, or that read would fail for no good reason.
fn without(history: &[Access], core: &[usize], run: core::ops::Range<usize>) -> Vec<usize> {
    let cell = |index: &usize| (history[*index].key, history[*index].value);
    let is_read = |index: &usize| history[*index].kind == AccessKind::Read;
    let (before, after) = (&core[..run.start], &core[run.end..]);
    let mut read = BTreeSet::new();
    for index in before.iter().chain(after).filter(|it| is_read(it)) {
        read.insert(cell(index));
    }
    let is_needed = |index: &&usize| !is_read(index) && read.contains(&cell(index));
    let needed = core[run].iter().filter(is_needed);
    before.iter().chain(needed).chain(after).copied().collect()
}

fn search(history: &[Access], configurations: u64, limits: &Limits<'_>) -> Report {
    let all = Programs::of(history);
    let report = |verdict, explored| Report { verdict, explored };
    if let Some(read) = all.unwritten() {
        return report(Verdict::Violated(Anomaly::Unwritten, vec![read]), 0);
    }
    let mut order = Order::new(&all);
    let mut visited = BTreeSet::new();
    // For each configuration on the way here: the length of its order, and the writes that are yet to be tried.
    let mut choices: Vec<(usize, Vec<usize>)> = Vec::new();
    loop {
        order.add_what_is_safe();
        let (configuration, explored) = (order.configuration(), visited.len() as u64);
        if order.is_complete() {
            return report(Verdict::Holds(order.operations()), explored);
        }
        if explored >= configurations {
            return report(Verdict::GaveUp(Bound::Configurations), explored);
        } else if explored * (4 * configuration.len() as u64 + OVERHEAD_BYTES) > limits.bytes {
            return report(Verdict::GaveUp(Bound::Memory), explored);
        } else if explored % 1_024 == 0 && (limits.is_late)() {
            return report(Verdict::GaveUp(Bound::Time), explored);
        }
        if visited.insert(configuration) {
            choices.push((order.placed.len(), order.possible_writes()));
        }
        while choices.pop_if(|(_, writes)| writes.is_empty()).is_some() {}
        let Some((length, writes)) = choices.last_mut() else {
            let anomaly = Anomaly::NoOrder { is_smallest: false };
            return report(Verdict::Violated(anomaly, Vec::new()), visited.len() as u64);
        };
        order.truncate(*length);
        order.add(writes.pop().expect("empty lists are gone"));
    }
}

/// The beginning of an order, and the state that it leads to.
struct Order<'a> {
    all: &'a Programs<'a>,
    /// The operations, each with the cell that its key held before.
    placed: Vec<(usize, usize)>,
    /// How many operations of each program are placed.
    counts: Vec<u32>,
    /// The cell that each key holds.
    held: Vec<usize>,
    /// For each cell, how many of its reads are not placed.
    reads_left: Vec<usize>,
    /// For each cell, how many of its writes are not placed.
    writes_left: Vec<usize>,
    /// The keys with a value that is read and has several sources. For the others, `counts` tells all that matters.
    ambiguous_keys: Vec<usize>,
}

impl<'a> Order<'a> {
    fn new(all: &'a Programs<'a>) -> Self {
        let mut is_ambiguous = vec![false; all.initial.len()];
        for (operation, place) in all.places.iter().enumerate() {
            is_ambiguous[place.key] |= all.is_read(operation) && all.cell(operation).sources() > 1;
        }
        Self {
            all,
            placed: Vec::new(),
            counts: vec![0; all.programs.len()],
            held: all.initial.clone(),
            reads_left: all.cells.iter().map(|cell| cell.reads).collect(),
            writes_left: all.cells.iter().map(|cell| cell.writes.len()).collect(),
            ambiguous_keys: (0..is_ambiguous.len()).filter(|key| is_ambiguous[*key]).collect(),
        }
    }

    fn operations(&self) -> Vec<usize> {
        self.placed.iter().map(|placed| placed.0).collect()
    }

    fn configuration(&self) -> Vec<u32> {
        let needed = |key: &usize| match self.reads_left[self.held[*key]] {
            0 => u32::MAX,
            _ => self.held[*key] as u32,
        };
        let held = self.ambiguous_keys.iter().map(needed);
        self.counts.iter().copied().chain(held).collect()
    }

    /// The next operation of a program, if what it follows is placed.
    fn next(&self, program: usize) -> Option<usize> {
        let next = *self.all.programs[program].get(self.counts[program] as usize)?;
        let previous = self.all.places[next].previous;
        let is_ready = previous.is_none_or(|it| self.all.is_within(it, &self.counts));
        is_ready.then_some(next)
    }

    /// Writes with an unknown outcome need no special case: once all else is placed, they are safe to add.
    fn is_complete(&self) -> bool {
        let mut programs = self.all.programs.iter().zip(&self.counts);
        programs.all(|(program, count)| program.len() == *count as usize)
    }

    fn add_what_is_safe(&mut self) {
        loop {
            let before = self.placed.len();
            for program in 0..self.counts.len() {
                while let Some(next) = self.next(program).filter(|it| self.is_safe(*it)) {
                    self.add(next);
                }
            }
            if self.placed.len() == before {
                return;
            }
        }
    }

    fn is_safe(&self, operation: usize) -> bool {
        let place = self.all.places[operation];
        let held = self.held[place.key];
        match self.all.is_read(operation) {
            true => held == place.cell,
            false => self.reads_left[held] == 0 && self.reads_left[place.cell] == 0,
        }
    }

    /// The writes that can come next, and replace no value that is needed and cannot come back. The first in the history
    /// is last, so that it is tried first.
    fn possible_writes(&self) -> Vec<usize> {
        let mut writes: Vec<usize> = Vec::new();
        for next in (0..self.counts.len()).filter_map(|program| self.next(program)) {
            let held = self.held[self.all.places[next].key];
            let is_replaceable = self.reads_left[held] == 0 || self.writes_left[held] > 0;
            if is_replaceable && !self.all.is_read(next) {
                writes.insert(writes.partition_point(|other| *other > next), next);
            }
        }
        writes
    }

    /// The count of unplaced reads or writes that `operation` belongs to.
    fn unplaced_count(&mut self, operation: usize) -> &mut usize {
        let cell = self.all.places[operation].cell;
        match self.all.is_read(operation) {
            true => &mut self.reads_left[cell],
            false => &mut self.writes_left[cell],
        }
    }

    fn add(&mut self, operation: usize) {
        let place = self.all.places[operation];
        self.placed.push((operation, self.held[place.key]));
        self.held[place.key] = place.cell;
        self.counts[place.program] += 1;
        *self.unplaced_count(operation) -= 1;
    }

    fn truncate(&mut self, length: usize) {
        for (operation, held) in self.placed.split_off(length).into_iter().rev() {
            let place = self.all.places[operation];
            self.held[place.key] = held;
            self.counts[place.program] -= 1;
            *self.unplaced_count(operation) += 1;
        }
    }
}
