//! The picture: the servers with their copies, the clients below them, and the majorities that answered.
//!
//! In the ABD protocol, each value has a *stamp* that orders the writes. A write stores its value on a majority. A read
//! queries a majority, and *writes back* the newest value before it returns. A `Version` is a value with its stamp.
//! `version` reads it from a node's disk: a server's copy, or a client's own last write. `X` is the first register.

mod plates;

pub use plates::stamp_chip;

use super::SharedMemoryLesson;
use super::memory::{X, client, is_majority, newest, operation, version};
use super::words::{content, stamp};
use crate::protocol::{Abd, Operation, Phase, Stamp, Timer};
use engine::i18n::{Lang, say};
use engine::sim::{NodeId, World};
use kit::register::queue_row;
use kit::scene::{Column, NodeTable, Pictogram, SceneSet, Shape, Tint, Zone};
use kit::session::{Lesson, NodeFacts, Params, Picture, ViewRow};
use kit::{disk_row, is_down, joined, memory_row, row_if, timer_arc};

/// The stage has room for this many quorums.
const SETS_MAX: usize = 3;

// Where the value of a row in the State tab is kept.
const ON_DISK: bool = true;
const IN_MEMORY: bool = false;

const COLUMNS: &[Column] =
    &[Column::variable("value", ("value", "值")), Column::variable("stamp", ("stamp", "版本戳"))];

impl Picture for SharedMemoryLesson {
    type Memo = ();
    const OBSERVED: &'static [&'static str] = &["role"];

    fn zones(params: &Params, _: Lang) -> Vec<Zone> {
        plates::zones(&Self::protocol(params))
    }
    fn table(params: &Params) -> Option<&'static NodeTable> {
        (Self::protocol(params).servers > 5).then_some(&const { NodeTable::ring(Pictogram::Server, COLUMNS) })
    }
    fn side(world: &World<Abd>, nodes: &[NodeId], lang: Lang) -> Option<String> {
        crate::outlook::side(world, nodes, lang)
    }
    fn name(world: &World<Abd>, id: NodeId) -> String {
        // Clients are numbered from one, and every server has the number zero.
        match world.protocol().number(id) {
            0 => format!("S{id}"),
            number => format!("C{number}"),
        }
    }
    fn is_server(world: &World<Abd>, id: NodeId) -> bool {
        id.0 < world.protocol().servers
    }
    fn is_linked(world: &World<Abd>, a: NodeId, b: NodeId) -> bool {
        Self::is_server(world, a) != Self::is_server(world, b)
    }
    /// The last quorum of each client stays on the stage, so that the overlap of two quorums is visible.
    fn sets(world: &World<Abd>, lang: Lang) -> Vec<SceneSet> {
        let set = |(id, heard): (NodeId, &[NodeId])| {
            let (name, mut nodes) = (Self::name(world, id), heard.to_vec());
            let names = joined(nodes.iter().map(|id| format!("S{id}")), " ");
            // A server that was counted twice is named twice, but counts once towards a majority.
            nodes.dedup();
            let label = match is_majority(world, nodes.len()) {
                true => say!(lang, "{name}'s majority", "{name} 的多数派"),
                false => say!(lang, "{name} heard {names}", "{name} 收到应答：{names}"),
            };
            let tint = client_colour(world.protocol(), id);
            SceneSet { nodes, tint, label }
        };
        quorums(world).into_iter().map(set).collect()
    }
}

pub fn facts(world: &World<Abd>, id: NodeId, lang: Lang, facts: &mut NodeFacts) {
    for fact in plates::facts(world, id, lang) {
        facts.show(fact);
    }
    facts.inspect(|| rows(world, id, lang));
    if SharedMemoryLesson::is_server(world, id) {
        facts.role(plates::standing(world, id, lang)).tint(colour(version(world, id, X).stamp));
        return;
    }
    facts
        .shape(Shape::Square)
        .tint(client_colour(world.protocol(), id))
        .timer(world.slot(id).and_then(|slot| timer_arc(slot, &Timer::Resend)));
    facts.role(client_status(world, id, lang));
}

/// What a client is doing, or what it did last. A client keeps only the result of its last operation, so that counts as
/// a write if the result is the client's own last write, and as a read otherwise.
fn client_status(world: &World<Abd>, id: NodeId, lang: Lang) -> &'static str {
    if let Some(running) = operation(world, id) {
        return activity(running, lang);
    }
    let Some((key, result)) = client(world, id).and_then(|client| client.result) else { return "" };
    let is_own_write = result.value.is_some() && result == version(world, id, key);
    if !is_own_write {
        lang.pick("has read", "已读到")
    } else if result.stamp < newest(world, key) {
        lang.pick("overwritten", "已被覆盖")
    } else {
        lang.pick("has written", "已写入")
    }
}

/// The variables of the State tab.
fn rows(world: &World<Abd>, id: NodeId, lang: Lang) -> Vec<ViewRow> {
    let value_label = if SharedMemoryLesson::is_server(world, id) {
        lang.pick("value", "值")
    } else {
        lang.pick("last write", "上次写入")
    };
    let held = || world.protocol().registers().map(|key| (key, version(world, id, key)));
    let mut rows = vec![
        disk_row(value_label, joined(held().map(|(key, it)| content(key, it)), ", ")),
        disk_row(lang.pick("stamp", "版本戳"), joined(held().map(|(_, it)| stamp(it.stamp)), ", ")),
    ];
    if let Some(client) = client(world, id) {
        let running = client.running.as_ref();
        let heard = running.iter().flat_map(|it| &it.heard).map(|(id, it)| format!("S{id}: {}", stamp(it.stamp)));
        rows.extend([
            row_if(lang.pick("sequence", "请求序号"), world.slot(id).map(|slot| slot.disk.sequence), ON_DISK),
            row_if(lang.pick("phase", "阶段"), running.map(|it| activity(it, lang)), IN_MEMORY),
            memory_row(lang.pick("answers", "应答"), joined(heard, ", ")),
            queue_row(client.queue.count(), lang),
        ]);
    }
    rows
}

/// The clients that have heard a quorum, each with its last one. A quorum would mislead once one of its servers
/// has crashed, or has a newer value than the operation returned.
fn quorums(world: &World<Abd>) -> Vec<(NodeId, &[NodeId])> {
    let quorum = |id| {
        let client = client(world, id)?;
        let result = client.result.filter(|_| client.running.is_none());
        let has_changed = |server: &NodeId| {
            is_down(world, *server) || result.is_some_and(|(key, it)| it.stamp < version(world, *server, key).stamp)
        };
        let heard = &client.quorum[..];
        (!heard.is_empty() && !heard.iter().any(has_changed)).then_some((id, heard))
    };
    let clients = world.protocol().client_ids();
    clients.filter_map(quorum).take(SETS_MAX).collect()
}

/// Neighbouring stamps get different colours.
pub fn colour(stamp: Stamp) -> Tint {
    // Each further writer is two colours on, since one colour on is the next counter.
    let writer_offset = 2 * u64::from(stamp.writer.saturating_sub(1));
    Tint::cycle(stamp.counter + writer_offset)
}

fn client_colour(abd: &Abd, id: NodeId) -> Tint {
    const COLOURS_OF_FIRST_STAMPS: u64 = 4;
    Tint::cycle(COLOURS_OF_FIRST_STAMPS + u64::from(abd.number(id)))
}

fn activity(running: &Operation, lang: Lang) -> &'static str {
    match (running.is_read(), running.phase) {
        (true, Phase::Query) => lang.pick("reads", "读取"),
        (true, Phase::Store(_)) => lang.pick("writes back", "回写"),
        (false, Phase::Query) => lang.pick("asks first", "先查询"),
        (false, Phase::Store(_)) => lang.pick("writes", "写入"),
    }
}
