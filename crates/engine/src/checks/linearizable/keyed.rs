//! Objects with several keys: each key is checked separately, and the orders are merged.
//!
//! One key that fails decides the verdict, and another may be hopeless to search. So the keys take turns, in the order
//! of their first operations, with budgets that grow from round to round. Each turn begins anew: that repeats some
//! work, but keeps only one search in memory.

use super::history::until;
use super::prefix::{self, Prefix};
use super::search::{Ending, Stuck, solve_parts};
use super::{Bound, Counterexample, Limits, Model, Operation, Part, Report, Taken, Turn, Verdict, explain, instants};
use std::collections::BTreeMap;

/// The budget of a key's first turn, in configurations (search states) per operation. Most keys need fewer.
const FIRST_BUDGET_PER_OPERATION: u64 = 4;
/// The factor by which the budget grows from round to round.
const GROWTH: u64 = 4;

/// Runs any of a round's turns, for example on other threads. Returns their results in order, with `None` for a skipped
/// turn.
type Helper<'a> = &'a dyn Fn(&[Turn<'_>]) -> Vec<Option<Taken>>;

/// Searches for an order of a history of several independent objects; `keys` maps each operation to its object. At
/// most `limit` configurations are explored per key. If several keys fail, the counterexample is for the one that
/// fails first.
pub fn check_by_key<M: Model, K: Ord>(model: &M, history: &[Operation<M>], keys: &[K], limit: u64) -> Report {
    check_by_key_within(model, history, keys, &Limits::of(limit))
}

/// Like [`check_by_key`], with limits on memory, time and effort as well.
pub fn check_by_key_within<M: Model, K: Ord>(
    model: &M,
    history: &[Operation<M>],
    keys: &[K],
    limits: &Limits<'_>,
) -> Report {
    check_by_key_helped(model, history, keys, limits, &|_| Vec::new())
}

/// Like [`check_by_key_within`], but offers each round's turns to `helper`, which may run them in parallel. Turns that
/// the helper skips are run here, so the report is the same with any helper.
pub fn check_by_key_helped<M: Model, K: Ord>(
    model: &M,
    history: &[Operation<M>],
    keys: &[K],
    limits: &Limits<'_>,
    helper: Helper<'_>,
) -> Report {
    let mut numbers: BTreeMap<&K, usize> = BTreeMap::new();
    let mut places: Vec<Vec<usize>> = Vec::new();
    let mut number = 0;
    for (index, key) in keys.iter().enumerate().take(history.len()) {
        // Consecutive operations on one key need only one lookup.
        if index == 0 || *key != keys[index - 1] {
            number = *numbers.entry(key).or_insert(places.len());
            places.resize_with(numbers.len(), Vec::new);
        }
        places[number].push(index);
    }
    let search = |turn: &Turn<'_>| Taken(turn.search(model, history, limits));
    let mut keys: Vec<Key> = places.iter().map(|places| Key::new(places)).collect();
    let failure = take_turns(&mut keys, limits, helper, &search);
    let explored = keys.iter().map(|key| key.explored).sum();
    let verdict = if let Some((key, stuck)) = failure {
        (limits.on_failure)();
        let places = keys.remove(key).places;
        let own = places.iter().map(|index| history[*index].clone()).collect();
        let mut first = Failure::new(model, own, places.to_vec(), stuck, limits);
        let mut is_first = true;
        for key in keys.iter().filter(|key| key.order.is_err()) {
            is_first &= first.replace_if_earlier(model, history, key.places, limits);
        }
        first.prefix.is_longest &= is_first;
        let found = explain(model, &first.own, first.prefix, limits);
        Verdict::Not(Box::new(with_global_indices(found, &first.places)))
    } else {
        merge_orders(&keys, &|order| instants(history, order))
    };
    Report { verdict, explored }
}

/// The progress of one key's search. `places` are the indices of its operations in the history.
struct Key<'a> {
    places: &'a [usize],
    /// The budget of its next turn; `None` when it gets no more.
    budget: Option<u64>,
    /// The configurations of its last turn, which include those of the turns before.
    explored: u64,
    /// Its order, or the bound that its last turn reached.
    order: Result<Vec<usize>, Bound>,
}

impl<'a> Key<'a> {
    fn new(places: &'a [usize]) -> Self {
        Self {
            places,
            budget: Some(FIRST_BUDGET_PER_OPERATION * places.len() as u64),
            explored: 0,
            order: Err(Bound::Configurations),
        }
    }
}

/// Runs rounds until a key fails or none gets another turn. Returns the failing key's index, and where it got stuck.
fn take_turns(
    keys: &mut [Key<'_>],
    limits: &Limits<'_>,
    helper: Helper<'_>,
    search: &dyn Fn(&Turn<'_>) -> Taken,
) -> Option<(usize, Stuck)> {
    let mut undecided: Vec<usize> = (0..keys.len()).collect();
    while !undecided.is_empty() {
        let turn = |key: &usize| {
            // The last undecided key gets the whole limit at once, since no other is waiting.
            let budget = keys[*key].budget.filter(|_| undecided.len() > 1);
            Turn { places: keys[*key].places, configurations: budget.unwrap_or(u64::MAX).min(limits.configurations) }
        };
        let turns: Vec<Turn<'_>> = undecided.iter().map(turn).collect();
        let mut taken = helper(&turns).into_iter();
        for (number, turn) in undecided.iter().zip(&turns) {
            let Taken(found) = taken.next().flatten().unwrap_or_else(|| search(turn));
            let key = &mut keys[*number];
            (key.explored, key.budget) = (found.explored, None);
            key.order = match found.ending {
                Ending::Ordered(order) => Ok(order.iter().map(|own| key.places[*own]).collect()),
                Ending::Stuck(stuck) => return Some((*number, stuck)),
                Ending::GaveUp(bound) => Err(bound),
            };
            if key.order == Err(Bound::Configurations) && turn.budget() < limits.configurations {
                key.budget = Some(turn.budget().saturating_mul(GROWTH));
            }
        }
        undecided.retain(|key| keys[*key].budget.is_some());
    }
    None
}

/// The verdict when no key fails.
fn merge_orders(keys: &[Key<'_>], instants: &dyn Fn(&[usize]) -> Vec<u64>) -> Verdict {
    // A timeout is reported first, because raising another limit would not help.
    if keys.iter().any(|key| key.order == Err(Bound::Time)) {
        return Verdict::GaveUp(Bound::Time);
    }
    if let [Key { order: Ok(only), .. }] = keys {
        return Verdict::Linearizable(only.clone());
    }
    // Sort by linearization point, then by position within the key's own order.
    let mut all: Vec<(u64, usize, usize)> = Vec::new();
    for key in keys {
        let order = match &key.order {
            Ok(order) => order,
            Err(bound) => return Verdict::GaveUp(*bound),
        };
        let placed = instants(order).into_iter().zip(0..).zip(order);
        all.extend(placed.map(|((at, nth), index)| (at, nth, *index)));
    }
    let all = super::sorting::sorted(&all, |one| *one);
    Verdict::Linearizable(all.into_iter().map(|(.., index)| index).collect())
}

/// The earliest failure that is known: a key's operations, their places in the history, and where they fail.
struct Failure<M: Model> {
    own: Vec<Operation<M>>,
    places: Vec<usize>,
    prefix: Prefix,
}

impl<M: Model> Failure<M> {
    fn new(model: &M, own: Vec<Operation<M>>, places: Vec<usize>, stuck: Stuck, limits: &Limits<'_>) -> Self {
        Self { prefix: prefix::longest(model, &own, stuck, limits), own, places }
    }

    /// Searches another key up to the time of this failure, and replaces this failure if that key fails earlier.
    /// Returns false if the search gave up.
    fn replace_if_earlier(
        &mut self,
        model: &M,
        history: &[Operation<M>],
        places: &[usize],
        limits: &Limits<'_>,
    ) -> bool {
        let last = self.places[self.prefix.stuck];
        let (mut own, mut kept) = (Vec::new(), Vec::new());
        for index in places {
            if let Some(operation) = until(history, *index, last) {
                own.push(operation);
                kept.push(*index);
            }
        }
        let within = limits.of_explanation(own.len());
        let parts = (0..).zip(&own).map(|(nth, one)| Part::new(one, true, nth));
        match solve_parts(model, parts.collect(), &within, within.effort).ending {
            Ending::Ordered(_) => {}
            Ending::Stuck(stuck) => *self = Self::new(model, own, kept, stuck, limits),
            Ending::GaveUp(_) => return false,
        }
        true
    }
}

/// Translates a counterexample's indices from one key's operations to the whole history.
fn with_global_indices(found: Counterexample, places: &[usize]) -> Counterexample {
    let all = |own: Vec<usize>| own.into_iter().map(|index| places[index]).collect();
    Counterexample { stuck: places[found.stuck], order: all(found.order), core: all(found.core), ..found }
}
