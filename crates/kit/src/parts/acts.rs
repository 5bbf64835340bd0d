//! Protocol-independent conditions and actions for stories.

use super::is_down;
use crate::session::Picture;
use engine::explore::random::{Plan, Setting};
use engine::explore::{Planned, disks};
use engine::sim::{
    DiskFault, Input, Micros, NodeFault, NodeId, Payload, Power, Protocol, Random, Record, Target, What, World,
};
use serde::Serialize;

/// True when every node runs.
pub fn everybody_runs<P: Protocol>(world: &World<P>, _: &[Record<P>]) -> bool {
    world.slots().iter().all(|slot| slot.node.is_some())
}

/// Whether a node restarted in this step. A first boot has no cause, and does not count.
pub fn restarted<P: Protocol>(_: &World<P>, records: &[Record<P>]) -> bool {
    let again = |record: &Record<P>| matches!(record.what, What::Booted { .. }) && record.cause.is_some();
    records.iter().any(again)
}

/// How many of these nodes a node can talk with both ways, itself included.
pub fn count_reachable<P: Protocol>(world: &World<P>, id: NodeId, nodes: impl Iterator<Item = NodeId>) -> usize {
    let network = world.network();
    let open = |other: &NodeId| {
        let talks = network.cut(id, *other).is_none() && network.cut(*other, id).is_none();
        *other == id || (talks && world.node(*other).is_some())
    };
    nodes.filter(open).count()
}

/// True when a node crashed.
pub fn crashed<P: Protocol>(records: &[Record<P>]) -> bool {
    records.iter().any(|record| record.crashed().is_some())
}

/// The input that gives a node a request.
pub fn ask(id: NodeId, request: &impl Serialize) -> Input {
    Input::Request(id, Payload::of(request))
}

/// The act of crashing a node, if it runs.
pub fn crash<P: Protocol>(world: &World<P>, id: NodeId) -> Option<Input> {
    world.node(id).map(|_| Input::node(id, NodeFault::Crash))
}

/// The action that crashes the node in the lesson's first role.
pub fn crash_role<P: Protocol>(_: &World<P>) -> Option<Input> {
    Some(Input::Node(Target::Role(0), NodeFault::Crash))
}

/// The act of restarting the first server that is down.
pub fn restart_somebody<L: Picture>(world: &World<L::P>) -> Option<Input> {
    let down = |id: &NodeId| L::is_server(world, *id) && is_down(world, *id);
    let id = world.ids().find(down)?;
    Some(Input::node(id, NodeFault::Restart))
}

/// For a random plan: the node crashes at `at`, and is at once restarted with an empty disk.
pub fn wiped(id: NodeId, at: Micros) -> [Planned; 2] {
    [NodeFault::Crash, NodeFault::RestartWiped].map(|fault| Planned::once(at, Input::node(id, fault)))
}

/// For half of the random fault plans: crashes a client, and restarts it within the time `setting.pace`.
pub fn client_crash(setting: &Setting, random: &mut Random) -> Vec<Planned> {
    if random.below(2) == 0 {
        return Vec::new();
    }
    let client = setting.clients[random.below(setting.clients.len() as u64) as usize];
    let at = random.span(Micros::ZERO, setting.faults_for);
    vec![Planned {
        at,
        input: Input::node(client, NodeFault::Crash),
        undo_after: Some(random.span(Micros::ZERO, setting.pace.min(setting.faults_for - at))),
    }]
}

/// For one random plan in four: torn writes, each with its crash, on the servers and, if asked for, on the clients.
pub fn torn_writes(setting: &Setting, random: &mut Random, on_clients: bool) -> Vec<Planned> {
    let mut plan = Plan { acts: Vec::new(), quiet_from: setting.faults_for, until: setting.faults_for };
    if random.below(4) == 0 {
        let mut setting = setting.clone();
        if on_clients {
            setting.servers.append(&mut setting.clients);
        }
        let seed = random.below(u64::MAX);
        disks::add_faults(&mut plan, seed, &setting, &[DiskFault::Tears]);
    }
    plan.acts
}

/// True for a node that runs or is about to start, and is not paused.
pub fn is_awake<P: Protocol>(world: &World<P>, id: NodeId) -> bool {
    world.slot(id).is_some_and(|slot| matches!(slot.power, Power::Up | Power::Off))
}

/// Whether a message can get from one node to another: both are awake, and the link is not cut and does not lose all.
pub fn can_deliver<P: Protocol>(world: &World<P>, from: NodeId, to: NodeId) -> bool {
    let network = world.network();
    let is_open = || network.cut(from, to).is_none() && network.settings(from, to).loss_ppm < 1_000_000;
    is_awake(world, from) && is_awake(world, to) && (from == to || is_open())
}

/// Whether two nodes hear each other.
pub fn can_talk<P: Protocol>(world: &World<P>, one: NodeId, other: NodeId) -> bool {
    can_deliver(world, one, other) && can_deliver(world, other, one)
}
