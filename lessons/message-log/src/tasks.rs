//! The message log's tasks, in which the learner makes it lose, skip or repeat a record, and the runs that refute
//! common mistakes about copies, watermarks and readers.

use crate::MessageLogLesson as This;
use crate::cluster::{Step, World, copies, disk, view};
use crate::protocol::{MessageLog, Note};
use engine::sim::NodeId;
use kit::session::{Refutation, Task};
use kit::{Memory, crashed, mistake, noted, notes, task};

#[rustfmt::skip]
pub fn tasks() -> Vec<Task<MessageLog>> {
    vec![
        task!("one-copy", settings: ["variant" = "none", "brokers" = 3, "min_insync" = 1], |world, step| {
            milestone view(world).in_sync.count() == 1 => ("only one broker is in sync", "只有一个代理处于同步状态");
            confirms_single_copy(world, step) => ("a record that only one disk has is confirmed", "只在一块磁盘上的记录得到确认");
        }),
        task!("outsider", settings: ["variant" = "unclean", "brokers" = 3], breaks "kept" after |world, step| {
            never crashed(step) => ("no node crashes", "没有节点崩溃");
            never world.last_data_loss().is_some() => ("no disk loses data", "没有磁盘丢失数据");
            milestone lacks_safe_record(world) => ("a broker lacks a record that is within a watermark", "有代理缺少水位线之内的记录");
        }),
        task!("forget", settings: ["variant" = "cut-to-watermark", "brokers" = 3], breaks "kept" after |world, _| {
            never world.last_data_loss().is_some() => ("no disk loses data", "没有磁盘丢失数据");
            milestone lacks_safe_record(world) => ("a broker lacks a record that is within a watermark", "有代理缺少水位线之内的记录");
        }),
        task!("skip", settings: ["variant" = "commit-first", "brokers" = 1, "consumers" = 2],
          breaks "no-gap" after |world, _| {
            never world.last_data_loss().is_some() => ("no disk loses data", "没有磁盘丢失数据");
            milestone view(world).committed > 0 => ("an offset is committed", "有偏移量被提交");
        }),
        task!("zombie", settings: ["variant" = "no-offset-check", "brokers" = 1, "consumers" = 2],
          |world, step, it: Effects| {
            never crashed(step) => ("no node crashes", "没有节点崩溃");
            milestone view(world).generation > 1 => ("K replaces the reader", "K 更换了读取者");
            it.has_shared_record => ("C1 and C2 both apply the same record", "C1 和 C2 应用了同一条记录");
        }),
        task!("build-keep", settings: ["rule" = "keep", "variant" = "none"], |world, step| {
            confirms_after_election(world, step) => ("a new leader confirms a record", "新的领导者确认一条记录");
        }),
    ]
}

#[rustfmt::skip]
pub fn refutations() -> Vec<Refutation<MessageLog>> {
    vec![
        mistake!("all-is-three", script: "one-copy", settings: ["min_insync" = 1], solves "one-copy"),
        mistake!("beyond-watermark", script: "forget", settings: ["variant" = "cut-to-watermark"], breaks "kept"),
        mistake!("one-reader", script: "zombie", settings: ["variant" = "no-offset-check", "brokers" = 1, "consumers" = 2],
            solves "zombie"),
    ]
}

fn confirms_single_copy(world: &World, step: Step) -> bool {
    noted(step, |_, note| matches!(note, Note::Confirmed { number, .. } if copies(world, *number) == 1))
}

fn confirms_after_election(world: &World, step: Step) -> bool {
    noted(step, |broker, note| matches!(note, Note::Confirmed { .. }) && disk(world, broker).view.epoch > 1)
}

/// Whether some broker's log ends before another broker's watermark.
fn lacks_safe_record(world: &World) -> bool {
    let disks = || world.protocol().broker_ids().map(|id| disk(world, id));
    disks().map(|disk| disk.end().offset).min() < disks().map(|disk| disk.watermark).max()
}

#[derive(Clone, Hash, Default)]
struct Effects {
    /// The number of each applied record, with the consumer that applied it first.
    first_by: Vec<(u32, NodeId)>,
    has_shared_record: bool,
}

impl Memory<MessageLog> for Effects {
    fn observe(&mut self, _: &World, step: Step) {
        for (_, note) in notes(step) {
            let Note::Applied { number, consumer, .. } = *note else { continue };
            match self.first_by.iter().find(|(applied, _)| *applied == number) {
                Some((_, first)) => self.has_shared_record |= *first != consumer,
                None => self.first_by.push((number, consumer)),
            }
        }
    }
}
