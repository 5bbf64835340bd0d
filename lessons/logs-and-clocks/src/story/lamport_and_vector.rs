//! Lamport and vector clocks, one rule at a time.

use super::{
    B1, B2, B3, Card, Script, check, collector, first_entry, has_b3, is_settled, knows, last_entry, loses_nothing, pay,
    payment, pays, sort, sorts_by, table_row, vector_question,
};
use crate::ClocksLesson as This;
use crate::properties::written;
use crate::protocol::{Clocks, Event, Order, Request};
use crate::view::{clocks, collected};
use engine::i18n::{Lang, Text, say};
use engine::sim::{Input, Micros, NodeId, Record, World};
use kit::session::{Params, Prediction};
use kit::{Question, ask, given, track};

pub const SCRIPT: Script = Script::new(
    "lamport-and-vector",
    track!("Lamport and vector clocks", "Lamport 时钟与向量时钟", ["mode" = "counters", "story" = "rules"]),
    CARDS,
    questions,
);

const CARDS: &[Card] = &[
    Card::new("count", |world, _| sorts_by(world, Order::Lamport) && has_entry(world, B1))
        .act(|world| sort(world, Order::Lamport).or_else(|| check(world, B1)))
        .pins(|seen| vec![seen.facts(&[B2, B3], "lamport"), seen.fact(B1, "rule"), first_entry(seen, B1)]),
    Card::new("travels", |_, records| pays(records))
        .act(|world| pay(world, B1, B2))
        .pins(|seen| vec![seen.fact(B1, "rule"), payment(seen), seen.fact(B2, "lamport")]),
    Card::new("larger", |world, _| has_entry(world, B2) && is_settled(world))
        .pins(|seen| vec![payment(seen), seen.fact(B2, "rule"), table_row(seen, Some(RECEIPT))])
        .only_if(has_b3)
        .offer_replay(given!["variant" = "receive-ignored"], lamport_times),
    Card::new("before", |world, _| is_compared(world, B1))
        .act(|world| compare(world, B1))
        .pins(|seen| vec![first_entry(seen, B1), table_row(seen, Some(RECEIPT))])
        .only_if(has_b3),
    Card::new("unrelated", |world, _| is_compared(world, B3))
        .act(|world| compare(world, B3))
        .pins(|seen| vec![seen.node(B3), first_entry(seen, B3), table_row(seen, Some(RECEIPT))])
        .only_if(has_b3),
    Card::new("places", |world, _| sorts_by(world, Order::Vector))
        .act(|world| sort(world, Order::Vector))
        .pins(|seen| vec![seen.fact(B1, "vector"), seen.fact(B2, "known"), seen.fact(B3, "known")])
        .only_if(has_b3),
    Card::new("merge", |world, _| knows(world, B1, B2) && is_settled(world))
        .act(|world| pay(world, B2, B1))
        .pins(|seen| vec![payment(seen), seen.fact(B1, "rule"), last_entry(seen, B1)])
        .only_if(has_b3),
    Card::new("smaller", |world, _| is_compared(world, B1))
        .act(|world| compare(world, B1))
        .pins(|seen| vec![seen.fact(collector(seen), "places"), first_entry(seen, B1)])
        .only_if(has_b3),
    Card::new("neither", |world, _| is_compared(world, B3))
        .act(|world| compare(world, B3))
        .pins(|seen| vec![seen.fact(collector(seen), "places"), first_entry(seen, B3)])
        .only_if(has_b3),
];

/// The entry that the story compares the first entries of the other banks with.
const RECEIPT: (NodeId, u32) = (B2, 1);

fn lamport_times(world: &World<Clocks>, lang: Lang) -> String {
    let [b1, b2] = [B1, B2].map(|bank| clocks(world, bank));
    say!(lang, "payment {}, receipt {}", "付款为 {}，收款为 {}", b1.time, b2.time)
}

/// Whether the collector has an entry of this bank.
fn has_entry(world: &World<Clocks>, bank: NodeId) -> bool {
    collected(world).is_some_and(|disk| disk.log.last_of(bank) > 0)
}

fn is_compared(world: &World<Clocks>, bank: NodeId) -> bool {
    let compared = collected(world).and_then(|disk| disk.compared);
    compared.is_some_and(|it| it.entries.contains(&(bank, 1)) && it.entries.contains(&RECEIPT))
}

/// The act of comparing a bank's first entry with the receipt. A bank that has none checks its books first.
fn compare(world: &World<Clocks>, bank: NodeId) -> Option<Input> {
    if !has_entry(world, bank) {
        return check(world, bank);
    }
    let collector = world.protocol().collector();
    let is_due = world.node(collector).is_some() && !is_compared(world, bank);
    is_due.then(|| ask(collector, &Request::Compare([(bank, 1), RECEIPT])))
}

fn questions(_: &Params) -> Vec<Prediction<Clocks>> {
    vec![
        Question::<Clocks>::new("next-number")
            .asked_when(|world, records| {
                let times = [B1, B2].map(|bank| clocks(world, bank).time);
                let event = written(world, records).map(|entry| entry.event);
                event == Some(Event::Paid { to: B2 }) && times == [2, 0] && loses_nothing(world)
            })
            .options(|_| ["1", "2", "3"].map(|it| Text::new(it, it)).into())
            .answer(next_number)
            .within(Micros::from_s(5))
            .or_undecided(),
        vector_question("merged-vector"),
    ]
}

/// The Lamport time that B2 writes next, as an option.
fn next_number(world: &World<Clocks>, records: &[Record<Clocks>]) -> Option<usize> {
    let entry = written(world, records).filter(|entry| entry.bank == B2)?;
    usize::try_from(entry.stamp.time.clamp(1, 3) - 1).ok()
}
