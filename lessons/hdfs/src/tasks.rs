//! The tasks, in which the learner makes files unreadable or misleads the name node (NN), and the runs that refute
//! mistakes about HDFS.

use super::HdfsLesson as This;
use super::cluster::{Cluster, Records, available, down_nodes, file, find_block, holders, name_node, suffice};
use crate::protocol::{Hdfs, Nodes, Note, Reply};
use engine::checks::Monitor;
use engine::sim::Micros;
use kit::session::{Refutation, Task};
use kit::{Memory, answers, can_deliver, checklist, mistake, noted, notes, task, when, when_lasting};

#[rustfmt::skip]
pub fn tasks() -> Vec<Task<Hdfs>> {
    vec![
        task!("unreadable", settings: ["variant" = "none", "replication" = 3], |world, step| {
            down_nodes(world).size() == 3
                => ("exactly 3 data nodes are down: {} now", "恰好 3 个数据节点宕机：目前 {} 个", down_nodes(world).size());
            is_file_down(world) => ("they are the holders of one file", "它们正是某个文件的全部持有者");
            reply(step) == Some(Reply::Unreadable) => ("a read then fails", "随后一次读取失败");
        }),
        task!("old-stamp", settings: ["variant" = "none"], |_, step| {
            milestone once noted(step, |_, note| matches!(note, Note::Restamped(..) | Note::Expired(_)))
                => ("a file gets a new stamp during its write", "文件在写入途中得到新的世代戳");
            noted(step, |_, note| matches!(note, Note::Outdated(..)))
                => ("NN hears of a replica with the old stamp, and discards it", "NN 得知有副本仍带着旧世代戳，并废弃它");
        }),
        task!("false-death", settings: ["variant" = "none"], |world, _, it: FalseDeaths| {
            milestone it.nodes.size() > 0, due false_death_at(world) => (
                "no data node is down, yet NN declares one dead: that takes up to {} s of cluster time",
                "没有数据节点宕机，NN 却判定其中一个死亡：这最多需要 {} 秒的集群时间", silence_s(world)
            );
            milestone it.has_copied => ("one of its blocks is copied", "它的一个数据块被复制");
            it.has_trimmed => ("the node is back, and NN discards an excess replica", "该节点回归，NN 废弃多余的副本");
        }),
        task!("stuck-safe", settings: ["variant" = "none", "files" = 24, "racks" = 3, "per_rack" = 3, "scale" = 100], |world, _| {
            name_node(world).is_some_and(|name| name.safe_mode && !name.threshold_reached)
                => ("NN is in safe mode, and at least two blocks are unreported", "NN 处于安全模式，且至少两个数据块无人报告");
            reported(world) >= 7
                => ("at least 7 data nodes have reported: {} now", "至少 7 个数据节点已报告：目前 {} 个", reported(world));
            lasts Micros::from_ms(1_200);
        }),
        task!("lease", settings: ["variant" = "none"], |_, step| {
            milestone once noted(step, |_, note| matches!(note, Note::Expired(_)))
                => ("the lease on an unfinished file ends", "一个未写完的文件的租约到期");
            noted(step, |_, note| matches!(note, Note::Truncated(_, _, 1..)))
                => ("a data node recovers at least one packet of it", "数据节点恢复出它的至少一个数据包");
        }),
        task!("break-racks", settings: ["variant" = "rack-blind"], breaks "spread"),
        task!("break-report", settings: ["variant" = "trusts-old-report", "replication" = 2, "files" = 1, "report_s" = 10],
            breaks "never-delete-last"),
        task!("break-stamp", settings: ["variant" = "no-stamp", "racks" = 2, "per_rack" = 2, "files" = 0],
            breaks "reads-true"),
        task!("break-returned", settings: ["variant" = "forgets-the-returned", "recheck_s" = 5], breaks "no-needless-copy"),
        task!("break-blame", settings: ["variant" = "blames-the-next"], breaks "fair-blame"),
        task!("build-place", settings: ["rule" = "place", "variant" = "none"], closed()),
        task!("build-report", settings: ["rule" = "report", "variant" = "none"], closed()),
        task!("build-sync", settings: ["rule" = "sync", "variant" = "none"], closed()),
    ]
}

#[rustfmt::skip]
pub fn refutations() -> Vec<Refutation<Hdfs>> {
    vec![
        mistake!("through-name-node", script: "no-name-node", settings: [], |world, step| {
            name_node(world).is_none() && noted(step, |_, note| matches!(note, Note::Acked(_, 4)))
        }),
        mistake!("dead-at-630", script: "rack", settings: [], when_lasting::<Hdfs>(Micros::from_s(8), is_crash_unnoticed)),
        mistake!("three-racks", script: "build-place", settings: [], |world, step| {
            written_thrice(step).is_some_and(|block| world.protocol().racks_of(holders(world, block)) == 2)
        }),
        mistake!("three-at-close", script: "old-stamp", settings: [],
            |_, step| matches!(reply(step), Some(Reply::Written(_, 2)))),
        mistake!("safe-mode", script: "restart", settings: ["safe_mode" = "off"], when::<Hdfs>(copies_intact_block)),
        mistake!("backup", script: "remove", settings: [],
            |world, _| file(world, 0).is_some_and(|it| it.wanted == 0) && holders(world, 0).size() == 0),
        mistake!("harmonic", script: "build-place", settings: [],
            |world, step| written_thrice(step).is_some_and(|it| available(world, it).size() == 3)),
        mistake!("first-node", script: "unreadable.tempting", settings: [], when::<Hdfs>(reads_last_replica)),
    ]
}

fn closed() -> impl Monitor<Hdfs> {
    checklist!(|_, step| {
        noted(step, |_, note| matches!(note, Note::Closed(..))) => ("a file is closed", "有文件被关闭");
    })
}

/// The nodes that were declared dead while no data node was down, and what followed.
#[derive(Clone, Hash, Default)]
struct FalseDeaths {
    nodes: Nodes,
    has_copied: bool,
    has_trimmed: bool,
}

impl Memory<Hdfs> for FalseDeaths {
    fn observe(&mut self, world: &Cluster, step: &Records) {
        for (_, note) in notes(step) {
            match *note {
                Note::Dead(id) => self.nodes.set(id, down_nodes(world).size() == 0),
                Note::Copied(..) => self.has_copied |= self.nodes.size() > 0,
                Note::Excess(block, _) => {
                    let held = holders(world, block);
                    self.has_trimmed |= held.0 & self.nodes.0 != 0 && held.size() > world.protocol().replication;
                }
                _ => {}
            }
        }
    }
}

/// The longest silence before a node is declared dead, in seconds of cluster time.
fn silence_s(world: &Cluster) -> u64 {
    3 * world.protocol().recheck_s + 30
}

/// By when a node that is merely silent will have been declared dead.
fn false_death_at(world: &Cluster) -> Option<Micros> {
    let hdfs = world.protocol();
    let is_silent = hdfs.data_nodes().any(|id| !can_deliver(world, id, hdfs.name_node()));
    (is_silent && down_nodes(world).size() == 0).then(|| world.now() + hdfs.seconds(silence_s(world)))
}

/// The reply that a client gave in a step.
pub fn reply(records: &Records) -> Option<Reply> {
    answers(records).next()?.2.copied()
}

fn is_file_down(world: &Cluster) -> bool {
    let down = down_nodes(world);
    down.size() > 0 && find_block(world, &|block, _| holders(world, block) == down).is_some()
}

fn reported(world: &Cluster) -> u16 {
    name_node(world).map_or(0, |name| name.reported.size())
}

fn is_crash_unnoticed(world: &Cluster) -> bool {
    down_nodes(world).size() > 0 && name_node(world).is_some_and(|name| name.dead.size() == 0)
}

/// The block whose write ends with three replicas in this step.
fn written_thrice(step: &Records) -> Option<u16> {
    let Reply::Written(block, 3) = reply(step)? else { return None };
    Some(block)
}

fn copies_intact_block(world: &Cluster, step: &Records) -> bool {
    noted(step, |_, note| matches!(*note, Note::Copying(block, _) if suffice(world, block, available(world, block))))
}

fn reads_last_replica(world: &Cluster, step: &Records) -> bool {
    matches!(reply(step), Some(Reply::Read(block, _)) if available(world, block).size() == 1)
}
