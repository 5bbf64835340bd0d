//! The messages that nodes exchange, the requests they accept, and the notes they emit.

use super::{Dot, Epoch, Register, Value, VersionVector};
use engine::sim::NodeId;
use serde::{Deserialize, Serialize};

/// A request of a client, by the client and its number for it.
#[derive(Copy, Clone, PartialEq, Eq, PartialOrd, Ord, Hash, Debug, Serialize, Deserialize)]
pub struct Op {
    /// The requesting client.
    pub client: NodeId,
    /// The client's number for it.
    pub number: u64,
}

/// A client's command to a server.
#[derive(Copy, Clone, PartialEq, Eq, Hash, Debug, Serialize, Deserialize)]
pub enum Command {
    /// Write a value.
    Put(Value),
    /// Read.
    Get,
    /// Delete: a write that leaves no value.
    Delete,
}

/// A message.
#[derive(Clone, PartialEq, Eq, Hash, Debug, Serialize)]
#[allow(missing_docs)]
pub enum Message {
    /// A client asks a server, which becomes the coordinator of this request.
    Ask {
        /// The client's number for it.
        number: u64,
        command: Command,
        /// The writes that the client had already seen.
        context: VersionVector,
    },
    /// The coordinator answers: enough servers have answered it.
    Answer {
        /// The client's number.
        number: u64,
        /// The write, if it was one.
        wrote: Option<Dot>,
        /// The register as the coordinator now knows it.
        register: Register,
    },
    /// The coordinator could not reach enough servers in time. A write may remain on some of them.
    Unknown {
        /// The client's number.
        number: u64,
    },
    /// Asks a server to merge a register into its copy.
    Write {
        /// The request that it is for.
        op: Op,
        /// The copy of the sender.
        register: Register,
    },
    /// Confirms a write.
    Written {
        /// The request.
        op: Op,
    },
    /// Asks a server for its copy.
    Read {
        /// The request that it is for.
        op: Op,
    },
    /// Answers a `Read`.
    Have {
        /// The request.
        op: Op,
        /// The copy.
        register: Register,
    },
    /// Asks a stand-in to hold this for an unresponsive server.
    Hint {
        /// The request that it is for.
        op: Op,
        /// The home that it is meant for.
        home: NodeId,
        /// The copy of the sender.
        register: Register,
    },
    /// A stand-in hands off the data it held.
    Handoff(Register),
    /// Confirms a `Handoff` of the writes that this vector covers.
    TakenOver(VersionVector),
    /// Starts anti-entropy with the sender's version vector.
    Compare(VersionVector),
    /// Carries a whole copy, after a `Compare` has shown that the vectors differ.
    Sync {
        /// The copy of the sender.
        register: Register,
        /// Whether the receiver is to answer with its own, if that has more.
        is_first: bool,
    },
    /// A server with an empty disk asks for a copy.
    Fetch {
        /// The server's incarnation, which distinguishes replies to it from older ones.
        life: u32,
    },
    /// Answers a `Fetch`.
    Copy {
        /// The life of the server that asked.
        life: u32,
        /// The copy.
        register: Register,
    },
    /// With epochs: the confirmation of a write, and the sender's epoch.
    WrittenIn(Op, Epoch),
    /// With epochs: a write that must be confirmed again in this epoch.
    Rewrite(Op, Epoch, Register),
    /// With epochs: the life of the server that asked, and the copy of a home that is not joining itself.
    CompleteCopy(u32, Register),
    /// A message about a key other than the first.
    Keyed(u8, Box<Message>),
}

/// The timers of nodes.
#[derive(Copy, Clone, PartialEq, Eq, PartialOrd, Ord, Hash, Debug, Serialize, Deserialize)]
pub enum Timer {
    /// A coordinator has waited long enough for a request.
    Deadline(Op),
    /// A coordinator falls back on stand-ins.
    StandIns(Op),
    /// A client has waited long enough for its coordinator.
    Client,
    /// A stand-in hands off the data it holds for others.
    Handoff,
    /// A server compares its copy with another.
    Compare,
    /// A server with an empty disk asks again.
    Fetch,
    /// A variant forgets a deletion.
    Forget,
    /// A client sends an automatic request.
    Next,
}

/// The requests that a node accepts.
#[derive(Copy, Clone, PartialEq, Eq, Hash, Debug, Serialize, Deserialize)]
pub enum Request {
    /// Makes a client send a command, to the given server or else to its usual one.
    Ask(Command, Option<NodeId>),
    /// A server gets an empty disk.
    Replace,
    /// Like `Ask`, for a key other than the first.
    Keyed(u8, Command, Option<NodeId>),
}

/// A reply to a user.
#[derive(Clone, PartialEq, Eq, Hash, Debug, Serialize)]
pub enum Reply {
    /// The write was answered.
    Written(Dot),
    /// This was read.
    Found(Register),
}

/// A noteworthy event.
#[derive(Clone, PartialEq, Eq, Hash, Debug, Serialize)]
pub enum Note {
    /// A coordinator has numbered a write and put it on its disk.
    Took {
        /// The write.
        dot: Dot,
        /// The value; `None` for a deletion.
        value: Option<Value>,
        /// The writes that its writer had seen.
        context: VersionVector,
    },
    /// A server has learnt something new from another.
    Merged,
    /// Enough servers have answered the coordinator of a write.
    PutDone,
    /// Enough servers have answered the coordinator of a read.
    GetDone,
    /// A coordinator sends a server the writes that its copy lacked when it was read.
    Repairs(NodeId),
    /// A coordinator gave up waiting.
    TimedOut,
    /// A coordinator falls back on a stand-in.
    StandsIn {
        /// The stand-in.
        spare: NodeId,
        /// The home that it is meant for.
        home: NodeId,
    },
    /// A server took over the data that a stand-in had held for it.
    HandedOver(NodeId),
    /// A server begins with an empty disk.
    Empty,
    /// A server with a new disk has fetched enough copies, and answers reads again.
    Joined,
    /// A client got no reply, or an inconclusive one.
    GaveUp,
    /// A client is busy, and takes no more requests now.
    Busy,
    /// A variant has dropped a tombstone.
    Forgot,
}
