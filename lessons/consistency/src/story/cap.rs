//! The story of the CAP theorem: a replica that is cut off must choose between an outdated answer and none.
//!
//! The network splits, with client C1 and replica R1 on one side, and C2 and R2 on the other. C1 writes x. C2 finds x
//! empty, and writes y. The copies merge once the network heals.
//!
//! `Card::new` takes the id of the card's text, and the condition at which the run stops to show it. `act` gives the
//! inputs that lead there, and `pins` picks what the text points at from `seen`, a view of the run.
//! `LINEARIZABLE` and `CAUSAL` are the lamps of those two models. A client's fact "last" shows its latest request.

use super::{
    CAUSAL, Card, LINEARIZABLE, Requests, Script, c1, c2, describe_read, finds_nothing, is_done, next_request,
    read_question, reads_x_at_r2, replica_values,
};
use crate::ConsistencyLesson as This;
use crate::protocol::Request::{Read, Write};
use crate::protocol::{Level, Store};
use crate::setup::NONE as NO_SESSION_GUARANTEES;
use crate::store::{R1, R2, Step, X, Y, copies_agree, is_idle, requests};
use engine::sim::{Input, Micros, World};
use kit::scene::Subject;
use kit::session::{Lesson, Params, Prediction};
use kit::{NO, Question, YES, everybody_runs, given, no_or_yes, track};

pub const SCRIPT: Script = Script::new(
    "cap",
    track!("The price: CAP", "代价：CAP", [NO_SESSION_GUARANTEES; "mode" = "causal"]),
    CARDS,
    questions,
)
.chosen_if(|params| This::protocol(params).level > Level::Eventual);

// The clients' numbers.
const C1: u16 = 1;
const C2: u16 = 2;

/// The story's requests, in order. A write's value is `None` because the client chooses it.
const REQUESTS: &Requests = &[(C1, Write(X, None)), (C2, Read(X)), (C2, Write(Y, None))];

// Each request's position in `REQUESTS`, from one. `requests(world)` counts the requests begun, so it equals the
// position of the latest.
const WRITE_X: u64 = 1;
const READ_X: u64 = 2;
const WRITE_Y: u64 = 3;

const CARDS: &[Card] = &[
    Card::new("sites", everybody_runs)
        .pins(|seen| vec![seen.nodes(&[R1, R2]), seen.fact(c1(seen), "token"), seen.fact(R1, "vector")]),
    Card::new("split", |world, _| is_split(world))
        .act(split)
        .pins(|seen| vec![seen.once_card_reached(Subject::Link(R1, R2)), seen.node(c2(seen))]),
    Card::new("ahead", |world, _| is_done(world, WRITE_X))
        .act(|world| next_request(world, &REQUESTS[..WRITE_X as usize]))
        .pins(|seen| vec![seen.fact(c1(seen), "last"), seen.fact(R2, "values")]),
    Card::new("choice", |world, _| requests(world) == READ_X)
        .act(|world| next_request(world, &REQUESTS[..READ_X as usize]))
        .pins(|seen| vec![seen.fact(c2(seen), "last"), seen.node(R2), seen.once_card_reached(LINEARIZABLE)]),
    Card::new("available", |world, step| finds_nothing(world, step, READ_X))
        .pins(|seen| {
            vec![seen.fact(c2(seen), "last"), seen.once_card_reached(LINEARIZABLE), seen.once_card_reached(CAUSAL)]
        })
        // The replay shows the other choice: a linearizable store leaves this read unanswered.
        .offer_replay(given!["mode" = "linearizable"], |world, lang| describe_read(world, C2, lang))
        .compare_outcomes_after(Micros::from_ms(300)),
    Card::new("diverged", |world, _| is_done(world, WRITE_Y))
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
    let apart = [R2, world.protocol().client(C2)];
    let rest = world.ids().filter(|id| !apart.contains(id));
    Some(Input::Partition(vec![rest.collect(), apart.into()]))
}

/// The reader predicts what C2 reads during the split, and whether the copies merge afterwards.
fn questions(_: &Params) -> Vec<Prediction<Store>> {
    vec![
        read_question("cut-off", |world, step| is_split(world) && reads_x_at_r2(world, step, C2)),
        Question::<Store>::new("merge")
            .asked_when(is_healed_but_not_merged)
            .options(no_or_yes)
            .answer(|world, _| copies_agree(world).then_some(YES))
            .within(Micros::from_s(10))
            .otherwise(NO),
    ]
}

fn is_healed_but_not_merged(world: &World<Store>, _: Step) -> bool {
    requests(world) == WRITE_Y && is_idle(world) && !is_split(world) && !copies_agree(world)
}
