//! A backup that is made of the log counts money twice, unless its cut respects causes.

use super::{
    B1, B2, B3, Card, Script, bank_facts, collector, has_b3, is_b2_behind, is_settled, last_entry, lists_receipt,
    loses_nothing, order, pay, payment, set_b2_back, sort, sorts_by, table_row,
};
use crate::ClocksLesson as This;
use crate::properties::{has_collected, written};
use crate::protocol::{Clocks, Event, Message, Note, Order, Request, Standing};
use crate::view::{backup, collected};
use engine::i18n::Text;
use engine::sim::{Input, Micros, Record, World};
use kit::scene::Subject;
use kit::session::{Params, Prediction, Seen};
use kit::{Question, ask, on_note, track};

pub const SCRIPT: Script =
    Script::new("backup", track!("A backup of all banks", "所有银行的备份", ["mode" = "backup"]), CARDS, questions);

const CARDS: &[Card] = &[
    Card::new("money", |world, _| lists_receipt(world, Standing::Sound) && is_settled(world))
        .act(|world| pay(world, B1, B2))
        .pins(|seen| vec![last_entry(seen, B1), seen.node(collector(seen)), bank_facts(seen, "money")]),
    Card::new("line", |world, _| has_line(world))
        .act(draw_line)
        .pins(|seen| vec![line(seen), seen.fact(B1, "money"), money_of_others(seen)]),
    Card::new("late-clock", |world, _| is_b2_behind(world))
        .act(set_b2_back)
        .pins(|seen| vec![seen.fact(B2, "clock"), order(seen), line(seen)])
        .only_if(has_b3),
    Card::new("doubled", |world, _| too_much(world) > 0 && is_settled(world))
        .act(|world| pay(world, B3, B2))
        .pins(|seen| vec![last_entry(seen, B2), last_entry(seen, B3), line(seen)])
        .only_if(has_b3),
    Card::new("consistent", |world, _| sorts_by(world, Order::Hybrid))
        .act(|world| sort(world, Order::Hybrid))
        .pins(|seen| vec![order(seen), last_entry(seen, B2), line(seen)])
        .only_if(has_b3),
    Card::new("again", |world, _| receipts(world) >= 3 && is_settled(world))
        .act(|world| pay(world, B3, B2))
        .pins(|seen| vec![payment(seen), last_entry(seen, B2), line(seen)])
        .only_if(has_b3),
    Card::new("snapshot", on_note!(Note::SnapshotTaken))
        .act(take_snapshot)
        .pins(|seen| vec![snapshot_request(seen), bank_facts(seen, "cut"), line(seen)])
        .only_if(has_b3),
];

/// How many entries the story backs up. The table draws a line below them.
const BACKUP_ENTRIES: u32 = 1;

fn line(seen: &Seen<'_, Clocks>) -> Option<Subject> {
    table_row(seen, None)
}

fn money_of_others(seen: &Seen<'_, Clocks>) -> Option<Subject> {
    seen.once_card_reached(Subject::Facts(seen.world.protocol().bank_ids().skip(1).collect(), "money"))
}

/// Points only at the snapshot request to B1, because the labels of all requests would cover the log.
fn snapshot_request(seen: &Seen<'_, Clocks>) -> Option<Subject> {
    seen.message(|it| it.to == B1 && matches!(it.payload, Message::Snapshot(_)))
}

fn take_snapshot(world: &World<Clocks>) -> Option<Input> {
    let collector = world.protocol().collector();
    let is_idle = world.node(collector).is_some() && collected(world)?.counts.is_empty();
    is_idle.then(|| ask(collector, &Request::Snapshot))
}

fn has_line(world: &World<Clocks>) -> bool {
    collected(world).is_some_and(|disk| disk.line >= BACKUP_ENTRIES)
}

fn draw_line(world: &World<Clocks>) -> Option<Input> {
    let collector = world.protocol().collector();
    let runs = world.node(collector).is_some();
    (runs && !has_line(world)).then(|| ask(collector, &Request::BackUp(BACKUP_ENTRIES)))
}

/// By how much the backup's total exceeds the real total.
fn too_much(world: &World<Clocks>) -> i64 {
    backup(world).map_or(0, |backup| backup.too_much())
}

/// How many payments the collector knows to have arrived.
fn receipts(world: &World<Clocks>) -> i32 {
    collected(world).map_or(0, |disk| disk.log.receipts())
}

fn questions(_: &Params) -> Vec<Prediction<Clocks>> {
    vec![
        Question::<Clocks>::new("sum-by-time")
            .asked_when(|world, records| {
                is_payment(world, records)
                    && is_b2_behind(world)
                    && sorts_by(world, Order::Clock)
                    && loses_nothing(world)
            })
            .options(options)
            .answer(total_answer)
            .within(Micros::from_s(5))
            .or_undecided(),
        Question::<Clocks>::new("sum-by-hybrid")
            .asked_when(|world, records| {
                is_payment(world, records)
                    && is_b2_behind(world)
                    && sorts_by(world, Order::Hybrid)
                    && loses_nothing(world)
            })
            .options(options)
            .answer(total_answer)
            .within(Micros::from_s(5))
            .or_undecided(),
    ]
}

/// Whether a bank pays another in this step.
fn is_payment(world: &World<Clocks>, records: &[Record<Clocks>]) -> bool {
    let entry = written(world, records);
    entry.is_some_and(|entry| matches!(entry.event, Event::Paid { .. }))
}

// Indexes into `options`.
const EXACT: usize = 0;
const TOO_MUCH: usize = 1;
const TOO_LITTLE: usize = 2;

fn options(_: &World<Clocks>) -> Vec<Text> {
    vec![
        Text::new("as much as there is", "与实际一样多"),
        Text::new("more than there is", "比实际多"),
        Text::new("less than there is", "比实际少"),
    ]
}

/// Whether the backup's total is right, too high or too low, once the collector has everything.
fn total_answer(world: &World<Clocks>, records: &[Record<Clocks>]) -> Option<usize> {
    let is_known = has_collected(records) && is_settled(world);
    is_known.then(|| match too_much(world) {
        0 => EXACT,
        1.. => TOO_MUCH,
        _ => TOO_LITTLE,
    })
}
