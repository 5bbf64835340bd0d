//! The lasting faults under which Raft still answers every request.

use crate::protocol::{Change, Log, Raft};
use engine::sim::{Micros, NodeId, World};
use kit::session::{Faulty, Lasting, Tolerance};

/// Any minority may be down or slow. Every server may be a little slow, while round trips fit an election timeout.
pub fn declared(raft: &Raft, pace: Micros) -> Tolerance<Raft> {
    let servers = Vec::from_iter(raft.server_ids());
    let timely = Micros(raft.election_timeout_min.0 / 8);
    let all = Faulty::among(&servers, servers.len()).slow(timely).slow_links(&servers, timely);
    let count_max = (raft.members(&Log::default()).len() - 1) / 2;
    let mut minority = Faulty::among(&servers, count_max).down().slow(pace);
    // Without pre-vote, a server that hears its leader too late deposes it.
    minority = minority.slow_links(&servers, if raft.pre_vote { pace } else { timely });
    if raft.pre_vote && raft.check_quorum {
        minority = minority.cut(&servers);
    }
    let both_needed = ("a majority of two members is both", "两个成员的多数派就是全部成员");
    let cut = if count_max == 0 {
        both_needed
    } else if raft.pre_vote {
        (
            "without CheckQuorum, a leader that hears nobody stays in office",
            "没有 CheckQuorum 时，收不到消息的领导者不会退位",
        )
    } else {
        (
            "without pre-vote, a server that hears nobody deposes every leader",
            "没有预投票时，收不到消息的服务器会推翻每一任领导者",
        )
    };
    Tolerance::of([minority])
        .or([all])
        .not(Lasting::Down, both_needed)
        .not(Lasting::Cut, cut)
        .provided(keeps_a_majority)
        // A server that is down cannot join.
        .serving(|command| Change::of(*command).is_none(), |_| true)
}

/// Clients can remove members until a faulty one is needed.
fn keeps_a_majority(world: &World<Raft>, faulty: &[NodeId]) -> bool {
    let raft = world.protocol();
    let has_majority = |id: NodeId| {
        let members = raft.members(&world.slots()[id.index()].disk.log);
        members.iter().filter(|member| !faulty.contains(member)).count() > members.len() / 2
    };
    !raft.membership || raft.server_ids().filter(|id| !faulty.contains(id)).all(has_majority)
}
