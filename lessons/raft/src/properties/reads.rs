//! Checks that reads are fresh: no read returns a value that a client already knew to be replaced.
//!
//! The monitor applies the log to a register of its own, which orders the writes by log index. A write is *known*
//! once a client has had it confirmed, or has read it. A request's *floor* is the index of the last known write to
//! its key when the request begins. A read must return the write at its floor, or a later one.
//!
//! After a disk has lost data, log indexes and request numbers may be used twice, so the monitor can miss writes.
//! It then *doubts the log*: it adds missed writes when they are confirmed, and accepts values that may come from
//! one.

use crate::protocol::{Command, Entry, Index, Key, Note, Raft, Register, Reply, Value};
use engine::checks::{Monitor, Signal};
use engine::i18n::{Text, text};
use engine::protocols::register::Applied;
use engine::sim::{NodeId, Record, What, World};
use litemap::LiteMap;

/// The floor of a key that has no known write. Log indexes begin at one.
const NO_WRITE: Index = 0;

#[derive(Clone, Hash, Default)]
pub(super) struct FreshReads {
    /// The last index applied to `register`. At each index, the first entry that any server applies counts.
    applied: Index,
    register: Register,
    /// The writes to each key: their log indices and values.
    written: LiteMap<Key, Vec<(Index, Value)>>,
    /// The log index of each client's last applied request.
    last_indexes: LiteMap<NodeId, Index>,
    /// The last write to each key that some client knows about.
    known: LiteMap<Key, Index>,
    /// Each client's pending command, with its floor.
    pending: LiteMap<NodeId, (Command, Index)>,
    /// Whether the log is taken to explain every reply, even after a loss of data.
    trusts_log: bool,
}

impl FreshReads {
    /// The form that tasks use: it makes no allowance for lost data.
    pub(super) fn for_tasks() -> Self {
        Self { trusts_log: true, ..Self::default() }
    }

    fn apply(&mut self, index: Index, entry: &Entry) {
        self.applied = index;
        let (client, command) = (entry.client, entry.command);
        if entry.is_no_op() {
            return;
        }
        let applied = self.register.apply(client, entry.sequence, command);
        let Applied::Now(reply) = applied else {
            return;
        };
        self.last_indexes.insert(client, index);
        if let (Command::Put { key, value }, _) | (Command::Cas { key, value, .. }, Reply::Swapped(true)) =
            (command, reply)
        {
            self.written.entry(key).or_default().push((index, value));
        }
    }

    /// The index of a confirmed write while the log is in doubt. If the monitor missed the write, it records it just
    /// after the request's floor, but not before the last write that is known by now.
    fn locate_or_add_write(&mut self, client: NodeId, (key, value): (Key, Value), floor: Index) -> Index {
        let writes = self.written.entry(key).or_default();
        let last_of_client = self.last_indexes.get(&client).copied();
        if let Some(index) = last_of_client.filter(|index| *index > floor && writes.contains(&(*index, value))) {
            return index;
        }
        let known_now = self.known.get(&key).copied().unwrap_or(NO_WRITE);
        // Entries that are applied from now on must not count as older, so the floor is capped at `applied`.
        let after_floor = floor.min(self.applied) + 1;
        let index = after_floor.max(known_now);
        writes.push((index, value));
        index
    }

    /// Whether a value may come from a missed write: no recorded write has it, or a pending request writes it.
    fn may_be_new(&self, key: Key, value: Value) -> bool {
        let is_old = self.written.get(&key).is_some_and(|writes| writes.iter().any(|(_, old)| *old == value));
        !is_old || self.pending.iter().any(|(_, (command, _))| write_of(*command) == Some((key, value)))
    }

    /// Checks a reply to a client. Returns the key if the reply is a stale read.
    fn check_reply(&mut self, client: NodeId, reply: Reply, doubts_log: bool) -> Option<Key> {
        let (command, floor) = self.pending.remove(&client)?;
        let key = command.key();
        let revealed_index = match reply {
            // A client that reuses a request number can get the reply to another command.
            Reply::Value(_) if doubts_log && write_of(command).is_some() => return None,
            Reply::Written | Reply::Swapped(true) if doubts_log => {
                self.locate_or_add_write(client, write_of(command)?, floor)
            }
            Reply::Value(value) => {
                let writes = self.written.get(&key).map_or(&[][..], Vec::as_slice);
                let mut writes = writes.iter().filter(|(index, _)| *index >= floor);
                let source = writes.find(|(_, written)| Some(*written) == value);
                match source {
                    Some((index, _)) => *index,
                    None if value.is_none() && floor == NO_WRITE => NO_WRITE,
                    None if doubts_log && value.is_some_and(|value| self.may_be_new(key, value)) => return None,
                    None => return Some(key),
                }
            }
            Reply::Written | Reply::Swapped(true) => self.last_indexes.get(&client).copied()?,
            Reply::Swapped(false) => return None,
        };
        let known = self.known.entry(key).or_default();
        *known = revealed_index.max(*known);
        None
    }
}

/// What a command writes if it succeeds.
fn write_of(command: Command) -> Option<(Key, Value)> {
    match command {
        Command::Put { key, value } | Command::Cas { key, value, .. } => Some((key, value)),
        Command::Get { .. } => None,
    }
}

impl Monitor<Raft> for FreshReads {
    fn observe(&mut self, world: &World<Raft>, records: &[Record<Raft>]) -> Signal {
        // One step can hold several kinds of event. They count in causal order: applied entries, replies, new requests.
        for record in records {
            if let What::Noted { node, note: Note::Applied { last, .. } } = &record.what
                && let Some(slot) = world.slot(*node)
            {
                for index in self.applied + 1..=*last {
                    if let Some(entry) = slot.disk.log.get(index) {
                        self.apply(index, entry);
                    }
                }
            }
        }
        let doubts_log = !self.trusts_log && world.last_data_loss().is_some();
        let stale = records.iter().find_map(|record| match record.what {
            What::Replied { node, reply: Some(reply), .. } => Some((node, self.check_reply(node, reply, doubts_log)?)),
            _ => None,
        });
        for record in records {
            if let What::Invoked { node, request, .. } = record.what {
                let floor = self.known.get(&request.key()).copied().unwrap_or(NO_WRITE);
                self.pending.insert(node, (request, floor));
            }
        }
        stale.map_or(Signal::Quiet, |(client, key)| Signal::Hit(describe_stale_read(world, client, key)))
    }
}

fn describe_stale_read(world: &World<Raft>, client: NodeId, key: Key) -> Text {
    // The clients follow the servers in node ids, and are named from C1.
    let client = client.0 + 1 - world.protocol().servers;
    // After a loss of data, a confirmed write may never have been applied.
    if world.last_data_loss().is_some() {
        return text!(
            "C{client} read an old value of {key}, although a client knew of a newer one before the read began.",
            "C{client} 读到了 {key} 的旧值，而这次读取开始之前，已有客户端得知更新的值。"
        );
    }
    text!(
        "C{client} read a value of {key} that had been replaced before it asked.",
        "C{client} 读到的 {key} 的值，在它提出请求之前就已被替换。"
    )
}
