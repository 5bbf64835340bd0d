//! What a lesson is given to explain how things stand after a fault, and what it returns.

use engine::i18n::{Lang, Text};
use engine::sim::{NodeId, Protocol, Record, RecordId, What, World};

/// A run since the learner's last fault: see [`crate::session::Teaching::reason`].
pub struct Aftermath<'a, P: Protocol> {
    /// The world now.
    pub world: &'a World<P>,
    /// The records from that fault on, in order. Of more than 4,000, these are the latest.
    pub records: Vec<&'a Record<P>>,
    /// The records just before those, in order. Both lists together have at most 4,000.
    pub earlier: Vec<&'a Record<P>>,
    /// The sender, the receiver and the content of the message, if the fault dropped one and is among the records.
    pub dropped: Option<(NodeId, NodeId, &'a P::Message)>,
}

impl<'a, P: Protocol> Aftermath<'a, P> {
    /// The notes in order, each with its node.
    pub fn notes(&self) -> impl DoubleEndedIterator<Item = (NodeId, &'a P::Note)> {
        self.noted().map(|(_, node, note)| (node, note))
    }

    /// As [`Self::notes`], each with its record.
    pub fn noted(&self) -> impl DoubleEndedIterator<Item = (RecordId, NodeId, &'a P::Note)> {
        self.records.iter().filter_map(|record| match &record.what {
            What::Noted { node, note } => Some((record.id, *node, note)),
            _ => None,
        })
    }

    /// The earlier records, and then those from the fault on.
    pub fn all(&self) -> impl DoubleEndedIterator<Item = &'a Record<P>> + Clone {
        self.earlier.iter().chain(&self.records).copied()
    }
}

/// Why things stand as they do: see [`crate::session::Teaching::reason`].
#[derive(Clone, PartialEq, Debug)]
pub struct Conclusion {
    /// A whole sentence or two.
    pub sentence: String,
    /// The events that it gives as the cause. The account keeps them in view, and the sentence leads to the first.
    pub credited: Vec<RecordId>,
}

impl Conclusion {
    /// A sentence that gives these events as the cause.
    pub fn new(sentence: String, credited: &[RecordId]) -> Self {
        Self { sentence, credited: credited.to_vec() }
    }

    /// The same with a further sentence.
    pub fn then(self, sentence: &str, lang: Lang) -> Self {
        Self { sentence: self.sentence + lang.pick(" ", "") + sentence, ..self }
    }
}

/// A sentence about the present state, which credits no event.
impl From<String> for Conclusion {
    fn from(sentence: String) -> Self {
        Self { sentence, credited: Vec::new() }
    }
}

/// An event that *Why?* adds to the causes of a violation: see [`crate::session::Teaching::further_causes`].
#[derive(Clone, PartialEq, Debug)]
pub struct Cause {
    /// The event.
    pub record: RecordId,
    /// A sentence on what went wrong there, if the event's own words do not say it.
    pub remark: Option<Text>,
}
