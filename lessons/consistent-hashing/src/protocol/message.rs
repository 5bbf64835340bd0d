//! Messages, timers, requests and notes.

use super::{Item, Key, Members, Receipt, Reservation, Value, Version};
use engine::sim::NodeId;
use serde::{Deserialize, Serialize};

/// A client's operation on a key.
#[derive(Copy, Clone, PartialEq, Eq, Hash, Debug, Serialize, Deserialize)]
pub enum Op {
    /// Write a value.
    Put(Key, Value),
    /// Read the value.
    Get(Key),
}

impl Op {
    /// The key.
    pub fn key(self) -> Key {
        match self {
            Self::Put(key, _) | Self::Get(key) => key,
        }
    }
}

/// A user's request to a client or to the keeper.
#[derive(Copy, Clone, PartialEq, Eq, Hash, Debug, Serialize, Deserialize)]
pub enum Request {
    /// Read or write a key.
    Do(Op),
    /// Write every key of the catalogue, one after the other.
    Fill,
    /// The keeper: take a node into the ring.
    Join(NodeId),
    /// The keeper: take a node out of the ring.
    Leave(NodeId),
}

/// A reply to a client.
#[derive(Copy, Clone, PartialEq, Eq, Hash, Debug, Serialize)]
pub enum Reply {
    /// Every replica has stored the write, under this version.
    Written(Key, Version),
    /// The item read; `None` if there was none.
    Found(Key, Option<Item>),
}

/// Why a storage node refuses a router's request.
#[derive(Clone, PartialEq, Eq, Hash, Debug, Serialize)]
pub enum Refusal {
    /// The router's ring is old; this is the ring now.
    Stale(Members),
    /// The node is not up to date, or the key is being moved: try again.
    NotReady,
}

/// The messages between nodes.
#[derive(Clone, PartialEq, Eq, Hash, Debug, Serialize)]
#[allow(missing_docs)]
pub enum Message {
    /// A client asks a router.
    Ask(u64, Op),
    /// A router answers a client.
    Answer(u64, Reply),
    /// A router reads from a replica, by the ring of this epoch.
    Read {
        /// The number of the call.
        call: u64,
        /// The router's ring.
        epoch: u64,
        key: Key,
    },
    /// A router has a replica write, by the ring of this epoch.
    Write {
        /// The number of the call.
        call: u64,
        /// The router's ring.
        epoch: u64,
        key: Key,
        value: Value,
        /// The nodes that should store it.
        replicas: Vec<NodeId>,
    },
    /// A replica has carried out a router's request.
    Done(u64, Reply),
    /// A replica refuses a router's request.
    Refused(u64, Refusal),
    /// Before edition 3: the replica that numbered a write passes it on to another.
    Store {
        /// The number of the write at its sender.
        write: u64,
        /// The ring by which it is written.
        epoch: u64,
        key: Key,
        /// The item to store.
        item: Item,
    },
    /// Before edition 3: acknowledges the `Store` with this number.
    Stored(u64),
    /// The keeper checks whether a node is alive.
    Ping,
    /// Answers a ping, with the node's epoch and whether it is an up-to-date member.
    Pong(u64, bool),
    /// The keeper names the next ring.
    Prepare {
        /// The ring now.
        old: Members,
        /// The ring that is to come.
        new: Members,
    },
    /// The sender has all that it needs in the ring of this epoch.
    Prepared(u64),
    /// Announces the committed ring.
    Ring(Members),
    /// A new replica asks an old one for keys.
    Fetch {
        /// The ring now.
        old: Members,
        /// The ring that is to come.
        new: Members,
        keys: Vec<Key>,
    },
    /// Before edition 3: an old replica hands keys over, for the ring of this epoch.
    Transfer(u64, Vec<(Key, Option<Item>)>),
    /// Before edition 5: an old replica hands keys over with their receipts, for the ring of this epoch.
    Handover(u64, Vec<(Key, Option<Item>)>, Vec<Receipt>),
    /// A replica passes a key's item on to another, for a router's call. It has receipts only before edition 5.
    Replicate { call: u64, epoch: u64, key: Key, item: Item, receipts: Vec<Receipt> },
    /// Acknowledges a `Replicate`: the sender holds this version, or since edition 5 a later one.
    Holds { call: u64, epoch: u64, version: Version },
    /// A node with a new disk asks the keeper for the ring, under a number that it has never used.
    Hello(u64),
    /// Answers the `Hello` with this number.
    Welcome(u64, Members),
    /// A replica passes a router's `Write` on to the key's owner.
    Forward { router: NodeId, call: u64, epoch: u64, key: Key, value: Value, replicas: Vec<NodeId> },
    /// A replica asks another to reserve a write's version, in the ring of this epoch.
    Reserve(u64, Reservation),
    /// Answers a `Reserve` with what the sender has reserved for that client and key.
    Reserved(u64, Reservation),
    /// An old replica hands keys over with their reservations, for the ring of this epoch.
    Keys(u64, Vec<(Key, Option<Item>)>, Vec<Reservation>),
}

/// The names of timers.
#[derive(Copy, Clone, PartialEq, Eq, PartialOrd, Ord, Hash, Debug, Serialize, Deserialize)]
pub enum Timer {
    /// A storage node: missing keys have not come.
    Fetch,
    /// A router: no node has answered this call.
    Attempt(u64),
    /// The keeper: time to ping.
    Heartbeat,
    /// A client: no router has answered.
    ClientRetry,
    /// A client: time to send an automatic request.
    ClientNext,
}

/// A noteworthy event.
#[derive(Clone, PartialEq, Eq, Hash, Debug, Serialize)]
pub enum Note {
    /// The keeper adds a node to the ring, as requested.
    Joins(NodeId),
    /// The keeper removes a node from the ring, as requested.
    Leaves(NodeId),
    /// The keeper has heard nothing from a node for too long.
    Suspects(NodeId),
    /// The keeper hears again from a node that it suspected.
    Returns(NodeId),
    /// The keeper refuses to take a node out: fewer than R would be left.
    TooFew,
    /// A join or a leave of this node would change nothing.
    NoChange(NodeId),
    /// The keeper proposes a ring.
    Proposes(Members),
    /// The keeper commits the proposed ring.
    Commits(Members),
    /// A node will become a replica of this many keys, and fetches them.
    Fetches(u16),
    /// A node has fetched all its keys for the ring of this epoch.
    Fetched(u64),
    /// A node took over these keys from another.
    TookOver(NodeId, Vec<Key>),
    /// A node is no replica of these keys any more, and drops them.
    Dropped(Vec<Key>),
    /// A node answered a read: the key, the request's epoch, and the version found.
    Served(Key, u64, Option<Version>),
    /// A node refuses a request of an older ring.
    RefusedStale(u64),
    /// A router got no answer for a key, and tries this replica.
    FailsOver(Key, NodeId),
    /// A router gives up on a request.
    RouterGaveUp(Key),
    /// A client got no answer, and asks this router.
    ClientRetried(u64, NodeId),
    /// A client gives up: its request may have taken effect.
    ClientGaveUp(u64),
    /// Too many requests are waiting.
    QueueFull,
    /// This node does not take such requests.
    NotMine,
}
