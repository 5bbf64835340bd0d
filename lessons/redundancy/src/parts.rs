//! Questions about a world that the picture, the properties and the story share.

use crate::protocol::{Front, HOLLOW, Module, Node, Redundancy, STUCK, State};
use engine::sim::{Lie, Micros, NodeId, Power, Record, World};

/// A world of this lesson.
pub type Plant = World<Redundancy>;
/// The records of one step.
pub type Step = [Record<Redundancy>];

/// The `Lie` of a module without a hidden defect.
pub const NO_DEFECT: Lie = Lie(0);

/// The module with the highest priority.
pub const M1: NodeId = NodeId(0);
/// Its first spare.
pub const M2: NodeId = NodeId(1);

pub fn module(world: &Plant, id: NodeId) -> Option<&Module> {
    match world.node(id)? {
        Node::Module(module) => Some(module),
        _ => None,
    }
}

pub fn front(world: &Plant) -> Option<&Front> {
    match world.node(world.protocol().front())? {
        Node::Front(front) => Some(front),
        _ => None,
    }
}

/// The time on the front end's clock.
pub fn front_time(world: &Plant) -> Micros {
    let slot = &world.slots()[world.protocol().front().index()];
    slot.clock.monotonic(world.now())
}

pub fn is_up(world: &Plant, id: NodeId) -> bool {
    world.slot(id).is_some_and(|slot| matches!(slot.power, Power::Up))
}

/// A module's hidden defect, which the engine models as a `Lie`.
pub fn lie(world: &Plant, id: NodeId) -> Lie {
    world.slot(id).map_or(NO_DEFECT, |slot| slot.lie)
}

/// Whether a module is neither down, paused nor halted.
pub fn runs(world: &Plant, id: NodeId) -> bool {
    module(world, id).is_some_and(|module| !module.is_halted()) && is_up(world, id)
}

/// Whether a module could deliver results.
pub fn is_sound(world: &Plant, id: NodeId) -> bool {
    runs(world, id) && !matches!(lie(world, id), HOLLOW | STUCK)
}

pub fn is_active(world: &Plant, id: NodeId) -> bool {
    module(world, id).is_some_and(|module| matches!(module.state, State::Active)) && is_up(world, id)
}

/// Whether the front end shows a module as ready.
pub fn is_ready(world: &Plant, id: NodeId) -> bool {
    front(world).is_some_and(|front| world.protocol().is_ready(front, id, front_time(world)))
}

/// The number of modules that meet a condition.
pub fn count(world: &Plant, condition: fn(&Plant, NodeId) -> bool) -> u16 {
    world.protocol().module_ids().map(|id| u16::from(condition(world, id))).sum()
}

/// The number of modules that do not run.
pub fn stopped(world: &Plant) -> u16 {
    world.protocol().modules - count(world, runs)
}

/// Whether enough sound modules are active.
pub fn can_serve(world: &Plant) -> bool {
    count(world, |world, id| is_active(world, id) && is_sound(world, id)) >= world.protocol().needed
}

/// Whether the front end runs, and enough sound, active modules can exchange messages with it.
pub fn is_available(world: &Plant) -> bool {
    count(world, |world, id| {
        is_active(world, id) && is_sound(world, id) && kit::can_talk(world, id, world.protocol().front())
    }) >= world.protocol().needed
}

/// The long-run share of time with fewer than k of n modules, from the birth-death chain of failures and repairs.
/// `ratio` is MTTR / MTTF. There is at least one crew.
pub fn unavailability((k, n): (u16, u16), crews: u16, ratio: f64) -> f64 {
    let (mut weight, mut total, mut down) = (1.0, 1.0, 0.0);
    for failed in 1..=n {
        weight *= f64::from(n - failed + 1) * ratio / f64::from(failed.min(crews));
        total += weight;
        if failed > n - k {
            down += weight;
        }
    }
    down / total
}
