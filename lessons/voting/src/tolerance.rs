//! The lasting faults that each mode survives.

use crate::World;
use crate::protocol::byzantine::Byzantine;
use crate::protocol::majority::{Majority, Output};
use crate::protocol::quorum::{self, Quorum};
use crate::protocol::{Reply, Voting};
use engine::sim::{Micros, NodeId};
use kit::session::{EACH_REQUEST, Faulty, Lasting, Tolerance};

type Because = (&'static str, &'static str);

const NO_SPARE: Because = ("these settings leave no vote to spare", "在这些设置下，一票也不能少");
const MAY_RETREAT: Because =
    ("a general who misses messages counts as faulty, and may retreat", "漏收消息的将军算作出错，他可能会撤退");
const MAY_BE_DEAF: Because =
    ("a lieutenant who hears nothing does not know of the battle", "什么都收不到的副官不知道有这一仗");

pub fn declared(world: &World, pace: Micros) -> Tolerance<Voting> {
    let all = Vec::from_iter(world.ids());
    let tolerance = match world.protocol() {
        Voting::Majority(config) => of_modules(config, &all, pace),
        Voting::Quorum(config) => of_representatives(config, &all, pace),
        Voting::Byzantine(config) => of_generals(config, &all, pace),
    };
    let kinds = [Lasting::Down, Lasting::Cut, Lasting::Slow, Lasting::SlowLink];
    kinds.into_iter().fold(tolerance, |tolerance, kind| tolerance.not(kind, NO_SPARE))
}

fn any_fault(nodes: &[NodeId], count_max: usize, peers: &[NodeId], pace: Micros) -> Faulty {
    Faulty::among(nodes, count_max).down().cut(peers).slow(pace).slow_links(peers, pace)
}

fn of_modules(config: &Majority, all: &[NodeId], pace: Micros) -> Tolerance<Voting> {
    // Faults by chance may use up the spare votes, so no request is sure to get a value.
    if config.module_fault_ppm > 0 || config.voter_fault_ppm > 0 {
        return Tolerance::<Voting>::of([]).provided(|_, _| false);
    }
    let minority = |nodes: Vec<NodeId>| any_fault(&nodes, (nodes.len() - 1) / 2, all, pace);
    Tolerance::<Voting>::of([minority(config.module_ids().collect()), minority(config.voter_ids().collect())])
        .serving(|_| true, |reply| matches!(reply, Reply::Majority(Output::Value(_))))
}

/// A client that is down or cut off is not tolerated: it can leave the representatives locked.
fn of_representatives(config: &Quorum, all: &[NodeId], pace: Micros) -> Tolerance<Voting> {
    let (representatives, clients) = all.split_at(config.votes.len());
    let spare_votes = usize::from(config.votes_all().saturating_sub(config.r.max(config.w)));
    // Only the first representative may have more votes than one, or none.
    let (first_votes, others) = (usize::from(config.votes[0]), &representatives[1..]);
    let count_with_first = (spare_votes + 1).saturating_sub(first_votes).min(spare_votes);
    let slow_clients = Faulty::among(clients, clients.len() - 1).slow(pace).slow_links(representatives, pace);
    Tolerance::<Voting>::of([any_fault(representatives, count_with_first, all, pace), slow_clients])
        .or([any_fault(others, spare_votes.min(others.len()), all, pace)])
        .serving(|_| true, |reply| matches!(reply, Reply::Quorum(quorum::Reply::Passed(..) | quorum::Reply::Value(..))))
}

fn of_generals(config: &Byzantine, all: &[NodeId], pace: Micros) -> Tolerance<Voting> {
    let faulty = || Faulty::among(all, usize::from(config.m.min((config.generals - 1) / 3))).down();
    let late = faulty().slow(pace).slow_links(all, pace).excusing(EACH_REQUEST, MAY_RETREAT);
    let cut_off = faulty().cut(all).excusing(EACH_REQUEST, MAY_RETREAT).excusing("decide-again", MAY_BE_DEAF);
    Tolerance::of([faulty()]).or([late]).or([cut_off])
}
