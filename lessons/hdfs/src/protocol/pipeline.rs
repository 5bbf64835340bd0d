//! The write pipeline: packets travel down, and acknowledgements travel back.
//!
//! A *stamp* is the version of a block, and a replica's *fence* is the lowest stamp that may still write to it. An
//! acknowledgement names the nodes that have failed, so an empty set means success.

use super::{BAD_NIC, DataNode, Disk, HOP_S, Hdfs, Message, Nodes, Packet, Replica, State, Timer, Variant};
use engine::sim::{Cx, NodeId};

impl Packet {
    /// The predecessor of a member of the pipeline, and all its successors.
    fn around(&self, me: NodeId) -> (NodeId, &[NodeId]) {
        let mut sides = self.pipeline.split(|id| *id == me);
        let before = sides.next().and_then(<[_]>::last);
        (*before.unwrap_or(&self.writer), sides.next().unwrap_or_default())
    }
}

impl Hdfs {
    /// Stores a packet, then forwards it (section 3). A new stamp replaces everything after the acknowledged packets.
    pub(super) fn on_packet(
        &self,
        data: &mut DataNode,
        disk: &mut Disk,
        from: NodeId,
        (packet, damaged): (&Packet, bool),
        cx: &mut Cx<Self>,
    ) {
        let own = disk.replica(packet.block);
        let is_fenced_off = packet.stamp < own.fence;
        let leaves_gap = packet.number > own.len + 1;
        if damaged || is_fenced_off || leaves_gap {
            // Either end of the link may have damaged the packet, so both must leave.
            let mut failed = Nodes::of(&[cx.me()]);
            failed.set(from, damaged && !self.has(Variant::BlamesTheNext));
            return self.acknowledge(data, packet, failed, damaged, cx);
        }
        let is_duplicate = packet.stamp == own.stamp && packet.number <= own.len;
        if is_duplicate {
            return;
        }
        // The last packet completes the replica. Until then it is "being written" (`Rbw`).
        let replica = Replica::finalized(packet.stamp, packet.number);
        if packet.number == self.packets {
            self.change(data, disk, packet.block, replica, cx);
        } else {
            disk.store(packet.block, Replica { state: State::Rbw, ..replica });
        }
        let (_, after) = packet.around(cx.me());
        let Some(next) = after.first() else {
            return self.acknowledge(data, packet, Nodes(0), /* damaged */ false, cx);
        };
        data.forwarded.retain(|other| other.block != packet.block);
        data.forwarded.push(packet.clone());
        // Nodes further down give up sooner, so the neighbour of a failed node reports it first.
        cx.arm(Timer::Ack(packet.block), self.seconds(HOP_S * after.len() as u64));
        cx.send(*next, Message::Write(packet.clone(), cx.lie() == BAD_NIC));
    }

    /// Passes the status of a packet towards the client (section 3).
    pub(super) fn acknowledge(
        &self,
        data: &mut DataNode,
        packet: &Packet,
        failed: Nodes,
        damaged: bool,
        cx: &mut Cx<Self>,
    ) {
        if let Some(index) = data.forwarded.iter().position(|other| other == packet) {
            data.forwarded.swap_remove(index);
            cx.disarm(Timer::Ack(packet.block));
        }
        let (predecessor, _) = packet.around(cx.me());
        cx.send(predecessor, Message::Ack(packet.clone(), failed, damaged));
    }

    pub(super) fn on_missing_ack(&self, data: &mut DataNode, block: u16, cx: &mut Cx<Self>) {
        if let Some(packet) = data.forwarded.iter().find(|packet| packet.block == block).cloned() {
            let (_, successors) = packet.around(cx.me());
            let next = Nodes::of(&successors[..1]);
            self.acknowledge(data, &packet, next, /* damaged */ false, cx);
        }
    }
}
