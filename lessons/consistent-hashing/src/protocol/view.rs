//! The membership, and the resulting assignment of keys to nodes (Dynamo, section 4.3).

use super::placement::key_hash;
use super::{ConsistentHashing, Key, Variant};
use engine::sim::{NodeId, sort_few};
use serde::Serialize;

/// The members at one time.
#[derive(Clone, PartialEq, Eq, Hash, Debug, Default, Serialize)]
pub struct Members {
    /// Counts the rings that were ever proposed; zero for none.
    pub epoch: u64,
    /// The nodes, in order.
    pub nodes: Vec<NodeId>,
}

impl Members {
    /// True before the first ring.
    pub(super) fn is_none(&self) -> bool {
        self.epoch == 0
    }
}

/// A ring: its members, and the placement derived from them.
#[derive(Clone, PartialEq, Eq, Hash, Debug, Default)]
#[allow(missing_docs)]
pub struct View {
    pub members: Members,
    /// For each key its replicas, one after the other.
    stored_by: Vec<NodeId>,
    /// How many each key has.
    each: u16,
    /// While the ring is pending: the keys that this node has handed over for it.
    pub(super) handed_over: Vec<Key>,
}

/// A ring that is being prepared.
#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub struct Pending {
    /// The ring.
    pub view: View,
    /// Whether this node has all that it needs to be a member.
    pub prepared: bool,
}

impl View {
    /// The ring of these members.
    pub fn new(config: &ConsistentHashing, mut members: Members) -> Self {
        if config.variants.has(Variant::NodesSorted) {
            sort_few(&mut members.nodes);
        }
        let count = usize::from(config.replicas).min(members.nodes.len());
        let stored_by = match count {
            0 => Vec::new(),
            _ if config.is_by_key_range() => config.replicas_by_range(&members.nodes, count),
            _ => replicas_by_hash(config, &members.nodes, count),
        };
        Self { members, stored_by, each: u16::try_from(count).unwrap_or(u16::MAX), handed_over: Vec::new() }
    }

    /// Its number.
    pub fn epoch(&self) -> u64 {
        self.members.epoch
    }

    /// True for a member.
    pub fn contains(&self, id: NodeId) -> bool {
        self.members.nodes.contains(&id)
    }

    /// The nodes that store a key, owner first; empty if there are no members.
    pub fn replicas(&self, key: Key) -> &[NodeId] {
        let each = usize::from(self.each);
        let first = usize::from(key.0) * each;
        self.stored_by.get(first..first + each).unwrap_or(&[])
    }

    /// The node that is asked first for a key.
    pub fn owner(&self, key: Key) -> Option<NodeId> {
        self.replicas(key).first().copied()
    }
}

/// For each key in turn, the `count` nodes to which its hash leads.
fn replicas_by_hash(config: &ConsistentHashing, members: &[NodeId], count: usize) -> Vec<NodeId> {
    let placement = config.placement(config.scheme_used(), members);
    let hashes: Vec<u64> = config.key_ids().map(|key| key_hash(&key.to_string())).collect();
    let distinct = !config.variants.has(Variant::SameMachine);
    let mut stored_by = Vec::with_capacity(hashes.len() * count);
    for (hash, owner) in hashes.iter().zip(placement.assign(&hashes)) {
        let replicas = placement.replicas(*hash, owner, count, distinct);
        stored_by.extend(replicas.iter().map(|node| members[*node as usize]));
    }
    stored_by
}

/// The name of a storage node that is hashed: `S1` and so on.
pub fn node_label(id: NodeId) -> String {
    format!("S{id}")
}
