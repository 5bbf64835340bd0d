//! The picture: the user, the services and the collector, beside the tree of a trace.

mod chart;
mod plates;
mod remark;
mod spans;
pub mod tree;

pub use plates::{facts, trace_chip};

use super::parts::{adjusts, disk, headers, stored};
use super::setup::has_clocks;
use super::words::name;
use super::{TracingLesson, outlook};
use crate::protocol::{COLLECTOR, DATABASE, FRONT, ORDERS, Route, SECOND, STOCK, Tracing, USER, WORKER};
use engine::i18n::Lang;
use engine::sim::{InFlight, NodeId, World};
use kit::scene::{Chart, NodeKind, Pictogram, Tint, Zone};
use kit::session::{Backdrop, Lesson, Params, Past, Picture, ReadSpans, Sampling};
use kit::{count_as_u32, key_of};

/// The colour of the collector and of trace IDs.
const COLLECTED: Tint = Tint(5);
/// The colour of errors.
pub const FAILED: Tint = Tint(6);

/// The colour of a node, and of its spans.
pub fn tint(id: NodeId) -> Tint {
    match id {
        FRONT => Tint(1),
        ORDERS => Tint(3),
        STOCK => Tint(7),
        DATABASE => Tint(2),
        WORKER => Tint(4),
        COLLECTOR | SECOND => COLLECTED,
        _ => Tint::NEUTRAL,
    }
}

fn kind(id: NodeId, lang: Lang) -> NodeKind {
    let (pictogram, en, zh) = match id {
        FRONT => (Pictogram::Globe, "Front", "前端"),
        ORDERS => (Pictogram::Server, "Orders", "订单"),
        STOCK => (Pictogram::Server, "Stock", "库存"),
        DATABASE => (Pictogram::Disk, "Database", "数据库"),
        WORKER => (Pictogram::Worker, "Worker", "后台"),
        COLLECTOR | SECOND => (Pictogram::Book, "Collector", "收集器"),
        _ => (Pictogram::Person, "User", "用户"),
    };
    NodeKind::new(pictogram, lang.pick(en, zh))
}

impl Picture for TracingLesson {
    type Memo = ();
    const SAMPLING: Option<Sampling<Tracing>> = Some(chart::SAMPLING);

    fn zones(params: &Params, _: Lang) -> Vec<Zone> {
        plates::zones(Self::protocol(params).route != Route::Single, has_clocks(params))
    }
    fn kind(_: &World<Tracing>, id: NodeId, lang: Lang) -> NodeKind {
        kind(id, lang)
    }
    fn lying(lang: Lang) -> &'static str {
        lang.pick("faulty", "有故障")
    }
    fn name(_: &World<Tracing>, id: NodeId) -> String {
        name(id).to_owned()
    }
    fn is_server(_: &World<Tracing>, id: NodeId) -> bool {
        id != USER
    }
    /// The call graph, and the links on which services send their spans.
    fn is_linked(_: &World<Tracing>, a: NodeId, b: NodeId) -> bool {
        let (a, b) = (a.min(b), a.max(b));
        // The services have the lowest ids, and the worker is the last of them.
        let is_from_service = a <= WORKER;
        let is_export = is_from_service && matches!(b, COLLECTOR | SECOND);
        is_export || (a, b) == (ORDERS, WORKER) || outlook::CALLS.contains(&(a, b))
    }
    fn side(world: &World<Tracing>, nodes: &[NodeId], lang: Lang) -> Option<String> {
        outlook::side(world, nodes, lang)
    }
    /// A hash of what the backdrop shows. It is drawn again only when this changes.
    fn backdrop_key(world: &World<Tracing>) -> u64 {
        let remark = remark::remark(world, &remark::drawn_spans(world), Lang::En);
        // A wiped service repeats its IDs, so the key includes the whole of the newest span.
        key_of(&(
            count_as_u32(stored(world).len()),
            stored(world).last(),
            headers(world),
            adjusts(world),
            (remark::decision(world), remark),
        ))
    }
    fn backdrop(world: &World<Tracing>, (): &mut (), lang: Lang) -> Backdrop {
        tree::backdrop(world, lang)
    }
    fn chart(world: &World<Tracing>, _: &Past<'_>, (): &mut (), lang: Lang) -> Option<Chart> {
        let is_sampled = world.protocol().percent.is_some();
        is_sampled.then(|| chart::chart(world, lang))
    }
    /// A run with sampling has many requests. From the second on, all messages count as background traffic.
    fn is_background(world: &World<Tracing>, _: &InFlight<Tracing>) -> bool {
        let requests = disk(world, USER).map_or(0, |disk| disk.asked);
        let is_sampled = world.protocol().percent.is_some();
        is_sampled && requests > 1
    }
    fn spans() -> Option<ReadSpans<Tracing>> {
        Some(spans::read)
    }
}
