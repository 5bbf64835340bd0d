//! How the three designs are drawn: each node's icon, status, colour, countdown and links. Nodes that repair stand
//! above nodes that work.
//!
//! The designs (`Mode`) are a supervision tree; a kubelet that probes and restarts workers, which need a database and
//! serve behind a balancer; and reconciliation, where controllers write a plan to a store and hosts read it through
//! caches. Workers and hosts have the lowest ids. `System` is this lesson's `World`, and `healing` its configuration.

pub mod plates;
mod zones;

use super::parts::{ROOT, SECOND, System, clock, disk, hosts, in_service, is_in, name, record};
use super::{SelfHealingLesson, outlook};
use crate::protocol::{CACHES, Healing, Message, Mode, Node, Phase, Process, STORE, Timer};
use engine::i18n::Lang;
use engine::sim::{InFlight, Micros, NodeId};
use kit::scene::{Column, NodeKind, NodeTable, Pictogram, Piece, TimerArc, Tint, Zone};
use kit::session::{Lesson, NodeFacts, Params, Picture, ViewRow, short};
use kit::{disk_row, joined, timer_arc};

const WAITING: Tint = Tint(1);
const DATA: Tint = Tint(2);
const WELL: Tint = Tint(3);
const CONTROL: Tint = Tint(5);
pub const FAILED: Tint = Tint(6);
const WITHDRAWN: Tint = Tint(7);
/// More workers than this are drawn as dots.
const NAMED_MAX: u16 = 5;

const COLUMNS: &[Column] = &[Column::fact("runs", ("runs", "运行")), Column::fact("plan", ("plan", "计划"))];

impl Picture for SelfHealingLesson {
    type Memo = ();
    const OBSERVED: &'static [&'static str] =
        &["role", "probes", "探测", "failures in a row", "连续失败次数", "pauses", "退避"];

    fn kind(world: &System, id: NodeId, lang: Lang) -> NodeKind {
        let healing = world.protocol();
        let (pictogram, en, zh) = match healing.mode {
            Mode::Supervisor if id.0 < healing.workers => (Pictogram::Worker, "Worker", "工作进程"),
            Mode::Supervisor => (Pictogram::Shield, "Supervisor", "监督者"),
            Mode::Probes if id.0 < healing.workers => (Pictogram::Worker, "Worker", "工作进程"),
            Mode::Probes if id == healing.kubelet() => (Pictogram::Shield, "Kubelet", "kubelet"),
            Mode::Probes if id == healing.database() => (Pictogram::Disk, "Database", "数据库"),
            Mode::Probes => (Pictogram::Balancer, "Balancer", "负载均衡器"),
            Mode::Reconcile if id < STORE => (Pictogram::Server, "Host", "主机"),
            Mode::Reconcile if id == STORE => (Pictogram::Disk, "Store", "存储"),
            Mode::Reconcile if CACHES.contains(&id) => (Pictogram::Book, "Cache", "缓存"),
            Mode::Reconcile => (Pictogram::Coordinator, "Controller", "控制器"),
        };
        NodeKind::new(pictogram, lang.pick(en, zh))
    }
    fn zones(params: &Params, lang: Lang) -> Vec<Zone> {
        zones::zones(&Self::protocol(params), lang)
    }
    fn table(params: &Params) -> Option<&'static NodeTable> {
        (Self::protocol(params).mode == Mode::Reconcile)
            .then_some(&const { NodeTable::ring(Pictogram::Server, COLUMNS) })
    }
    fn side(world: &System, nodes: &[NodeId], lang: Lang) -> Option<String> {
        outlook::side(world, nodes, lang).map(str::to_owned)
    }
    fn lying(lang: Lang) -> &'static str {
        lang.pick("has a bug", "有缺陷")
    }
    fn name(world: &System, id: NodeId) -> String {
        name(world, id)
    }
    /// Every node is a server except the balancer, which plays the part of the clients.
    fn is_server(world: &System, id: NodeId) -> bool {
        world.protocol().mode != Mode::Probes || id != world.protocol().balancer()
    }
    fn is_linked(world: &System, a: NodeId, b: NodeId) -> bool {
        // Ids rise from child to parent; from workers to kubelet, database and balancer; and from hosts to store,
        // caches and controllers.
        let (healing, low, high) = (world.protocol(), a.min(b), a.max(b));
        match healing.mode {
            _ if healing.parent(low) == Some(high) => true,
            // W2 calls W1, which is the only node with a lower id.
            Mode::Supervisor => high == SECOND,
            Mode::Probes if high == healing.balancer() => low == healing.kubelet() || is_in_service(world, low),
            Mode::Probes => high == healing.database() && low != healing.kubelet(),
            Mode::Reconcile => {
                let is_cache_and_its_controller = CACHES.contains(&low) && high.0 == low.0 + CACHES.len() as u16;
                low == STORE
                    || high == STORE
                    || is_cache_and_its_controller
                    || hosts(world).any(|(id, host)| (id, host.cache) == (low, high))
            }
        }
    }
    /// Probes are routine after the first round.
    fn is_background(world: &System, message: &InFlight<Healing>) -> bool {
        let is_routine = matches!(
            *message.payload,
            Message::Probe(_) | Message::Health { .. } | Message::Ping | Message::Pong | Message::Endpoints(..)
        );
        is_routine && world.now() >= world.protocol().probing.period
    }
}

/// Whether the balancer sends requests to this node. `in_service` has one bit for each worker.
fn is_in_service(world: &System, id: NodeId) -> bool {
    u64::from(in_service(world)) >> id.0 & 1 == 1
}

pub fn facts(world: &System, id: NodeId, lang: Lang, facts: &mut NodeFacts) {
    let (workers, slot) = (world.protocol().workers, &world.slots()[id.index()]);
    let ((role, tint), timer) = match &slot.node {
        Some(Node::Process(process)) => (
            process_status(world, id, process, lang),
            process_countdown(world, id, process).filter(|_| workers <= NAMED_MAX),
        ),
        Some(Node::Kubelet(_)) => (("", CONTROL), timer_arc(slot, &Timer::Probe)),
        Some(Node::Database(_)) => {
            let first_lane = 0;
            (("", DATA), timer_arc(slot, &Timer::Job(first_lane)))
        }
        Some(Node::Cache(_)) if world.network().cut(STORE, id).is_some() => {
            ((lang.pick("cut off", "已被切断"), WAITING), None)
        }
        Some(Node::Store(_) | Node::Cache(_)) => (("", DATA), None),
        Some(Node::Controller(_)) => (("", CONTROL), None),
        Some(Node::Host(host)) if host.waits => ((lang.pick("ignores old plan", "忽略旧计划"), WAITING), None),
        Some(Node::Host(_)) => (("", WELL), None),
        Some(Node::Balancer(_)) | None => (("", Tint::NEUTRAL), None),
    };
    facts.role(role).tint(tint).timer(timer).inspect(|| durable_rows(world, id, lang));
    for fact in plates::facts(world, id, lang) {
        let has_text = fact.value.iter().any(|piece| !matches!(piece, Piece::Timer(_) | Piece::Cells(..)));
        // `show_as` also lists a fact in the State tab. Facts without text, and those in `durable_rows`, are left out.
        match fact.label {
            _ if !has_text || matches!(fact.id, "number" | "strategy" | "threshold") => facts.show(fact),
            "" => facts.show_as(lang.pick("now", "当前"), fact),
            label => facts.show_as(label, fact),
        };
    }
}

/// The status label and the colour of a worker or a supervisor.
fn process_status(world: &System, id: NodeId, process: &Process, lang: Lang) -> (&'static str, Tint) {
    let healing = world.protocol();
    let is_supervisor = id.0 >= healing.workers;
    // A supervisor stops because the root stops it, or because it gives up. It must have given up if it had been
    // started, has used all its restarts, and the root still runs.
    let gave_up = is_supervisor
        && disk(world, id).incarnation > 0
        && process.restarts.len() >= healing.tree.max_r.into()
        && is_in(world, ROOT, Phase::Running);
    match process.phase {
        Phase::Stopped | Phase::Stopping if is_supervisor && id == ROOT => {
            (lang.pick("gave up: needs a person", "已放弃：需要人工处理"), FAILED)
        }
        Phase::Stopped | Phase::Stopping if gave_up => (lang.pick("gave up", "已放弃"), FAILED),
        Phase::Stopped => (lang.pick("stopped", "已停止"), Tint::NEUTRAL),
        Phase::Starting => (lang.pick("starting", "启动中"), WAITING),
        Phase::Stopping => (lang.pick("stopping", "停止中"), WAITING),
        Phase::Hung => (lang.pick("hung", "卡死"), FAILED),
        Phase::Running if is_supervisor => ("", CONTROL),
        Phase::Running if process.refused => (lang.pick("calls refused", "调用被拒绝"), FAILED),
        Phase::Running if healing.mode == Mode::Supervisor => (lang.pick("running", "运行中"), WELL),
        Phase::Running if is_in_service(world, id) => (lang.pick("ready", "就绪"), WELL),
        Phase::Running => (lang.pick("unready", "未就绪"), WITHDRAWN),
    }
}

/// The countdown of a supervisor's restart window, or of a worker's backoff or startup deadline.
fn process_countdown(world: &System, id: NodeId, process: &Process) -> Option<TimerArc> {
    let healing = world.protocol();
    if let Some(at) = process.restarts.last() {
        return countdown(world, id, *at, *at + healing.tree.max_t);
    }
    let child = record(world, id).filter(|_| healing.mode == Mode::Probes)?;
    countdown(world, healing.kubelet(), child.since, healing.deadline(child)?)
}

/// An arc for an interval on a node's own clock, unless it is over.
fn countdown(world: &System, id: NodeId, from: Micros, until: Micros) -> Option<TimerArc> {
    let (local, now) = (&world.slot(id)?.clock, clock(world, id));
    (now < until).then(|| TimerArc {
        armed_at: world.now() - local.to_global(now - from),
        fire_at: world.now() + local.to_global(until - now),
    })
}

fn durable_rows(world: &System, id: NodeId, lang: Lang) -> Vec<ViewRow> {
    let (healing, mut rows) = (world.protocol(), Vec::new());
    let Some(disk) = world.slot(id).map(|slot| &slot.disk) else {
        return rows;
    };
    let mut add = |en, zh, value: String| rows.push(disk_row(lang.pick(en, zh), value));
    match healing.mode {
        Mode::Reconcile => {}
        _ if id.0 < healing.workers => add("incarnation", "实例号", disk.incarnation.to_string()),
        Mode::Supervisor => add("strategy", "重启策略", healing.tree.strategy_of(id, disk).name().to_owned()),
        Mode::Probes if id == healing.kubelet() => {
            let failures = (1..).zip(&disk.children).filter(|(_, child)| child.failures > 0);
            let failures =
                failures.map(|(id, child): (u32, _)| format!("P{id}: {} ({})", child.failures, short(child.pause)));
            add("failures (pause)", "连续失败（退避）", joined(failures, ", "));
            add("threshold", "失败阈值", healing.probing.threshold(disk).to_string());
            add("concurrent starts", "同时启动数", healing.workers.min(healing.probing.limit(disk).into()).to_string());
        }
        Mode::Probes => {}
    }
    rows
}
