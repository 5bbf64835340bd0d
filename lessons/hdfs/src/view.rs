//! The picture: the name node and the clients beside the racks.
//!
//! The data nodes have the lowest ids. The name node comes next, and the clients follow it. Each file is one block, and
//! is named by a letter.

use super::cluster::{Cluster, counted, files, letter, names, writing};
use super::{HdfsLesson, outlook, plates};
use crate::protocol::{Node, Nodes, State};
use engine::i18n::Lang;
use engine::sim::NodeId;
use kit::scene::{NodeKind, Pictogram, Zone};
use kit::session::{Lesson, NodeFacts, Params, Picture, ViewRow};
use kit::{joined, row};

// The `durable` flag of a row in the State tab.
const ON_DISK: bool = true;
const IN_MEMORY: bool = false;

/// Lists the first `count` blocks by letter, each with its description. A block without one is left out.
fn by_block(count: usize, describe: &dyn Fn(u16) -> Option<String>) -> String {
    let entry = |block| Some(format!("{}: {}", letter(block), describe(block)?));
    joined((0..count as u16).filter_map(entry), "; ")
}

/// The priority queue in which a block waits to be copied. `None` if it needs no copy, or is still being written and so
/// has no length.
fn queue(world: &Cluster, block: u16) -> Option<u8> {
    let (hdfs, file) = (world.protocol(), &files(world)[usize::from(block)]);
    file.len.and(hdfs.queue(counted(world, block), file.wanted))
}

impl Picture for HdfsLesson {
    type Memo = ();
    const OBSERVED: &'static [&'static str] = &["role"];

    fn zones(params: &Params, lang: Lang) -> Vec<Zone> {
        plates::zones(&Self::protocol(params), lang)
    }
    fn kind(world: &Cluster, id: NodeId, lang: Lang) -> NodeKind {
        let (pictogram, en, zh) = match id.0.checked_sub(world.protocol().name_node().0) {
            None => (Pictogram::Disk, "Data node", "数据节点"),
            Some(0) => (Pictogram::Book, "Name node", "名称节点"),
            Some(_) => (Pictogram::Laptop, "Client", "客户端"),
        };
        NodeKind::new(pictogram, lang.pick(en, zh))
    }
    fn lying(lang: Lang) -> &'static str {
        lang.pick("corrupts", "损坏数据")
    }
    fn name(world: &Cluster, id: NodeId) -> String {
        match id.0.checked_sub(world.protocol().name_node().0) {
            None => format!("D{id}"),
            Some(0) => "NN".to_owned(),
            Some(client) => format!("C{client}"),
        }
    }
    fn is_server(world: &Cluster, id: NodeId) -> bool {
        id <= world.protocol().name_node()
    }
    /// Of the dozens of links between clients and data nodes, only those of the current pipeline are drawn.
    fn is_linked(world: &Cluster, a: NodeId, b: NodeId) -> bool {
        let is_this_link = |ends: &[NodeId]| ends == [a, b] || ends == [b, a];
        [a, b].contains(&world.protocol().name_node())
            || writing(world).is_some_and(|packet| {
                let head = packet.pipeline.first().unwrap_or(&packet.writer);
                is_this_link(&[packet.writer, *head]) || packet.pipeline.windows(2).any(is_this_link)
            })
    }
    fn side(world: &Cluster, nodes: &[NodeId], lang: Lang) -> Option<String> {
        outlook::side(world, nodes, lang)
    }
}

pub fn facts(world: &Cluster, id: NodeId, lang: Lang, facts: &mut NodeFacts) {
    let hdfs = world.protocol();
    if id < hdfs.name_node() {
        let (tint, role) = plates::data_node_tab(world, id, lang);
        facts.tint(tint).role(role);
        facts.show(plates::stored(world, id, lang));
    } else if id == hdfs.name_node() {
        for fact in plates::name_node_facts(world, lang) {
            facts.show(fact);
        }
    }
    match world.node(id) {
        Some(Node::Name(name)) => _ = facts.role(plates::mode(name, lang)),
        Some(client @ Node::Client(_)) => _ = facts.role(plates::client_tab(client, hdfs.packets, lang)),
        _ => {}
    }
    facts.inspect(|| variables(world, id));
}

/// The rows of the State tab. `gs` is the generation stamp, and `R` the replication factor. The states are HDFS's
/// own: RBW is a replica being written, and RWR one waiting to be recovered.
fn variables(world: &Cluster, id: NodeId) -> Vec<ViewRow> {
    let (mut rows, files, disk) = (Vec::new(), files(world), &world.slots()[id.index()].disk);
    let mut add = |name, value: String, durable| rows.push(row(name, value, durable));
    if id == world.protocol().name_node() {
        let journal = by_block(files.len(), &|block| {
            let file = &files[usize::from(block)];
            let len = file.len.map_or_else(|| "?".to_owned(), |len| len.to_string());
            Some(format!("gs {} len {len} R {}", file.stamp, file.wanted))
        });
        add("journal", journal, ON_DISK);
    } else if HdfsLesson::is_server(world, id) {
        let replicas = by_block(disk.replicas.len(), &|block| {
            let replica = disk.replica(block);
            let state = match replica.state {
                State::Finalized => "FINALIZED",
                State::Rbw => "RBW",
                State::Rwr => "RWR",
                State::Absent => return None,
            };
            Some(format!("gs {} len {} {state}", replica.stamp, replica.len))
        });
        add("replicas", replicas, ON_DISK);
    }
    match world.node(id) {
        Some(Node::Name(name)) => {
            add("locations", by_block(files.len(), &|block| Some(names(counted(world, block)))), IN_MEMORY);
            add("queues", by_block(files.len(), &|block| Some(queue(world, block)?.to_string())), IN_MEMORY);
            add("stale", names(name.stale), IN_MEMORY);
            add("dead", names(name.dead), IN_MEMORY);
        }
        Some(Node::Data(data)) => add("registration", data.header.registration.to_string(), IN_MEMORY),
        Some(client) => {
            add("pipeline", names(client.writing().map_or(Nodes(0), |packet| Nodes::of(&packet.pipeline))), IN_MEMORY)
        }
        None => {}
    }
    rows
}
