//! The faults that may last for ever.

use crate::protocol::{COLLECTOR, Tracing, WORKER};
use engine::sim::{Micros, World};
use kit::session::{Faulty, Tolerance};

/// An order adds up many delays, and must end before its first service loses patience.
const DELAY_MAX: Micros = Micros::from_ms(50);

/// An order waits for every service but the worker, and never for the collector.
pub fn declared(world: &World<Tracing>) -> Tolerance<Tracing> {
    let (all, services) = (Vec::from_iter(world.ids()), Vec::from_iter(world.protocol().service_ids()));
    let lost = Faulty::among(&[WORKER, COLLECTOR], 2)
        .down()
        .cut(&services)
        .excusing("whole", ("a whole trace needs the worker and the collector", "完整的调用链离不开后台服务和收集器"));
    let slow = Faulty::among(&all, 2).slow(DELAY_MAX).slow_links(&all, DELAY_MAX);
    Tolerance::of([lost, slow])
}
