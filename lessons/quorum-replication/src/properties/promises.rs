//! The monitors of the four guarantees given to clients. Each is called with the records of every step, and returns a
//! description of the violation if it finds one.
//!
//! - [`stale_read`] checks that a read includes every write that was answered before the read began.
//! - [`no_lost_write`] checks that an answered write stays on some disk until another write replaces it.
//! - [`true_siblings`] checks that *siblings*, the values that a key holds side by side, were written concurrently.
//! - [`reversal`] checks that reads do not go back in time.
//!
//! A *dot* is the id of a write. A version vector *covers* a dot if it knows of that write, and a register *holds* a
//! dot if it still has that write's value. A write's *context* is the vector of the writes that its client had seen,
//! which it replaces. A *home* is one of the N servers that keep a copy; W servers must store a write before it is
//! answered. With `sloppy` quorums, a spare server may *stand in* for a home that does not answer.
//!
//! No write survives the loss of all disks that have it. Once that may have happened ([`Losses`]), the monitors forget
//! the earlier writes instead of reporting them. The `_regardless` monitors make no such exception. The module
//! `limits` has the cases in which fewer lost disks break a guarantee.

use crate::protocol::{Command, Disk, Dot, KEYS_MAX, Note, Op, Quorums, Register, Reply, Sibling, VersionVector};
use crate::words::{dot, value};
use engine::i18n::{Text, say, text};
use engine::sim::{NodeId, Record, What, World};
use kit::{add_once, answers, bilingual, find_in_notes, join_with, noted, notes};

/// Once there are this many writes, those no longer on any disk are forgotten, except the most recent.
const WRITES_MAX: usize = 128;
/// This many of the most recent writes are always kept, since they may still be on their way to a disk.
const RECENT_WRITES: usize = 64;

/// The parts of all disks. A disk has one part for each key, which is itself of the type `Disk`.
pub fn parts(world: &World<Quorums>) -> impl Iterator<Item = &Disk> {
    world.slots().iter().flat_map(|slot| slot.disk.parts())
}

/// A write that a coordinator accepted. Writes to different keys never share a dot.
#[derive(Clone, Hash, Debug)]
struct Write {
    /// The client's request.
    op: Option<Op>,
    key: u8,
    dot: Dot,
    is_deletion: bool,
    /// The writes that its writer had seen.
    context: VersionVector,
    /// Whether it was acknowledged to its client.
    is_answered: bool,
}

impl Write {
    /// Whether one server took both writes for the same request.
    fn is_twin_of(&self, other: &Self) -> bool {
        let is_same_request = self.op.is_some() && self.op == other.op && self.key == other.key;
        is_same_request && self.dot.actor.server == other.dot.actor.server
    }
}

/// The servers that have lost their disks since the last time that no home was waiting to be refilled.
#[derive(Clone, Hash, Debug, Default)]
pub struct Losses(Vec<NodeId>);

impl Losses {
    /// Records a disk that is lost in this step, and returns whether an answered write may be gone with it. That takes
    /// W lost homes, or any one disk if there are stand-ins.
    fn record_and_check(&mut self, world: &World<Quorums>, records: &[Record<Quorums>]) -> bool {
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
        let is_one_loss_enough = quorums.sloppy || !quorums.is_home(id);
        is_one_loss_enough || self.0.len() >= usize::from(quorums.w)
    }
}

/// Hits when so many disks are lost that the earlier writes are no longer guaranteed.
pub fn too_many_lost(losses: &mut Losses, world: &World<Quorums>, records: &[Record<Quorums>]) -> Option<Text> {
    let w = world.protocol().w;
    let are_too_many = losses.record_and_check(world, records);
    let is_due_to_stand_ins = world.protocol().sloppy || losses.0.len() < usize::from(w);
    are_too_many.then(|| match is_due_to_stand_ins {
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

// The arguments of `Writes::unreplaced`: which writes count as replacing an earlier one.
const BY_ANY_WRITE: fn(&Write) -> bool = |_| true;
const BY_ANSWERED_WRITE: fn(&Write) -> bool = |write| write.is_answered;

fn is_on_some_disk(world: &World<Quorums>, write: &Write) -> bool {
    parts(world).any(|part| part.register.holds(write.dot))
}

/// The writes of a run. Old ones that are on no disk are eventually dropped.
#[derive(Clone, Hash, Debug, Default)]
pub struct Writes {
    all: Vec<Write>,
    /// The pairs of dots that one request got, because it was carried out twice.
    twins: Vec<(Dot, Dot)>,
    losses: Losses,
    /// Whether acknowledged writes must survive however many disks are lost.
    excuses_nothing: bool,
}

impl Writes {
    /// Records a step. Returns true if too many disks were lost, in which case the earlier writes are forgotten.
    fn observe(&mut self, world: &World<Quorums>, records: &[Record<Quorums>]) -> bool {
        let is_guarantee_lost = !self.excuses_nothing && self.losses.record_and_check(world, records);
        if is_guarantee_lost {
            self.all.clear();
        }
        self.record(world, records);
        is_guarantee_lost
    }

    /// Whether a *successor*, an answered value that replaced an older one, is on no disk although nothing replaced it.
    pub(crate) fn is_successor_lost(&self, world: &World<Quorums>) -> bool {
        self.unreplaced(BY_ANY_WRITE).any(|write| {
            // The empty vector descends only from an empty one.
            let has_empty_context = || VersionVector::default().descends_from(&write.context);
            !write.is_deletion && !has_empty_context() && !is_on_some_disk(world, write)
        })
    }

    /// Whether this is a value that a client has deleted.
    pub(crate) fn is_deleted(&self, sibling: &Sibling) -> bool {
        sibling.value.is_some() && self.all.iter().any(|write| write.is_deletion && write.context.covers(sibling.dot))
    }

    /// Adds the writes and the answers of a step.
    fn record(&mut self, world: &World<Quorums>, records: &[Record<Quorums>]) {
        for (id, note) in notes(records) {
            if let Note::Took { dot, value, context } = note {
                self.prune(world);
                // The note lacks the key. The write is the newest of the requests that this server coordinates.
                let request = world.node(id).and_then(|node| node.running().last());
                let write = Write {
                    op: request.map(|request| request.op),
                    key: request.map_or(0, |request| request.key),
                    dot: *dot,
                    is_deletion: value.is_none(),
                    context: context.clone(),
                    is_answered: false,
                };
                let twins = self.all.iter().filter(|earlier| earlier.is_twin_of(&write));
                self.twins.extend(twins.map(|earlier| (earlier.dot, write.dot)));
                self.all.push(write);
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

    /// Bounds the memory of a long run: see [`WRITES_MAX`].
    fn prune(&mut self, world: &World<Quorums>) {
        if self.all.len() < WRITES_MAX {
            return;
        }
        let old_count = self.all.len() - RECENT_WRITES;
        let mut visited = 0;
        self.all.retain(|write| {
            visited += 1;
            let is_recent = visited > old_count;
            is_recent || is_on_some_disk(world, write)
        });
    }

    /// The writes with this dot, newest first. A server that forgets its counter may use a dot twice.
    fn with_dot(&self, dot: Dot) -> impl Iterator<Item = &Write> {
        self.all.iter().rev().filter(move |write| write.dot == dot)
    }

    /// Whether the client of `write` had seen the request that got this dot, perhaps under another dot.
    fn had_seen(&self, write: &Write, dot: Dot) -> bool {
        let covers = |it: Dot| write.context.covers(it);
        let mut twins = self.twins.iter();
        covers(dot) || twins.any(|&(one, other)| (one == dot && covers(other)) || (other == dot && covers(one)))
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

/// A read in progress.
#[derive(Clone, Hash, Debug)]
struct Reading {
    client: NodeId,
    /// The client's number for this request.
    number: u64,
    /// The writes that the result must include, because they were answered before the read began.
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
    let returns_deleted_value = siblings.any(|sibling| sibling.value.is_some() && write.context.covers(sibling.dot));
    !register.vector.covers(write.dot) && (!write.is_deletion || returns_deleted_value)
}

/// Hits when a read lacks a write that had been answered before it began. Tasks call this directly, since their
/// verdicts must never change; the lamp uses [`stale_read`].
pub fn fresh_read(reads: &mut Reads, world: &World<Quorums>, records: &[Record<Quorums>]) -> Option<Text> {
    if reads.writes.observe(world, records) {
        reads.reading.clear();
    }
    for record in records {
        match &record.what {
            What::Invoked { node, op, request } => {
                if let Some((key, Command::Get, _)) = request.asked() {
                    let answered = reads.writes.unreplaced(BY_ANSWERED_WRITE);
                    let due = answered.filter(|write| write.key == key).cloned().collect();
                    reads.reading.push(Reading { client: *node, number: *op, due });
                }
            }
            What::Replied { node, op, reply } => {
                let is_same_request = |read: &Reading| (read.client, read.number) == (*node, *op);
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

/// Runs [`fresh_read`], but never matches a reply with an abandoned request that had the same number.
pub fn stale_read(reads: &mut Reads, world: &World<Quorums>, records: &[Record<Quorums>]) -> Option<Text> {
    drop_reused_number(&mut reads.reading, |read| (read.client, read.number));
    fresh_read(reads, world, records)
}

/// Runs [`new_then_old`], but never matches a reply with an abandoned request that had the same number.
pub fn reversal(memory: &mut Reversals, world: &World<Quorums>, records: &[Record<Quorums>]) -> Option<Text> {
    drop_reused_number(&mut memory.reading, |open| (open.client, open.number));
    new_then_old(memory, world, records)
}

/// Runs [`stale_read`] without the exception for lost disks.
pub fn stale_regardless(reads: &mut Reads, world: &World<Quorums>, records: &[Record<Quorums>]) -> Option<Text> {
    reads.writes.excuses_nothing = true;
    stale_read(reads, world, records)
}

/// Runs [`reversal`] without the exception for lost disks.
pub fn reversal_regardless(
    memory: &mut Reversals,
    world: &World<Quorums>,
    records: &[Record<Quorums>],
) -> Option<Text> {
    memory.excuses_nothing = true;
    reversal(memory, world, records)
}

/// Runs [`no_lost_write`] without the exception for lost disks.
pub fn lost_regardless(writes: &mut Writes, world: &World<Quorums>, records: &[Record<Quorums>]) -> Option<Text> {
    writes.excuses_nothing = true;
    no_lost_write(writes, world, records)
}

/// Hits when an answered value is on no disk, although no client that had seen it has written since.
pub fn no_lost_write(writes: &mut Writes, world: &World<Quorums>, records: &[Record<Quorums>]) -> Option<Text> {
    writes.observe(world, records);
    let mut values = writes.unreplaced(BY_ANY_WRITE).filter(|write| !write.is_deletion);
    let lost = values.find(|write| !is_on_some_disk(world, write))?;
    let name = dot(lost.dot);
    Some(text!(
        "Write {name} was answered, nobody has replaced it, and no server has its value any more.",
        "写入 {name} 已得到答复，没有人替换过它，却已没有服务器保存它的值。"
    ))
}

/// Hits when a server keeps two values as siblings, although the writer of one had seen the other.
pub fn true_siblings(writes: &mut Writes, world: &World<Quorums>, records: &[Record<Quorums>]) -> Option<Text> {
    writes.record(world, records);
    if !noted(records, |_, note| matches!(note, Note::Merged | Note::Took { .. })) {
        return None;
    }
    parts(world).find_map(|part| {
        let siblings = &part.register.siblings;
        siblings.iter().find_map(|newer| {
            let write = writes.with_dot(newer.dot).next()?;
            // A server that lost its data may have used `newer.dot` twice. It is then unknown which of those writes
            // this value is from, so all of them must have seen the older value.
            let is_in_every_context = |older: Dot| {
                world.last_data_loss().is_none() || writes.with_dot(newer.dot).all(|it| writes.had_seen(it, older))
            };
            let had_seen = |older: &&Sibling| {
                older.dot != newer.dot && writes.had_seen(write, older.dot) && is_in_every_context(older.dot)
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
    reading: Vec<OpenRequest>,
    /// Whether the results of reads must stay however many disks are lost.
    excuses_nothing: bool,
}

/// A request in progress. Writes are tracked too, but only the replies to reads are checked.
#[derive(Clone, Hash)]
struct OpenRequest {
    client: NodeId,
    number: u64,
    key: usize,
    /// The writes that reads of this key had returned when the request began.
    known_before: VersionVector,
}

/// Hits when a read lacks a write that another read had returned before it began. The lamp uses [`reversal`].
pub fn new_then_old(memory: &mut Reversals, world: &World<Quorums>, records: &[Record<Quorums>]) -> Option<Text> {
    if !memory.excuses_nothing && memory.losses.record_and_check(world, records) {
        memory.known = Default::default();
        memory.reading.clear();
    }
    for record in records {
        match &record.what {
            What::Invoked { node, op, request } => {
                let (key, ..) = request.asked()?;
                let key = usize::from(key);
                let known_before = memory.known[key].clone();
                memory.reading.push(OpenRequest { client: *node, number: *op, key, known_before });
            }
            What::Replied { node, op, reply } => {
                let mut reading = memory.reading.iter();
                let index = reading.position(|open| (open.client, open.number) == (*node, *op))?;
                let OpenRequest { key, known_before, .. } = memory.reading.remove(index);
                if let Some(Reply::Found(register)) = reply {
                    if !register.vector.descends_from(&known_before) {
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
