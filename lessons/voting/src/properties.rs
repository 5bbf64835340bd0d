//! The guarantees of the three modes. Each mode has its monitors in its own folder.

use super::quorum::properties::{answered, asked};
use super::setup::BROKEN;
use super::{Mode, Record, VotingLesson as This, World, byzantine, majority, quorum};
use crate::protocol::quorum::Quorum;
use crate::protocol::{self, Voting};
use engine::checks::Watch;
use engine::checks::linearizable::{Counter, Judged, recorded};
use engine::explore::Planned;
use engine::explore::random::Setting;
use engine::sim::{Input, Micros, NodeFault, NodeId, Random};
use kit::session::playground::Promise;
use kit::session::{Breakage, Claims, HistoryJudge, Lesson, Params, Service, Tolerance};

/// Whether a monitor notices that a client which has lost data reuses the numbers of its requests. Tasks ignore that,
/// as earlier releases did, so that no mark changes.
#[derive(Copy, Clone, PartialEq)]
pub enum Reuse {
    Ignored,
    Noticed,
}

impl Claims for This {
    const BREAKAGES: &'static [Breakage] = &BROKEN;
    const SERVICES: &'static [Service<Voting>] = &[
        Service::new("output-again").failing_with(is_failure),
        Service::new("pass-again").failing_with(is_failure),
        Service::of_stream("decide-again", byzantine::properties::commands),
    ];
    const TOLERATE_WIPES: &'static [&'static str] = &["ic1", "ic2"];
    const PROMISES: &'static [Promise] = &[
        Promise::new(
            "right-output",
            "No wrong result is used while most modules are right and no voter fails.",
            "只要多数模块正确且表决器不出错，就不会采用错误的结果。",
        ),
        Promise::new(
            "fresh-read",
            "A read finds every update that passed before it began.",
            "读取不会漏掉它开始之前通过的更新。",
        ),
        Promise::new("no-lost-update", "No update that passed its vote is lost.", "表决通过的更新不会丢失。"),
        Promise::new("ic1", "All loyal lieutenants obey the same order.", "所有忠诚的副官都服从同一个命令。"),
        Promise::new("ic2", "Loyal lieutenants obey a loyal commander.", "忠诚的副官都服从忠诚的司令官。"),
    ];
    const REQUEST_BYTES: usize = 200;

    /// Quorums that need not overlap, or too few generals for m traitors.
    fn is_unsafe_on_purpose(params: &Params) -> bool {
        match Self::protocol(params) {
            Voting::Majority(_) => false,
            // The fields `r` and `w` are the settings, which no variant changes.
            Voting::Quorum(config) => config.r + config.w <= config.votes_all() || 2 * config.w <= config.votes_all(),
            Voting::Byzantine(config) => config.generals <= 3 * config.m,
        }
    }
    fn properties(params: &Params) -> Vec<Watch<Voting>> {
        match Self::protocol(params) {
            Voting::Majority(_) => majority::properties::properties(),
            Voting::Quorum(_) => quorum::properties::properties(),
            Voting::Byzantine(_) => byzantine::properties::properties(),
        }
    }
    /// The clients of a quorum decide its updates, and must survive a crash too.
    fn further_faults(params: &Params, setting: &Setting, random: &mut Random) -> Vec<Planned> {
        let mut acts = Vec::new();
        for &id in &setting.clients {
            if kit::chosen!(params, "mode" = "quorum") && random.below(2) == 0 {
                acts.push(Planned {
                    at: random.span(Micros::ZERO, setting.faults_for - setting.pace),
                    input: Input::node(id, NodeFault::Crash),
                    undo_after: Some(random.span(Micros(1), setting.pace)),
                });
            }
        }
        acts
    }
    fn tolerance(world: &World, pace: Micros) -> Option<Tolerance<Voting>> {
        Some(crate::tolerance::declared(world, pace))
    }
    fn history_judge(params: &Params) -> Option<HistoryJudge<Voting>> {
        match Self::protocol(params) {
            Voting::Majority(config) => majority::properties::history_judge(&config),
            Voting::Quorum(_) => (!Self::is_unsafe_on_purpose(params)).then(HistoryJudge::linearizable::<Self>),
            // Generals have no clients.
            Voting::Byzantine(_) => None,
        }
    }
    fn linearizable(records: &mut dyn Iterator<Item = &Record>, limit: u64) -> Option<Judged> {
        let history = recorded(records, asked, answered);
        Some(kit::judged_counter(&Counter::default(), &history, limit))
    }
    fn alike(world: &World) -> Vec<Vec<NodeId>> {
        let is_equal = |votes: &[u16]| votes.windows(2).all(|pair| pair[0] == pair[1]);
        let quorum = Quorum::of(world).filter(|quorum| is_equal(&quorum.votes));
        let groups = quorum.map(|quorum| quorum.representative_ids().collect());
        groups.into_iter().collect()
    }
}

/// Whether a reply counts as a failure of the service. A refused update does not: it has only lost to another update.
fn is_failure(reply: &protocol::Reply) -> bool {
    use protocol::{Reply, majority::Output, quorum};
    matches!(reply, Reply::Majority(Output::NoMajority) | Reply::Quorum(quorum::Reply::TooFew))
}
