//! A client asks the name node for locations, and exchanges data with the data nodes.
//!
//! A client has at most one `Job`, in its `slot`. A write goes packet by packet through a *pipeline* of data nodes. A
//! read uses `packet.pipeline` as the list of holders that it has yet to try. A *stamp* is the version of a block.

use super::{Call, HOP_S, Hdfs, Job, Message, Nodes, Note, Packet, Phase, Reply, Request, Timer};
use engine::sim::{Cx, NodeId};

/// The most times that a client repeats a call to the name node before it gives up.
const RETRIES_MAX: u16 = 5;
/// The stamp of a job until the name node has named its block.
const NO_STAMP: u32 = 0;
/// The failed nodes in the acknowledgement of a packet that the whole pipeline has stored.
const NONE_FAILED: Nodes = Nodes(0);
// The flag that says whether a checksum was wrong.
const DAMAGED: bool = true;
const INTACT: bool = false;

/// Ends the request. Without a reply, its outcome is unknown.
fn end(slot: &mut Option<Job>, reply: Option<Reply>, cx: &mut Cx<Hdfs>) {
    cx.disarm(Timer::Retry);
    match (slot.take(), reply) {
        (Some(job), Some(reply)) => cx.reply(job.op, reply),
        (Some(job), None) => cx.give_up(job.op),
        (None, _) => {}
    }
}

impl Job {
    /// Pipeline recovery: the remaining nodes need a new stamp before the write continues.
    fn drop_nodes(&mut self, failed: Nodes, damaged: bool, cx: &mut Cx<Hdfs>) {
        cx.note(Note::Dropped(failed, damaged));
        self.packet.pipeline.retain(|id| !failed.has(*id));
        if !self.packet.pipeline.is_empty() {
            self.phase = Phase::Calling(Call::NewStamp(self.packet.block, failed));
        }
    }
}

impl Hdfs {
    pub(super) fn begin(&self, slot: &mut Option<Job>, op: u64, request: Request, cx: &mut Cx<Self>) {
        let packet = Packet { block: 0, stamp: NO_STAMP, number: 1, writer: cx.me(), pipeline: Vec::new() };
        *slot =
            Some(Job { op, phase: Phase::Calling(Call::Begin(request)), retries: 0, renewed: cx.monotonic(), packet });
        self.proceed(slot, cx);
    }

    /// Sends the message of the current phase.
    fn proceed(&self, slot: &mut Option<Job>, cx: &mut Cx<Self>) {
        let Some(Job { op, phase, packet, .. }) = slot else {
            return;
        };
        let (to, message, hops) = match (*phase, packet.pipeline.first()) {
            (Phase::Calling(call), _) => (self.name_node(), Message::Call(*op, call), 1),
            (Phase::Writing, Some(first)) => (*first, Message::Write(packet.clone(), INTACT), packet.pipeline.len()),
            (Phase::Reading, Some(first)) => (*first, Message::Read(packet.block, packet.stamp), 1),
            (Phase::Writing, None) => return end(slot, Some(Reply::Failed), cx),
            (Phase::Reading, None) => return end(slot, Some(Reply::Unreadable), cx),
        };
        cx.send(to, message);
        cx.arm(Timer::Retry, self.seconds(HOP_S * hops as u64));
    }

    /// Advances a read or a write (section 3). A packet is done when every node of the pipeline has stored it.
    pub(super) fn at_client(&self, slot: &mut Option<Job>, from: NodeId, message: &Message, cx: &mut Cx<Self>) {
        let Some(job) = slot else {
            return;
        };
        let current = &mut job.packet;
        match (job.phase, message) {
            // Only a higher stamp is news. Any other answer is a duplicate, or answers a renewal of the lease.
            (Phase::Calling(call), Message::Located(op, block, stamp, nodes))
                if *op == job.op
                    && (current.stamp == NO_STAMP || *block == current.block)
                    && *stamp > current.stamp =>
            {
                (current.block, current.stamp, current.pipeline) = (*block, *stamp, nodes.clone());
                job.phase = match call {
                    Call::Begin(Request::Get(_)) => Phase::Reading,
                    _ => Phase::Writing,
                };
            }
            // After `Busy`, the timer repeats the call.
            (Phase::Calling(_), Message::Answer(op, reply)) if *op == job.op && *reply != Reply::Busy => {
                return end(slot, Some(*reply), cx);
            }
            (Phase::Writing, Message::Ack(packet, NONE_FAILED, _)) if packet == current => {
                cx.note(Note::Acked(current.block, current.number));
                if current.number == self.packets {
                    job.phase = Phase::Calling(Call::Complete(current.block));
                } else if cx.monotonic() - job.renewed > self.seconds(self.lease_s / 2) {
                    job.renewed = cx.monotonic();
                    cx.send(self.name_node(), Message::Call(job.op, Call::Renew(current.block)));
                }
                current.number += 1;
            }
            (Phase::Writing, Message::Ack(packet, failed, damaged)) if packet == current => {
                job.drop_nodes(*failed, *damaged, cx)
            }
            (Phase::Reading, Message::Data(block, replica, INTACT))
                if *block == current.block && current.pipeline.contains(&from) =>
            {
                return end(slot, Some(Reply::Read(*block, replica.len)), cx);
            }
            (_, Message::Data(block, _, DAMAGED)) => {
                return cx.send(self.name_node(), Message::BadBlock(*block, from));
            }
            _ => return,
        }
        self.proceed(slot, cx);
    }

    /// Repeats a call, or continues without a data node that gave no usable answer (section 3).
    pub(super) fn on_silence(&self, slot: &mut Option<Job>, cx: &mut Cx<Self>) {
        let Some(job) = slot else {
            return;
        };
        match job.phase {
            Phase::Calling(_) if job.retries == RETRIES_MAX => return end(slot, None, cx),
            Phase::Calling(_) => job.retries += 1,
            Phase::Writing => job.drop_nodes(Nodes::of(&job.packet.pipeline[..1]), INTACT, cx),
            Phase::Reading => cx.note(Note::Skipped(job.packet.pipeline.remove(0))),
        }
        self.proceed(slot, cx);
    }
}
