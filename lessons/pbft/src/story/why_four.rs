//! The story of why one liar takes four replicas. With three, a quorum of two lets the liar split the honest replicas,
//! and a quorum of three lets it stop them by staying silent.

use super::{Card, NEITHER, REQUESTS, Script, honest_replicas, make_r1_lie, option_for, send};
use crate::PbftLesson as This;
use crate::protocol::lies::{SILENT, VOTES_FOR_BOTH};
use crate::protocol::{Message, Note, Pbft};
use crate::replicas::{R1, R2, R3, executed, executions, replica};
use engine::sim::{Micros, NodeId, World};
use kit::scene::Subject;
use kit::session::{Params, Prediction, Seen};
use kit::{Question, everybody_runs, given, on_note, track};

pub const SCRIPT: Script =
    Script::new("four", track!("Why four?", "为什么要四个？", ["story" = "four", "nodes" = 3]), CARDS, questions)
        .fallback_pin(honest_replicas);

const CARDS: &[Card] = &[
    Card::new("three", everybody_runs).pins(|seen| vec![seen.fact(R1, "trust"), seen.facts(&[R2, R3], "quorum")]),
    Card::new("faces", on_note!(Note::ProposedBoth))
        .act(|world| make_r1_lie(world, VOTES_FOR_BOTH).or_else(|| send(world)))
        .pins(|seen| vec![proposal(seen, R2), proposal(seen, R3)]),
    Card::new("convinced", |world, _| [R2, R3].into_iter().all(|id| replica(world, id).is_prepared()))
        .pins(|seen| vec![seen.fact(R2, "quorum"), seen.fact(R3, "quorum")]),
    Card::new("split", |world, _| executed(world, R2).and(executed(world, R3)).is_some())
        .pins(|seen| {
            let commits = seen.messages(|it| it.from == R1 && matches!(it.payload, Message::Commit { .. }));
            vec![
                commits.or(seen.fact(R1, "votes")),
                seen.facts(&[R2, R3], "request"),
                seen.facts(&[R1, R2, R3], "quorum"),
            ]
        })
        .offer_replay(given!["nodes" = 4], executions)
        .compare_outcomes_after(Micros::from_s(4)),
    Card::new("silence", |world, _| make_r1_lie(world, SILENT).is_none())
        .act(|world| make_r1_lie(world, SILENT))
        .pins(|seen| vec![seen.facts(&[R2, R3], "votes"), seen.fact(R1, "votes")])
        .offer_replay(given!["all" = "on"], executions)
        .compare_outcomes_after(Micros::from_s(6)),
];

fn proposal(seen: &Seen<'_, Pbft>, to: NodeId) -> Option<Subject> {
    seen.message(|it| it.to == to && matches!(it.payload, Message::Propose { .. }))
}

fn questions(_: &Params) -> Vec<Prediction<Pbft>> {
    vec![
        Question::<Pbft>::new("third")
            .asked_when(on_note!(Note::ProposedBoth))
            .options(|_| REQUESTS.to_vec())
            .answer(|world, _| execution(world, R3))
            .within(Micros::from_s(5))
            .otherwise(NEITHER),
        Question::<Pbft>::new("second")
            .asked_when(|world, _| replica(world, R2).is_prepared())
            .options(|_| REQUESTS.to_vec())
            .answer(|world, _| execution(world, R2))
            .within(Micros::from_s(5))
            .otherwise(NEITHER),
    ]
}

fn execution(world: &World<Pbft>, id: NodeId) -> Option<usize> {
    executed(world, id).map(option_for)
}
