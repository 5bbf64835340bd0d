//! The properties of recovery: it restores a consistent state, conserves money, and keeps committed transfers. Their
//! monitors are in `claims`. `with_goal` keeps the released form of a monitor for grading tasks.

pub mod claims;
mod released;
#[cfg(test)]
mod tests;

use super::CheckpointLesson as This;
use super::bank::{Sim, has, is_working, keeper, process};
use super::{history, setup::BROKEN};
use crate::protocol::{Bank, Disk, Message, Mode, Note};
use engine::checks::Watch;
use engine::checks::linearizable::Judged;
use engine::explore::{Planned, random};
use engine::i18n::Text;
use engine::sim::{Micros, Random, Record, Writes};
use kit::session::playground::Promise;
use kit::session::{Breakage, Claims, HistoryJudge, Lesson, Params, Service, Tolerance};
use kit::{Setting, flight_scan, given, progress_monitor, stateful_monitor};

// Rough rates for the limits on a run: how many items make one unit of work, or of weight in memory.
const RECORDS_PER_WORK: usize = 8;
const UNACKNOWLEDGED_PER_WORK: usize = 16;
const STATES_PER_WEIGHT: usize = 24;
const PAYMENTS_PER_WEIGHT: usize = 12;
const RECORDS_PER_WEIGHT: usize = 6;

impl Claims for This {
    const BREAKAGES: &'static [Breakage] = &BROKEN;
    const SERVICES: &'static [Service<Bank>] = &[Service::new("progress")];
    const PROMISES: &'static [Promise] = &[
        Promise::new("money", "A finished recovery neither creates nor loses money.", "恢复完成后，钱既不多也不少。"),
        Promise::new(
            "line-consistent",
            "After recovery, nobody keeps a payment that its payer has forgotten.",
            "恢复之后，没有进程保留付款方已忘记的付款。",
        ),
    ];
    #[rustfmt::skip]
    const REQUEST_BYTES: usize = 200;
    const SAFE_OPTIONS: &'static [&'static [Setting]] = &[
        given!["rate" = 2, "jitter" = "on", "gap_ms" = 500, "checkpoint_cost_ms" = 100, "restart_ms" = 50],
        given!["rate" = 2, "jitter" = "on", "policy" = "index"],
        given!["mode" = "snapshots", "rate" = 2, "jitter" = "on", "edges" = "ring", "nodes" = 4, "gap_ms" = 500],
        given!["mode" = "snapshots", "rate" = 2, "jitter" = "on", "cut" = "colours"],
        given![
            "mode" = "wal",
            "jitter" = "on",
            "step_ms" = 2,
            "flush_ms" = 10,
            "gap_ms" = 200,
            "bad_writeback_pct" = 20
        ],
        given!["mode" = "wal", "jitter" = "on", "step_ms" = 20, "latency_ms" = 10, "gap_ms" = 200],
    ];

    /// One plan in four has torn writes, and crashes clients too.
    fn further_faults(_: &Params, setting: &random::Setting, random: &mut Random) -> Vec<Planned> {
        let on_clients = true;
        kit::torn_writes(setting, random, on_clients)
    }

    fn properties(params: &Params) -> Vec<Watch<Bank>> {
        let Bank { mode, colours, .. } = Self::protocol(params);
        let mut all = properties();
        all.retain(|watch| match watch.id {
            "domino" | "to-the-start" => mode == Mode::Checkpoints,
            "snapshot-sums" | "channel-caught" | "unreal" => mode == Mode::Snapshots,
            "fifo" => mode == Mode::Checkpoints || (mode == Mode::Snapshots && !colours),
            "line-consistent" | "undone" => mode != Mode::Wal,
            "wal" | "durable" | "recovered-exactly" | "redo-kept" => mode == Mode::Wal,
            _ => true,
        });
        all
    }
    /// Estimates the cost of a step, for the limits on a run. It grows with the log and the outboxes, which monitors
    /// scan; with a faulty disk, which the engine may copy in any step; and with the reports in flight.
    fn step_work(world: &Sim) -> u64 {
        let mut work = 0;
        for (id, slot) in world.ids().zip(world.slots()) {
            let unacknowledged = process(world, id).map_or(0, |node| node.outbox.len());
            work += slot.disk.log.len() / RECORDS_PER_WORK + (unacknowledged / UNACKNOWLEDGED_PER_WORK).pow(2);
            if !matches!(slot.writes, Writes::Durable) {
                work += disk_weight(&slot.disk);
            }
        }
        for flight in world.in_flight().values() {
            if let Message::Report(_, states) = &*flight.payload {
                work += states.len();
            }
        }
        work as u64 + flight_scan(world)
    }
    fn weight(world: &Sim) -> usize {
        let reported: usize = keeper(world).map_or(0, |node| node.reports.iter().map(Vec::len).sum());
        let disks = world.slots().iter().map(|slot| disk_weight(&slot.disk));
        disks.sum::<usize>() + reported / STATES_PER_WEIGHT
    }
    /// Only the database waits with its answer until no rollback can undo it.
    fn history_judge(params: &Params) -> Option<HistoryJudge<Bank>> {
        (Self::protocol(params).mode == Mode::Wal).then(HistoryJudge::linearizable::<Self>)
    }
    fn linearizable(records: &mut dyn Iterator<Item = &Record<Bank>>, limit: u64) -> Option<Judged> {
        Some(history::judge(records, limit))
    }

    fn tolerance(world: &Sim, _: Micros) -> Option<Tolerance<Bank>> {
        Some(crate::tolerance::declared(world))
    }
}

/// The size of a copy of a disk, in the units of [`Claims::weight`].
fn disk_weight(disk: &Disk) -> usize {
    disk.checkpoints.len() / STATES_PER_WEIGHT
        + disk.payments.len() / PAYMENTS_PER_WEIGHT
        + disk.log.len() / RECORDS_PER_WEIGHT
}

#[rustfmt::skip]
fn properties() -> Vec<Watch<Bank>> {
    const CHECKPOINTS_MIN: usize = 1;
    const COINS_MIN: u32 = 1;
    const CRASHES_MIN: u32 = 1;
    vec![
        Watch::always("snapshot-sums", Text::new("Snapshots add up", "快照总额正确"), Text::new(
            "The balances and channels of a complete snapshot hold all the money.", "完整快照中的余额与在途金额之和等于总额。",
        ), stateful_monitor(claims::stored_snapshot_sums)).with_goal(released::snapshot_sums()),
        Watch::always("line-consistent", Text::new("No orphans", "没有孤儿消息"), Text::new(
            "On the recovery line, every received payment has been sent.", "在恢复线上，收到的每笔付款都已发出。",
        ), stateful_monitor(claims::line_consistent)),
        Watch::always("fifo", Text::new("Ordered channels", "信道有序"), Text::new(
            "Each channel delivers its payments once and in order.", "每条信道按顺序交付付款，每笔只交付一次。",
        ), stateful_monitor(claims::fifo)),
        Watch::always("wal", Text::new("Log before page", "日志先于数据页"), Text::new(
            "No page on disk is newer than the log on disk.", "磁盘上的数据页不会领先于磁盘上的日志。",
        ), stateful_monitor(claims::wal)),
        Watch::always("durable", Text::new("Durability", "持久性"), Text::new(
            "Every confirmed transfer survives recovery.", "已确认的转账在恢复之后仍然存在。",
        ), stateful_monitor(claims::durable)),
        Watch::always("recovered-exactly", Text::new("Exact recovery", "恢复准确"), Text::new(
            "After recovery, the accounts reflect exactly the committed transfers.", "恢复之后，账户恰好反映已提交的转账。",
        ), stateful_monitor(claims::recovered_exactly)),
        Watch::always("redo-kept", Text::new("Always recoverable", "随时可以恢复"), Text::new(
            "The disk always holds enough to recover exactly the committed transfers.", "磁盘上的内容始终足以准确恢复已提交的转账。",
        ), stateful_monitor(claims::redo_kept)),
        Watch::always("money", Text::new("Money is conserved", "总额守恒"), Text::new(
            "Except between a crash and the end of its recovery, the balances and the money in transit add up to the initial total.",
            "除了从崩溃到恢复结束的这段时间，余额与在途金额之和都等于初始总额。",
        ), stateful_monitor(claims::conserved)),
        Watch::sometimes("domino", Text::new("The domino effect", "多米诺效应"), Text::new(
            "A process discards two or more checkpoints. That can also happen without a chain of orphans.",
            "某个进程丢弃了至少两个检查点。即使没有连锁的孤儿消息，也可能如此。",
        ), stateful_monitor(claims::domino)),
        Watch::sometimes("to-the-start", Text::new("Back to the start", "回到起点"), Text::new(
            "Every process has checkpoints, but must discard them all.", "每个进程都有检查点，却必须全部丢弃。",
        ), stateful_monitor::<_, ()>(|_, world, records| claims::to_the_start(world, records, CHECKPOINTS_MIN))),
        Watch::sometimes("channel-caught", Text::new("Money in transit", "在途金额"), Text::new(
            "A complete snapshot has a payment in a channel.", "完整快照的信道中有付款。",
        ), stateful_monitor::<_, ()>(|_, world, records| claims::caught(world, records, COINS_MIN))),
        Watch::sometimes("unreal", Text::new("A state that never occurred", "从未出现的状态"), Text::new(
            "The recorded balances never occurred together during the snapshot.", "记录的各个余额在快照期间从未同时出现。",
        ), stateful_monitor(claims::stored_unreal)),
        Watch::sometimes("undone", Text::new("An answer is undone", "答复被撤销"), Text::new(
            "A rollback undoes a confirmed payment, so the history is not linearizable.", "回滚撤销了已确认的付款，因此历史不是可线性化的。",
        ), stateful_monitor(claims::undone)),
        Watch::sometimes("twice-redone", Text::new("Recovery is interrupted", "恢复被打断"), Text::new(
            "A server crashes during recovery, and recovery still finishes.", "服务器在恢复期间崩溃，恢复仍然完成。",
        ), stateful_monitor(|state, world, records| claims::interrupted(state, world, records, CRASHES_MIN))),
        Watch::eventually("resumed", Text::new("Work resumes", "继续工作"), Text::new(
            "After the last fault, all servers work again.", "最后一次故障之后，所有服务器都会继续工作。",
        ), progress_monitor(|world, _| is_working(world).then_some(Text::new("All servers are running.", "所有服务器都在工作。")))),
        Watch::eventually("progress", Text::new("Progress", "取得进展"), Text::new(
            "After the last fault, a checkpoint or snapshot is completed, and the client's latest request is answered.",
            "最后一次故障之后，会有检查点或快照完成，客户端最近的请求也会得到答复。",
        ), progress_monitor(|_, records| {
            has!(records, Note::Saved(_) | Note::Complete(_) | Note::MasterMoved(_))
                .then_some(Text::new("The state is saved.", "状态已保存。"))
        })),
    ]
}
