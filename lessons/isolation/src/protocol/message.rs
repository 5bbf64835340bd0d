//! Statements, messages, timers, requests and notes.

use engine::sim::NodeId;
use serde::{Deserialize, Serialize};

/// An account.
#[derive(Copy, Clone, PartialEq, Eq, Hash, Debug, Serialize, Deserialize)]
pub enum Key {
    X,
    Y,
    Z,
}

impl Key {
    pub const ALL: [Self; 3] = [Self::X, Self::Y, Self::Z];
}

#[derive(Copy, Clone, PartialEq, Eq, Hash, Debug, Serialize, Deserialize)]
pub enum Statement {
    Get(Key),
    Put(Key, i64),
    /// Its answer is the new value.
    Add(Key, i64),
    Commit,
    Abort,
}

impl Statement {
    pub fn ends_transaction(self) -> bool {
        matches!(self, Self::Commit | Self::Abort)
    }
}

/// The result of a statement or of a request.
#[derive(Copy, Clone, PartialEq, Eq, Hash, Debug, Serialize)]
pub enum Answer {
    Ok,
    Value(i64),
    /// A withdrawal found too little money.
    Refused,
    /// The key has a version that is newer than the snapshot.
    Conflict,
    Deadlock,
    /// The transaction had ended before.
    Aborted,
}

impl Answer {
    pub fn is_failure(self) -> bool {
        matches!(self, Self::Conflict | Self::Deadlock | Self::Aborted)
    }
}

/// A client's numbers for a transaction and for a statement in it, each from 1.
#[derive(Copy, Clone, PartialEq, Eq, PartialOrd, Ord, Hash, Debug, Serialize)]
pub struct Call {
    pub transaction: u32,
    pub step: u32,
}

#[derive(Copy, Clone, PartialEq, Eq, Hash, Debug, Serialize)]
pub enum Message {
    Do(Call, Statement),
    Done(Call, Answer),
}

#[derive(Copy, Clone, PartialEq, Eq, PartialOrd, Ord, Hash, Debug, Serialize, Deserialize)]
pub enum Timer {
    Idle(NodeId),
    Resend,
    Retry,
}

/// A *program*, which is one whole transaction, or a single statement.
#[derive(Copy, Clone, PartialEq, Eq, Hash, Debug, Serialize, Deserialize)]
pub enum Request {
    Deposit(Key, u32),
    Move {
        amount: u32,
        from: Key,
        to: Key,
    },
    /// Replies with x + y.
    Audit,
    /// Takes the amount from one account if x + y covers it.
    Withdraw(Key, u32),
    Single(Statement),
}

impl Request {
    pub fn is_program(self) -> bool {
        !matches!(self, Self::Single(_))
    }
}

#[derive(Clone, PartialEq, Eq, Hash, Debug, Serialize)]
pub enum Note {
    // Reported by the database.
    Received {
        client: NodeId,
        statement: Statement,
    },
    Blocked {
        client: NodeId,
        holder: NodeId,
    },
    Answered {
        client: NodeId,
        statement: Statement,
        answer: Answer,
    },
    ReadUncommitted {
        client: NodeId,
        writer: NodeId,
        key: Key,
    },
    /// `reads` has the stamp of each version that the transaction read, in order.
    Committed {
        client: NodeId,
        stamp: u32,
        reads: Vec<(Key, u32)>,
        writes: Vec<Key>,
    },
    Expired {
        client: NodeId,
        is_aborted: bool,
    },
    // Reported by a client.
    Retries,
    Declined,
}
