//! Reads from a world what the nodes have decided, and how far they have come.

use crate::protocol::{Bit, Consensus, Disk, NODES};
use engine::i18n::{Lang, say};
use engine::sim::{NodeId, World};
use kit::is_awake;

pub const N1: NodeId = NODES[0];
pub const N2: NodeId = NODES[1];
pub const N3: NodeId = NODES[2];

pub fn name(id: NodeId) -> String {
    format!("N{}", id.0 + 1)
}

/// Names one node or more: "N1 and N2".
pub fn names(ids: impl Iterator<Item = NodeId>, lang: Lang) -> String {
    let mut names = Vec::from_iter(ids.map(name));
    let last = names.pop().unwrap_or_default();
    match names.is_empty() {
        true => last,
        false => say!(lang, "{} and {last}", "{} 和 {last}", names.join(lang.pick(", ", "、"))),
    }
}

pub fn disk(world: &World<Consensus>, id: NodeId) -> &Disk {
    &world.slots()[id.index()].disk
}

pub fn decision(world: &World<Consensus>, id: NodeId) -> Option<Bit> {
    disk(world, id).decision
}

/// The nodes that have decided on this value, or with `None` those that have not decided.
pub fn deciders(world: &World<Consensus>, value: Option<Bit>) -> impl Iterator<Item = NodeId> {
    world.ids().filter(move |id| decision(world, *id) == value)
}

/// A node that has decided 0 and one that has decided 1, if there are both.
pub fn disagreement(world: &World<Consensus>) -> Option<(NodeId, NodeId)> {
    deciders(world, Some(0)).next().zip(deciders(world, Some(1)).next())
}

pub fn has_anybody_begun(world: &World<Consensus>) -> bool {
    world.ids().any(|id| disk(world, id).has_begun)
}

pub fn has_anybody_decided(world: &World<Consensus>) -> bool {
    world.ids().any(|id| decision(world, id).is_some())
}

/// Whether some node has decided, and all that have not are down or paused.
pub fn have_all_decided(world: &World<Consensus>) -> bool {
    has_anybody_decided(world) && deciders(world, None).all(|id| !is_awake(world, id))
}

/// A node's round; zero before the first.
pub fn round(world: &World<Consensus>, id: NodeId) -> u32 {
    disk(world, id).position.map_or(0, |position| position.round)
}

/// The round that all three nodes have reached.
pub fn common_round(world: &World<Consensus>) -> u32 {
    world.ids().map(|id| round(world, id)).min().unwrap_or(0)
}

/// Who has decided what, in a few words.
pub fn summary(world: &World<Consensus>, lang: Lang) -> String {
    if let Some((for_zero, for_one)) = disagreement(world) {
        let (for_zero, for_one) = (name(for_zero), name(for_one));
        return say!(lang, "{for_zero} decides 0, but {for_one} decides 1", "{for_zero} 决定 0，{for_one} 却决定 1");
    }
    let Some(value) = world.ids().find_map(|id| decision(world, id)) else {
        return say!(lang, "nobody decides", "没有节点做出决定");
    };
    let who = names(deciders(world, Some(value)), lang);
    match deciders(world, Some(value)).count() {
        1 => say!(lang, "only {who} decides {value}", "只有 {who} 决定 {value}"),
        2 => say!(lang, "{who} decide {value}", "{who} 决定 {value}"),
        _ => say!(lang, "all decide {value}", "全都决定 {value}"),
    }
}
