//! The tasks on recovery: cause a domino effect, catch money in a snapshot, interrupt a recovery, and break each faulty
//! variant. Also the runs that refute common mistakes. K is the keeper, and D the database.
//!
//! A snapshot *catches* the money that is in transit. It is *unreal* if its balances never occurred at the same
//! instant. `to_the_start`, `caught`, `unreal` and `interrupted` are monitors, which return `Some` in the step in which
//! their event happens. A number as their last argument is the least count of checkpoints, coins or crashes. `store` is
//! the disk of K or D.

use super::CheckpointLesson as This;
use super::bank::{DATABASE, P2, Sim, Step, has, is_confirmed_on_disk, is_recovering, money, process, store, total};
use super::properties::claims::{Interruptions, caught, fullest, interrupted, to_the_start, unreal};
use crate::protocol::{Bank, Counts, Entry, Note};
use engine::checks::Monitor;
use engine::sim::{Micros, What};
use kit::session::{Refutation, Task};
use kit::{Memory, Setting, answers, checklist, given, is_down, mistake, task, when_lasting};

const CHECKPOINTS: &[Setting] = given!["mode" = "checkpoints"];
const SNAPSHOTS: &[Setting] = given!["mode" = "snapshots", "rate" = 0];
const WAL: &[Setting] = given!["mode" = "wal"];

#[rustfmt::skip]
pub fn tasks() -> Vec<Task<Bank>> {
    vec![
        task!("domino", settings: [CHECKPOINTS; "variant" = "none", "nodes" = 2, "rate" = 10], |world, step| {
            milestone fewest_saved(world) == 3 => (
                "every process has saved three checkpoints: the fewest is {}",
                "每个进程都保存了三个检查点：目前最少的是 {} 个", fewest_saved(world)
            );
            to_the_start(world, step, 3).is_some() => ("a recovery then returns all to the start", "随后的一次恢复让所有进程回到起点");
        }),
        task!("catch", settings: [SNAPSHOTS; "variant" = "none"], |world, step| {
            milestone most_caught(world) >= 3
                => ("a process records 3 coins in one channel: {} so far", "某个进程在一条信道中记下 3 枚：现为 {} 枚", most_caught(world));
            caught(world, step, 3).is_some() => ("K completes that snapshot", "K 完成这个快照");
        }),
        task!("unreal", settings: [SNAPSHOTS; "variant" = "none"], |world, _, it: Progress| {
            milestone store(world).complete() > 0 => ("K completes a snapshot", "K 完成一个快照");
            it.is_unreal => ("its balances never occurred together while it was taken", "其中的各个余额在快照期间从未同时出现");
        }),
        task!("save-disk", settings: [WAL; "variant" = "none"], |_, step, it: Progress| {
            milestone it.is_page_lost => ("a page write fails", "一次数据页写入失败");
            once has!(step, Note::SyncFailed) => ("the sync of a checkpoint reports it", "检查点的同步报告了这个错误");
            has!(step, Note::Resumed) => ("D then finishes a recovery", "随后 D 完成恢复");
        }),
        task!("half-undone", settings: [WAL; "variant" = "none"], |_, _, it: Progress| {
            milestone it.crashes() >= 2
                => ("D crashes twice while it recovers: {} so far", "D 在恢复期间崩溃两次：已有 {} 次", it.crashes());
            it.has_survived_two_crashes => ("D then finishes that recovery", "随后 D 完成这次恢复");
        }),
        task!("torn", settings: [WAL; "variant" = "none"], |_, step, it: Progress| {
            it.is_torn => ("D crashes in the middle of a write", "D 在写入途中崩溃");
            has!(step, Note::Logged(_, Entry::End(_))) => ("the next recovery undoes a transfer", "随后的恢复撤销了一笔转账");
        }),
        task!("break-markers", settings: [SNAPSHOTS; "variant" = "no-markers"], breaks "snapshot-sums"),
        task!("break-order", settings: [SNAPSHOTS; "variant" = "unordered"], breaks "snapshot-sums"),
        task!("break-file", settings: [CHECKPOINTS; "variant" = "in-place"], breaks "money"),
        task!("break-page", settings: [WAL; "variant" = "page-before-log", "flush_ms" = 1000], breaks "recovered-exactly"),
        task!("break-sync", settings: [WAL; "variant" = "sync-retried"], breaks "durable"),
        task!("break-answer", settings: [WAL; "variant" = "ack-before-log", "flush_ms" = 1000], breaks "durable"),
        task!("break-redo", settings: [WAL; "variant" = "redo-blind"], breaks "recovered-exactly"),
        task!("build-line", settings: [CHECKPOINTS; "rule" = "line", "variant" = "none"], answered()),
        task!("build-marker", settings: ["mode" = "snapshots", "rule" = "marker", "variant" = "none"], answered()),
        task!("build-log", settings: [WAL; "rule" = "log", "variant" = "none"], answered()),
    ]
}

#[rustfmt::skip]
pub fn refutations() -> Vec<Refutation<Bank>> {
    vec![
        mistake!("last-checkpoint", script: "zigzag", settings: [], |_, step| has!(step, Note::Restored { lost: 1.., .. })),
        mistake!("alone", script: "orphan", settings: [], |_, step| has!(step, Note::Orphan(..))),
        mistake!("more", script: "many", settings: ["rate" = 20, "gap_ms" = 600],
            |_, step| has!(step, Note::Restored { lost: 2.., .. })),
        mistake!("detects", script: "unnoticed", settings: [],
            when_lasting::<Bank>(Micros::from_s(3), |world| is_down(world, P2) && !is_recovering(world))),
        mistake!("balances", script: "catch", settings: [SNAPSHOTS;],
            |world, _| money(world).is_some_and(|(held, _)| held < total(world))),
        mistake!("instant", script: "unreal", settings: [SNAPSHOTS;], solves "unreal"),
        mistake!("noon", script: "break-markers", settings: [SNAPSHOTS; "variant" = "no-markers"], breaks "snapshot-sums"),
        mistake!("table", script: "build-log", settings: [WAL;],
            |world, step| is_confirmed_on_disk(world, step) == Some(false)),
        mistake!("aborts", script: "half-undone.tempting", settings: [WAL;],
            |_, step| has!(step, Note::Logged(_, Entry::Clr(..)))),
        mistake!("retry", script: "break-sync", settings: [WAL; "variant" = "sync-retried"], breaks "durable"),
        mistake!("any-disk", script: "lying-disk", settings: [WAL;], breaks "durable"),
    ]
}

fn answered() -> impl Monitor<Bank> {
    checklist!(|_, step| {
        answers(step).any(|(.., reply)| reply.is_some()) => ("a client is answered", "客户端得到了答复");
    })
}

/// What the tasks need to know of a run.
#[derive(Clone, Hash, Default)]
struct Progress {
    /// The balances that have occurred together since the snapshot began.
    balances: Vec<Counts>,
    /// Whether a snapshot has recorded balances that never occurred together.
    is_unreal: bool,
    interruptions: Interruptions,
    has_survived_two_crashes: bool,
    /// Whether a page write has failed since D's latest crash.
    is_page_lost: bool,
    /// Whether that crash came in the middle of a write.
    is_torn: bool,
}

impl Memory<Bank> for Progress {
    fn observe(&mut self, world: &Sim, step: &Step) {
        self.is_unreal |= unreal(&mut self.balances, world, step).is_some();
        self.has_survived_two_crashes |= interrupted(&mut self.interruptions, world, step, 2).is_some();
        self.is_page_lost |= has!(step, Note::PageLost(_));
        if let Some(crash) = step.iter().find(|record| record.crashed() == Some(DATABASE)) {
            self.is_page_lost = false;
            self.is_torn = matches!(crash.what, What::Spoiled { .. });
        }
    }
}

impl Progress {
    /// The end of a recovery clears the count, but a solved task should not show zero.
    fn crashes(&self) -> u32 {
        if self.has_survived_two_crashes { 2 } else { self.interruptions.crashes }
    }
}

/// The fewest checkpoints that a process has, up to three.
fn fewest_saved(world: &Sim) -> usize {
    world.protocol().process_ids().map(|id| world.slots()[id.index()].disk.checkpoints.len()).fold(3, usize::min)
}

/// The most money in one channel of the latest complete snapshot, or of a later one.
fn most_caught(world: &Sim) -> u32 {
    let disk = store(world);
    let processes = world.protocol().process_ids().filter_map(|id| process(world, id));
    // A process's part of a snapshot is either still being recorded, or stored by the keeper.
    let open = processes.flat_map(|node| &node.recordings).map(|it| &it.part);
    let stored = disk.parts.iter().map(|(_, part)| part).filter(|part| part.state.index >= disk.complete());
    open.chain(stored).map(fullest).fold(0, u32::max)
}
