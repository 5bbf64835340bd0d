//! The operation-based counter (Shapiro et al. 2011), and the exactly-once delivery that it needs.
//!
//! A replica numbers its updates, and resends them from its outbox. A receiver applies only the next number of each
//! sender, and acknowledges the last that it has applied. A `Ticket` is a sender with such a number. The sender's
//! `life` identifies its disk, since a wiped replica numbers from one again.

use super::{Count, Counters, Disk, Message, Note, Ticket, Variant};
use engine::sim::{Cx, NodeId};
use litemap::LiteMap;

/// The largest number of operations in one message.
const BATCH_MAX: usize = 64;

/// A replica's operations, kept until every peer has acknowledged them.
#[derive(Clone, PartialEq, Eq, Hash, Debug, Default)]
pub struct Outbox {
    /// Their amounts, oldest first.
    pub amounts: Vec<i64>,
    /// The sequence number of the newest operation.
    pub last: u64,
    acked: LiteMap<NodeId, u64>,
}

impl Outbox {
    /// The operations that a peer has not acknowledged.
    pub fn unacked(&self, peer: NodeId) -> &[i64] {
        let acked = self.acked.get(&peer).copied().unwrap_or(0);
        let count = self.last.saturating_sub(acked).try_into();
        // They are the last `count` amounts, or all of them if `count` does not fit a `usize`.
        count.map_or(&self.amounts, |count| &self.amounts[self.amounts.len().saturating_sub(count)..])
    }
}

impl Counters {
    /// Applies an update, numbers it and sends it to every peer.
    pub(super) fn broadcast(&self, disk: &mut Disk, amount: i64, cx: &mut Cx<Self>) {
        disk.total = disk.total.plus(Count::of(amount));
        disk.outbox.last += 1;
        if !self.variants.has(Variant::SentOnce) {
            disk.outbox.amounts.push(amount);
        }
        let ticket = Ticket { issuer: disk.identity(cx.me()), sequence: disk.outbox.last };
        for peer in self.peers(cx.me()) {
            cx.send(peer, Message::Op(ticket, vec![amount]));
        }
    }

    /// The sender's half of reliable delivery: every operation arrives at least once (Shapiro et al. 2011).
    pub(super) fn resend(&self, disk: &Disk, peer: NodeId, cx: &mut Cx<Self>) {
        let unacked = disk.outbox.unacked(peer);
        if unacked.is_empty() {
            return;
        }
        let first = Ticket { issuer: disk.identity(cx.me()), sequence: disk.outbox.last + 1 - unacked.len() as u64 };
        let batch = &unacked[..unacked.len().min(BATCH_MAX)];
        cx.send(peer, Message::Op(first, batch.to_vec()));
    }

    /// The receiver's half of reliable delivery: every operation is applied at most once (Shapiro et al. 2011).
    pub(super) fn on_operations(&self, disk: &mut Disk, first: Ticket, amounts: &[i64], cx: &mut Cx<Self>) {
        let mut last = disk.applied.get(&first.issuer).copied().unwrap_or(0);
        // This note stands only if no operation of the batch is applied.
        let mut note = if first.sequence > last { Note::Gap } else { Note::Duplicate };
        for (sequence, amount) in (first.sequence..).zip(amounts) {
            if sequence == last + 1 || self.variants.has(Variant::OpsUndeduped) {
                disk.total = disk.total.plus(Count::of(*amount));
                last = last.max(sequence);
                note = Note::Learned(disk.total.value());
            }
        }
        disk.applied.insert(first.issuer, last);
        cx.note(note);
        cx.send(first.issuer.node, Message::OpAck(Ticket { sequence: last, ..first }));
    }

    /// Discards the operations that have reached every replica (Shapiro et al. 2011).
    pub(super) fn on_operation_ack(&self, disk: &mut Disk, peer: NodeId, last: Ticket) {
        let outbox = &mut disk.outbox;
        let is_for_wiped_disk = last.issuer.life != disk.life;
        if is_for_wiped_disk || outbox.acked.get(&peer) >= Some(&last.sequence) {
            return;
        }
        outbox.acked.insert(peer, last.sequence);
        let needed = self.peers(last.issuer.node).map(|peer| outbox.unacked(peer).len());
        let delivered = outbox.amounts.len() - needed.max().unwrap_or(0);
        outbox.amounts.drain(..delivered);
    }
}
