//! Nobody lies, yet a request for which only one replica is prepared is dropped.

use super::{Card, REQUESTS, Script, has_changed_view, honest_ones, next_proposal, send};
use crate::PbftLesson as This;
use crate::protocol::{Message, Note, Pbft, Value};
use crate::replicas::{R1, R2, R3, R4, Step, executed, executions, replica};
use engine::sim::{Input, Micros, NodeId, World};
use kit::scene::Subject;
use kit::session::{Params, Prediction};
use kit::{Question, everybody_runs, given, on_note, track};

pub const SCRIPT: Script =
    Script::new("commit", track!("Why commit?", "为什么要提交？", ["story" = "commit", "nodes" = 4]), CARDS, questions)
        .fallback_pin(honest_ones);

const CARDS: &[Card] = &[
    Card::new("rounds", everybody_runs).pins(|seen| vec![seen.facts(&[R2, R3, R4], "votes"), seen.node(R1)]),
    Card::new("cuts", |world, _| cut(world).is_none()).act(cut).pins(|seen| {
        vec![
            seen.once_card_reached(Subject::Link(R3, R2)),
            seen.once_card_reached(Subject::Link(R1, R4)),
            seen.links(&[R2], &[R1, R4]),
        ]
    }),
    Card::new("alone", |world, _| replica(world, R3).is_prepared() && replica(world, R2).accepted.is_some())
        .act(send)
        .pins(|seen| vec![seen.fact(R3, "request"), seen.fact(R2, "votes"), seen.fact(R3, "votes")]),
    Card::new("dropped", |world, _| has_changed_view(world) || executed(world, R3).is_some()).act(heal_primary).pins(
        |seen| {
            let asks =
                seen.messages(|it| it.to == R2 && it.arrived && matches!(it.payload, Message::ViewChange { .. }));
            vec![asks, seen.fact(R2, "proof"), seen.fact(R2, "request")]
        },
    ),
    Card::new("same", |world, _| [R1, R2, R3, R4].into_iter().all(|id| executed(world, id).is_some()))
        .pins(|seen| vec![seen.facts(&[R1, R2, R4], "request"), seen.fact(R3, "request")])
        .offer_replay(given!["variant" = "no-commit"], executions),
];

/// Nobody hears R3, and R4 misses the proposal.
const CUTS: [(NodeId, NodeId); 4] = [(R3, R1), (R3, R2), (R3, R4), (R1, R4)];

fn cut(world: &World<Pbft>) -> Option<Input> {
    CUTS.into_iter().find(|(from, to)| world.network().cut(*from, *to).is_none()).map(|(from, to)| Input::Cut(from, to))
}

/// Once the proposal to R4 is lost.
fn heal_primary(world: &World<Pbft>) -> Option<Input> {
    world.network().cut(R1, R4).filter(|_| world.in_flight().is_empty()).map(|_| Input::Heal(R1, R4))
}

fn questions(_: &Params) -> Vec<Prediction<Pbft>> {
    vec![
        Question::<Pbft>::new("next")
            .asked_when(|world, _| replica(world, R3).is_prepared() && world.network().cut(R1, R4).is_none())
            .options(|_| REQUESTS.to_vec())
            .answer(next_proposal)
            .within(Micros::from_s(5))
            .otherwise(2),
        Question::<Pbft>::new("lonely")
            .asked_when(on_note!(Note::Proposed(1.., _)))
            .options(|_| REQUESTS.to_vec())
            .answer(execution_of_r3)
            .within(Micros::from_s(5))
            .otherwise(2),
    ]
}

fn execution_of_r3(world: &World<Pbft>, _: Step) -> Option<usize> {
    executed(world, R3).map(|value| usize::from(value == Value::B))
}
