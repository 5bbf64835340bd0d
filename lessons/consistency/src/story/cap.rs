//! The network splits, and a replica that is cut off must choose between an old answer and none.
//!
//! C1 writes x at R1. Across the split, C2 finds x empty at R2, and writes y. The copies merge once the network heals.

use super::{
    CAUSAL, Card, LINEARIZABLE, Requests, Script, c1, c2, describe_read, finds_nothing, is_done, next_request,
    read_question, reads_x_at_r2, replica_values,
};
use crate::ConsistencyLesson as This;
use crate::protocol::Request::{Read, Write};
use crate::protocol::{Level, Store};
use crate::setup::NONE;
use crate::store::{R1, R2, Step, X, Y, copies_agree, is_idle, requests};
use engine::sim::{Input, Micros, World};
use kit::scene::Subject;
use kit::session::{Lesson, Params, Prediction};
use kit::{NO, Question, YES, everybody_runs, given, no_or_yes, track};

pub const SCRIPT: Script =
    Script::new("cap", track!("The price: CAP", "代价：CAP", [NONE; "mode" = "causal"]), CARDS, questions)
        .chosen_if(|params| This::protocol(params).level > Level::Eventual);

/// Each request has the number of its client, which chooses the value of a write. A card plays a prefix of them, and
/// the number in its condition is the length of that prefix.
const REQUESTS: &Requests = &[(1, Write(X, None)), (2, Read(X)), (2, Write(Y, None))];

const CARDS: &[Card] = &[
    Card::new("sites", everybody_runs)
        .pins(|seen| vec![seen.nodes(&[R1, R2]), seen.fact(c1(seen), "token"), seen.fact(R1, "vector")]),
    Card::new("split", |world, _| is_split(world))
        .act(split)
        .pins(|seen| vec![seen.once_card_reached(Subject::Link(R1, R2)), seen.node(c2(seen))]),
    Card::new("ahead", |world, _| is_done(world, 1))
        .act(|world| next_request(world, &REQUESTS[..1]))
        .pins(|seen| vec![seen.fact(c1(seen), "last"), seen.fact(R2, "values")]),
    Card::new("choice", |world, _| requests(world) == 2)
        .act(|world| next_request(world, &REQUESTS[..2]))
        .pins(|seen| vec![seen.fact(c2(seen), "last"), seen.node(R2), seen.once_card_reached(LINEARIZABLE)]),
    Card::new("available", |world, step| finds_nothing(world, step, 2))
        .pins(|seen| {
            vec![seen.fact(c2(seen), "last"), seen.once_card_reached(LINEARIZABLE), seen.once_card_reached(CAUSAL)]
        })
        .offer_replay(given!["mode" = "linearizable"], |world, lang| describe_read(world, 2, lang))
        .compare_outcomes_after(Micros::from_ms(300)),
    Card::new("diverged", |world, _| is_done(world, 3))
        .act(|world| next_request(world, REQUESTS))
        .pins(|seen| vec![seen.fact(c2(seen), "last"), replica_values(seen)]),
    Card::new("healed", |world, _| copies_agree(world))
        .act(|world| is_split(world).then_some(Input::HealAll))
        .pins(|seen| vec![replica_values(seen), seen.once_card_reached(CAUSAL)]),
];

fn is_split(world: &World<Store>) -> bool {
    world.network().cut(R1, R2).is_some()
}

/// Cuts R2 and its client off from the rest.
fn split(world: &World<Store>) -> Option<Input> {
    let apart = [R2, world.protocol().client(2)];
    let rest = world.ids().filter(|id| !apart.contains(id));
    Some(Input::Partition(vec![rest.collect(), apart.into()]))
}

fn questions(_: &Params) -> Vec<Prediction<Store>> {
    vec![
        read_question("cut-off", |world, step| is_split(world) && reads_x_at_r2(world, step, 2)),
        Question::<Store>::new("merge")
            .asked_when(has_healed)
            .options(no_or_yes)
            .answer(|world, _| copies_agree(world).then_some(YES))
            .within(Micros::from_s(10))
            .otherwise(NO),
    ]
}

fn has_healed(world: &World<Store>, _: Step) -> bool {
    requests(world) == 3 && is_idle(world) && !is_split(world) && !copies_agree(world)
}
