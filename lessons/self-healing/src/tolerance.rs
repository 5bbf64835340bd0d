//! The lasting faults that supervisors, probes and reconciliation survive.

use crate::parts::{FIRST, SECOND, System};
use crate::protocol::{CACHES, CONTROLLERS, Healing, Mode, Request, STORE};
use engine::sim::{Micros, NodeId};
use kit::session::{EACH_REQUEST, Faulty, Lasting, Tolerance};

const ONLY_PROCESSES: (&str, &str) = (
    "only processes are restarted, and a restart mends no machine and no link",
    "能重启的只有进程，而重启修不好机器和链路",
);
const TAKEN_FOR_HUNG: (&str, &str) =
    ("a worker that answers too late is taken for hung, and killed", "答复太迟的进程会被当作卡死而终止");
const NO_RETRY: (&str, &str) =
    ("the balancer does not repeat a request that times out", "负载均衡器不会重试超时的请求");
const STAYS_ASSIGNED: (&str, &str) = (
    "a silent host keeps its replicas until the operator declares it lost",
    "运维人员宣告失联主机报废之前，副本一直分配给它",
);

pub fn declared(world: &System, pace: Micros) -> Tolerance<Healing> {
    let (healing, all) = (world.protocol(), Vec::from_iter(world.ids()));
    match healing.mode {
        Mode::Supervisor => supervisors(&all, pace),
        Mode::Probes => probes(healing, &all, pace),
        Mode::Reconcile => reconciliation(healing, &all, pace),
    }
}

/// Supervisors have no timeouts, so delays cannot mislead them.
fn supervisors(all: &[NodeId], pace: Micros) -> Tolerance<Healing> {
    let callers = [FIRST, SECOND];
    Tolerance::of([Faulty::among(all, 3).slow(pace).slow_links(all, pace), Faulty::among(&callers, 1).cut(&callers)])
        .not(Lasting::Down, ONLY_PROCESSES)
}

/// Requests are served while the kubelet, the database, the balancer and one worker are healthy.
fn probes(healing: &Healing, all: &[NodeId], pace: Micros) -> Tolerance<Healing> {
    let workers = &all[..usize::from(healing.workers)];
    let slightly = Micros(healing.probing.timeout.0 / 8);
    let lost = Faulty::among(workers, workers.len() - 1).down().cut(&[healing.kubelet(), healing.database()]);
    let late = Faulty::among(all, 1).slow(pace).slow_links(all, pace);
    Tolerance::of([
        lost.excusing("all-ready", ONLY_PROCESSES),
        Faulty::among(all, 2).slow(slightly).slow_links(all, slightly),
    ])
    .or([late.excusing("all-ready", TAKEN_FOR_HUNG).excusing(EACH_REQUEST, NO_RETRY)])
    .not(Lasting::Down, ONLY_PROCESSES)
    .not(Lasting::Cut, ONLY_PROCESSES)
    .serving(|request| *request == Request::Ask, |was_served| *was_served)
}

/// The store and both caches are needed, because a host changes its cache only when it boots.
fn reconciliation(healing: &Healing, all: &[NodeId], pace: Micros) -> Tolerance<Healing> {
    let hosts = &all[..STORE.index()];
    let mut silent = Faulty::among(hosts, hosts.len() - 1).down().cut(&[STORE]);
    if !healing.reconciling.force {
        silent = silent.excusing("actual-is-wanted", STAYS_ASSIGNED);
    }
    let controller = Faulty::among(&CONTROLLERS, 1).down().cut(&[STORE, CACHES[0], CACHES[1]]);
    Tolerance::of([silent, controller, Faulty::among(all, 2).slow(pace).slow_links(all, pace)])
}
