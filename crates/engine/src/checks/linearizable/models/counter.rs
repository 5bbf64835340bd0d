//! The sequential model of a counter, with hints that prune the linearizability search.

use super::super::{Model, Part};

/// A counter; zero at first, unless it is [made](Counter::from) otherwise.
#[derive(Clone, PartialEq, Eq, Debug, Default)]
pub struct Counter {
    first: i128,
    /// The largest value read in the history. `None` if the history has a decrement, or before [`Model::fitted`].
    most: Option<i128>,
}

/// The operations on a counter.
#[derive(Clone, PartialEq, Eq, PartialOrd, Ord, Debug)]
pub enum Input {
    /// Add this amount, which may be negative.
    Add(i64),
    /// How much is it?
    Read,
}

impl From<i64> for Counter {
    fn from(first: i64) -> Self {
        Self { first: i128::from(first), most: None }
    }
}

impl Model for Counter {
    type Input = Input;
    /// How much was read.
    type Output = Option<i128>;
    type State = i128;

    fn start(&self) -> i128 {
        self.first
    }

    fn apply(&self, state: &i128, input: &Input) -> Option<(i128, Self::Output)> {
        match input {
            // No history is long enough for its 64-bit amounts to overflow 128 bits.
            Input::Add(amount) => Some((state + i128::from(*amount), None)),
            Input::Read => Some((*state, Some(*state))),
        }
    }

    fn observes(&self, input: &Input, _: &Self::Output) -> bool {
        matches!(input, Input::Read | Input::Add(0))
    }

    /// A value above any that was read is useless if the counter cannot decrease.
    fn helps(&self, _: &Input, to: &i128) -> bool {
        self.most.is_none_or(|most| *to <= most)
    }

    /// Additions commute, so an unanswered one can wait for the next read.
    fn defers(&self, _: &Input) -> bool {
        true
    }

    /// The unanswered additions before a read can be ordered so that each moves towards the value read. Once that is
    /// reached, the rest sum to zero, and are left out. Only a counter that can decrease may have to overshoot.
    fn serves(&self, state: &i128, input: &Input, _: &Input, output: &Self::Output) -> bool {
        let (Input::Add(amount), Some(read)) = (input, output) else {
            return false;
        };
        read.cmp(state) == amount.cmp(&0) && (self.most.is_none() || state + i128::from(*amount) <= *read)
    }

    /// Finds a read outside the range of totals that the additions before it can produce.
    fn absurd(&self, history: &[Part<'_, Self>]) -> Vec<u32> {
        let called = Sums::of(history, |part| Some(part.operation.called));
        let returned = Sums::of(history, |part| part.operation.returned().filter(|_| part.is_needed));
        let is_impossible = |part: &&Part<'_, Self>| {
            let operation = part.operation;
            let read = operation.answer.as_ref().and_then(|answer| answer.output);
            let (Some(read), Some(until)) = (read, operation.returned()) else {
                return false;
            };
            // Additions called by the read's return may count. Those that returned before its call must count.
            let (possible_up, possible_down) = called.before(until.saturating_add(1));
            let (certain_up, certain_down) = returned.before(operation.called);
            let range = self.first + possible_down + certain_up..=self.first + possible_up + certain_down;
            part.is_needed && !range.contains(&read)
        };
        super::first_to_return(history.iter().filter(is_impossible), 1)
    }

    fn fitted(&self, history: &[Part<'_, Self>]) -> Self {
        let mut most = self.first - 1;
        for Part { operation, .. } in history {
            match operation.input {
                Input::Add(amount) if amount < 0 => {
                    return Self { most: None, ..*self };
                }
                _ => {}
            }
            let read = operation.answer.as_ref().and_then(|answer| answer.output);
            most = read.map_or(most, |read| read.max(most));
        }
        let most = Some(most);
        Self { most, ..*self }
    }
}

/// Running totals in order of time: (time, sum of increments, sum of decrements).
struct Sums(Vec<(u64, i128, i128)>);

impl Sums {
    fn of(history: &[Part<'_, Counter>], at: impl Fn(&Part<'_, Counter>) -> Option<u64>) -> Self {
        let amount = |part: &Part<'_, Counter>| match part.operation.input {
            Input::Add(amount) => Some((at(part)?, i128::from(amount))),
            Input::Read => None,
        };
        let mut amounts: Vec<(u64, i128)> = history.iter().filter_map(amount).collect();
        amounts.sort_unstable();
        let (mut increments, mut decrements) = (0, 0);
        let sum = |(at, amount): (u64, i128)| {
            increments += amount.max(0);
            decrements += amount.min(0);
            (at, increments, decrements)
        };
        Self(amounts.into_iter().map(sum).collect())
    }

    /// Both totals before a given moment.
    fn before(&self, time: u64) -> (i128, i128) {
        let count = self.0.partition_point(|(at, ..)| *at < time);
        let last = count.checked_sub(1).map(|last| self.0[last]);
        last.map_or((0, 0), |(_, increments, decrements)| (increments, decrements))
    }
}
