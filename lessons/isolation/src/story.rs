//! What the four stories on overlapping transactions share: the clients' requests, actions, and answers to questions.

mod lost_update;
mod orphan;
mod read_skew;
mod write_skew;

use crate::bank::{C1, C2, C3, Step, World, balance, blockers, client, is_settled, stored, transaction};
use crate::protocol::Key::{X, Y};
use crate::protocol::{Answer, DB, Isolation, Request};
use crate::words::name;
use crate::{IsolationLesson as This, experiment, tasks};
use engine::i18n::{Lang, Text, say};
use engine::sim::{Input, Latency, LinkChange, LinkTo, NodeFault, NodeId, Power, What};
use kit::scene::Subject;
use kit::session::experiment::Experiment;
use kit::session::{Outlook, Seen, Teaching, TrialRequest};
use kit::{YES, ask, can_talk, is_awake};

type Script = kit::session::story::Script<Isolation>;
type Card = kit::session::story::Card<Isolation>;

/// The requests on offer. A random search makes them in this order, so those that can conflict are neighbours.
const REQUESTS: [(NodeId, Request); 10] = [
    (C1, Request::Deposit(X, 10)),
    (C2, Request::Deposit(X, 20)),
    (C3, Request::Deposit(Y, 30)),
    (C1, Request::Move { amount: 10, from: X, to: Y }),
    (C2, Request::Move { amount: 20, from: Y, to: X }),
    (C1, Request::Audit),
    (C2, Request::Audit),
    (C3, Request::Audit),
    (C1, Request::Withdraw(X, 90)),
    (C2, Request::Withdraw(Y, 90)),
];

impl Teaching for This {
    kit::teaching!([lost_update, read_skew, write_skew, orphan], tasks, crate::harms::ALL);
    const EXPERIMENTS: &'static [Experiment] = &experiment::EXPERIMENTS;

    fn trial_request(_: &Self::P) -> Option<TrialRequest<Self::P>> {
        Some(
            TrialRequest::<Self::P>::new(("deposit", "存款"), |it| matches!(it, Request::Deposit(..)))
                .answered_with(|it| !it.is_failure()),
        )
    }
    fn outlook(world: &World, lang: Lang) -> Option<Outlook> {
        let clients = || world.protocol().client_ids();
        let wait = clients().find_map(|id| Some([id, *blockers(world, id).first()?].map(name)));
        let holds_locks = |id| transaction(world, id).is_some_and(|it| it.locks != [None; 3]);
        let silent_holder = clients().find(|id| holds_locks(*id) && !can_talk(world, *id, DB)).map(name);
        let sentence = match (wait, silent_holder) {
            _ if !is_awake(world, DB) => {
                say!(lang, "DB is not running, so no statement is answered.", "DB 没有运行，任何语句都得不到答复。")
            }
            (Some([waiter, holder]), _) => {
                say!(lang, "{waiter} waits for a lock that {holder} holds.", "{waiter} 在等待 {holder} 持有的锁。")
            }
            (_, Some(holder)) => say!(
                lang,
                "{holder} cannot go on, but its transaction still holds a lock.",
                "{holder} 无法继续，但它的事务仍然持有锁。"
            ),
            _ => say!(lang, "No transaction waits for a lock.", "没有事务在等待锁。"),
        };
        Some(Outlook::new(Some(DB), sentence).denying_if(!is_awake(world, DB)))
    }
    fn requests(world: &World) -> Vec<(NodeId, Request)> {
        REQUESTS.into_iter().filter(|(id, _)| id.0 <= world.protocol().clients).collect()
    }
}

/// A client's first request, unless it has had one.
fn start(world: &World, id: NodeId, request: Request) -> Option<Input> {
    (world.slot(id)?.disk.requests == 0).then(|| ask(id, &request))
}

/// Makes all messages take equally long, so that statements arrive in the order of their sending.
fn fix_latency(world: &World) -> Option<Input> {
    let latency = Latency::Fixed(world.protocol().latency);
    (world.network().settings(C1, DB).latency != latency)
        .then_some(Input::Link(LinkTo::All, LinkChange::Latency(latency)))
}

fn pause_c1(world: &World) -> Option<Input> {
    is_awake(world, C1).then(|| Input::node(C1, NodeFault::Pause))
}

fn resume_c1(world: &World) -> Option<Input> {
    matches!(world.slot(C1)?.power, Power::Paused(_)).then(|| Input::node(C1, NodeFault::Resume))
}

/// How many versions a client's open transaction has read.
fn reads(world: &World, id: NodeId) -> usize {
    transaction(world, id).map_or(0, |it| it.reads.len())
}

fn reply(world: &World, id: NodeId) -> Option<Answer> {
    client(world, id)?.last_reply.map(|(_, reply)| reply)
}

/// Whether C2 begins a request while C1 is stopped within a transaction.
fn overtakes(world: &World, step: Step) -> bool {
    !is_awake(world, C1)
        && reads(world, C1) > 0
        && step.iter().any(|it| matches!(it.what, What::Invoked { node: C2, .. }))
}

/// Whether C1 runs, in a transaction that began before the last commit.
fn was_overtaken(world: &World, _: Step) -> bool {
    is_awake(world, C1) && transaction(world, C1).is_some_and(|it| it.snapshot < stored(world).stamp)
}

fn yes_if_c2_waits(world: &World, _: Step) -> Option<usize> {
    (!blockers(world, C2).is_empty()).then_some(YES)
}

const OTHER: Text = Text::new("something else, or still waiting", "其他结果，或仍在等待");
const BALANCES: &[Text] = &[Text::new("60", "60"), Text::new("70", "70"), Text::new("80", "80"), OTHER];
const OTHER_BALANCE: usize = 3;

/// The index in [`BALANCES`] of x's balance, once no request is left.
fn final_balance(world: &World, _: Step) -> Option<usize> {
    is_settled(world).then(|| [60, 70, 80].iter().position(|it| *it == balance(world, X)).unwrap_or(OTHER_BALANCE))
}

/// What a sentence points at when the learner's own faults have left it without its usual subject.
fn database_pin(seen: &Seen<'_, Isolation>) -> Option<Subject> {
    seen.node(DB)
}
