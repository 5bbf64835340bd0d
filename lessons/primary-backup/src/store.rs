//! Queries on a world for the other files: its servers, their disks, and their notes.

use crate::protocol::{Book, Disk, Note, Replica, Store};
use engine::protocols::served::Note as AnyNote;
use engine::sim::{NodeId, Record, World};
use kit::{find_in_notes, notes};

/// The memory of a server that runs.
pub fn replica(world: &World<Store>, id: NodeId) -> Option<&Replica> {
    world.node(id)?.server()?.replica()
}

/// The disk of a server.
pub fn disk(world: &World<Store>, id: NodeId) -> Option<&Disk> {
    world.slot(id).map(|slot| &slot.disk.server)
}

/// The durable state of the view service (the `keeper` node): the current view, and its past decisions.
pub fn book(world: &World<Store>) -> Option<&Book> {
    disk(world, world.protocol().server.keeper()).map(|disk| &disk.book)
}

/// Every server that believes that it is the primary, or the head of the chain.
pub fn serving(world: &World<Store>) -> Vec<NodeId> {
    let ids = world.protocol().server.replica_ids();
    let serves = |id: &NodeId| replica(world, *id).is_some_and(|node| node.serves.is_some());
    ids.filter(serves).collect()
}

/// The first result that `pick` returns for the servers' notes.
pub fn find_server_note<T>(records: &[Record<Store>], pick: impl Fn(NodeId, &Note) -> Option<T>) -> Option<T> {
    find_in_notes(records, |id, note| match note {
        AnyNote::Server(note) => pick(id, note),
        _ => None,
    })
}

/// The notes of servers in a step, with the servers that made them.
pub fn server_notes(records: &[Record<Store>]) -> impl Iterator<Item = (NodeId, &Note)> {
    notes(records).filter_map(|(id, note)| match note {
        AnyNote::Server(note) => Some((id, note)),
        _ => None,
    })
}

/// Whether a server notes something of this pattern in a step.
macro_rules! on_server_note {
    ($pattern:pat) => {
        |_, records| $crate::store::server_notes(records).any(|(_, note)| matches!(note, $pattern))
    };
}

pub(super) use on_server_note;
