//! The faults that may last for ever.

use crate::protocol::Redundancy;
use engine::sim::{Micros, World};
use kit::session::{Faulty, Lasting, Tolerance};

/// Short enough that a job meets its deadline.
const DELAY_MAX: Micros = Micros::from_ms(150);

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
        .excusing("all-back", ("a module that stays down does not return", "一直崩溃的模块不会恢复"));
    let slow = Faulty::among(&all, 2).slow(DELAY_MAX).slow_links(&all, DELAY_MAX);
    let reason = ("every module is needed", "每个模块都不可缺少");
    let tolerance = Tolerance::of([lost, slow]).not(Lasting::Down, reason).not(Lasting::Cut, reason);
    if plant.restart.is_none() {
        // Halts add up for ever, until too few modules are left. That takes no further fault.
        return tolerance.serving(|_| false, |_| true);
    }
    tolerance
}
