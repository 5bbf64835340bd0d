//! A client crashes halfway through a move. Only a timeout frees its lock, and that must undo its write.

use super::{
    BALANCES, Card, OTHER, OTHER_BALANCE, Script, database_pin, final_balance, overtakes, reads, reply, start,
};
use crate::IsolationLesson as This;
use crate::bank::{C1, C2, Step, World};
use crate::protocol::Key::{X, Y};
use crate::protocol::{Answer, DB, Isolation, Note, Request};
use engine::i18n::{Lang, Text, say};
use engine::sim::Micros;
use kit::session::{Params, Prediction};
use kit::{Question, crash, everybody_runs, find_in_notes, given, on_note, track};

pub const SCRIPT: Script = Script::new(
    "orphan",
    track!("A dead client's lock", "崩溃客户端的锁", ["story" = "orphan", "level" = "snapshot", "idle_ms" = 2000]),
    CARDS,
    questions,
)
.fallback_pin(database_pin);

const CARDS: &[Card] = &[
    Card::new("halves", everybody_runs).pins(|seen| vec![seen.node(C1), seen.node(DB)]),
    Card::new("half", |world, _| reads(world, C1) > 0)
        .act(|world| start(world, C1, Request::Move { amount: 10, from: X, to: Y }))
        .pins(|seen| vec![seen.fact(C1, "state"), seen.fact(DB, "x")]),
    Card::new("readable", on_note!(Note::Answered { client: C2, .. }))
        .act(|world| crash(world, C1).or_else(|| start(world, C2, Request::Deposit(X, 20))))
        .pins(|seen| vec![seen.node(C1), seen.fact(DB, "x"), seen.fact(C2, "state")]),
    Card::new("blocked", on_note!(Note::Blocked { .. }))
        .pins(|seen| vec![seen.between(C2, DB), seen.fact(C2, "state"), seen.node(C1)]),
    Card::new("expired", on_note!(Note::Expired { .. }))
        .fast_forward()
        .pins(|seen| vec![seen.node(C1), seen.fact(DB, "x"), seen.fact(C2, "state")]),
    Card::new("undone", |world, _| reply(world, C2).is_some())
        .pins(|seen| vec![seen.fact(DB, "x"), seen.fact(DB, "y")])
        .offer_replay(given!["idle_ms" = 0], deposit_words)
        .compare_outcomes_after(Micros::from_s(1)),
];

fn deposit_words(world: &World, lang: Lang) -> String {
    match reply(world, C2) {
        Some(_) => say!(lang, "C2 has finished", "C2 已经完成"),
        None => say!(lang, "C2 has not finished", "C2 没有完成"),
    }
}

const VALUES: &[Text] = &[Text::new("40", "40"), Text::new("50", "50"), OTHER];
const OTHER_VALUE: usize = 2;

fn questions(_: &Params) -> Vec<Prediction<Isolation>> {
    vec![
        Question::<Isolation>::new("reads-what")
            .asked_when(overtakes)
            .options(|_| VALUES.to_vec())
            .answer(value_read)
            .within(Micros::from_s(1))
            .otherwise(OTHER_VALUE),
        Question::<Isolation>::new("freed")
            .asked_when(on_note!(Note::Blocked { client: C2, .. }))
            .options(|_| BALANCES.to_vec())
            .answer(final_balance)
            .within(Micros::from_s(5))
            .otherwise(OTHER_BALANCE),
    ]
}

fn value_read(_: &World, step: Step) -> Option<usize> {
    find_in_notes(step, |_, note| match note {
        Note::Answered { client: C2, answer, .. } => {
            Some([40, 50].iter().position(|it| *answer == Answer::Value(*it)).unwrap_or(OTHER_VALUE))
        }
        _ => None,
    })
}
