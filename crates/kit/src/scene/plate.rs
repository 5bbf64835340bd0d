//! What a node's plate and a message's capsule say.

use super::{Cell, Dot, TimerArc, Tint};
use super::{Queue, QueuedCall};
use std::rc::Rc;

/// The picture of a kind of node.
#[derive(Copy, Clone, PartialEq, Eq, Debug)]
pub enum Pictogram {
    /// A user or a customer.
    Person,
    /// A client.
    Laptop,
    /// A server or a service.
    Server,
    /// Storage, a replica, a backup.
    Disk,
    /// A balancer or a router.
    Balancer,
    /// A monitor or a health check.
    Monitor,
    /// An alarm.
    Bell,
    /// A lock service.
    Lock,
    /// A bank.
    Bank,
    /// A site.
    Globe,
    /// A directory, such as a name server.
    Book,
    /// A resolver.
    Signpost,
    /// A coordinator.
    Coordinator,
    /// A worker or a process.
    Worker,
    /// A supervisor.
    Shield,
    /// A voter or an acceptor.
    Ballot,
    /// A module that computes.
    Processor,
    /// A general.
    Flag,
    /// A proposer.
    Megaphone,
    /// A learner or a witness.
    Eye,
}

/// What a node is. It never changes in a run; a role does.
#[derive(Clone, PartialEq, Debug)]
pub struct NodeKind {
    /// Its picture.
    pub pictogram: Pictogram,
    /// Its noun, such as `Server`, in the reader's language.
    pub noun: &'static str,
}

impl NodeKind {
    /// A kind by its picture and its noun.
    pub const fn new(pictogram: Pictogram, noun: &'static str) -> Self {
        Self { pictogram, noun }
    }
}

/// A part of the value of a [`Fact`].
#[derive(Clone, PartialEq, Debug)]
pub enum Piece {
    /// A few words.
    Words(String),
    /// Words that say that all is well.
    Good(String),
    /// Words that name a fault. Nothing else is red.
    Bad(String),
    /// A value that travels. It has the same words and colour on a message, and in the prose as `[words](chip:TINT)`.
    Chip(String, Tint),
    /// The last cells of a log, and how many come before them. The oldest give way where there is no room.
    Cells(Vec<Cell>, u32),
    /// Votes and the like.
    Dots(Vec<Dot>),
    /// A bar that runs out, with the time that is left.
    Timer(TimerArc),
}

/// One thing about a node that matters now.
#[derive(Clone, PartialEq, Debug)]
pub struct Fact {
    /// Its name for a [`super::Subject`].
    pub id: &'static str,
    /// What it is, in a word or two of the reader's language.
    pub label: &'static str,
    /// Its value, from left to right.
    pub value: Vec<Piece>,
    /// Whether it is on disk. Other facts vanish while the node is down.
    pub durable: bool,
    /// See [`Fact::queued`].
    pub(crate) queue: Option<Rc<Queue>>,
}

impl Fact {
    /// A fact in memory.
    pub fn new(id: &'static str, label: &'static str, value: Vec<Piece>) -> Self {
        Self { id, label, value, durable: false, queue: None }
    }

    /// A fact in memory whose value is a few words.
    pub fn words(id: &'static str, label: &'static str, words: impl Into<String>) -> Self {
        Self::new(id, label, vec![Piece::Words(words.into())])
    }

    /// The same fact, about a queue of this length, whose calls are all alike: see [`Fact::queued`].
    pub fn piled(self, waiting: usize) -> Self {
        self.queued(vec![QueuedCall::First; waiting.min(u16::MAX.into())], Vec::new())
    }

    /// The same fact, about these waiting calls, the oldest first, and what each worker serves. They are drawn as tiles,
    /// in the rows that the plate's facts leave free. A plate without such rows fills from below, behind its text.
    pub fn queued(self, waiting: Vec<QueuedCall>, workers: Vec<Option<QueuedCall>>) -> Self {
        Self { queue: Some(Rc::new(Queue { waiting, workers })), ..self }
    }

    /// The same fact, on disk.
    pub fn on_disk(self) -> Self {
        Self { durable: true, ..self }
    }

    /// Its label and its value in a line, as far as the value has words.
    pub(crate) fn line(&self) -> String {
        let mut line = self.label.to_owned();
        for piece in &self.value {
            if let Piece::Words(words) | Piece::Good(words) | Piece::Bad(words) | Piece::Chip(words, _) = piece {
                line = line + " " + words;
            }
        }
        line
    }

    /// Its value alone, with the labels of its cells.
    pub(crate) fn value_in_words(&self) -> String {
        let mut words = self.line().split_off(self.label.len());
        for piece in &self.value {
            if let Piece::Cells(cells, before) = piece {
                words += if *before > 0 { " …" } else { "" };
                for cell in cells {
                    words = words + " " + &cell.label;
                }
            }
        }
        words.trim().to_owned()
    }
}

/// What a message says on the stage: about 20 letters in all.
#[derive(Clone, PartialEq, Debug)]
pub struct Capsule {
    /// What it asks or tells, such as `pay 5`, in the reader's language.
    pub verb: String,
    /// The value that it carries: see [`Piece::Chip`].
    pub chip: Option<(String, Tint)>,
    /// Whether it answers another message, as its row says.
    pub(crate) is_answer: bool,
}

impl Capsule {
    /// A message that carries no value.
    pub fn new(verb: impl Into<String>) -> Self {
        let verb = verb.into();
        Self { verb, chip: None, is_answer: false }
    }

    /// The same message with a value.
    pub fn carrying(self, words: String, tint: Tint) -> Self {
        let chip = Some((words, tint));
        Self { chip, ..self }
    }

    /// [`Capsule::carrying`] for a pair.
    pub fn with_chip(self, (words, tint): (String, Tint)) -> Self {
        self.carrying(words, tint)
    }

    /// Its verb and its value in a line.
    pub(crate) fn line(&self) -> String {
        match &self.chip {
            Some((value, _)) => format!("{} {value}", self.verb),
            None => self.verb.clone(),
        }
    }
}

impl From<String> for Capsule {
    fn from(verb: String) -> Self {
        Self::new(verb)
    }
}
