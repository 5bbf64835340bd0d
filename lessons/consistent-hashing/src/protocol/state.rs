//! The state of the nodes.

use super::writes::Reserving;
use super::{Op, Pending, Reservation, View};
use core::fmt;
use engine::sim::NodeId;
use serde::{Deserialize, Serialize};

/// A key of the catalogue. Its name is hashed: `k1`, `k2` and so on.
#[derive(Copy, Clone, PartialEq, Eq, PartialOrd, Ord, Hash, Debug, Serialize, Deserialize)]
pub struct Key(pub u16);

impl fmt::Display for Key {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "k{}", u32::from(self.0) + 1)
    }
}

/// The value stored under a key.
pub type Value = u32;

/// The number of a write to a key. The fields are compared in order.
#[derive(Copy, Clone, PartialEq, Eq, PartialOrd, Ord, Hash, Debug, Serialize)]
pub struct Version {
    /// The ring in which it was given, so that a new owner outranks writes that it has missed. Zero before edition 4.
    #[serde(skip_serializing_if = "is_zero")]
    pub epoch: u64,
    /// One more than the counter of the previous write known to the node.
    pub counter: u64,
    /// The node that gave it.
    pub node: NodeId,
}

fn is_zero(epoch: &u64) -> bool {
    *epoch == 0
}

/// A value with its version.
#[derive(Copy, Clone, PartialEq, Eq, Hash, Debug, Serialize)]
#[allow(missing_docs)]
pub struct Item {
    pub version: Version,
    pub value: Value,
}

/// Persistent state, which survives a crash.
#[derive(Clone, PartialEq, Eq, Hash, Debug, Default)]
pub struct Disk {
    /// The ring as far as this node knows.
    pub view: View,
    /// The ring that comes after it.
    pub pending: Option<Pending>,
    /// Storage: the epoch in which this node last had every acknowledged write to its keys.
    pub synced_epoch: u64,
    /// Storage: the item under each key of the catalogue, and after those the [receipts](super::Receipt).
    pub items: Vec<Option<Item>>,
    /// Storage: for each key and client, the version of the latest write.
    pub reservations: Vec<Reservation>,
    /// The keeper: the nodes that should be members as long as they respond.
    pub wanted: Vec<NodeId>,
    /// A client: how many requests it has numbered. Storage: the number of its unanswered `Hello`, or zero. Before
    /// edition 3, routers and storage nodes count their calls and writes here.
    pub sequence: u64,
}

impl Disk {
    /// The item stored under a key.
    pub fn item(&self, key: Key) -> Option<Item> {
        self.items.get(usize::from(key.0)).copied().flatten()
    }

    /// Stores an item, unless there is a later one.
    pub(super) fn store(&mut self, key: Key, item: Item) {
        let place = usize::from(key.0);
        if self.items.len() <= place {
            self.items.resize(place + 1, None);
        }
        let known = self.items[place];
        if known.is_none_or(|known| known.version < item.version) {
            self.items[place] = Some(item);
        }
    }

    /// Removes the item under a key. False if there was none.
    pub(super) fn remove(&mut self, key: Key) -> bool {
        self.items.get_mut(usize::from(key.0)).and_then(Option::take).is_some()
    }

    /// A number that was never given before.
    pub(super) fn number(&mut self) -> u64 {
        self.sequence += 1;
        self.sequence
    }

    /// Whether a storage node has all that a member of the ring it knows must have.
    pub fn in_service(&self, me: NodeId) -> bool {
        self.view.epoch() > 0 && self.synced_epoch == self.view.epoch() && self.view.contains(me)
    }
}

/// Volatile state, which is lost in a crash.
#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub enum Node {
    /// A storage node.
    Storage(Storage),
    /// A router.
    Router(Router),
    /// A client.
    Client(Client),
}

impl Node {
    /// The storage node, when it is one.
    pub fn storage(&self) -> Option<&Storage> {
        match self {
            Self::Storage(storage) => Some(storage),
            _ => None,
        }
    }

    /// The router, when it is one.
    pub fn router(&self) -> Option<&Router> {
        match self {
            Self::Router(router) => Some(router),
            _ => None,
        }
    }

    /// The client, when it is one.
    pub fn client(&self) -> Option<&Client> {
        match self {
            Self::Client(client) => Some(client),
            _ => None,
        }
    }
}

/// A storage node.
#[derive(Clone, PartialEq, Eq, Hash, Debug, Default)]
pub struct Storage {
    /// Writes that wait for other replicas.
    pub writes: Vec<Write>,
    /// The keys it must still fetch before it is prepared.
    pub fetch: Option<Fetch>,
}

/// A write that waits for other replicas.
#[derive(Clone, PartialEq, Eq, Hash, Debug)]
#[allow(missing_docs)]
pub struct Write {
    /// The number by which the other replicas answer.
    pub number: u64,
    /// The router, and its number.
    pub call: (NodeId, u64),
    /// The ring by which it is written.
    pub epoch: u64,
    pub key: Key,
    /// The version that it got.
    pub version: Version,
    /// The replicas that have not answered in this round.
    pub waiting: Vec<NodeId>,
    /// `None` once all have reserved its version.
    pub reserving: Option<Reserving>,
}

/// Keys on their way to a node that becomes their replica.
#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub struct Fetch {
    /// The keys that are missing.
    pub missing: Vec<Key>,
    /// How often their old replicas were asked: a different one each time.
    pub attempts: u16,
}

/// A router.
#[derive(Clone, PartialEq, Eq, Hash, Debug, Default)]
pub struct Router {
    /// Requests that wait for a node.
    pub calls: Vec<Call>,
    /// The keeper: pings that each storage node has left unanswered.
    pub silent: Vec<u16>,
    /// The keeper: members that lost their disk.
    pub blank: Vec<NodeId>,
    /// The keeper: the nodes that are prepared for the next ring.
    pub prepared: Vec<NodeId>,
}

/// A request that waits for a node.
#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub struct Call {
    /// The router's number for it.
    pub number: u64,
    /// The client, and its number.
    pub client: (NodeId, u64),
    /// The requested operation.
    pub op: Op,
    /// How often a node was asked.
    pub attempts: u16,
}

/// A client: asks one thing at a time.
#[derive(Clone, PartialEq, Eq, Hash, Debug, Default)]
pub struct Client {
    /// The request that it waits for.
    pub waiting: Option<Waiting>,
    /// The operations queued after it, in order.
    pub queue: Vec<Op>,
}

/// A request that a client waits for.
#[derive(Copy, Clone, PartialEq, Eq, Hash, Debug)]
pub struct Waiting {
    /// The client's number for it.
    pub number: u64,
    /// The requested operation.
    pub op: Op,
    /// How often it was tried.
    pub attempts: u16,
}
