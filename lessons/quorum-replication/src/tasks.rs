//! The tasks on quorum replication, in which the learner provokes conflicts, stale reads and lost writes, and the runs
//! that refute common mistakes about quorums.

use super::QuorumReplicationLesson as This;
use super::properties::{Reads, Reversals, are_equal, conflict, found, fresh_read, new_then_old};
use super::view::{latest, names};
use crate::protocol::{Command, Dot, Note, Quorums, Register, Reply, Request, Value, VersionVector};
use engine::checks::Monitor;
use engine::i18n::{Lang, say};
use engine::sim::{NodeId, Record, What, World};
use kit::session::{Refutation, Task};
use kit::{Memory, NOBODY, add_once, answers, checklist, is_down, mistake, task, when_remembered};

#[rustfmt::skip]
pub fn tasks() -> Vec<Task<Quorums>> {
    vec![
        task!("siblings", settings: ["mode" = "quorum", "variant" = "none"], |world, step| {
            milestone latest(world).siblings.len() > 1
                => ("two values are stored, and neither replaces the other", "存有两个值，谁也不取代谁");
            conflict(world, step).is_some() => ("a read returns both", "一次读取同时返回两个值");
        }),
        task!("stale-read", settings: ["mode" = "quorum", "variant" = "none", "nodes" = 3, "r" = 1, "w" = 1], stale_read()),
        task!("new-then-old", settings: [
            "mode" = "quorum", "variant" = "none", "nodes" = 3, "r" = 2, "w" = 2, "repair" = "off"
        ], |world, _, it: Misses| {
            milestone it.last_read.is_some() => ("a read returns a new value", "一次读取返回新值");
            milestone is_read_quorum(world, &it.behind_read(world))
                => (|lang| lagging_label(world, it.behind_read(world), lang));
            it.has_gone_back => ("a later read misses it", "之后的一次读取没有读到它");
        }),
        task!("ghost", settings: [
            "mode" = "quorum", "variant" = "none", "nodes" = 3, "r" = 2, "w" = 2
        ], |world, step, it: UnansweredWrites| {
            milestone !it.unknown.is_empty() => ("a write ends with an unknown outcome", "一次写入以结果未知告终");
            milestone it.has_value_in(&latest(world)) => ("a server has its value", "有服务器存有它的值");
            found(step).any(|register| it.has_value_in(register)) => ("a read returns that value", "一次读取返回这个值");
        }),
        task!("skewed", settings: ["mode" = "quorum", "variant" = "latest-wins"], |world, _, it: Misses| {
            it.reads.writes.is_successor_lost(world)
                => ("a write that follows a read of the older value is answered, and then lost", "读过旧值之后的写入得到答复，随后丢失");
        }),
        task!("zombie", settings: ["mode" = "quorum", "variant" = "tombstone-dropped"], |_, step, it: Misses| {
            it.is_read_stale && it.reads_deleted(step)
                => ("a read returns a value after its deletion was answered", "删除得到答复之后，读取仍返回该值");
        }),
        task!("stand-in-stale", settings: ["mode" = "sloppy", "variant" = "none", "nodes" = 3, "r" = 2, "w" = 2],
            stale_read()),
        task!("empty-quorum", settings: ["mode" = "disk", "variant" = "joins-empty"], |_, _, it: Misses| {
            it.emptied.len() == 1, impossible_if it.emptied.len() > 1
                => ("exactly one server's disk is replaced in this run", "本次运行中恰好更换一台服务器的磁盘");
            it.is_read_stale => ("a read then misses an answered write", "随后一次读取漏掉已答复的写入");
        }),
        task!("unread-copy", settings: ["mode" = "quorum", "variant" = "hints-count"], breaks "fresh-read"),
        task!("same-number", settings: ["mode" = "quorum", "variant" = "count-forgotten"], breaks "no-lost-write"),
        task!("build-merge", settings: ["rule" = "merge", "mode" = "quorum", "variant" = "none"], something_is_read()),
        task!("build-put", settings: ["rule" = "put", "mode" = "quorum", "variant" = "none"], something_is_read()),
    ]
}

fn stale_read() -> impl Monitor<Quorums> {
    checklist!(|world, _, it: Misses| {
        milestone it.last_write.is_some() => ("a write is answered", "一次写入得到答复");
        milestone is_read_quorum(world, &it.behind_write(world))
            => (|lang| lagging_label(world, it.behind_write(world), lang));
        it.is_read_stale => ("a read that begins afterwards misses it", "此后开始的读取没有读到它");
    })
}

fn something_is_read() -> impl Monitor<Quorums> {
    checklist!(|_, step| {
        reads_a_value(step) => ("a read returns a value", "一次读取返回了值");
    })
}

#[rustfmt::skip]
pub fn refutations() -> Vec<Refutation<Quorums>> {
    vec![
        mistake!("strong", script: "new-then-old", settings: ["repair" = "off"], solves "new-then-old"),
        mistake!("failed-write", script: "ghost", settings: [], solves "ghost"),
        mistake!("vectors-resolve", script: "siblings", settings: [], solves "siblings"),
        mistake!("latest-is-fair", script: "skewed", settings: ["variant" = "latest-wins"], breaks "no-lost-write"),
        mistake!("deleted-is-gone", script: "zombie", settings: ["variant" = "tombstone-dropped"], breaks "fresh-read"),
        mistake!("any-replica", script: "empty-quorum", settings: ["mode" = "disk", "variant" = "joins-empty"],
            breaks "fresh-read"),
        mistake!("all-copies", script: "all-copies", settings: ["w" = 3],
            |world, step| down_count(world) == 1 && answers(step).any(|(.., reply)| reply.is_none())),
        mistake!("same-data", script: "same-data", settings: [], when_remembered(all_change)),
        mistake!("sum-of-copies", script: "sum-of-copies", settings: [],
            |world, _| are_equal(world) && latest(world).values().eq([7])),
        mistake!("first-copy", script: "stale-read", settings: ["r" = 1, "w" = 1], solves "stale-read"),
        mistake!("resistors", script: "resistors", settings: ["r" = 1, "w" = 1],
            |world, step| down_count(world) == 2 && reads_a_value(step)),
    ]
}

/// What the tasks about missed and lost writes need to know of a run.
#[derive(Clone, Hash, Default)]
struct Misses {
    reads: Reads,
    /// Whether a read missed an answered write in the latest step. A task's other conditions must hold then too.
    is_read_stale: bool,
    reversals: Reversals,
    /// Whether a read has missed a write that an earlier read returned.
    has_gone_back: bool,
    last_write: Option<Dot>,
    /// The writes known to the last read that found something.
    last_read: Option<VersionVector>,
    /// The servers that lost their disks.
    emptied: Vec<NodeId>,
}

impl Memory<Quorums> for Misses {
    fn observe(&mut self, world: &World<Quorums>, step: &[Record<Quorums>]) {
        self.is_read_stale = fresh_read(&mut self.reads, world, step).is_some();
        self.has_gone_back |= new_then_old(&mut self.reversals, world, step).is_some();
        for record in step {
            match &record.what {
                What::Noted { node, note: Note::Empty } => add_once(&mut self.emptied, *node),
                What::Replied { reply: Some(Reply::Written(dot)), .. } => self.last_write = Some(*dot),
                What::Replied { reply: Some(Reply::Found(register)), .. } if !register.siblings.is_empty() => {
                    self.last_read = Some(register.vector.clone());
                }
                _ => {}
            }
        }
    }
}

impl Misses {
    fn behind_write(&self, world: &World<Quorums>) -> Vec<NodeId> {
        homes_where(world, &|known| self.last_write.is_some_and(|dot| !known.covers(dot)))
    }

    fn behind_read(&self, world: &World<Quorums>) -> Vec<NodeId> {
        homes_where(world, &|known| self.last_read.as_ref().is_some_and(|read| !known.descends_from(read)))
    }

    fn reads_deleted(&self, step: &[Record<Quorums>]) -> bool {
        found(step).any(|register| register.siblings.iter().any(|one| self.reads.writes.is_deleted(one)))
    }
}

/// Writes that have begun, and the values of those whose outcome their clients never learnt.
#[derive(Clone, Hash, Default)]
struct UnansweredWrites {
    /// Each write as (client, request number, value).
    writing: Vec<(NodeId, u64, Value)>,
    unknown: Vec<Value>,
}

impl Memory<Quorums> for UnansweredWrites {
    fn observe(&mut self, _: &World<Quorums>, step: &[Record<Quorums>]) {
        for record in step {
            match &record.what {
                What::Invoked { node, op, request: Request::Ask(Command::Put(value), _) } => {
                    self.writing.push((*node, *op, *value))
                }
                What::Replied { node, op, reply: None } => {
                    let write = self.writing.iter().find(|(by, number, _)| (by, number) == (node, op));
                    self.unknown.extend(write.map(|(.., value)| *value));
                }
                _ => {}
            }
        }
    }
}

impl UnansweredWrites {
    fn has_value_in(&self, register: &Register) -> bool {
        register.values().any(|value| self.unknown.contains(&value))
    }
}

fn homes_where(world: &World<Quorums>, is_wanted: &dyn Fn(&VersionVector) -> bool) -> Vec<NodeId> {
    let homes = world.protocol().home_ids();
    homes.filter(|id| world.slot(*id).is_some_and(|slot| is_wanted(&slot.disk.register.vector))).collect()
}

fn is_read_quorum(world: &World<Quorums>, ids: &[NodeId]) -> bool {
    ids.len() >= usize::from(world.protocol().r)
}

fn lagging_label(world: &World<Quorums>, ids: Vec<NodeId>, lang: Lang) -> String {
    let r = world.protocol().r;
    let now = if ids.is_empty() { NOBODY.to_owned() } else { names(world.protocol(), ids) };
    say!(lang, "at least R = {r} replicas lack it (now: {now})", "至少 R = {r} 个副本没有它（现在：{now}）")
}

fn reads_a_value(step: &[Record<Quorums>]) -> bool {
    found(step).any(|register| register.values().next().is_some())
}

/// How many nodes are down.
fn down_count(world: &World<Quorums>) -> usize {
    world.ids().filter(|id| is_down(world, *id)).count()
}

/// Counts answered writes: after the second, all copies have changed.
fn all_change(written: &mut usize, world: &World<Quorums>, step: &[Record<Quorums>]) -> bool {
    *written += answers(step).filter(|(.., reply)| matches!(reply, Some(Reply::Written(_)))).count();
    *written > 1 && are_equal(world)
}
