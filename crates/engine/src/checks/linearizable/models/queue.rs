//! The sequential model of a FIFO queue, with hints that prune the linearizability search.
//!
//! Values leave in the order in which they entered. So if the dequeue of 1 returned before that of 2 was called, the
//! search need not try enqueuing 2 before 1. A *taking* is a dequeue that reported its value.

use super::super::sorting::sorted;
use super::super::{Model, Part};
use super::{Value, first_to_return};
use std::collections::BTreeMap;
use std::rc::Rc;

pub use super::line::Line;

/// How many values at the tail a new value is checked against. Each of those was checked against its own predecessors,
/// so looking further would seldom prune more.
const TAIL_CHECKED: usize = 32;

/// A queue; empty at first.
#[derive(Clone, Debug, Default)]
pub struct Queue {
    hints: Option<Rc<Hints>>,
}

/// A value in a queue; `None` for one that no response reports. Values are shared, since a search keeps a great many
/// queues.
pub type Held = Option<Rc<Value>>;

/// The operations on a queue.
#[derive(Clone, PartialEq, Eq, PartialOrd, Ord, Debug)]
pub enum Input {
    /// Put this at the end.
    Enqueue(Value),
    /// Take the first out.
    Dequeue,
}

/// A queue's responses.
#[derive(Clone, PartialEq, Eq, PartialOrd, Ord, Debug)]
pub enum Output {
    /// It was put in.
    Done,
    /// The dequeued value; `None` if the queue was empty.
    Taken(Option<Value>),
    /// A value was dequeued that no response reports.
    Untold,
}

/// Hints about the enqueue order, derived from a history's responses. Without them, a wrong guess is detected only
/// when the values are dequeued, and all the work in between is wasted.
#[derive(Clone, Debug, Default)]
struct Hints {
    /// Each value that a dequeue reported, and whether such a dequeue is required. All other values are
    /// interchangeable.
    taken: BTreeMap<Rc<Value>, bool>,
    /// The dequeue of each value that was enqueued exactly once, and reported by exactly one dequeue.
    once: BTreeMap<Value, Taking>,
    /// The required dequeues in `once`, in call order.
    due: Vec<Taking>,
    /// The number of operations that may have dequeued a value without reporting which.
    silent: u64,
}

/// When a value was taken.
#[derive(Copy, Clone, Debug)]
struct Taking {
    called: u64,
    returned: u64,
    is_needed: bool,
}

impl Model for Queue {
    type Input = Input;
    type Output = Output;
    /// A value that no response reports is `None`.
    type State = Line;

    fn start(&self) -> Self::State {
        Line::default()
    }

    fn apply(&self, state: &Self::State, input: &Input) -> Option<(Self::State, Output)> {
        let hints = self.hints.as_deref();
        Some(match input {
            Input::Enqueue(value) if hints.is_some_and(|hints| hints.forbids_enqueue(state, value)) => {
                return None;
            }
            Input::Enqueue(value) => {
                let held = match hints {
                    None => Some(Rc::new(value.clone())),
                    Some(hints) => hints.taken.get_key_value(value).map(|(held, _)| held.clone()),
                };
                (state.with(held), Output::Done)
            }
            Input::Dequeue => match state.split_first() {
                None => (Line::default(), Output::Taken(None)),
                Some((Some(value), rest)) => (rest, Output::Taken(Some((**value).clone()))),
                Some((None, rest)) => (rest, Output::Untold),
            },
        })
    }

    fn weight(&self, _: &Self::State) -> usize {
        Line::LINK_BYTES
    }

    /// Finds a value that was dequeued more often than it was enqueued.
    fn absurd(&self, history: &[Part<'_, Self>]) -> Vec<u32> {
        let mut enqueued: BTreeMap<&Value, usize> = BTreeMap::new();
        let mut dequeued: BTreeMap<&Value, Vec<&Part<'_, Self>>> = BTreeMap::new();
        for part in history {
            let answer = part.operation.answer.as_ref().filter(|_| part.is_needed);
            match (&part.operation.input, answer.map(|answer| &answer.output)) {
                (Input::Enqueue(value), _) => *enqueued.entry(value).or_default() += 1,
                (_, Some(Output::Taken(Some(value)))) => dequeued.entry(value).or_default().push(part),
                _ => {}
            }
        }
        let enqueued = |value: &Value| enqueued.get(value).copied().unwrap_or(0);
        let too_many = dequeued.into_iter().filter(|(value, parts)| parts.len() > enqueued(value));
        let absurd = too_many.map(|(value, parts)| {
            let parts = parts.into_iter();
            first_to_return(parts, enqueued(value) + 1)
        });
        absurd.min_by_key(Vec::len).unwrap_or_default()
    }

    fn observes(&self, _: &Input, output: &Output) -> bool {
        *output == Output::Taken(None)
    }

    /// A value that need not have been dequeued might as well never have entered or left the queue.
    fn helps(&self, input: &Input, _: &Self::State) -> bool {
        match (input, &self.hints) {
            (Input::Enqueue(value), Some(hints)) => hints.taken.get(value) == Some(&true),
            _ => true,
        }
    }

    /// An unanswered dequeue that takes something commutes with enqueues, so it can wait for the next answered one.
    fn defers(&self, input: &Input) -> bool {
        *input == Input::Dequeue
    }

    /// An unanswered dequeue must not remove a unique value that a required dequeue reports.
    fn serves(&self, state: &Self::State, _: &Input, next: &Input, _: &Output) -> bool {
        let head = state.split_first().and_then(|(head, _)| head.as_deref());
        let taking = self.hints.as_deref().zip(head).and_then(|(hints, head)| hints.once.get(head));
        *next == Input::Dequeue && taking.is_none_or(|taking| !taking.is_needed)
    }

    fn fitted(&self, history: &[Part<'_, Self>]) -> Self {
        let hints = Some(Rc::new(Hints::of(history)));
        Self { hints }
    }
}

impl Hints {
    fn of(history: &[Part<'_, Queue>]) -> Self {
        let mut hints = Self::default();
        let mut enqueued: BTreeMap<&Value, u32> = BTreeMap::new();
        let mut dequeued: BTreeMap<&Value, Vec<Taking>> = BTreeMap::new();
        for part in history {
            let operation = part.operation;
            match (&operation.input, &operation.answer, operation.returned()) {
                (Input::Enqueue(value), ..) => *enqueued.entry(value).or_default() += 1,
                (Input::Dequeue, Some(answer), Some(returned)) => {
                    if let Output::Taken(Some(value)) = &answer.output {
                        dequeued.entry(value).or_default().push(Taking {
                            called: operation.called,
                            returned,
                            is_needed: part.is_needed,
                        });
                    }
                }
                (Input::Dequeue, ..) => hints.silent += 1,
            }
        }
        for (value, takings) in dequeued {
            let is_needed = takings.iter().any(|taking| taking.is_needed);
            hints.taken.insert(Rc::new(value.clone()), is_needed);
            // If the dequeue that reported the value is optional, a silent one may have taken it instead.
            if let ([taking], Some(1), true) = (&takings[..], enqueued.get(value), is_needed || hints.silent == 0) {
                hints.once.insert(value.clone(), *taking);
            }
        }
        let due: Vec<Taking> = hints.once.values().filter(|taking| taking.is_needed).copied().collect();
        hints.due = sorted(&due, |taking| taking.called);
        hints
    }

    /// Whether enqueuing `value` behind `ahead` contradicts its recorded dequeue. It does if a value ahead was dequeued
    /// later, if more unreported values are ahead than unanswered dequeues could remove, or if a value that belongs in
    /// between is missing.
    fn forbids_enqueue(&self, ahead: &Line, value: &Value) -> bool {
        let Some(taken) = self.once.get(value).filter(|taking| taking.is_needed) else {
            return false;
        };
        let tail = ahead.backwards().take(TAIL_CHECKED).flatten();
        let tail: Vec<&Taking> = tail.filter_map(|value| self.once.get(&**value)).collect();
        let is_overtaken = tail.iter().any(|taking| taken.returned < taking.called);
        u64::from(ahead.untold()) > self.silent || is_overtaken || self.skips_a_value(&tail, taken)
    }

    /// Whether a value is missing at the end of a queue, given the takings of the values there and of the next one.
    /// Values leave as they came, so whatever was taken after one of `tail` and before `next` has to be among `tail`.
    /// Otherwise an unanswered enqueue that is passed over is missed only when its value should leave.
    fn skips_a_value(&self, tail: &[&Taking], next: &Taking) -> bool {
        let needed = || tail.iter().filter(|taking| taking.is_needed);
        let Some(since) = needed().map(|taking| taking.returned).min() else {
            return false;
        };
        let present = needed().filter(|taking| since < taking.called && taking.returned < next.called).count();
        let later = &self.due[self.due.partition_point(|taking| taking.called <= since)..];
        let begun = later.iter().take_while(|taking| taking.called < next.called);
        begun.filter(|taking| taking.returned < next.called).nth(present).is_some()
    }
}
