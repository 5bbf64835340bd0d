//! The story of why PBFT has a commit phase. Nobody lies, but only R3 becomes prepared for A, and the next view chooses
//! B. Had R3 executed as soon as it was prepared, the replicas would disagree.

use super::{
    BOTH_OR_NEITHER, Card, NEITHER, PROPOSALS, REQUESTS, Script, has_changed_view, honest_replicas, next_proposal,
    option_for, send,
};
use crate::PbftLesson as This;
use crate::protocol::{Message, Note, Pbft};
use crate::replicas::{R1, R2, R3, R4, Step, executed, executions, replica};
use engine::sim::{Input, Micros, NodeId, World};
use kit::scene::Subject;
use kit::session::{Params, Prediction};
use kit::{Question, everybody_runs, given, on_note, track};

pub const SCRIPT: Script =
    Script::new("commit", track!("Why commit?", "为什么要提交？", ["story" = "commit", "nodes" = 4]), CARDS, questions)
        .fallback_pin(honest_replicas);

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
            let view_changes =
                seen.messages(|it| it.to == R2 && it.arrived && matches!(it.payload, Message::ViewChange { .. }));
            vec![view_changes, seen.fact(R2, "proof"), seen.fact(R2, "request")]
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

/// Repairs the link from R1 to R4, once the proposal on it has been lost.
fn heal_primary(world: &World<Pbft>) -> Option<Input> {
    world.network().cut(R1, R4).filter(|_| world.in_flight().is_empty()).map(|_| Input::Heal(R1, R4))
}

fn questions(_: &Params) -> Vec<Prediction<Pbft>> {
    vec![
        Question::<Pbft>::new("next")
            .asked_when(|world, _| replica(world, R3).is_prepared() && world.network().cut(R1, R4).is_none())
            .options(|_| PROPOSALS.to_vec())
            .answer(next_proposal)
            .within(Micros::from_s(5))
            .otherwise(BOTH_OR_NEITHER),
        Question::<Pbft>::new("lonely")
            .asked_when(on_note!(Note::Proposed(1.., _)))
            .options(|_| REQUESTS.to_vec())
            .answer(execution_of_r3)
            .within(Micros::from_s(5))
            .otherwise(NEITHER),
    ]
}

fn execution_of_r3(world: &World<Pbft>, _: Step) -> Option<usize> {
    executed(world, R3).map(option_for)
}
