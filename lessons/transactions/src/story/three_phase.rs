//! The story of three-phase commit: the pre-commit lets the banks finish without the coordinator, but a partition makes
//! them disagree.

use super::{
    Card, MONEY, STAYS_IN_DOUBT, Script, coordinator_crashed_midway, crash_in, fact_of_banks_at_card, fact_of_banks_in,
    final_outcome, from_coordinator, last_bank, log, money_lost, outcomes, progress, start_transfer,
};
use crate::TransactionsLesson as This;
use crate::properties::banks_disagree;
use crate::protocol::{Body, Note, Phase, State, Transactions};
use crate::queries::{Record, World, coordinator, locks};
use engine::sim::{Input, Micros};
use kit::scene::Subject;
use kit::session::{Params, Prediction, Seen};
use kit::{Question, everybody_runs, given, inputs, on_note, restart_somebody, track};

pub const SCRIPT: Script =
    Script::new("3pc", track!("Three-phase commit", "三阶段提交", ["mode" = "3pc"]), CARDS, questions);

const CARDS: &[Card] = &[
    Card::new("three", everybody_runs).pins(|seen| vec![Some(progress(seen)), Some(MONEY)]),
    Card::new("pre-commit", on_note!(Note::Wrote(_, State::PreCommitted))).act(start_transfer).pins(|seen| {
        vec![seen.once_card_reached(progress(seen)), pre_commits(seen), fact_of_banks_at_card(seen, "log")]
    }),
    Card::new("orphans", coordinator_crashed_midway)
        .act(|world| crash_in(world, Phase::PreCommitting))
        .pins(|seen| vec![seen.node(coordinator(seen.world)), pre_commits(seen), fact_of_banks_at_card(seen, "lock")]),
    Card::new("take-over", on_note!(Note::TookOver(_))).pins(|seen| {
        vec![
            seen.noted(|note| matches!(note, Note::TookOver(_))).map(Subject::node),
            message_to_last_bank(seen, Body::Poll).or_else(|| messages_among_banks(seen, Body::Poll)),
            fact_of_banks_at_card(seen, "log"),
        ]
    }),
    Card::new("finish", |world, _| locks(world) == 0).pins(|seen| {
        vec![
            messages_among_banks(seen, Body::Commit),
            fact_of_banks_at_card(seen, "lock"),
            seen.node(coordinator(seen.world)),
        ]
    }),
    Card::new("return", on_note!(Note::Ended(_)))
        .act(restart_somebody::<This>)
        .pins(|seen| vec![from_coordinator(seen, |body| body == Body::Help), seen.once_card_reached(log(seen))]),
    Card::new("partition", partitioned).act(cut_off_last).pins(|seen| {
        vec![
            message_to_last_bank(seen, Body::PreCommit).and_then(|it| seen.once_card_reached(it)),
            seen.fact(last_bank(seen.world), "log"),
        ]
    }),
    Card::new("split", |world, records| banks_disagree(world, records).is_some())
        .pins(|seen| {
            vec![
                fact_of_banks_in(seen, State::Committed, "log"),
                fact_of_banks_in(seen, State::Aborted, "log"),
                seen.once_card_reached(MONEY),
            ]
        })
        .offer_replay(given!["mode" = "2pc"], money_lost)
        .compare_outcomes_after(Micros::from_ms(500)),
];

fn pre_commits(seen: &Seen<'_, Transactions>) -> Option<Subject> {
    from_coordinator(seen, |body| body == Body::PreCommit)
}

fn messages_among_banks(seen: &Seen<'_, Transactions>, body: Body) -> Option<Subject> {
    let coordinator = coordinator(seen.world);
    // The banks have the lowest ids.
    let is_bank = |id| id < coordinator;
    seen.messages(|it| is_bank(it.from) && is_bank(it.to) && it.payload.body == body)
}

fn message_to_last_bank(seen: &Seen<'_, Transactions>, body: Body) -> Option<Subject> {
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
    start_transfer(world)
}

fn partitioned(world: &World, records: &[Record]) -> bool {
    inputs(records).any(|input| matches!(input, Input::Partition(_))) && locks(world) > 0
}

fn questions(_: &Params) -> Vec<Prediction<Transactions>> {
    vec![
        Question::<Transactions>::new("survivors")
            .asked_when(coordinator_crashed_midway)
            .options(outcomes)
            .answer(final_outcome)
            .within(Micros::from_s(5))
            .otherwise(STAYS_IN_DOUBT),
        Question::<Transactions>::new("which-side")
            .asked_when(partitioned)
            .options(outcomes)
            .answer(final_outcome)
            .within(Micros::from_s(5))
            .otherwise(STAYS_IN_DOUBT),
    ]
}
