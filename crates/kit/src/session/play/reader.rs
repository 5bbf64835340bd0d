//! Reads single records and nodes of a run, for views that show only a part of it.

use crate::board::Plate;
use crate::scene::{Capsule, Tint};
use crate::session::lesson::declarations::{NodeView, Returned};
use crate::session::run::session::Session;
use crate::session::world::trace::AnyEvent;
use engine::i18n::Lang;
use engine::internal::words::Told;
use engine::sim::{Micros, NodeId, Power, RecordId};

/// A run, as of its present step.
#[derive(Copy, Clone)]
pub struct RunReader<'a>(&'a Session);

/// A record without its content: see [`engine::sim::Record`].
#[derive(Copy, Clone)]
#[allow(missing_docs)]
pub struct RecordHead {
    pub id: RecordId,
    pub step: u32,
    pub at: Micros,
    pub node: Option<NodeId>,
    pub cause: Option<RecordId>,
}

/// A message that was sent.
#[derive(Copy, Clone)]
#[allow(missing_docs)]
pub struct Sending {
    /// The record that sent it.
    pub record: RecordId,
    pub from: NodeId,
    pub to: NodeId,
    pub sent_at: Micros,
    /// When its receiver handled it. `None` if it was lost, or is still on its way.
    pub handled_at: Option<Micros>,
}

impl<'a> RunReader<'a> {
    /// The reader of a run.
    pub fn of(run: &'a Session) -> Self {
        Self(run)
    }

    /// The records so far.
    pub fn records(self) -> impl DoubleEndedIterator<Item = RecordHead> + 'a {
        let heads = self.0.trace().range(0, self.0.state.at.records);
        heads.map(|it| RecordHead { id: it.id, step: it.step, at: it.at, node: it.node, cause: it.cause })
    }

    /// The messages that were sent at this time or later, in order. It reads no text, so it is quick.
    pub fn messages_since(self, since: Micros) -> Vec<Sending> {
        let (trace, mut all) = (self.0.trace(), Vec::<Sending>::new());
        for head in trace.range(0, self.0.state.at.records).skip_while(|it| it.at < since) {
            if let (Some(from), Some((_, to))) = (head.node, trace.sent(head.id)) {
                all.push(Sending { record: head.id, from, to, sent_at: head.at, handled_at: None });
            } else if let (AnyEvent::MessageEnd { lost: None, .. }, Some(sent)) = (head.what, head.cause)
                && let Ok(index) = all.binary_search_by_key(&sent, |it| it.record)
            {
                all[index].handled_at.get_or_insert(head.at);
            }
        }
        all
    }

    /// The content of a record.
    pub fn content(self, id: RecordId, lang: Lang) -> Option<Told<'a>> {
        self.0.state.world.content(self.0.trace(), id, lang)
    }

    /// The label and the colour of the message that a record sent, delivered or lost.
    pub fn label(self, id: RecordId, lang: Lang) -> Option<(Capsule, Tint)> {
        let trace = self.0.trace();
        let capsule = trace.capsule(id, lang).or_else(|| trace.says(id, lang).map(Capsule::new))?;
        Some((capsule, trace.glyph(id)?.tint))
    }

    /// The letters that stand for that message in every language, such as `V-`.
    pub fn letters(self, id: RecordId) -> Option<&'static str> {
        Some(self.0.trace().glyph(id)?.letters)
    }

    /// What the reply of a record means, if the lesson says.
    pub fn returned(self, id: RecordId) -> Option<Returned> {
        self.0.trace().reply(id, Lang::En)?.1
    }

    /// See [`crate::session::Picture::program_step`].
    pub fn program_step(self, node: NodeId) -> Option<&'static str> {
        self.0.state.world.program_step(node)
    }

    /// Whether that message is periodic.
    pub fn is_periodic(self, id: RecordId) -> bool {
        self.0.trace().is_periodic(id)
    }

    /// Whether that message answers another.
    pub fn is_answer(self, id: RecordId) -> bool {
        self.0.trace().message_type(id).is_some_and(|it| it.is_answer())
    }

    /// Whether all messages from one node to another are lost.
    pub fn is_cut(self, from: NodeId, to: NodeId) -> bool {
        self.0.state.world.network().cut(from, to).is_some()
    }

    /// How much faster than true time a node's clock runs, in parts per million.
    pub fn drift_ppm(self, node: NodeId) -> i32 {
        self.0.state.world.condition(node).map_or(0, |it| it.clock.drift_ppm())
    }

    /// A node's name.
    pub fn name(self, node: NodeId) -> String {
        self.0.state.world.name(node)
    }

    /// Whether a node runs.
    pub fn power(self, node: NodeId) -> Power {
        self.0.state.world.condition(node).map_or(Power::Off, |it| it.power)
    }

    /// A node's role and plate, as the stage shows them. They may tell of other nodes.
    pub fn plate(self, node: NodeId, lang: Lang) -> (String, Plate) {
        let world = &self.0.state.world;
        let plate = Plate { kind: world.kind(node, lang), facts: world.facts(node, lang).unwrap_or_default() };
        (world.glance(node, lang).role, plate)
    }

    /// A node's State tab, without [what only an observer knows](crate::session::Picture::OBSERVED).
    pub fn own_state(self, node: NodeId, lang: Lang) -> NodeView {
        let mut view = self.0.state.world.inspect(node, lang);
        view.rows.retain(|row| !self.0.observed().contains(&row.name));
        if self.0.observed().contains(&"role") {
            view.role.clear();
        }
        view
    }
}
