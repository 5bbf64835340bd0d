//! The client history: requests and their replies.

use crate::session::lesson::declarations::Returned;
use engine::sim::{Micros, NodeId, RecordId};

/// How a request ended for the client that made it.
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum Outcome {
    /// It was answered; holds the reply as text.
    Answered(String),
    /// The client stopped waiting. The request may have taken effect, or may yet.
    Unknown,
    /// The client still waits, or went down while it waited.
    Pending,
}

/// A moment at which a client spoke or was spoken to.
#[derive(Copy, Clone, PartialEq, Eq, Debug)]
pub struct Moment {
    /// The corresponding record.
    pub record: RecordId,
    /// The step that it belongs to: seek to `step + 1` to land just after it.
    pub step: u32,
    /// When.
    pub at: Micros,
}

/// One request of a client.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Operation {
    /// The client.
    pub client: NodeId,
    /// Its name.
    pub name: String,
    /// The client's own number for it.
    pub op: u64,
    /// The request, as text.
    pub request: String,
    /// The same for exports: see [`crate::session::Wording::export_request`].
    pub asked: String,
    /// When it asked.
    pub invoked: Moment,
    /// When it was answered or stopped waiting; `None` while it is pending.
    pub ended: Option<Moment>,
    /// How it ended.
    pub outcome: Outcome,
    /// The meaning of the reply, if the lesson states one.
    pub returned: Option<Returned>,
}
