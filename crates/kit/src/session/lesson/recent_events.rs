//! The events since the story's last card, with helpers that pick from them what each sentence of the next card points
//! at (its `Subject`). A sentence stays hidden while its subject is `None`. Helpers described as "at the card" return
//! `None` until the run reaches the card.

use crate::scene::Subject;
use engine::sim::{NodeId, Protocol, Record, RecordId, What, World};

/// The most messages that one sentence points at: those of five nodes that all tell one another.
const MESSAGES_MAX: usize = 20;

/// A message that was on its way since the last card.
pub struct SeenMessage<'a, P: Protocol> {
    /// Its sender.
    pub from: NodeId,
    /// Its receiver.
    pub to: NodeId,
    /// Its content.
    pub payload: &'a P::Message,
    /// Whether it has arrived.
    pub arrived: bool,
    /// Whether it was lost.
    pub lost: bool,
    pub(crate) sent: RecordId,
}

/// The recent events: the run from the story's last card to the present. See [`crate::session::Teaching::pins`].
pub struct Seen<'a, P: Protocol> {
    /// The world now.
    pub world: &'a World<P>,
    /// The records since that card, in order. Of a long stretch, only the last few thousand.
    pub records: Vec<&'a Record<P>>,
    pub(crate) messages: Vec<SeenMessage<'a, P>>,
    pub(crate) is_reached: bool,
}

impl<P: Protocol> Seen<'_, P> {
    /// A subject whose sentence appears when the run has come to the card.
    pub fn once_card_reached(&self, subject: Subject) -> Option<Subject> {
        self.is_reached.then_some(subject)
    }

    /// A node, at the card.
    pub fn node(&self, id: NodeId) -> Option<Subject> {
        self.nodes(&[id])
    }

    /// Nodes, at the card.
    pub fn nodes(&self, ids: &[NodeId]) -> Option<Subject> {
        self.once_card_reached(Subject::Nodes(ids.to_vec()))
    }

    /// A fact of a node, at the card.
    pub fn fact(&self, id: NodeId, name: &'static str) -> Option<Subject> {
        self.facts(&[id], name)
    }

    /// The same fact of several nodes, at the card.
    pub fn facts(&self, ids: &[NodeId], name: &'static str) -> Option<Subject> {
        self.once_card_reached(Subject::Facts(ids.to_vec(), name))
    }

    /// The links from each of some nodes to each of others, at the card.
    pub fn links(&self, from: &[NodeId], to: &[NodeId]) -> Option<Subject> {
        let pairs = from.iter().flat_map(|a| to.iter().map(move |b| (*a, *b)));
        self.once_card_reached(Subject::Links(pairs.collect()))
    }

    /// A line or a bar of the chart. The chart is large on the way to the card too, and the sentence appears at it.
    pub fn chart(&self, place: usize) -> Option<Subject> {
        Some(Subject::Chart(place))
    }

    /// Makes a subject of messages also show each message's travel time.
    pub fn timed(&self, messages: Option<Subject>) -> Option<Subject> {
        match messages? {
            Subject::Messages(sent) => Some(Subject::Timed(sent)),
            other => Some(other),
        }
    }

    /// The latest message from one node to another.
    pub fn between(&self, from: NodeId, to: NodeId) -> Option<Subject> {
        self.message(|it| (it.from, it.to) == (from, to))
    }

    /// The latest message with such a content.
    pub fn carrying(&self, is_wanted: fn(&P::Message) -> bool) -> Option<Subject> {
        self.message(|it| is_wanted(it.payload))
    }

    /// The messages with such a content: the latest from each node to each other.
    pub fn all_carrying(&self, is_wanted: fn(&P::Message) -> bool) -> Option<Subject> {
        self.messages(|it| is_wanted(it.payload))
    }

    /// The latest such message.
    pub fn message(&self, is_wanted: impl Fn(&SeenMessage<'_, P>) -> bool) -> Option<Subject> {
        self.latest(&is_wanted, 1)
    }

    /// Such messages: the latest from each node to each other.
    pub fn messages(&self, is_wanted: impl Fn(&SeenMessage<'_, P>) -> bool) -> Option<Subject> {
        self.latest(&is_wanted, MESSAGES_MAX)
    }

    fn latest(&self, is_wanted: &dyn Fn(&SeenMessage<'_, P>) -> bool, count: usize) -> Option<Subject> {
        let (mut routes, mut found) = (Vec::new(), Vec::new());
        for message in self.messages.iter().rev() {
            let route = (message.from, message.to);
            if found.len() < count && route.0 != route.1 && !routes.contains(&route) && is_wanted(message) {
                routes.push(route);
                found.insert(0, message.sent);
            }
        }
        (!found.is_empty()).then_some(Subject::Messages(found))
    }

    /// The node that made the latest such note.
    pub fn noted(&self, is_wanted: fn(&P::Note) -> bool) -> Option<NodeId> {
        self.records.iter().rev().find_map(|record| match &record.what {
            What::Noted { node, note } if is_wanted(note) => Some(*node),
            _ => None,
        })
    }
}
