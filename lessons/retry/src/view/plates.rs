//! The layout of the stage, the facts on each plate, and the labels of calls.
//!
//! The plates depend on the number of clients:
//! - With a few, each client shows its oldest open request (an `Op`), and the service its idempotency keys and charges.
//! - In a *crowd*, which is more than `DETAILED_MAX` clients, a client has one fact, and the service shows its load.
//! - A *burst* is a crowd that sends more calls at once than the service can hold. Its facts come from [`burst`].

use super::{DETAILED_MAX, burst, is_open, measured, tints};
use crate::protocol::policy::breaker::{Breaker, BreakerState};
use crate::protocol::policy::idempotency::Key;
use crate::protocol::{
    BACKUP, Budget, Call, Client, FIRST_CLIENT, Message, Node, OPERATOR, Op, Request, Retry, SERVICE, Stage, Timer,
    Variant,
};
use crate::story::goodput_percent;
use engine::i18n::{Lang, say};
use engine::sim::{InFlight, NodeId, Power, Slot, World};
use kit::scene::{Capsule, Dot, Fact, Form, NodeKind, Pictogram, Piece, QueuedCall, Spot, TimerArc, Zone};
use kit::timer_arc;

/// How many idempotency keys the service's plate shows.
const KEYS_SHOWN_MAX: usize = 3;
/// The progress of a message that has reached its receiver, in parts per million of its way.
const ARRIVED_PPM: u32 = 1_000_000;

/// The clients face the service: from the left on a laptop, from above on a phone. The log and the backup stand on
/// either side of the calls' path. `x` and `y` are fractions of the stage.
pub fn zones(retry: &Retry, lang: Lang) -> Vec<Zone> {
    let clients = retry.clients;
    let all = (0..clients).map(|k| NodeId(FIRST_CLIENT.0 + k));
    let is_crowd = clients > DETAILED_MAX;
    let service_rows = if is_crowd { 3 } else { 2 };
    let client_zone = match clients {
        1 => Zone::of(Form::Line, all)
            .on_laptop(Spot::on_stage().x(0.0).y(0.5).box_width_px(240.0).box_rows(3).large())
            .on_phone(Spot::on_stage().x(0.5).y(0.0).box_width_px(360.0).box_rows(2)),
        2..=4 => Zone::of(Form::Line, all)
            .on_laptop(Spot::on_stage().x(0.0).y(0.0..=1.0).box_width_px(230.0).box_rows(2))
            .on_phone(Spot::on_stage().x(0.0..=1.0).y(0.0).box_width_px(170.0).box_rows(2)),
        _ if !is_crowd => Zone::of(Form::Grid, all)
            .on_laptop(Spot::on_stage().x(0.0..=0.2).y(0.0..=1.0).box_width_px(130.0).box_rows(1))
            .on_phone(Spot::on_stage().x(0.0..=1.0).y(0.0..=0.2).box_width_px(84.0)),
        _ => Zone::of(Form::Grid, all)
            .on_laptop(Spot::on_stage().x(0.0..=0.2).y(0.0..=1.0))
            .on_phone(Spot::on_stage().x(0.0..=1.0).y(0.0..=0.16))
            .captioned(lang.pick("Clients", "客户端")),
    };
    if is_crowd && !burst::is_burst(retry) {
        return zones_with_queue(client_zone);
    }
    let log_and_backup_x = if is_crowd { 1.0 } else { 0.5 };
    let laptop = Spot::on_stage().x(log_and_backup_x).box_width_px(190.0).box_rows(1);
    let phone = Spot::on_stage().y(0.48).box_width_px(128.0).box_rows(1);
    vec![
        client_zone,
        Zone::of(Form::Line, [OPERATOR]).on_laptop(laptop.y(0.0)).on_phone(phone.x(0.0)).introduced_later(),
        Zone::of(Form::Line, [BACKUP]).on_laptop(laptop.y(1.0)).on_phone(phone.x(1.0)).introduced_later(),
        Zone::of(Form::Line, [SERVICE])
            .on_laptop(Spot::on_stage().x(1.0).y(0.5).box_width_px(260.0).box_rows(service_rows).large())
            .on_phone(Spot::on_stage().x(0.5).y(1.0).box_width_px(360.0).box_rows(service_rows)),
    ]
}

/// The service's plate is large enough for its queue. On a phone, the log and the backup stand beside the crowd.
fn zones_with_queue(crowd: Zone) -> Vec<Zone> {
    let laptop = Spot::on_stage().x(1.0).box_width_px(190.0).box_rows(1);
    let phone = Spot::on_stage().x(1.0).box_width_px(112.0);
    vec![
        crowd.on_phone(Spot::on_stage().x(0.0..=0.62).y(0.0..=0.16)),
        Zone::of(Form::Line, [OPERATOR]).on_laptop(laptop.y(0.0)).on_phone(phone.y(0.0)).introduced_later(),
        Zone::of(Form::Line, [BACKUP]).on_laptop(laptop.y(1.0)).on_phone(phone.y(0.19)).introduced_later(),
        Zone::of(Form::Line, [SERVICE])
            .on_laptop(Spot::on_stage().x(1.0).y(0.5).box_width_px(580.0).box_rows(9))
            .on_phone(Spot::on_stage().x(0.5).y(1.0).box_width_px(420.0).box_rows(7)),
    ]
}

pub fn kind(id: NodeId, lang: Lang) -> NodeKind {
    let (pictogram, en, zh) = match id {
        SERVICE => (Pictogram::Server, "Service", "服务"),
        BACKUP => (Pictogram::Disk, "Backup", "备用节点"),
        OPERATOR => (Pictogram::Bell, "Log", "运维日志"),
        _ => (Pictogram::Laptop, "Client", "客户端"),
    };
    NodeKind::new(pictogram, lang.pick(en, zh))
}

fn key_label(key: Key, lang: Lang) -> String {
    // A key is normally the request's number. `Variant::KeyForEachAttempt` puts that number in the upper 32 bits and
    // the attempt's in the lower, which is shown as "request.attempt".
    let number = match key.sequence >> 32 {
        0 => key.sequence.to_string(),
        request => format!("{request}.{}", key.sequence as u32),
    };
    match key.client {
        FIRST_CLIENT => say!(lang, "key {number}", "键 {number}"),
        other => say!(lang, "key {}-{number}", "键 {}-{number}", super::name(other)),
    }
}

fn key_chip(key: Key, lang: Lang) -> Piece {
    Piece::Chip(key_label(key, lang), tints::KEY)
}

fn request_label(request: &Request, lang: Lang) -> String {
    match request {
        Request::Pay { amount } => say!(lang, "pay {amount}", "支付 {amount}"),
        Request::Quote => say!(lang, "price?", "询价"),
    }
}

pub fn facts(world: &World<Retry>, (id, slot): (NodeId, &Slot<Retry>), lang: Lang) -> Vec<Fact> {
    let is_crowd = world.protocol().clients > DETAILED_MAX;
    let is_burst = burst::is_burst(world.protocol());
    match id {
        SERVICE if is_burst => burst::service(world.protocol(), slot, lang),
        SERVICE if is_crowd => load_facts(world, slot, lang),
        SERVICE => ledger_facts(world, slot, lang),
        BACKUP => {
            let kept = slot.disk.kept.iter().take(1).map(|call| key_chip(call.id, lang));
            // A single payment is shown by its key, any other number as a count.
            let value = match slot.disk.kept.len() {
                1 => kept.collect(),
                count => vec![Piece::Words(count.to_string())],
            };
            vec![Fact::new("kept", lang.pick("keeps", "暂存"), value).on_disk()]
        }
        OPERATOR => {
            let count = slot.disk.log.len().to_string();
            vec![Fact::words("reports", lang.pick("problems", "问题"), count).on_disk()]
        }
        _ => match slot.node.as_ref().and_then(Node::client) {
            Some(client) if is_burst => vec![burst::client(client, lang)],
            Some(client) if is_crowd => vec![crowd_client_fact(world.protocol(), client, lang)],
            Some(client) => request_facts(world, (id, slot), client, lang),
            None => Vec::new(),
        },
    }
}

/// What the service has stored. Of the keys, it shows the first client's latest.
fn ledger_facts(world: &World<Retry>, slot: &Slot<Retry>, lang: Lang) -> Vec<Fact> {
    let last = world.slot(FIRST_CLIENT).map_or(0, |client| client.disk.sequence);
    let keys = (0..=last).rev().map(|sequence| Key { client: FIRST_CLIENT, sequence });
    let keys = keys.filter(|key| slot.disk.receipts.receipt(*key).is_some());
    let count = slot.disk.receipts.len().min(KEYS_SHOWN_MAX);
    let mut keys: Vec<Piece> = keys.take(count).map(|key| key_chip(key, lang)).collect();
    keys.reverse();
    let keys_left_out = slot.disk.receipts.len() - keys.len();
    match keys_left_out {
        0 if keys.is_empty() => keys.push(Piece::Words(lang.pick("none", "无").to_owned())),
        0 => {}
        _ => keys.insert(0, Piece::Words("…".to_owned())),
    }
    let mut charges = vec![Piece::Words(format!("{}×", slot.disk.charges))];
    let service = slot.node.as_ref().and_then(Node::service);
    // A client's `sequence` counts its requests, so more charges than their sum prove a double charge.
    let requests: u64 = world.protocol().client_ids().filter_map(|id| Some(world.slot(id)?.disk.sequence)).sum();
    // Keys count payments only if all attempts of a payment share one.
    let paid = if world.protocol().variants.has(Variant::KeyForEachAttempt) { 0 } else { slot.disk.receipts.len() };
    if slot.disk.charges > requests {
        charges.push(Piece::Bad(say!(lang, "a double charge", "重复扣款")));
    } else if service.is_some_and(|service| service.duplicates > 0) {
        charges.push(Piece::Good(say!(lang, "no duplicate", "没有重复扣款")));
    } else if paid > 1 && paid as u64 == slot.disk.charges {
        charges.push(Piece::Words(say!(lang, "for {paid} payments", "对应 {paid} 笔付款")));
    }
    let mut keys = Fact::new("keys", lang.pick("keys it has seen", "见过的键"), keys);
    keys.durable = !world.protocol().variants.has(Variant::KeyInMemory);
    let keys = (keys.durable || service.is_some()).then_some(keys);
    keys.into_iter().chain([Fact::new("charges", lang.pick("charged", "已扣款"), charges).on_disk()]).collect()
}

/// Whether a client still waits for the answer to this attempt. It has given up on those before `round_from`.
fn is_awaited(world: &World<Retry>, call: &Call) -> bool {
    let client = world.node(call.id.client).and_then(Node::client);
    let op = client.and_then(|it| it.ops.iter().find(|op| op.sequence == call.id.sequence));
    op.is_some_and(|op| op.stage == Stage::Calling && op.round_from <= call.attempt)
}

/// The calls that have reached a paused service. They count as in flight until it resumes and queues them.
pub fn held_by_pause(world: &World<Retry>) -> impl Iterator<Item = &Call> {
    let has_arrived =
        move |flight: &&InFlight<Retry>| flight.to == SERVICE && flight.at_ppm(world.now()) == ARRIVED_PPM;
    world.in_flight().values().filter(has_arrived).filter_map(|flight| match &*flight.payload {
        Message::Call(call) => Some(call),
        _ => None,
    })
}

/// How the service copes with a crowd. A waiting call is *abandoned* if its client no longer waits for the answer, and
/// the service is *behind* if most waiting calls are.
fn load_facts(world: &World<Retry>, slot: &Slot<Retry>, lang: Lang) -> Vec<Fact> {
    let Some(service) = slot.node.as_ref().and_then(Node::service) else {
        return Vec::new();
    };
    let as_tile = |call: &Call| match call.attempt {
        _ if !is_awaited(world, call) => QueuedCall::Abandoned,
        0 | 1 => QueuedCall::First,
        _ => QueuedCall::Retry,
    };
    let queue = Vec::from_iter(service.queue.iter().map(|job| &job.call).chain(held_by_pause(world)).map(as_tile));
    let workers = service.workers.iter().map(|job| job.as_ref().map(|job| as_tile(&job.call))).collect();
    let (waiting, abandoned) = (queue.len(), queue.iter().filter(|call| **call == QueuedCall::Abandoned).count());
    let abandoned_style = if abandoned == 0 { Piece::Words } else { Piece::Bad };
    let is_behind = slot.power == Power::Up && abandoned * 2 > waiting;
    let label = if is_behind { lang.pick("is running", "正在运行") } else { lang.pick("answers", "答复") };
    // The goodput is given in words. It is counted by whole seconds here, so a number would differ from the chart's.
    let second = world.now().0 / 1_000_000;
    let has_none_yet = measured::each(world).all(|stats| stats.goodput_in(second) == 0);
    let is_silent = has_none_yet && goodput(world) == 0;
    let answers = match slot.power {
        Power::Paused(_) => Piece::Bad(say!(lang, "none now", "现在没有")),
        _ if is_behind => Piece::Bad(say!(lang, "but far behind", "但积压严重")),
        _ if abandoned > 0 => Piece::Words(say!(lang, "some too late", "有些太迟")),
        _ if is_silent => Piece::Words(say!(lang, "none in time", "没有及时的")),
        _ if has_none_yet && goodput_percent(world) < 50 => Piece::Words(say!(lang, "few in time", "及时的很少")),
        _ => Piece::Good(say!(lang, "in time", "及时")),
    };
    vec![
        Fact::new("goodput", label, vec![answers]),
        Fact::words("queue", lang.pick("calls waiting", "积压的调用"), waiting.to_string()).queued(queue, workers),
        Fact::new(
            "stale",
            lang.pick("of those, given up", "其中已被放弃"),
            vec![abandoned_style(abandoned.to_string())],
        ),
    ]
}

/// What one of a crowd is doing, and whether it may retry.
fn crowd_client_fact(retry: &Retry, client: &Client, lang: Lang) -> Fact {
    let will_retry = say!(lang, "{} ms: will retry", "{} 毫秒：即将重试", retry.timeout.as_ms());
    let is_waiting = client.ops.iter().any(|op| op.stage == Stage::Waiting);
    let (label, value) = match &client.budget {
        Budget::Tokens(bucket) if !bucket.allows() => {
            (lang.pick("budget spent:", "预算用完："), lang.pick("no more retries", "不再重试"))
        }
        _ if is_waiting => (lang.pick("timeout", "超时"), will_retry.as_str()),
        _ if client.ops.is_empty() => (lang.pick("idle", "空闲"), ""),
        _ => (lang.pick("waits for a reply", "等待回复"), ""),
    };
    Fact::words("budget", label, value)
}

/// How many requests were answered in time in the last full second.
pub fn goodput(world: &World<Retry>) -> u32 {
    let second = (world.now().0 / 1_000_000).saturating_sub(1);
    measured::each(world).map(|stats| stats.goodput_in(second)).sum()
}

/// `None` while the breaker simply allows calls, so that its name first appears with its effect.
fn breaker_fact(client: &Client, lang: Lang) -> Option<Fact> {
    // A breaker clears its window when it changes state. So a closed one with an empty window, after earlier successes,
    // has just passed its test calls.
    let has_no_calls = |breaker: &Breaker| matches!(breaker.failure_rate(), (0, _percent));
    let has_passed_tests = client.stats.answered > 0 && client.breaker.as_ref().is_some_and(has_no_calls);
    let state = match client.breaker.as_ref()?.state() {
        BreakerState::Open(_) => Piece::Bad(say!(lang, "open: no calls", "断开：不再调用")),
        BreakerState::HalfOpen(_) => Piece::Words(say!(lang, "half-open: a test", "半开：正在试探")),
        BreakerState::Closed if has_passed_tests => Piece::Good(say!(lang, "tests pass: closed", "试探成功，已闭合")),
        BreakerState::Closed => return None,
    };
    Some(Fact::new("breaker", lang.pick("circuit breaker", "断路器"), vec![state]))
}

/// A client's payment that the backup has yet to pass on.
fn handed_over(world: &World<Retry>, id: NodeId, lang: Lang) -> Option<Fact> {
    let kept = &world.slot(BACKUP)?.disk.kept;
    let call = kept.iter().find(|call| call.id.client == id)?;
    let value = vec![Piece::Words(request_label(&call.request, lang)), key_chip(call.id, lang)];
    let label = lang.pick("left for later", "留待以后");
    Some(Fact::new("wish", label, value))
}

/// What a client wants, how often it has tried, and what it waits for.
fn request_facts(world: &World<Retry>, (id, slot): (NodeId, &Slot<Retry>), client: &Client, lang: Lang) -> Vec<Fact> {
    let retry = world.protocol();
    let breaker = breaker_fact(client, lang);
    let wants = lang.pick("wants to", "要办的事");
    let Some(op) = client.ops.first() else {
        let idle = || Fact::words("wish", lang.pick("waiting for", "待办请求"), lang.pick("nothing", "无"));
        let mut facts = vec![handed_over(world, id, lang).unwrap_or_else(idle)];
        facts.extend(breaker);
        if is_open(client) {
            let why = lang.pick("too many failures", "失败太多");
            facts.push(Fact::words("why", lang.pick("because of", "原因"), why));
        }
        return facts;
    };
    let mut value = vec![Piece::Words(request_label(&op.request, lang))];
    let key = Key { client: id, sequence: op.sequence };
    let has_one_key = !retry.variants.has(Variant::NoKey) && !retry.variants.has(Variant::KeyForEachAttempt);
    value.extend(has_one_key.then(|| key_chip(key, lang)));
    let dot = |attempt| Dot {
        of: id,
        tint: if attempt > 1 { tints::RETRY } else { tints::REQUEST },
        filled: attempt <= op.attempts,
    };
    let (made, most) = (op.attempts, retry.attempts_max);
    let attempts = vec![
        Piece::Words(say!(lang, "{made} of {most}", "第 {made} 次，最多 {most} 次")),
        Piece::Dots((1..=most).map(dot).collect()),
    ];
    let waits = match op.stage {
        Stage::Calling => lang.pick("waits for a reply", "等待回复"),
        Stage::Waiting => lang.pick("waits to retry", "等待重试"),
        Stage::AtBackup(_) => lang.pick("waits for the backup", "等待备用节点"),
    };
    let timer = timer(slot, op).map(Piece::Timer);
    let facts = [
        Fact::new("wish", wants, value),
        Fact::new("timer", waits, timer.into_iter().collect()),
        Fact::new("attempt", lang.pick("attempt", "尝试"), attempts),
    ];
    facts.into_iter().chain(breaker).collect()
}

/// The timer that a request waits for.
pub fn timer(slot: &Slot<Retry>, op: &Op) -> Option<TimerArc> {
    let timer = match op.stage {
        Stage::Calling => Timer::Attempt,
        Stage::Waiting => Timer::Backoff,
        Stage::AtBackup(_) => Timer::Deadline,
    };
    timer_arc(slot, &timer(op.sequence))
}

/// What a call says on the stage.
pub fn call_label(call: &Call, lang: Lang) -> Capsule {
    let capsule = Capsule::new(match call.attempt {
        0 | 1 => request_label(&call.request, lang),
        _ => say!(lang, "again: {}", "重试：{}", request_label(&call.request, lang)),
    });
    match call.key {
        Some(key) => capsule.carrying(key_label(key, lang), tints::KEY),
        None => capsule,
    }
}
