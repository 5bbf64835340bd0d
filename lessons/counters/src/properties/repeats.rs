//! Finds the requests that a replica counts only because its record of them was wiped with its disk.

use crate::cluster::{Record, World};
use crate::protocol::{Count, Identity, Message, Note};
use engine::i18n::{Text, text};
use engine::sim::NodeId;
use kit::{find_in_notes, sent};
use litemap::LiteMap;

/// The requests that were counted again after a wipe.
#[derive(Clone, Hash, Default)]
pub(super) struct Repeats {
    /// For each replica and client, the highest request that was counted, and the `life` of the disk that counted it.
    highest: LiteMap<(NodeId, Identity), (u64, u64)>,
    /// The first replica that counted a request again.
    first: Option<NodeId>,
    /// What those requests come to.
    pub(super) sum: Count,
}

impl Repeats {
    pub(super) fn observe(&mut self, world: &World, records: &[Record]) {
        let counted = find_in_notes(records, |id, note| match *note {
            Note::Counted(amount) => Some((id, amount)),
            _ => None,
        });
        let Some((replica, amount)) = counted else { return };
        // Only the answer names the request.
        let ticket = sent(records).find_map(|(_, message)| match message {
            Message::Answer(ticket, _) => Some(*ticket),
            _ => None,
        });
        let (Some(ticket), Some(slot)) = (ticket, world.slot(replica)) else { return };
        let key = (replica, ticket.issuer);
        let (sequence, life) = self.highest.get(&key).copied().unwrap_or_default();
        if ticket.sequence > sequence {
            self.highest.insert(key, (ticket.sequence, slot.disk.life));
        } else if life != slot.disk.life {
            self.first = self.first.or(Some(replica));
            self.sum = self.sum.plus(Count::of(amount));
        }
    }
}

/// Hits in every step from the first in which a wiped replica counts a request again.
pub(super) fn counted_again(repeats: &mut Repeats, world: &World, records: &[Record]) -> Option<Text> {
    repeats.observe(world, records);
    let id = repeats.first?;
    Some(text!(
        "the disk of R{id} was wiped, so it took an old request for a new one.",
        "R{id} 的磁盘被清空了，所以它把旧的请求当成了新的。"
    ))
}
