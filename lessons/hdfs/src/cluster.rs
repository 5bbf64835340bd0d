//! Queries on a running cluster.

use crate::protocol::{FILES_MAX, File, Hdfs, NameNode, Node, Nodes, Packet};
use engine::sim::{Record, World};
use kit::{is_down, joined};

pub type Cluster = World<Hdfs>;
pub type Records = [Record<Hdfs>];

/// The memory of the name node, unless it is down.
pub fn name_node(world: &Cluster) -> Option<&NameNode> {
    match world.node(world.protocol().name_node())? {
        Node::Name(name) => Some(name),
        _ => None,
    }
}

pub fn files(world: &Cluster) -> &[File] {
    &world.slots()[world.protocol().name_node().index()].disk.files
}

pub fn file(world: &Cluster, block: u16) -> Option<&File> {
    files(world).get(usize::from(block))
}

/// The nodes whose replicas of a block the name node counts as valid.
pub fn counted(world: &Cluster, block: u16) -> Nodes {
    let known = name_node(world).and_then(|name| name.blocks.get(usize::from(block)));
    known.map_or(Nodes(0), |known| known.live)
}

/// The nodes with a valid replica on disk, including nodes that are down.
pub fn holders(world: &Cluster, block: u16) -> Nodes {
    let Some(file) = file(world, block) else {
        return Nodes(0);
    };
    world.protocol().data_nodes().only(&|id| file.matches(world.slots()[id.index()].disk.replica(block)))
}

/// The holders that are not down.
pub fn available(world: &Cluster, block: u16) -> Nodes {
    holders(world, block).only(&|id| !is_down(world, id))
}

/// The data nodes that are down.
pub fn down_nodes(world: &Cluster) -> Nodes {
    world.protocol().data_nodes().only(&|id| is_down(world, id))
}

/// Whether these holders are enough for a block, in number and in racks. Decommissioned nodes do not count.
pub fn suffice(world: &Cluster, block: u16, nodes: Nodes) -> bool {
    let nodes = world.protocol().staying(nodes);
    file(world, block)
        .is_some_and(|file| nodes.size() >= file.wanted && world.protocol().racks_of(nodes) >= file.wanted.min(2))
}

/// The first block that passes a test.
pub fn find_block(world: &Cluster, test: &dyn Fn(u16, &File) -> bool) -> Option<u16> {
    (0..).zip(files(world)).find_map(|(block, file)| test(block, file).then_some(block))
}

/// The packet that some client is writing.
pub fn writing(world: &Cluster) -> Option<&Packet> {
    world.slots().iter().find_map(|slot| slot.node.as_ref()?.writing())
}

/// The name of a file.
pub fn letter(block: u16) -> char {
    if block < FILES_MAX { char::from(b'a' + block as u8) } else { '?' }
}

pub fn names(nodes: Nodes) -> String {
    joined(nodes.map(|id| format!("D{id}")), ", ")
}
