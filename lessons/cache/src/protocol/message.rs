//! Messages, timers, requests and notes.

use engine::sim::NodeId;
use serde::{Deserialize, Serialize};

/// What nodes send. An answer has the `op` of what it answers.
#[derive(Copy, Clone, PartialEq, Eq, Hash, Debug, Serialize)]
#[allow(missing_docs)]
pub enum Message {
    /// To the cache: what is the price?
    Get {
        /// The asker's number for its operation.
        op: u64,
    },
    /// The cache has the price.
    Hit {
        /// The asker's number for its operation.
        op: u64,
        price: u32,
    },
    /// The cache lacks it: fetch it, and store it with this lease.
    Miss {
        /// The asker's number for its operation.
        op: u64,
        /// The lease; `None` only in broken variants.
        lease: Option<u64>,
    },
    /// Another reader is fetching it: ask again soon.
    Wait {
        /// The asker's number for its operation.
        op: u64,
    },
    /// To the database: what is the price?
    Query {
        /// The asker's number for its operation.
        op: u64,
    },
    /// The database's answer.
    Price {
        /// The asker's number for its operation.
        op: u64,
        price: u32,
    },
    /// To the cache: keep this price.
    Store {
        /// The asker's number for its operation.
        op: u64,
        /// The lease; `None` only in broken variants.
        lease: Option<u64>,
        price: u32,
    },
    /// The cache has stored it.
    Stored {
        /// The asker's number for its operation.
        op: u64,
    },
    /// The cache has not stored the price, because the lease is void.
    Refused {
        /// The asker's number for its operation.
        op: u64,
    },
    /// To the database: raise the price.
    Write {
        /// The asker's number for its operation.
        op: u64,
    },
    /// The database confirms a write, with the new price.
    Written {
        /// The asker's number for its operation.
        op: u64,
        price: u32,
    },
    /// To the cache: forget the price, and void the lease.
    Delete {
        /// The asker's number for its operation.
        op: u64,
    },
    /// The cache confirms a delete.
    Deleted {
        /// The asker's number for its operation.
        op: u64,
    },
}

impl Message {
    /// The operation that it belongs to.
    pub fn op(self) -> u64 {
        use Message::*;
        let (Get { op }
        | Hit { op, .. }
        | Miss { op, .. }
        | Wait { op }
        | Query { op }
        | Price { op, .. }
        | Store { op, .. }
        | Stored { op }
        | Refused { op }
        | Write { op }
        | Written { op, .. }
        | Delete { op }
        | Deleted { op }) = self;
        op
    }
}

/// What a node waits for.
#[derive(Copy, Clone, PartialEq, Eq, PartialOrd, Ord, Hash, Debug, Serialize, Deserialize)]
pub enum Timer {
    /// An app sends the message of this operation again.
    Again(u64),
    /// The database sends its delete again.
    Delete,
    /// The lease expires.
    Lease,
    /// The cached price expires.
    Lifetime,
}

/// What a user asks of an app.
#[derive(Copy, Clone, PartialEq, Eq, Hash, Debug, Serialize, Deserialize)]
pub enum Request {
    /// Read the price.
    Read,
    /// Raise the price by 2.
    Raise,
}

/// What an app answers.
#[derive(Copy, Clone, PartialEq, Eq, Hash, Debug, Serialize)]
pub enum Reply {
    /// It has read this price.
    Read(u32),
    /// It has raised the price to this.
    Raised(u32),
}

/// The events that nodes report.
#[derive(Copy, Clone, PartialEq, Eq, Hash, Debug, Serialize)]
pub enum Note {
    /// The cache gives this app this price.
    Served(NodeId, u32),
    /// It has no price for this app, and gives it this lease.
    Granted(NodeId, u64),
    /// It has no price for this app, and gives no lease.
    Missed(NodeId),
    /// It tells this app to wait.
    Deferred(NodeId),
    /// It stores this price.
    Stored(u32),
    /// It refuses to store this price.
    Refused(u32),
    /// It carries out a delete, which removes this price if there was one.
    Deleted(Option<u32>),
    /// That delete voids this lease.
    Voided(u64),
    /// This lease expires.
    Expired(u64),
    /// This price has reached the end of its lifetime.
    Evicted(u32),
    /// The database gives this app this price.
    Queried(NodeId, u32),
    /// It raises the price to this.
    Wrote(u32),
    /// An app asks the cache to store this price.
    Offered(u32),
    /// A node sends an unanswered message again.
    Repeated,
    /// A node does not take a request.
    Declined,
}
