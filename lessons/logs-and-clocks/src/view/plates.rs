//! The layout of the banks, the collector and its log, and the facts on their plates: each bank's clock, and how its
//! last timestamp was computed.
//!
//! A `Stamp` holds all three logical clocks: Lamport, vector and hybrid. An entry is identified by its bank and its
//! number there. A bank refuses a payment whose hybrid time is more than `bound` ahead of its own clock.
//! `NOBODY` is the placeholder for a missing value.
//!
//! In the layout, `x` and `y` run from 0 at the stage's left and top to 1, and `box_rows` is the room for facts.

use super::{backup, clocks, collected, table};
use crate::protocol::{Clocks, Disk, Entry, Event, Hybrid, Message, Node, Order, Stamp, Variant, span_us};
use crate::words::{did, hybrid, sorted_by, time_of_day, vector};
use engine::i18n::{Lang, say};
use engine::sim::{NodeId, World};
use kit::scene::{Cell, Fact, Form, Piece, Shape, Spot, Tint, Zone};
use kit::session::{NodeFacts, ViewRow};
use kit::{NOBODY, disk_row, joined};

/// The colour of the vectors and hybrid times that travel with payments.
pub const STAMP: Tint = Tint(4);
const COLLECTOR: Tint = Tint(5);
/// The most facts on a plate.
const FACTS_MAX: usize = 3;

/// B2, which the stories pay, stands between the other banks. The collector stands above its log.
pub fn zones(banks: u16) -> Vec<Zone> {
    let log = Zone::of(Form::Backdrop(table::AREA), []).on_phone(Spot::on_stage().x(0.0..=1.0).y(0.675..=1.0));
    if banks > 3 {
        let all = Zone::of(Form::Grid, (0..=banks).map(NodeId))
            .on_laptop(Spot::on_stage().x(0.0..=0.42).y(0.0..=1.0).box_width_px(190.0).box_rows(2))
            .on_phone(Spot::on_stage().x(0.0..=1.0).y(0.0..=0.57).box_width_px(176.0).box_rows(1));
        return vec![all, log.on_laptop(Spot::on_stage().x(0.56..=1.0).y(0.0..=1.0))];
    }
    let line = |nodes: &[u16]| Zone::of(Form::Line, nodes.iter().copied().map(NodeId));
    let laptop_box = Spot::on_stage().box_width_px(226.0).box_rows(2).large();
    let phone_box = Spot::on_stage().box_width_px(176.0).box_rows(2);
    let (b1, b2, b3, collector) = (0, 1, 2, banks);
    vec![
        match banks {
            2 => line(&[b1]).on_laptop(laptop_box.x(0.0).y(0.9)).on_phone(phone_box.x(0.5).y(0.0)),
            _ => line(&[b1, b3]).on_laptop(laptop_box.x(0.0..=1.0).y(0.9)).on_phone(phone_box.x(0.0..=1.0).y(0.0)),
        },
        line(&[b2]).on_laptop(laptop_box.x(0.5).y(0.0)).on_phone(phone_box.x(0.0).y(0.54)),
        line(&[collector])
            .on_laptop(Spot::on_stage().x(0.5).y(0.53).box_width_px(192.0).box_rows(1))
            .on_phone(phone_box.x(1.0).y(0.54)),
        log.on_laptop(Spot::on_stage().x(0.27..=0.73).y(0.625..=1.0)),
    ]
}

pub fn facts(world: &World<Clocks>, id: NodeId, lang: Lang, facts: &mut NodeFacts) {
    match id == world.protocol().collector() {
        true => facts.tint(COLLECTOR).shape(Shape::Hexagon),
        false => facts.tint(table::tint(id)),
    };
    for fact in plate(world, id, lang).into_iter().flatten().take(FACTS_MAX) {
        facts.show(fact);
    }
    facts.inspect(|| variables(world, id, lang));
}

fn variables(world: &World<Clocks>, id: NodeId, lang: Lang) -> Vec<ViewRow> {
    let (disk, row) = (&world.slots()[id.index()].disk, |en, zh, value: String| disk_row(lang.pick(en, zh), value));
    let mut rows = vec![row("log entries", "日志条目数", disk.log.len().to_string())];
    if id == world.protocol().collector() {
        rows.push(row("sorted by", "排序依据", sorted_by(disk.order, lang).to_owned()));
        return rows;
    }
    let clocks = clocks(world, id);
    rows.extend(backup(world).map(|backup| row("in the backup", "备份中", backup.banks[id.index()].to_string())));
    match world.protocol().goes_by_hybrid() {
        true => rows.push(row("hybrid time", "混合时间", hybrid(clocks.hybrid))),
        false => rows.extend([
            row("Lamport time", "Lamport 时间", clocks.time.to_string()),
            row("vector", "向量", vector(&clocks)),
        ]),
    }
    rows.push(row("confirmed", "已确认", disk.confirmed.to_string()));
    rows
}

/// A node's facts. A bank shows its money in the backup, if there is one, or else the clock by which the collector
/// sorts. Its last event follows.
fn plate(world: &World<Clocks>, id: NodeId, lang: Lang) -> Option<Vec<Fact>> {
    let (protocol, collector, slot) = (world.protocol(), collected(world)?, world.slot(id)?);
    if id == protocol.collector() {
        return Some(collector_facts(collector, lang));
    }
    let last = slot.disk.log.last();
    let event = last.map_or_else(|| NOBODY.to_owned(), |entry| did(entry.event, lang));
    let logged = Fact::words("logged", lang.pick("log", "日志"), event).on_disk();
    let Some(Node::Bank(clocks)) = &slot.node else {
        return Some(vec![logged]);
    };
    let clock_us = slot.clock.read(world.now());
    let clock = Fact::words("clock", lang.pick("clock", "时钟"), time_of_day(clock_us));
    let mut facts = Vec::new();
    if let Some(backup) = backup(world) {
        let money = backup.banks.get(id.index())?.to_string();
        let label = lang.pick("money in backup", "备份中的余额");
        facts.extend([Fact::words("money", label, money), clock]);
        let (label, count) = (lang.pick("entries in snapshot", "快照中的条目"), collector.cut.get(id.index()));
        facts.extend(count.map(|count| Fact::words("cut", label, count.to_string())));
    } else if collector.order == Order::Hybrid {
        let value = match clocks.hybrid {
            Hybrid::FIRST => vec![Piece::Words(NOBODY.to_owned())],
            time => vec![Piece::Words(time_of_day(time.time_us)), Piece::Chip(format!("+{}", time.count), STAMP)],
        };
        let label = lang.pick("hybrid", "混合");
        facts.extend([clock, Fact::new("hybrid", label, value)]);
        if is_refusing(world, id, clock_us) {
            let why = Piece::Bad(say!(lang, "too far ahead", "时间超前太多"));
            let label = lang.pick("refused:", "拒收：");
            facts.push(Fact::new("refused", label, vec![why]));
        }
        facts.extend(misled_fact(world, clock_us, lang));
    } else if collector.order == Order::Lamport || (collector.order != Order::Vector && has_broken_lamport(protocol)) {
        let label = lang.pick("Lamport clock", "Lamport 时钟");
        facts.push(Fact::words("lamport", label, clocks.time.to_string()));
        facts.extend(last.and_then(|entry| lamport_formula(world, entry, lang)));
    } else if collector.order == Order::Vector {
        let label = lang.pick("vector clock", "向量时钟");
        let chip = Piece::Chip(vector(clocks), STAMP);
        facts.extend([Fact::new("vector", label, vec![chip]), labelled_vector(clocks, lang)]);
        facts.extend(last.and_then(|entry| vector_formula(world, entry)));
    } else {
        facts.push(clock);
    }
    facts.push(logged);
    Some(facts)
}

/// Whether the Lamport clocks are broken on purpose, and so are what the reader watches.
fn has_broken_lamport(protocol: &Clocks) -> bool {
    protocol.variants.has(Variant::ReceiveIgnored) || protocol.variants.has(Variant::RestartForgets)
}

/// The collector's order, and its latest comparison of two vectors, element by element.
fn collector_facts(disk: &Disk, lang: Lang) -> Vec<Fact> {
    let order = sorted_by(disk.order, lang);
    let mut facts = vec![Fact::words("order", lang.pick("sorts by", "排序"), order).on_disk()];
    if let Some(compared) = disk.compared.filter(|_| disk.order == Order::Vector)
        && let [Some(one), Some(other)] = compared.entries.map(|id| disk.log.find(id))
    {
        let pairs = one.stamp.vector.iter().zip(&other.stamp.vector);
        let pairs = pairs.map(|(a, b)| format!("{a}{}{b}", if a > b { ">" } else { "≤" }));
        let label = lang.pick("places", "逐位");
        facts.insert(0, Fact::words("places", label, joined(pairs, ", ")));
    } else {
        let (label, count) = (lang.pick("log entries", "日志条目"), disk.log.len());
        facts.push(Fact::words("entries", label, count.to_string()).on_disk());
    }
    facts
}

/// The stamps that an entry's stamp was made of: that of its bank's entry before, and that of its payment.
fn sources(world: &World<Clocks>, entry: &Entry) -> (Stamp, Option<Stamp>) {
    let stamp = |id: (NodeId, u32)| Some(world.slot(id.0)?.disk.log.find(id)?.stamp.clone());
    let own = stamp((entry.bank, entry.number - 1));
    let payment = match entry.event {
        Event::WasPaid { by, entry } => stamp((by, entry)),
        Event::Checked | Event::Paid { .. } => None,
    };
    let own = own.unwrap_or_else(|| Stamp::zero(world.protocol().banks));
    (own, payment)
}

/// How an entry got its Lamport time; nothing where a broken bank has counted otherwise.
fn lamport_formula(world: &World<Clocks>, entry: &Entry, lang: Lang) -> Option<Fact> {
    let (own, payment) = sources(world, entry);
    let (own, time) = (own.time, entry.stamp.time);
    let sum = match payment.map(|payment| payment.time) {
        Some(other) if time == own.max(other) + 1 => format!("max({own}, {other}) + 1"),
        _ if time == own + 1 => format!("{own} + 1"),
        _ => return None,
    };
    let label = match entry.event {
        Event::Checked => lang.pick("check", "核对"),
        Event::Paid { .. } => lang.pick("payment", "付款"),
        Event::WasPaid { .. } => lang.pick("receipt", "收款"),
    };
    Some(Fact::words("rule", label, sum))
}

/// How a receipt got its vector. `None` for other events, and if the receipt's vector does not cover the payment's.
fn vector_formula(world: &World<Clocks>, entry: &Entry) -> Option<Fact> {
    let (own, payment) = sources(world, entry);
    let mut tick = Stamp::zero(world.protocol().banks);
    *tick.vector.get_mut(entry.bank.index())? = 1;
    let payment = payment.filter(|payment| payment.happened_before(&entry.stamp))?;
    let [own, payment, tick] = [own, payment, tick].map(|stamp| vector(&stamp));
    let sum = format!("max({own}, {payment}) + {tick}");
    // A phone has no room for a label.
    Some(Fact::words("rule", "", sum))
}

/// A vector with the bank's name on each count.
fn labelled_vector(clocks: &Stamp, lang: Lang) -> Fact {
    let cell = |(of, count): (NodeId, &u32)| Cell {
        label: format!("B{of}:{count}"),
        tint: table::tint(of),
        solid: *count > 0,
    };
    let cells = (0..).map(NodeId).zip(&clocks.vector).map(cell).collect();
    let label = lang.pick("knows", "已知");
    Fact::new("known", label, vec![Piece::Cells(cells, 0)])
}

/// The time that a bank would take over from the fastest clock, if that is beyond the bound.
fn misled_fact(world: &World<Clocks>, clock_us: i64, lang: Lang) -> Option<Fact> {
    let read = |id| Some(world.slot(id)?.clock.read(world.now()));
    let fastest_us = world.protocol().bank_ids().filter_map(read).max()?;
    let label = lang.pick("if misled", "若被误导");
    (fastest_us.saturating_sub(clock_us) > span_us(world.protocol().bound?))
        .then(|| Fact::words("misled", label, time_of_day(fastest_us)))
}

/// Whether this bank has just refused a payment. A refusal leaves no entry, so it is inferred: a bank's last entry is a
/// payment to this one that is too far ahead, has no receipt, and is no longer in flight.
fn is_refusing(world: &World<Clocks>, id: NodeId, clock_us: i64) -> bool {
    let (protocol, slots) = (world.protocol(), world.slots());
    let is_refused = |entry: &Entry| {
        let ahead_us = entry.stamp.hybrid.time_us.saturating_sub(clock_us);
        let log = &slots[id.index()].disk.log;
        entry.event == Event::Paid { to: id }
            && protocol.bound.is_some_and(|most| ahead_us > span_us(most))
            && log.receipts_of((entry.bank, entry.number)).is_empty()
    };
    let mut flights = world.in_flight().values();
    let mut last = slots.iter().filter_map(|slot| slot.disk.log.last());
    !protocol.variants.has(Variant::BelievesAll)
        && !flights.any(|it| it.to == id && matches!(*it.payload, Message::Payment { .. }))
        && last.any(is_refused)
}
