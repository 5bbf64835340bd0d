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

/// The position in the run at which a request began or ended.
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
#[allow(missing_docs)]
pub struct Operation {
    pub client: NodeId,
    /// The client's name.
    pub name: String,
    /// The client's own number for it.
    pub op: u64,
    /// The request, as text.
    pub request: String,
    /// The request in the syntax of exported histories: see [`crate::session::Wording::export_request`].
    pub asked: String,
    /// When it asked.
    pub invoked: Moment,
    /// When it was answered or stopped waiting; `None` while it is pending.
    pub ended: Option<Moment>,
    /// How it ended.
    pub outcome: Outcome,
    /// Whether it has a reply that serves the client: see [`crate::session::Wording::serves`].
    pub is_served: bool,
    /// The meaning of the reply, if the lesson states one.
    pub returned: Option<Returned>,
}
