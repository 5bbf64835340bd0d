//! Tells the learner which files can still be read or written under the present faults. NN is the name node.
//!
//! Each file is one block, and is *closed* once it has a length. A *healthy* data node is one whose network card does
//! not damage data. `Nodes` is a bit set.

use super::cluster::{Cluster, files, holders, letter, name_node};
use crate::protocol::{BAD_NIC, Nodes};
use engine::i18n::{Lang, say};
use engine::sim::NodeId;
use kit::session::Outlook;
use kit::{can_deliver, can_talk, is_awake};

/// For each closed file, the number of its valid replicas on these nodes, and its block.
fn replica_counts(world: &Cluster, on: Nodes) -> Vec<(u16, u16)> {
    let closed = (0..).zip(files(world));
    let closed = closed.filter(|(_, file)| file.len.is_some() && file.wanted > 0);
    let count = |(block, _)| (Nodes(holders(world, block).0 & on.0).size(), block);
    closed.map(count).collect()
}

pub fn has_closed_file(world: &Cluster) -> bool {
    !replica_counts(world, Nodes(0)).is_empty()
}

/// Whether the name node has yet to give up on a data node that it cannot hear.
fn awaits_death(world: &Cluster) -> bool {
    let hdfs = world.protocol();
    let is_silent = |id| !can_deliver(world, id, hdfs.name_node());
    let silent = hdfs.data_nodes().only(&is_silent);
    name_node(world).is_some_and(|memory| {
        let not_yet_dead = silent.0 & !memory.dead.0;
        not_yet_dead != 0
    })
}

pub fn outlook(world: &Cluster, lang: Lang) -> Outlook {
    let (nn, all) = (world.protocol().name_node(), world.protocol().data_nodes());
    // Whether some client reaches both the name node and this node. Clients have the ids after the name node.
    let is_usable_by_client =
        |id| world.ids().any(|client| client > nn && can_talk(world, client, nn) && can_talk(world, client, id));
    let healthy = all.only(&|id| world.slots()[id.index()].lie != BAD_NIC);
    if !is_awake(world, nn) {
        let words = say!(
            lang,
            "Without NN, no read or write can start, and no new copy can be ordered.",
            "没有 NN，读写都无法开始，也无法下令复制副本。"
        );
        return Outlook::new(Some(nn), words).denying_if(true);
    }
    let scarcest_file = replica_counts(world, healthy.only(&is_usable_by_client)).into_iter().min();
    let mut sentence = match scarcest_file {
        _ if !is_usable_by_client(nn) => say!(
            lang,
            "No running client reaches NN, so no read or write can start.",
            "运行中的客户端都联系不上 NN，读写无法开始。"
        ),
        None => say!(lang, "NN knows of no finished file.", "NN 的记录里没有写完的文件。"),
        Some((0, block)) => say!(
            lang,
            "No client can get a valid replica of file {}.",
            "客户端拿不到文件 {} 的任何有效副本。",
            letter(block)
        ),
        Some((1, block)) => say!(
            lang,
            "Clients can reach only one valid replica of file {}.",
            "客户端只能访问到文件 {} 的一个有效副本。",
            letter(block)
        ),
        Some((count, _)) => say!(
            lang,
            "Clients can reach at least {count} valid replicas of each file.",
            "客户端能访问到每个文件的至少 {count} 个有效副本。"
        ),
    };
    let (reached, all) = (healthy.only(&|id| can_talk(world, id, nn)).size(), all.size());
    sentence += &say!(
        lang,
        " NN reaches {reached} healthy data nodes of {all}.",
        "{all} 个数据节点中，NN 能联系到 {reached} 个正常的。"
    );
    if name_node(world).is_some_and(|it| it.safe_mode) {
        sentence += lang.pick(" Safe mode forbids writes.", "安全模式下不能写入。");
    } else if awaits_death(world) {
        sentence += lang.pick(
            " It replaces a node's replicas only after a long silence.",
            "节点长时间没有心跳，NN 才会补齐它的副本。",
        );
    }
    Outlook::new(None, sentence)
        .promising_if(scarcest_file.is_some_and(|(count, _)| count > 0))
        .denying_if(!is_usable_by_client(nn))
}

/// A label for one side of a partition: whether it has the name node, and how many files.
pub fn side(world: &Cluster, nodes: &[NodeId], lang: Lang) -> Option<String> {
    let counts = replica_counts(world, Nodes::of(nodes).only(&|id| is_awake(world, id)));
    let (held, all) = (counts.iter().filter(|(count, _)| *count > 0).count(), counts.len());
    (all > 0).then(|| match nodes.contains(&world.protocol().name_node()) {
        true => say!(lang, "has NN and {held} of {all} files", "有 NN 和 {held}/{all} 个文件"),
        false => say!(lang, "no NN, {held} of {all} files", "无 NN，有 {held}/{all} 个文件"),
    })
}
