//! The tasks, in which the learner provokes old reads or long waits, and the runs that refute mistakes about the
//! levels.

use crate::ConsistencyLesson as This;
use crate::lamps::{CAUSAL, History, LINEARIZABLE, goes_out};
use crate::protocol::{KEYS, Level, Note, Store};
use crate::store::{R1, Step, read, stored};
use engine::checks::Monitor;
use engine::protocols::register::Command;
use engine::sim::{Micros, NodeId, What, World};
use kit::session::{Refutation, Task};
use kit::{Memory, checklist, mistake, task};
use litemap::LiteMap;

#[rustfmt::skip]
pub fn tasks() -> Vec<Task<Store>> {
    vec![
        task!("old-read", settings: ["mode" = "sequential", "variant" = "none"], not_linearizable()),
        task!("no-order", settings: ["mode" = "causal", "variant" = "none"], |_, _, it: Progress| {
            milestone it.has_written => ("a write is answered", "有写入得到答复");
            it.violates(Level::Sequential), impossible_if it.history.is_cut_short
                => ("the lamp “sequential” is out", "“顺序一致”灯熄灭");
        }),
        task!("two-keys", settings: ["mode" = "eventual", "monotonic_writes" = "off", "variant" = "none"], |_, step, it: Progress| {
            is_each_key_sequential(&it.history) => ("x alone is sequential, and so is y", "x 和 y 单独看都顺序一致");
            it.history.fails(Level::Causal, &KEYS) => ("the lamp “causal” is out", "“因果一致”灯熄灭");
            it.has_new_read && read(step).is_some(), impossible_if it.history.is_cut_short
                => ("both hold when a read is answered", "一次读取得到答复时，以上两条都成立");
        }),
        task!("long-wait", settings: ["mode" = "causal", "variant" = "none"], |_, step, it: Progress| {
            never step.iter().any(|record| record.crashed().is_some()) => ("no node crashes", "没有节点崩溃");
            milestone !it.waiting.is_empty() => ("a replica lets a read wait", "副本让一次读取等待");
            it.has_waited_long => ("that read is answered, at least 1 s later", "至少 1 秒之后，这次读取得到答复");
        }),
        task!("sticky", settings: ["mode" = "eventual", "own_writes" = "on", "variant" = "sticky-timer"],
            breaks "own-writes"),
        task!("forget", settings: ["mode" = "causal", "variant" = "token-in-memory"], breaks "causal"),
        task!("local-read", settings: ["mode" = "linearizable", "variant" = "local-read"], not_linearizable()),
        task!("build-token", settings: ["rule" = "token", "mode" = "causal", "variant" = "none"], |world, step| {
            world.protocol().replica_ids().all(|id| stored(world, id).vector == stored(world, R1).vector)
                => ("all replicas have the same writes", "所有副本都有相同的写入");
            matches!(read(step), Some(Some(_))) => ("a read then returns a value", "此时一次读取返回一个值");
        }),
    ]
}

#[rustfmt::skip]
pub fn refutations() -> Vec<Refutation<Store>> {
    vec![
        mistake!("own-write", script: "own-write", settings: [], goes_out::<CAUSAL>()),
        mistake!("fresh", script: "old-read", settings: ["mode" = "sequential"], goes_out::<LINEARIZABLE>()),
        mistake!("by-key", script: "two-keys", settings: [], solves "two-keys"),
    ]
}

fn not_linearizable() -> impl Monitor<Store> {
    checklist!(|_, _, it: Progress| {
        milestone it.has_written => ("a write is answered", "有写入得到答复");
        it.violates(Level::Linearizable), impossible_if it.history.is_cut_short
            => ("the lamp “linearizable” is out", "“可线性化”灯熄灭");
    })
}

/// What the tasks need to know of a run.
#[derive(Clone, Hash, Default)]
struct Progress {
    history: History,
    /// Whether the last step added the answer of a read to the history.
    has_new_read: bool,
    has_written: bool,
    /// Since when each client's open read has waited for its token.
    waiting: LiteMap<NodeId, Micros>,
    has_waited_long: bool,
}

impl Memory<Store> for Progress {
    fn observe(&mut self, _: &World<Store>, step: Step) {
        self.has_new_read = self.history.record(step);
        for record in step {
            match record.what {
                What::Noted { note: Note::Waits(client, Command::Get { .. }), .. } => {
                    _ = self.waiting.insert(client, record.at)
                }
                What::Noted { node, note: Note::Finished(command, _) } => {
                    self.has_written |= matches!(command, Command::Put { .. });
                    let since = self.waiting.remove(&node);
                    self.has_waited_long |= since.is_some_and(|since| record.at - since >= Micros::from_s(1));
                }
                _ => {}
            }
        }
    }
}

impl Progress {
    /// Whether a read has just ended, and the history now violates this level.
    fn violates(&self, level: Level) -> bool {
        self.has_new_read && self.history.fails(level, &KEYS)
    }
}

fn is_each_key_sequential(history: &History) -> bool {
    KEYS.into_iter().all(|key| !history.fails(Level::Sequential, &[key]))
}
