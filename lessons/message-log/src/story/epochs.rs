//! A follower's watermark lags, so only the epochs can say which records to delete.
//!
//! The *watermark* is the offset up to which a broker knows its records to be replicated, and an *epoch* is one
//! leader's term. B2 crashes with record 1 beyond its watermark, and must keep it. B1 crashes with record 2 from its
//! old epoch, and must delete it. An act returns `None` once it is done, so a chain of `or_else` takes its steps in
//! turn.

use super::{
    Card, Script, ack, cells, controller, has_started, heal, is_confirmed, pause, producer_fact, producers_tally,
    restart, resume, send,
};
use crate::MessageLogLesson as This;
use crate::cluster::{B1, B2, B3, Step, World, copies, is_kept, view};
use crate::protocol::{Message, MessageLog, Node, Note};
use engine::sim::{Input, Micros};
use kit::session::{Params, Prediction};
use kit::{NO, Question, YES, crash, given, is_down, no_or_yes, noted, on_note, restarted, track};

pub const SCRIPT: Script = Script::new(
    "epochs",
    track!("What to cut", "该截掉什么", ["story" = "epochs", "brokers" = 3, "consumers" = 1, "min_insync" = 2]),
    CARDS,
    questions,
)
.fallback_pin(controller);

const CARDS: &[Card] = &[
    Card::new("watermarks", has_started)
        .pins(|seen| vec![seen.fact(B1, "watermark"), seen.facts(&[B2, B3], "watermark")]),
    Card::new("held", |world, _| leader_knows_of_b2_copy(world))
        .act(|world| pause(world, B3).or_else(|| send(world, 1)))
        .pins(|seen| vec![cells(seen, &[B2, B1], 1), seen.node(B3)]),
    Card::new("behind", |world, _| is_confirmed(world, 1) && copies(world, 1) == 3)
        .act(|world| crash(world, B2).or_else(|| resume(world, B3)))
        .pins(|seen| vec![cells(seen, &[B3], 1), ack(seen), seen.fact(B2, "watermark")]),
    Card::new("unconfirmed", |world, _| copies(world, 2) > 0)
        .act(|world| cut_b1_from_b3(world).or_else(|| send(world, 2)))
        .pins(|seen| vec![seen.links(&[B1], &[B3]), cells(seen, &[B1], 2), producer_fact(seen, "waiting")]),
    Card::new("restarted", is_b2_back)
        .act(|world| crash(world, B1).or_else(|| heal(world)).or_else(|| restart(world, B2)))
        .pins(|seen| vec![seen.node(B1), cells(seen, &[B2], 1)]),
    Card::new("new-epoch", |world, _| is_confirmed(world, 2))
        .fast_forward()
        .pins(|seen| vec![cells(seen, &[B2], 1), cells(seen, &[B2, B3], 2)]),
    Card::new("diverged", on_note!(Note::Truncated { .. })).act(|world| restart(world, B1)).pins(|seen| {
        vec![seen.node(B1), seen.carrying(|it| matches!(it, Message::Diverged { .. })), cells(seen, &[B1], 2)]
    }),
    Card::new("repaired", |world, _| view(world).in_sync.has(B1))
        .pins(|seen| vec![cells(seen, &[B1], 2), cells(seen, &[B2, B1, B3], 1)])
        .offer_replay(given!["variant" = "cut-to-watermark"], producers_tally)
        .compare_outcomes_after(Micros::from_ms(500)),
];

fn leader_knows_of_b2_copy(world: &World) -> bool {
    matches!(world.node(B1), Some(Node::Broker(Some(leader))) if leader.ends[B2.index()] > 0)
}

fn cut_b1_from_b3(world: &World) -> Option<Input> {
    world.network().cut(B1, B3).is_none().then_some(Input::Cut(B1, B3))
}

fn is_b2_back(world: &World, step: Step) -> bool {
    restarted(world, step) && is_down(world, B1) && !is_down(world, B2)
}

fn questions(_: &Params) -> Vec<Prediction<MessageLog>> {
    let survives = |world: &World, _: Step| (view(world).epoch > 1).then(|| if is_kept(world, 1) { YES } else { NO });
    let is_b1_back = |world: &World, step: Step| restarted(world, step) && !is_down(world, B1) && copies(world, 2) == 3;
    let cuts =
        |_: &World, step: Step| noted(step, |id, it| id == B1 && matches!(it, Note::Truncated { .. })).then_some(YES);
    vec![
        Question::<MessageLog>::new("survives")
            .asked_when(is_b2_back)
            .options(no_or_yes)
            .answer(survives)
            .within(Micros::from_s(3))
            .otherwise(NO),
        Question::<MessageLog>::new("same-record")
            .asked_when(is_b1_back)
            .options(no_or_yes)
            .answer(cuts)
            .within(Micros::from_s(3))
            .otherwise(NO),
    ]
}
