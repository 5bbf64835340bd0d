//! An observer's view of all replicas. No node has this knowledge.

use crate::protocol::{Client, Count, Counter, Counters, Disk, Mode, Node};
use engine::protocols::variants::Variants;
use engine::sim::{self, Lie, NodeId};

pub type World = sim::World<Counters>;
pub type Record = sim::Record<Counters>;

/// Every run has these two replicas.
pub const R1: NodeId = NodeId(0);
pub const R2: NodeId = NodeId(1);

pub const HONEST: Lie = Lie(0);

/// The disks of all replicas, including those that are down.
pub fn disks(world: &World) -> impl Iterator<Item = (NodeId, &Disk)> {
    let disks = world.slots().iter().map(|slot| &slot.disk);
    world.protocol().replica_ids().zip(disks)
}

/// The sum of the updates that a replica knows.
pub fn total(world: &World, id: NodeId) -> Count {
    world.slot(id).map_or(Count::default(), |slot| world.protocol().total(&slot.disk))
}

/// A replica's own slot.
pub fn own(world: &World, id: NodeId) -> Count {
    world.slot(id).map_or(Count::default(), |slot| slot.disk.counter.get(slot.disk.identity(id)))
}

/// The maximum of each slot over all disks.
pub fn merged(world: &World) -> Counter {
    let mut merged = Counter::default();
    for (_, disk) in disks(world) {
        merged.merge(&disk.counter, Variants::NONE);
    }
    merged
}

/// The total that would remain if all disks were merged now.
pub fn surviving(world: &World) -> Count {
    if !world.protocol().is_lww() {
        return merged(world).total();
    }
    let latest = disks(world).max_by_key(|(_, disk)| disk.stamp);
    latest.map_or(Count::default(), |(_, disk)| disk.total)
}

/// Whether all replicas hold the same counter.
pub fn agree(world: &World) -> bool {
    let has_slots = world.protocol().has_slots();
    let mut pairs = disks(world).zip(disks(world).skip(1));
    pairs.all(|((_, a), (_, b))| if has_slots { a.counter == b.counter } else { a.total == b.total })
}

/// Whether all replicas hold the same counter, and it includes an update.
pub fn has_spread(world: &World) -> bool {
    total(world, R1) != Count::default() && agree(world)
}

/// Whether a replica is down with updates that exist neither on another disk nor in a message.
pub fn is_down_with_only_copy(world: &World, id: NodeId) -> bool {
    let Some(slot) = world.slot(id).filter(|slot| slot.node.is_none()) else {
        return false;
    };
    let owner = slot.disk.identity(id);
    let mut others = disks(world).filter(|(other, _)| *other != id);
    others.all(|(_, disk)| !disk.counter.get(owner).covers(own(world, id)))
        && world.in_flight().values().all(|flight| flight.from != id || !world.protocol().is_replica(flight.to))
}

/// The peers that have not acknowledged all deltas or operations of a replica.
pub fn unacked(world: &World, id: NodeId) -> impl Iterator<Item = NodeId> {
    world.protocol().peers(id).filter(move |peer| match world.protocol().mode {
        Mode::Op => world.slot(id).is_some_and(|slot| !slot.disk.outbox.unacked(*peer).is_empty()),
        _ => !matches!(world.node(id), Some(Node::Replica(buffer, _)) if buffer.is_acked_by(*peer)),
    })
}

/// Whether no node lies at the moment.
pub fn is_honest(world: &World) -> bool {
    world.slots().iter().all(|slot| slot.lie == HONEST)
}

/// The state of a running client.
pub fn client(world: &World, id: NodeId) -> Option<&Client> {
    match world.node(id)? {
        Node::Client(client) => Some(client),
        Node::Replica(..) => None,
    }
}
