//! Queries on the state of the users, the monitor, the operator and the servers' disks.

use crate::protocol::{Alert, FULL_PPM, Monitor, Monitoring, Operator, Target, Users};
use engine::sim::{Lie, NodeId, World};

/// A server without a fault. `Lie(n)`, up to 100, makes it fail n % of its requests.
pub const HONEST: Lie = Lie(0);

/// The node that sends all users' requests, unless it is down.
pub fn users(world: &World<Monitoring>) -> Option<&Users> {
    world.node(world.protocol().users())?.users()
}

/// The monitor, unless it is down.
pub fn monitor(world: &World<Monitoring>) -> Option<&Monitor> {
    world.node(world.protocol().monitor())?.monitor()
}

/// The operator, unless they are off duty.
pub fn operator(world: &World<Monitoring>) -> Option<&Operator> {
    world.node(world.protocol().operator())?.operator()
}

/// The monitor's view of a node.
pub fn target(world: &World<Monitoring>, id: NodeId) -> Option<&Target> {
    monitor(world)?.targets.get(id.index())
}

/// The alerts firing at the monitor, even while it is down.
pub fn firing(world: &World<Monitoring>) -> &[Alert] {
    let slot = world.slot(world.protocol().monitor());
    slot.map_or(&[][..], |slot| slot.disk.firing.as_slice())
}

/// Whether an alert is about requests that fail.
pub fn is_about_failures(alert: Alert) -> bool {
    matches!(alert, Alert::Errors | Alert::FastBurn | Alert::SlowBurn)
}

/// Whether an alert about requests that fail fires at the monitor.
pub fn is_alarmed(world: &World<Monitoring>) -> bool {
    firing(world).iter().copied().any(is_about_failures)
}

/// Whether the operator has been woken by an alert about requests that fail.
pub fn is_woken(world: &World<Monitoring>) -> bool {
    let mut known_alerts = operator(world).into_iter().flat_map(|operator| &operator.firing);
    known_alerts.any(|alert| is_about_failures(*alert))
}

/// How full the disk of a server is, in parts per million.
pub fn used_ppm(world: &World<Monitoring>, id: NodeId) -> u32 {
    world.slot(id).map_or(0, |slot| slot.disk.used_ppm)
}

/// Whether the disk of a server has no room for another request.
pub fn is_full(world: &World<Monitoring>, id: NodeId) -> bool {
    let written = world.protocol().disks.map_or(0, |disks| disks.written_ppm);
    used_ppm(world, id) + written > FULL_PPM
}

/// Whether a node passes its health check.
pub fn is_healthy(target: &Target) -> bool {
    target.is_silent() != Some(true) && target.is_unhealthy() != Some(true)
}

/// Whether every server answers the monitor and reports good health.
pub fn all_answer(world: &World<Monitoring>) -> bool {
    let mut servers = world.protocol().server_ids();
    servers.all(|id| target(world, id).is_some_and(is_healthy))
}

/// Whether the monitor warns about a disk that still has room.
pub fn warns_early(world: &World<Monitoring>) -> bool {
    firing(world).iter().any(|alert| matches!(alert, Alert::FullSoon { node } if !is_full(world, *node)))
}
