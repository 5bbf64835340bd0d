//! Messages, timers, requests and notes.

use super::Entry;
use engine::sim::{Micros, NodeId};
use serde::{Deserialize, Serialize};

/// A fencing token, which is also the number of a queue entry. Zero means no token.
pub type Token = u64;
/// A worker's number for one attempt to take the lock.
pub type Attempt = u64;

/// The unique name of an attempt.
#[derive(Copy, Clone, PartialEq, Eq, PartialOrd, Ord, Hash, Debug, Serialize, Deserialize)]
#[allow(missing_docs)]
pub struct Claim {
    pub worker: NodeId,
    pub attempt: Attempt,
}

/// A lease on the lock or on a place in the queue.
#[derive(Copy, Clone, PartialEq, Eq, Hash, Debug, Serialize)]
#[allow(missing_docs)]
pub struct Grant {
    /// The attempt that asked for it.
    pub attempt: Attempt,
    pub token: Token,
    /// The sending time of the request, on the worker's monotonic clock.
    pub sent: Micros,
}

/// The credentials of a read or write.
#[derive(Copy, Clone, PartialEq, Eq, Hash, Debug, Serialize)]
pub struct Access {
    /// The holder's attempt.
    pub claim: Claim,
    /// The holder's token.
    pub token: Token,
}

/// A message. Times are sending times on the worker's clock, which the service only echoes.
#[derive(Clone, PartialEq, Eq, Hash, Debug, Serialize)]
pub enum Message {
    /// A worker asks for the lock.
    Acquire(Attempt, Micros),
    /// The service grants the lock.
    Granted(Grant),
    /// The lock is taken, or the queue is full.
    Busy,
    /// A worker renews its lease.
    KeepAlive(Token, Micros),
    /// The service confirms a renewal.
    Extended(Token, Micros),
    /// The lease no longer exists.
    Lost(Token),
    /// A worker gives up the lock, or deletes its queue entry.
    Release(Token),
    /// A worker asks for a queue entry.
    Create(Attempt, Micros),
    /// The entry exists.
    Created(Grant),
    /// This waiter asks for the queue. A worker that does not know its entry sends zero.
    List(Token),
    /// The queue without its GUIDs, for this waiter. Only the first edition sends it.
    Listed(Token, Vec<Token>),
    /// The first entry's owner wants to watch the second entry.
    Exists(Token, Token),
    /// This waiter tried to watch an entry that was already gone.
    Gone(Token),
    /// The entry that this waiter watched has been deleted.
    Event(Token),
    /// Sets the Redlock key if it is absent.
    Set(Attempt),
    /// Whether the key was set.
    Voted(Attempt, bool),
    /// Deletes the key of this attempt.
    Unset(Attempt),
    /// Reads under the lock.
    Read(Access),
    /// Reads without the lock.
    Look(Attempt),
    /// The stored value.
    Value(Attempt, u64),
    /// Writes a value.
    Write(Access, u64),
    /// The write took effect.
    Written(Attempt),
    /// The storage refused a write (true) or a read (false).
    Refused(Attempt, bool),
    /// The queue with the GUID of each entry, for this waiter.
    Children(Token, Vec<Entry>),
    /// A waiter tests whether the service's answers reach it. This starts and renews no lease.
    Ping(Micros),
    /// The answer to that ping.
    Pong(Micros),
}

/// A timer.
#[derive(Copy, Clone, PartialEq, Eq, PartialOrd, Ord, Hash, Debug, Serialize, Deserialize)]
pub enum Timer {
    /// The service ends this lease or session.
    Lease(Claim),
    /// A lock delay or restart delay ends.
    Delay,
    /// A Redlock key is due to expire.
    Key,
    /// A worker renews its lease.
    Renew,
    /// The lease ends by the worker's own count.
    Ends,
    /// A worker retries, or takes the next step of its job.
    Job,
    /// An automatic job begins.
    Next,
}

/// A user's request to a worker.
#[derive(Copy, Clone, PartialEq, Eq, Hash, Debug, Serialize, Deserialize)]
pub enum Request {
    /// Adds one under the lock.
    Work,
    /// Adds one after a long computation.
    Long,
    /// Reads without the lock.
    Look,
}

/// The outcome of a request.
#[derive(Copy, Clone, PartialEq, Eq, Hash, Debug, Serialize)]
pub enum Reply {
    /// The write took effect.
    Added,
    /// The job wrote nothing, and never will.
    Failed,
    /// The stored value.
    Value(u64),
}

/// An event worth telling.
#[derive(Copy, Clone, PartialEq, Eq, Hash, Debug, Serialize)]
pub enum Note {
    /// The service issued a token to a worker.
    Issued(Token, NodeId),
    /// The service deleted an entry on request, and woke this many waiters.
    Released(Token, u16),
    /// The service deleted an expired entry, and woke this many waiters.
    Expired(Token, u16),
    /// The lock is available again after an expiry.
    Reopened,
    /// The first entry now watches the second.
    Watching(Token, Token),
    /// A worker took the lock.
    Holds(Token),
    /// A worker's renewal was confirmed.
    Renewed,
    /// A lease ended by the worker's own count.
    Lapsed,
    /// A worker learned that its lease no longer exists.
    Lost,
    /// A grant had expired before it arrived.
    TooLate,
    /// A Redlock attempt found no majority.
    Outvoted,
    /// A holder finished computing, and goes on to write (true) or gives up (false).
    Decided(bool),
    /// The storage accepted a read.
    Read(Token),
    /// The storage accepted a write: the token, the old value and the new value.
    Wrote(Token, u64, u64),
    /// The storage refused a worker's write (true) or read (false).
    Refused(NodeId, bool),
    /// A request reached a node that is not an idle worker.
    Ignored,
    /// A worker found its GUID on this entry.
    Found(Token),
}
