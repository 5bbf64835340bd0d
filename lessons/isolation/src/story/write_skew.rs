//! Two withdrawals check one total and change different accounts. Only locks on their reads keep them apart.

use super::{Card, OTHER, Script, database_pin, fix_latency, reads, reply, start};
use crate::IsolationLesson as This;
use crate::bank::{C1, C2, Step, World, is_settled, total};
use crate::properties::SERIALIZABLE_LAMP;
use crate::protocol::Key::{X, Y};
use crate::protocol::{Answer, DB, Isolation, Note, Request};
use engine::i18n::{Text, say};
use engine::sim::{Input, Micros};
use kit::scene::Subject;
use kit::session::{Params, Prediction};
use kit::{NO, Question, YES, everybody_runs, given, no_or_yes, noted, on_note, track};

pub const SCRIPT: Script = Script::new(
    "write-skew",
    track!("Two withdrawals", "两笔取款", ["story" = "write-skew", "level" = "serializable", "idle_ms" = 2000]),
    CARDS,
    questions,
)
.fallback_pin(database_pin);

const CARDS: &[Card] = &[
    Card::new("covered", everybody_runs).pins(|seen| vec![seen.fact(DB, "y"), seen.nodes(&[C1, C2]), seen.node(DB)]),
    Card::new("shared", both_have_read)
        .act(withdraw)
        .pins(|seen| vec![seen.facts(&[C1, C2], "state"), seen.fact(DB, "x")]),
    Card::new("waits", on_note!(Note::Blocked { .. }))
        .pins(|seen| vec![seen.between(C1, DB), seen.fact(DB, "x"), seen.fact(C1, "state")]),
    Card::new("deadlock", ends_deadlock)
        .pins(|seen| vec![seen.between(C2, DB), seen.between(DB, C2), seen.fact(C1, "state")]),
    Card::new("first", |world, _| reply(world, C1).is_some()).pins(|seen| vec![seen.fact(DB, "x"), seen.node(C2)]),
    Card::new("refused", |world, _| reply(world, C2).is_some())
        .pins(|seen| vec![seen.fact(C2, "state"), seen.once_card_reached(Subject::Lamp(SERIALIZABLE_LAMP))])
        .offer_replay(given!["level" = "snapshot"], |world, lang| {
            say!(lang, "the total is {}", "合计是 {}", total(world))
        }),
];

fn withdraw(world: &World) -> Option<Input> {
    fix_latency(world)
        .or_else(|| start(world, C1, Request::Withdraw(X, 90)))
        .or_else(|| start(world, C2, Request::Withdraw(Y, 90)))
}

fn both_have_read(world: &World, _: Step) -> bool {
    reads(world, C1) >= 2 && reads(world, C2) >= 2
}

fn ends_deadlock(_: &World, step: Step) -> bool {
    noted(step, |_, note| matches!(note, Note::Answered { answer: Answer::Deadlock, .. }))
}

/// The index of each of the first three options is its number of successful withdrawals.
const COUNTS: &[Text] = &[Text::new("neither", "都不会"), Text::new("one", "一笔"), Text::new("both", "两笔"), OTHER];
const OTHER_COUNT: usize = 3;

fn questions(_: &Params) -> Vec<Prediction<Isolation>> {
    let successes = |world: &World, _: Step| {
        is_settled(world).then(|| [C1, C2].into_iter().filter(|id| reply(world, *id) == Some(Answer::Ok)).count())
    };
    let aborts = |world: &World, step: Step| ends_deadlock(world, step).then_some(YES);
    vec![
        Question::<Isolation>::new("withdrawals")
            .asked_when(both_have_read)
            .options(|_| COUNTS.to_vec())
            .answer(successes)
            .within(Micros::from_s(3))
            .otherwise(OTHER_COUNT),
        Question::<Isolation>::new("cycle")
            .asked_when(on_note!(Note::Blocked { client: C1, .. }))
            .options(no_or_yes)
            .answer(aborts)
            .within(Micros::from_s(3))
            .otherwise(NO),
    ]
}
