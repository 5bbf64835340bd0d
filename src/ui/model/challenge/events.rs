//! The events of a challenge's run that are worth stopping at, or telling.

use super::picture::Picture;
use crate::i18n::{Lang, say};
use crate::questions::Told;
use crate::scene::Capsule;
use crate::session::{Rank, Session};
use crate::sim::{Micros, NodeId, RecordId};
use kit::session::export::note_values;
use kit::session::{Returned, RunReader, event_sentence};

/// In rising order of importance.
#[derive(Copy, Clone, PartialEq, Eq, PartialOrd, Ord)]
pub enum Kind {
    Sending,
    Loss,
    Arrival,
    MinorNote,
    /// A major note, or the end of a request.
    Outcome,
}

#[derive(Copy, Clone)]
pub struct Event {
    pub record: RecordId,
    pub at: Micros,
    pub step: u32,
    pub kind: Kind,
}

impl Event {
    pub fn sentence(self, run: &Session, lang: Lang) -> Option<String> {
        let reader = RunReader::of(run);
        let Told::Sent(from, to, _) = reader.content(self.record, lang)? else {
            return event_sentence(run, self.record, lang);
        };
        let (from, to, label) = (reader.name(from), reader.name(to), label(&reader.label(self.record, lang)?.0));
        Some(say!(lang, "{from} sends “{label}” to {to}.", "{from} 向 {to} 发出“{label}”。"))
    }
}

/// What a message says on the stage.
pub fn label(capsule: &Capsule) -> String {
    capsule.chip.as_ref().map_or_else(|| capsule.verb.clone(), |(value, _)| format!("{} {value}", capsule.verb))
}

/// The events from a step on, in order. Periodic messages and nodes that are not drawn are left out.
pub fn since(run: &Session, step: u32, picture: &Picture) -> Vec<Event> {
    let reader = RunReader::of(run);
    let is_drawn = |node: NodeId| picture.draws(&reader.name(node));
    let kind = |record: RecordId| {
        let is_news = |from, to| is_drawn(from) && is_drawn(to) && !reader.is_periodic(record);
        match reader.content(record, Lang::En)? {
            Told::Sent(from, to, _) if is_news(from, to) => Some(Kind::Sending),
            Told::Delivered(from, to, _) if is_news(from, to) => Some(Kind::Arrival),
            Told::Lost(from, to, ..) if is_news(from, to) => Some(Kind::Loss),
            Told::Replied(node, _) if is_drawn(node) => Some(Kind::Outcome),
            Told::Noted(node, _) if is_drawn(node) => match run.rank(record)? {
                Rank::Major => Some(Kind::Outcome),
                Rank::Minor => Some(Kind::MinorNote),
                _ => None,
            },
            _ => None,
        }
    };
    let records = reader.records().rev().take_while(|record| record.step >= step);
    let mut events = Vec::from_iter(
        records.filter_map(|it| Some(Event { record: it.id, at: it.at, step: it.step, kind: kind(it.id)? })),
    );
    events.reverse();
    events
}

/// Recognises an event by the names that exports give it, so that rewording a lesson changes no challenge.
#[derive(Copy, Clone)]
pub struct Pattern {
    what: What,
    /// The node at which it happens, or the sender of a message. Empty for any.
    node: &'static str,
    /// Whether the run's first such event does not count.
    is_repeat: bool,
}

#[derive(Copy, Clone)]
enum What {
    Nothing,
    /// Its name, and a part of its values in JSON.
    Note(&'static str, &'static str),
    /// Any message is sent.
    Sending,
    /// A message with these letters arrives.
    Arrival(&'static str),
    /// A request is answered, with this meaning if one is given.
    Answer(Option<Returned>),
}

impl Pattern {
    pub const NONE: Self = Self { what: What::Nothing, node: "", is_repeat: false };
    pub const SENDING: Self = Self { what: What::Sending, ..Self::NONE };
    pub const ANSWER: Self = Self::answer(None);

    pub const fn note(name: &'static str) -> Self {
        Self::note_with(name, "")
    }

    pub const fn note_with(name: &'static str, values: &'static str) -> Self {
        Self { what: What::Note(name, values), ..Self::NONE }
    }

    pub const fn arrival(letters: &'static str) -> Self {
        Self { what: What::Arrival(letters), ..Self::NONE }
    }

    pub const fn answer(meaning: Option<Returned>) -> Self {
        Self { what: What::Answer(meaning), ..Self::NONE }
    }

    pub const fn of(self, node: &'static str) -> Self {
        Self { node, ..self }
    }

    pub const fn again(self) -> Self {
        Self { is_repeat: true, ..self }
    }

    fn matches(self, run: &Session, record: RecordId) -> Option<bool> {
        let reader = RunReader::of(run);
        let (node, is_same) = match (self.what, reader.content(record, Lang::En)?) {
            (What::Note(wanted, part), Told::Noted(node, _)) => {
                let (name, values) = note_values(run, record)?;
                (node, name == wanted && values.contains(part))
            }
            (What::Sending, Told::Sent(from, ..)) => (from, true),
            (What::Arrival(letters), Told::Delivered(from, ..)) => (from, reader.letters(record)? == letters),
            (What::Answer(meaning), Told::Replied(node, Some(_))) => {
                (node, meaning.is_none() || reader.returned(record) == meaning)
            }
            _ => return None,
        };
        if !is_same || !self.node.is_empty() && reader.name(node) != self.node {
            return Some(false);
        }
        let mut earlier = reader.records().take_while(|it| it.id != record);
        Some(!self.is_repeat || earlier.any(|it| Self { is_repeat: false, ..self }.matches(run, it.id) == Some(true)))
    }
}

/// The last of the events that fits the pattern.
pub fn find(run: &Session, events: &[Event], pattern: Pattern) -> Option<Event> {
    events.iter().rfind(|event| pattern.matches(run, event.record) == Some(true)).copied()
}

/// The sentences of the last `count` of the most important events.
pub fn headline(run: &Session, events: &[Event], count: usize, lang: Lang) -> Vec<String> {
    let highest = events.iter().map(|event| event.kind).max();
    let important = events.iter().filter(|event| Some(event.kind) == highest);
    let mut sentences = Vec::from_iter(important.rev().filter_map(|event| event.sentence(run, lang)).take(count));
    sentences.reverse();
    sentences.dedup();
    sentences
}
