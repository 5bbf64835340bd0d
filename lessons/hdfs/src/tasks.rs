//! The tasks, and the runs that refute common mistakes.

use super::HdfsLesson as This;
use super::cluster::{
    Cluster, Records, available, fallen, file, find_block, holders, name_node, suffice,
};
use super::properties::shown;
use crate::protocol::{Hdfs, Nodes, Note, Reply};
use engine::checks::Monitor;
use engine::i18n::Text;
use engine::sim::Micros;
use kit::session::{Refutation, Task};
use kit::{answers, lasting, mistake, noted, notes, on_note, remember, task};

/// The reply that a client gave in a step.
pub fn reply(records: &Records) -> Option<Reply> {
    answers(records).next()?.2.copied()
}

fn unreadable(world: &Cluster, records: &Records) -> bool {
    reply(records) == Some(Reply::Unreadable)
        && fallen(world).size() == 3
        && find_block(world, &|block, _| holders(world, block) == fallen(world)).is_some()
}

/// Remembers the nodes that were declared dead while no data node was down.
fn false_death(dead: &mut Nodes, world: &Cluster, records: &Records) -> Option<Text> {
    for (_, note) in notes(records) {
        match *note {
            Note::Dead(id) => dead.set(id, fallen(world).size() == 0),
            Note::Excess(block, _)
                if holders(world, block).0 & dead.0 != 0
                    && holders(world, block).size() > world.protocol().replication =>
            {
                return Some(Text::new(
                    "a false death leaves an excess replica",
                    "误判死亡留下了多余副本",
                ));
            }
            _ => {}
        }
    }
    None
}

fn stuck_safe() -> impl Monitor<Hdfs> {
    let text = Text::new("safe mode lasts for 120 seconds", "安全模式持续了 120 秒");
    lasting::<Hdfs>(Micros::from_ms(1_200), text, |world| {
        name_node(world).is_some_and(|name| {
            !name.threshold_reached && name.safe_mode && name.reported.size() >= 7
        })
    })
}

fn closed() -> impl Monitor<Hdfs> {
    shown(
        "a file is closed",
        "有文件被关闭",
        on_note!(Note::Closed(..)),
    )
}

#[rustfmt::skip]
pub fn tasks() -> Vec<Task<Hdfs>> {
    vec![
        task!("unreadable", ["variant" = "none", "replication" = 3], shown("a file cannot be read", "有文件无法读取", unreadable)),
        task!("old-stamp", ["variant" = "none"], shown("a replica is outdated", "有副本已过时", on_note!(Note::Outdated(..)))),
        task!("false-death", ["variant" = "none"], remember(false_death)),
        task!("stuck-safe", ["variant" = "none", "files" = 24, "racks" = 3, "per_rack" = 3, "scale" = 100], stuck_safe()),
        task!("lease", ["variant" = "none"], shown("a replica is recovered", "有副本完成恢复", on_note!(Note::Truncated(_, _, 1..)))),
        task!("break-racks", ["variant" = "rack-blind"], breaks "spread"),
        task!("break-report", ["variant" = "trusts-old-report", "replication" = 2, "files" = 1, "report_s" = 10], breaks "never-delete-last"),
        task!("break-stamp", ["variant" = "no-stamp", "racks" = 2, "per_rack" = 2, "files" = 0], breaks "reads-true"),
        task!("break-returned", ["variant" = "forgets-the-returned", "recheck_s" = 5], breaks "no-needless-copy"),
        task!("break-blame", ["variant" = "blames-the-next"], breaks "fair-blame"),
        task!("build-place", ["rule" = "place", "variant" = "none"], closed()),
        task!("build-report", ["rule" = "report", "variant" = "none"], closed()),
        task!("build-sync", ["rule" = "sync", "variant" = "none"], closed()),
    ]
}

fn still_not_dead() -> impl Monitor<Hdfs> {
    let text = Text::new(
        "a crashed node is not dead after 800 seconds",
        "节点崩溃 800 秒后仍未被判定死亡",
    );
    lasting::<Hdfs>(Micros::from_s(8), text, |world| {
        fallen(world).size() > 0 && name_node(world).is_some_and(|name| name.dead.size() == 0)
    })
}

#[rustfmt::skip]
pub fn refutations() -> Vec<Refutation<Hdfs>> {
    vec![
        mistake!("through-name-node", "no-name-node", [], shown("data flows without the name node", "数据不经过名称节点", |world, records| {
            name_node(world).is_none() && noted(records, |_, note| matches!(note, Note::Acked(_, 4)))
        })),
        mistake!("dead-at-630", "rack", [], still_not_dead()),
        mistake!("three-racks", "build-place", [], shown("three replicas use two racks", "三个副本只占两个机架", |world, records| {
            matches!(reply(records), Some(Reply::Written(block, 3)) if world.protocol().racks_of(holders(world, block)) == 2)
        })),
        mistake!("three-at-close", "old-stamp", [], shown("a file closes with two replicas", "文件关闭时只有两个副本", |_, records| {
            matches!(reply(records), Some(Reply::Written(_, 2)))
        })),
        mistake!("safe-mode", "restart", ["safe_mode" = "off"], shown("an intact block is copied", "完好的数据块被复制", |world, records| {
            noted(records, |_, note| matches!(*note, Note::Copying(block, _) if suffice(world, block, available(world, block))))
        })),
        mistake!("backup", "remove", [], shown("all replicas are gone", "所有副本都已消失", |world, _| {
            file(world, 0).is_some_and(|file| file.wanted == 0) && holders(world, 0).size() == 0
        })),
        mistake!("harmonic", "build-place", [], shown("three nodes each hold the whole block", "三个节点各存有完整的数据块", |world, records| {
            matches!(reply(records), Some(Reply::Written(block, 3)) if available(world, block).size() == 3)
        })),
        mistake!("first-node", "unreadable.tempting", [], shown("a read survives a lost rack", "损失机架后仍能读取", |world, records| {
            matches!(reply(records), Some(Reply::Read(block, _)) if available(world, block).size() == 1)
        })),
    ]
}
