//! The in-sync set shrinks until records are refused, and a broker outside it may not lead.

use super::{
    Card, Script, ack, appends, cells, controller, controller_fact, has_started, in_sync_set, is_confirmed,
    producer_fact, producers_tally, restart, send, yes_if_confirmed,
};
use crate::MessageLogLesson as This;
use crate::cluster::{B1, B2, B3, Step, World, disk, leads, view};
use crate::protocol::{Message, MessageLog, Note};
use engine::sim::Micros;
use kit::session::{Params, Prediction};
use kit::{NO, Question, YES, crash, given, is_down, no_or_yes, on_note, restarted, track};

pub const SCRIPT: Script = Script::new(
    "in-sync",
    track!("Who is “all”?", "“全部”指谁？", ["story" = "in-sync", "brokers" = 3, "consumers" = 1, "min_insync" = 2]),
    CARDS,
    questions,
)
.fallback_pin(controller);

const CARDS: &[Card] = &[
    Card::new("all", has_started).pins(|seen| vec![in_sync_set(seen), controller(seen)]),
    Card::new("stalled", |world, _| !disk(world, B2).log.is_empty())
        .act(|world| crash(world, B3).or_else(|| send(world, 1)))
        .pins(|seen| vec![seen.node(B3), in_sync_set(seen), producer_fact(seen, "waiting")]),
    Card::new("shrunk", |world, _| is_confirmed(world, 1))
        .fast_forward()
        .pins(|seen| vec![in_sync_set(seen), ack(seen)]),
    Card::new("alone", |world, _| disk(world, B1).view.in_sync.count() == 1)
        .act(|world| crash(world, B2))
        .fast_forward()
        .pins(|seen| vec![seen.node(B2), in_sync_set(seen)]),
    Card::new("refused", on_note!(Note::Refused))
        .act(|world| send(world, 2))
        .pins(|seen| vec![seen.carrying(|it| matches!(it, Message::TooFew)), producer_fact(seen, "waiting")]),
    Card::new("leaderless", |world, _| view(world).leader.is_none())
        .act(|world| crash(world, B1))
        .fast_forward()
        .pins(|seen| vec![seen.node(B1), controller_fact(seen, "leader")]),
    Card::new("outsider", |world, _| disk(world, B3).view.version == view(world).version)
        .act(|world| restart(world, B3))
        .pins(|seen| vec![seen.node(B3), in_sync_set(seen), controller_fact(seen, "leader")]),
    Card::new("resumed", |world, _| is_confirmed(world, 2))
        .act(|world| restart(world, B1))
        .fast_forward()
        .pins(|seen| vec![seen.node(B1), in_sync_set(seen), cells(seen, &[B1, B3], 2)])
        .offer_replay(given!["variant" = "unclean"], producers_tally)
        .compare_outcomes_after(Micros::from_s(1)),
];

fn questions(_: &Params) -> Vec<Prediction<MessageLog>> {
    let is_b3_back = |world: &World, step: Step| restarted(world, step) && is_down(world, B1) && !is_down(world, B3);
    vec![
        Question::<MessageLog>::new("without-b3")
            .asked_when(|world, step| appends(step) && is_down(world, B3))
            .options(no_or_yes)
            .answer(yes_if_confirmed)
            .within(Micros::from_s(3))
            .otherwise(NO),
        Question::<MessageLog>::new("b3-leads")
            .asked_when(is_b3_back)
            .options(no_or_yes)
            .answer(|world, _| leads(world, B3).then_some(YES))
            .within(Micros::from_s(3))
            .otherwise(NO),
    ]
}
