//! What the inspector's panels ask of a run.

use crate::session::EventKind;
use crate::sim::{Micros, NodeId, RecordId};

/// Which rows the events table shows; see [`crate::session::Session::events`].
#[derive(Clone, PartialEq, Debug)]
pub struct EventQuery {
    /// Only records before this one; the latest when `None`.
    pub before: Option<RecordId>,
    /// The maximum number of events.
    pub count: usize,
    /// Only of this node.
    pub node: Option<NodeId>,
    /// Only of these kinds.
    pub kinds: Vec<EventKind>,
}

/// Which window the space-time diagram shows; see [`crate::session::Session::space_time`].
#[derive(Copy, Clone, PartialEq, Eq, Debug)]
pub struct Window {
    /// Its beginning.
    pub from: Micros,
    /// Its end.
    pub until: Micros,
    /// The maximum number of messages.
    pub count_max: usize,
    /// The branch to draw, as far as it has been run; `None` for the events so far on the current branch.
    pub branch: Option<usize>,
}
