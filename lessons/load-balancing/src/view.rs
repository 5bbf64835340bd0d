//! The picture: users, balancers, servers and the database.
//!
//! Node ids run in this order: servers, balancers, the database, users. A `Backend` is the balancer's record of a
//! server. During slow start, a returning server has only `ramp_pct` percent of its weight.

mod plates;

use super::parts::{Site, backend, totals};
use super::words::policy_name;
use super::{BalancingLesson, chart, outlook};
use crate::protocol::{Backend, Balancing, Node, Timer};
use engine::i18n::{Lang, say};
use engine::sim::{InFlight, Micros, NodeId};
use kit::scene::{Chart, NodeKind, Pictogram, Tint, Zone, decimal};
use kit::session::{Lesson, NodeFacts, Params, Past, Picture, Sampling, ViewRow};
use kit::{count_as_u32, memory_row, timer_arc};

/// The colour of the balancer and of load.
pub const LOAD: Tint = Tint(5);
/// The colour of failures.
pub const FAILED: Tint = Tint(6);
const HEALTHY: Tint = Tint(3);
const RAMPING: Tint = Tint(1);
const DATA: Tint = Tint(2);
/// More servers than this stand in two rows, on smaller plates.
const ONE_ROW_MAX: u16 = 10;

impl Picture for BalancingLesson {
    type Memo = ();
    const OBSERVED: &'static [&'static str] = &[
        "role",
        "open requests",
        "未完成请求",
        "recent requests",
        "近期请求",
        "failures",
        "失败",
        "failures in a row",
        "连续失败",
        "weight",
        "权重",
    ];
    const SAMPLING: Option<Sampling<Balancing>> = Some(Sampling { every: chart::EVERY, read: totals });

    fn zones(params: &Params, lang: Lang) -> Vec<Zone> {
        plates::zones(&Self::protocol(params), lang)
    }

    fn kind(world: &Site, id: NodeId, lang: Lang) -> NodeKind {
        let database = world.protocol().database();
        let (pictogram, en, zh) = match id {
            _ if id.0 < world.protocol().servers => (Pictogram::Server, "Server", "服务器"),
            _ if id < database => (Pictogram::Balancer, "Balancer", "均衡器"),
            _ if id == database => (Pictogram::Disk, "Database", "数据库"),
            _ => (Pictogram::Person, "Users", "用户"),
        };
        NodeKind::new(pictogram, lang.pick(en, zh))
    }

    fn lying(lang: Lang) -> &'static str {
        lang.pick("faulty", "有故障")
    }

    fn name(world: &Site, id: NodeId) -> String {
        let (servers, database) = (world.protocol().servers, world.protocol().database().0);
        match id.0 {
            index if index < servers => format!("S{id}"),
            index if index < database => format!("B{}", index - servers + 1),
            index if index == database => "D".to_owned(),
            index => format!("U{}", index - database),
        }
    }

    fn is_server(world: &Site, id: NodeId) -> bool {
        id <= world.protocol().database()
    }

    /// Users are linked to their balancer, and servers to every balancer. Servers are linked to the database only if
    /// they fit in one row; otherwise those links appear only while they are in use.
    fn is_linked(world: &Site, a: NodeId, b: NodeId) -> bool {
        let (protocol, low, high) = (world.protocol(), a.min(b), a.max(b));
        let high_is_user = high > protocol.database();
        if high_is_user {
            return low == protocol.balancer_of(high);
        }
        let only_low_is_server = low.0 < protocol.servers && high.0 >= protocol.servers;
        only_low_is_server && (high != protocol.database() || protocol.servers <= ONE_ROW_MAX)
    }

    fn side(world: &Site, nodes: &[NodeId], lang: Lang) -> Option<String> {
        Some(outlook::side(world, nodes, lang))
    }

    fn chart(world: &Site, past: &Past<'_>, (): &mut (), lang: Lang) -> Option<Chart> {
        Some(chart::chart(world.protocol().queue, past, lang))
    }

    /// Only the first requests are worth following one by one.
    fn is_background(world: &Site, _: &InFlight<Balancing>) -> bool {
        world.now() > Micros::from_ms(500)
    }
}

pub fn facts(world: &Site, id: NodeId, lang: Lang, facts: &mut NodeFacts) {
    let protocol = world.protocol();
    let (tint, role) = match (backend(world, id), world.node(id)) {
        (Some(it), _) => verdict(it, protocol.servers > ONE_ROW_MAX, lang),
        (_, Some(Node::Balancer(it))) if it.panics => (RAMPING, say!(lang, "panic mode", "恐慌模式")),
        (_, Some(Node::Balancer(it))) => (LOAD, policy_name(it.settings.policy).get(lang).to_owned()),
        _ if id == protocol.database() => (DATA, String::new()),
        _ => (Tint::NEUTRAL, String::new()),
    };
    let ejection = protocol.balancer_ids().find_map(|at| timer_arc(world.slot(at)?, &Timer::Ejection(id)));
    facts.tint(tint).role(role).timer(ejection).inspect(|| variables(world, id, lang));
    for fact in plates::facts(world, id, lang) {
        facts.show(fact);
    }
}

/// The colour and the role of a server, as the balancer sees it.
fn verdict(it: &Backend, is_crowded: bool, lang: Lang) -> (Tint, String) {
    match it {
        Backend { drained: true, .. } => (Tint::NEUTRAL, say!(lang, "drained", "排空")),
        Backend { up: false, .. } => (FAILED, say!(lang, "down", "下线")),
        Backend { ejected: true, .. } => (FAILED, say!(lang, "ejected", "摘除")),
        // With two rows of servers, a phone has no room for facts, so the role shows the load.
        Backend { open, .. } if is_crowded => {
            (if it.ramp_pct < 100 { RAMPING } else { HEALTHY }, say!(lang, "{open} open", "未完成 {open}"))
        }
        Backend { ramp_pct: ..100, .. } => (RAMPING, say!(lang, "slow start", "慢启动")),
        Backend { weight: 2.., .. } => (HEALTHY, say!(lang, "weight {}", "权重 {}", it.weight)),
        _ => (HEALTHY, String::new()),
    }
}

/// The rows of the State tab: a node's own state, and for a server also the balancer's record of it.
fn variables(world: &Site, id: NodeId, lang: Lang) -> Vec<ViewRow> {
    let count = |name, count: u32| memory_row(name, count.to_string());
    let (open, failed) = (lang.pick("open requests", "未完成请求"), lang.pick("failures", "失败"));
    let mut rows = match world.node(id) {
        None | Some(Node::Database) => Vec::new(),
        Some(Node::Server(it)) => vec![count(lang.pick("queue length", "队列长度"), count_as_u32(it.queue.len()))],
        Some(Node::User(it)) => vec![
            count(open, count_as_u32(it.open.len())),
            count(lang.pick("successes", "成功"), it.ended - it.failed),
            count(failed, it.failed),
        ],
        Some(Node::Balancer(it)) => vec![
            memory_row(lang.pick("policy", "策略"), policy_name(it.settings.policy).get(lang)),
            count(lang.pick("usable servers", "可用服务器"), count_as_u32(it.count(Backend::is_usable))),
        ],
    };
    if let Some(it) = backend(world, id) {
        let weight = decimal(f64::from(it.weight * it.ramp_pct) / 100.0, 1);
        rows.extend([
            count(open, it.open),
            count(lang.pick("recent requests", "近期请求"), it.picked),
            count(failed, it.failed),
            count(lang.pick("failures in a row", "连续失败"), it.errors),
            memory_row(lang.pick("weight", "权重"), format!("×{weight}")),
        ]);
    }
    rows
}
