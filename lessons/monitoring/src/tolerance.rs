//! The lasting faults under which the operator still learns which alerts fire.

use crate::protocol::{Monitoring, SCRAPE_EVERY};
use engine::sim::{Micros, World};
use kit::session::{Faulty, Tolerance};

const NO_REPORTS: (&str, &str) = (
    "without timely reports, the operator can tell only that they are missing",
    "报告不能按时到达时，运维人员只能知道报告没有来",
);

pub fn declared(world: &World<Monitoring>, pace: Micros) -> Tolerance<Monitoring> {
    let monitoring = world.protocol();
    let all = Vec::from_iter(world.ids());
    let targets = Vec::from_iter(monitoring.target_ids());
    let observers = [monitoring.monitor(), monitoring.operator()];
    let service = || Faulty::among(&targets, targets.len()).down().cut(&all).slow(pace).slow_links(&all, pace);
    let late = Faulty::among(&observers, 2).slow(SCRAPE_EVERY).slow_links(&all, pace);
    let silent = Faulty::among(&[monitoring.monitor()], 1).down().cut(&all).slow(pace);
    Tolerance::of([service(), late]).or([service(), silent.excusing("told", NO_REPORTS)])
}
