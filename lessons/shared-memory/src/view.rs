//! The picture: the servers with their copies, the clients below them, and the majorities that answered.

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
use kit::{arc, disk_row, is_down, joined, memory_row, row_if};

/// The stage has room for this many quorums.
const SETS_MAX: usize = 3;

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
        .timer(world.slot(id).and_then(|slot| arc(slot, &Timer::Resend)));
    facts.role(match (operation(world, id), client(world, id).and_then(|client| client.result)) {
        (Some(running), _) => activity(running, lang),
        (None, None) => "",
        // A read of the client's own last write leaves the same state as that write.
        (None, Some((key, it))) if it.value.is_none() || it != version(world, id, key) => {
            lang.pick("has read", "已读到")
        }
        (None, Some((key, it))) if it.stamp < newest(world, key) => lang.pick("overwritten", "已被覆盖"),
        (None, Some(_)) => lang.pick("has written", "已写入"),
    });
}

fn rows(world: &World<Abd>, id: NodeId, lang: Lang) -> Vec<ViewRow> {
    let kept = if SharedMemoryLesson::is_server(world, id) {
        lang.pick("value", "值")
    } else {
        lang.pick("last write", "上次写入")
    };
    let held = || world.protocol().registers().map(|key| (key, version(world, id, key)));
    let mut rows = vec![
        disk_row(kept, joined(held().map(|(key, it)| content(key, it)), ", ")),
        disk_row(lang.pick("stamp", "版本戳"), joined(held().map(|(_, it)| stamp(it.stamp)), ", ")),
    ];
    if let Some(client) = client(world, id) {
        let running = client.running.as_ref();
        let heard = running.iter().flat_map(|it| &it.heard).map(|(id, it)| format!("S{id}: {}", stamp(it.stamp)));
        rows.extend([
            row_if(lang.pick("sequence", "请求序号"), world.slot(id).map(|slot| slot.disk.sequence), true),
            row_if(lang.pick("phase", "阶段"), running.map(|it| activity(it, lang)), false),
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
    Tint::cycle(stamp.counter + 2 * u64::from(stamp.writer.saturating_sub(1)))
}

fn client_colour(abd: &Abd, id: NodeId) -> Tint {
    Tint::cycle(4 + u64::from(abd.number(id)))
}

fn activity(running: &Operation, lang: Lang) -> &'static str {
    match (running.is_read(), running.phase) {
        (true, Phase::Query) => lang.pick("reads", "读取"),
        (true, Phase::Store(_)) => lang.pick("writes back", "回写"),
        (false, Phase::Query) => lang.pick("asks first", "先查询"),
        (false, Phase::Store(_)) => lang.pick("writes", "写入"),
    }
}
