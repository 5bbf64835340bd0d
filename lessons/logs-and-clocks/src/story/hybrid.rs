//! A hybrid clock follows a payer's clock that is a little ahead, and refuses one that is far ahead.

use super::{
    B1, B2, Card, Script, is_settled, last_entry, lists_receipt, loses_nothing, offset_us, order, pay, payment,
};
use crate::ClocksLesson as This;
use crate::properties::{ahead_us, written};
use crate::protocol::{Clocks, Event, Message, Note, Standing};
use crate::view::clocks;
use crate::words::hybrid;
use engine::i18n::{Lang, Text, say};
use engine::sim::{Input, Micros, NodeFault, Record, World};
use kit::scene::Subject;
use kit::session::{Params, Prediction, Seen};
use kit::{Question, given, noted, on_note, track};

pub const SCRIPT: Script =
    Script::new("hybrid", track!("Hybrid clocks", "混合时钟", ["mode" = "hybrid"]), CARDS, questions);

const CARDS: &[Card] = &[
    Card::new("hybrid", |world, _| lists_receipt(world, Standing::Sound))
        .act(|world| pay(world, B1, B2))
        .pins(|seen| vec![seen.fact(B1, "hybrid"), seen.fact(B2, "hybrid"), order(seen)]),
    Card::new("ahead", |world, _| offset_us(world, B1) >= AHEAD_US / 2)
        .act(|world| set_ahead(world, AHEAD_US))
        .pins(|seen| vec![seen.fact(B1, "clock"), seen.fact(B2, "clock")]),
    Card::new("carried", |world, _| is_b2_pulled_ahead(world) && is_settled(world))
        .act(|world| pay(world, B1, B2))
        .pins(|seen| vec![payment(seen), seen.fact(B2, "hybrid"), last_entry(seen, B2)]),
    Card::new("hour", |world, _| offset_us(world, B1) >= FAR_AHEAD_US / 2)
        .act(|world| set_ahead(world, FAR_AHEAD_US))
        .pins(|seen| vec![seen.fact(B1, "clock"), misled(seen)]),
    Card::new("refused", on_note!(Note::Refused { .. }))
        .act(|world| pay(world, B1, B2))
        .pins(|seen| vec![payment(seen), seen.fact(B2, "refused")])
        .offer_replay(given!["variant" = "believes-all"], time_of_b2),
];

/// How far the story sets the clock of B1 ahead, in microseconds: first within the bound, then far beyond it.
const AHEAD_US: i64 = 300_000;
const FAR_AHEAD_US: i64 = 3_600_000_000;

/// Points at the time that the other banks would adopt if they believed B1's clock.
fn misled(seen: &Seen<'_, Clocks>) -> Option<Subject> {
    seen.once_card_reached(Subject::Facts(seen.world.protocol().bank_ids().skip(1).collect(), "misled"))
}

fn time_of_b2(world: &World<Clocks>, lang: Lang) -> String {
    say!(lang, "B2's hybrid time is {}", "B2 的混合时间是 {}", hybrid(clocks(world, B2).hybrid))
}

fn set_ahead(world: &World<Clocks>, by_us: i64) -> Option<Input> {
    let is_there = offset_us(world, B1) >= by_us / 2;
    (!is_there).then(|| Input::node(B1, NodeFault::Skew(by_us)))
}

/// Whether the last event at B2 has a later time than its own clock showed.
fn is_b2_pulled_ahead(world: &World<Clocks>) -> bool {
    let last = world.slot(B2).and_then(|slot| slot.disk.log.last());
    last.is_some_and(|entry| ahead_us(entry) > 0)
}

/// How far a payment must be ahead of its receiver's clock for the learner to be asked about it.
const WORTH_ASKING_US: i64 = 50_000;
/// A clock that is off by this much or more is obviously wrong.
const ABSURD_US: i64 = 60_000_000;

fn questions(_: &Params) -> Vec<Prediction<Clocks>> {
    vec![
        Question::<Clocks>::new("which-time")
            .asked_when(|world, records| {
                (WORTH_ASKING_US..ABSURD_US).contains(&payment_ahead_us(world, records)) && loses_nothing(world)
            })
            .options(options)
            .answer(adopted_time)
            .within(Micros::from_s(5))
            .or_undecided(),
        Question::<Clocks>::new("an-hour-ahead")
            .asked_when(|world, records| payment_ahead_us(world, records) >= ABSURD_US && loses_nothing(world))
            .options(options)
            .answer(adopted_time)
            .within(Micros::from_s(5))
            .or_undecided(),
    ]
}

/// How far a payment that sets out in this step is ahead of the clock of its receiver, in microseconds.
fn payment_ahead_us(world: &World<Clocks>, records: &[Record<Clocks>]) -> i64 {
    let Some(Event::Paid { to }) = written(world, records).map(|entry| entry.event) else {
        return 0;
    };
    let mut flights = world.in_flight().values();
    let stamp = flights.find_map(|flight| match &*flight.payload {
        Message::Payment { stamp, .. } if flight.to == to => Some(stamp.hybrid),
        _ => None,
    });
    let clock = world.slot(to).map(|slot| slot.clock.read(world.now()));
    stamp.zip(clock).map_or(0, |(hybrid, clock_us)| hybrid.time_us - clock_us)
}

// Indexes into `options`.
const OWN_TIME: usize = 0;
const PAYMENT_TIME: usize = 1;
const REFUSES: usize = 2;

fn options(_: &World<Clocks>) -> Vec<Text> {
    vec![
        Text::new("the time of its own clock", "它自己的时钟的时间"),
        Text::new("the time of the payment", "付款带来的时间"),
        Text::new("none: it refuses the payment", "不写：它拒绝这笔付款"),
    ]
}

/// How the receiving bank handles a payment's timestamp.
fn adopted_time(world: &World<Clocks>, records: &[Record<Clocks>]) -> Option<usize> {
    if noted(records, |_, note| matches!(note, Note::Refused { .. })) {
        return Some(REFUSES);
    }
    let entry = written(world, records)?;
    let is_receipt = matches!(entry.event, Event::WasPaid { .. });
    is_receipt.then(|| if ahead_us(entry) > 0 { PAYMENT_TIME } else { OWN_TIME })
}
