//! The monitors of the levels and the session guarantees. Unlike the lamps they need no search, because they know the
//! order in which the protocol puts the writes. They ignore its tokens and vectors.
//!
//! - `Causes` checks causal consistency, with vector clocks of its own.
//! - `Sequence` checks sequential consistency and linearizability against the primary's order of the writes.
//! - `Floors` checks a session guarantee by stamps, the timestamps by which replicas order writes.
//!
//! Each write normally has a value of its own, so the value of a read identifies its source. `None` is an empty key.
//! After a loss of data, a value may be written again. A read is then taken to be of the write that explains it best.

use crate::protocol::{Guarantee, KEYS, Note, Stamp, Store, Write};
use crate::store::{CLIENTS_MAX, Step, index, session, stored};
use crate::words::content;
use core::hash::{Hash, Hasher};
use engine::i18n::{Text, text};
use engine::protocols::register::{Command, Key, Value};
use engine::sim::{NodeId, World};
use kit::notes;
use litemap::LiteMap;

/// The report that a client has `read` one value and missed the `expected` one.
fn missed(world: &World<Store>, client: NodeId, key: Key, [read, expected]: [Option<Value>; 2], why: Text) -> Text {
    let (number, read, expected) = (world.protocol().number(client), content(key, read), content(key, expected));
    kit::bilingual(|lang| {
        let why = why.get(lang);
        engine::i18n::say!(
            lang,
            "C{number} read {read} and missed {expected}, {why}.",
            "C{number} 读到 {read}，漏掉了 {expected}，{why}。"
        )
    })
}

/// A vector clock: for each client, how many of its writes are in the causal past.
type Clock = [u32; CLIENTS_MAX];

/// A write that a client has begun.
#[derive(Clone, Hash)]
struct BegunWrite {
    key: Key,
    value: Value,
    clock: Clock,
    /// Whether it was answered or read. A client that loses data may abandon a write that never takes effect.
    is_known: bool,
}

/// The state of the causal monitor: each client's vector clock, and its writes with their clocks.
#[derive(Clone, Hash, Default)]
pub struct Causes {
    clocks: [Clock; CLIENTS_MAX],
    writes: [Vec<BegunWrite>; CLIENTS_MAX],
}

impl Causes {
    /// Adds a read to a client's past. Returns a write in that past which causally follows the one that was read.
    fn read(&mut self, client: usize, key: Key, value: Option<Value>, by_value: bool) -> Option<Value> {
        let is_source = |it: &BegunWrite| Some(it.value) == value && (by_value || it.key == key);
        // The write that was read: its client, its clock, and its number among the writes of that client.
        let source = self.writes.iter_mut().enumerate().find_map(|(writer, writes)| {
            // If several writes fit, be lenient: the reader inherits only the first one's past, and can miss only a
            // write that follows the last one.
            let last = writes.iter().rposition(is_source)?;
            let first = if by_value { last } else { writes.iter().position(is_source)? };
            writes[first].is_known = true;
            Some((writer, writes[first].clock, writes[last].clock[writer]))
        });
        let (_, source_clock, _) = source.unwrap_or_default();
        for (own, count) in self.clocks[client].iter_mut().zip(source_clock) {
            *own = count.max(*own);
        }
        // Of each client's writes to this key in the reader's past, only the latest need be checked.
        let pasts = self.writes.iter().zip(self.clocks[client]);
        let mut latest = pasts
            .filter_map(|(writes, count)| writes[..count as usize].iter().rfind(|it| it.key == key && it.is_known));
        // A read of an empty key has no source, and then any write was missed.
        let follows_source = |clock: &Clock| source.is_none_or(|(writer, _, nth)| clock[writer] >= nth);
        latest.find(|it| Some(it.value) != value && follows_source(&it.clock)).map(|it| it.value)
    }

    /// Checks the reads of a step. With `by_value`, a value stands for the last write that had it, and every write
    /// counts as soon as it begins.
    fn record(&mut self, by_value: bool, world: &World<Store>, step: Step) -> Option<Text> {
        notes(step).find_map(|(id, note)| match *note {
            Note::Began(Command::Put { key, value }) => {
                let client = index(world, id);
                self.clocks[client][client] += 1;
                self.writes[client].push(BegunWrite { key, value, clock: self.clocks[client], is_known: by_value });
                None
            }
            Note::Finished(Command::Put { .. }, _) => {
                self.writes[index(world, id)].last_mut()?.is_known = true;
                None
            }
            Note::Finished(Command::Get { key }, value) => {
                let expected = self.read(index(world, id), key, value, by_value)?;
                let why = Text::new("which that read causally follows", "而那次写入在因果上先于这次读取");
                Some(missed(world, id, key, [value, Some(expected)], why))
            }
            _ => None,
        })
    }
}

pub fn causal_violation(causes: &mut Causes, world: &World<Store>, step: Step) -> Option<Text> {
    let by_value = false;
    causes.record(by_value, world, step)
}

/// The released form of [`causal_violation`]. Tasks keep using it, so that no earlier result changes.
pub fn causal_violation_by_value(causes: &mut Causes, world: &World<Store>, step: Step) -> Option<Text> {
    let by_value = true;
    causes.record(by_value, world, step)
}

/// The writes in the primary's order, and how many of them each client's next operation must follow.
#[derive(Clone, Hash, Default)]
pub struct Sequence {
    writes: Vec<(Key, Value)>,
    positions: [u32; CLIENTS_MAX],
}

impl Sequence {
    /// Advances a client's position to the write that it has read. If that write was overwritten before the position,
    /// returns the value that the client has missed.
    fn read(&mut self, client: usize, key: Key, value: Option<Value>) -> Option<Value> {
        let (past, future) = self.writes.split_at(self.positions[client] as usize);
        let expected = past.iter().rfind(|it| it.0 == key).map(|it| it.1);
        if expected == value {
            return None;
        }
        let Some(ahead) = future.iter().position(|it| it.0 == key && Some(it.1) == value) else {
            return expected;
        };
        self.positions[client] += ahead as u32 + 1;
        None
    }

    /// Checks a step for sequential consistency. With `in_real_time` it checks linearizability: an operation must also
    /// follow all that any client had finished when it began.
    fn record(&mut self, in_real_time: bool, world: &World<Store>, step: Step) -> Option<Text> {
        notes(step).find_map(|(id, note)| {
            match *note {
                Note::Accepted(_, write) => self.writes.push((write.key, write.value)),
                Note::Began(_) if in_real_time => {
                    self.positions[index(world, id)] = self.positions.into_iter().max()?
                }
                Note::Finished(Command::Put { key, value }, _) => {
                    let own = self.writes.iter().rposition(|it| *it == (key, value))? + 1;
                    let position = &mut self.positions[index(world, id)];
                    *position = (own as u32).max(*position);
                }
                Note::Finished(Command::Get { key }, value) => {
                    let expected = self.read(index(world, id), key, value)?;
                    let why = match in_real_time {
                        true => Text::new(
                            "which had taken effect before that read began",
                            "而那次写入在这次读取开始之前就已生效",
                        ),
                        false => Text::new(
                            "which R1 had ordered before something that this client had seen",
                            "而 R1 把那次写入排在了这个客户端已见过的内容之前",
                        ),
                    };
                    return Some(missed(world, id, key, [value, Some(expected)], why));
                }
                _ => {}
            }
            None
        })
    }
}

pub fn sequential_violation(sequence: &mut Sequence, world: &World<Store>, step: Step) -> Option<Text> {
    let in_real_time = false;
    sequence.record(in_real_time, world, step)
}

pub fn linearizable_violation(sequence: &mut Sequence, world: &World<Store>, step: Step) -> Option<Text> {
    let in_real_time = true;
    sequence.record(in_real_time, world, step)
}

/// A lower bound for later operations: for each key, the write with the largest stamp that a client has made or read.
/// Entries compare by stamp first, and `None` is below every write.
type Floor = [Option<(Stamp, Value)>; KEYS.len()];

/// A write that a replica has accepted, with its client's floor at that time.
#[derive(Copy, Clone)]
struct Accepted {
    key: Key,
    stamp: Stamp,
    floor: Floor,
}

/// The key only matters once a value is written again, so a search does not tell states apart by it.
impl Hash for Accepted {
    fn hash<H: Hasher>(&self, hasher: &mut H) {
        (self.stamp, self.floor).hash(hasher);
    }
}

/// The state of the monitor of one session guarantee. Depending on the guarantee, a client's floor rises with its
/// writes or with its reads. Either the client's reads must not fall below that floor, or replicas must order its
/// writes after it.
#[derive(Clone, Hash, Default)]
pub struct Floors {
    clients: [Floor; CLIENTS_MAX],
    writes: LiteMap<Value, Accepted>,
    /// What `writes` had for the values that were accepted again.
    replaced: Vec<(Value, Accepted)>,
    by_value: bool,
}

impl Floors {
    /// The released form of the monitor, which tasks keep using: a value stands for the last write that had it, and a
    /// loss of data changes nothing.
    pub fn by_value() -> Self {
        Self { by_value: true, ..Self::default() }
    }

    /// Checks one session guarantee.
    pub fn record(&mut self, guarantee: Guarantee, world: &World<Store>, step: Step) -> Option<Text> {
        use Guarantee::{MonotonicReads, ReadYourWrites, WritesFollowReads};
        let constrains_reads = matches!(guarantee, ReadYourWrites | MonotonicReads);
        let rises_with_reads = matches!(guarantee, MonotonicReads | WritesFollowReads);
        let has_lost_data = !self.by_value && world.last_data_loss().is_some();
        notes(step).find_map(|(id, note)| {
            if let Note::Accepted(client, write) = *note {
                self.accept(world, client, write);
            }
            match *note {
                Note::Accepted(_, write) | Note::Applied(write) if !constrains_reads => {
                    self.too_early(world, step, id, write)
                }
                Note::Finished(command, value) => {
                    let (key, is_read) = (command.key(), matches!(command, Command::Get { .. }));
                    let floor = self.clients[index(world, id)][usize::from(key.0)];
                    // The write that this operation made or read. Of several with this value, a read takes the oldest
                    // that reaches the floor.
                    let own = value.and_then(|value| {
                        let writes = || self.accepted(key, value).map(move |it| (it.stamp, value));
                        writes().filter(|it| is_read && Some(*it) >= floor).min().or(writes().next())
                    });
                    let missed_floor = floor.filter(|&(floor_stamp, floor_value)| match own {
                        // A replica that has lost data reuses stamps, so two writes may tie. Another value then counts
                        // as a miss only if the floor is the client's own write.
                        Some((stamp, value)) if has_lost_data && stamp == floor_stamp => {
                            !rises_with_reads && value != floor_value
                        }
                        _ => own < floor,
                    });
                    // After a loss of data, a client's last write may have a smaller stamp than an earlier one.
                    let replaces_floor = has_lost_data && guarantee == ReadYourWrites && !is_read;
                    let raises_floor = is_read == rises_with_reads;
                    let new_floor = if replaces_floor {
                        own
                    } else if raises_floor {
                        own.max(floor)
                    } else {
                        floor
                    };
                    self.clients[index(world, id)][usize::from(key.0)] = new_floor;
                    let (_, expected) = missed_floor.filter(|_| is_read && constrains_reads)?;
                    let why = match rises_with_reads {
                        true => Text::new("which it had read before", "而它此前已经读到过那个值"),
                        false => Text::new("which it had written itself", "而那个值是它自己写入的"),
                    };
                    Some(missed(world, id, key, [value, Some(expected)], why))
                }
                _ => None,
            }
        })
    }

    /// The writes of this value to this key, the last one first.
    fn accepted(&self, key: Key, value: Value) -> impl Iterator<Item = &Accepted> {
        let replaced = self.replaced.iter().rev().filter(move |it| it.0 == value).map(|it| &it.1);
        self.writes.get(&value).into_iter().chain(replaced).filter(move |it| self.by_value || it.key == key)
    }

    fn accept(&mut self, world: &World<Store>, client: NodeId, Write { key, value, stamp, .. }: Write) {
        // A replica that has lost data may accept a late copy of a request. That is no new write of its client.
        let is_open = session(world, client).open.is_some_and(|it| it.1.command == Command::Put { key, value });
        let original = self.accepted(key, value).next().filter(|_| !is_open);
        let floor = original.map_or(self.clients[index(world, client)], |it| it.floor);
        if let Some(older) = self.writes.insert(value, Accepted { key, stamp, floor })
            && !self.by_value
        {
            self.replaced.push((value, older));
        }
    }

    /// Reports a write that a replica has applied before a write in its floor, or whose stamp is not larger.
    fn too_early(&self, world: &World<Store>, step: Step, id: NodeId, write: Write) -> Option<Text> {
        let floor = self.accepted(write.key, write.value).find(|it| it.stamp == write.stamp)?.floor;
        KEYS.into_iter().zip(floor).find_map(|(key, expected)| {
            let (expected, value) = expected?;
            let is_enough = |it: Write| it.key == key && it.stamp >= expected;
            // Its disk may have lost what it applied in this very step.
            let applies = |note: &Note| matches!(*note, Note::Accepted(_, it) | Note::Applied(it) if is_enough(it));
            let has_earlier_write = stored(world, id).latest[usize::from(key.0)].is_some_and(is_enough)
                || kit::noted(step, |_, note| applies(note));
            if has_earlier_write && write.stamp > expected {
                return None;
            }
            let (own, before) = (content(write.key, Some(write.value)), content(key, Some(value)));
            Some(match own == before {
                true => text!(
                    "R{id} did not put a new write of {own} after an earlier one that its client had written or read.",
                    "R{id} 没有把新一次写入的 {own} 排在更早的那次之后，而后者是同一客户端此前写入或读到的。"
                ),
                false => text!(
                    "R{id} did not put {own} after {before}, which its client had written or read.",
                    "R{id} 没有把 {own} 排在 {before} 之后，而后者是同一客户端此前写入或读到的。"
                ),
            })
        })
    }
}
