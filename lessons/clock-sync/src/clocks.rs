//! Compares the nodes' clocks with true time, which the simulator knows and no server does.

use crate::protocol::{CLIENT, Client, ClockSync, Interval, Node, Server, TIME, Variant};
use engine::sim::{Input, NodeFault, NodeId, Record, What, World};

pub type Step<'a> = &'a [Record<ClockSync>];

pub fn server(world: &World<ClockSync>, id: NodeId) -> Option<&Server> {
    match world.node(id)? {
        Node::Server(server) => Some(server),
        _ => None,
    }
}

pub fn client(world: &World<ClockSync>) -> Option<&Client> {
    match world.node(CLIENT)? {
        Node::Client(client) => Some(client),
        _ => None,
    }
}

pub fn true_us(world: &World<ClockSync>) -> i64 {
    world.now().0 as i64
}

/// Rounded to the nearest millisecond.
pub fn ms(us: i64) -> i64 {
    (us + 500).div_euclid(1_000)
}

pub fn wall_us(world: &World<ClockSync>, id: NodeId) -> i64 {
    world.slots()[id.index()].clock.read(world.now())
}

/// What a server would say now, if it has synchronised.
pub fn interval(world: &World<ClockSync>, id: NodeId) -> Option<Interval> {
    let local_us = match world.protocol().variants.has(Variant::WallClock) {
        true => wall_us(world, id),
        false => world.slot(id)?.clock.monotonic(world.now()).0 as i64,
    };
    Some(world.protocol().interval(server(world, id)?.sample?, local_us))
}

/// A server's estimate, or its wall clock until it has synchronised.
pub fn estimate_us(world: &World<ClockSync>, id: NodeId) -> i64 {
    interval(world, id).map_or(wall_us(world, id), |it| it.estimate_us)
}

/// How far a server's estimate is ahead of true time.
pub fn error_us(world: &World<ClockSync>, id: NodeId) -> i64 {
    estimate_us(world, id) - true_us(world)
}

/// The commit wait of a server's last write. It is not stored, so it is recomputed: the width of the interval when the
/// write was stamped, plus the drift allowance.
pub fn waited_us(protocol: &ClockSync, server: &Server) -> Option<i64> {
    let write = server.write.filter(|it| it.is_committed && !protocol.variants.has(Variant::NoWait))?;
    let (stamp_us, since_us) = write.stamped?;
    let sample = server.sample.filter(|it| it.answered_us <= since_us)?;
    let width_us = stamp_us - protocol.interval(sample, since_us).earliest_us;
    Some(width_us + width_us / 1_000 * i64::from(protocol.allowance_ppm) / 1_000)
}

/// Half the width of an interval.
pub fn bound_ms(interval: Interval) -> i64 {
    ms((interval.latest_us - interval.earliest_us) / 2)
}

/// Whether a server has an interval that misses true time.
pub fn is_outside(world: &World<ClockSync>, id: NodeId) -> bool {
    interval(world, id).is_some_and(|it| !(it.earliest_us..=it.latest_us).contains(&true_us(world)))
}

/// Whether an act sets a clock, or changes its rate.
pub fn touches_clock(record: &Record<ClockSync>) -> bool {
    let What::Input { input, .. } = &record.what else { return false };
    match **input {
        Input::Node(_, NodeFault::Skew(by)) => by != 0,
        Input::Node(_, NodeFault::Drift(by)) => by != 0,
        _ => false,
    }
}

/// The server whose clock drifts by more than the allowance.
pub fn runaway(world: &World<ClockSync>) -> Option<NodeId> {
    let protocol = world.protocol();
    protocol.server_ids().find(|id| world.slots()[id.index()].clock.drift_ppm().abs() > protocol.allowance_ppm)
}

pub fn is_time_server_wrong(world: &World<ClockSync>) -> bool {
    let clock = &world.slots()[TIME.index()].clock;
    clock.drift_ppm() != 0 || clock.offset_us(world.now()) != 0
}
