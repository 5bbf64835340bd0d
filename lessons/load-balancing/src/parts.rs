//! Queries on a world and on the records of a step.

use crate::protocol::{Ask, Backend, Balancer, Balancing, Message, Node, Policy};
use engine::sim::{Micros, NodeId, Record, World};
use kit::{ask, sent};

/// The lesson's world.
pub type Site = World<Balancing>;
/// The records of one step.
pub type Step = [Record<Balancing>];

/// The server that the story and the tasks take out of service.
pub const S3: NodeId = NodeId(2);

/// The state of a node, if it is a running balancer.
pub fn balancer_at(world: &Site, id: NodeId) -> Option<&Balancer> {
    match world.node(id)? {
        Node::Balancer(balancer) => Some(balancer),
        _ => None,
    }
}

/// The first running balancer. The stage shows its view of the servers.
pub fn balancer(world: &Site) -> Option<&Balancer> {
    world.protocol().balancer_ids().find_map(|id| balancer_at(world, id))
}

/// The first running balancer's view of a server.
pub fn backend(world: &Site, id: NodeId) -> Option<&Backend> {
    balancer(world)?.backends.get(id.index())
}

/// How many recent choices the first running balancer remembers.
pub fn picks(world: &Site) -> usize {
    balancer(world).map_or(0, |it| it.recent.len())
}

/// The server that a balancer chose in this step.
pub fn chosen(records: &Step) -> Option<NodeId> {
    sent(records).find_map(|(to, message)| matches!(message, Message::Forward(..)).then_some(to))
}

/// The two servers that a sole balancer will compare next under two choices, the winner first.
///
/// The balancer keeps no record of its draws, so two copies of the world run ahead. The first reveals the winner. In
/// the second, the winner gets a low weight: the same pair is drawn, but now the other server is chosen.
pub fn next_pair(world: &Site) -> Option<[NodeId; 2]> {
    let (low_weight, high_weight) = (1, 10);
    let protocol = world.protocol();
    balancer(world).filter(|it| it.settings.policy == Policy::TwoChoices && protocol.balancers == 1)?;
    let winner = next_choice(world.clone())?;
    let (mut rigged, mut records) = (world.clone(), Vec::new());
    for id in protocol.server_ids() {
        let weight = Ask::Weight(id, if id == winner { low_weight } else { high_weight });
        let balancer_id = NodeId(protocol.servers);
        let input = ask(balancer_id, &weight);
        rigged.apply(&input, world.now(), &mut records);
    }
    let loser = next_choice(rigged).filter(|id| *id != winner)?;
    Some([winner, loser])
}

/// The server that is chosen next, if one is within a second.
fn next_choice(mut world: Site) -> Option<NodeId> {
    let (until, mut records) = (world.now() + Micros::from_s(1), Vec::new());
    while chosen(&records).is_none() {
        records.clear();
        if !world.step_by(until, &mut records) {
            return None;
        }
    }
    chosen(&records)
}

// The columns of `totals`, which is also the chart's sample.
pub const ENDED: usize = 0;
pub const FAILURES: usize = 1;
pub const LONGEST_QUEUE: usize = 2;

/// The number of requests that have ended, the failures among them, and the length of the longest queue.
pub fn totals(world: &Site) -> [u32; 3] {
    world.slots().iter().fold([0; 3], |[ended, failed, longest], slot| match &slot.node {
        Some(Node::User(user)) => [ended + user.ended, failed + user.failed, longest],
        Some(Node::Server(server)) => [ended, failed, longest.max(server.queue.len() as u32)],
        _ => [ended, failed, longest],
    })
}
