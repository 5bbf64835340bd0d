//! A saga books step by step without locks, shows a half-done transfer, and compensates when a bank refuses.
//!
//! The story first drops the second step of a transfer, so that an audit misses the money in between. Then it freezes
//! an account, which refuses its step and records a *tombstone*. The earlier steps are undone. One confirmation is
//! dropped, so one undo arrives twice.

use super::{
    B1, B2, Card, MONEY, MOVE, Script, fact_of_banks, fact_of_banks_at_card, fact_of_banks_in, last_bank, last_client,
    latest_message, money_lost, progress, start_transfer, when_idle,
};
use crate::TransactionsLesson as This;
use crate::properties::wrong_audit;
use crate::protocol::{Body, Note, Reply, Request, State, Transactions};
use crate::queries::{Record, World, bank_in_state, bank_wrote, banks, disk, pending};
use engine::i18n::Text;
use engine::sim::{Input, Latency, LinkChange, LinkTo, MessageFault, Micros, What};
use kit::scene::Subject;
use kit::session::{Lesson, Params, Prediction, Seen};
use kit::{Question, ask, everybody_runs, find_in_notes, given, node_option_index, node_options, on_note, sent, track};

pub const SCRIPT: Script = Script::new("saga", track!("Saga", "Saga", ["mode" = "saga"]), CARDS, questions);

const CARDS: &[Card] = &[
    Card::new("saga", everybody_runs)
        .pins(|seen| vec![Some(progress(seen)), Some(fact_of_banks(seen, "lock")), Some(MONEY)]),
    Card::new("debit", on_note!(Note::Booked(..))).act(first_saga).pins(|seen| {
        vec![latest_message(seen, |body| matches!(body, Body::Ask(_))), step_message(seen), seen.fact(B2, "log")]
    }),
    Card::new("lost", lost).act(drop_second_step).waits_for_message().pins(|seen| {
        vec![seen.message(|it| it.lost), seen.once_card_reached(progress(seen)), fact_of_banks_at_card(seen, "lock")]
    }),
    Card::new("half", |world, records| wrong_audit(world, records).is_some())
        .act(audit)
        // The audit needs an idle client.
        .only_if(|params| This::protocol(params).clients > 1)
        .pins(|seen| {
            vec![
                latest_message(seen, |body| matches!(body, Body::Answer(Reply::Sum(_)))),
                seen.once_card_reached(MONEY),
            ]
        }),
    Card::new("complete", on_note!(Note::Wrote(_, State::Committed)))
        .act(|world| when_idle(world, MOVE))
        .pins(|seen| vec![step_message(seen), fact_at_card(seen, State::Done, "log"), seen.once_card_reached(MONEY)]),
    Card::new("refused", on_note!(Note::Wrote(_, State::Tombstone))).act(share_with_frozen).pins(|seen| {
        vec![
            fact_at_card(seen, State::Done, "balance"),
            latest_message(seen, |body| matches!(body, Body::No(_))),
            fact_of_banks_in(seen, State::Tombstone, "log"),
        ]
    }),
    Card::new("again", on_note!(Note::Repeated(_)))
        .act(drop_confirmation)
        .waits_for_message()
        .only_if(has_compensation)
        .pins(|seen| {
            vec![
                seen.message(|it| it.lost),
                seen.once_card_reached(progress(seen)),
                fact_at_card(seen, State::Undone, "log"),
            ]
        })
        .offer_replay(given!["variant" = "undo-twice"], money_lost),
    Card::new("settled", on_note!(Note::Wrote(_, State::Aborted))).pins(|seen| {
        let answer = latest_message(seen, |body| matches!(body, Body::Answer(_)));
        let confirmed = seen.message(|it| it.from == B2 && !it.lost && it.payload.body == Body::Undone);
        let last = seen.message(|it| it.to == B1 && matches!(it.payload.body, Body::Undo(_)));
        // With other settings, these banks may have nothing to undo.
        let logs = || fact_at_card(seen, State::Undone, "log");
        vec![confirmed.or_else(logs), last.or_else(logs), answer]
    }),
];

/// A compensation needs a booked step before the step of the frozen bank.
fn has_compensation(params: &Params) -> bool {
    let protocol = This::protocol(params);
    protocol.banks > 2 || !protocol.credits_first
}

fn step_message(seen: &Seen<'_, Transactions>) -> Option<Subject> {
    latest_message(seen, |body| matches!(body, Body::Step(_)))
}

/// Once the card is reached, points at a fact of the banks in this state, or of all banks if none is in it.
fn fact_at_card(seen: &Seen<'_, Transactions>, state: State, name: &'static str) -> Option<Subject> {
    seen.once_card_reached(fact_of_banks_in(seen, state, name).unwrap_or_else(|| fact_of_banks(seen, name)))
}

/// Starts a transfer. Replies and the audit must arrive before a step times out, so a short timeout first gets faster links.
fn first_saga(world: &World) -> Option<Input> {
    let protocol = world.protocol();
    let fast = Latency::Fixed(Micros(protocol.step_timeout.0 / 4));
    let is_short = protocol.step_timeout < protocol.delay_max + protocol.delay_max;
    if is_short && world.network().default_settings().latency != fast {
        return Some(Input::Link(LinkTo::All, LinkChange::Latency(fast)));
    }
    when_idle(world, MOVE)
}

fn drop_first(world: &World, body: Body) -> Option<Input> {
    let (id, _) = world.in_flight().iter().find(|(_, flight)| flight.payload.body == body)?;
    Some(Input::Message(*id, MessageFault::Drop))
}

/// Drops the second step of a transfer between two banks.
fn drop_second_step(world: &World) -> Option<Input> {
    // The two steps of `MOVE`.
    let (debit, credit) = (-10, 10);
    let second = if world.protocol().credits_first { debit } else { credit };
    drop_first(world, Body::Step(second)).or_else(|| when_idle(world, MOVE))
}

fn drop_confirmation(world: &World) -> Option<Input> {
    drop_first(world, Body::Undone).or_else(|| start_transfer(world))
}

fn lost(_: &World, records: &[Record]) -> bool {
    records.iter().any(|record| matches!(record.what, What::Lost { .. }))
}

fn audit(world: &World) -> Option<Input> {
    let is_stalled = pending(world) != 0 && world.in_flight().is_empty();
    is_stalled.then(|| ask(last_client(world), &Request::Audit))
}

/// Freezes the last account, and then starts a transfer that needs it.
fn share_with_frozen(world: &World) -> Option<Input> {
    let (transfer, last) = (start_transfer(world)?, last_bank(world));
    Some(if disk(world, last).frozen { transfer } else { ask(last, &Request::Freeze(true)) })
}

/// The first option of `undo-first`. The others are the banks.
const NO_BANK: usize = 0;
// The options of `undo-again`.
const BALANCE_CHANGES: usize = 0;
const BALANCE_STAYS: usize = 1;

fn questions(_: &Params) -> Vec<Prediction<Transactions>> {
    vec![
        Question::<Transactions>::new("undo-first")
            .asked_when(refused_midway)
            .options(|world| node_options::<This>(world, Text::new("none", "都不补偿"), banks(world)))
            .answer(|world, records| match bank_wrote(world, records)? {
                (id, _, State::Undone) => node_option_index(world, banks(world), id),
                _ => None,
            })
            .within(Micros::from_s(5))
            .otherwise(NO_BANK),
        Question::<Transactions>::new("undo-again")
            .asked_when(undo_repeated)
            .options(|_| vec![Text::new("it changes again", "再变一次"), Text::new("it stays the same", "保持不变")])
            .answer(|_, records| {
                find_in_notes(records, |_, note| match note {
                    Note::Wrote(_, State::Undone) => Some(BALANCE_CHANGES),
                    Note::Repeated(_) => Some(BALANCE_STAYS),
                    _ => None,
                })
            })
            .within(Micros::from_s(5))
            .otherwise(BALANCE_STAYS),
    ]
}

fn refused_midway(world: &World, records: &[Record]) -> bool {
    let Some((_, tx, State::Tombstone)) = bank_wrote(world, records) else { return false };
    bank_in_state(world, tx, State::Done).is_some()
}

fn undo_repeated(world: &World, records: &[Record]) -> bool {
    sent(records).any(|(to, message)| {
        matches!(message.body, Body::Undo(_)) && disk(world, to).state(message.number) == Some(State::Undone)
    })
}
