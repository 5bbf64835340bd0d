//! What replicas and clients hold, for the stage, the stories and the checks.

use crate::protocol::{KEYS, Note, Session, Store, Stored};
use engine::protocols::register::{Command, Key, Value};
use engine::sim::{Input, Latency, LinkChange, LinkTo, Micros, NodeId, Record, World};

pub const X: Key = KEYS[0];
pub const Y: Key = KEYS[1];
pub const R1: NodeId = NodeId(0);
pub const R2: NodeId = NodeId(1);
/// The most clients.
pub const CLIENTS_MAX: usize = 3;

/// The records of one step.
pub type Step<'a> = &'a [Record<Store>];

pub fn stored(world: &World<Store>, replica: NodeId) -> &Stored {
    &world.slots()[replica.index()].disk.stored
}

pub fn session(world: &World<Store>, client: NodeId) -> &Session {
    &world.slots()[client.index()].disk.session
}

/// The replica that a client uses.
pub fn replica_of(world: &World<Store>, client: NodeId) -> NodeId {
    world.protocol().replica_of(client, session(world, client))
}

/// A client's index, from zero.
pub fn index(world: &World<Store>, client: NodeId) -> usize {
    usize::from(world.protocol().number(client)) - 1
}

/// Whether all replicas have the same values.
pub fn copies_agree(world: &World<Store>) -> bool {
    let mut replicas = world.protocol().replica_ids();
    replicas.all(|id| stored(world, id).latest == stored(world, R1).latest)
}

pub fn is_idle(world: &World<Store>) -> bool {
    let mut clients = world.protocol().client_ids();
    clients.all(|id| session(world, id).open.is_none())
}

/// How many requests the clients have begun.
pub fn requests(world: &World<Store>) -> u64 {
    let clients = world.protocol().client_ids();
    clients.map(|id| session(world, id).requests).sum()
}

/// The result of the read that ended in this step, if one did. The inner `None` is an empty key.
pub fn read(step: Step) -> Option<Option<Value>> {
    kit::find_in_notes(step, |_, note| match note {
        Note::Finished(Command::Get { .. }, value) => Some(*value),
        _ => None,
    })
}

/// Sets the latency of one direction of a link; `None` if it is already set.
pub fn slow(world: &World<Store>, from: NodeId, to: NodeId, ms: u64) -> Option<Input> {
    let latency = Latency::Fixed(Micros::from_ms(ms));
    let change = Input::Link(LinkTo::OneWay(from, to), LinkChange::Latency(latency));
    (world.network().settings(from, to).latency != latency).then_some(change)
}
