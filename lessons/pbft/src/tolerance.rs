//! The lasting faults under which the client still gets its result.

use crate::protocol::{CLIENT, Pbft};
use engine::sim::Micros;
use kit::session::{Faulty, Lasting, Tolerance};

/// The replicas that a quorum does not need may be faulty in any way. All may be slow, since timeouts double.
pub fn declared(pbft: &Pbft, pace: Micros) -> Tolerance<Pbft> {
    let replicas = Vec::from_iter(pbft.replica_ids());
    let peers = Vec::from_iter(pbft.replica_ids().chain([CLIENT]));
    let count_max = replicas.len() - pbft.quorum() as usize;
    let spare = Faulty::among(&replicas, count_max).down().cut(&peers).slow(pace).slow_links(&peers, pace);
    let timely = Micros(pace.0 / 2);
    let all = Faulty::among(&replicas, replicas.len()).slow(timely).slow_links(&peers, timely);
    let all_needed = ("a quorum is every replica", "法定人数就是全部副本");
    Tolerance::of([spare]).or([all]).not(Lasting::Down, all_needed).not(Lasting::Cut, all_needed)
}
