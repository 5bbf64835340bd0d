//! A data node stores replicas, reports them, and obeys the name node.
//!
//! The node registers with a unique number, its *nonce*, which it keeps in `disk.counter`. Its `header` then counts the
//! changes that it has reported and the orders that it has carried out, so that both sides notice gaps and repeats. A
//! replica's *stamp* is its version, and its *fence* is the lowest stamp that may still write to it.

use super::{BAD_NIC, DataNode, Disk, HEARTBEAT_S, Hdfs, Header, Message, Note, Order, Replica, State, Timer, Variant};
use engine::sim::{Cx, NodeId};

/// The registration number until the name node has given one.
const UNREGISTERED: u64 = 0;
// The flag that says whether a checksum was wrong.
const DAMAGED: bool = true;
const INTACT: bool = false;

impl Hdfs {
    pub(super) fn boot_data_node(&self, disk: &mut Disk, cx: &mut Cx<Self>) -> DataNode {
        // A replica that was being written (`Rbw`) now waits to be recovered (`Rwr`).
        for replica in &mut disk.replicas {
            if replica.state == State::Rbw {
                replica.state = State::Rwr;
            }
        }
        let first_beat = cx.random().span(self.second, self.seconds(1 + HEARTBEAT_S));
        cx.arm(Timer::Heartbeat, first_beat);
        cx.arm(Timer::Report, first_beat + self.seconds(self.report_s));
        let mut data = DataNode::default();
        self.register(&mut data, disk, cx);
        data
    }

    fn register(&self, data: &mut DataNode, disk: &mut Disk, cx: &mut Cx<Self>) {
        data.header = Header::default();
        // The clock keeps the number growing after the loss of a disk.
        disk.counter = cx.monotonic_us().max(disk.counter + 1);
        cx.send(self.name_node(), Message::Register(disk.counter));
    }

    fn report(&self, data: &DataNode, disk: &Disk, cx: &mut Cx<Self>) {
        if data.header.registration == UNREGISTERED {
            return;
        }
        cx.send(self.name_node(), Message::Report(data.header, None, disk.replicas.clone()));
    }

    /// Completes or deletes a replica, and tells the name node.
    pub(super) fn change(&self, data: &mut DataNode, disk: &mut Disk, block: u16, replica: Replica, cx: &mut Cx<Self>) {
        disk.store(block, replica);
        data.header.changes += 1;
        cx.send(self.name_node(), Message::Report(data.header, Some(block), vec![replica]));
    }

    /// Handles a message at a data node (section 2).
    pub(super) fn at_data_node(
        &self,
        data: &mut DataNode,
        disk: &mut Disk,
        from: NodeId,
        message: &Message,
        cx: &mut Cx<Self>,
    ) {
        let current = data.header.registration;
        match *message {
            Message::Registered(nonce, registration) if current == UNREGISTERED && nonce == disk.counter => {
                data.header.registration = registration;
                self.report(data, disk, cx);
            }
            // The disk has lost the number of an earlier request.
            Message::Registered(nonce, _) if nonce > disk.counter => self.register(data, disk, cx),
            Message::Reregister(revoked) if revoked == current => self.register(data, disk, cx),
            Message::ReportNow => self.report(data, disk, cx),
            Message::Orders(header, ref orders) if header.registration == current => {
                // The name node repeats its orders until they are confirmed, so some may be done already.
                for (number, order) in (header.done..).zip(orders) {
                    if number == data.header.done {
                        self.obey(data, disk, *order, cx);
                    }
                }
            }
            Message::Write(ref packet, damaged) => self.on_packet(data, disk, from, (packet, damaged), cx),
            Message::Ack(ref packet, failed, damaged) => self.acknowledge(data, packet, failed, damaged, cx),
            Message::Read(block, stamp) if disk.replica(block).stamp == stamp || self.has(Variant::NoStamp) => {
                self.serve(disk, block, from, cx)
            }
            Message::Data(block, replica, INTACT) => {
                let own = disk.replica(block);
                if own.stamp < replica.stamp || own.state != State::Finalized {
                    self.change(data, disk, block, replica, cx);
                }
            }
            Message::Data(block, _, DAMAGED) => cx.send(self.name_node(), Message::BadBlock(block, from)),
            _ => self.on_recovery(data, disk, from, message, cx),
        }
    }

    /// Carries out an order from the reply to a heartbeat (section 2).
    fn obey(&self, data: &mut DataNode, disk: &mut Disk, order: Order, cx: &mut Cx<Self>) {
        data.header.done += 1;
        match order {
            Order::Copy(block, target) => cx.arm(Timer::Copy(block, target), self.seconds(self.copy_s)),
            Order::Delete(block) => {
                let own = disk.replica(block);
                cx.note(Note::Deleted(block, own));
                // The fence stays, because a paused writer may still send its first packet.
                let absent = Replica { fence: own.fence, ..Replica::default() };
                self.change(data, disk, block, absent, cx);
            }
            Order::Recover(block, stamp, members) => self.lead_recovery(data, disk, (block, stamp), members, cx),
            Order::Check(_) => {}
        }
    }

    fn serve(&self, disk: &Disk, block: u16, to: NodeId, cx: &mut Cx<Self>) {
        let replica = disk.replica(block);
        if replica.state == State::Finalized || replica.len > 0 && self.has(Variant::NoStamp) {
            let damaged = cx.lie() == BAD_NIC;
            cx.send(to, Message::Data(block, replica, damaged));
        }
    }

    /// Sends heartbeats, reports and copies, and ends waits (section 2).
    pub(super) fn on_data_timer(&self, data: &mut DataNode, disk: &mut Disk, timer: Timer, cx: &mut Cx<Self>) {
        match timer {
            Timer::Heartbeat => {
                cx.arm(timer, self.seconds(HEARTBEAT_S));
                let message = match data.header.registration {
                    UNREGISTERED => Message::Register(disk.counter),
                    _ => Message::Heartbeat(data.header),
                };
                cx.send(self.name_node(), message);
            }
            Timer::Report => {
                cx.arm(timer, self.seconds(self.report_s));
                self.report(data, disk, cx);
            }
            Timer::Copy(block, target) => self.serve(disk, block, target, cx),
            Timer::Ack(block) => self.on_missing_ack(data, block, cx),
            // The only other timer of a data node is `Recovery`.
            _ => self.finish_recovery(data, disk, cx),
        }
    }
}
