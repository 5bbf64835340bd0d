//! A third phase lets the banks finish without the coordinator, but a partition makes them disagree.

use super::{
    Card, MONEY, Script, bank_facts, crash_in, final_outcome, from_coordinator, last_bank, log, money_lost,
    of_banks_in, orphaned, outcomes, progress, share,
};
use crate::TransactionsLesson as This;
use crate::books::{Record, World, coordinator, locks};
use crate::properties::both;
use crate::protocol::{Body, Note, Phase, State, Transactions};
use engine::sim::{Input, Micros};
use kit::scene::Subject;
use kit::session::{Params, Prediction, Seen};
use kit::{Question, everybody_runs, given, inputs, on_note, restart_somebody, track};

pub const SCRIPT: Script =
    Script::new("3pc", track!("Three-phase commit", "三阶段提交", ["mode" = "3pc"]), CARDS, questions);

const CARDS: &[Card] = &[
    Card::new("three", everybody_runs).pins(|seen| vec![Some(progress(seen)), Some(MONEY)]),
    Card::new("pre-commit", on_note!(Note::Wrote(_, State::PreCommitted)))
        .act(share)
        .pins(|seen| vec![seen.once_card_reached(progress(seen)), pre_commits(seen), bank_facts(seen, "log")]),
    Card::new("orphans", orphaned)
        .act(|world| crash_in(world, Phase::PreCommitting))
        .pins(|seen| vec![seen.node(coordinator(seen.world)), pre_commits(seen), bank_facts(seen, "lock")]),
    Card::new("take-over", on_note!(Note::TookOver(_))).pins(|seen| {
        vec![
            seen.noted(|note| matches!(note, Note::TookOver(_))).map(Subject::node),
            to_last(seen, Body::Poll).or_else(|| among_banks(seen, Body::Poll)),
            bank_facts(seen, "log"),
        ]
    }),
    Card::new("finish", |world, _| locks(world) == 0).pins(|seen| {
        vec![among_banks(seen, Body::Commit), bank_facts(seen, "lock"), seen.node(coordinator(seen.world))]
    }),
    Card::new("return", on_note!(Note::Ended(_)))
        .act(restart_somebody::<This>)
        .pins(|seen| vec![from_coordinator(seen, |body| body == Body::Help), seen.once_card_reached(log(seen))]),
    Card::new("partition", partitioned).act(cut_off_last).pins(|seen| {
        vec![
            to_last(seen, Body::PreCommit).and_then(|it| seen.once_card_reached(it)),
            seen.fact(last_bank(seen.world), "log"),
        ]
    }),
    Card::new("split", |world, records| both(world, records).is_some())
        .pins(|seen| {
            vec![
                of_banks_in(seen, State::Committed, "log"),
                of_banks_in(seen, State::Aborted, "log"),
                seen.once_card_reached(MONEY),
            ]
        })
        .offer_replay(given!["mode" = "2pc"], money_lost)
        .compare_outcomes_after(Micros::from_ms(500)),
];

fn pre_commits(seen: &Seen<'_, Transactions>) -> Option<Subject> {
    from_coordinator(seen, |body| body == Body::PreCommit)
}

fn among_banks(seen: &Seen<'_, Transactions>, body: Body) -> Option<Subject> {
    let coordinator = coordinator(seen.world);
    seen.messages(|it| it.from < coordinator && it.to < coordinator && it.payload.body == body)
}

fn to_last(seen: &Seen<'_, Transactions>, body: Body) -> Option<Subject> {
    seen.message(|it| it.to == last_bank(seen.world) && it.payload.body == body)
}

/// Starts a transfer, and isolates the last bank before its pre-commit arrives.
fn cut_off_last(world: &World) -> Option<Input> {
    let last = last_bank(world);
    let mut flights = world.in_flight().values();
    if flights.any(|flight| flight.to == last && flight.payload.body == Body::PreCommit) {
        let others = world.ids().filter(|id| *id != last).collect();
        return Some(Input::Partition(vec![others, vec![last]]));
    }
    share(world)
}

fn partitioned(world: &World, records: &[Record]) -> bool {
    inputs(records).any(|input| matches!(input, Input::Partition(_))) && locks(world) > 0
}

fn questions(_: &Params) -> Vec<Prediction<Transactions>> {
    vec![
        Question::<Transactions>::new("survivors")
            .asked_when(orphaned)
            .options(outcomes)
            .answer(final_outcome)
            .within(Micros::from_s(5))
            .otherwise(2),
        Question::<Transactions>::new("which-side")
            .asked_when(partitioned)
            .options(outcomes)
            .answer(final_outcome)
            .within(Micros::from_s(5))
            .otherwise(2),
    ]
}
