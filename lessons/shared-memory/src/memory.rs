//! Queries on a world and on the records of a step.

use crate::protocol::{Abd, Client, Node, Note, Operation, Stamp, Version};
use engine::protocols::register::{Command, Key};
use engine::sim::{NodeId, Record, What, World};
use kit::{find_in_notes, is_down};

/// The register of the stories and the experiments.
pub const X: Key = Key(0);
pub const READ: Command = Command::Get { key: X };

pub fn client(world: &World<Abd>, id: NodeId) -> Option<&Client> {
    match world.node(id)? {
        Node::Client(client) => Some(client),
        Node::Server(_) => None,
    }
}

pub fn operation(world: &World<Abd>, id: NodeId) -> Option<&Operation> {
    client(world, id)?.running.as_ref()
}

/// The version on a node's disk.
pub fn version(world: &World<Abd>, id: NodeId, key: Key) -> Version {
    world.slot(id).map(|slot| slot.disk.version(key)).unwrap_or_default()
}

/// The largest stamp on any server.
pub fn newest(world: &World<Abd>, key: Key) -> Stamp {
    let stamps = world.protocol().server_ids().map(|id| version(world, id, key).stamp);
    stamps.max().unwrap_or_default()
}

/// The number of servers whose stamp is smaller than this one.
pub fn behind(world: &World<Abd>, key: Key, stamp: Stamp) -> usize {
    let servers = world.protocol().server_ids();
    servers.filter(|id| version(world, *id, key).stamp < stamp).count()
}

pub fn servers_down(world: &World<Abd>) -> usize {
    let servers = world.protocol().server_ids();
    servers.filter(|id| is_down(world, *id)).count()
}

pub fn is_majority(world: &World<Abd>, servers: usize) -> bool {
    2 * servers > usize::from(world.protocol().servers)
}

/// The operation that begins in a step. A step runs one handler, so it begins at most one.
pub fn begun(records: &[Record<Abd>]) -> Option<(NodeId, Command)> {
    records.iter().find_map(|record| match record.what {
        What::Invoked { node, request, .. } => Some((node, request)),
        _ => None,
    })
}

/// The operation that returns in a step.
pub fn returned(records: &[Record<Abd>]) -> Option<(NodeId, Command, Version)> {
    find_in_notes(records, |id, note| match *note {
        Note::Returned(command, version) => Some((id, command, version)),
        _ => None,
    })
}

/// The result of the read that returns in a step.
pub fn read(records: &[Record<Abd>]) -> Option<(Key, Version)> {
    match returned(records)? {
        (_, Command::Get { key }, version) => Some((key, version)),
        _ => None,
    }
}

/// The write that gets its stamp in a step.
pub fn stamped(records: &[Record<Abd>]) -> Option<(NodeId, Key, Version)> {
    find_in_notes(records, |id, note| match *note {
        Note::Stamped(key, version) => Some((id, key, version)),
        _ => None,
    })
}
