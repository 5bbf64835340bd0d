//! The leader: it appends, confirms and delivers records, and proposes changes of the in-sync set.
//!
//! The *in-sync set* is the brokers that must have a record before it is confirmed. The *watermark* is the offset up to
//! which all of them have the log. An *epoch* is one leader's term. A record's `number` comes from the producer, and
//! reveals a repeat. In a fetch, `asked` is the offset and the epoch at which the follower's log ends.

use super::{Disk, Entry, Leader, LogEnd, Message, MessageLog, NodeSet, Note, Timer, Variant};
use engine::sim::{Cx, NodeId};

/// The most records in one answer to a fetch.
const BATCH_MAX: usize = 8;

impl MessageLog {
    /// Appends a record unless the log has it. A repeat, too, is confirmed only once the watermark has reached it.
    pub(super) fn on_produce(&self, leader: &mut Leader, disk: &mut Disk, number: u32, cx: &mut Cx<Self>) {
        if disk.view.in_sync.count() < self.min_in_sync && !self.variants.has(Variant::AcksOne) {
            return cx.send(self.producer(), Message::TooFew);
        }
        let last = disk.log.last().map_or(0, |entry| entry.number);
        if number > last || self.variants.has(Variant::NoSequence) {
            disk.log.push(Entry { epoch: leader.epoch, number });
            cx.note(Note::Appended { offset: disk.end().offset, number });
        } else if number == last {
            cx.note(Note::Deduplicated { number });
        } else {
            // The producer has sent a later record, so it no longer waits for this one.
            return;
        }
        leader.unconfirmed = Some(number);
        self.advance_watermark(leader, disk, cx);
    }

    /// The controller may have either the known set or the proposed one, so the watermark waits for both.
    pub(super) fn advance_watermark(&self, leader: &mut Leader, disk: &mut Disk, cx: &mut Cx<Self>) {
        let end = disk.end().offset;
        let members = disk.view.in_sync.ids().chain(disk.proposal.unwrap_or_default().ids());
        let watermark = members.filter(|id| *id != cx.me()).map(|id| leader.ends[id.index()]).fold(end, u32::min);
        if watermark > disk.watermark && disk.view.in_sync.count() >= self.min_in_sync {
            disk.watermark = watermark;
            cx.note(Note::Advanced { watermark });
        }
        // The producer only ever waits for the last record of the log.
        let may_confirm = disk.watermark == end || self.variants.has(Variant::AcksOne);
        if let Some(number) = leader.unconfirmed.take_if(|_| may_confirm) {
            cx.note(Note::Confirmed { offset: end, number });
            cx.send(self.producer(), Message::Ack { number });
        }
    }

    /// A fetch also says how far the follower's log goes. That counts only if its last record is the leader's (section 3.2).
    pub(super) fn on_fetch(
        &self,
        leader: &mut Leader,
        disk: &mut Disk,
        (from, disk_id): (NodeId, Option<u32>),
        epoch: u32,
        asked: LogEnd,
        cx: &mut Cx<Self>,
    ) {
        if epoch != leader.epoch {
            return;
        }
        let own_at_offset = disk.log.get(..asked.offset as usize).map(LogEnd::of);
        if own_at_offset != Some(asked) {
            return cx.send(from, Message::Diverged { epoch, asked, limit: LogEnd::of_epoch(&disk.log, asked.epoch) });
        }
        leader.ends[from.index()] = asked.offset;
        let has_caught_up = asked == disk.end();
        if has_caught_up {
            leader.lagging = leader.lagging.without(from);
            cx.arm(Timer::Lag(from), self.timeout);
            if !disk.view.in_sync.has(from) && disk.proposal.is_none() {
                disk.proposed_disk_id = disk_id;
                self.propose(disk, disk.view.in_sync.with(from), cx);
            }
        }
        self.advance_watermark(leader, disk, cx);
        let entries = disk.log[asked.offset as usize..].iter().take(BATCH_MAX).copied().collect();
        cx.send(from, Message::Records { epoch, asked, entries, watermark: disk.watermark });
    }

    /// Proposes to remove the followers that lag. An open proposal is repeated unchanged instead.
    pub(super) fn shrink_in_sync_set(&self, leader: &Leader, disk: &mut Disk, cx: &mut Cx<Self>) {
        let wanted = disk.proposal.unwrap_or(disk.view.in_sync.minus(leader.lagging));
        if wanted != disk.view.in_sync {
            self.propose(disk, wanted, cx);
        }
    }

    fn propose(&self, disk: &mut Disk, in_sync: NodeSet, cx: &mut Cx<Self>) {
        disk.proposal = Some(in_sync);
        cx.send(
            self.controller(),
            Message::Propose { version: disk.view.version, in_sync, disk_id: disk.proposed_disk_id },
        );
    }

    /// Delivers a record only up to the watermark, since a later leader may lack those beyond it.
    pub(super) fn on_poll(&self, disk: &Disk, from: NodeId, offset: u32, cx: &mut Cx<Self>) {
        if let Some(Entry { number, .. }) = disk.entry(offset)
            && (offset <= disk.watermark || self.variants.has(Variant::ReadsAhead))
        {
            cx.note(Note::Delivered { offset, number });
            cx.send(from, Message::Deliver { offset, number });
        }
    }
}
