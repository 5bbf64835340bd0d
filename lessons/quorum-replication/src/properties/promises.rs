//! The guarantees given to clients: the safety monitors. They remember every write with its causal context.
//!
//! A *dot* is the unique id of a write. A write's *context* is the set of writes that its client had seen, which it
//! replaces. A *home* is one of the N servers that keep a copy. Each monitor returns a description of the violation, if
//! it finds one.
//!
//! The four guarantees are: a read includes every write answered before it ([`fresh_read`]), an answered write stays
//! until it is replaced ([`no_lost_write`]), values kept side by side are concurrent ([`true_siblings`]), and reads do
//! not go back in time ([`new_then_old`]). A vector *covers* a dot if it knows of that write, and a register *holds* a
//! dot if it still has that write's value.

use crate::protocol::{Command, Disk, Dot, KEYS_MAX, Note, Quorums, Register, Reply, Sibling, VersionVector};
use crate::words::{dot, value};
use engine::i18n::{Text, say, text};
use engine::sim::{NodeId, Record, What, World};
use kit::{add_once, answers, bilingual, find_in_notes, join_with, noted, notes};

/// Once there are this many writes, those no longer on any disk are forgotten, except the most recent.
const WRITES_MAX: usize = 128;
/// This many of the most recent writes may still be in flight.
const LATEST: usize = 64;

/// The state of every key on every disk.
pub fn parts(world: &World<Quorums>) -> impl Iterator<Item = &Disk> {
    world.slots().iter().flat_map(|slot| slot.disk.parts())
}

/// A write that a coordinator took. Each key has its own actors, so dots differ across keys.
#[derive(Clone, Hash, Debug)]
struct Write {
    key: u8,
    dot: Dot,
    is_deletion: bool,
    /// The writes that its writer had seen.
    context: VersionVector,
    /// Whether it was acknowledged to its client.
    is_answered: bool,
}

/// The homes that lost their disks since all copies were whole.
#[derive(Clone, Hash, Debug, Default)]
pub struct Losses(Vec<NodeId>);

impl Losses {
    /// Whether enough disks were lost that acknowledged writes may be gone: W homes before all copies were restored,
    /// or any disk if stand-ins count. Earlier writes are then no longer guaranteed.
    fn are_too_many(&mut self, world: &World<Quorums>, records: &[Record<Quorums>]) -> bool {
        let quorums = world.protocol();
        let started_empty = |id, note: &Note| (*note == Note::Empty).then_some(id);
        let Some(id) = find_in_notes(records, started_empty) else {
            // No disk was lost in this step. Earlier losses stop counting once every new disk is refilled.
            if !self.0.is_empty() && parts(world).all(|part| part.missing.is_empty()) {
                self.0.clear();
            }
            return false;
        };
        add_once(&mut self.0, id);
        quorums.sloppy || !quorums.is_home(id) || self.0.len() >= usize::from(quorums.w)
    }
}

/// Hits when so many disks are lost that the earlier writes are no longer guaranteed.
pub fn too_many_lost(losses: &mut Losses, world: &World<Quorums>, records: &[Record<Quorums>]) -> Option<Text> {
    let w = world.protocol().w;
    losses.are_too_many(world, records).then(|| match world.protocol().sloppy || losses.0.len() < usize::from(w) {
        true => Text::new(
            "a disk was lost, and with stand-ins that can lose an answered write.",
            "有一块磁盘丢失了，而在有替补时，这就可能丢失已答复的写入。",
        ),
        false => bilingual(|lang| {
            let names = losses.0.iter().map(|id| crate::view::name(world.protocol(), *id));
            let who = join_with(names, lang.pick(", ", "、"));
            say!(
                lang,
                "as many disks as a write needs (W = {w}) were lost before all copies were whole again: {who}.",
                "在所有副本补齐之前，丢失的磁盘数已达到一次写入所需的数量（W = {w}）：{who}。"
            )
        }),
    })
}

/// The writes of a run. Old ones that are on no disk are eventually dropped.
#[derive(Clone, Hash, Debug, Default)]
pub struct Writes {
    all: Vec<Write>,
    losses: Losses,
    /// Whether acknowledged writes must survive however many disks are lost.
    excuses_nothing: bool,
}

impl Writes {
    /// Records a step. Returns true if too many disks were lost, in which case the earlier writes are forgotten.
    fn observe(&mut self, world: &World<Quorums>, records: &[Record<Quorums>]) -> bool {
        let is_guarantee_lost = !self.excuses_nothing && self.losses.are_too_many(world, records);
        if is_guarantee_lost {
            self.all.clear();
        }
        self.record(world, records);
        is_guarantee_lost
    }

    /// Whether an answered value is lost although its writer had seen an older one.
    pub(crate) fn is_successor_lost(&self, world: &World<Quorums>) -> bool {
        self.unreplaced(|_| true).any(|write| {
            let has_empty_context = || VersionVector::default().descends_from(&write.context);
            !write.is_deletion && !has_empty_context() && !parts(world).any(|part| part.register.holds(write.dot))
        })
    }

    /// Whether this is a value that a client has deleted.
    pub(crate) fn is_deleted(&self, one: &Sibling) -> bool {
        one.value.is_some() && self.all.iter().any(|write| write.is_deletion && write.context.covers(one.dot))
    }

    /// Adds the writes and the answers of a step.
    fn record(&mut self, world: &World<Quorums>, records: &[Record<Quorums>]) {
        for (id, note) in notes(records) {
            if let Note::Took { dot, value, context } = note {
                self.prune(world);
                let taken = world.node(id).and_then(|node| node.running().last());
                self.all.push(Write {
                    key: taken.map_or(0, |one| one.key),
                    dot: *dot,
                    is_deletion: value.is_none(),
                    context: context.clone(),
                    is_answered: false,
                });
            }
        }
        for (_, _, reply) in answers(records) {
            if let Some(Reply::Written(dot)) = reply {
                let mut writes = self.all.iter_mut();
                if let Some(write) = writes.rfind(|write| write.dot == *dot) {
                    write.is_answered = true;
                }
            }
        }
    }

    fn prune(&mut self, world: &World<Quorums>) {
        if self.all.len() < WRITES_MAX {
            return;
        }
        let old = self.all.len() - LATEST;
        let is_held = |write: &Write| parts(world).any(|part| part.register.holds(write.dot));
        let mut index = 0;
        self.all.retain(|write| {
            index += 1;
            index > old || is_held(write)
        });
    }

    /// The writes with this dot, newest first. A server that forgets its counter may use a dot twice.
    fn with_dot(&self, dot: Dot) -> impl Iterator<Item = &Write> {
        self.all.iter().rev().filter(move |write| write.dot == dot)
    }

    /// The acknowledged writes that no later write has replaced. Only later writes that pass `can_replace` count.
    fn unreplaced(&self, can_replace: fn(&Write) -> bool) -> impl Iterator<Item = &Write> {
        let replaces = move |later: &Write, write: &Write| can_replace(later) && later.context.covers(write.dot);
        let with_next_index = self.all.iter().zip(1..);
        let surviving = with_next_index.filter(move |(write, next_index)| {
            let mut later_writes = self.all[*next_index..].iter();
            write.is_answered && !later_writes.any(|later| replaces(later, write))
        });
        surviving.map(|(write, _)| write)
    }
}

/// A read in progress, and the writes acknowledged before it began.
#[derive(Clone, Hash, Debug)]
struct Reading {
    client: NodeId,
    number: u64,
    due: Vec<Write>,
}

/// The state of [`fresh_read`].
#[derive(Clone, Hash, Debug, Default)]
pub struct Reads {
    pub(crate) writes: Writes,
    reading: Vec<Reading>,
}

/// Whether the result of a read misses a write. After a deletion, the absence of the value is as good as its
/// tombstone.
fn lacks(register: &Register, write: &Write) -> bool {
    let mut siblings = register.siblings.iter();
    let returns_deleted_value = siblings.any(|one| one.value.is_some() && write.context.covers(one.dot));
    !register.vector.covers(write.dot) && (!write.is_deletion || returns_deleted_value)
}

/// A read that lacks a write which had been answered before it began.
pub fn fresh_read(reads: &mut Reads, world: &World<Quorums>, records: &[Record<Quorums>]) -> Option<Text> {
    if reads.writes.observe(world, records) {
        reads.reading.clear();
    }
    for record in records {
        match &record.what {
            What::Invoked { node, op, request } => {
                if let Some((key, Command::Get, _)) = request.asked() {
                    reads.reading.push(Reading {
                        client: *node,
                        number: *op,
                        due: reads
                            .writes
                            .unreplaced(|later| later.is_answered)
                            .filter(|write| write.key == key)
                            .cloned()
                            .collect(),
                    });
                }
            }
            What::Replied { node, op, reply } => {
                let is_same_request = |one: &Reading| (one.client, one.number) == (*node, *op);
                let index = reads.reading.iter().position(is_same_request);
                let reading = index.map(|index| reads.reading.remove(index));
                if let (Some(reading), Some(Reply::Found(register))) = (reading, reply) {
                    let mut due = reading.due.into_iter();
                    let write = due.find(|write| lacks(register, write));
                    if let Some(write) = write {
                        let name = dot(write.dot);
                        return Some(text!(
                            "The read does not know of write {name}, which had been answered before it began.",
                            "这次读取不知道写入 {name}，而那次写入在读取开始之前就已得到答复。"
                        ));
                    }
                }
            }
            _ => {}
        }
    }
    None
}

/// Drops an open request that has the same client and number as the newest one. That happens when a client crashes
/// during a request, loses its data and uses the number again.
fn drop_reused_number<T>(open: &mut Vec<T>, request_id: fn(&T) -> (NodeId, u64)) {
    let Some((last, earlier)) = open.split_last() else {
        return;
    };
    if let Some(index) = earlier.iter().position(|request| request_id(request) == request_id(last)) {
        open.remove(index);
    }
}

/// [`fresh_read`], where a client may use a number again.
pub fn stale_read(reads: &mut Reads, world: &World<Quorums>, records: &[Record<Quorums>]) -> Option<Text> {
    drop_reused_number(&mut reads.reading, |one| (one.client, one.number));
    fresh_read(reads, world, records)
}

/// [`new_then_old`], where a client may use a number again.
pub fn reversal(memory: &mut Reversals, world: &World<Quorums>, records: &[Record<Quorums>]) -> Option<Text> {
    drop_reused_number(&mut memory.reading, |(client, number, ..)| (*client, *number));
    new_then_old(memory, world, records)
}

/// [`stale_read`], however many disks are lost.
pub fn stale_regardless(reads: &mut Reads, world: &World<Quorums>, records: &[Record<Quorums>]) -> Option<Text> {
    reads.writes.excuses_nothing = true;
    stale_read(reads, world, records)
}

/// [`no_lost_write`], however many disks are lost.
pub fn lost_regardless(writes: &mut Writes, world: &World<Quorums>, records: &[Record<Quorums>]) -> Option<Text> {
    writes.excuses_nothing = true;
    no_lost_write(writes, world, records)
}

/// An acknowledged value that is on no disk, although no client that had seen it has written since.
pub fn no_lost_write(writes: &mut Writes, world: &World<Quorums>, records: &[Record<Quorums>]) -> Option<Text> {
    writes.observe(world, records);
    let is_held = |write: &&Write| parts(world).any(|part| part.register.holds(write.dot));
    let mut values = writes.unreplaced(|_| true).filter(|write| !write.is_deletion);
    let lost = values.find(|write| !is_held(write))?;
    let name = dot(lost.dot);
    Some(text!(
        "Write {name} was answered, nobody has replaced it, and no server has its value any more.",
        "写入 {name} 已得到答复，没有人替换过它，却已没有服务器保存它的值。"
    ))
}

/// Two values side by side, although the writer of one had seen the other.
pub fn true_siblings(writes: &mut Writes, world: &World<Quorums>, records: &[Record<Quorums>]) -> Option<Text> {
    writes.record(world, records);
    if !noted(records, |_, note| matches!(note, Note::Merged | Note::Took { .. })) {
        return None;
    }
    parts(world).find_map(|part| {
        let siblings = &part.register.siblings;
        siblings.iter().find_map(|newer| {
            let write = writes.with_dot(newer.dot).next()?;
            // After a loss of data, the value may be that of any write with its dot.
            let is_in_every_context = |older: Dot| {
                world.last_data_loss().is_none() || writes.with_dot(newer.dot).all(|it| it.context.covers(older))
            };
            let had_seen = |older: &&Sibling| {
                older.dot != newer.dot && write.context.covers(older.dot) && is_in_every_context(older.dot)
            };
            let older = siblings.iter().find(had_seen)?;
            let (newer, older) = (value(newer.value), value(older.value));
            Some(text!(
                "A server holds {older} and {newer}, but whoever wrote {newer} had seen {older}.",
                "一台服务器同时保存 {older} 和 {newer}，但写入 {newer} 的客户端已经见过 {older}。"
            ))
        })
    })
}

/// The state of [`new_then_old`].
#[derive(Clone, Hash, Default)]
pub struct Reversals {
    losses: Losses,
    /// For each key, the writes that completed reads have returned.
    known: [VersionVector; KEYS_MAX],
    /// Requests in progress, as (client, request number, key, `known` when the request began).
    reading: Vec<(NodeId, u64, usize, VersionVector)>,
}

/// A read that knows less than one that had ended before it began.
pub fn new_then_old(memory: &mut Reversals, world: &World<Quorums>, records: &[Record<Quorums>]) -> Option<Text> {
    if memory.losses.are_too_many(world, records) {
        memory.known = Default::default();
        memory.reading.clear();
    }
    for record in records {
        match &record.what {
            What::Invoked { node, op, request } => {
                let (key, ..) = request.asked()?;
                let key = usize::from(key);
                memory.reading.push((*node, *op, key, memory.known[key].clone()));
            }
            What::Replied { node, op, reply } => {
                let mut reading = memory.reading.iter();
                let index = reading.position(|(by, number, ..)| (by, number) == (node, op))?;
                let (.., key, before) = memory.reading.remove(index);
                if let Some(Reply::Found(register)) = reply {
                    if !register.vector.descends_from(&before) {
                        return Some(Text::new(
                            "a read returns the new value, and a later one the old",
                            "一次读取返回新值，之后的一次却返回旧值",
                        ));
                    }
                    memory.known[key].join(&register.vector);
                }
            }
            _ => {}
        }
    }
    None
}
