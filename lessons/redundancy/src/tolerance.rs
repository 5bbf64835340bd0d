//! The faults that may last for ever.

use crate::protocol::Redundancy;
use engine::sim::{Micros, NodeId, World};
use kit::session::{Faulty, Lasting, Tolerance};

/// Short enough that a job meets its deadline.
const DELAY_MAX: Micros = Micros::from_ms(150);
/// Longer than a deadline, and than the silence after which a spare takes over.
const TOO_SLOW: Micros = Micros::from_s(5);

/// The front end has no substitute, so it may only be slow.
pub fn declared(world: &World<Redundancy>) -> Tolerance<Redundancy> {
    let plant = world.protocol();
    let (all, modules) = (Vec::from_iter(world.ids()), Vec::from_iter(plant.module_ids()));
    let spare = usize::from(plant.modules - plant.needed);
    // Spares watch the active module's heartbeats, and so cannot see that it is cut off from the front end.
    let peers = if plant.is_standby { modules.clone() } else { vec![plant.front()] };
    let lost = Faulty::among(&modules, spare)
        .down()
        .cut(&peers)
        .slow(TOO_SLOW)
        .slow_links(&all, TOO_SLOW)
        .excusing("all-back", ("a faulty module may stay out of service", "有故障的模块可能一直不能投入使用"));
    let slow = Faulty::among(&all, 2).slow(DELAY_MAX).slow_links(&all, DELAY_MAX);
    let reason = ("every module is needed", "每个模块都不可缺少");
    let tolerance = Tolerance::of([lost, slow])
        .not(Lasting::Down, reason)
        .not(Lasting::Cut, reason)
        .provided(has_capacity)
        .without_duplicates((
            "a module works on each copy of a job, so copies overload it",
            "模块会处理作业的每一份副本，所以重复会使它过载",
        ));
    if plant.restart.is_none() {
        // Halts add up for ever, until too few modules are left. That takes no further fault.
        return tolerance.serving(|_| false, |_| true);
    }
    tolerance
}

/// Overloaded modules can refuse different jobs, so that none gets enough results.
fn has_capacity(world: &World<Redundancy>, _: &[NodeId]) -> bool {
    let plant = world.protocol();
    plant.ask_every.is_none_or(|every| plant.work <= every)
}
