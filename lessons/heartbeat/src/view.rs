//! The picture: the monitor above its servers, and their views of each other.
//!
//! The servers have the first ids, and the monitors follow. Under SWIM there is no monitor, and servers are called
//! members. A `Watched` is what one node knows of another: it is trusted until `fresh_until`, and then suspected.

mod chart;
pub mod group;
mod plates;

pub use plates::span;

use super::properties::watched;
use super::story::runs;
use super::{HeartbeatLesson, outlook};
use crate::protocol::{Heartbeat, LocalUs, Message, Monitor, Node, Order, Timer, Watched};
use engine::i18n::Lang;
use engine::sim::{InFlight, NodeId, World};
use kit::scene::{Chart, Column, NodeKind, NodeTable, Pictogram, Tint, Zone};
use kit::session::{Lesson, NodeFacts, Params, Past, Picture, Sampling, ViewRow};
use kit::{joined, memory_row, timer_arc};

/// The colour of nodes that are taken for alive.
pub const ALIVE: Tint = Tint(3);
/// The colour of the monitor.
const MONITOR: Tint = Tint(5);
/// The colour of suspicion and its consequences.
pub const SUSPECTED: Tint = Tint(6);

/// With more servers than this, a narrow screen shows their facts as a table, with the columns below.
const WITHOUT_TABLE_MAX: u16 = 3;
const MEMBERS: &[Column] = &[
    Column::fact("list", ("list", "成员列表")),
    Column::fact("probe", ("probe", "探测")),
    Column::variable("incarnation", ("incarnation", "化身号")),
];
const SERVERS: &[Column] = &[
    Column::fact("verdict", ("verdict", "监控器的判断")),
    Column::fact("silence", ("heartbeat", "心跳")),
    Column::fact("view", ("own suspicion", "自己的怀疑")),
];

impl Picture for HeartbeatLesson {
    type Memo = ();
    const OBSERVED: &'static [&'static str] = &["role"];
    const SAMPLING: Option<Sampling<Heartbeat>> = Some(chart::SAMPLING);

    fn zones(params: &Params, lang: Lang) -> Vec<Zone> {
        plates::zones(&Self::protocol(params), lang)
    }
    fn table(params: &Params) -> Option<&'static NodeTable> {
        let heartbeat = Self::protocol(params);
        (heartbeat.servers > WITHOUT_TABLE_MAX).then_some(match heartbeat.swim {
            Some(_) => &const { NodeTable::ring(Pictogram::Server, MEMBERS) },
            None => &const { NodeTable::row(Pictogram::Server, SERVERS) },
        })
    }
    fn kind(world: &World<Heartbeat>, id: NodeId, lang: Lang) -> NodeKind {
        let (pictogram, en, zh) = match id.0 < world.protocol().servers {
            true if world.protocol().swim.is_some() => (Pictogram::Server, "Member", "成员"),
            true => (Pictogram::Server, "Server", "服务器"),
            false => (Pictogram::Monitor, "Monitor", "监控器"),
        };
        NodeKind::new(pictogram, lang.pick(en, zh))
    }
    fn name(world: &World<Heartbeat>, id: NodeId) -> String {
        match id.0.checked_sub(world.protocol().servers) {
            None => format!("S{id}"),
            Some(_) if world.protocol().monitors == 1 => "M".to_owned(),
            // A `NodeId` is printed counting from one.
            Some(index) => format!("M{}", NodeId(index)),
        }
    }
    /// Monitors count as servers here, so that random faults and partitions hit them too.
    fn is_server(_: &World<Heartbeat>, _: NodeId) -> bool {
        true
    }
    /// Servers talk with each other only in SWIM. However, the stage draws a node without links as a partition of its
    /// own. So each server that is cut off from the monitor is linked to the next such server, to keep them together.
    fn is_linked(world: &World<Heartbeat>, a: NodeId, b: NodeId) -> bool {
        let heartbeat = world.protocol();
        let is_monitor = |id: NodeId| id >= heartbeat.monitor();
        match heartbeat.swim {
            Some(_) => heartbeat.servers <= group::DETAILED_MAX,
            None if is_monitor(a) || is_monitor(b) => is_monitor(a) != is_monitor(b),
            None => {
                let is_cut = |id: &NodeId| world.network().cut(heartbeat.monitor(), *id).is_some();
                let from_a_to_b = (a.0.min(b.0)..=a.0.max(b.0)).map(NodeId);
                // Both are cut off, and no server between them is.
                is_cut(&a) && is_cut(&b) && from_a_to_b.filter(is_cut).count() == 2
            }
        }
    }
    fn side(world: &World<Heartbeat>, nodes: &[NodeId], lang: Lang) -> Option<String> {
        outlook::side(world, nodes, lang)
    }
    fn chart(world: &World<Heartbeat>, past: &Past<'_>, (): &mut (), lang: Lang) -> Option<Chart> {
        (world.protocol().monitors > 0).then(|| chart::chart(world, past, lang))
    }
    /// A heartbeat or an answer that tells its receiver nothing new.
    fn is_background(world: &World<Heartbeat>, message: &InFlight<Heartbeat>) -> bool {
        let is_known = |watched: &Watched| watched.trusted && watched.newest.is_some();
        match &*message.payload {
            Message::Heartbeat { .. } | Message::Ack { .. } => {
                watched(world, message.to, message.from).is_some_and(is_known)
            }
            Message::Swim(packet) => group::is_routine(world, message, packet),
            Message::Stop { .. } | Message::Stopped | Message::StoppedFor { .. } => false,
        }
    }
}

pub fn facts(world: &World<Heartbeat>, id: NodeId, lang: Lang, facts: &mut NodeFacts) {
    for fact in plates::facts(world, id, lang) {
        facts.show(fact);
    }
    let (Some(slot), Some(node)) = (world.slot(id), world.node(id)) else {
        return;
    };
    let now = plates::clock(world, id);
    match node {
        Node::Monitor(monitor) => {
            if monitor.doubts {
                facts.role(lang.pick("in doubt: am I cut off?", "存疑：是我被隔离了吗？"));
            }
            facts.tint(MONITOR);
            facts.inspect(|| monitor_rows(world, monitor, now, lang));
        }
        Node::Server(server) if server.stopped => {
            facts.role(lang.pick("stopped", "已停止"));
        }
        Node::Server(server) => {
            let is_suspected = plates::is_suspected(world, id);
            if is_suspected && runs(world, id) {
                facts.role(lang.pick("running", "仍在运行"));
            }
            let watched = world.protocol().monitor_ids().zip(&server.monitors);
            facts.tint(if is_suspected { SUSPECTED } else { ALIVE });
            facts.timer(timer_arc(slot, &Timer::Beat));
            facts.inspect(|| watched_rows(&watched.collect::<Vec<_>>(), world, now, lang));
        }
        Node::Member(member) => group::describe(world, (id, member), slot, lang, facts),
    }
}

/// A node's view of the nodes it watches, in the given order.
fn watched_rows(watched: &[(NodeId, &Watched)], world: &World<Heartbeat>, now: LocalUs, lang: Lang) -> Vec<ViewRow> {
    let name = |id| HeartbeatLesson::name(world, id);
    let names_where_trusted_is = |trusted: bool| {
        let found = watched.iter().filter(|(_, watched)| watched.trusted == trusted);
        joined(found.map(|(id, _)| name(*id)), " ")
    };
    let fresh = watched.iter().filter(|(_, watched)| watched.trusted);
    let fresh = fresh.map(|(id, watched)| {
        let left_ms = (watched.fresh_until - now).max(0) / 1_000;
        format!("{} {left_ms} ms", name(*id))
    });
    vec![
        memory_row(lang.pick("trusts", "信任"), names_where_trusted_is(true)),
        memory_row(lang.pick("suspects", "怀疑"), names_where_trusted_is(false)),
        memory_row(lang.pick("fresh for another", "仍然新鲜"), joined(fresh, ", ")),
    ]
}

fn monitor_rows(world: &World<Heartbeat>, monitor: &Monitor, now: LocalUs, lang: Lang) -> Vec<ViewRow> {
    let ids = || world.protocol().server_ids();
    let watched: Vec<_> = ids().zip(&monitor.servers).collect();
    let mut rows = watched_rows(&watched, world, now, lang);
    if world.protocol().acts {
        let ordered = ids().zip(&monitor.orders);
        let ordered = ordered.filter(|(_, order)| **order != Order::None);
        rows.push(memory_row(
            lang.pick("ordered to stop", "已命令停止"),
            joined(ordered.map(|(id, _)| HeartbeatLesson::name(world, id)), " "),
        ));
    }
    rows
}
