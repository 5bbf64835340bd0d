//! Rows: the one description of each message, note and node. The stage, the strip, the State tab, the events and the
//! narration all read them. [`crate::messages`] and [`crate::notes!`] write the rows as tables.

use super::declarations::MarkKind;
use super::node_facts::NodeFacts;
use crate::scene::{Capsule, Glyph, Shape, Tint};
use engine::i18n::Lang;
use engine::sim::{NodeId, Protocol, World};

type MessageRows<P> = fn(&<P as Protocol>::Message, Wanted) -> MessageRow;
type NoteRows<P> = fn(&<P as Protocol>::Note, Option<&World<P>>, Lang) -> NoteRow;
type NodeRows<P> = fn(&World<P>, NodeId, Lang, &mut NodeFacts);

/// The rows of a lesson: see [`crate::session::Lesson::ROWS`].
pub struct Rows<P: Protocol> {
    /// The row of a message.
    pub message: MessageRows<P>,
    /// The row of a note. Without a world it has no words, which saves formatting them at every step.
    pub note: NoteRows<P>,
    /// Lists the facts of a node, also of one that is down.
    pub node: NodeRows<P>,
}

impl<P: Protocol> Rows<P> {
    /// The rows that these functions give.
    pub const fn new(message: MessageRows<P>, note: NoteRows<P>, node: NodeRows<P>) -> Self {
        Self { message, note, node }
    }

    /// The facts of a node. Those of the State tab alone are listed only if it `is_inspected`.
    pub(super) fn facts(&self, world: &World<P>, id: NodeId, lang: Lang, is_inspected: bool) -> NodeFacts {
        let mut facts = NodeFacts::new(is_inspected);
        (self.node)(world, id, lang, &mut facts);
        facts
    }
}

/// Which text of a message's row is formatted.
#[derive(Copy, Clone, PartialEq, Eq, Debug)]
pub enum Wanted {
    /// None.
    Style,
    /// Its label on the stage.
    Label(Lang),
    /// Its full description, for the events and the trace.
    Description(Lang),
}

impl Wanted {
    /// The language of the text.
    pub fn lang(self) -> Lang {
        match self {
            Self::Style => Lang::En,
            Self::Label(lang) | Self::Description(lang) => lang,
        }
    }
}

/// What a message is for. Each kind has one colour and one shape in all lessons.
#[derive(Copy, Clone, PartialEq, Eq, Debug)]
pub enum MessageKind {
    /// Between a client and the system: a black pill.
    Client,
    /// Carries or stores data, such as a log entry: a green box.
    Data,
    /// Asks for or gives a vote, a promise or a lock: a purple hexagon.
    Vote,
    /// Announces a decision or a change of membership: a blue box with cut corners.
    Control,
    /// Goes on all the time, such as a heartbeat: a grey dot, which never slows the display's clock.
    Periodic,
}

/// A message's part in an exchange.
#[derive(Copy, Clone, PartialEq, Eq, Debug)]
pub enum Exchange {
    /// It asks or tells, and is drawn filled.
    Asks,
    /// It answers, and is drawn outlined.
    Answers,
    /// A routine answer. It is periodic if the message that it answers was.
    Acks,
}

/// The row of a message.
#[derive(Clone, PartialEq, Debug)]
pub struct MessageRow {
    /// What it is for.
    pub kind: MessageKind,
    /// Whether it asks or answers.
    pub exchange: Exchange,
    /// One or two letters, by which the glossary and the space-time diagram know it.
    pub letters: &'static str,
    /// The function that handles it: see [`crate::session::Wording::handler`].
    pub handler: &'static str,
    /// The text that was [`Wanted`].
    pub text: Option<Capsule>,
}

impl MessageRow {
    /// A row. [`crate::messages`] calls this.
    pub fn new(
        kind: MessageKind,
        exchange: Exchange,
        letters: &'static str,
        handler: &'static str,
        text: Option<Capsule>,
    ) -> Self {
        Self { kind, exchange, letters, handler, text }
    }

    pub(super) fn glyph(&self) -> Glyph {
        let (shape, tint) = match self.kind {
            MessageKind::Client => (Shape::Pill, Tint::NEUTRAL),
            MessageKind::Data => (Shape::Square, Tint(3)),
            MessageKind::Vote => (Shape::Hexagon, Tint(7)),
            MessageKind::Control => (Shape::Diamond, Tint(5)),
            MessageKind::Periodic => (Shape::Circle, Tint::NEUTRAL),
        };
        Glyph { letters: self.letters, shape, tint }
    }

    pub(super) fn capsule(self) -> Option<Capsule> {
        let mut capsule = self.text?;
        capsule.is_answer = self.exchange != Exchange::Asks;
        Some(capsule)
    }
}

/// How much a note matters to someone who asks what a fault caused.
#[derive(Copy, Clone, PartialEq, Eq, PartialOrd, Ord, Debug)]
pub enum Rank {
    /// It is listed among the events, and left out of the account.
    Detail,
    /// A reaction, such as a retry. It has a line in the account.
    Minor,
    /// A turn or an outcome, such as a new leader or a second charge. Its line is bold.
    Major,
}

/// What a note does to the state that the history strip draws as a band on its node's lane.
#[derive(Clone, PartialEq, Debug)]
pub enum Phase {
    /// A state begins, and ends the one before it: a few words, and their colour.
    Begins(String, Tint),
    /// The node is in no such state any more.
    Ends,
}

/// The row of a note.
#[derive(Clone, PartialEq, Debug)]
pub struct NoteRow {
    /// How much it matters.
    pub rank: Rank,
    /// What its node does, so that the node's name and these words make a sentence: "wins the election".
    pub words: String,
    /// The words for several such notes of one node, of which this is the last. A `#` stands for their number.
    pub repeated: Option<String>,
    /// Its mark on the timeline, where *Next event* stops.
    pub mark: Option<MarkKind>,
    /// A word or two for the history strip.
    pub moment: Option<&'static str>,
    /// The state that it begins or ends.
    pub phase: Option<Phase>,
}

impl NoteRow {
    /// A row with nothing but words. [`crate::notes!`] calls this.
    pub fn new(rank: Rank, words: String) -> Self {
        Self { rank, words, repeated: None, mark: None, moment: None, phase: None }
    }
}
