//! Lists the three stories (leases, ZooKeeper and Redlock), and has the inputs, pins and options that they share.
//!
//! In the helpers for pins, `seen` holds the world and the events since the previous card, and the returned `Subject`
//! is what a sentence of the card points at.

/// Decides a question by the first note that matches one of the patterns.
macro_rules! by_note {
    ($($pattern:pat => $option:expr),+) => {
        |_, records| kit::find_in_notes(records, |_, note| match note { $($pattern => Some($option),)+ _ => None })
    };
}

mod leases;
mod redlock;
mod zookeeper;

use crate::facts::workers;
use crate::protocol::{Locks, Message, Note, Phase, Reply, Request, Worker};
use crate::{LocksLesson as This, experiments, outlook, tasks};
use engine::i18n::{Lang, Text};
use engine::sim::{Input, Micros, NodeFault, NodeId, World};
use kit::scene::Subject;
use kit::session::experiment::Experiment;
use kit::session::{Lesson, Outlook, Params, Seen, Teaching, TrialRequest};
use kit::{ask, each_asks, runs_at_full_speed};

type Script = kit::session::story::Script<Locks>;
type Card = kit::session::story::Card<Locks>;

impl Teaching for This {
    kit::teaching!([leases, zookeeper, redlock], tasks, crate::harms::ALL);
    const EXPERIMENTS: &'static [Experiment] = &experiments::EXPERIMENTS;

    fn timeout(protocol: &Self::P) -> Option<Micros> {
        Some(protocol.timeout)
    }
    fn timeout_name(_: &Self::P, lang: Lang) -> &'static str {
        lang.pick("a worker's timeout", "工作节点的超时时间")
    }
    fn trial_request(_: &Self::P) -> Option<TrialRequest<Self::P>> {
        Some(
            TrialRequest::<Self::P>::new(("job", "作业"), |it| *it == Request::Work)
                .answered_with(|it| *it == Reply::Added)
                .described_as(("is confirmed", "得到确认"))
                .explained_by(outlook::obstacle),
        )
    }
    fn outlook(world: &World<Locks>, lang: Lang) -> Option<Outlook> {
        Some(outlook::outlook(world, lang))
    }
    fn requests(world: &World<Locks>) -> Vec<(NodeId, Request)> {
        each_asks(world.protocol().worker_ids(), [Request::Work, Request::Long, Request::Look])
    }
}

/// Starts a job while fewer than `wanted` healthy workers are busy. Workers ask one by one, so their order is fixed.
fn start_job(world: &World<Locks>, wanted: usize, request: Request) -> Option<Input> {
    let healthy = |is: fn(&Worker) -> bool| workers(world, is).filter(|id| runs_at_full_speed(world, *id));
    let is_due = healthy(|node| node.phase != Phase::Idle).count() < wanted
        && healthy(|node| node.phase == Phase::Asking).count() == 0;
    let id = healthy(|node| node.phase == Phase::Idle).next()?;
    is_due.then(|| ask(id, &request))
}

fn long_job(world: &World<Locks>) -> Option<Input> {
    start_job(world, 1, Request::Long)
}

/// The input for a fault, if the node's state allows it.
fn inject(world: &World<Locks>, id: NodeId, fault: NodeFault) -> Option<Input> {
    Some(Input::node(id, fault)).filter(|input| world.check(input).is_ok())
}

/// Whether jobs start only on request. Otherwise a question about one worker could be decided by another's new job.
fn jobs_are_manual(world: &World<Locks>) -> bool {
    world.protocol().rest == Micros::ZERO
}

/// How long a question waits for its answer.
fn question_horizon(params: &Params) -> Micros {
    let two_leases_s = This::protocol(params).ttl.as_ms() / 500;
    let margin_s = 6;
    Micros::from_s(two_leases_s + margin_s)
}

// Indexes into `yes_or_no`.
const IT_WILL: usize = 0;
const IT_WILL_NOT: usize = 1;

fn yes_or_no(_: &World<Locks>) -> Vec<Text> {
    vec![Text::new("yes", "会"), Text::new("no", "不会")]
}

/// The workers' ids follow those of the lock servers and the storage.
fn first_worker(seen: &Seen<'_, Locks>) -> NodeId {
    NodeId(seen.world.protocol().servers + 1)
}

fn new_holder(seen: &Seen<'_, Locks>) -> Option<NodeId> {
    seen.noted(|note| matches!(note, Note::Holds(_)))
}

fn all_workers(seen: &Seen<'_, Locks>) -> Option<Subject> {
    Some(Subject::Nodes(seen.world.protocol().worker_ids().collect()))
}

fn read_message(seen: &Seen<'_, Locks>) -> Option<Subject> {
    seen.carrying(|it| matches!(it, Message::Read(_)))
}

fn service_fact(seen: &Seen<'_, Locks>, fact: &'static str) -> Option<Subject> {
    seen.fact(Locks::SERVICE, fact)
}

fn storage_fact(seen: &Seen<'_, Locks>, fact: &'static str) -> Option<Subject> {
    seen.fact(seen.world.protocol().storage(), fact)
}

fn first_worker_fact(seen: &Seen<'_, Locks>, fact: &'static str) -> Option<Subject> {
    seen.fact(first_worker(seen), fact)
}

fn worker_facts(seen: &Seen<'_, Locks>, is: fn(&Worker) -> bool, fact: &'static str) -> Option<Subject> {
    seen.once_card_reached(Subject::Facts(workers(seen.world, is).collect(), fact))
}
