//! Whether orders can succeed, and what a collector can learn of them.
//!
//! In the texts, F is the front service, W the worker and C the collector. `SECOND` is the optional second collector.

use crate::parts::{adjusts, disk, offset_us};
use crate::protocol::{COLLECTOR, DATABASE, FRONT, ORDERS, SECOND, STOCK, Tracing, USER, WORKER};
use crate::words::{name, time};
use engine::i18n::{Lang, say};
use engine::sim::{Micros, NodeId, World};
use kit::session::Outlook;
use kit::{can_deliver, can_talk, is_awake};

/// The links on which an order needs an answer, each with the smaller node id first.
pub const CALLS: [(NodeId, NodeId); 5] =
    [(FRONT, USER), (FRONT, ORDERS), (ORDERS, STOCK), (STOCK, DATABASE), (ORDERS, DATABASE)];

/// The services have the lowest ids, and the worker is the last of them.
fn is_service(id: NodeId) -> bool {
    id <= WORKER
}

/// Whether an order waits for this service. It waits for all but the worker.
fn is_awaited_service(id: NodeId) -> bool {
    id < WORKER
}

/// Whether a service fails some of its requests. This lesson uses a node's `lie` as its error rate in percent.
fn makes_errors(world: &World<Tracing>, id: NodeId) -> bool {
    world.slots()[id.index()].lie.0 > 0
}

/// The names of the nodes that pass the test, as a list; `None` if no node does.
fn names_where(world: &World<Tracing>, lang: Lang, test: &dyn Fn(NodeId) -> bool) -> Option<String> {
    let names: Vec<&str> = world.ids().filter(|id| test(*id)).map(name).collect();
    (!names.is_empty()).then(|| names.join(lang.pick(", ", "、")))
}

/// The first of [`CALLS`] that passes the test in either direction.
fn link_where(test: &dyn Fn(NodeId, NodeId) -> bool) -> Option<(NodeId, NodeId)> {
    CALLS.into_iter().find(|(a, b)| test(*a, *b) || test(*b, *a))
}

/// Describes the worst fault that affects new orders.
fn about_orders(world: &World<Tracing>, lang: Lang) -> Outlook {
    let (slot, network) = (|id: NodeId| &world.slots()[id.index()], world.network());
    let is_missing = |id: NodeId| (is_awaited_service(id) || id == USER) && !is_awake(world, id);
    let is_delayed = |a: NodeId, b: NodeId| {
        b != USER && a != USER && network.settings(a, b).latency != network.default_settings().latency
    };
    let is_blocked = world.ids().any(is_missing) || link_where(&|a, b| !can_talk(world, a, b)).is_some();
    let sentence = if let Some(who) = names_where(world, lang, &is_missing) {
        say!(lang, "Without {who}, new orders cannot succeed.", "没有 {who}，新订单无法成功。")
    } else if let Some((a, b)) = link_where(&|a, b| !can_talk(world, a, b)) {
        say!(
            lang,
            "{} and {} cannot talk, so new orders cannot succeed.",
            "{} 与 {} 无法互通，新订单无法成功。",
            name(a),
            name(b)
        )
    } else if let Some(who) = names_where(world, lang, &|id| is_awaited_service(id) && makes_errors(world, id)) {
        say!(lang, "Errors at {who} can make orders fail.", "{who} 的错误可能让订单失败。")
    } else if let Some(id) = world.ids().find(|id| is_service(*id) && slot(*id).slow > Micros::ZERO) {
        say!(
            lang,
            "{} reacts {} late, which can lengthen traces.",
            "{} 的反应慢了 {}，调用链可能变长。",
            name(id),
            time(slot(id).slow)
        )
    } else if let Some((a, b)) = link_where(&is_delayed) {
        say!(
            lang,
            "The delay between {0} and {1} can show in {0}'s span, but not in {1}'s.",
            "{0} 与 {1} 之间的延迟可以体现在 {0} 的跨度里，而不在 {1} 的跨度里。",
            name(a),
            name(b)
        )
    } else {
        return Outlook::new(None, say!(lang, "Orders can succeed.", "订单可以成功。")).promising_if(true);
    };
    Outlook::new(None, sentence).denying_if(is_blocked)
}

/// Describes what becomes of new orders, and then whatever can lose or misplace their spans.
pub fn outlook(world: &World<Tracing>, lang: Lang) -> Outlook {
    let mut outlook = about_orders(world, lang);
    let mut sentence = core::mem::take(&mut outlook.sentence);
    if is_awake(world, ORDERS) && (!can_deliver(world, ORDERS, WORKER) || makes_errors(world, WORKER)) {
        sentence += lang.pick(" W's jobs may never be done.", "W 的后台任务可能完不成。");
    }
    let length_about_orders = sentence.len();
    for collector in world.ids().filter(|id| matches!(*id, COLLECTOR | SECOND)) {
        let is_cut_off = |id: NodeId| is_service(id) && is_awake(world, id) && !can_deliver(world, id, collector);
        if !is_awake(world, collector) {
            sentence += &say!(lang, " {} cannot collect spans now.", "{} 现在无法收集跨度。", name(collector));
        } else if let Some(who) = names_where(world, lang, &is_cut_off) {
            sentence += &say!(lang, " Spans from {who} cannot reach {}.", "{who} 的跨度到不了 {}。", name(collector));
        }
    }
    let has_wrong_clock =
        |id: NodeId| is_service(id) && (offset_us(world, id) != 0 || world.slots()[id.index()].clock.drift_ppm() != 0);
    if let Some(who) = names_where(world, lang, &has_wrong_clock) {
        sentence += &say!(lang, " The wrong time at {who} can misplace spans.", "{who} 的时钟不准，跨度可能错位。");
    }
    let mentions_spans = sentence.len() != length_about_orders;
    if adjusts(world) {
        sentence += lang.pick(" C can move spans that stick out.", "C 可以移动超出范围的跨度。");
    } else if !mentions_spans && is_awake(world, FRONT) && world.protocol().percent.is_some() {
        let front_samples = || disk(world, FRONT).is_some_and(|disk| !disk.records_all);
        sentence += &match world.protocol().percent.filter(|_| front_samples()) {
            Some(percent @ ..100) => say!(
                lang,
                " F records {percent} % of the traces, so an error can go unseen.",
                "F 只记录 {percent}% 的调用链，错误可能被漏掉。"
            ),
            _ => say!(lang, " F records every trace.", "F 记录每条调用链。"),
        };
    }
    outlook.sentence = sentence;
    outlook
}

/// The label of one side of a partition: how many services can reach its collector.
pub fn side(world: &World<Tracing>, nodes: &[NodeId], lang: Lang) -> Option<String> {
    let services_heard_by =
        |collector| world.protocol().service_ids().filter(|id| can_deliver(world, *id, collector)).count();
    match nodes.iter().find(|id| matches!(**id, COLLECTOR | SECOND)) {
        Some(collector) => Some(say!(
            lang,
            "{} hears {} of 5 services",
            "{} 能收到 {}/5 个服务",
            name(*collector),
            services_heard_by(*collector)
        )),
        None => nodes.iter().any(|id| *id != USER).then(|| say!(lang, "no collector on this side", "这一侧没有收集器")),
    }
}
