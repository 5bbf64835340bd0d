//! The messages that nodes exchange and the notes that they emit.

use super::{Context, Kind, Span};
use engine::sim::Micros;
use serde::{Deserialize, Serialize};

/// A user's request.
#[derive(Copy, Clone, PartialEq, Eq, Hash, Debug, Serialize, Deserialize)]
pub enum Ask {
    /// To order something.
    Order,
    /// A report, on which the database has to work for long.
    Report,
}

/// A request to a node.
#[derive(Copy, Clone, PartialEq, Eq, Hash, Debug, Serialize, Deserialize)]
pub enum Request {
    /// The user is to ask for something.
    Ask(Ask),
    /// The first service is to record all traces, or again only its share of them.
    RecordAll(bool),
    /// Sets whether the collector shifts spans whose timestamps are impossible.
    Adjust(bool),
}

/// A request on its way to a service.
#[derive(Clone, PartialEq, Eq, Hash, Debug, Serialize)]
pub struct Call {
    /// The number by which the caller recognises the answer.
    pub id: u64,
    /// The user's request.
    pub ask: Ask,
    /// The header; users send none.
    pub traceparent: Option<String>,
    /// The second header, which carries the sampling threshold of a recorded trace.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub tracestate: Option<String>,
}

/// A message.
#[derive(Clone, PartialEq, Eq, Hash, Debug, Serialize)]
pub enum Message {
    /// The sender waits for an answer to this.
    Request(Call),
    /// A fire-and-forget job.
    Job(Call),
    /// The answer to a request.
    Answer {
        /// The number of the call.
        call: u64,
        /// Whether all went well.
        ok: bool,
    },
    /// Spans that have ended.
    Spans(Vec<Span>),
}

/// The timers of nodes.
#[derive(Copy, Clone, PartialEq, Eq, PartialOrd, Ord, Hash, Debug, Serialize, Deserialize)]
pub enum Timer {
    /// A service has done its work on a request.
    Work,
    /// There has been no answer to this call for too long.
    GiveUp(u64),
    /// A service sends its spans to the collector.
    Export,
    /// The collector decides whether it keeps the trace of this number.
    Decide(u128),
    /// An additional thread of a service has finished its work.
    Thread(u16),
    /// The user places the next automatic order.
    Order,
}

impl Timer {
    /// The timer that ends a thread's work. Threads are numbered from zero.
    pub const fn of_thread(thread: u16) -> Self {
        match thread {
            0 => Self::Work,
            _ => Self::Thread(thread),
        }
    }
}

/// The reply to a user.
#[derive(Copy, Clone, PartialEq, Eq, Hash, Debug, Serialize)]
pub struct Reply {
    /// Whether it was done.
    pub ok: bool,
    /// How long the user has waited.
    pub took: Micros,
}

/// A noteworthy event.
#[derive(Clone, PartialEq, Eq, Hash, Debug, Serialize)]
#[allow(missing_docs)]
pub enum Note {
    /// A span begins.
    Began {
        /// The span, as its headers name it.
        context: Context,
        /// The number of its parent.
        #[serde(serialize_with = "super::ids::in_hex")]
        parent: Option<u64>,
        /// The kind of span.
        kind: Kind,
        /// The number of the call that has caused it, if one has.
        call: Option<u64>,
    },
    /// A span has ended.
    Ended { span: Span },
    /// The collector has decided about a trace.
    Decided {
        /// The number of the trace.
        trace: u128,
        /// Whether it keeps the trace.
        keep: bool,
        /// Whether something in it has failed.
        failed: bool,
    },
}
