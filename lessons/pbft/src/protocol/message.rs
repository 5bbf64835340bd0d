//! Messages, timers, requests and notes.

use super::{Change, Proof, Value};
use serde::{Deserialize, Serialize};

/// What nodes send.
#[derive(Clone, PartialEq, Eq, PartialOrd, Ord, Hash, Debug, Serialize)]
#[allow(missing_docs)]
pub enum Message {
    /// The client's two signed requests.
    Request,
    /// The proposal of the first view: the paper's *pre-prepare*.
    Propose {
        /// The request.
        value: Value,
    },
    /// A backup has accepted this proposal.
    Prepare {
        view: u32,
        /// The request.
        value: Value,
    },
    /// A replica is prepared for it.
    Commit {
        view: u32,
        /// The request.
        value: Value,
    },
    /// A replica has left the views before this one.
    ViewChange {
        /// The view that it wants.
        view: u32,
        /// What it was last prepared for.
        proof: Option<Proof>,
    },
    /// The proposal of a later view.
    NewView {
        view: u32,
        /// The request.
        value: Value,
        /// A quorum of signed view changes.
        changes: Vec<Change>,
    },
    /// A quorum of signed commits, for a replica that has fallen behind.
    Decided {
        /// Their view and request.
        proof: Proof,
    },
    /// To the client: this was executed.
    Reply {
        /// The request.
        value: Value,
    },
}

/// What a node waits for.
#[derive(Copy, Clone, PartialEq, Eq, PartialOrd, Ord, Hash, Debug, Serialize, Deserialize)]
pub enum Timer {
    /// A replica has not executed in time, or the client has no result.
    Timeout,
}

/// What a user asks of the client.
#[derive(Copy, Clone, PartialEq, Eq, Hash, Debug, Serialize, Deserialize)]
pub enum Request {
    /// Send A and B, and learn which is executed first.
    Send,
}

/// The events that handlers report.
#[derive(Copy, Clone, PartialEq, Eq, Hash, Debug, Serialize)]
pub enum Note {
    /// The primary of this view proposes this.
    Proposed(u32, Value),
    /// It proposes A to some backups, and B to others.
    ProposedBoth,
    /// A backup accepts this proposal of this view.
    Accepted(u32, Value),
    /// It refuses a new view whose proposal contradicts its proofs.
    Refused(Value),
    /// A replica is prepared for this.
    Prepared(Value),
    /// It executes this, by the commits of this view.
    Executed(u32, Value),
    /// It asks for this view.
    AskedForView(u32),
    /// The client sends its requests to every replica.
    AskedEveryone,
    /// A node does not take a request.
    Declined,
}
