//! The checker's model of a set, as a persistent data structure. The engine's set copies each state, so n adds take n²
//! bytes there.
//!
//! The history's values are numbered, and a state is a bit set stored as a binary tree. A change copies only the path
//! to one leaf. The methods of [`Model`] after `apply` only prune the search or measure its memory.
//! They get the history as [`Part`]s: operations with their index (`place`) and whether an order must contain them.

use super::growing;
use super::hand::{Described, listed, written};
use super::names::Names;
use super::operation::History;
use crate::checks::linearizable::{Answer, Model, Operation, Part, Set, Value, set};
use crate::i18n::{Text, text};
use std::collections::BTreeSet;
use std::hash::{Hash, Hasher};
use std::sync::Arc;

/// How many numbers a leaf covers, with one bit each.
const LEAF_BITS: usize = 64;

/// A set of numbers below `capacity`, a power of two that callers pass in. No node is empty, so equal sets have equal
/// trees.
#[derive(Clone, PartialEq, Eq, PartialOrd, Ord, Default, Debug)]
pub(super) struct Members(Option<Arc<Node>>);

#[derive(PartialEq, Eq, PartialOrd, Ord, Debug)]
struct Node {
    /// The bits of a leaf, or a hash of the halves.
    word: u64,
    halves: [Members; 2],
}

impl Hash for Members {
    fn hash<H: Hasher>(&self, hasher: &mut H) {
        hasher.write_u64(self.word());
    }
}

/// Which half of a subtree that covers `capacity` numbers holds `number`: 0 for the lower, 1 for the upper.
fn half_index(number: usize, capacity: usize) -> usize {
    number % capacity / (capacity / 2)
}

impl Members {
    fn word(&self) -> u64 {
        self.0.as_ref().map_or(0, |node| node.word)
    }

    fn halves(&self) -> [Self; 2] {
        self.0.as_ref().map(|node| node.halves.clone()).unwrap_or_default()
    }

    fn leaf(word: u64) -> Self {
        let halves = Default::default();
        Self((word != 0).then(|| Arc::new(Node { word, halves })))
    }

    fn branch(halves: [Self; 2]) -> Self {
        // A multiplicative hash. Its constants only have to scatter the bits.
        let mixed = |word: u64| (word ^ word >> 31).wrapping_mul(0x9e37_79b9_7f4a_7c15).rotate_left(27);
        let word = mixed(mixed(!halves[0].word()).wrapping_add(halves[1].word()));
        let is_empty = halves.iter().all(|half| half.0.is_none());
        Self((!is_empty).then(|| Arc::new(Node { word, halves })))
    }

    /// The set of these numbers, which ascend.
    fn of(numbers: &[usize], capacity: usize) -> Self {
        if capacity == LEAF_BITS || numbers.is_empty() {
            return Self::leaf(numbers.iter().fold(0, |word, it| word | 1 << (it % LEAF_BITS)));
        }
        let (low, high) = numbers.split_at(numbers.partition_point(|it| it % capacity < capacity / 2));
        Self::branch([low, high].map(|half| Self::of(half, capacity / 2)))
    }

    fn has(&self, number: usize, capacity: usize) -> bool {
        self.0.as_ref().is_some_and(|node| match capacity {
            LEAF_BITS => node.word >> (number % LEAF_BITS) & 1 == 1,
            _ => node.halves[half_index(number, capacity)].has(number, capacity / 2),
        })
    }

    /// The set with a number added that it lacks, or removed that it has.
    fn flipped(&self, number: usize, capacity: usize) -> Self {
        if capacity == LEAF_BITS {
            return Self::leaf(self.word() ^ 1 << (number % LEAF_BITS));
        }
        let mut halves = self.halves();
        let half = &mut halves[half_index(number, capacity)];
        *half = half.flipped(number, capacity / 2);
        Self::branch(halves)
    }

    pub(super) fn count(&self, capacity: usize) -> u32 {
        match &self.0 {
            Some(node) if capacity > LEAF_BITS => node.halves.iter().map(|half| half.count(capacity / 2)).sum(),
            _ => self.word().count_ones(),
        }
    }

    /// The numbers that only one of the two sets has, ascending.
    pub(super) fn differences(&self, other: &Self, capacity: usize) -> Vec<usize> {
        if self == other {
            return Vec::new();
        }
        if capacity == LEAF_BITS {
            let bits = self.word() ^ other.word();
            return (0..LEAF_BITS).filter(|bit| bits >> *bit & 1 == 1).collect();
        }
        let (one, other) = (self.halves(), other.halves());
        let [mut low, high] = [0, 1].map(|nth: usize| one[nth].differences(&other[nth], capacity / 2));
        low.extend(high.into_iter().map(|number| number + capacity / 2));
        low
    }

    /// The smallest number that only one of the two sets has.
    fn first_difference(&self, other: &Self, capacity: usize) -> Option<usize> {
        if self == other {
            return None;
        }
        if capacity == LEAF_BITS {
            return Some((self.word() ^ other.word()).trailing_zeros() as usize);
        }
        let (one, other) = (self.halves(), other.halves());
        (0..2).find_map(|nth: usize| Some(nth * capacity / 2 + one[nth].first_difference(&other[nth], capacity / 2)?))
    }

    fn is_subset(&self, other: &Self, capacity: usize) -> bool {
        match (&self.0, &other.0) {
            (Some(one), Some(other)) if capacity > LEAF_BITS => {
                (0..2).all(|nth| one.halves[nth].is_subset(&other.halves[nth], capacity / 2))
            }
            (Some(_), None) => false,
            _ => self.word() & !other.word() == 0,
        }
    }
}

/// A request. Values are known by their numbers.
#[derive(Copy, Clone, PartialEq, Eq, PartialOrd, Ord, Debug)]
pub(super) enum Input {
    Add(usize),
    Remove(usize),
    Read,
}

/// A set of the values that occur in one history.
#[derive(Clone, Debug)]
pub(super) struct SharedSet {
    /// Sorted. A value's index here is its number.
    values: Arc<[Value]>,
    capacity: usize,
    initial: Members,
    /// What the history's reads returned. `None` until [`Model::fitted`] has seen the history.
    reads: Option<Vec<Members>>,
}

/// The model for a history of the engine's set, and that history in its terms.
pub(super) fn shared((operations, keys): History<Set>) -> (SharedSet, History<SharedSet>) {
    let mut values = BTreeSet::new();
    for operation in &operations {
        if let set::Input::Add(value) | set::Input::Remove(value) = &operation.input {
            values.insert(value);
        }
        values.extend(operation.answer.iter().flat_map(|it| &it.output).flatten());
    }
    let values: Arc<[Value]> = values.into_iter().cloned().collect();
    let capacity = values.len().next_power_of_two().max(LEAF_BITS);
    let number = |value: &Value| values.partition_point(|it| it < value);
    let members = |read: BTreeSet<Value>| Members::of(&read.iter().map(number).collect::<Vec<_>>(), capacity);
    let translated = |operation: Operation<Set>| Operation {
        client: operation.client,
        called: operation.called,
        input: match &operation.input {
            set::Input::Add(value) => Input::Add(number(value)),
            set::Input::Remove(value) => Input::Remove(number(value)),
            set::Input::Read => Input::Read,
        },
        answer: operation.answer.map(|Answer { at, output }| {
            let output = output.map(members);
            Answer { at, output }
        }),
    };
    let operations = operations.into_iter().map(translated).collect();
    let (initial, reads) = Default::default();
    (SharedSet { values, capacity, initial, reads }, (operations, keys))
}

impl SharedSet {
    fn members(&self, numbers: impl Iterator<Item = usize>) -> Members {
        let mut numbers: Vec<usize> = numbers.collect();
        numbers.sort_unstable();
        Members::of(&numbers, self.capacity)
    }
}

/// The answer of a read that has to be explained, and its time.
pub(super) fn read<'a>(part: &Part<'a, SharedSet>) -> Option<(&'a Members, u64)> {
    let answer = part.operation.answer.as_ref().filter(|_| part.is_needed)?;
    Some((answer.output.as_ref()?, answer.at))
}

pub(super) fn added(part: &Part<'_, SharedSet>) -> Option<usize> {
    match part.operation.input {
        Input::Add(number) => Some(number),
        _ => None,
    }
}

impl Model for SharedSet {
    type Input = Input;
    type Output = Option<Members>;
    type State = Members;

    fn start(&self) -> Members {
        self.initial.clone()
    }

    fn apply(&self, state: &Members, input: &Input) -> Option<(Members, Self::Output)> {
        Some(match *input {
            Input::Read => (state.clone(), Some(state.clone())),
            Input::Add(it) if !state.has(it, self.capacity) => (state.flipped(it, self.capacity), None),
            Input::Remove(it) if state.has(it, self.capacity) => (state.flipped(it, self.capacity), None),
            _ => (state.clone(), None),
        })
    }

    /// Whether an operation is read-only.
    fn observes(&self, input: &Input, _: &Self::Output) -> bool {
        *input == Input::Read
    }

    /// Whether an optional operation is worth trying. An add is not, if no read saw its value.
    fn helps(&self, input: &Input, _: &Members) -> bool {
        match (input, &self.reads) {
            (Input::Add(number), Some(reads)) => reads.iter().any(|it| it.has(*number, self.capacity)),
            _ => true,
        }
    }

    /// An unanswered add or remove can wait until a read needs it, as in the engine's [`Set`].
    fn defers(&self, _: &Input) -> bool {
        true
    }

    /// Whether to try a waiting add or remove now, before the read that returned `output`. Changes of different values
    /// commute, so only the smallest value in which the state differs from that read is tried.
    fn serves(&self, state: &Members, input: &Input, _: &Input, output: &Self::Output) -> bool {
        let (Input::Add(number) | Input::Remove(number), Some(read)) = (*input, output) else {
            return false;
        };
        // The second test implies the first, which is only a quick way out.
        state.has(number, self.capacity) != read.has(number, self.capacity)
            && state.first_difference(read, self.capacity) == Some(number)
    }

    /// The bytes of a new state: one node on each level, each with two reference counts and the allocator's header.
    fn weight(&self, _: &Members) -> usize {
        let levels = 1 + (self.capacity / LEAF_BITS).ilog2() as usize;
        let overhead = 3 * size_of::<usize>();
        levels * (size_of::<Node>() + overhead)
    }

    /// The index of an operation that fails the history without a search, if any: the first read of a value that was
    /// never added. In a history without removes, `growing` finds every other failure too.
    fn absurd(&self, history: &[Part<'_, Self>]) -> Vec<u32> {
        let ever_added = self.members(history.iter().filter_map(added));
        let reads = history.iter().filter_map(|part| Some((read(part)?, part.place())));
        let impossible = reads.filter(|((members, _), _)| !members.is_subset(&ever_added, self.capacity));
        let earliest = impossible.map(|((_, returned_at), index)| (returned_at, index)).min();
        let grow_only_failure = || growing::decide(history, self.capacity)?.err();
        earliest.map(|(_, index)| index).or_else(grow_only_failure).into_iter().collect()
    }

    /// A valid order that needs no search, which only a history without removes can have.
    fn evident(&self, history: &[Part<'_, Self>]) -> Option<Vec<u32>> {
        growing::decide(history, self.capacity)?.ok()
    }

    /// The model specialised to one history, with its reads and a larger initial set.
    ///
    /// A value may as well be there from the start if it is added before any read begins, is in every read, and is
    /// never removed.
    fn fitted(&self, history: &[Part<'_, Self>]) -> Self {
        let reading = history.iter().filter(|part| read(part).is_some());
        let first_read_call = reading.clone().map(|part| part.operation.called).min();
        let reads: Vec<Members> = reading.filter_map(|part| Some(read(part)?.0.clone())).collect();
        let removed = self.members(history.iter().filter_map(|part| match part.operation.input {
            Input::Remove(number) => Some(number),
            _ => None,
        }));
        let precedes_all_reads = |part: &&Part<'_, Self>| {
            let answer = part.operation.answer.as_ref();
            answer.is_some_and(|answer| {
                first_read_call.is_none_or(|first_read_call| answer.at.max(part.operation.called) < first_read_call)
            })
        };
        let is_always_present =
            |it: &usize| !removed.has(*it, self.capacity) && reads.iter().all(|read| read.has(*it, self.capacity));
        let initial =
            self.members(history.iter().filter(precedes_all_reads).filter_map(added).filter(is_always_present));
        Self { initial, reads: Some(reads), ..self.clone() }
    }
}

impl Described for SharedSet {
    fn describe(&self, state: &Members, _: &Input, _: &Names) -> Text {
        let held = self.values.iter().enumerate().filter(|it| state.has(it.0, self.capacity));
        let members = listed(held.map(|it| written(it.1)));
        text!("the set is [{members}]", "集合为 [{members}]")
    }
}

#[cfg(test)]
mod tests {
    use super::super::unreduced::{assert_agrees, random_history};
    use super::*;
    use crate::checks::linearizable::{Verdict, check};
    use oorandom::Rand32;

    #[test]
    fn equal_sets_are_equal_however_they_were_made() {
        let (mut members, mut plain) = (Members::default(), BTreeSet::new());
        let mut random = Rand32::new(1);
        for _ in 0..2_000 {
            // Few numbers, so that they recur, spread over all the leaves.
            let number = random.rand_range(0..12) as usize * 43;
            let before = members.clone();
            members = members.flipped(number, 512);
            let is_added = plain.insert(number) || !plain.remove(&number);
            assert_eq!(members.has(number, 512), is_added);
            assert_eq!(before.is_subset(&members, 512), is_added);
            assert_eq!(members.count(512) as usize, plain.len());
            assert_eq!(members.differences(&before, 512), [number]);
            assert_eq!(members.first_difference(&Members::default(), 512), plain.first().copied());
            assert_eq!(members, Members::of(&Vec::from_iter(plain.clone()), 512));
        }
    }

    #[test]
    fn timeouts_are_judged_as_without_reductions() {
        for seed in 0..6_000 {
            let has_removes = seed % 2 == 1;
            let history = random_history::<Set>(seed, |below| {
                let value = Value::Number(i64::from(below(3)));
                match below(6) {
                    0 if has_removes => (set::Input::Remove(value), None),
                    0..4 => (set::Input::Add(value), None),
                    _ => (set::Input::Read, Some((0..3).filter(|_| below(2) > 0).map(Value::Number).collect())),
                }
            });
            let (model, (history, _)) = shared((history, Vec::new()));
            assert_agrees(&model, &history);
        }
    }

    #[test]
    fn it_judges_and_explains_as_the_set_of_the_engine_does() {
        let blamed = |verdict| match verdict {
            Verdict::Not(found) => Some((found.stuck, found.core)),
            _ => None,
        };
        for seed in 0..2_000 {
            let mut random = Rand32::new(seed);
            let mut below = |end| u64::from(random.rand_range(0..end));
            let mut operation = |nth: u64| {
                let value = Value::Number(below(3) as i64);
                let read = (0..3).filter(|_| below(3) > 0).map(Value::Number).collect();
                // Early operations are mostly adds, and later ones mostly reads.
                let (input, output) = match below(6) + nth {
                    0..6 => (set::Input::Add(value), None),
                    6 => (set::Input::Remove(value), None),
                    _ => (set::Input::Read, Some(read)),
                };
                let (called, at) = (2 * nth, 2 * (nth + below(3)) + 1);
                let answer = (below(8) > 0).then_some(Answer { at, output });
                Operation::<Set> { client: nth, called, input, answer }
            };
            let history: Vec<_> = (0..6).map(&mut operation).collect();
            let expect = blamed(check(&Set, &history, 10_000).verdict);
            let (model, (history, _)) = shared((history, Vec::new()));
            assert_eq!(blamed(check(&model, &history, 10_000).verdict), expect, "seed {seed}");
        }
    }
}
