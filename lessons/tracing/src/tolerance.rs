//! The faults that may last for ever.

use crate::protocol::{COLLECTOR, DATABASE, ORDERS, PATIENCE, STOCK, Tracing, WORKER};
use engine::sim::{Latency, Micros, NodeId, World};
use kit::session::{Faulty, Tolerance};

/// An order adds up many delays, and must end before its first service loses patience.
const DELAY_MAX: Micros = Micros::from_ms(50);

/// An order waits for every service but the worker, and never for the collector.
pub fn declared(world: &World<Tracing>) -> Tolerance<Tracing> {
    let (all, services) = (Vec::from_iter(world.ids()), Vec::from_iter(world.protocol().service_ids()));
    let lost = Faulty::among(&[WORKER, COLLECTOR], 2)
        .down()
        .cut(&services)
        .slow(PATIENCE + PATIENCE)
        .excusing("whole", ("a whole trace needs the worker and the collector", "完整的调用链离不开后台服务和收集器"));
    let slow = Faulty::among(&all, 2).slow(DELAY_MAX).slow_links(&all, DELAY_MAX);
    Tolerance::of([lost, slow]).provided(orders_end_in_time)
}

/// The first service waits for eight messages and four pieces of work. Two faulty nodes delay at most ten of these.
fn orders_end_in_time(world: &World<Tracing>, _: &[NodeId]) -> bool {
    let Latency::Uniform(_, longest) = world.network().default_settings().latency else { return true };
    let work_us: u64 = [ORDERS, STOCK, DATABASE, DATABASE].iter().map(|id| world.protocol().work[id.index()].0).sum();
    8 * longest.0 + work_us + 10 * DELAY_MAX.0 < PATIENCE.0
}
