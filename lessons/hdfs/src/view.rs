//! The picture: the name node and the clients beside the racks.

use super::cluster::{Cluster, counted, files, letter, names, writing};
use super::{HdfsLesson, outlook, plates};
use crate::protocol::{Node, Nodes, State};
use engine::i18n::Lang;
use engine::sim::NodeId;
use kit::scene::{NodeKind, Pictogram, Zone};
use kit::session::{Lesson, NodeFacts, Params, Picture, ViewRow};
use kit::{joined, row};

/// One entry for each block that has a description.
fn by_block(count: usize, describe: &dyn Fn(u16) -> Option<String>) -> String {
    let entry = |block| Some(format!("{}: {}", letter(block), describe(block)?));
    joined((0..count as u16).filter_map(entry), "; ")
}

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
        let joins = |ends: &[NodeId]| ends == [a, b] || ends == [b, a];
        [a, b].contains(&world.protocol().name_node())
            || writing(world).is_some_and(|it| {
                let head = it.pipeline.first().unwrap_or(&it.writer);
                joins(&[it.writer, *head]) || it.pipeline.windows(2).any(joins)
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
        Some(Node::Name(name)) => facts.role(plates::mode(name, lang)),
        Some(client @ Node::Client(_)) => facts.role(plates::client_tab(client, hdfs.packets, lang)),
        _ => facts,
    }
    .inspect(|| variables(world, id));
}

/// The rows of the State tab. `gs` is the generation stamp, and `R` the replication factor.
fn variables(world: &Cluster, id: NodeId) -> Vec<ViewRow> {
    let (mut rows, files, disk) = (Vec::new(), files(world), &world.slots()[id.index()].disk);
    let mut add = |name, value: String, durable| rows.push(row(name, value, durable));
    if id == world.protocol().name_node() {
        let journal = by_block(files.len(), &|block| {
            let file = &files[usize::from(block)];
            let len = file.len.map_or_else(|| "?".to_owned(), |len| len.to_string());
            Some(format!("gs {} len {len} R {}", file.stamp, file.wanted))
        });
        add("journal", journal, true);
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
        add("replicas", replicas, true);
    }
    match world.node(id) {
        Some(Node::Name(name)) => {
            add("locations", by_block(files.len(), &|block| Some(names(counted(world, block)))), false);
            add("queues", by_block(files.len(), &|block| Some(queue(world, block)?.to_string())), false);
            add("stale", names(name.stale), false);
            add("dead", names(name.dead), false);
        }
        Some(Node::Data(data)) => add("registration", data.header.registration.to_string(), false),
        Some(client) => add("pipeline", names(client.writing().map_or(Nodes(0), |it| Nodes::of(&it.pipeline))), false),
        None => {}
    }
    rows
}
