//! Checks linearizability when equal timestamps hide the order of a client's own operations.
//!
//! If a client's write returns at time 5 and its next read is called at 5, the two seem to overlap, yet the write must
//! come first. `touch.rs` gives such *tied* operations a [`Rank`] within their client. The check has three stages:
//!
//! 1. Search without ranks. A failure is final, and an order that is found can usually be repaired.
//! 2. Try two likely orders of the tied events.
//! 3. Run a slower search whose states include each client's latest rank.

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
        let Report { verdict, mut explored } = self.judge.check(limits);
        let order = match verdict {
            Verdict::Linearizable(order) => order,
            Verdict::GaveUp(_) => return Report { verdict, explored },
            Verdict::Not(mut found) => {
                match self.repaired(&found.order, &keys) {
                    Ok(order) => found.order = order,
                    Err(_) => found.is_longest = false,
                }
                return Report { verdict: Verdict::Not(found), explored };
            }
        };
        let mut valid_order = self.repaired(&order, &keys).ok();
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
    fn repaired(&self, order: &[usize], groups: &[usize]) -> Result<Vec<usize>, Vec<BTreeSet<usize>>> {
        let end = |index: usize| self.calls[index].end.as_ref().map(|it| it.0.nth);
        let ranked = |index: &usize| Some((self.rank(*index)?, *index));
        let answered = order.iter().filter(|index| end(**index).is_some());
        // The answered, ranked operations that have not been placed yet.
        let mut unplaced: BTreeSet<(Rank, usize)> = answered.filter_map(ranked).collect();
        let (mut repaired, mut waiting, mut conflicts) = (Vec::new(), Vec::new(), Vec::new());
        for next in order.iter().map(Some).chain([None]) {
            let called = next.map(|next| self.calls[*next].called.nth);
            // An operation cannot be delayed past one that was called after it returned, or past the end.
            let is_late = |index: &usize| called.is_none_or(|called| end(*index).is_some_and(|end| end < called));
            if waiting.iter().any(is_late) {
                conflicts.push(waiting.iter().map(|index| groups[*index]).collect());
                for one in waiting.drain(..).filter_map(|index| ranked(&index)) {
                    unplaced.remove(&one);
                }
            }
            waiting.extend(next);
            // Place every waiting operation that nothing blocks, until no more can be placed.
            let mut before = usize::MAX;
            while waiting.len() < before {
                before = waiting.len();
                let mut blocked = BTreeSet::new();
                waiting.retain(|index| {
                    let earlier = |rank: Rank| (Rank { number: 0, ..rank }, 0)..(rank, 0);
                    let awaits_predecessor =
                        self.rank(*index).is_some_and(|it| unplaced.range(earlier(it)).next().is_some());
                    if awaits_predecessor || blocked.contains(&groups[*index]) {
                        blocked.insert(groups[*index]);
                        return true;
                    }
                    if let Some(one) = ranked(index) {
                        unplaced.remove(&one);
                    }
                    repaired.push(*index);
                    false
                });
            }
        }
        if conflicts.is_empty() { Ok(repaired) } else { Err(conflicts) }
    }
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
    /// See [`Model::observes`].
    fn observes(&self, index: usize) -> bool;
    /// The bytes of the states that were numbered since the last call.
    fn take_new_bytes(&self) -> usize;
}

/// The approximate memory that an interned state needs beyond its own size.
const OVERHEAD_BYTES: usize = 64;

/// The [`Steps`] of any model.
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
        numbered.number(numbered.model.start());
        numbered
    }

    fn number(&self, state: M::State) -> usize {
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
        Some((self.number(after), answer.as_ref().is_none_or(|it| it.output == output)))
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
            Some(_) if step.is_answered => return None,
            _ => ranks.clone(),
        };
        let key = step.key as u64;
        let (after, fits) = self.0.step(states.get(key), step.index)?;
        Some(([states.with(key, after), ranks], fits))
    }

    fn observes(&self, step: &Step, _: &bool) -> bool {
        step.rank.is_none() && self.0.observes(step.index)
    }

    fn weight(&self, state: &Self::State) -> usize {
        let own = state.iter().map(|it| (it.0.capacity() + 1) * size_of::<(u64, usize)>());
        own.sum::<usize>() + self.0.take_new_bytes()
    }
}
