//! The one case in which a write may act twice: it is read before it is confirmed, and a new owner has missed it.

use super::Ch;
use crate::protocol::{Key, Message, Note, Reply, Version};
use engine::i18n::{Text, text};
use engine::sim::{NodeId, Record, World};
use kit::{answers, notes, sent};
use litemap::LiteMap;

/// A version that a write has got.
#[derive(Clone, Hash)]
struct Numbered {
    call: u64,
    key: Key,
    version: Version,
    is_read: bool,
    /// Whether another write of the key was numbered afterwards.
    has_successor: bool,
}

#[derive(Clone, Hash, Default)]
pub(super) struct Repeats {
    unconfirmed: Vec<Numbered>,
    /// The last version that each node gave to each key.
    latest: LiteMap<(NodeId, Key), Version>,
}

impl Repeats {
    /// Hits when a later ring numbers a write again that has been read, and that another write has followed.
    pub(super) fn acts_twice(&mut self, world: &World<Ch>, records: &[Record<Ch>]) -> Option<Text> {
        for (client, number, reply) in answers(records) {
            if reply.is_some() {
                let call = world.protocol().call_for((client, number));
                self.unconfirmed.retain(|write| write.call != call);
            }
        }
        for (_, note) in notes(records) {
            if let Note::Served(key, _, Some(version)) = *note {
                for write in &mut self.unconfirmed {
                    write.is_read |= (write.key, write.version) == (key, version);
                }
            }
        }
        let new = self.numbered(records)?;
        let (key, owner) = (new.key, new.version.node);
        let mut acts_twice = false;
        for write in self.unconfirmed.iter_mut().filter(|write| write.key == key) {
            if write.call == new.call {
                acts_twice |= write.is_read && write.has_successor && write.version.epoch < new.version.epoch;
            } else {
                write.has_successor = true;
            }
        }
        self.unconfirmed.push(new);
        acts_twice.then(|| {
            text!(
                "an unconfirmed write of {key} was read, but the new owner S{owner} had missed it. Its repeat can undo a later write.",
                "对 {key} 的一次写入尚未确认就被读到，新的归属节点 S{owner} 却错过了它。它的重发可能覆盖更晚的写入。"
            )
        })
    }

    /// The write that is numbered in this step. A node sends a version out as soon as it has given it.
    fn numbered(&mut self, records: &[Record<Ch>]) -> Option<Numbered> {
        let (call, key, version) = sent(records).find_map(|(_, message)| match *message {
            Message::Replicate { call, key, item, .. } => Some((call, key, item.version)),
            Message::Done(call, Reply::Written(key, version)) => Some((call, key, version)),
            _ => None,
        })?;
        // Earlier editions have no such excuse.
        if version.epoch == 0 || self.latest.get(&(version.node, key)).is_some_and(|latest| *latest >= version) {
            return None;
        }
        self.latest.insert((version.node, key), version);
        Some(Numbered { call, key, version, is_read: false, has_successor: false })
    }
}
