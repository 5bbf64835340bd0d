//! A client's token gives it four guarantees, whichever replica it moves to.
//!
//! The token records which writes the client has made or seen. Copies between R1 and R2 are slow. Four times, a client
//! moves to the replica that is behind, which makes its next request wait.

use super::{
    CAUSAL, Card, LINEARIZABLE, Requests, Script, c1, c2, describe_read, next_request, read_question, reads_x_at_r2,
    replica_values, with_slow_copies,
};
use crate::ConsistencyLesson as This;
use crate::protocol::Request::{Move, Read, Write};
use crate::protocol::{Note, Store};
use crate::setup::ALL;
use crate::store::{R1, R2, Step, X, Y, copies_agree, is_idle, replica_of, requests, stored};
use engine::protocols::register::Command;
use engine::sim::{Micros, World};
use kit::session::{Lesson, Params, Prediction};
use kit::{NO, Question, YES, everybody_runs, find_in_notes, given, no_or_yes, noted, on_note, track};

pub const SCRIPT: Script =
    Script::new("sessions", track!("Session guarantees", "会话保证", [ALL; "mode" = "eventual"]), CARDS, questions)
        .chosen_if(|params| This::protocol(params).guarantees.contains(&true));

/// Each request has the number of its client. A write has no value, since the client chooses it.
#[rustfmt::skip]
const REQUESTS: &Requests = &[
    (1, Write(X, None)), (1, Move(R2)), (1, Read(X)),
    (1, Write(Y, None)), (2, Read(Y)), (2, Move(R1)), (2, Read(Y)),
    (1, Write(X, None)), (1, Move(R1)), (1, Write(Y, None)),
    (2, Read(Y)), (2, Move(R2)), (2, Write(X, None)),
];

// Each row of `REQUESTS` shows one guarantee. These count the requests up to the end of each row.
const OWN_WRITES: usize = 3;
const MONOTONIC_READS: usize = 7;
const MONOTONIC_WRITES: usize = 10;
const FOLLOW_READS: usize = 13;

const CARDS: &[Card] = &[
    Card::new("token", everybody_runs)
        .pins(|seen| vec![seen.fact(R1, "vector"), seen.fact(c1(seen), "token"), seen.once_card_reached(LINEARIZABLE)]),
    Card::new("own-writes", |world, step| must_wait(world, step, OWN_WRITES))
        .act(|world| with_slow_copies(world, &REQUESTS[..OWN_WRITES]))
        .pins(|seen| vec![seen.fact(c1(seen), "token"), seen.fact(R2, "vector"), seen.between(c1(seen), R2)]),
    Card::new("caught-up", on_note!(Note::Applied(_)))
        .pins(|seen| vec![seen.fact(R2, "vector"), seen.between(R2, c1(seen))])
        .offer_replay(given!["own_writes" = "off"], |world, lang| describe_read(world, 1, lang))
        .compare_outcomes_after(Micros::from_ms(100)),
    Card::new("monotonic-reads", |world, step| must_wait(world, step, MONOTONIC_READS))
        .act(|world| next_request(world, &REQUESTS[..MONOTONIC_READS]))
        .pins(|seen| vec![seen.fact(c2(seen), "token"), seen.fact(R1, "values"), seen.between(c2(seen), R1)]),
    Card::new("monotonic-writes", |world, step| must_wait(world, step, MONOTONIC_WRITES))
        .act(|world| next_request(world, &REQUESTS[..MONOTONIC_WRITES]))
        .pins(|seen| vec![seen.fact(c1(seen), "last"), seen.fact(R1, "values"), seen.between(c1(seen), R1)]),
    Card::new("follow-reads", |world, step| must_wait(world, step, FOLLOW_READS))
        .act(|world| next_request(world, REQUESTS))
        .pins(|seen| vec![seen.fact(c2(seen), "last"), seen.fact(R2, "values"), seen.between(c2(seen), R2)]),
    Card::new("all-four", |world, _| is_idle(world) && copies_agree(world))
        .pins(|seen| vec![replica_values(seen), seen.once_card_reached(CAUSAL), seen.once_card_reached(LINEARIZABLE)]),
];

/// Whether a replica makes request number `count` wait in this step.
fn must_wait(world: &World<Store>, step: Step, count: usize) -> bool {
    requests(world) == count as u64 && noted(step, |_, note| matches!(note, Note::Waits(..)))
}

fn questions(_: &Params) -> Vec<Prediction<Store>> {
    vec![
        read_question("with-token", |world, step| reads_x_at_r2(world, step, 1)),
        Question::<Store>::new("at-once")
            .asked_when(writes_after_a_move)
            .options(no_or_yes)
            .answer(is_accepted_at_once)
            .within(Micros::from_s(5))
            .otherwise(NO),
    ]
}

/// Whether C1 begins a write at R1, which lacks a write of R2.
fn writes_after_a_move(world: &World<Store>, step: Step) -> bool {
    let (client, writes_from_r2) = (world.protocol().client(1), |id| stored(world, id).vector[R2.index()]);
    noted(step, |id, note| id == client && matches!(note, Note::Began(Command::Put { .. })))
        && replica_of(world, client) == R1
        && writes_from_r2(R1) < writes_from_r2(R2)
}

fn is_accepted_at_once(_: &World<Store>, step: Step) -> Option<usize> {
    find_in_notes(step, |_, note| match note {
        Note::Waits(..) => Some(NO),
        Note::Accepted(..) => Some(YES),
        _ => None,
    })
}
