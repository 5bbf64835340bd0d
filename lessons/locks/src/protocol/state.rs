//! The memory and the disk of each kind of node.

use super::{Attempt, Claim, Token};
use engine::sim::{Micros, NodeId};
use serde::Serialize;

/// A node's memory.
#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub enum Node {
    /// The lock service.
    Service(Watches),
    /// A Redlock server.
    Server(Server),
    /// The storage, which keeps everything on disk.
    Storage,
    /// A worker.
    Worker(Worker),
}

/// A node's disk. Each kind of node uses one field.
#[derive(Clone, PartialEq, Eq, Hash, Debug, Default)]
pub struct Disk {
    /// A worker's last attempt.
    pub attempt: Attempt,
    /// Whether a Redlock server has run before.
    pub has_run: bool,
    /// The service's records.
    pub book: Book,
    /// The storage's records.
    pub store: Store,
}

/// The lock service's records.
#[derive(Clone, PartialEq, Eq, Hash, Debug, Default)]
pub struct Book {
    /// The last token issued.
    pub generation: Token,
    /// The holder, followed by the waiters of a queue.
    pub entries: Vec<Entry>,
    /// Whether a lock delay is running.
    pub blocked: bool,
}

impl Book {
    /// The entry with this token.
    pub fn entry(&self, token: Token) -> Option<Entry> {
        self.entries.iter().copied().find(|entry| entry.token == token)
    }

    /// The token of this attempt's first entry.
    pub fn token_of(&self, owner: Claim) -> Option<Token> {
        Some(self.entries.iter().find(|entry| entry.owner == owner)?.token)
    }
}

/// A holder or waiter.
#[derive(Copy, Clone, PartialEq, Eq, Hash, Debug, Serialize)]
#[allow(missing_docs)]
pub struct Entry {
    pub token: Token,
    /// The session that keeps it alive, which is also its GUID.
    pub owner: Claim,
}

/// Each waiter with the entry that it watches.
pub type Watches = Vec<(Entry, Token)>;

/// A Redlock server's memory.
#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub struct Server {
    /// The key's owner, and its expiry on the wall clock in microseconds.
    pub key: Option<(Claim, i64)>,
    /// Whether the restart delay is running.
    pub blocked: bool,
}

impl Server {
    /// The key, unless it has expired by this wall clock time.
    pub fn live_key(&self, now_us: i64) -> Option<(Claim, i64)> {
        self.key.filter(|(_, expiry_us)| now_us < *expiry_us)
    }
}

/// The storage's records.
#[derive(Clone, PartialEq, Eq, Hash, Debug, Default)]
pub struct Store {
    /// The number that the lock protects.
    pub value: u64,
    /// The highest token of any accepted access.
    pub highest: Token,
    /// The latest reader, if stamps are in use.
    pub stamp: Option<Claim>,
    /// The history of each worker, indexed by node.
    pub visitors: Vec<Visitor>,
}

/// The records by which the storage recognises a worker's repeated messages.
#[derive(Copy, Clone, PartialEq, Eq, Hash, Debug, Default)]
pub struct Visitor {
    /// The last attempt that left a stamp.
    pub stamped: Attempt,
    /// The last attempt that wrote.
    pub written: Attempt,
}

/// The stages of a job, in order.
#[derive(Copy, Clone, PartialEq, Eq, PartialOrd, Ord, Hash, Debug, Default)]
pub enum Phase {
    /// The worker has no job.
    #[default]
    Idle,
    /// It reads without the lock.
    Looking,
    /// It has asked for the lock or for a queue entry.
    Asking,
    /// It waits before another Redlock attempt.
    BackingOff,
    /// It has a queue entry.
    Queued,
    /// It has taken the lock, and reads.
    Reading,
    /// It computes.
    Thinking,
    /// It has decided to write.
    Decided,
    /// It has sent the write.
    Writing,
}

/// A worker's memory.
#[derive(Clone, PartialEq, Eq, Hash, Debug, Default)]
pub struct Worker {
    /// The stage of its job.
    pub phase: Phase,
    /// The job's number in the client history.
    pub op: u64,
    /// The job's computing time.
    pub think: Micros,
    /// The current attempt.
    pub attempt: Attempt,
    /// The current token.
    pub token: Token,
    /// The end of the lease on the worker's monotonic clock.
    pub until: Micros,
    /// When its attempt began, or the service last answered it.
    pub heard: Micros,
    /// The value that it read.
    pub value: u64,
    /// The number of retries of its current request.
    pub retries: u8,
    /// The answers of the Redlock servers.
    pub votes: Vec<(NodeId, bool)>,
    /// Whether it has listed the queue to learn the outcome of its last create.
    pub searches: bool,
}

impl Worker {
    /// Whether it waits for the lock.
    pub fn waits(&self) -> bool {
        (Phase::Asking..Phase::Reading).contains(&self.phase)
    }

    /// Whether it has taken the lock and not released it. The lease may have expired.
    pub fn holds(&self) -> bool {
        self.phase >= Phase::Reading
    }

    /// Whether it holds the lock and, at this monotonic time, still counts the lease as valid.
    pub fn believes(&self, now: Micros) -> bool {
        self.holds() && now < self.until
    }
}
