//! Checks that reads are fresh: the monitor keeps its own record of the writes, and of which ones clients know about.
//!
//! Writes are ordered by log index. When a read begins, the monitor notes the last write to its key that any client
//! knows of. The read must return that write or a later one. After a disk has lost data, indexes may be used twice, so
//! the monitor also accepts writes that it did not see in the log.

use crate::protocol::{Command, Entry, Index, Key, Note, Raft, Register, Reply, Value};
use engine::checks::{Monitor, Signal};
use engine::i18n::{Text, text};
use engine::protocols::register::Applied;
use engine::sim::{NodeId, Record, What, World};
use litemap::LiteMap;

/// Applies entries as they were first applied anywhere.
#[derive(Clone, Hash, Default)]
pub(super) struct FreshReads {
    applied: Index,
    register: Register,
    /// The writes to each key: their log indices and values.
    written: LiteMap<Key, Vec<(Index, Value)>>,
    /// The log index of each client's last applied request.
    last_indexes: LiteMap<NodeId, Index>,
    /// The last write to each key that some client knows about.
    known: LiteMap<Key, Index>,
    /// Each client's pending command, and the last known write to its key when it was issued.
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

    /// The index of a confirmed write after a loss of data. Its index or its number may have been used before, so that
    /// it was not recorded. It then comes right after the write that was `known` when it was issued.
    fn confirm(&mut self, client: NodeId, (key, value): (Key, Value), known: Index) -> Index {
        let writes = self.written.entry(key).or_default();
        let logged = self.last_indexes.get(&client).copied();
        if let Some(position) = logged.filter(|position| *position > known && writes.contains(&(*position, value))) {
            return position;
        }
        let known_now = self.known.get(&key).copied().unwrap_or(0);
        let position = (known.min(self.applied) + 1).max(known_now);
        writes.push((position, value));
        position
    }

    /// Whether a value may come from a write that was not recorded.
    fn may_be_new(&self, key: Key, value: Value) -> bool {
        let is_old = self.written.get(&key).is_some_and(|writes| writes.iter().any(|(_, old)| *old == value));
        !is_old || self.pending.iter().any(|(_, (command, _))| write_of(*command) == Some((key, value)))
    }

    /// Checks a reply to a client. Returns the key if the reply is a stale read.
    fn check_reply(&mut self, client: NodeId, reply: Reply, doubts_log: bool) -> Option<Key> {
        let (command, known) = self.pending.remove(&client)?;
        let key = command.key();
        let position = match reply {
            // A client that uses a number again can get the reply to another command.
            Reply::Value(_) if doubts_log && write_of(command).is_some() => return None,
            Reply::Written | Reply::Swapped(true) if doubts_log => self.confirm(client, write_of(command)?, known),
            // A read must return the value of the `known` write, or of a later one.
            Reply::Value(value) => {
                let writes = self.written.get(&key).map_or(&[][..], Vec::as_slice);
                let mut writes = writes.iter().filter(|(index, _)| *index >= known);
                let source = writes.find(|(_, written)| Some(*written) == value);
                match source {
                    Some((index, _)) => *index,
                    None if value.is_none() && known == 0 => 0,
                    None if doubts_log && value.is_some_and(|value| self.may_be_new(key, value)) => return None,
                    None => return Some(key),
                }
            }
            Reply::Written | Reply::Swapped(true) => self.last_indexes.get(&client).copied()?,
            Reply::Swapped(false) => return None,
        };
        let known = self.known.entry(key).or_default();
        *known = position.max(*known);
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
        // A server may apply an entry and answer in one step, and a client be answered and ask the next thing.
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
                let known = self.known.get(&request.key()).copied().unwrap_or(0);
                self.pending.insert(node, (request, known));
            }
        }
        stale.map_or(Signal::Quiet, |(client, key)| Signal::Hit(describe_stale_read(world, client, key)))
    }
}

fn describe_stale_read(world: &World<Raft>, client: NodeId, key: Key) -> Text {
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
