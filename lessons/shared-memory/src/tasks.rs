//! The tasks on the ABD register, in which the learner provokes write-backs, half-finished writes and lost updates and
//! breaks each variant, and the runs that refute common mistakes.
//!
//! An *orphan* is an unfinished write whose writer is down. A client *increments* when it reads a version, its *base*,
//! and then writes that value plus one. Two increments of one base lose an update. `behind` counts the servers whose
//! stamp is older than a given one.

use super::SharedMemoryLesson as This;
use super::memory::{X, behind, is_majority, newest, operation, read, returned, servers_down, stamped, version};
use super::properties::wrote_back;
use crate::protocol::{Abd, Note, Version};
use engine::checks::Monitor;
use engine::protocols::register::{Command, Key, Value};
use engine::sim::{Micros, NodeId, Record, What, World};
use kit::session::{Refutation, Task};
use kit::{Memory, checklist, crashed, is_down, mistake, noted, task, when, when_remembered};
use litemap::LiteMap;

/// One version for each client.
type ByClient = LiteMap<NodeId, (Key, Version)>;

/// How long all clients must wait at once in the task `stand-still`.
const STANDSTILL: Micros = Micros::from_s(5);
/// An operation on seven servers need not wait for this many.
const MINORITY_OF_SEVEN: usize = 3;

/// Where a task's first condition has `||`, its left side is only a hint. The right side repeats the goal, so that a
/// solution which skips the hint still counts.
#[rustfmt::skip]
pub fn tasks() -> Vec<Task<Abd>> {
    vec![
        task!("write-back", settings: ["mode" = "one", "variant" = "none"], |world, step| {
            milestone world.protocol().registers().any(|key| behind(world, key, newest(world, key)) > 0)
                => ("a server lacks the newest value", "有服务器缺少最新的值");
            wrote_back(world, step).is_some() => ("a read stores that value there", "一次读取把这个值存到了那里");
        }),
        task!("half", settings: ["mode" = "one", "variant" = "none"], |world, _, it: Progress| {
            it.unfinished.iter().any(|(_, (key, write))| newest(world, *key) >= write.stamp) || it.has_read_orphan
                => ("a server has the value of an unfinished write", "有服务器存下了未完成写入的值");
            milestone it.unfinished.iter().any(|(id, _)| is_down(world, *id))
                => ("C1 crashes during that write, and stays down", "C1 在这次写入途中崩溃，并保持宕机");
            it.has_read_orphan => ("another client then reads that value", "随后另一个客户端读到这个值");
        }),
        task!("stand-still", settings: [
            "mode" = "one", "variant" = "none", "wait" = "majority"
        ], |world, step, it: Progress| {
            world.protocol().registers().any(|key| newest(world, key).counter > 0) || reads_a_value(step)
                => ("a value is written", "写入一个值");
            waits STANDSTILL, since it.still_since
                => ("all clients wait ({} of {} now)", "所有客户端同时等待（目前 {}/{} 个）", waiting(world), world.protocol().clients);
            reads_a_value(step) => ("a read then returns the value", "随后一次读取返回这个值");
        }),
        task!("lost-count", settings: ["mode" = "several", "variant" = "none"], |_, _, it: Progress| {
            it.have_two_read_alike() || it.has_lost_count => ("two clients read the same value", "两个客户端读到同一个值");
            milestone !it.bases.is_empty() => ("one writes what it read plus one", "其中一个写入读到的值加一");
            it.has_lost_count => ("the other writes the same number", "另一个也写入同样的数");
        }),
        task!("invert", settings: ["mode" = "one", "variant" = "no-write-back"], breaks "order"),
        task!("ahead", settings: ["mode" = "several", "variant" = "own-clock"], breaks "order"),
        task!("rewind", settings: ["mode" = "several", "variant" = "no-compare"], breaks "grows"),
        task!("twice", settings: ["mode" = "one", "variant" = "counts-answers"], breaks "order"),
        task!("tie", settings: ["mode" = "several", "variant" = "same-stamp"], breaks "one-value"),
        task!("build-read", settings: ["rule" = "read", "mode" = "one", "variant" = "none"], survives()),
        task!("build-write", settings: ["rule" = "write", "mode" = "several", "variant" = "none"], survives()),
    ]
}

#[rustfmt::skip]
pub fn refutations() -> Vec<Refutation<Abd>> {
    vec![
        mistake!("read-only", script: "write-back", settings: [], solves "write-back"),
        mistake!("overlap", script: "invert", settings: ["variant" = "no-write-back"], breaks "order"),
        mistake!("unconfirmed", script: "half", settings: [], solves "half"),
        mistake!("leader", script: "no-leader", settings: [], when_remembered(finished_without_timeout)),
        mistake!("counting", script: "lost-count", settings: ["mode" = "several"], solves "lost-count"),
        mistake!("slower", script: "stragglers", settings: ["nodes" = 7],
            |world, step| returned(step).is_some_and(|(.., it)| behind(world, X, it.stamp) == MINORITY_OF_SEVEN)),
        mistake!("most-frequent", script: "outnumbered", settings: ["nodes" = 5], when::<Abd>(chooses_a_minority_value)),
        // A read finds that all servers agree, after the first value was overwritten.
        mistake!("equal-data", script: "overwrite", settings: [],
            |world, step| read(step).is_some_and(|(key, it)| it.stamp.counter > 1 && behind(world, key, it.stamp) == 0)),
        mistake!("local-lock", script: "build-read", settings: [], when::<Abd>(read_outlives_its_server)),
    ]
}

fn survives() -> impl Monitor<Abd> {
    checklist!(|world, step| {
        servers_down(world) > 0 => ("a server is down", "有服务器宕机");
        reads_a_value(step) => ("a read still returns a value", "仍然读到了值");
    })
}

/// What the tasks need to know of a run.
#[derive(Clone, Hash, Default)]
struct Progress {
    /// The writes that have not returned.
    unfinished: ByClient,
    /// Whether one of them was read while its writer was down.
    has_read_orphan: bool,
    /// Each client's last read, unless it has written since.
    reads: ByClient,
    /// The version that each client last incremented.
    bases: ByClient,
    /// Whether one version was incremented twice, so that an update was lost.
    has_lost_count: bool,
    /// Since when all clients have been waiting. It stays once the wait has been long enough.
    still_since: Option<Micros>,
}

impl Memory<Abd> for Progress {
    fn observe(&mut self, world: &World<Abd>, step: &[Record<Abd>]) {
        let ended = returned(step);
        if let Some((id, Command::Put { key, value }, _)) = ended {
            self.finish_write(id, key, value);
        }
        if let Some((id, key, version)) = stamped(step) {
            self.unfinished.insert(id, (key, version));
        }
        if let Some((id, Command::Get { key }, version)) = ended {
            let result = (key, version);
            self.reads.insert(id, result);
            self.has_read_orphan |= self.unfinished.iter().any(|(by, write)| *write == result && is_down(world, *by));
        }
        let has_stood_still = self.still_since.is_some_and(|since| world.now() - since >= STANDSTILL);
        if !has_stood_still {
            let is_still = ended.is_none() && waiting(world) == usize::from(world.protocol().clients);
            self.still_since = is_still.then(|| self.still_since.unwrap_or(world.now()));
        }
    }
}

impl Progress {
    fn finish_write(&mut self, id: NodeId, key: Key, value: Value) {
        self.unfinished.remove(&id);
        let is_base = |(read_key, base): &(Key, Version)| {
            *read_key == key && base.value.unwrap_or(0).checked_add(1) == Some(value)
        };
        if let Some(base) = self.reads.remove(&id).filter(is_base) {
            self.has_lost_count |= self.bases.iter().any(|(_, other)| *other == base);
            self.bases.insert(id, base);
        }
    }

    fn have_two_read_alike(&self) -> bool {
        let known = || self.reads.iter().chain(self.bases.iter());
        known().any(|(one, first)| known().any(|(other, second)| one != other && first == second))
    }
}

fn waiting(world: &World<Abd>) -> usize {
    world.protocol().client_ids().filter(|id| operation(world, *id).is_some()).count()
}

fn reads_a_value(step: &[Record<Abd>]) -> bool {
    read(step).is_some_and(|(_, version)| version.value.is_some())
}

/// Whether a write returns although a server crashed during it, and no timer has fired since. `writers` holds the
/// clients that were writing at the crash.
fn finished_without_timeout(writers: &mut Vec<NodeId>, world: &World<Abd>, step: &[Record<Abd>]) -> bool {
    if crashed(step) {
        let writes = |id: &NodeId| operation(world, *id).is_some_and(|it| !it.is_read());
        *writers = world.ids().filter(writes).collect();
    }
    let is_timeout = |record: &Record<Abd>| matches!(record.what, What::Fired { .. });
    if servers_down(world) == 0 || step.iter().any(is_timeout) {
        writers.clear();
    }
    returned(step).is_some_and(|(client, ..)| writers.contains(&client))
}

fn chooses_a_minority_value(world: &World<Abd>, step: &[Record<Abd>]) -> bool {
    noted(step, |_, note| matches!(note, Note::Found(key, it) if is_majority(world, behind(world, *key, it.stamp))))
}

/// Whether a read returns a value that a crashed server also holds.
fn read_outlives_its_server(world: &World<Abd>, step: &[Record<Abd>]) -> bool {
    let mut down = world.protocol().server_ids().filter(|id| is_down(world, *id));
    read(step).is_some_and(|(key, it)| it.value.is_some() && down.any(|id| version(world, id, key) == it))
}
