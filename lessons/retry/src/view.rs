//! The view: the nodes on the stage, and their state.

pub mod burst;
pub mod chart;
pub mod measured;
mod plates;

pub(crate) use plates::{call_label, goodput};

use super::RetryLesson;
use super::setup::PARAMS;
use super::{outlook, spans, words};
use crate::protocol::policy::breaker::{Breaker, BreakerState};
use crate::protocol::{
    BACKUP, Budget, Client, Disk, FIRST_CLIENT, LogEntry, Node, OPERATOR, Op, Retry, SERVICE, Service, Stage, Variant,
};
use engine::i18n::{Lang, say};
use engine::sim::{NodeId, World};
use kit::scene::{self, Chart, NodeKind, Point, STAGE, Tint, Zone};
use kit::session::{Lesson, NodeFacts, Params, Past, Picture, Place, ReadSpans, Sampling, ViewRow};
use kit::{disk_row, joined, memory_row};

/// The colours of the stage, each with a meaning.
pub mod tints {
    use kit::scene::Tint;
    /// A retry, and a client that waits to retry.
    pub const RETRY: Tint = Tint(1);
    /// The operator and its log.
    pub const OPERATOR: Tint = Tint(2);
    /// The service and its answers.
    pub const SERVICE: Tint = Tint(3);
    /// A first attempt, and a client that waits for an answer.
    pub const REQUEST: Tint = Tint(5);
    /// Refusals, an open breaker, an alert.
    pub const REFUSED: Tint = Tint(6);
    /// An idempotency key.
    pub const KEY: Tint = Tint(4);
    /// The backup.
    pub const BACKUP: Tint = Tint(7);
}

/// How many of the backup's payments the State tab lists.
const LISTED_MAX: usize = 7;
/// How many log entries, or open requests of a client, the State tab lists.
const ENTRIES_MAX: usize = 3;
/// With more clients than this, each is drawn as just a coloured dot.
const DETAILED_MAX: u16 = 8;
/// The State tab shows at most this many clients.
const INSPECTED_MAX: u16 = 8;
/// The maximum number of clients in one row.
const ROW_MAX: u16 = 8;
/// The largest number of clients whose every link is drawn.
const LINKED_MAX: u16 = 8;
/// The largest number of clients whose links to the service are drawn.
const LINKED_TO_SERVICE_MAX: u16 = 40;

impl Picture for RetryLesson {
    type Memo = ();
    /// The State tab's rows that no single node can know, since they sum over all clients. Each is named in both
    /// languages.
    const OBSERVED: &'static [&'static str] = &[
        "requests",
        "请求",
        "attempts",
        "尝试",
        "amplification",
        "放大倍数",
        "success rate",
        "成功率",
        "fallbacks",
        "改用备用",
        "failed",
        "失败",
        "latency p50, p90, p99",
        "延迟 p50、p90、p99",
        "goodput, each of the last 10 s",
        "有效吞吐量（最近 10 秒）",
    ];
    const SAMPLING: Option<Sampling<Retry>> = Some(chart::SAMPLING);

    /// The service is at the top, between the backup and the operator. The clients are below, in a row or a grid.
    fn places(params: &Params) -> Vec<Place> {
        let (servers_y, clients_y) = (120.0, 500.0);
        let service = Place { at: Point { x: 400.0, y: servers_y }, radius: 54.0 };
        let backup = Place { at: Point { x: 130.0, y: servers_y }, radius: 40.0 };
        let operator = Place { at: Point { x: 670.0, y: servers_y }, radius: 40.0 };
        let mut all = vec![service, backup, operator];
        let clients = params.count(&PARAMS, "clients");
        if clients > ROW_MAX {
            all.extend(client_grid(clients));
        } else {
            let radius = if clients <= 4 { 38.0 } else { 30.0 };
            let row = scene::row(clients, clients_y).into_iter();
            all.extend(row.map(|at| Place { at, radius }));
        }
        all
    }
    fn zones(params: &Params, lang: Lang) -> Vec<Zone> {
        plates::zones(&Self::protocol(params), lang)
    }
    fn kind(_: &World<Retry>, id: NodeId, lang: Lang) -> NodeKind {
        plates::kind(id, lang)
    }
    fn name(_: &World<Retry>, id: NodeId) -> String {
        name(id)
    }
    fn is_server(world: &World<Retry>, id: NodeId) -> bool {
        !world.protocol().is_client(id)
    }
    /// Links to the service are drawn. With few clients, so are their links to the backup and the operator.
    fn is_linked(world: &World<Retry>, a: NodeId, b: NodeId) -> bool {
        // The ids run: the service, the backup, the operator, then the clients.
        let (retry, low, high) = (world.protocol(), a.min(b), a.max(b));
        if low == SERVICE {
            return high == BACKUP || retry.clients <= LINKED_TO_SERVICE_MAX;
        }
        let is_backup_or_operator = (low == BACKUP && retry.backup) || low == OPERATOR;
        is_backup_or_operator && retry.is_client(high) && retry.clients <= LINKED_MAX
    }
    fn side(world: &World<Retry>, nodes: &[NodeId], lang: Lang) -> Option<String> {
        outlook::side(world, nodes, lang).map(str::to_owned)
    }
    fn chart(world: &World<Retry>, past: &Past<'_>, (): &mut (), lang: Lang) -> Option<Chart> {
        if burst::is_burst(world.protocol()) {
            return Some(burst::chart(world, lang));
        }
        chart::chart(world, past, lang)
    }
    fn spans() -> Option<ReadSpans<Retry>> {
        Some(spans::read)
    }
}

/// Many clients as dots, in rows that span the stage and are centred on `MIDDLE_Y`.
fn client_grid(clients: u16) -> Vec<Place> {
    const MARGIN: f64 = 30.0;
    const HEIGHT_MAX: f64 = 300.0;
    const MIDDLE_Y: f64 = 445.0;
    let columns = if clients <= 40 { 10 } else { 25 };
    let rows = clients.div_ceil(columns);
    let column_width = (STAGE.x - 2.0 * MARGIN) / f64::from(columns);
    let radius = f64::min(column_width * 0.3, 16.0);
    let row_height = f64::min(column_width, HEIGHT_MAX / f64::from(rows));
    let top = MIDDLE_Y - row_height * (f64::from(rows) - 1.0) / 2.0;
    let at = |k: u16| Place {
        at: Point {
            x: MARGIN + column_width * (f64::from(k % columns) + 0.5),
            y: top + row_height * f64::from(k / columns),
        },
        radius,
    };
    (0..clients).map(at).collect()
}

/// A node's name.
pub fn name(id: NodeId) -> String {
    match id {
        SERVICE => "S".to_owned(),
        BACKUP => "B".to_owned(),
        OPERATOR => "L".to_owned(),
        NodeId(number) => format!("C{}", number - FIRST_CLIENT.0 + 1),
    }
}

/// The facts of a node.
pub fn node(world: &World<Retry>, id: NodeId, lang: Lang, facts: &mut NodeFacts) {
    let Some(slot) = world.slot(id) else { return };
    let (disk, node) = (&slot.disk, slot.node.as_ref());
    for fact in plates::facts(world, (id, slot), lang) {
        facts.show(fact);
    }
    match (id, node) {
        (SERVICE, _) => {
            let rows = || service_rows(world.protocol(), disk, node.and_then(Node::service), lang);
            facts.tint(tints::SERVICE).inspect(rows);
        }
        (BACKUP, _) => {
            facts.tint(tints::BACKUP).inspect(|| backup_rows(disk, lang));
        }
        (OPERATOR, _) => {
            facts.tint(tints::OPERATOR).inspect(|| operator_rows(world, disk, lang));
            if node.and_then(Node::operator).is_some_and(|it| it.alert) {
                facts.tint(tints::REFUSED).role(lang.pick("alert", "告警"));
            }
        }
        (_, Some(Node::Client(client))) => {
            facts.tint(client_tint(world.protocol(), client));
            if world.protocol().clients <= DETAILED_MAX {
                let timer = client.ops.first().and_then(|op| plates::timer(slot, op));
                let (role, _) = breaker_labels(client, lang);
                facts.timer(timer).role(role);
            }
            if id.0 < FIRST_CLIENT.0 + INSPECTED_MAX {
                facts.inspect(|| client_rows(client, disk, lang));
            }
        }
        _ => {}
    }
}

/// The colour shows the client's activity; if there are several, the most worrying one. It is all that a dot shows.
fn client_tint(retry: &Retry, client: &Client) -> Tint {
    let has = |is: fn(&Op) -> bool| client.ops.iter().any(is);
    if is_open(client) {
        tints::REFUSED
    } else if has(|op| matches!(op.stage, Stage::AtBackup(_))) {
        tints::BACKUP
    } else if has(|op| op.stage == Stage::Waiting || op.attempts > 1) {
        tints::RETRY
    } else if client.ops.is_empty() && burst::is_burst(retry) {
        burst::idle_tint(client)
    } else if client.ops.is_empty() {
        Tint::NEUTRAL
    } else {
        tints::REQUEST
    }
}

/// Whether a client's breaker is open.
pub fn is_open(client: &Client) -> bool {
    let state = client.breaker.as_ref().map(Breaker::state);
    matches!(state, Some(BreakerState::Open(_)))
}

/// The state of a client's breaker: as its role, and for the State tab.
#[rustfmt::skip]
fn breaker_labels(client: &Client, lang: Lang) -> (&'static str, &'static str) {
    match client.breaker.as_ref().map(Breaker::state) {
        None => ("", lang.pick("none", "无")),
        Some(BreakerState::Closed) => ("", lang.pick("closed", "闭合")),
        Some(BreakerState::Open(_)) => (lang.pick("breaker open", "断路器断开"), lang.pick("open", "断开")),
        Some(BreakerState::HalfOpen(_)) => (lang.pick("breaker half-open", "断路器半开"), lang.pick("half-open", "半开")),
    }
}

fn service_rows(retry: &Retry, disk: &Disk, service: Option<&Service>, lang: Lang) -> Vec<ViewRow> {
    let stored = |en, zh, count: u64| disk_row(lang.pick(en, zh), count.to_string());
    let counted = |en, zh, count: u64| memory_row(lang.pick(en, zh), count.to_string());
    let mut rows =
        vec![stored("charges", "扣款次数", disk.charges), stored("charged amount", "扣款总额", disk.charged)];
    let key_count = disk.receipts.len() as u64;
    match retry.variants.has(Variant::KeyInMemory) {
        true => rows.extend(service.map(|_| counted("idempotency keys", "幂等键", key_count))),
        false => rows.push(stored("idempotency keys", "幂等键", key_count)),
    }
    if let Some(service) = service {
        let busy = service.workers.iter().flatten().count();
        let busy = format!("{busy}/{}", service.workers.len());
        rows.extend([
            memory_row(lang.pick("workers busy", "忙碌的工作线程"), busy),
            counted("queue", "队列", service.queue.len() as u64),
            counted("calls finished", "处理完的调用", service.finished),
            counted("duplicates", "重复的调用", service.duplicates),
            counted("turned away", "拒绝的调用", service.shed),
        ]);
    }
    rows
}

fn backup_rows(disk: &Disk, lang: Lang) -> Vec<ViewRow> {
    let kept = disk.kept.iter().take(LISTED_MAX);
    let kept = kept.map(|call| format!("{} #{}", name(call.id.client), call.id.sequence));
    let more = match disk.kept.len().saturating_sub(LISTED_MAX) {
        0 => String::new(),
        more => format!(" +{more}"),
    };
    let kept = joined(kept, ", ") + &more;
    vec![disk_row(lang.pick("keeps", "保存的付款"), kept)]
}

fn operator_rows(world: &World<Retry>, disk: &Disk, lang: Lang) -> Vec<ViewRow> {
    let entry = |LogEntry { id, outcome, .. }: &LogEntry| {
        let outcome = words::outcome(*outcome, lang);
        format!("{} #{}: {outcome}", name(id.client), id.sequence)
    };
    let latest = disk.log.iter().rev().take(ENTRIES_MAX).map(entry);
    let count = disk.log.len().to_string();
    let mut rows = vec![
        disk_row(lang.pick("log entries", "日志条目"), count),
        disk_row(lang.pick("latest", "最新条目"), joined(latest, ", ")),
    ];
    rows.extend(measured::rows(world, lang));
    rows
}

fn client_rows(client: &Client, disk: &Disk, lang: Lang) -> Vec<ViewRow> {
    let op = |op: &Op| {
        let stage = words::stage(op.stage, lang);
        format!("#{} ({}): {stage}", op.sequence, op.attempts)
    };
    let under_way = joined(client.ops.iter().take(ENTRIES_MAX).map(op), ", ");
    let budget = match &client.budget {
        Budget::None => say!(lang, "none", "无"),
        Budget::Tokens(bucket) => {
            let milli = bucket.tokens_milli();
            let (tokens, tenths) = (milli / 1_000, milli / 100 % 10);
            format!("{tokens}.{tenths}")
        }
        Budget::Percent(_) => say!(lang, "percent", "百分比"),
    };
    let rate = client.breaker.as_ref().map(Breaker::failure_rate);
    let rate = rate.map_or_else(String::new, |(calls, percent)| format!(" ({percent} % / {calls})"));
    let (_, state) = breaker_labels(client, lang);
    let breaker = state.to_owned() + &rate;
    let price = joined(client.price.map(|price| price.to_string()), "");
    let in_memory = |en, zh, value| memory_row(lang.pick(en, zh), value);
    let sequence = disk.sequence.to_string();
    vec![
        disk_row(lang.pick("sequence", "请求序号"), sequence),
        in_memory("under way", "进行中", under_way),
        in_memory("retry budget", "重试预算", budget),
        in_memory("breaker", "断路器", breaker),
        in_memory("cached price", "缓存的价格", price),
        in_memory("unreported", "未上报", client.unreported.len().to_string()),
    ]
}
