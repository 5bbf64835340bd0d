//! The picture: the lamps, the database above its clients, and the history of the statements.
//!
//! A key is a bank account. The database keeps its versions, each with a *stamp*: the number of the commit that wrote
//! it, or 0 for the opening balance. A *program* is a request that runs a whole transaction, such as a deposit.

use crate::bank::{World, blockers, client, database, stored, transaction};
use crate::protocol::{Answer, DB, Isolation, Key, Level, Lock, Note, Request, Statement, Timer, Transaction, Variant};
use crate::words::{self, names, tint};
use crate::{IsolationLesson as This, properties};
use engine::checks::Watch;
use engine::i18n::{Lang, say};
use engine::sim::{NodeId, Record, What};
use kit::scene::{Fact, Form, Lamp, NodeKind, Operation, Pictogram, Piece, Spot, Tint, Zone};
use kit::session::{Lesson, NodeFacts, Params, Picture, ReadHistory, Wording};
use kit::{disk_row, memory_row, timer_arc};

const FAILURE_TINT: Tint = Tint(6);
/// The reads or writes, by key, of a transaction that has made none.
const NO_VALUES: [Option<i64>; 3] = [None; 3];

impl Picture for This {
    type Memo = ();
    const OBSERVED: &'static [&'static str] = &["transaction", "事务"];
    const HISTORY: Option<ReadHistory<Isolation>> = Some(history);

    /// The history is on the right on a laptop, and at the bottom on a phone. Positions are fractions of the stage.
    fn zones(params: &Params, _: Lang) -> Vec<Zone> {
        let protocol = Self::protocol(params);
        let laptop_width_px = if protocol.clients > 2 { 136.0 } else { 196.0 };
        let phone_width_px = if protocol.clients > 2 { 120.0 } else { 180.0 };
        let last_client_x = if protocol.clients > 2 { 0.38 } else { 0.32 };
        vec![
            Zone::of(Form::Line, [DB])
                .on_laptop(Spot::on_stage().x(0.11).y(0.04).box_width_px(290.0).box_rows(2))
                .on_phone(Spot::on_stage().x(0.5).y(0.0).box_width_px(270.0).box_rows(2)),
            Zone::of(Form::Line, protocol.client_ids())
                .on_laptop(Spot::on_stage().x(0.0..=last_client_x).y(1.0).box_width_px(laptop_width_px).box_rows(2))
                .on_phone(Spot::on_stage().x(0.0..=1.0).y(0.7).box_width_px(phone_width_px).box_rows(2)),
            Zone::of(Form::History, [])
                .on_laptop(Spot::on_stage().x(0.495..=0.995).y(0.1..=0.9))
                .on_phone(Spot::on_stage().x(0.02..=0.98).y(0.8..=0.995)),
        ]
    }
    fn lamps(_: &World, properties: &[Watch<Isolation>], lang: Lang) -> Vec<Lamp> {
        properties::lamps(properties, lang)
    }
    fn kind(_: &World, id: NodeId, lang: Lang) -> NodeKind {
        match id {
            DB => NodeKind::new(Pictogram::Disk, lang.pick("Database", "数据库")),
            _ => NodeKind::new(Pictogram::Laptop, lang.pick("Client", "客户端")),
        }
    }
    fn name(_: &World, id: NodeId) -> String {
        words::name(id)
    }
    fn is_server(_: &World, id: NodeId) -> bool {
        id == DB
    }
    fn is_linked(_: &World, a: NodeId, b: NodeId) -> bool {
        a == DB || b == DB
    }
}

/// One bar for each statement, from its arrival at the database to its answer. Only a wait for a lock makes it long.
fn history(records: &mut dyn Iterator<Item = &Record<Isolation>>, lang: Lang) -> Vec<Operation> {
    let mut all: Vec<Operation> = Vec::new();
    for record in records {
        match record.what {
            What::Noted { note: Note::Received { client, statement }, .. } => {
                let tint = match statement {
                    Statement::Get(key) | Statement::Put(key, _) | Statement::Add(key, _) => tint(key),
                    Statement::Commit | Statement::Abort => Tint::NEUTRAL,
                };
                all.push(Operation::new(client, record.id, (words::statement(statement, lang), tint)));
            }
            What::Noted { note: Note::Answered { client, statement, answer }, .. } => {
                let Some(bar) = all.iter_mut().rfind(|it| it.client == client) else { continue };
                bar.answered = Some(record.id);
                match (statement, answer) {
                    (Statement::Get(_), Answer::Value(value)) => bar.words += &format!("={value}"),
                    _ if answer.is_failure() => (bar.words, bar.tint) = (words::answer(answer, lang), FAILURE_TINT),
                    _ => {}
                }
            }
            What::Noted { note: Note::Expired { client, .. }, .. } => {
                let mut bar = Operation::new(client, record.id, (say!(lang, "timeout", "超时"), FAILURE_TINT));
                bar.answered = Some(record.id);
                all.push(bar);
            }
            _ => {}
        }
    }
    all
}

pub fn facts(world: &World, id: NodeId, lang: Lang, facts: &mut NodeFacts) {
    if id == DB { database_facts(world, lang, facts) } else { client_facts(world, id, lang, facts) }
}

fn chip(key: Key, value: i64) -> Piece {
    Piece::Chip(format!("{key}={value}"), tint(key))
}

/// An account's committed value, the oldest one that a snapshot still sees, and who has locked it.
fn account(world: &World, key: Key, lang: Lang) -> Vec<Piece> {
    let open = database(world).map_or(&[][..], |it| &it.open);
    let newest = stored(world).newest(key);
    let mut pieces = vec![chip(key, newest.value)];
    let snapshot = open.iter().map(|it| it.snapshot).min().filter(|_| world.protocol().level == Level::Snapshot);
    if let Some(old) = snapshot.map(|stamp| stored(world).as_of(key, stamp)).filter(|old| *old != newest) {
        pieces.push(Piece::Words(say!(lang, "old: {}", "旧值 {}", old.value)));
    }
    let holders = names(open.iter().filter(|it| it.locks[key as usize].is_some()).map(|it| it.client));
    pieces.extend(open.iter().find_map(|it| it.locks[key as usize]).map(|lock| match lock {
        Lock::Shared => Piece::Words(say!(lang, "shared lock: {holders}", "共享锁：{holders}")),
        Lock::Exclusive => Piece::Words(say!(lang, "locked by {holders}", "被 {holders} 锁定")),
    }));
    pieces
}

fn database_facts(world: &World, lang: Lang, facts: &mut NodeFacts) {
    facts.role(match world.protocol().level {
        Level::ReadCommitted => lang.pick("read committed", "读已提交"),
        Level::Snapshot => lang.pick("snapshot isolation", "快照隔离"),
        Level::Serializable if world.protocol().variants.has(Variant::EarlyUnlock) => {
            lang.pick("unlocks early", "过早解锁")
        }
        Level::Serializable => lang.pick("two-phase locking", "两阶段锁"),
    });
    facts.timer(world.protocol().client_ids().find_map(|id| timer_arc(world.slot(DB)?, &Timer::Idle(id))));
    let [x, mut y, z] = Key::ALL.map(|key| account(world, key, lang));
    // Only scripts use z, so it has no row of its own. It joins the row of y once it is locked or has been written.
    let has_z_more_than_value = z.len() > 1;
    if has_z_more_than_value || stored(world).newest(Key::Z).stamp > 0 {
        y.extend(z);
    }
    facts.show_as("x", Fact::new("x", "", x).on_disk()).show_as("y", Fact::new("y", "", y).on_disk());
    facts.inspect(|| [disk_row(lang.pick("commits", "提交次数"), stored(world).stamp.to_string())]);
}

/// What the database has read for a client that has not received the answer yet.
fn awaited(world: &World, id: NodeId) -> Option<(Key, i64)> {
    match (client(world, id)?.sent?, database(world)?.answers[id.index()]?) {
        ((asked, Statement::Get(key)), (answered, Answer::Value(value))) if asked == answered => Some((key, value)),
        _ => None,
    }
}

/// A transaction's uncommitted writes, or before the first of those, what it has read.
fn progress(world: &World, transaction: &Transaction, lang: Lang) -> Option<Vec<Piece>> {
    let Transaction { writes, reads, .. } = transaction;
    let read = Key::ALL.map(|key| {
        let latest_read = reads.iter().rfind(|(read_key, _)| *read_key == key);
        latest_read.map(|(_, stamp)| stored(world).as_of(key, *stamp).value)
    });
    // A value that is still on its way to the client is set apart: "x=50 awaits y=50".
    if let Some((key, value)) = awaited(world, transaction.client).filter(|_| *writes == NO_VALUES) {
        let others = Key::ALL.into_iter().zip(read).filter(|(other, _)| *other != key);
        let received = others.filter_map(|(key, value)| Some(chip(key, value?)));
        return Some(received.chain([Piece::Words(say!(lang, "awaits", "待收")), chip(key, value)]).collect());
    }
    let (verb, values) = [(lang.pick("wrote", "写了"), *writes), (lang.pick("read", "读到"), read)]
        .into_iter()
        .find(|(_, values)| *values != NO_VALUES)?;
    let chips = Key::ALL.into_iter().zip(values).filter_map(|(key, value)| Some(chip(key, value?)));
    Some([Piece::Words(verb.to_owned())].into_iter().chain(chips).collect())
}

fn client_facts(world: &World, id: NodeId, lang: Lang, facts: &mut NodeFacts) {
    let Some(client) = client(world, id) else { return };
    let holders = names(blockers(world, id));
    let current = client.requests.first().map(|(_, request)| *request);
    let request = current.or(client.last_reply.map(|(request, _)| request));
    let words = request.map_or_else(|| say!(lang, "no request yet", "还没有请求"), |it| This::request(&it, lang));
    facts.show_as(lang.pick("request", "请求"), Fact::words("request", "", words));
    let last_answer = database(world).and_then(|it| it.answers[id.index()]);
    // An aborted client either pauses before its retry, with nothing sent, or has yet to receive the failure.
    let has_failed = client
        .sent
        .is_none_or(|(call, _)| last_answer.is_some_and(|(answered, answer)| answered == call && answer.is_failure()));
    let reply_if_idle = client.last_reply.filter(|_| current.is_none());
    let state = match (transaction(world, id), reply_if_idle) {
        _ if !holders.is_empty() => Some(vec![Piece::Bad(say!(lang, "waits for {holders}", "等待 {holders}"))]),
        (Some(transaction), _) => progress(world, transaction, lang),
        (_, Some((Request::Audit, Answer::Value(sum)))) => {
            Some(vec![Piece::Words(say!(lang, "total: {sum}", "合计：{sum}"))])
        }
        (_, Some((request, Answer::Ok))) if request.is_program() => {
            Some(vec![Piece::Good(say!(lang, "confirmed", "已确认"))])
        }
        (_, Some((_, reply))) => Some(vec![Piece::Words(words::answer(reply, lang))]),
        _ => (current.is_some_and(Request::is_program) && has_failed)
            .then(|| vec![Piece::Words(say!(lang, "aborted, will retry", "已中止，将重试"))]),
    };
    if let Some(pieces) = state {
        facts.show_as(lang.pick("transaction", "事务"), Fact::new("state", "", pieces));
    }
    facts.inspect(|| {
        [
            memory_row(lang.pick("open requests", "未完成的请求数"), client.requests.len().to_string()),
            memory_row(lang.pick("conflicts of this request", "本次请求的冲突数"), client.conflicts.to_string()),
        ]
    });
}
