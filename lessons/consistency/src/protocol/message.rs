//! Writes, messages, timers, requests and notes.

use super::REPLICAS_MAX;
use engine::protocols::register::{Command, Key, Value};
use engine::sim::NodeId;
use serde::{Deserialize, Serialize};

/// A version vector: for each replica, a count of the writes that it accepted.
pub type Vector = [u32; REPLICAS_MAX];

/// A Lamport stamp. Of two writes to a key, the one with the larger stamp wins.
#[derive(Copy, Clone, PartialEq, Eq, PartialOrd, Ord, Hash, Debug, Serialize)]
pub struct Stamp {
    /// Larger than that of every write that its replica had.
    pub counter: u32,
    /// The replica that accepted the write. It breaks ties.
    pub replica: NodeId,
}

/// A write that a replica has accepted.
#[derive(Copy, Clone, PartialEq, Eq, Hash, Debug, Serialize)]
#[allow(missing_docs)]
pub struct Write {
    pub key: Key,
    pub value: Value,
    pub stamp: Stamp,
    /// Which of that replica's writes it is, from 1.
    pub number: u32,
    /// The writes that must be applied before it.
    pub needs: Vector,
}

/// A client's read or write.
#[derive(Copy, Clone, PartialEq, Eq, Hash, Debug, Serialize)]
pub struct Operation {
    /// Who asks.
    pub client: NodeId,
    /// Which of that client's operations it is, from 1.
    pub op: u64,
    /// What it asks.
    pub command: Command,
    /// The writes that the replica must have first.
    pub needs: Vector,
}

/// The answer to an operation.
#[derive(Copy, Clone, PartialEq, Eq, Hash, Debug, Serialize)]
pub struct Answer {
    /// Who asked.
    pub client: NodeId,
    /// That client's number for the operation.
    pub op: u64,
    /// What it asked.
    pub command: Command,
    /// The value that was read or written.
    pub value: Option<Value>,
    /// For the client's token: the replica's vector after a read, and the write's own number after a write.
    pub vector: Vector,
}

/// What nodes send.
#[derive(Copy, Clone, PartialEq, Eq, Hash, Debug, Serialize)]
pub enum Message {
    /// An operation, sent by a client to its replica, or forwarded from there to the primary.
    Ask(Operation),
    /// The answer, which returns along the route of its request.
    Answer(Answer),
    /// From the replica that accepted a write to another.
    Copy(Write),
    /// The confirmation of the copy with this number.
    Got(u32),
}

/// What a node waits for.
#[derive(Copy, Clone, PartialEq, Eq, PartialOrd, Ord, Hash, Debug, Serialize, Deserialize)]
pub enum Timer {
    /// A replica repeats the copies of its write with this number.
    Copy(u32),
    /// A client repeats its request.
    Resend,
    /// A client makes a request by itself.
    Next,
}

/// What a user asks of a client.
#[derive(Copy, Clone, PartialEq, Eq, Hash, Debug, Serialize, Deserialize)]
pub enum Request {
    /// Read a key.
    Read(Key),
    /// Write a key. The client chooses the value, and puts it here for the history.
    Write(Key, Option<Value>),
    /// Use this replica from now on.
    Move(NodeId),
}

/// The events that handlers report.
#[derive(Copy, Clone, PartialEq, Eq, Hash, Debug, Serialize)]
pub enum Note {
    /// A client begins an operation.
    Began(Command),
    /// It has its answer: the value that it read or wrote.
    Finished(Command, Option<Value>),
    /// It moves to this replica.
    Moved(NodeId),
    /// It sends its request again.
    Repeated,
    /// A node does not take a request.
    Declined,
    /// A replica accepts a write of this client.
    Accepted(NodeId, Write),
    /// It applies another replica's write.
    Applied(Write),
    /// It holds a copy back, because it lacks an earlier write.
    Held(Write),
    /// It lets a request of this client wait, because it lacks a write that the request needs.
    Waits(NodeId, Command),
    /// It passes a request of this client on to the primary.
    Forwarded(NodeId),
}
