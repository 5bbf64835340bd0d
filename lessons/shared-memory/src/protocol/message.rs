//! Stamps, messages, timers and notes.

use engine::protocols::register::{Command, Key, Value};
use engine::sim::NodeId;
use serde::{Deserialize, Serialize};

/// The position of a write among all writes of its register. The counters are compared first, then the writers.
#[derive(Copy, Clone, PartialEq, Eq, PartialOrd, Ord, Hash, Debug, Default, Serialize)]
pub struct Stamp {
    /// The counter; zero before the first write.
    pub counter: u64,
    /// The number of the writing client; zero if the stamp names no writer.
    pub writer: u16,
}

/// A value with its stamp.
#[derive(Copy, Clone, PartialEq, Eq, Hash, Debug, Default, Serialize)]
#[allow(missing_docs)]
pub struct Version {
    pub stamp: Stamp,
    /// The value; `None` before the first write.
    pub value: Option<Value>,
}

/// A message between a client and a server. Its kind identifies the phase of the operation.
#[derive(Copy, Clone, PartialEq, Eq, Hash, Debug, Serialize)]
#[allow(missing_docs)]
pub enum Message {
    /// Asks a server for its version.
    Query {
        /// The client's number for the operation.
        op: u64,
        /// The register.
        key: Key,
    },
    /// Answers a query.
    Have {
        /// The operation.
        op: u64,
        /// The server's version.
        version: Version,
    },
    /// Asks a server to store a version.
    Store {
        /// The operation.
        op: u64,
        /// The register.
        key: Key,
        version: Version,
    },
    /// Confirms that the server holds that version or a newer one.
    Stored {
        /// The operation.
        op: u64,
    },
}

/// The timers of a client. Servers have none.
#[derive(Copy, Clone, PartialEq, Eq, PartialOrd, Ord, Hash, Debug, Serialize, Deserialize)]
pub enum Timer {
    /// Time to ask the silent servers again.
    Resend,
    /// Time for an automatic request.
    Next,
}

/// A noteworthy event.
#[derive(Copy, Clone, PartialEq, Eq, Hash, Debug, Serialize)]
pub enum Note {
    /// A writer has chosen the stamp for its value.
    Stamped(Key, Version),
    /// A reader has chosen among the answers to its query.
    Found(Key, Version),
    /// A server has replaced its version with that of this client.
    Replaced(NodeId, Key, Version),
    /// A server has confirmed this stamp, but keeps its newer version.
    Overtaken(Stamp),
    /// An operation has returned.
    Returned(Command, Version),
    /// A client has abandoned the operation with this number. A write may still take effect.
    GaveUp(u64),
    /// A client has too many requests waiting.
    QueueFull,
    /// A node does not offer the requested operation.
    Refused,
}
