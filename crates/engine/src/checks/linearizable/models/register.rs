//! The sequential model of a register, or of one key of a key-value store. Its hints let the linearizability search
//! skip values that no operation observes.

use super::super::{Model, Part};
use super::{Value, first_to_return};
use std::borrow::Cow;
use std::collections::{BTreeMap, BTreeSet};
use std::ops::Bound::{Included, Unbounded};
use std::rc::Rc;

/// A register with read, write, compare-and-set and append; nothing is in it at first, unless it is
/// [made](Register::holding) so.
#[derive(Clone, Debug, Default)]
pub struct Register {
    first: Content,
    hints: Option<Rc<Hints>>,
}

/// Hints from a history's operations about the values the register held.
#[derive(Debug, Default)]
struct Hints {
    /// The values that were or may have been observed, each with the last return that can reveal it.
    met: BTreeMap<Content, u64>,
    /// If the history has appends: the keys of `met` as strings.
    texts: BTreeSet<String>,
    /// The values that some compare-and-set expects.
    replaced: BTreeSet<Content>,
    /// Whether the history has appends.
    grows: bool,
    /// Whether a compare-and-set found another value than it expected, which may be any.
    has_mismatch: bool,
    /// If the history has appends: a placeholder for every value that is not a prefix of an observed one. No response
    /// distinguishes such values, so the search treats them as one state.
    unseen: Content,
}

/// A register's content; `None` if it is empty.
pub type Content = Option<Value>;

/// The operations on a register.
#[derive(Clone, PartialEq, Eq, PartialOrd, Ord, Debug)]
pub enum Input {
    /// Read the content.
    Read,
    /// Put this in.
    Write(Content),
    /// Store the second value if the register holds the first.
    Cas(Content, Content),
    /// Append this string to the content. An empty register counts as an empty string, and a non-string as its
    /// written form. Appending an empty string leaves an empty register empty.
    Append(String),
}

/// A register's responses.
#[derive(Clone, PartialEq, Eq, PartialOrd, Ord, Debug)]
pub enum Output {
    /// The content that was read.
    Holds(Content),
    /// It was put in.
    Done,
    /// Whether it was put in.
    Swapped(bool),
}

impl Register {
    /// A register with this initial content.
    pub fn holding(first: Content) -> Self {
        Self { first, hints: None }
    }

    /// The hints, if every value that made a difference is among those that they list.
    fn complete_hints(&self) -> Option<&Hints> {
        self.hints.as_deref().filter(|hints| !hints.has_mismatch)
    }

    /// The state that represents `content`: itself, or the placeholder if it can never be observed.
    fn canonical(&self, content: Content) -> Content {
        match &self.hints {
            Some(hints) if hints.grows && hints.until(&content).is_none() => hints.unseen.clone(),
            _ => content,
        }
    }
}

impl Model for Register {
    type Input = Input;
    type Output = Output;
    type State = Content;

    fn start(&self) -> Content {
        self.first.clone()
    }

    fn apply(&self, state: &Content, input: &Input) -> Option<(Content, Output)> {
        Some(match input {
            Input::Read => (state.clone(), Output::Holds(state.clone())),
            Input::Write(value) => (self.canonical(value.clone()), Output::Done),
            Input::Cas(from, to) if state == from => (self.canonical(to.clone()), Output::Swapped(true)),
            Input::Cas(..) => (state.clone(), Output::Swapped(false)),
            // Key-value stores treat an empty string as no value, so the register stays empty.
            Input::Append(text) if state.is_none() && text.is_empty() => (None, Output::Done),
            Input::Append(text) => {
                let whole = [as_text(state).as_ref(), text].concat();
                (self.canonical(Some(Value::Text(whole))), Output::Done)
            }
        })
    }

    fn observes(&self, input: &Input, output: &Output) -> bool {
        *input == Input::Read || *output == Output::Swapped(false)
    }

    /// A value that was never observed, and cannot grow into one that was, has been overwritten.
    fn helps(&self, _: &Input, to: &Content) -> bool {
        self.complete_hints().is_none_or(|hints| hints.until(to).is_some())
    }

    fn useful_until(&self, input: &Input) -> u64 {
        match (self.complete_hints(), input) {
            (_, Input::Read) => 0,
            (None, _) | (_, Input::Append(_)) => u64::MAX,
            (Some(hints), Input::Write(to) | Input::Cas(_, to)) => hints.until(to).unwrap_or(0),
        }
    }

    fn feeds(&self, state: &Content) -> bool {
        let replaces = |hints: &Hints| hints.replaced.contains(state);
        let hints = self.complete_hints();
        hints.is_none_or(|hints| hints.grows || replaces(hints))
    }

    fn weight(&self, state: &Content) -> usize {
        match state {
            Some(Value::Text(text) | Value::Term(text)) => text.len(),
            Some(Value::Number(_)) | None => 0,
        }
    }

    /// Reads and replacements of values that were never written.
    fn absurd(&self, history: &[Part<'_, Self>]) -> Vec<u32> {
        // The values that appends can produce are not analysed.
        let appends = |part: &Part<'_, Self>| matches!(part.operation.input, Input::Append(_));
        if history.iter().any(appends) {
            return Vec::new();
        }
        let mut missing = BTreeSet::new();
        missing.extend(history.iter().filter_map(required_content));
        missing.remove(&self.first);
        for part in history {
            if missing.is_empty() {
                return Vec::new();
            }
            if let Input::Write(to) | Input::Cas(_, to) = &part.operation.input {
                missing.remove(to);
            }
        }
        let is_impossible = |part: &&Part<'_, Self>| required_content(part).is_some_and(|it| missing.contains(it));
        first_to_return(history.iter().filter(is_impossible), 1)
    }

    fn fitted(&self, history: &[Part<'_, Self>]) -> Self {
        let mut hints = Hints::default();
        for Part { operation, .. } in history {
            let until = operation.returned().unwrap_or(u64::MAX);
            let output = operation.answer.as_ref().map(|answer| &answer.output);
            hints.has_mismatch |= output == Some(&Output::Swapped(false));
            match (&operation.input, output) {
                (Input::Cas(content, _), _) => {
                    hints.record_observed(content, until);
                    hints.replaced.insert(content.clone());
                }
                (Input::Append(_), _) => hints.grows = true,
                (_, Some(Output::Holds(content))) => hints.record_observed(content, until),
                _ => {}
            }
        }
        if hints.grows {
            let texts = hints.met.keys().map(|met| as_text(met).into_owned());
            hints.texts = texts.collect();
            // Any text will do as the placeholder, unless an observed value starts with it.
            let mut unseen = String::from("?");
            while hints.is_observed_prefix(&unseen) {
                unseen = unseen.repeat(2);
            }
            hints.unseen = Some(Value::Term(unseen));
        }
        Self { first: self.first.clone(), hints: Some(Rc::new(hints)) }
    }
}

impl Hints {
    fn record_observed(&mut self, content: &Content, until: u64) {
        let last = self.met.entry(content.clone()).or_default();
        *last = until.max(*last);
    }

    /// The latest time at which this value can be observed; `None` if it never can.
    fn until(&self, content: &Content) -> Option<u64> {
        match self.grows {
            true => self.is_observed_prefix(&as_text(content)).then_some(u64::MAX),
            false => self.met.get(content).copied(),
        }
    }

    /// Whether an observed value begins with this text.
    fn is_observed_prefix(&self, text: &str) -> bool {
        // In sorted order, a string comes directly before those it is a prefix of.
        let mut from = self.texts.range::<str, _>((Included(text), Unbounded));
        from.next().is_some_and(|next| next.starts_with(text))
    }
}

/// The content that an operation must have found.
fn required_content<'a>(part: &Part<'a, Register>) -> Option<&'a Content> {
    let answer = part.operation.answer.as_ref().filter(|_| part.is_needed)?;
    match (&part.operation.input, &answer.output) {
        (_, Output::Holds(content)) | (Input::Cas(content, _), Output::Swapped(true)) => Some(content),
        _ => None,
    }
}

/// A register's content as a string.
fn as_text(content: &Content) -> Cow<'_, str> {
    match content {
        None => Cow::Borrowed(""),
        Some(Value::Text(text) | Value::Term(text)) => Cow::Borrowed(text),
        Some(Value::Number(number)) => Cow::Owned(number.to_string()),
    }
}
