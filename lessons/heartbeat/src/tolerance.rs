//! The lasting faults that the detectors survive. Completeness is promised under all of them.

use crate::protocol::Heartbeat;
use engine::sim::{Micros, World};
use kit::session::{Faulty, Tolerance};

const LOOKS_DEAD: (&str, &str) = ("a slow node cannot be told from a crashed one", "缓慢的节点与崩溃的节点无法区分");
const NO_PATH: (&str, &str) =
    ("members that cannot probe each other keep accusing each other", "无法互相探测的成员会不断互相指控");

pub fn declared(world: &World<Heartbeat>, pace: Micros) -> Tolerance<Heartbeat> {
    let heartbeat = world.protocol();
    let all = Vec::from_iter(world.ids());
    let some = || Faulty::among(&all, 2);
    let crashed = Faulty::among(&all, all.len() - 1).down();
    let Some(swim) = &heartbeat.swim else {
        return Tolerance::of([
            crashed,
            some().cut(&all).slow_links(&all, pace),
            some().slow(Micros(heartbeat.interval.0 / 4)),
            some().slow(pace).excusing("accurate", LOOKS_DEAD),
        ])
        // The monitor may have ordered the last running server to stop. No step is then left to show anything.
        .provided(|world, _| world.next_at().is_some());
    };
    let slightly = Micros(swim.period.0 / 8);
    Tolerance::of([
        crashed,
        some().slow(slightly).slow_links(&all, slightly),
        some().slow(pace).slow_links(&all, pace).excusing("views-agree", LOOKS_DEAD),
        some().cut(&all).excusing("views-agree", NO_PATH),
    ])
}
