//! The monitors behind the properties: double charges, late replies, too many retries, simultaneous retries, recovery,
//! and payments that the backup still holds.
//!
//! A monitor is called after each step, with that step's records, and returns a text when it hits. A `&mut` first
//! argument is its memory between steps. Four monitors report no violation, but what suspends a guarantee:
//! `client_impaired`, `budget_disturbed`, `stampede_excused` and `lost_payment`.

use super::payments::Payments;
use crate::protocol::Variant;
use crate::protocol::policy::idempotency::Key;
use crate::protocol::{BACKUP, BudgetRule, Call, Node, Note, Reply, Retry, Stage, Timer};
use crate::view::name;
use engine::checks::{Monitor, Signal};
use engine::i18n::{Text, say, text};
use engine::sim::{Input, Micros, NodeId, Record, RecordId, What, World};
use kit::scene::decimal;
use kit::session::short;
use kit::{add_once, answers, bilingual, find_in_notes, is_down, join_with, notes, runs_at_full_speed};
use litemap::LiteMap;
use std::collections::VecDeque;

/// For each client, the request numbers that were charged, sorted.
type ChargedNumbers = LiteMap<NodeId, Vec<u64>>;

/// Hits when one payment is charged twice. Request numbers identify payments, except at a client that has lost data and
/// reuses its numbers: [`Payments`] tracks those payments.
pub(super) fn charged_twice(
    (charged, payments): &mut (ChargedNumbers, Payments),
    world: &World<Retry>,
    records: &[Record<Retry>],
) -> Option<Text> {
    let what = match payments.follow(world, records) {
        Some(was_charged) => charged_request(records).filter(|_| was_charged).map(double_charge_text),
        None => number_charged_twice(charged, world, records),
    }?;
    // With one key for all attempts and no loss of data, only the key's expiry lets a second charge through.
    let retry = world.protocol();
    let has_one_key = ![Variant::NoKey, Variant::KeyForEachAttempt].into_iter().any(|it| retry.variants.has(it));
    if !has_one_key || world.last_data_loss().is_some() {
        return Some(what);
    }
    let (en, zh, kept_for) = (what.en, what.zh, short(retry.keep_keys_for));
    if retry.variants.has(Variant::KeyInMemory) {
        return Some(Text::made(
            format!("{en} It had forgotten the key, which it keeps only in memory, and for at most {kept_for}."),
            format!("{zh}它只把幂等键记在内存里，最多保留 {kept_for}，当时已经忘了这个键。"),
        ));
    }
    Some(Text::made(
        format!("{en} It had forgotten the key, which it keeps for only {kept_for} by its own clock."),
        format!("{zh}它按自己的时钟只把幂等键保留 {kept_for}，当时已经忘了这个键。"),
    ))
}

/// Hits when one request number is charged twice.
pub(super) fn number_charged_twice(
    charged: &mut ChargedNumbers,
    _: &World<Retry>,
    records: &[Record<Retry>],
) -> Option<Text> {
    let id = charged_request(records)?;
    let charged = charged.entry(id.client).or_default();
    let Err(index) = charged.binary_search(&id.sequence) else {
        return Some(double_charge_text(id));
    };
    charged.insert(index, id.sequence);
    None
}

/// The request that is charged in a step.
fn charged_request(records: &[Record<Retry>]) -> Option<Key> {
    find_in_notes(records, |_, note| match *note {
        Note::Charged { id, .. } => Some(id),
        _ => None,
    })
}

fn double_charge_text(id: Key) -> Text {
    let (whose, sequence) = (name(id.client), id.sequence);
    text!(
        "S charged the customer of {whose} twice for one payment, request {sequence}.",
        "S 为 {whose} 的同一笔付款（请求 {sequence}）向客户扣款两次。"
    )
}

/// Whether a node runs at full speed, with a clock of the right rate.
fn is_healthy(world: &World<Retry>, id: NodeId) -> bool {
    let slot = world.slot(id);
    runs_at_full_speed(world, id) && slot.is_some_and(|slot| slot.clock.drift_ppm() == 0)
}

/// Hits when a fault impairs a client, so that [`missed_deadline`] no longer holds it to its deadlines.
pub(super) fn client_impaired(world: &World<Retry>, records: &[Record<Retry>]) -> Option<Text> {
    let mut faulted = records.iter().filter_map(|record| match record.what {
        What::Input { node, .. } => node,
        What::Spoiled { node, .. } => Some(node),
        _ => None,
    });
    let who = name(faulted.find(|id| world.protocol().is_client(*id) && !is_healthy(world, *id))?);
    Some(text!(
        "{who} was down, paused or slow, or its clock ran at the wrong rate.",
        "{who} 曾宕机、停顿或变慢，或者它的时钟快慢不准。"
    ))
}

/// Hits when a fault lets a client retry more often than [`Retry::retries_max`] allows for.
pub(super) fn budget_disturbed(world: &World<Retry>, records: &[Record<Retry>]) -> Option<Text> {
    budget_refilled(world, records).or_else(|| budget_drifts(world, records))
}

/// Hits when the clock of a client drifts, and its budget is a percentage, whose window that clock measures.
fn budget_drifts(world: &World<Retry>, records: &[Record<Retry>]) -> Option<Text> {
    let has_window = matches!(world.protocol().budget, BudgetRule::Percent { .. });
    let drifts = |id| world.slot(id).is_some_and(|slot| slot.clock.drift_ppm() != 0);
    let who = records.iter().find_map(|record| match record.what {
        What::Input { node: Some(id), .. } if has_window && world.protocol().is_client(id) && drifts(id) => {
            Some(name(id))
        }
        _ => None,
    })?;
    Some(text!(
        "the clock by which {who} measures its budget ran at the wrong rate.",
        "{who} 用来计算预算的时钟快慢不准。"
    ))
}

/// Hits when a client restarts with a full budget, so that [`overloaded`] resets its count of retries.
fn budget_refilled(world: &World<Retry>, records: &[Record<Retry>]) -> Option<Text> {
    let who = records.iter().find_map(|record| match record.what {
        What::Booted { node } if record.at > Micros::ZERO && world.protocol().is_client(node) => Some(name(node)),
        _ => None,
    })?;
    Some(text!("{who} restarted with a full budget.", "{who} 重启后预算又满了。"))
}

/// A request that has no outcome yet.
#[derive(Clone, Hash)]
pub(super) struct OpenRequest {
    client: NodeId,
    sequence: u64,
    /// The deadline in true time, not by the client's clock.
    due: Micros,
    /// Whether a later request got the same number. This changes only the wording of the hit.
    is_reused: bool,
}

/// Hits when a request has no outcome by its deadline. `open` has the requests under way, earliest deadline first.
pub(super) fn missed_deadline(
    open: &mut VecDeque<OpenRequest>,
    world: &World<Retry>,
    records: &[Record<Retry>],
) -> Option<Text> {
    // Deadlines are not enforced for a client that was paused, slowed or restarted, or whose clock drifts.
    let is_healthy = |id| is_healthy(world, id);
    let restarted = records.iter().find_map(|record| match record.what {
        What::Booted { node } => Some(node),
        _ => None,
    });
    let mut may_health_change = restarted.is_some();
    for record in records {
        match record.what {
            What::Invoked { node, op, .. } => {
                // Only a client that has lost data can use a number again.
                if world.last_data_loss().is_some() {
                    for earlier in open.iter_mut() {
                        earlier.is_reused |= (earlier.client, earlier.sequence) == (node, op);
                    }
                }
                let due = record.at + world.protocol().deadline;
                open.push_back(OpenRequest { client: node, sequence: op, due, is_reused: false });
            }
            What::Replied { node, op, .. } => {
                // Of two open requests with one number, a client ends the later one first.
                let index = open.iter().rposition(|request| (request.client, request.sequence) == (node, op));
                if let Some(index) = index {
                    open.remove(index);
                }
            }
            What::Input { .. } | What::Spoiled { .. } => may_health_change = true,
            _ => {}
        }
    }
    // Only a fault or a restart changes a client's health, so in other steps only the newest request needs a check.
    if may_health_change || open.back().is_some_and(|newest| !is_healthy(newest.client)) {
        open.retain(|request| is_healthy(request.client) && restarted != Some(request.client));
    }
    let OpenRequest { client, sequence, due, is_reused } = open.front()?;
    (*due < world.now()).then(|| {
        let who = name(*client);
        let most = decimal(world.protocol().deadline.0 as f64 / 1e6, 1);
        if *is_reused {
            return text!(
                "{who} gave two requests the number {sequence}, and did not report the outcome of the first within {most} seconds.",
                "{who} 给两个请求都用了编号 {sequence}，却没有在 {most} 秒内告知前一个的结果。"
            );
        }
        text!(
            "{who} did not report the outcome of request {sequence} within {most} seconds.",
            "{who} 应在 {most} 秒内告知请求 {sequence} 的结果，却一直没有消息。"
        )
    })
}

/// The times of recent requests and retries, of all clients.
#[derive(Clone, Hash, Default)]
pub(super) struct Load {
    requests: VecDeque<Micros>,
    retries: VecDeque<Micros>,
}

/// Retries are counted over this time, and requests over twice this time.
const LOAD_WINDOW: Micros = Micros::from_s(10);

/// Drops the items older than `oldest`.
fn forget<T>(times: &mut VecDeque<T>, oldest: Micros, at: impl Fn(&T) -> Micros) {
    while times.front().is_some_and(|time| at(time) < oldest) {
        times.pop_front();
    }
}

/// Hits when there are more retries than the budgets allow. A client's restart resets the count, and
/// [`budget_drifts`] ends it.
pub(super) fn overloaded(
    (load, has_drifted): &mut (Load, bool),
    world: &World<Retry>,
    records: &[Record<Retry>],
) -> Option<Text> {
    *has_drifted |= budget_drifts(world, records).is_some();
    if *has_drifted {
        return None;
    }
    let resets_at_restart = true;
    let (who, retries, most) = excess(load, resets_at_restart, world, records)?;
    Some(text!(
        "{who} retries although the budget is spent: {retries} retries in ten seconds, where {most} are allowed.",
        "预算已经用完，{who} 仍要重试：十秒内共有 {retries} 次重试，而只允许 {most} 次。"
    ))
}

/// Like [`overloaded`], but restarts do not reset the count.
pub(super) fn overloaded_regardless(load: &mut Load, world: &World<Retry>, records: &[Record<Retry>]) -> Option<Text> {
    let resets_at_restart = false;
    let (_, retries, most) = excess(load, resets_at_restart, world, records)?;
    Some(text!(
        "There were {retries} retries in ten seconds, where {most} are allowed.",
        "十秒内共有 {retries} 次重试，而只允许 {most} 次。"
    ))
}

/// The client whose retry is one too many, the number of retries, and their limit.
fn excess(
    load: &mut Load,
    resets_at_restart: bool,
    world: &World<Retry>,
    records: &[Record<Retry>],
) -> Option<(String, u64, u64)> {
    let before = load.retries.len();
    let mut retrying_client = None;
    for record in records {
        match record.what {
            What::Invoked { .. } => load.requests.push_back(record.at),
            // A retry counts when the client decides on it, before its backoff.
            What::Noted { node, note: Note::WillRetry { .. } | Note::Hedged { .. } } => {
                load.retries.push_back(record.at);
                retrying_client = Some(node);
            }
            // A client restarts with a full bucket.
            What::Booted { node } if resets_at_restart && world.protocol().is_client(node) => load.retries.clear(),
            _ => {}
        }
    }
    if load.retries.len() == before {
        return None;
    }
    let now = world.now();
    forget(&mut load.requests, now - LOAD_WINDOW - LOAD_WINDOW, |at| *at);
    forget(&mut load.retries, now - LOAD_WINDOW, |at| *at);
    let (requests, retries) = (load.requests.len() as u64, load.retries.len() as u64);
    let most = world.protocol().retries_max(requests, LOAD_WINDOW)?;
    let who = name(retrying_client.filter(|_| retries > most)?);
    Some((who, retries, most))
}

/// At most this many of the clients that retry together are named.
const NAMED_MAX: usize = 12;

/// The window within which events count as simultaneous.
const SIMULTANEOUS: Micros = Micros::from_ms(10);

/// The time and the client of the latest retries.
type Retries = VecDeque<(Micros, NodeId)>;

/// Hits when six in ten clients retry simultaneously, whatever the cause.
pub(super) fn stampede(sent: &mut Retries, world: &World<Retry>, records: &[Record<Retry>]) -> Option<Text> {
    stampede_among(|_| true, sent, world, records)
}

/// Like [`stampede`], but counts only the clients that jitter can keep apart. Their waits end when they were drawn to,
/// and they retry one request at a time. `disturbed` has the clients whose waits a fault has changed.
pub(super) fn stampede_despite_jitter(
    (sent, disturbed): &mut (Retries, Vec<NodeId>),
    world: &World<Retry>,
    records: &[Record<Retry>],
) -> Option<Text> {
    for record in records {
        let What::Input { input, node } = &record.what else { continue };
        let affected = match **input {
            Input::FireTimer(id, _) => Some(id),
            // A crash ends a client's waits, and changes no later one.
            _ => node.filter(|id| !is_healthy(world, *id) && !is_down(world, *id)),
        };
        if let Some(id) = affected {
            add_once(disturbed, id);
        }
    }
    let has_one_request = |id| {
        let ops = world.node(id).and_then(Node::client).into_iter().flat_map(|client| &client.ops);
        ops.filter(|op| !matches!(op.stage, Stage::AtBackup(_))).count() <= 1
    };
    stampede_among(|id| !disturbed.contains(&id) && has_one_request(id), sent, world, records)
}

/// Hits at a stampede. It matters only if [`stampede_despite_jitter`] has not reported that stampede.
pub(super) fn stampede_excused(sent: &mut Retries, world: &World<Retry>, records: &[Record<Retry>]) -> Option<Text> {
    stampede(sent, world, records).map(|_| {
        Text::new(
            "clients had several requests under way, or a fault changed how long they waited.",
            "客户端同时有多个请求未完成，或者故障改变了它们的等待时间。",
        )
    })
}

/// Hits when six in ten clients retry simultaneously, and `counts` is true for each of them.
fn stampede_among(
    counts: impl Fn(NodeId) -> bool,
    sent: &mut Retries,
    world: &World<Retry>,
    records: &[Record<Retry>],
) -> Option<Text> {
    for record in records {
        if let What::Fired { node, timer: Timer::Backoff(_) } = record.what
            && !sent.iter().any(|(_, id)| *id == node)
            && counts(node)
        {
            sent.push_back((record.at, node));
        }
    }
    forget(sent, world.now() - SIMULTANEOUS, |(at, _)| *at);
    let (together, clients) = (sent.len(), usize::from(world.protocol().clients));
    let is_six_in_ten = together * 10 >= clients * 6;
    is_six_in_ten.then(|| {
        bilingual(|lang| {
            let names = sent.iter().map(|(_, id)| name(*id)).take(NAMED_MAX);
            let more = (together > NAMED_MAX).then(|| "…".to_owned());
            let names = join_with(names.chain(more), lang.pick(", ", "、"));
            say!(
                lang,
                "{together} of {clients} clients retried within ten milliseconds: {names}.",
                "{clients} 个客户端中有 {together} 个在十毫秒之内一起重试：{names}。"
            )
        })
    })
}

/// How many requests in a row the service has answered since the last fault or cure.
#[derive(Clone, Hash, Default)]
pub(super) struct Recovers {
    last_fault: Option<RecordId>,
    in_row: u64,
}

/// How many answers in a row count as recovery: two for each client that sends automatic requests, and at least four.
fn in_row_min(retry: &Retry) -> u64 {
    match retry.client_period {
        Micros::ZERO => 4,
        _ => u64::from(retry.clients).saturating_mul(2).max(4),
    }
}

/// Whether the service itself answered, and not the backup or the cache.
pub(super) fn is_answered(reply: Option<&Reply>) -> bool {
    matches!(reply, Some(Reply::Paid { .. } | Reply::Price { cached: false, .. }))
}

impl Monitor<Retry> for Recovers {
    fn observe(&mut self, world: &World<Retry>, records: &[Record<Retry>]) -> Signal {
        if world.last_fault() != self.last_fault {
            self.last_fault = world.last_fault();
            self.in_row = 0;
            return Signal::Reset;
        }
        for (_, _, reply) in answers(records) {
            self.in_row = if is_answered(reply) { self.in_row + 1 } else { 0 };
        }
        if self.in_row < in_row_min(world.protocol()) {
            return Signal::Quiet;
        }
        Signal::Hit(Text::new("The service has answered many requests in a row.", "服务已连续答复许多请求。"))
    }
}

/// Remembers the payments that the backup has stored, until they are charged.
fn track_owed(owed: &mut Vec<Key>, records: &[Record<Retry>]) {
    for (_, note) in notes(records) {
        match note {
            Note::Kept { id } => owed.push(*id),
            Note::Settled { id } => owed.retain(|other| other != id),
            _ => {}
        }
    }
}

/// The payments on the backup's disk.
fn kept(world: &World<Retry>) -> &[Call] {
    world.slot(BACKUP).map_or(&[], |slot| &slot.disk.kept)
}

/// Every payment that the backup has stored is charged.
#[derive(Clone, Hash, Default)]
pub(super) struct Settles {
    last_fault: Option<RecordId>,
    owed: Vec<Key>,
}

impl Monitor<Retry> for Settles {
    fn observe(&mut self, world: &World<Retry>, records: &[Record<Retry>]) -> Signal {
        track_owed(&mut self.owed, records);
        let is_disk_fault = |record: &Record<Retry>| matches!(record.what, What::Spoiled { .. });
        if world.last_fault() != self.last_fault || records.iter().any(is_disk_fault) {
            self.last_fault = world.last_fault();
            return Signal::Reset;
        }
        let is_any_unsettled = !self.owed.is_empty() || !kept(world).is_empty();
        // The empty backup at the very start of a run proves nothing.
        if is_any_unsettled || world.now() == Micros::ZERO {
            return Signal::Quiet;
        }
        Signal::Hit(Text::new("The backup has nothing left to pass on.", "备用节点已没有未结的付款。"))
    }
}

/// Hits while the backup owes more payments than its disk has.
pub(super) fn lost_payment(owed: &mut Vec<Key>, world: &World<Retry>, records: &[Record<Retry>]) -> Option<Text> {
    track_owed(owed, records);
    (owed.len() > kept(world).len())
        .then(|| Text::new("the backup's disk lost a payment.", "备用节点的磁盘丢了一笔付款。"))
}
