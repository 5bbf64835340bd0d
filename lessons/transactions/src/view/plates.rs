//! The layout of the stage, and what the plates and the State tab say.
//!
//! A bank's *promise* is its yes vote, which locks its account until it learns the outcome. The coordinator keeps each
//! unfinished transaction as a *job*, and in memory as a *round*, which also lists the banks that have yet to answer.
//! Node ids run in this order: the banks, the coordinator, the clients.

use super::{BOOKED, CANCELLED, COMPENSATED, LOSS, PRE_COMMITTED, PROMISED};
use crate::protocol::{ClientMemory, Mode, Node, Phase, Reply, State, Timer, Transactions, Tx, Variant};
use crate::queries::{World, all_locked, balances, banks, coordinator, disk, opening_total, pending, rounds};
use crate::{TransactionsLesson as This, words::record};
use engine::i18n::{Lang, say};
use engine::sim::{NodeId, Power};
use kit::scene::{Fact, Form, Piece, SceneSet, Shape, Spot, Tint, Zone};
use kit::session::{NodeFacts, ViewRow, Wording};
use kit::{joined, row};

/// How many records the State tab shows: the newest.
const RECORDS_MAX: usize = 4;

/// The coordinator stands between its clients, above the banks. On a phone, more than three banks take two rows.
pub fn zones(protocol: &Transactions) -> Vec<Zone> {
    let top_centre = Spot::on_stage().x(0.5).y(0.0).box_rows(2);
    let mut zones = vec![
        Zone::of(Form::Line, [protocol.coordinator()])
            .on_laptop(top_centre.box_width_px(250.0))
            .on_phone(top_centre.box_width_px(176.0)),
    ];
    for index in 0..protocol.clients {
        // `x` and `y` are fractions of the stage: the first client is at the left edge, and the second at the right.
        let edge = Spot::on_stage().x(f64::from(index));
        zones.push(
            Zone::of(Form::Line, [protocol.client(index)])
                .on_laptop(edge.y(0.06).box_width_px(140.0))
                .on_phone(edge.y(0.0).box_width_px(74.0))
                .aside(),
        );
    }
    let (banks_y, row_spacing) = (0.94_f64, 0.45_f64);
    for index in 0..protocol.banks {
        let bank = Spot::on_stage().x(f64::from(index) / f64::from(protocol.banks - 1)).box_rows(3);
        let (laptop, phone) = match protocol.banks {
            ..=3 => (bank.box_width_px(190.0), bank.y(0.92)),
            _ => (bank.box_width_px(160.0), bank.y(banks_y - row_spacing * f64::from(index % 2)).box_rows(2)),
        };
        zones.push(
            Zone::of(Form::Line, [NodeId(index)]).on_laptop(laptop.y(banks_y)).on_phone(phone.box_width_px(115.0)),
        );
    }
    zones
}

/// The number of the transaction that the plates show, or 0 before the first.
pub fn current(world: &World) -> Tx {
    let coordinator_disk = disk(world, coordinator(world));
    match (coordinator_disk.open.first(), world.protocol().mode) {
        // In saga mode, the `last` number may belong to an audit, which leaves no record to show.
        (Some(job), Mode::Saga) => job.tx,
        (None, Mode::Saga) => coordinator_disk.log.last().map_or(0, |(tx, _)| *tx),
        _ => coordinator_disk.last,
    }
}

/// A node's record of the current transaction, or of the one that still locks it.
fn log_label(world: &World, id: NodeId, lang: Lang) -> (&'static str, Option<Tint>) {
    let own_disk = disk(world, id);
    let tx = own_disk.promise.map_or_else(|| current(world), |it| it.tx);
    let (en, zh, tint) = match own_disk.state(tx) {
        // The coordinator records a saga's steps elsewhere, and logs only its end.
        None if own_disk.open.iter().any(|job| job.tx == tx) => {
            return (lang.pick("unfinished", "尚未结束"), None);
        }
        None => return (lang.pick("no record", "没有记录"), None),
        Some(State::Prepared) => ("promise", "承诺", PROMISED),
        Some(State::PreCommitted) => ("pre-commit", "预提交", PRE_COMMITTED),
        Some(State::Committed) => ("commit", "提交", BOOKED),
        Some(State::Aborted) => ("abort", "中止", CANCELLED),
        Some(State::Done) => ("booked", "已记账", BOOKED),
        Some(State::Undone) => ("undone", "已补偿", COMPENSATED),
        Some(State::Tombstone) => ("tombstone", "墓碑", CANCELLED),
    };
    (lang.pick(en, zh), Some(tint))
}

pub fn facts(world: &World, id: NodeId, lang: Lang, facts: &mut NodeFacts) {
    let Some(slot) = world.slot(id) else { return };
    facts.inspect(|| state_rows(world, id, lang));
    match (&slot.node, current(world)) {
        (Some(Node::Coordinator(_)), tx @ 1..) => facts.role(say!(lang, "transaction {tx}", "事务 {tx}")),
        (Some(Node::Bank(memory)), _) if memory.leads => facts.role(lang.pick("takes over", "接管")).tint(PROMISED),
        (Some(Node::Bank(_)), _) if slot.disk.promise.is_some() => {
            facts.role(lang.pick("in doubt", "存疑")).tint(PROMISED)
        }
        (Some(Node::Client(client)), _) => facts.role(client_role(client, lang)),
        _ => facts,
    };
    let is_client = id > coordinator(world);
    if is_client {
        facts.shape(Shape::Square);
        return;
    }
    let record = vec![match log_label(world, id, lang) {
        (words, Some(tint)) => Piece::Chip(words.to_owned(), tint),
        (words, None) => Piece::Words(words.to_owned()),
    }];
    if id == coordinator(world) {
        facts.shape(Shape::Hexagon).show(Fact::new("log", lang.pick("log", "日志"), record).on_disk());
        if slot.node.is_some() {
            facts.show(progress(world, lang));
        }
        return;
    }
    let own_disk = disk(world, id);
    let (en, zh) = match own_disk.promise {
        Some(_) if is_blocked(world) => ("blocked", "被阻塞"),
        Some(_) => ("locked", "账户已锁"),
        None if own_disk.frozen => ("frozen", "账户已冻结"),
        None => ("not locked", "账户未锁"),
    };
    let balance = own_disk.balance().to_string();
    // On a phone, a bank has no room for more labels.
    facts.show(Fact::words("balance", lang.pick("balance", "余额"), balance).on_disk());
    let mut log = Fact::new("log", "", record);
    // The broken variant keeps its promise only in memory, so a crashed bank does not show it.
    log.durable = own_disk.promise.is_none() || !world.protocol().variants.has(Variant::VoteForgotten);
    if log.durable || slot.node.is_some() {
        facts.show(log).show(Fact::words("lock", "", lang.pick(en, zh)));
    }
}

fn state_rows(world: &World, id: NodeId, lang: Lang) -> Vec<ViewRow> {
    const ON_DISK: bool = true;
    const IN_MEMORY: bool = false;
    let (disk, mut rows) = (disk(world, id), Vec::new());
    let mut add =
        |en, zh, values: Vec<String>, durable| rows.push(row(lang.pick(en, zh), joined(values, "; "), durable));
    let (is_bank, has_log) = (id < coordinator(world), id <= coordinator(world));
    if is_bank {
        add("balance", "余额", vec![disk.balance().to_string()], ON_DISK);
        add(
            "locked by",
            "持锁事务",
            disk.promise.iter().map(|it| format!("#{}: {:+}", it.tx, it.delta)).collect(),
            ON_DISK,
        );
    } else {
        add("last number", "最新编号", vec![disk.last.to_string()], ON_DISK);
    }
    if has_log {
        let newest = disk.log.iter().rev().take(RECORDS_MAX);
        add("log", "日志", newest.map(|(tx, state)| format!("#{tx} {}", record(*state, lang))).collect(), ON_DISK);
    }
    match world.node(id) {
        Some(Node::Coordinator(rounds)) => {
            let missing =
                rounds.iter().flat_map(|round| round.missing.ids().map(|id| format!("#{} B{id}", round.job.tx)));
            add("waits for", "等待答复", missing.collect(), IN_MEMORY);
        }
        Some(Node::Client(client)) => {
            add("requests", "请求", client.queue.iter().map(|it| This::request(it, lang)).collect(), IN_MEMORY)
        }
        _ => {}
    }
    rows
}

/// Whether all banks are in doubt, and one has asked for the outcome in vain since the coordinator crashed.
fn is_blocked(world: &World) -> bool {
    let Power::Down(crash) = world.slots()[coordinator(world).index()].power else {
        return false;
    };
    // A bank rearms its doubt timer whenever it asks. `cause` and `crash` are record ids, which grow with time.
    let mut timers = world.slots().iter().filter_map(|slot| slot.timers.get(&Timer::Doubt));
    world.protocol().mode == Mode::TwoPhase && all_locked(world) && timers.any(|timer| timer.cause > crash)
}

/// The coordinator's progress in the current transaction. Between transactions, the name of the protocol.
fn progress(world: &World, lang: Lang) -> Fact {
    let tx = current(world);
    let Some(round) = rounds(world).iter().find(|round| round.job.tx == tx) else {
        let name = match world.protocol().mode {
            Mode::TwoPhase => lang.pick("two-phase commit", "两阶段提交"),
            Mode::ThreePhase => lang.pick("three-phase commit", "三阶段提交"),
            Mode::Saga => lang.pick("saga: step by step", "Saga：逐步记账"),
        };
        return Fact::words("progress", "", name);
    };
    let all = round.job.banks.count();
    let answered = all - round.missing.count();
    let said_yes = |id: &NodeId| {
        let state = disk(world, *id).state(tx);
        // In three-phase commit, a bank may abort after its yes.
        state.is_some_and(|state| state != State::Aborted || world.protocol().mode == Mode::ThreePhase)
    };
    let (en, zh, count) = match round.job.phase {
        Phase::Voting => ("yes votes", "同意票", answered),
        // The coordinator has had every vote, even if a bank has forgotten its own since.
        Phase::PreCommitting | Phase::Committing if !world.protocol().variants.has(Variant::MajorityCommits) => {
            ("yes votes", "同意票", all)
        }
        Phase::PreCommitting | Phase::Committing => {
            ("yes votes", "同意票", kit::count_as_u32(banks(world).filter(said_yes).count()))
        }
        Phase::Asking | Phase::Aborting => ("answers", "答复", answered),
        Phase::Stepping(step) => ("at step", "执行步骤", u32::from(step) + 1),
        Phase::Undoing(step) => ("undoes step", "补偿步骤", u32::from(step) + 1),
    };
    let count = say!(lang, "{count} of {all}", "{count} / {all}");
    Fact::words("progress", lang.pick(en, zh), count)
}

fn client_role(client: &ClientMemory, lang: Lang) -> String {
    match client.reply {
        Some(Reply::Committed) => say!(lang, "paid", "已转账"),
        Some(Reply::Aborted(_)) => say!(lang, "not paid", "未转账"),
        Some(Reply::Sum(sum)) => say!(lang, "sum {sum}", "总额 {sum}"),
        None if client.attempts > 0 => say!(lang, "waiting", "等待中"),
        None => String::new(),
    }
}

/// The protocol's main rule, in a few words.
fn rule(mode: Mode, lang: Lang) -> &'static str {
    match mode {
        Mode::TwoPhase => lang.pick("all book a transfer, or none", "要么都记账，要么都不记"),
        Mode::ThreePhase => lang.pick("they take silence for a crash", "无响应即视为崩溃"),
        Mode::Saga => lang.pick("if a step fails, they undo", "一步失败，就补偿前几步"),
    }
}

/// All banks, with the money that they hold together; before the first transaction, also their rule.
pub fn money(world: &World, lang: Lang) -> SceneSet {
    let (sum, pending) = (balances(world), pending(world));
    let total = sum + pending;
    let lost = opening_total(world) - total;
    let label = match (lost, pending) {
        (0, 0) if disk(world, coordinator(world)).last == 0 => {
            let rule = rule(world.protocol().mode, lang);
            say!(lang, "banks hold {sum}; {rule}", "余额之和：{sum}；{rule}")
        }
        (0, 0) => say!(lang, "money in all banks: {sum}", "余额之和：{sum}"),
        (0, _) => say!(lang, "money in all banks: {sum}, pending: {pending}", "余额之和：{sum}，在途：{pending}"),
        (1.., 0) => say!(lang, "money in all banks: {sum}, vanished: {lost}", "余额之和：{sum}，消失了 {lost}"),
        (_, 0) => say!(lang, "money in all banks: {sum}, too much: {}", "余额之和：{sum}，多出了 {}", -lost),
        (1.., _) => say!(lang, "in banks or pending: {total}, vanished: {lost}", "余额加在途：{total}，消失了 {lost}"),
        _ => say!(lang, "in banks or pending: {total}, too much: {}", "余额加在途：{total}，多出了 {}", -lost),
    };
    SceneSet { nodes: banks(world).collect(), tint: if lost == 0 { Tint::NEUTRAL } else { LOSS }, label }
}
