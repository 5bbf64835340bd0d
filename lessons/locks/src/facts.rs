//! Queries on a world and on a step's records, shared by the other files.
//!
//! Node ids run in this order: the lock service K or Redlock's five servers, then the storage S, then the workers.

use crate::protocol::{Book, Claim, Entry, Locks, Mode, Node, Reply, Token, Worker};
use engine::sim::{Input, NodeFault, NodeId, Record, What, World};
use kit::answers;

/// A node's name.
pub fn name(world: &World<Locks>, id: NodeId) -> String {
    let locks = world.protocol();
    match id.0.checked_sub(locks.servers) {
        Some(0) => "S".to_owned(),
        Some(number) => format!("W{number}"),
        None if locks.mode == Mode::Redlock => format!("M{id}"),
        None => "K".to_owned(),
    }
}

/// The memory of a worker that has not crashed.
pub fn worker(world: &World<Locks>, id: NodeId) -> Option<&Worker> {
    match world.node(id)? {
        Node::Worker(node) => Some(node),
        _ => None,
    }
}

/// The workers that meet a condition.
pub fn workers(world: &World<Locks>, is: fn(&Worker) -> bool) -> impl Iterator<Item = NodeId> {
    world.protocol().worker_ids().filter(move |id| worker(world, *id).is_some_and(is))
}

/// Whether a worker holds a lease that is valid by its own clock. That clock also runs during a pause.
pub fn believes(world: &World<Locks>, id: NodeId) -> bool {
    let found = worker(world, id).zip(world.slot(id));
    found.is_some_and(|(node, slot)| node.believes(slot.clock.monotonic(world.now())))
}

/// The lock service's records. They are empty under Redlock.
pub fn book(world: &World<Locks>) -> &Book {
    &world.slots()[Locks::SERVICE.index()].disk.book
}

/// The lock service's watches: each waiting entry, with the token of the entry whose deletion will wake it.
pub fn watches(world: &World<Locks>) -> &[(Entry, Token)] {
    match world.node(Locks::SERVICE) {
        Some(Node::Service(watches)) => watches,
        _ => &[],
    }
}

/// The attempt that holds the lock according to this node: the owner of a Redlock server's unexpired key, or of the
/// lock service's first entry.
pub fn owner(world: &World<Locks>, id: NodeId) -> Option<Claim> {
    let slot = world.slot(id)?;
    match &slot.node {
        Some(Node::Server(node)) => Some(node.live_key(slot.clock.read(world.now()))?.0),
        _ => Some(slot.disk.book.entries.first()?.owner),
    }
}

/// Whether a majority of the lock servers counts this worker as the holder.
pub fn is_backed(world: &World<Locks>, worker: NodeId) -> bool {
    let owners = world.protocol().server_ids().filter_map(|id| owner(world, id));
    owners.filter(|owner| owner.worker == worker).count() >= world.protocol().majority()
}

/// The workers of which the storage has accepted a write.
pub fn writers(world: &World<Locks>) -> Vec<NodeId> {
    let locks = world.protocol();
    let visitors = &world.slots()[locks.storage().index()].disk.store.visitors;
    let has_written = |id: &NodeId| visitors.get(id.index()).is_some_and(|it| it.written > 0);
    locks.worker_ids().filter(has_written).collect()
}

/// The fault or cure that hit a node in this step. A torn write counts as a crash.
pub fn fault(records: &[Record<Locks>]) -> Option<(NodeId, NodeFault)> {
    records.iter().find_map(|record| match &record.what {
        What::Input { input, node } => match **input {
            Input::Node(_, fault) => Some(((*node)?, fault)),
            _ => None,
        },
        _ => Some((record.crashed()?, NodeFault::Crash)),
    })
}

/// The fault or cure that hit a Redlock server in this step.
pub fn server_fault(world: &World<Locks>, records: &[Record<Locks>]) -> Option<NodeFault> {
    let ((id, fault), locks) = (fault(records)?, world.protocol());
    (locks.mode == Mode::Redlock && id < locks.storage()).then_some(fault)
}

/// Whether a Redlock server's clock jumped forward in this step.
pub fn jumped(world: &World<Locks>, records: &[Record<Locks>]) -> bool {
    matches!(server_fault(world, records), Some(NodeFault::Skew(1..)))
}

/// Whether a job succeeded in this step.
pub fn added(_: &World<Locks>, records: &[Record<Locks>]) -> bool {
    answers(records).any(|(.., reply)| reply == Some(&Reply::Added))
}
