//! The picture: the users, the servers, the monitor and the operator, and their views of each other.
//!
//! Node ids run in this order: the servers, one node for all users, the monitor, the operator. A `target` is what the
//! monitor knows of a node from its samples.

pub mod chart;
pub mod plates;
pub mod trend;

use super::parts::{firing, is_full, is_healthy, operator, target, used_ppm};
use super::words::alert;
use super::{MonitoringLesson, outlook};
use crate::protocol::{Alert, Message, Monitoring, Node, Operator, Server, Users, WINDOW};
use engine::i18n::Lang;
use engine::sim::{InFlight, Micros, NodeId, World};
use kit::scene::{Chart, NodeKind, Pictogram, Tint, Zone, decimal};
use kit::session::{Backdrop, Lesson, NodeFacts, Params, Past, Picture, Sampling, ViewRow};
use kit::{disk_row, joined, memory_row};

/// The colour of successes and of nodes that respond.
const WELL: Tint = Tint(3);
/// The colour of the monitor and its numbers.
const MONITOR: Tint = Tint(5);
/// The colour of failures and alerts.
pub const FAILED: Tint = Tint(6);
/// The colour of the operator.
const OPERATOR: Tint = Tint(2);

/// After this many requests of users, and samples per node, further ones are drawn as background traffic.
const FIRST_REQUESTS: u64 = 5;
const FIRST_SAMPLES: usize = 2;

impl Picture for MonitoringLesson {
    type Memo = ();
    const OBSERVED: &'static [&'static str] = &["role"];
    const SAMPLING: Option<Sampling<Monitoring>> = Some(chart::SAMPLING);

    fn zones(params: &Params, lang: Lang) -> Vec<Zone> {
        plates::zones(&Self::protocol(params), lang)
    }
    fn backdrop_key(world: &World<Monitoring>) -> u64 {
        trend::key(world)
    }
    fn backdrop(world: &World<Monitoring>, (): &mut (), lang: Lang) -> Backdrop {
        Backdrop { marks: trend::marks(world, lang).into(), views: Vec::new() }
    }
    fn kind(world: &World<Monitoring>, id: NodeId, lang: Lang) -> NodeKind {
        let monitoring = world.protocol();
        let (pictogram, en, zh) = match id {
            _ if id == monitoring.users() => (Pictogram::Person, "Users", "用户"),
            _ if id == monitoring.monitor() => (Pictogram::Monitor, "Monitor", "监控器"),
            _ if id == monitoring.operator() => (Pictogram::Bell, "Operator", "运维人员"),
            _ => (Pictogram::Server, "Server", "服务器"),
        };
        NodeKind::new(pictogram, lang.pick(en, zh))
    }
    fn lying(lang: Lang) -> &'static str {
        lang.pick("faulty", "有故障")
    }
    fn name(world: &World<Monitoring>, id: NodeId) -> String {
        let monitoring = world.protocol();
        match id {
            _ if id == monitoring.users() => "U".to_owned(),
            _ if id == monitoring.monitor() => "M".to_owned(),
            _ if id == monitoring.operator() => "O".to_owned(),
            _ => format!("S{id}"),
        }
    }
    /// Only machines count as servers: the users and the operator are people.
    fn is_server(world: &World<Monitoring>, id: NodeId) -> bool {
        let monitoring = world.protocol();
        id != monitoring.users() && id != monitoring.operator()
    }
    /// Servers do not talk with each other, and the operator talks with them only to have their disks cleaned up.
    fn is_linked(world: &World<Monitoring>, a: NodeId, b: NodeId) -> bool {
        let monitoring = world.protocol();
        let (low, high) = (a.min(b), a.max(b));
        let is_server = |id: NodeId| id < monitoring.users();
        let needs_clean_ups = is_server(low) && monitoring.disks.is_some();
        match high == monitoring.operator() {
            true => low == monitoring.monitor() || needs_clean_ups,
            false => !(is_server(low) && is_server(high)),
        }
    }
    fn side(world: &World<Monitoring>, nodes: &[NodeId], lang: Lang) -> Option<String> {
        outlook::side(world, nodes, lang)
    }
    fn chart(world: &World<Monitoring>, past: &Past<'_>, (): &mut (), lang: Lang) -> Option<Chart> {
        Some(chart::chart(world.protocol(), past, lang))
    }
    /// Routine traffic, except for the first few messages.
    fn is_background(world: &World<Monitoring>, message: &InFlight<Monitoring>) -> bool {
        let users = super::parts::users(world);
        let is_past_first_samples = |id| {
            let samples = target(world, id).map_or(0, |target| target.samples.len());
            samples >= FIRST_SAMPLES
        };
        match &*message.payload {
            Message::Request { .. } | Message::Answer { .. } => users.is_some_and(|users| users.asked > FIRST_REQUESTS),
            Message::Scrape { .. } => is_past_first_samples(message.to),
            Message::Sample { .. } => is_past_first_samples(message.from),
            // A report is routine if the operator already knows its alerts.
            Message::Report { firing, .. } => operator(world).is_some_and(|operator| operator.firing == *firing),
            Message::CleanUp => false,
        }
    }
}

pub fn facts(world: &World<Monitoring>, id: NodeId, lang: Lang, facts: &mut NodeFacts) {
    for fact in plates::facts(world, id, lang) {
        facts.show(fact);
    }
    let Some(node) = world.node(id) else { return };
    let (monitoring, alerts) = (world.protocol(), lang.pick("alerts", "告警"));
    // The monitor's verdict shows only where the story is about health checks.
    let shows_health = monitoring.disks.is_none() && monitoring.budget_ppm.is_none();
    let passes_check = target(world, id).is_some_and(|it| !it.samples.is_empty() && is_healthy(it));
    let is_woken = |operator: &Operator| operator.firing.iter().any(|alert| monitoring.is_urgent(*alert));
    let (tint, role) = match node {
        Node::Server(_) if is_full(world, id) => (FAILED, ""),
        Node::Server(_) if shows_health && passes_check => (WELL, lang.pick("healthy", "健康")),
        Node::Server(_) => (WELL, ""),
        Node::Monitor(_) => (MONITOR, ""),
        Node::Operator(it) if it.misses => (FAILED, lang.pick("no reports", "没有报告")),
        Node::Operator(it) if is_woken(it) => (FAILED, lang.pick("woken", "被叫醒")),
        Node::Operator(_) => (OPERATOR, lang.pick("asleep", "在休息")),
        Node::Users(_) => (Tint::NEUTRAL, ""),
    };
    facts.tint(tint).role(role).inspect(|| match node {
        Node::Server(server) => server_rows(world, id, server, lang),
        Node::Monitor(_) => monitor_rows(world, lang),
        Node::Operator(it) => vec![memory_row(alerts, describe_alerts(world, &it.firing, lang))],
        Node::Users(users) => users_rows(users, lang),
    });
}

/// Parts per million as a share in percent.
pub fn percent(ppm: u32) -> String {
    format!("{} %", decimal(f64::from(ppm) / 1e4, 0))
}

fn server_rows(world: &World<Monitoring>, id: NodeId, server: &Server, lang: Lang) -> Vec<ViewRow> {
    let requests = server.requests.to_string();
    let mut rows = vec![memory_row(lang.pick("requests", "请求数"), requests)];
    if world.protocol().disks.is_some() {
        let used = percent(used_ppm(world, id));
        rows.push(disk_row(lang.pick("disk in use", "已用磁盘"), used));
    }
    if world.protocol().work > Micros::ZERO {
        let queued = server.queue.len().to_string();
        rows.push(memory_row(lang.pick("in the queue", "队列长度"), queued));
    }
    rows
}

fn users_rows(users: &Users, lang: Lang) -> Vec<ViewRow> {
    let count = |name, count: u64| memory_row(name, count.to_string());
    vec![
        count(lang.pick("requests", "请求数"), users.asked),
        count(lang.pick("failed", "失败"), users.failed),
        count(lang.pick("waiting", "等待中"), users.waiting.len() as u64),
    ]
}

/// Alerts in words.
pub fn describe_alerts(world: &World<Monitoring>, firing: &[Alert], lang: Lang) -> String {
    let words = firing.iter().map(|of| alert(world, *of, lang));
    joined(words, lang.pick(", ", "，"))
}

/// The firing alerts, the measured requests per second, and the failure ratio in each window of the rules.
fn monitor_rows(world: &World<Monitoring>, lang: Lang) -> Vec<ViewRow> {
    let monitoring = world.protocol();
    let counter_increase = |id, window| {
        let samples = target(world, id).map_or(&[][..], |target| target.samples.as_slice());
        monitoring.increase(samples, window)
    };
    let traffic = monitoring.server_ids().map(|id| {
        let growth = counter_increase(id, WINDOW);
        let seconds = growth.over.0.max(1) as f64 / 1e6;
        let rate = growth.requests as f64 / seconds;
        format!("{} {}", MonitoringLesson::name(world, id), decimal(rate, 1))
    });
    let windows = monitoring.rules().into_iter();
    let windows = windows.flat_map(|rule| [rule.short, rule.long]);
    let mut windows: Vec<Micros> = windows.collect();
    windows.dedup();
    let failures = windows.into_iter().map(|window| {
        let growth = counter_increase(monitoring.users(), window);
        let percent = 100.0 * growth.failed as f64 / growth.requests.max(1) as f64;
        format!("{} s: {} %", window.0 / 1_000_000, decimal(percent, 1))
    });
    let alerts = describe_alerts(world, firing(world), lang);
    let (traffic, failures) = (joined(traffic, ", "), joined(failures, ", "));
    vec![
        disk_row(lang.pick("alerts", "告警"), alerts),
        memory_row(lang.pick("per second", "每秒请求"), traffic),
        memory_row(lang.pick("failures", "失败率"), failures),
    ]
}
