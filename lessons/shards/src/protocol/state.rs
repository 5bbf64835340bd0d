//! The nodes, their disks, and the state of a shard.

use super::{Client, Entry, Reply, Server};
use engine::sim::NodeId;
use raft::embedded::GROUP_SIZE;
use raft::protocol::Index;
use serde::{Deserialize, Serialize};

/// The first client. The six servers come before it.
pub const C1: NodeId = NodeId(2 * GROUP_SIZE);
/// The second client. It runs the same code, and the page lets it ask for moves.
pub const ADMIN: NodeId = NodeId(C1.0 + 1);
/// What each account holds at first.
pub const OPENING_BALANCE: u32 = 100;

/// A Raft group.
#[derive(Copy, Clone, PartialEq, Eq, PartialOrd, Ord, Hash, Debug, Serialize, Deserialize)]
#[allow(missing_docs)]
pub enum Group {
    A,
    B,
}

impl Group {
    /// Both groups.
    pub const ALL: [Self; 2] = [Self::A, Self::B];

    /// The group of a server; `None` for a client.
    pub fn of(id: NodeId) -> Option<Self> {
        Self::ALL.get(usize::from(id.0 / GROUP_SIZE)).copied()
    }

    /// The other group.
    pub fn other(self) -> Self {
        if self == Self::A { Self::B } else { Self::A }
    }

    /// Its first server.
    pub const fn first(self) -> NodeId {
        NodeId(self as u16 * GROUP_SIZE)
    }

    /// Its servers.
    pub fn servers(self) -> impl Iterator<Item = NodeId> + Clone {
        (self.first().0..self.first().0 + GROUP_SIZE).map(NodeId)
    }
}

/// An account. Each key range holds just one, so it also names its shard.
#[derive(Copy, Clone, PartialEq, Eq, PartialOrd, Ord, Hash, Debug, Serialize, Deserialize)]
#[allow(missing_docs)]
pub enum Account {
    Ann,
    Max,
    Zoe,
}

impl Account {
    /// All accounts, in the order of their keys.
    pub const ALL: [Self; 3] = [Self::Ann, Self::Max, Self::Zoe];

    /// The group that serves it at first.
    pub fn first_owner(self) -> Group {
        if self == Self::Zoe { Group::B } else { Group::A }
    }
}

/// What a group does with a shard.
#[derive(Copy, Clone, PartialEq, Eq, Hash, Debug, Default, Serialize)]
pub enum Status {
    /// It owns the shard, and executes requests.
    Serving,
    /// It has given the shard away, and keeps an unchanging copy until the other group has installed it.
    Frozen,
    /// It has only the last epoch that it knew.
    #[default]
    Absent,
}

/// One group's copy of a shard. All of it moves.
#[derive(Copy, Clone, PartialEq, Eq, Hash, Debug, Default, Serialize)]
pub struct Shard {
    /// Whether this group serves it.
    pub status: Status,
    /// How often it has been frozen for a move.
    pub epoch: u32,
    /// The money in its account.
    pub balance: u32,
    /// The transfer that has locked it.
    pub lock: Option<Lock>,
    /// For each client, its latest request that was executed here.
    pub answered: [Option<Answered>; 2],
    /// How many transfers from this account have begun. That numbers them.
    pub begun: u32,
    /// For each payer, the highest number of its transfers to this account whose outcome has arrived.
    pub closed: [u32; 3],
}

/// A request that was executed, and its reply.
#[derive(Copy, Clone, PartialEq, Eq, Hash, Debug, Serialize)]
#[allow(missing_docs)]
pub struct Answered {
    pub sequence: u64,
    pub reply: Reply,
}

/// A shard's part in a transfer.
#[derive(Copy, Clone, PartialEq, Eq, Hash, Debug, Serialize)]
#[allow(missing_docs)]
pub enum Lock {
    /// It pays, and coordinates.
    Paying(Paying),
    /// It has voted to receive the money, and waits for the outcome.
    Prepared { payer: Account, number: u32, amount: u16 },
}

/// A transfer, as its payer knows it.
#[derive(Copy, Clone, PartialEq, Eq, Hash, Debug, Serialize)]
#[allow(missing_docs)]
pub struct Paying {
    pub number: u32,
    pub payee: Account,
    pub amount: u16,
    pub client: NodeId,
    pub sequence: u64,
    /// Whether it commits; `None` until the payee's vote is in the log.
    pub decision: Option<bool>,
}

impl Shard {
    /// A group's copy before the first entry.
    fn opening(group: Group, account: Account) -> Self {
        if account.first_owner() == group {
            Self { status: Status::Serving, balance: OPENING_BALANCE, ..Self::default() }
        } else {
            Self::default()
        }
    }

    /// The transfer that it pays.
    pub fn paying(&self) -> Option<Paying> {
        match self.lock? {
            Lock::Paying(transfer) => Some(transfer),
            Lock::Prepared { .. } => None,
        }
    }

    /// A client's latest request that was executed here.
    pub fn answered(&self, client: NodeId) -> Option<Answered> {
        self.answered[usize::from(client == ADMIN)]
    }

    /// Records a reply. A client may give up on a transfer and send further requests before the decision, so the
    /// sequence number never falls.
    pub(super) fn record(&mut self, client: NodeId, sequence: u64, reply: Reply) {
        if self.answered(client).is_none_or(|last| last.sequence < sequence) {
            self.answered[usize::from(client == ADMIN)] = Some(Answered { sequence, reply });
        }
    }
}

/// What survives a crash.
#[derive(Clone, PartialEq, Eq, Hash, Debug, Default)]
pub struct Disk {
    /// A server's term, vote and log. A leader's no-op is `None`.
    pub raft: raft::protocol::Disk<Option<Entry>>,
    /// The index of the last entry that it has applied.
    pub applied: Index,
    /// The shards after that entry; `None` for one that no entry has named.
    pub(super) shards: [Option<Shard>; 3],
    /// For the stage alone: a bit for each of the last applied entries, set if it changed no status, lock or balance.
    pub(super) idle_entries: u64,
    /// For each payer, the number of the last transfer that this server began. [`super::Variant::LoneCoordinator`] only.
    pub(super) began_here: [u32; 3],
    /// How many requests a client has numbered.
    pub sequence: u64,
}

impl Disk {
    /// The copy of a shard on this server of `group`.
    pub fn shard(&self, group: Group, account: Account) -> Shard {
        self.shards[account as usize].unwrap_or_else(|| Shard::opening(group, account))
    }

    /// Moves on to the next entry, which is idle unless [`Disk::store`] says otherwise.
    pub(super) fn count_applied(&mut self) {
        self.applied += 1;
        self.idle_entries = self.idle_entries << 1 | 1;
    }

    /// Keeps what the last applied entry has made of a shard.
    pub(super) fn store(&mut self, group: Group, account: Account, after: Shard) {
        let before = self.shard(group, account);
        if (after.status, after.lock, after.balance) != (before.status, before.lock, before.balance) {
            self.idle_entries &= !1;
        }
        self.shards[account as usize] = Some(after);
    }

    /// Whether the entry is one of the last 64 that were applied, and changed no status, lock or balance.
    pub fn was_idle(&self, index: Index) -> bool {
        self.applied.checked_sub(index).is_some_and(|age| age < 64 && self.idle_entries >> age & 1 == 1)
    }
}

/// What a crash erases.
#[derive(Clone, PartialEq, Eq, Hash, Debug)]
#[allow(missing_docs)]
pub enum Node {
    Server(Box<Server>),
    Client(Client),
}

impl Node {
    /// The server, when it is one.
    pub fn server(&self) -> Option<&Server> {
        match self {
            Self::Server(server) => Some(server),
            Self::Client(_) => None,
        }
    }
}
