//! Checks linearizability when equal timestamps hide the order of a client's own operations.
//!
//! If a client's write returns at time 5 and its next read is called at 5, the two seem to overlap, yet the write must
//! come first. `touch.rs` gives such *tied* operations a [`Rank`] within their client. The check has three stages:
//!
//! 1. Search without ranks. A failure is final, and an order that is found can usually be repaired.
//! 2. Try two likely orders of the tied events.
//! 3. Run a slower search whose states include each client's latest rank.
//!
//! An *order* is a list of operations, as indices into `Recording::calls`. *Repairing* one delays operations until it
//! respects the ranks. Time is the index of an event (`nth`). `Recording::judge` is the ordinary search, which checks
//! each key alone.

use super::Recording;
use super::touch::Rank;
use crate::checks::linearizable::{Answer, Limits, Model, Operation, Report, Verdict, check_by_key_within};
use std::cell::{Cell, RefCell};
use std::collections::{BTreeMap, BTreeSet, HashMap};
use std::fmt;
use std::rc::Rc;

impl Recording {
    /// The rank of an operation, if it is tied.
    pub(super) fn rank(&self, index: usize) -> Option<Rank> {
        self.ties.ranks.get(&self.calls[index].called.nth).copied()
    }

    /// Searches for an order in a history with ties.
    pub(super) fn check_in_order(&self, limits: &Limits<'_>) -> Report {
        let keys = self.judge.keys();
        // Stage 1.
        let Report { verdict, mut explored } = self.judge.check(limits);
        let order = match verdict {
            Verdict::Linearizable(order) => order,
            Verdict::GaveUp(_) => return Report { verdict, explored },
            Verdict::Not(mut found) => {
                // A counterexample shows the longest order that works up to the failure. If that order contradicts the
                // ranks, it is no longer presented as such.
                match self.repaired(&found.order, &keys) {
                    Ok(order) => found.order = order,
                    Err(_) => found.is_longest = false,
                }
                return Report { verdict: Verdict::Not(found), explored };
            }
        };
        let mut valid_order = self.repaired(&order, &keys).ok();
        // Stage 2. A guess that fails proves nothing, so its failure is neither announced nor explained.
        let verdict_only = Limits { effort: 0, on_failure: &|| (), ..*limits };
        for guess in &self.ties.guesses {
            if valid_order.is_none() {
                let report = self.judge.check_moved(guess, &verdict_only);
                explored += report.explored;
                if let Verdict::Linearizable(order) = report.verdict {
                    valid_order = self.repaired(&order, &keys).ok();
                }
            }
        }
        match valid_order {
            Some(order) => Report { verdict: Verdict::Linearizable(order), explored },
            None => self.check_with_ranks(&keys, explored, limits),
        }
    }

    /// Stage 3. Each key starts as a group that is searched alone. Ties can link keys, so groups whose orders conflict
    /// are merged, and the search is repeated.
    fn check_with_ranks(&self, keys: &[usize], mut explored: u64, limits: &Limits<'_>) -> Report {
        let operation = |(index, call): (usize, &super::pair::Call)| Operation {
            client: call.process,
            called: call.called.nth,
            input: Step { index, key: keys[index], rank: self.rank(index), is_answered: call.end.is_some() },
            answer: call.end.as_ref().map(|(end, _)| Answer { at: end.nth, output: true }),
        };
        // The group of each operation.
        let mut groups = keys.to_vec();
        loop {
            let steps = self.judge.steps();
            let history: Vec<_> = self.calls.iter().enumerate().map(operation).collect();
            let report = check_by_key_within(&Ranked(Rc::from(steps)), &history, &groups, limits);
            explored += report.explored;
            let verdict = match report.verdict {
                Verdict::Linearizable(order) => match self.repaired(&order, &groups) {
                    Ok(order) => Verdict::Linearizable(order),
                    Err(conflicts) => {
                        merge_groups(&mut groups, &conflicts);
                        continue;
                    }
                },
                other => other,
            };
            return Report { verdict, explored };
        }
    }

    /// Delays operations of an order until every client's are in order. Real time and the order within each group are
    /// kept. If that is impossible, it gives the sets of groups that wait for each other.
    ///
    /// The operations pass through a queue, in order. One stays there while an earlier operation of its client is not
    /// placed yet, or while one of its group is ahead of it in the queue.
    fn repaired(&self, order: &[usize], groups: &[usize]) -> Result<Vec<usize>, Vec<BTreeSet<usize>>> {
        let returned_at = |index: usize| self.calls[index].end.as_ref().map(|(end, _)| end.nth);
        let with_rank = |index: &usize| Some((self.rank(*index)?, *index));
        let answered = order.iter().filter(|index| returned_at(**index).is_some());
        // The answered, ranked operations that have not been placed yet.
        let mut unplaced: BTreeSet<(Rank, usize)> = answered.filter_map(with_rank).collect();
        let (mut placed, mut queue, mut conflicts) = (Vec::new(), Vec::new(), Vec::new());
        // The final `None` stands for the end of the order.
        for next in order.iter().map(Some).chain([None]) {
            let next_call = next.map(|next| self.calls[*next].called.nth);
            // An operation cannot be delayed past one that was called after it returned, or past the end.
            let cannot_wait =
                |index: &usize| next_call.is_none_or(|call| returned_at(*index).is_some_and(|end| end < call));
            if queue.iter().any(cannot_wait) {
                // Record the conflict, and go on without its operations, to find the other conflicts too.
                conflicts.push(queue.iter().map(|index| groups[*index]).collect());
                for ranked in queue.drain(..).filter_map(|index| with_rank(&index)) {
                    unplaced.remove(&ranked);
                }
            }
            queue.extend(next);
            // Placing one operation can unblock another, so repeat until the queue stops shrinking.
            let mut previous_length = usize::MAX;
            while queue.len() < previous_length {
                previous_length = queue.len();
                let mut blocked_groups = BTreeSet::new();
                queue.retain(|index| {
                    let awaits_own_client = self.rank(*index).is_some_and(|rank| has_earlier(&unplaced, rank));
                    if awaits_own_client || blocked_groups.contains(&groups[*index]) {
                        blocked_groups.insert(groups[*index]);
                        return true;
                    }
                    if let Some(ranked) = with_rank(index) {
                        unplaced.remove(&ranked);
                    }
                    placed.push(*index);
                    false
                });
            }
        }
        if conflicts.is_empty() { Ok(placed) } else { Err(conflicts) }
    }
}

/// Whether one of the operations belongs to the same client as `rank`, and has a lower rank.
fn has_earlier(operations: &BTreeSet<(Rank, usize)>, rank: Rank) -> bool {
    let clients_lowest = Rank { number: 0, ..rank };
    operations.range((clients_lowest, 0)..(rank, 0)).next().is_some()
}

/// Merges the groups in each set (union-find). A merged group keeps the smallest of their numbers.
fn merge_groups(groups: &mut [usize], sets: &[BTreeSet<usize>]) {
    let mut parents = BTreeMap::new();
    let root = |parents: &BTreeMap<usize, usize>, group: usize| {
        let ancestors = std::iter::successors(Some(group), |it| parents.get(it).copied());
        ancestors.last().unwrap_or(group)
    };
    for set in sets {
        let mut roots: BTreeSet<usize> = set.iter().map(|it| root(&parents, *it)).collect();
        let first = roots.pop_first().unwrap_or_default();
        parents.extend(roots.into_iter().map(|it| (it, first)));
    }
    for group in groups {
        *group = root(&parents, *group);
    }
}

/// A model and its history with states and operations as indices, so that stage 3 is not generic. State 0 is initial.
pub(super) trait Steps {
    /// The state after the operation at `index`, and whether its answer fits; `None` if it cannot happen.
    fn step(&self, state: usize, index: usize) -> Option<(usize, bool)>;
    /// Whether the operation at `index` is read-only.
    fn observes(&self, index: usize) -> bool;
    /// The bytes of the states that were numbered since the last call.
    fn take_new_bytes(&self) -> usize;
}

/// The approximate memory that an interned state needs beyond its own size.
const OVERHEAD_BYTES: usize = 64;

/// The [`Steps`] of any model. It interns states: each distinct state is stored once, and known by its number.
pub(super) struct Numbered<'a, M: Model> {
    model: M,
    operations: &'a [Operation<M>],
    states: RefCell<Vec<Rc<M::State>>>,
    numbers: RefCell<HashMap<Rc<M::State>, usize>>,
    bytes: Cell<usize>,
}

impl<'a, M: Model> Numbered<'a, M> {
    pub fn new(model: M, operations: &'a [Operation<M>]) -> Self {
        let (states, numbers, bytes) = Default::default();
        let numbered = Self { model, operations, states, numbers, bytes };
        numbered.intern(numbered.model.start());
        numbered
    }

    fn intern(&self, state: M::State) -> usize {
        let mut numbers = self.numbers.borrow_mut();
        *numbers.entry(Rc::new(state)).or_insert_with_key(|state| {
            let bytes = size_of::<M::State>() + self.model.weight(state) + OVERHEAD_BYTES;
            self.bytes.set(self.bytes.get() + bytes);
            let mut states = self.states.borrow_mut();
            states.push(state.clone());
            states.len() - 1
        })
    }
}

impl<M: Model> Steps for Numbered<'_, M> {
    fn step(&self, state: usize, index: usize) -> Option<(usize, bool)> {
        let Operation { input, answer, .. } = &self.operations[index];
        let (after, output) = self.model.apply(&self.states.borrow()[state], input)?;
        Some((self.intern(after), answer.as_ref().is_none_or(|it| it.output == output)))
    }

    fn observes(&self, index: usize) -> bool {
        let Operation { input, answer, .. } = &self.operations[index];
        answer.as_ref().is_some_and(|it| self.model.observes(input, &it.output))
    }

    fn take_new_bytes(&self) -> usize {
        self.bytes.take()
    }
}

/// A model of several keys that refuses an operation once a later one of its client has taken effect.
#[derive(Clone)]
struct Ranked<'a>(Rc<dyn Steps + 'a>);

impl fmt::Debug for Ranked<'_> {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str("Ranked")
    }
}

#[derive(Copy, Clone, PartialEq, Eq, PartialOrd, Ord, Debug)]
struct Step {
    index: usize,
    key: usize,
    rank: Option<Rank>,
    /// An unanswered operation may take effect after later operations of its client.
    is_answered: bool,
}

/// A map to numbers, as a sorted list that leaves out 0.
#[derive(Clone, PartialEq, Eq, Hash, Default)]
struct Sparse(Vec<(u64, usize)>);

impl Sparse {
    fn get(&self, key: u64) -> usize {
        self.0.iter().find(|it| it.0 == key).map_or(0, |it| it.1)
    }

    fn with(&self, key: u64, number: usize) -> Self {
        let mut all = Vec::with_capacity(self.0.len() + 1);
        all.extend(self.0.iter().filter(|it| it.0 != key));
        if number > 0 {
            all.insert(all.partition_point(|it: &(u64, usize)| it.0 < key), (key, number));
        }
        Self(all)
    }
}

impl Model for Ranked<'_> {
    type Input = Step;
    /// Whether the recorded answer fits.
    type Output = bool;
    /// The state of each key, and the highest rank of each client.
    type State = [Sparse; 2];

    fn start(&self) -> Self::State {
        Default::default()
    }

    fn apply(&self, [states, ranks]: &Self::State, step: &Step) -> Option<(Self::State, bool)> {
        let ranks = match step.rank {
            Some(Rank { client, number }) if number >= ranks.get(client) => ranks.with(client, number),
            // A later operation of this client has taken effect already.
            Some(_) if step.is_answered => return None,
            _ => ranks.clone(),
        };
        let key = step.key as u64;
        let (after, fits) = self.0.step(states.get(key), step.index)?;
        Some(([states.with(key, after), ranks], fits))
    }

    /// A ranked operation is never read-only, since it can raise the rank of its client.
    fn observes(&self, step: &Step, _: &bool) -> bool {
        step.rank.is_none() && self.0.observes(step.index)
    }

    /// The heap bytes of a search state, for the memory limit. Newly interned states are charged to it too.
    fn weight(&self, state: &Self::State) -> usize {
        let own = state.iter().map(|it| (it.0.capacity() + 1) * size_of::<(u64, usize)>());
        own.sum::<usize>() + self.0.take_new_bytes()
    }
}
