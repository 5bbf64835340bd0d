//! Lists the six Raft stories and the requests that a learner can send, and has helpers that find the leaders.

mod election;
mod figure_8;
mod members;
mod parts;
mod pre_vote;
mod reads;
mod repair;

pub use parts::log;

use super::{RaftLesson, experiments, outlook, tasks};
use crate::protocol::{Change, Command, Raft, Role};
use crate::setup::LEADER_ROLE;
use engine::i18n::Lang;
use engine::protocols::register::Key;
use engine::sim::{Micros, NodeId, World};
use kit::register;
use kit::session::experiment::Experiment;
use kit::session::{Aftermath, Conclusion, Outlook, Teaching, TrialRequest};

type Script = kit::session::story::Script<Raft>;
type Card = kit::session::story::Card<Raft>;

impl Teaching for RaftLesson {
    kit::teaching!([election, repair, figure_8, reads, pre_vote, members], tasks, crate::harms::ALL);
    const SAFE_TASKS: &'static [&'static str] = &["lost-entry"];
    const EXPERIMENTS: &'static [Experiment] = &experiments::EXPERIMENTS;

    fn reason(aftermath: &Aftermath<'_, Self::P>, lang: Lang) -> Option<Conclusion> {
        Some(crate::conclusion::conclusion(aftermath, lang))
    }
    fn timeout(protocol: &Self::P) -> Option<Micros> {
        Some(protocol.election_timeout_min)
    }
    fn timeout_name(_: &Self::P, lang: Lang) -> &'static str {
        lang.pick("the shortest election timeout", "最短的选举超时")
    }
    fn trial_request(_: &Self::P) -> Option<TrialRequest<Self::P>> {
        Some(
            TrialRequest::<Self::P>::new(("write", "写入"), |it| matches!(it, Command::Put { key: Key(0), .. }))
                .explained_by(crate::conclusion::obstacle),
        )
    }
    fn outlook(world: &World<Raft>, lang: Lang) -> Option<Outlook> {
        Some(outlook::outlook(world, lang))
    }
    #[cfg(not(target_arch = "wasm32"))]
    fn published() -> Vec<kit::session::Refutation<Raft>> {
        super::published::runs()
    }
    fn requests(world: &World<Raft>) -> Vec<(NodeId, Command)> {
        let queued = |id| Some(world.node(id)?.client()?.queue.count() as u64);
        let requests_made = |id| world.slot(id).map_or(0, |slot| slot.disk.sequence) + queued(id).unwrap_or(0);
        let raft = world.protocol();
        let changes = changes(world);
        // Every client offers every change. Their lists are rotated against each other, so that random schedules ask
        // for different changes at once.
        const ROTATION_PER_CLIENT: usize = 3;
        let change_requests = (0..changes.len()).flat_map(|offset| {
            let one_for_each_client = changes.iter().cycle().skip(offset).step_by(ROTATION_PER_CLIENT);
            raft.client_ids().zip(one_for_each_client).map(|(client, change)| (client, change.command()))
        });
        let reads_and_writes = register::asks(raft.client_ids(), requests_made);
        reads_and_writes.chain(change_requests).collect()
    }
}

/// The possible membership changes. Before the first step, these include every change that may ever be possible,
/// because that is when random schedules ask for them.
fn changes(world: &World<Raft>) -> Vec<Change> {
    let raft = world.protocol();
    let log = |id| Some(&world.slot(id)?.disk.log);
    let members = world.player(LEADER_ROLE).and_then(log).map(|log| raft.members(log));
    let is_before_first_step = world.steps() == 0;
    let is_possible = |change: &Change| match &members {
        // Only a non-member can join, and only a member can leave.
        Some(members) => members.contains(&change.server) != change.joins,
        None => is_before_first_step,
    };
    let leave_and_join = |server| [false, true].map(|joins| Change { server, joins });
    let servers = raft.server_ids().filter(|_| raft.membership);
    servers.flat_map(leave_and_join).filter(is_possible).collect()
}

pub fn leads(world: &World<Raft>, id: NodeId) -> bool {
    parts::has_role(world, id, Role::Leader)
}

/// All leaders, regardless of term.
pub fn leaders(world: &World<Raft>) -> Vec<NodeId> {
    let servers = world.protocol().server_ids();
    servers.filter(|id| leads(world, *id)).collect()
}

/// Whether several servers lead. Tasks call this after every step, so it does not allocate.
pub fn several_lead(world: &World<Raft>) -> bool {
    let servers = world.protocol().server_ids();
    servers.filter(|id| leads(world, *id)).count() > 1
}
