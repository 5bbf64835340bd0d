//! The picture: lock servers, the storage, and workers that each have their own colour.
//!
//! Node ids run in this order: the lock service K or Redlock's five servers, then the storage S, then the workers.
//! Tokens and attempts are numbered so that zero means none.

mod plates;

pub use plates::{entry_chip, fenced, listed};

use super::LocksLesson;
use super::facts::{believes, is_backed, name, owner, worker};
use crate::protocol::{Locks, Mode, Node, Phase, Timer, Token, entry_name};
use engine::i18n::Lang;
use engine::sim::{InFlight, NodeId, Slot, World};
use kit::scene::{Column, NodeKind, NodeTable, Pictogram, SceneSet, Shape, Tint, Zone};
use kit::session::{Lesson, NodeFacts, Params, Picture, ViewRow};
use kit::{disk_row, joined, memory_row, row_if, timer_arc};

const COLUMNS: &[Column] = &[Column::fact("key", ("key", "键"))];

impl Picture for LocksLesson {
    type Memo = ();
    const OBSERVED: &'static [&'static str] = &["role"];

    fn program_step(world: &World<Self::P>, id: NodeId) -> Option<&'static str> {
        Some(match worker(world, id)?.phase {
            Phase::Idle => return None,
            Phase::Asking | Phase::Queued | Phase::BackingOff => "lock",
            Phase::Looking | Phase::Reading => "read",
            Phase::Thinking => "check",
            Phase::Decided | Phase::Writing => "write",
        })
    }

    fn zones(params: &Params, _: Lang) -> Vec<Zone> {
        plates::zones(&Self::protocol(params))
    }
    fn table(params: &Params) -> Option<&'static NodeTable> {
        (Self::protocol(params).mode == Mode::Redlock).then_some(&const { NodeTable::ring(Pictogram::Lock, COLUMNS) })
    }
    fn side(world: &World<Locks>, nodes: &[NodeId], lang: Lang) -> Option<String> {
        crate::outlook::side(world, nodes, lang)
    }
    fn sets(world: &World<Locks>, lang: Lang) -> Vec<SceneSet> {
        plates::majorities(world, lang)
    }
    fn kind(world: &World<Locks>, id: NodeId, lang: Lang) -> NodeKind {
        let locks = world.protocol();
        let (pictogram, en, zh) = match id.0.checked_sub(locks.servers) {
            Some(0) => (Pictogram::Disk, "Storage", "存储"),
            Some(_) => (Pictogram::Worker, "Worker", "工作节点"),
            None if locks.mode == Mode::Redlock => (Pictogram::Lock, "Server", "服务器"),
            None => (Pictogram::Lock, "Lock service", "锁服务"),
        };
        NodeKind::new(pictogram, lang.pick(en, zh))
    }
    fn name(world: &World<Locks>, id: NodeId) -> String {
        name(world, id)
    }
    /// Workers count as servers, so that random faults and partitions hit them too.
    fn is_server(_: &World<Locks>, _: NodeId) -> bool {
        true
    }
    /// No message is background traffic, not even a renewal, because a card of the story is about one.
    fn is_background(_: &World<Locks>, _: &InFlight<Locks>) -> bool {
        false
    }
    fn is_linked(world: &World<Locks>, a: NodeId, b: NodeId) -> bool {
        let storage = world.protocol().storage();
        let is_worker = |id: NodeId| id > storage;
        is_worker(a) != is_worker(b)
    }
}

/// A worker's colour, by its number among the workers.
pub fn colour(world: &World<Locks>, worker: NodeId) -> Tint {
    Tint::cycle(worker.0.saturating_sub(world.protocol().servers).into())
}

/// A token as `#33`, or nothing if there is none.
pub fn tag(token: Token) -> String {
    if token == 0 { String::new() } else { format!("#{token}") }
}

/// A worker wears a crown while it believes that it holds the lock. Its role says whether the lock servers agree.
pub fn facts(world: &World<Locks>, id: NodeId, lang: Lang, facts: &mut NodeFacts) {
    let Some(slot) = world.slot(id) else { return };
    if let Some(node) = worker(world, id) {
        facts.tint(colour(world, id)).crowned(believes(world, id)).timer(timer_arc(slot, &Timer::Ends));
        facts.role(match node.holds() {
            true if is_backed(world, id) => lang.pick("holder", "持有者"),
            true => lang.pick("false holder", "误认持锁"),
            false if node.waits() => lang.pick("waiter", "等待者"),
            false => "",
        });
    } else if let Some(owner) = owner(world, id) {
        // A lock server that has granted the lock takes the holder's colour.
        facts.shape(Shape::Hexagon).tint(colour(world, owner.worker)).timer(timer_arc(slot, &Timer::Key));
        if world.protocol().mode == Mode::Redlock {
            facts.role(lang.pick("granted", "已授予"));
        }
    } else {
        // A free lock server, the storage, or a crashed worker.
        facts.shape(Shape::Square).timer(timer_arc(slot, &Timer::Delay));
    }
    for fact in plates::facts(world, id, slot, lang) {
        facts.show(fact);
    }
    facts.inspect(|| rows(world, id, slot, lang));
}

// Whether a row of the inspector survives a crash.
const ON_DISK: bool = true;
const IN_MEMORY: bool = false;

fn rows(world: &World<Locks>, id: NodeId, slot: &Slot<Locks>, lang: Lang) -> Vec<ViewRow> {
    let (locks, disk) = (world.protocol(), &slot.disk);
    let nonzero_row = |label, value: u64, durable| row_if(label, (value > 0).then_some(value), durable);
    let mut rows = Vec::new();
    if id == locks.storage() {
        rows.push(disk_row(lang.pick("value", "数值"), disk.store.value.to_string()));
        rows.push(nonzero_row(lang.pick("highest token", "最大令牌"), disk.store.highest, ON_DISK));
        rows.extend(disk.store.stamp.map(|stamp| disk_row(lang.pick("stamp", "标记"), name(world, stamp.worker))));
    } else if id > locks.storage() {
        rows.push(nonzero_row(lang.pick("attempt", "尝试编号"), disk.attempt, ON_DISK));
    } else {
        let durable = locks.mode != Mode::Redlock;
        let holder = owner(world, id).map(|owner| name(world, owner.worker));
        rows.push(row_if(lang.pick("holder", "持有者"), holder, durable));
        if durable {
            rows.push(nonzero_row(lang.pick("highest token", "最大令牌"), disk.book.generation, ON_DISK));
        }
        if locks.mode == Mode::Queue {
            let entries = disk.book.entries.iter().map(|entry| entry_name(entry.token));
            rows.push(disk_row(lang.pick("queue", "队列"), joined(entries, " ")));
        }
    }
    if let Some(Node::Worker(node)) = &slot.node {
        let left = node.until - slot.clock.monotonic(world.now());
        let has_lease = node.phase >= Phase::Queued;
        rows.push(memory_row(lang.pick("job", "作业"), phase(node.phase, lang).to_owned()));
        rows.push(nonzero_row(lang.pick("token", "令牌"), node.token, IN_MEMORY));
        rows.push(row_if(lang.pick("lease left", "租约剩余"), has_lease.then(|| left.to_string()), IN_MEMORY));
    }
    rows
}

fn phase(phase: Phase, lang: Lang) -> &'static str {
    match phase {
        Phase::Idle => lang.pick("none", "无"),
        Phase::Asking | Phase::BackingOff | Phase::Queued => lang.pick("waiting", "等待中"),
        Phase::Looking | Phase::Reading => lang.pick("reading", "读取中"),
        Phase::Thinking => lang.pick("computing", "计算中"),
        Phase::Decided => lang.pick("about to write", "即将写入"),
        Phase::Writing => lang.pick("writing", "写入中"),
    }
}
