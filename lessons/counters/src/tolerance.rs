//! The faults that may last for ever.

use crate::cluster::R1;
use crate::protocol::Counters;
use engine::sim::{Micros, World};
use kit::session::{Faulty, Tolerance};

pub fn declared(world: &World<Counters>, pace: Micros) -> Tolerance<Counters> {
    let counters = world.protocol();
    let all = Vec::from_iter(world.ids());
    let replicas = Vec::from_iter(counters.replica_ids());
    let clients = Vec::from_iter(world.ids().filter(|id| !counters.is_replica(*id)));
    // A client retries only at its own replica, so that one must run.
    let unused = Vec::from_iter(counters.replica_ids().filter(|id| clients.iter().all(|it| counters.home(*it) != *id)));
    let mut down = Faulty::among(&unused, unused.len()).down();
    let mut cut = Faulty::among(&replicas, replicas.len()).cut(&replicas);
    if counters.write_every == Micros::ZERO {
        let reason = ("a replica that is down or cut off misses updates", "崩溃或被隔开的副本会错过更新");
        (down, cut) = (down.excusing("converge", reason), cut.excusing("converge", reason));
    }
    let slow = Faulty::among(&all, all.len()).slow(pace).slow_links(&replicas, pace);
    let lost_clients = Faulty::among(&clients, clients.len() - 1).down().cut(&replicas);
    let mut tolerance = Tolerance::of([down, cut, slow, lost_clients]);
    if counters.has_slots() && replicas.len() > 2 {
        // Slots go round one cut link, by way of a third replica. Operations are not passed on.
        tolerance = tolerance.or([Faulty::among(&replicas[1..], 1).cut(&[R1])]);
    }
    tolerance.serving(|_| true, |_| true)
}
