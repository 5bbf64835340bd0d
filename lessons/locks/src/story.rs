//! The teaching, and what the three stories share.

/// Decides a question by the first note that matches one of the patterns.
macro_rules! by_note {
    ($($pattern:pat => $option:literal),+) => {
        |_, records| kit::told(records, |_, note| match note { $($pattern => Some($option),)+ _ => None })
    };
}

mod leases;
mod redlock;
mod zookeeper;

use crate::facts::workers;
use crate::protocol::{Locks, Message, Note, Phase, Request, Worker};
use crate::{LocksLesson as This, experiments, outlook, tasks};
use engine::i18n::{Lang, Text};
use engine::sim::{Input, NodeFault, NodeId, World};
use kit::scene::Subject;
use kit::session::experiment::Experiment;
use kit::session::{Lesson, Outlook, Params, Seen, Teaching};
use kit::{ask, each_asks, is_well};

type Script = kit::session::story::Script<Locks>;
type Card = kit::session::story::Card<Locks>;

impl Teaching for This {
    kit::teaching!([leases, zookeeper, redlock], tasks);
    const EXPERIMENTS: &'static [Experiment] = &experiments::EXPERIMENTS;

    fn outlook(world: &World<Locks>, lang: Lang) -> Option<Outlook> {
        Some(outlook::outlook(world, lang))
    }
    fn requests(world: &World<Locks>) -> Vec<(NodeId, Request)> {
        each_asks(world.protocol().worker_ids(), [Request::Work, Request::Long, Request::Look])
    }
}

/// Starts a job while fewer than `wanted` healthy workers are busy. Workers ask one by one, so their order is fixed.
fn job(world: &World<Locks>, wanted: usize, request: Request) -> Option<Input> {
    let healthy = |is: fn(&Worker) -> bool| workers(world, is).filter(|id| is_well(world, *id));
    let is_due = healthy(|node| node.phase != Phase::Idle).count() < wanted
        && healthy(|node| node.phase == Phase::Asking).count() == 0;
    let id = healthy(|node| node.phase == Phase::Idle).next()?;
    is_due.then(|| ask(id, &request))
}

fn long_job(world: &World<Locks>) -> Option<Input> {
    job(world, 1, Request::Long)
}

fn hit(world: &World<Locks>, id: NodeId, fault: NodeFault) -> Option<Input> {
    Some(Input::node(id, fault)).filter(|input| world.check(input).is_ok())
}

/// How many seconds a question waits for its answer.
fn horizon_s(params: &Params) -> u64 {
    This::protocol(params).ttl.as_ms() / 500 + 6
}

fn yes_or_no(_: &World<Locks>) -> Vec<Text> {
    vec![Text::new("yes", "会"), Text::new("no", "不会")]
}

fn first_worker(seen: &Seen<'_, Locks>) -> NodeId {
    NodeId(seen.world.protocol().servers + 1)
}

fn taker(seen: &Seen<'_, Locks>) -> Option<NodeId> {
    seen.noted(|note| matches!(note, Note::Holds(_)))
}

fn everybody(seen: &Seen<'_, Locks>) -> Option<Subject> {
    Some(Subject::Nodes(seen.world.protocol().worker_ids().collect()))
}

fn read(seen: &Seen<'_, Locks>) -> Option<Subject> {
    seen.carrying(|it| matches!(it, Message::Read(_)))
}

fn of_service(seen: &Seen<'_, Locks>, fact: &'static str) -> Option<Subject> {
    seen.fact(Locks::SERVICE, fact)
}

fn of_storage(seen: &Seen<'_, Locks>, fact: &'static str) -> Option<Subject> {
    seen.fact(seen.world.protocol().storage(), fact)
}

fn of_first(seen: &Seen<'_, Locks>, fact: &'static str) -> Option<Subject> {
    seen.fact(first_worker(seen), fact)
}

fn of_workers(seen: &Seen<'_, Locks>, is: fn(&Worker) -> bool, fact: &'static str) -> Option<Subject> {
    seen.once_card_reached(Subject::Facts(workers(seen.world, is).collect(), fact))
}
