//! The lasting faults under which Paxos still answers every request.

use crate::protocol::{Mode, Paxos};
use engine::sim::{Micros, NodeId};
use kit::session::{Faulty, Lasting, Tolerance};

/// The acceptors that neither quorum needs may be faulty, and so may all proposers but one. Every machine may be a
/// little slow, while round trips fit the timeouts.
pub fn declared(paxos: &Paxos, pace: Micros) -> Tolerance<Paxos> {
    let machines = Vec::from_iter(paxos.machine_ids());
    let acceptors = Vec::from_iter(paxos.acceptors());
    let proposers = Vec::from_iter(paxos.proposers().filter(|id| !paxos.roles(*id).acceptor));
    let timely = Micros(paxos.ballot_timeout.min(paxos.election_timeout_min).0 / 8);
    let late = pace.max(Micros(2 * paxos.ballot_timeout.0));
    let group = |nodes: &[NodeId], count_max: usize| {
        let faulty = Faulty::among(nodes, count_max).down().slow(late);
        match paxos.mode {
            Mode::Single => faulty.slow_links(&machines, late).cut(&machines),
            // A machine that hears its leader too late deposes it.
            Mode::Multi => faulty.slow_links(&machines, timely),
        }
    };
    let quorum = usize::from(paxos.quorums.phase_1.max(paxos.quorums.phase_2));
    let spare = [group(&acceptors, acceptors.len() - quorum), group(&proposers, proposers.len().saturating_sub(1))];
    let all = Faulty::among(&machines, machines.len()).slow(timely).slow_links(&machines, timely);
    let all_needed = ("one of the quorums needs every acceptor", "有一个阶段的法定人数是全部接受者");
    let cut = match paxos.mode {
        Mode::Single => all_needed,
        Mode::Multi => ("a leader that hears nobody stays in office", "收不到消息的领导者不会退位"),
    };
    Tolerance::<Paxos>::of(spare)
        .or([all])
        .not(Lasting::Down, all_needed)
        .not(Lasting::Cut, cut)
        // Without random waits, proposers can duel for ever.
        .provided(|world, _| world.protocol().backoff > Micros::ZERO || world.protocol().proposers().count() == 1)
        .serving(|_| true, |_| true)
}
