//! What a trace holds. Every text is one line without control characters, and ends with `…` if it was cut.

use engine::i18n::Text;
use engine::sim::{MessageId, Micros, NodeId, RecordId};
use std::rc::Rc;

/// A handler's call at a server, or a server's crash.
#[derive(Clone, Debug)]
pub struct Step {
    /// `Session::seek(number)` goes to the moment right after it. A crash in mid-write has the number of its handler.
    pub number: u32,
    /// When it happened.
    pub at: Micros,
    /// Its row in the events table.
    pub record: RecordId,
    /// Where it happened.
    pub server: NodeId,
    /// What was handled.
    pub event: Event,
    /// What the handler did, in order. For a crash, the variables that were forgotten.
    pub effects: Vec<Effect>,
}

/// What a step handled.
#[derive(Clone, Debug)]
pub enum Event {
    /// The server started for the first time.
    Start,
    /// It started after a crash.
    Restart,
    /// It crashed.
    Crash,
    /// The timer of this name fired.
    Timer(String, Option<Origin>),
    /// Another server's message arrived.
    Message(Delivery),
    /// A client's request arrived.
    Request(Delivery),
}

/// A message or a request that arrived.
#[derive(Clone, Debug)]
pub struct Delivery {
    /// Its number in the run.
    pub id: MessageId,
    /// Its sender.
    pub from: NodeId,
    /// All of it, as a call: `vote(term=3)`, `add(client=1, number=2, amount=5)`.
    pub text: Rc<str>,
    /// When it was sent.
    pub sent_at: Micros,
    /// Where it was sent. A client's request has no origin.
    pub origin: Option<Origin>,
    /// The step in which the same message, or the same request, first arrived at a server, if that was earlier.
    pub repeats: Option<u32>,
}

/// The step and the line that sent a message, set a timer or changed a variable.
#[derive(Copy, Clone, PartialEq, Eq, Debug)]
pub struct Origin {
    /// See [`Step::number`].
    pub step: u32,
    /// See [`Effect::line`].
    pub line: Option<u32>,
    /// The step's place in [`super::Trace::steps`].
    pub place: usize,
    /// The place among that step's effects.
    pub effect: usize,
}

/// One thing that a handler did.
#[derive(Clone, Debug)]
pub struct Effect {
    /// The line of the program that did it, from one. `None` where it is not known for certain.
    pub line: Option<u32>,
    /// What it did.
    pub kind: EffectKind,
}

/// The kinds of things that a handler does.
#[derive(Clone, Debug)]
pub enum EffectKind {
    /// It printed this.
    Print(String),
    /// It sent a message to a server.
    Send(Sent),
    /// It answered a client.
    Reply(Sent),
    /// It announced this, written as a call: `leader(term=3)`.
    Announce(String),
    /// It set the timer of this name, with this delay.
    SetTimer(String, Micros),
    /// It cancelled the timer of this name.
    CancelTimer(String),
    /// It changed a variable.
    Change(Change),
    /// It failed.
    Error(Text),
}

/// A message or an answer that was sent.
#[derive(Clone, Debug)]
pub struct Sent {
    /// Its number in the run. The network's copies have others, which [`super::Trace::origin`] also knows.
    pub id: MessageId,
    /// Its receiver.
    pub to: NodeId,
    /// All of it, as a call: `vote(term=3)`, `reply(number=2, value=7)`.
    pub text: Rc<str>,
}

/// A variable's new value. Values are as Python's `repr` writes them.
#[derive(Clone, Debug)]
pub struct Change {
    /// As the program writes it: `disk.term`, `node.votes`, or the name of a global.
    pub name: Rc<str>,
    /// `None` if it had no value.
    pub before: Option<Rc<str>>,
    /// `None` if it was deleted or forgotten.
    pub after: Option<Rc<str>>,
}

impl Step {
    /// The name of the handler. A crash has none.
    pub fn handler(&self) -> Option<&'static str> {
        match self.event {
            Event::Start | Event::Restart => Some("on_start"),
            Event::Crash => None,
            Event::Timer(..) => Some("on_timer"),
            Event::Message(_) => Some("on_message"),
            Event::Request(_) => Some("on_request"),
        }
    }

    /// The message or the request that it handled.
    pub fn delivery(&self) -> Option<&Delivery> {
        match &self.event {
            Event::Message(delivery) | Event::Request(delivery) => Some(delivery),
            _ => None,
        }
    }

    /// Where the message was sent, or the timer set, that it handled.
    pub fn origin(&self) -> Option<Origin> {
        match &self.event {
            Event::Timer(_, origin) => *origin,
            _ => self.delivery()?.origin,
        }
    }

    /// Its changes, each with its line.
    pub fn changes(&self) -> impl DoubleEndedIterator<Item = (&Change, Option<u32>)> {
        self.effects.iter().filter_map(|effect| match &effect.kind {
            EffectKind::Change(change) => Some((change, effect.line)),
            _ => None,
        })
    }

    /// What it printed, each with its line.
    pub fn prints(&self) -> impl DoubleEndedIterator<Item = (&str, Option<u32>)> {
        self.effects.iter().filter_map(|effect| match &effect.kind {
            EffectKind::Print(text) => Some((&**text, effect.line)),
            _ => None,
        })
    }
}
