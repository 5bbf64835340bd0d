//! What the nodes keep, on disk and in memory.

use super::{Answer, Call, Key, Request, Statement};
use engine::sim::NodeId;

/// The database and three clients.
const NODES_MAX: usize = 4;
const OPENING_BALANCE: Version = Version { stamp: 0, value: 50 };

/// A committed value. Its stamp is the number of the commit that wrote it.
#[derive(Copy, Clone, PartialEq, Eq, Hash, Debug)]
pub struct Version {
    pub stamp: u32,
    pub value: i64,
}

/// What survives a crash. Each kind of node uses only its own fields.
#[derive(Clone, PartialEq, Eq, Hash, Debug, Default)]
pub struct Disk {
    /// The number of the database's last commit.
    pub stamp: u32,
    /// The committed versions of each key, oldest first, without the opening balance.
    pub versions: [Vec<Version>; 3],
    /// By client, the last transaction that began, and the last that committed.
    pub begun: [u32; NODES_MAX],
    pub committed: [u32; NODES_MAX],
    /// A client's counters.
    pub transaction: u32,
    pub requests: u64,
}

impl Disk {
    /// The version that was current after the commit `stamp`.
    pub fn as_of(&self, key: Key, stamp: u32) -> Version {
        *self.versions[key as usize].iter().rfind(|it| it.stamp <= stamp).unwrap_or(&OPENING_BALANCE)
    }

    pub fn newest(&self, key: Key) -> Version {
        self.as_of(key, self.stamp)
    }
}

/// What a crash loses.
#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub enum Node {
    Database(Database),
    Client(Client),
}

#[derive(Copy, Clone, PartialEq, Eq, PartialOrd, Ord, Hash, Debug)]
pub enum Lock {
    Shared,
    Exclusive,
}

#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub struct Transaction {
    pub client: NodeId,
    /// The number of its latest statement.
    pub call: Call,
    /// The last commit before its first statement arrived.
    pub snapshot: u32,
    /// Its uncommitted writes and its locks, indexed by key.
    pub writes: [Option<i64>; 3],
    pub locks: [Option<Lock>; 3],
    /// The stamp of each version that it has read. It is kept only to be shown and judged.
    pub reads: Vec<(Key, u32)>,
}

#[derive(Clone, PartialEq, Eq, Hash, Debug, Default)]
pub struct Database {
    /// At most one for each client.
    pub open: Vec<Transaction>,
    /// The statements that are not answered yet, in the order of their arrival.
    pub waiting: Vec<(NodeId, Statement)>,
    /// By client, the last answer.
    pub answers: [Option<(Call, Answer)>; NODES_MAX],
}

impl Database {
    pub fn transaction(&self, client: NodeId) -> Option<&Transaction> {
        self.open.iter().find(|it| it.client == client)
    }

    pub fn transaction_mut(&mut self, client: NodeId) -> Option<&mut Transaction> {
        self.open.iter_mut().find(|it| it.client == client)
    }
}

#[derive(Clone, PartialEq, Eq, Hash, Debug, Default)]
pub struct Client {
    /// The open requests, each with its number. Only the first is under way.
    pub requests: Vec<(u64, Request)>,
    /// The answers to the first request's statements, in its present attempt.
    pub answers: Vec<Answer>,
    /// How many statements its open transaction has had; 0 if there is none.
    pub step: u32,
    /// The statement that it repeats until it is answered.
    pub sent: Option<(Call, Statement)>,
    /// How many conflicts the present request has met. This and the last reply are kept only to be shown and judged.
    pub conflicts: u32,
    pub last_reply: Option<(Request, Answer)>,
}
