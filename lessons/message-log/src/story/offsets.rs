//! A record is delivered twice, after a crash and after a pause. Only the database can make it take effect once.
//!
//! The *reader* is the one consumer that may read. It is C1 in generation 1, C2 after C1's crash, and C1 again in
//! generation 3, while C2 is paused. `view` is the controller's state, with the offset that the reader has committed.

use super::{Card, Script, Seen, controller, controller_fact, has_started, pause, restart, resume, send};
use crate::MessageLogLesson as This;
use crate::cluster::{B1, Step, World, database, view};
use crate::protocol::{Message, MessageLog, Node, Note};
use crate::words::record;
use engine::i18n::{Lang, say};
use engine::sim::{Micros, NodeId};
use kit::scene::Subject;
use kit::session::{Params, Prediction};
use kit::{NO, Question, YES, crash, crashed, given, is_awake, is_down, no_or_yes, noted, on_note, track};

/// The nodes of a run with one broker.
const DB: NodeId = NodeId(2);
const C1: NodeId = NodeId(4);
const C2: NodeId = NodeId(5);

pub const SCRIPT: Script = Script::new(
    "offsets",
    track!(
        "Read twice, apply once",
        "读两次，应用一次",
        ["story" = "offsets", "brokers" = 1, "consumers" = 2, "min_insync" = 2]
    ),
    CARDS,
    questions,
)
.fallback_pin(controller);

const CARDS: &[Card] = &[
    Card::new("reader", has_started)
        .pins(|seen| vec![seen.facts(&[C1, C2], "state"), seen.node(DB), controller_fact(seen, "offset")]),
    Card::new("applied", on_note!(Note::Applied { .. }))
        .act(|world| send(world, 1))
        .pins(|seen| vec![apply(seen), seen.fact(DB, "offset"), controller_fact(seen, "offset")]),
    Card::new("takeover", |world, _| matches!(world.node(C2), Some(Node::Consumer(it)) if it.view.reader == Some(C2)))
        .act(|world| crash(world, C1))
        .fast_forward()
        .pins(|seen| vec![seen.node(C1), seen.fact(C2, "generation"), controller_fact(seen, "offset")]),
    Card::new("recognised", |_, step| c2_reaches_database(step))
        .pins(|seen| vec![seen.between(B1, C2), apply(seen), seen.fact(DB, "offset")]),
    Card::new("committed", |world, _| view(world).committed > 0)
        .pins(|seen| vec![seen.carrying(|it| matches!(it, Message::Commit { .. })), controller_fact(seen, "offset")]),
    Card::new("on-its-way", on_note!(Note::Delivered { number: 2, .. }))
        .act(|world| restart(world, C1).or_else(|| send(world, 2)))
        .pins(|seen| vec![seen.node(C1), seen.between(B1, C2)]),
    Card::new("replaced", |world, _| view(world).committed > 1)
        .act(|world| pause(world, C2))
        .fast_forward()
        .pins(|seen| vec![seen.node(C2), seen.fact(C1, "generation"), seen.fact(DB, "applied")]),
    Card::new("zombie", |_, step| c2_reaches_database(step))
        .act(|world| resume(world, C2))
        .pins(|seen| vec![apply(seen), controller_fact(seen, "reader"), seen.fact(DB, "offset")])
        .offer_replay(given!["variant" = "no-offset-check"], effects)
        .compare_outcomes_after(Micros::from_ms(100)),
];

fn apply(seen: &Seen) -> Option<Subject> {
    seen.carrying(|it| matches!(it, Message::Apply { .. }))
}

fn c2_reaches_database(step: Step) -> bool {
    noted(step, |_, note| matches!(note, Note::Applied { consumer: C2, .. } | Note::Recognised { consumer: C2, .. }))
}

fn effects(world: &World, lang: Lang) -> String {
    let applied = Vec::from_iter(database(world).applied.iter().copied().map(record)).join(" ");
    say!(lang, "applied: {applied}", "已应用：{applied}")
}

fn questions(_: &Params) -> Vec<Prediction<MessageLog>> {
    let hears_c2 = |_: &World, step: Step| c2_reaches_database(step).then_some(YES);
    let has_c1_crashed =
        |world: &World, step: Step| crashed(step) && is_down(world, C1) && database(world).applied == [1];
    let is_c2_back = |world: &World, _: Step| view(world).generation > 2 && is_awake(world, C2);
    vec![
        Question::<MessageLog>::new("again")
            .asked_when(has_c1_crashed)
            .options(no_or_yes)
            .answer(hears_c2)
            .within(Micros::from_s(3))
            .otherwise(NO),
        Question::<MessageLog>::new("woken")
            .asked_when(is_c2_back)
            .options(no_or_yes)
            .answer(hears_c2)
            .within(Micros::from_s(3))
            .otherwise(NO),
    ]
}
