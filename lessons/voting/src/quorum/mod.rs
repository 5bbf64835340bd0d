//! The short lesson on weighted voting.

pub mod plates;
pub mod properties;
mod view;
mod words;

use super::{Mode, Record, World};
use crate::protocol::quorum::{Client, Node, Quorum, Reply, Waiting};
use engine::sim::NodeId;
use kit::is_down;

/// A client's state, unless it is down.
fn client(world: &World, id: NodeId) -> Option<&Client> {
    match Quorum::node(world, id)? {
        Node::Client(client) => Some(client),
        Node::Representative => None,
    }
}

/// A client's pending request.
pub fn waiting(world: &World, id: NodeId) -> Option<&Waiting> {
    client(world, id)?.waiting.as_ref()
}

/// The first reply that a client gets in this step.
pub fn replied(records: &[Record]) -> Option<Reply> {
    Quorum::replies(records).next().copied()
}

/// The representatives (replicas) that have crashed.
pub fn copies_down(world: &World) -> impl Iterator<Item = NodeId> {
    representatives(world, true)
}

/// The representatives that have not crashed.
pub fn copies_up(world: &World) -> impl Iterator<Item = NodeId> {
    representatives(world, false)
}

fn representatives(world: &World, down: bool) -> impl Iterator<Item = NodeId> {
    let all = Quorum::of(world).map(Quorum::representative_ids);
    let is_down = move |id: &NodeId| is_down(world, *id) == down;
    all.into_iter().flatten().filter(is_down)
}

pub fn somebody_is_down(world: &World) -> bool {
    copies_down(world).next().is_some()
}
