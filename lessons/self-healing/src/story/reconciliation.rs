//! Controllers move hosts towards the desired state, and versions keep old plans from taking effect.
//!
//! The story creates an old plan twice. First it pauses a controller, whose late proposal the store rejects. Then it
//! cuts a cache off, moves replica x away from the first host, and restarts that host. The host now reads the stale
//! cache, but ignores its plan, which would run x a second time.

use super::{Card, Script, fault, request, sent_by};
use crate::SelfHealingLesson as This;
use crate::parts::{FIRST, REPLICA_X, SECOND, System, hosts, images, is_reconciled, store};
use crate::protocol::{CACHES, CONTROLLERS, Healing, Message, Note, Request, STORE};
use engine::i18n::{Lang, Text, say};
use engine::sim::{Input, Micros, NodeFault, NodeId};
use kit::scene::Subject;
use kit::session::{Params, Prediction, Seen};
use kit::{Question, find_in_notes, given, inputs, is_down, on_note, restarted, sent, track};

pub const SCRIPT: Script =
    Script::new("reconciliation", track!("Reconciliation", "调谐", ["mode" = "reconcile"]), CARDS, questions);

const CARDS: &[Card] = &[
    Card::new("wanted", |_, records| sent(records).any(|(_, message)| matches!(message, Message::Propose(_))))
        .pins(|seen| vec![wanted(), Some(running()), seen.carrying(|it| matches!(it, Message::Propose(_)))]),
    Card::new("running", |world, _| is_reconciled(world) && is_r2_paused(world))
        .act(|world| fault(world, R2, NodeFault::Pause))
        .pins(|seen| {
            vec![planned(seen).or(seen.fact(STORE, "plan")), seen.once_card_reached(running()), seen.node(R2)]
        }),
    Card::new("scaled", |world, _| store(world).wanted.replicas == 1 && is_reconciled(world))
        .act(|world| request(world, store(world).wanted.replicas != 1, STORE, Request::Scale(1)))
        .pins(|seen| vec![wanted(), planned(seen), stops(seen, SECOND)]),
    Card::new("conflict", on_note!(Note::Rejected(R2))).act(|world| fault(world, R2, NodeFault::Resume)).pins(|seen| {
        let rejection = seen.message(|it| it.to == R2 && matches!(it.payload, Message::Conflict));
        vec![stale_proposal(seen), seen.fact(STORE, "plan"), rejection]
    }),
    Card::new("frozen", |world, _| is_cache_cut_off(world)).act(freeze).pins(|seen| {
        vec![
            Some(Subject::Nodes(CACHES.to_vec())),
            seen.once_card_reached(Subject::Link(STORE, STALE_CACHE)),
            seen.fact(STALE_CACHE, "plan"),
        ]
    }),
    Card::new("stopping", |world, _| images(world, REPLICA_X).next().is_none())
        .act(|world| request(world, store(world).wanted.image != 2, STORE, Request::Image(2)))
        .pins(|seen| vec![wanted(), seen.fact(STORE, "plan"), stops(seen, FIRST)]),
    Card::new("moved", |world, _| is_reconciled(world))
        .pins(|seen| vec![planned(seen), x_runs(seen), seen.fact(STALE_CACHE, "plan")]),
    Card::new("crashed", |world, _| is_down(world, FIRST))
        .act(|world| fault(world, FIRST, NodeFault::Crash))
        .pins(|seen| vec![seen.node(FIRST), seen.fact(FIRST, "plan"), seen.fact(STALE_CACHE, "plan")]),
    Card::new("waits", on_note!(Note::Ignored(_)))
        .act(|world| fault(world, FIRST, NodeFault::Restart))
        .pins(|seen| vec![seen.between(STALE_CACHE, FIRST), seen.fact(FIRST, "plan"), x_runs(seen)])
        .offer_replay(given!["variant" = "older-version"], copies_of_x),
];

/// The second controller, which the story pauses so that its plan becomes outdated.
const R2: NodeId = CONTROLLERS[1];
/// The cache that the story cuts off from the store.
const STALE_CACHE: NodeId = CACHES[1];

fn wanted() -> Option<Subject> {
    Some(Subject::fact(STORE, "wanted"))
}

fn running() -> Subject {
    let host_ids = (0..STORE.0).map(NodeId);
    Subject::Facts(host_ids.collect(), "runs")
}

/// The store's plan, once it has accepted one.
fn planned(seen: &Seen<'_, Healing>) -> Option<Subject> {
    seen.noted(|note| matches!(note, Note::Accepted(_))).map(|_| Subject::fact(STORE, "plan"))
}

fn x_runs(seen: &Seen<'_, Healing>) -> Option<Subject> {
    hosts(seen.world).find(|(_, host)| host.running[REPLICA_X].is_some()).and_then(|(id, _)| seen.fact(id, "runs"))
}

fn stops(seen: &Seen<'_, Healing>, host: NodeId) -> Option<Subject> {
    sent_by(seen, host, |it| matches!(it, Message::Stopped(..)))
}

fn stale_proposal(seen: &Seen<'_, Healing>) -> Option<Subject> {
    let now = store(seen.world);
    seen.message(|it| it.from == R2 && matches!(it.payload, Message::Propose(plan) if plan.version <= now.plan.version))
}

fn copies_of_x(world: &System, lang: Lang) -> String {
    let copies = images(world, REPLICA_X).count();
    say!(lang, "running copies of x: {copies}", "x 运行着 {copies} 份")
}

/// Cuts the second cache off from the store, so that it keeps serving an old plan. `None` once that is done.
fn freeze(world: &System) -> Option<Input> {
    (!is_cache_cut_off(world)).then_some(Input::Cut(STORE, STALE_CACHE))
}

fn is_cache_cut_off(world: &System) -> bool {
    world.network().cut(STORE, STALE_CACHE).is_some()
}

fn is_r2_paused(world: &System) -> bool {
    // Only a paused node can be resumed.
    world.check(&Input::node(R2, NodeFault::Resume)).is_ok()
}

// The options of "whose-plan".
const ACCEPTED: usize = 0;
const REJECTED: usize = 1;
const NO_PROPOSAL: usize = 2;
// The options of "old-plan".
const OBEYS: usize = 0;
const WAITS: usize = 1;

fn questions(_: &Params) -> Vec<Prediction<Healing>> {
    vec![
        Question::<Healing>::new("whose-plan")
            .asked_when(|_, records| inputs(records).any(|input| *input == Input::node(R2, NodeFault::Resume)))
            .options(|_| {
                vec![
                    Text::new("its plan is accepted", "它的计划被接受"),
                    Text::new("its plan is rejected", "它的计划被拒绝"),
                    Text::new("the store gets no plan from it", "存储收不到它的计划"),
                ]
            })
            .answer(|_, records| {
                find_in_notes(records, |_, note| match *note {
                    Note::Accepted(R2) => Some(ACCEPTED),
                    Note::Rejected(R2) => Some(REJECTED),
                    _ => None,
                })
            })
            .within(Micros::from_s(30))
            .otherwise(NO_PROPOSAL),
        Question::<Healing>::new("old-plan")
            .asked_when(|world, records| restarted(world, records) && records[0].node() == Some(FIRST))
            .options(|_| {
                vec![
                    Text::new("it obeys that plan", "执行那份计划"),
                    Text::new("it waits for a newer plan", "等待更新的计划"),
                ]
            })
            .answer(|world, _| {
                let (_, first_host) = hosts(world).next()?;
                first_host.obeyed.map(|_| OBEYS)
            })
            .within(Micros::from_s(5))
            .otherwise(WAITS),
    ]
}
