//! Money moves in the middle of an audit, and an old version gives the right total.

use super::{
    Card, OTHER, Script, database_pin, overtakes, pause_c1, reads, reply, resume_c1, start, was_overtaken,
    yes_if_c2_waits,
};
use crate::IsolationLesson as This;
use crate::bank::{C1, C2, Step, World, client};
use crate::properties::READ_SKEW_LAMP;
use crate::protocol::Key::{X, Y};
use crate::protocol::{Answer, DB, Isolation, Request};
use engine::i18n::{Lang, Text, say};
use engine::sim::Micros;
use kit::scene::Subject;
use kit::session::{Params, Prediction};
use kit::{NO, Question, answers, everybody_runs, given, no_or_yes, track};

pub const SCRIPT: Script = Script::new(
    "read-skew",
    track!("An audit", "一次对账", ["story" = "read-skew", "level" = "snapshot", "idle_ms" = 2000]),
    CARDS,
    questions,
)
.fallback_pin(database_pin);

const CARDS: &[Card] = &[
    Card::new("total", everybody_runs).pins(|seen| vec![seen.node(DB), seen.node(C1), seen.node(C2)]),
    Card::new("first-half", |world, _| reads(world, C1) > 0)
        .act(|world| start(world, C1, Request::Audit))
        .pins(|seen| vec![seen.fact(C1, "state"), seen.fact(DB, "y")]),
    Card::new("moving", |world, _| reads(world, C2) == 2)
        .act(|world| pause_c1(world).or_else(|| start(world, C2, Request::Move { amount: 20, from: Y, to: X })))
        .pins(|seen| vec![seen.node(C1), seen.fact(C2, "state"), seen.fact(DB, "y")]),
    Card::new("moved", |world, _| reply(world, C2).is_some())
        .pins(|seen| vec![seen.fact(C2, "state"), seen.fact(DB, "y")]),
    Card::new("old-version", |world, _| reads(world, C1) == 2)
        .act(resume_c1)
        .pins(|seen| vec![seen.between(C1, DB), seen.fact(DB, "y"), seen.fact(C1, "state")]),
    Card::new("sum", |world, _| reply(world, C1).is_some())
        .pins(|seen| vec![seen.fact(C1, "state"), seen.once_card_reached(Subject::Lamp(READ_SKEW_LAMP))])
        .offer_replay(given!["level" = "read-committed"], audit_words),
];

fn audit_words(world: &World, lang: Lang) -> String {
    match reply(world, C1) {
        Some(Answer::Value(sum)) => say!(lang, "the audit finds {sum}", "对账结果是 {sum}"),
        _ => say!(lang, "the audit has no result", "对账没有结果"),
    }
}

const SUMS: &[Text] = &[Text::new("80", "80"), Text::new("100", "100"), Text::new("120", "120"), OTHER];
const OTHER_SUM: usize = 3;

fn questions(_: &Params) -> Vec<Prediction<Isolation>> {
    let audit_was_overtaken = |world: &World, step: Step| {
        let request = client(world, C1).and_then(|it| it.requests.first());
        matches!(request, Some((_, Request::Audit))) && was_overtaken(world, step)
    };
    let sum = |_: &World, step: Step| {
        let (.., answer) = answers(step).find(|(id, ..)| *id == C1)?;
        Some([80, 100, 120].iter().position(|sum| answer == Some(&Answer::Value(*sum))).unwrap_or(OTHER_SUM))
    };
    vec![
        Question::<Isolation>::new("move-waits")
            .asked_when(overtakes)
            .options(no_or_yes)
            .answer(yes_if_c2_waits)
            .within(Micros::from_s(3))
            .otherwise(NO),
        Question::<Isolation>::new("audit-sum")
            .asked_when(audit_was_overtaken)
            .options(|_| SUMS.to_vec())
            .answer(sum)
            .within(Micros::from_s(3))
            .otherwise(OTHER_SUM),
    ]
}
