//! Causal consistency in its weakest standard form, CC ([Bouajjani, Enea, Guerraoui and Hamza 2017][paper]).
//!
//! An operation *causally precedes* the later ones of its client, a write precedes the reads of its value, and the relation
//! is transitive. A history is CC unless it has one of the first four kinds of [`Anomaly`]. The stronger definitions,
//! causal memory and causal convergence, forbid these too.
//!
//! The operations are sorted topologically, so that each follows its causes. A read's *source* is the write whose value
//! it returned. A read can be stale only if another write to its key lies between its source and itself in that order.
//! Such reads are checked 128 at a time, in one pass over that part of the order. For n operations, memory grows as n
//! however many clients there are. Time grows as n·log n if reads return recent values, and at worst as n²/128.
//!
//! [paper]: https://arxiv.org/abs/1611.00580

use super::programs::Programs;
use super::{Access, Anomaly, Report, Verdict};
use crate::checks::linearizable::{Bound, Limits};
use core::cmp::Reverse;
use std::collections::{BinaryHeap, VecDeque};

/// A bit for each read of a batch.
type Reads = u128;
/// The memory of one operation: its place in the order, its dependants, and two sets of reads.
const OPERATION_BYTES: u64 = 80;

/// A read whose value has several sources, so that its causal past is not known.
#[derive(Copy, Clone, PartialEq, Eq, Debug)]
#[allow(missing_docs)]
pub struct Repeated {
    pub read: usize,
    /// A write of its value.
    pub write: usize,
    /// Another; `None` if the value is also the initial one.
    pub other: Option<usize>,
}

/// Checks a history. Of the limits, only memory and time apply.
pub fn causal(history: &[Access], limits: &Limits<'_>) -> Result<Report, Repeated> {
    let all = Programs::of(history);
    let is_ambiguous = |read: &usize| all.is_read(*read) && all.cell(*read).sources() > 1;
    if let Some(read) = (0..history.len()).find(is_ambiguous) {
        let writes = &all.cell(read).writes;
        let (write, other) = (writes[0], writes.get(1).copied());
        return Err(Repeated { read, write, other });
    }
    let bytes = OPERATION_BYTES * history.len() as u64;
    let verdict = match all.unwritten() {
        Some(read) => Verdict::Violated(Anomaly::Unwritten, vec![read]),
        None if bytes > limits.bytes => Verdict::GaveUp(Bound::Memory),
        None => CausalOrder::of(&all).check(limits),
    };
    Ok(Report { verdict, explored: 0 })
}

struct CausalOrder<'a> {
    all: &'a Programs<'a>,
    /// Each operation after its causes, and otherwise as in the history. Those in or after a cycle are missing.
    order: Vec<usize>,
    /// The place of each operation in `order`.
    ranks: Vec<Option<usize>>,
}

impl<'a> CausalOrder<'a> {
    fn of(all: &'a Programs<'a>) -> Self {
        let mut this = Self { all, order: Vec::new(), ranks: vec![None; all.history.len()] };
        let mut waiting = vec![Vec::new(); all.history.len()];
        let mut queue: BinaryHeap<_> = all.programs.iter().flatten().copied().map(Reverse).collect();
        while let Some(Reverse(operation)) = queue.pop() {
            if let Some(cause) = this.unordered_cause(operation) {
                waiting[cause].push(Reverse(operation));
            } else {
                this.ranks[operation] = Some(this.order.len());
                this.order.push(operation);
                queue.extend(core::mem::take(&mut waiting[operation]));
            }
        }
        this
    }

    /// The write that a read returned; `None` for the initial value, and for a write.
    fn source(&self, read: usize) -> Option<usize> {
        let write = self.all.cell(read).writes.first().copied();
        write.filter(|_| self.all.is_read(read))
    }

    /// The operations that it follows directly.
    fn causes(&self, operation: usize) -> impl Iterator<Item = usize> + use<> {
        let previous = self.all.places[operation].previous;
        previous.into_iter().chain(self.source(operation))
    }

    /// The first operation of a program that is not in the order.
    fn next(&self, program: usize) -> Option<usize> {
        let operations = &self.all.programs[program];
        operations.get(operations.partition_point(|it| self.ranks[*it].is_some())).copied()
    }

    /// A cause of the operation that is not in the order.
    fn unordered_cause(&self, operation: usize) -> Option<usize> {
        self.causes(operation).find(|cause| self.ranks[*cause].is_none())
    }

    fn check(&self, limits: &Limits<'_>) -> Verdict {
        let mut last_write = vec![None; self.all.initial.len()];
        let mut possibly_stale = Vec::new();
        for &operation in &self.order {
            let last = &mut last_write[self.all.places[operation].key];
            if !self.all.is_read(operation) {
                *last = Some(operation);
            } else if *last != self.source(operation) {
                possibly_stale.push(operation);
            }
        }
        for batch in possibly_stale.chunks(Reads::BITS as usize) {
            if (limits.is_late)() {
                return Verdict::GaveUp(Bound::Time);
            }
            if let Some((read, newer)) = self.first_overwritten(batch) {
                return self.proof(read, newer);
            }
        }
        match (0..self.all.programs.len()).find_map(|program| self.next(program)) {
            None => Verdict::Holds(Vec::new()),
            Some(stuck) => Verdict::Violated(Anomaly::Cycle, self.cycle(stuck)),
        }
    }

    /// Finds the first stale read among `reads`, which are in order. Returns it with the write that made it stale: a
    /// write to its key that causally follows its source and precedes the read.
    ///
    /// Each read has one bit. The bit starts at the read's source, and spreads along causal edges. A write to the
    /// read's key copies it into a second set, which spreads likewise. The read is stale if that set reaches it.
    fn first_overwritten(&self, reads: &[usize]) -> Option<(usize, usize)> {
        let source_rank = |read: &usize| self.source(*read).and_then(|it| self.ranks[it]);
        let start = reads.iter().map(source_rank).min()?.unwrap_or(0);
        let window = &self.order[start..=self.ranks[*reads.last()?]?];
        let window_index = |operation: usize| self.ranks[operation]?.checked_sub(start);
        // For each operation, the reads whose source is it or precedes it, and those whose value is overwritten by then.
        let mut marks: Vec<(Reads, Reads)> = vec![(0, 0); window.len()];
        let (mut reads_by_key, mut reads_of_initial) = (vec![0; self.all.initial.len()], 0);
        for (bit, read) in reads.iter().enumerate() {
            reads_by_key[self.all.places[*read].key] |= 1 << bit;
            match self.source(*read).and_then(window_index) {
                Some(source) => marks[source].0 |= 1 << bit,
                None => reads_of_initial |= 1 << bit,
            }
        }
        for (at, &operation) in window.iter().enumerate() {
            let causes = self.causes(operation).filter_map(window_index).map(|cause| marks[cause]);
            let (after, overwritten) = causes.fold((reads_of_initial, 0), |all, one| (all.0 | one.0, all.1 | one.1));
            let overwrites: Reads =
                if self.all.is_read(operation) { 0 } else { reads_by_key[self.all.places[operation].key] };
            marks[at] = (marks[at].0 | after, overwritten | after & overwrites);
        }
        let is_overwritten =
            |operation, bit: usize| window_index(operation).is_some_and(|at| marks[at].1 >> bit & 1 == 1);
        let (bit, &read) = reads.iter().enumerate().find(|(bit, read)| is_overwritten(**read, *bit))?;
        // Walk back along the marked causes to the overwriting write.
        let mut back = core::iter::successors(Some(read), |it| self.causes(*it).find(|it| is_overwritten(*it, bit)));
        let key = self.all.places[read].key;
        Some((read, back.find(|it| !self.all.is_read(*it) && self.all.places[*it].key == key)?))
    }

    fn proof(&self, read: usize, newer: usize) -> Verdict {
        let Some(source) = self.source(read) else {
            return Verdict::Violated(Anomaly::Missed, self.chain(newer, read));
        };
        let mut chain = self.chain(source, newer);
        chain.pop();
        chain.extend(self.chain(newer, read));
        Verdict::Violated(Anomaly::Overwritten(newer), chain)
    }

    /// A causal chain from `from` to `to` that changes client as seldom as possible, found by a backward 0-1
    /// breadth-first search. Of consecutive operations of one client, only the first and the last are listed.
    fn chain(&self, from: usize, to: usize) -> Vec<usize> {
        let mut successor: Vec<Option<usize>> = vec![None; self.all.history.len()];
        let mut queue = VecDeque::from([(to, to)]);
        while let Some((operation, next)) = queue.pop_front() {
            if successor[operation].is_some() {
                continue;
            }
            successor[operation] = Some(next);
            if let Some(previous) = self.all.places[operation].previous {
                queue.push_front((previous, operation));
            }
            queue.extend(self.source(operation).map(|write| (write, operation)));
        }
        let onward = |operation: &usize| successor[*operation].filter(|_| *operation != to);
        let path: Vec<usize> = core::iter::successors(Some(from), onward).collect();
        let is_program_order = |pair: &[usize]| self.all.places[pair[1]].previous == Some(pair[0]);
        let client_changes = path.windows(3).filter(|it| !it.windows(2).all(is_program_order));
        let between = client_changes.map(|it| it[1]);
        [from].into_iter().chain(between).chain([to]).collect()
    }

    /// Finds a causal cycle. Each unfinished program (a client's list of operations) waits for an operation of an
    /// unfinished program, so following the waits from `stuck` must repeat.
    fn cycle(&self, mut stuck: usize) -> Vec<usize> {
        let mut backwards = Vec::new();
        while !backwards.contains(&stuck) {
            let unordered_cause = self.unordered_cause(stuck).expect("its program is stuck");
            let next = self.next(self.all.places[unordered_cause].program);
            backwards.push(stuck);
            stuck = next.expect("the awaited operation is left");
            backwards.extend((unordered_cause != stuck).then_some(unordered_cause));
        }
        let begin = backwards.iter().position(|it| *it == stuck).unwrap_or(0);
        backwards[begin..].iter().rev().copied().collect()
    }
}
