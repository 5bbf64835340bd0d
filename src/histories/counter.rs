//! A counter that does not exist until something is added to it. A read of it then answers nil, which is not the same as
//! 0, since adds can cancel.
//!
//! The model wraps the engine's [`Counter`], and forwards the search's pruning hints (`helps`, `defers` and so on) to
//! it.
//!
//! In a history, a `Call` names its operation in `f`, and has its answer in `end`. A [`Part`] is one operation as the
//! search sees it.

use super::datum::Datum;
use super::edn::Wrong;
use super::hand::Described;
use super::names::Names;
use super::operation::{History, counter_operation, history};
use super::pair::Call;
use crate::checks::linearizable::{Answer, Counter, Model, Operation, Part, counter};
use crate::i18n::{Text, text};

/// The output of a read of nil. Nothing has been added yet, so the wrapped counter holds 0.
const NIL_OUTPUT: Option<i128> = Some(0);

/// A [`Counter`], and whether it exists at first.
#[derive(Clone, Debug)]
pub(super) struct LazyCounter {
    pub counter: Counter,
    pub exists: bool,
}

#[derive(Clone, PartialEq, Eq, PartialOrd, Ord, Debug)]
pub(super) enum Input {
    Plain(counter::Input),
    /// A read that answered nil.
    ReadNil,
}

pub(super) fn is_read_as_nil(call: &Call) -> bool {
    call.f == "read" && matches!(call.end, Some((_, Datum::Nil)))
}

/// Translates calls into this model's operations.
pub(super) fn lazy_counter_history(calls: &mut [Call]) -> Result<History<LazyCounter>, Wrong> {
    history(calls, |call| match is_read_as_nil(call) {
        true => Ok((Input::ReadNil, Some(NIL_OUTPUT))),
        false => counter_operation(call).map(|(input, output)| (Input::Plain(input), output)),
    })
}

impl Input {
    /// For the plain counter, a read of nil is a read of 0.
    fn plain(&self) -> counter::Input {
        match self {
            Self::Plain(input) => input.clone(),
            Self::ReadNil => counter::Input::Read,
        }
    }
}

/// Asks the plain counter about a history. What is impossible for it is impossible here too.
fn as_plain<T>(history: &[Part<'_, LazyCounter>], query: impl Fn(&[Part<'_, Counter>]) -> T) -> T {
    let plain = |Part { operation, .. }: &Part<'_, LazyCounter>| Operation {
        client: operation.client,
        called: operation.called,
        input: operation.input.plain(),
        answer: operation.answer.as_ref().map(|answer| Answer { at: answer.at, output: answer.output }),
    };
    let operations: Vec<Operation<Counter>> = history.iter().map(plain).collect();
    let parts = operations.iter().zip(history).map(|(operation, part)| part.of(operation));
    query(&parts.collect::<Vec<_>>())
}

impl Model for LazyCounter {
    type Input = Input;
    /// The count for a read, and `None` for an add.
    type Output = Option<i128>;
    /// The count, and whether the counter exists.
    type State = (i128, bool);

    fn start(&self) -> Self::State {
        (self.counter.start(), self.exists)
    }

    fn apply(&self, (count, exists): &Self::State, input: &Input) -> Option<(Self::State, Self::Output)> {
        let (count, output) = self.counter.apply(count, &input.plain())?;
        match input {
            Input::ReadNil if *exists => None,
            Input::Plain(counter::Input::Add(_)) => Some(((count, true), output)),
            _ => Some(((count, *exists), output)),
        }
    }

    fn observes(&self, input: &Input, _: &Self::Output) -> bool {
        input.plain() == counter::Input::Read
    }

    fn helps(&self, input: &Input, (count, _): &Self::State) -> bool {
        self.counter.helps(&input.plain(), count)
    }

    /// Whether an unanswered add may be postponed until a read needs it. That is as safe here as in the plain counter:
    /// postponing only creates the counter later, which cannot invalidate a read of nil.
    fn defers(&self, input: &Input) -> bool {
        self.counter.defers(&input.plain())
    }

    fn serves(&self, (count, _): &Self::State, input: &Input, next: &Input, output: &Self::Output) -> bool {
        self.counter.serves(count, &input.plain(), &next.plain(), output)
    }

    /// The indices of operations whose answers are impossible in any order.
    fn absurd(&self, history: &[Part<'_, Self>]) -> Vec<u32> {
        as_plain(history, |history| self.counter.absurd(history))
    }

    /// The model with its pruning hints specialised to this history.
    fn fitted(&self, history: &[Part<'_, Self>]) -> Self {
        let counter = as_plain(history, |history| self.counter.fitted(history));
        Self { counter, ..*self }
    }
}

impl Described for LazyCounter {
    fn describe(&self, (count, exists): &Self::State, input: &Input, names: &Names) -> Text {
        match exists {
            true => self.counter.describe(count, &input.plain(), names),
            false => text!("the counter does not exist yet", "计数器尚不存在"),
        }
    }
}

#[cfg(test)]
mod tests {
    use super::super::unreduced::{assert_agrees, random_history};
    use super::*;

    #[test]
    fn timeouts_are_judged_as_without_reductions() {
        for seed in 0..2_000 {
            let history = random_history::<LazyCounter>(seed, |below| match below(6) {
                0 => (Input::ReadNil, Some(0)),
                1 | 2 => (Input::Plain(counter::Input::Read), Some(i128::from(below(3)))),
                _ => (Input::Plain(counter::Input::Add(i64::from(below(4)) - 1)), None),
            });
            assert_agrees(&LazyCounter { counter: Counter::default(), exists: false }, &history);
        }
    }
}
