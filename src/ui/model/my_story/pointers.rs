//! A pointer ties a sentence of a moment to a node, a link or a message, which then carries the sentence's number.
//!
//! A *moment* is a slide of a teacher's story. A `Card` tells the stage what to highlight, and a *trail* is the drawn
//! path of one message.

use super::Moment;
use crate::i18n::Lang;
use crate::session::Session;
use crate::sim::{MessageId, Micros, NodeId};
use crate::ui::model::player::clock::Clock;
use crate::ui::model::thing::Thing;
use kit::board::Card;
use kit::scene::Subject;

/// A pointer as a story's file has it.
pub(super) fn write(pointer: Thing) -> String {
    match pointer {
        Thing::Node(id) => format!("node {}", id.0),
        Thing::Link(a, b) => format!("link {} {}", a.0, b.0),
        Thing::Message(id) => format!("message {}", id.0),
    }
}

pub(super) fn read(text: &str) -> Option<Thing> {
    let node = |number: &str| number.parse().ok().map(NodeId);
    match Vec::from_iter(text.to_ascii_lowercase().split_whitespace())[..] {
        ["node", id] => node(id).map(Thing::Node),
        ["link", a, b] => Some(Thing::Link(node(a)?, node(b)?)),
        ["message", id] => Some(Thing::Message(MessageId(id.parse().ok()?))),
        _ => None,
    }
}

/// What a pointer points at, such as `S1 → S2`. `None` if the run has no such thing, as after an edit of the file.
pub fn target_name(pointer: Thing, run: &Session, lang: Lang) -> Option<String> {
    let nodes = run.nodes();
    let name = |id: NodeId| nodes.get(id.index()).map(|(_, name, _)| name);
    match pointer {
        Thing::Node(id) => name(id).cloned(),
        Thing::Link(a, b) => Some(format!("{} – {}", name(a)?, name(b).filter(|_| a != b)?)),
        Thing::Message(id) => run.trail(id, lang).and_then(|it| Some(format!("{} → {}", name(it.from)?, name(it.to)?))),
    }
}

/// For how long a lost message stays on the stage, at the lesson's usual speed.
pub fn linger(run: &Session) -> Micros {
    Clock::new(run.speed_milli()).linger(run.status().now)
}

impl Moment {
    /// Each sentence with its pointer.
    pub fn sentences(&self) -> impl Iterator<Item = (&str, Option<Thing>)> {
        self.text.lines().filter(|line| !line.trim().is_empty()).zip(self.pointers)
    }

    pub fn has_pointers(&self) -> bool {
        self.sentences().any(|(_, pointer)| pointer.is_some())
    }

    /// Changes the text. Where lines are inserted or deleted, pointers move with their sentences.
    pub fn set_text(&mut self, text: String) {
        let old = core::mem::replace(&mut self.text, text);
        let [old, new] = [&old, &self.text].map(|text| Vec::from_iter(text.lines().filter(|it| !it.trim().is_empty())));
        if old.len() == new.len() {
            return;
        }
        // The lines that both texts end with take their pointers along. Earlier lines keep those at their indexes.
        let tail_len = old.iter().rev().zip(new.iter().rev()).take_while(|(old, new)| old == new).count();
        let (old_tail_start, new_tail_start) = (old.len() - tail_len, new.len() - tail_len);
        self.pointers = core::array::from_fn(|index| {
            let old_index = if index >= new_tail_start {
                old_tail_start + (index - new_tail_start)
            } else if index < old_tail_start {
                index
            } else {
                // This line was inserted.
                return None;
            };
            *self.pointers.get(old_index)?
        });
    }

    pub fn has_dangling_pointer(&self, run: &Session, lang: Lang) -> bool {
        self.pointers.iter().flatten().any(|pointer| target_name(*pointer, run, lang).is_none())
    }

    /// The card with which the stage numbers what the sentences point at, and fades the rest.
    pub fn pointer_card(&self, run: &Session, lang: Lang) -> Option<Card> {
        let mut card = Card { is_reached: true, ..Card::default() };
        for (_, pointer) in self.sentences() {
            card.pins.push(Some(match pointer.filter(|it| target_name(*it, run, lang).is_some()) {
                Some(Thing::Node(id)) => Subject::node(id),
                Some(Thing::Link(a, b)) => Subject::Link(a, b),
                Some(Thing::Message(id)) => {
                    let trail = run.trail(id, lang)?;
                    let subject = Subject::Messages(vec![trail.sent]);
                    card.trails.retain(|other| other.id != id);
                    card.trails.push(trail);
                    subject
                }
                // An empty subject uses up the sentence's number, and draws nothing.
                None => Subject::Nodes(Vec::new()),
            }));
        }
        // If exactly one message was just lost, the moment is probably about it, so draw it even without a pointer.
        let messages = run.scene(linger(run), lang).messages;
        if let [lost] = Vec::from_iter(messages.iter().filter(|it| it.lost.is_some()))[..]
            && card.trails.iter().all(|trail| trail.id != lost.id)
        {
            card.trails.extend(run.trail(lost.id, lang));
        }
        // As on a lesson's card, the nodes that a sentence names stay in view too.
        let mut staging = run.staging(Micros::ZERO, Some(card), lang);
        staging.show_named(&self.text);
        staging.card.filter(|_| self.has_pointers())
    }
}
