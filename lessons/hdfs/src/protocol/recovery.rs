//! Lease recovery closes the file of a writer that has disappeared.
//!
//! The *members* of its pipeline may have stored different numbers of packets. The name node raises the block's
//! version, its *stamp*, and makes one member the *primary*. The primary asks each member for its replica, chooses a
//! common length, and has the replicas cut to it. A member that is asked takes the new stamp as its *fence*, and from
//! then on refuses writes with a lower one.

use super::redundancy::BACKLOG;
use super::state::Recovery;
use super::{DataNode, Disk, File, HOP_S, Hdfs, Message, NameNode, Nodes, Note, Order, Replica, State, Timer, Variant};
use engine::sim::{Cx, NodeId};

impl Hdfs {
    /// Ends an expired lease, and picks a primary data node. A failed recovery starts over with a higher stamp.
    pub(super) fn check_lease(&self, name: &mut NameNode, block: u16, file: &mut File, cx: &mut Cx<Self>) {
        let usable = self.usable(name);
        let known = &mut name.blocks[usize::from(block)];
        if cx.monotonic() - known.since <= self.seconds(self.lease_s) {
            return;
        }
        let members = if self.has(Variant::AsksEverybody) { self.data_nodes() } else { Nodes::of(&file.pipeline) };
        let candidates = members.only(&|id| {
            let entry = &name.entries[id.index()];
            usable.has(id) && entry.transfers == 0 && entry.orders.len() < BACKLOG
        });
        if let Some(primary) = candidates.pick(cx.random()) {
            file.writer = None;
            file.stamp += 1;
            (known.live, known.since) = (Nodes(0), cx.monotonic());
            let entry = &mut name.entries[primary.index()];
            entry.orders.push(Order::Recover(block, file.stamp, members));
            entry.transfers += 1;
            cx.note(Note::Expired(block));
        }
    }

    pub(super) fn lead_recovery(
        &self,
        data: &mut DataNode,
        disk: &mut Disk,
        (block, stamp): (u16, u32),
        members: Nodes,
        cx: &mut Cx<Self>,
    ) {
        let replicas = vec![Replica::default(); self.name_node().index()];
        data.recovery = Some(Recovery { block, stamp, awaited: members, replicas });
        cx.arm(Timer::Recovery, self.seconds(HOP_S));
        for id in members {
            self.tell(data, disk, id, Message::InitRecovery(block, stamp), cx);
        }
    }

    /// The primary is a member too, and handles its own messages at once.
    fn tell(&self, data: &mut DataNode, disk: &mut Disk, to: NodeId, message: Message, cx: &mut Cx<Self>) {
        if to == cx.me() {
            self.on_recovery(data, disk, to, &message, cx);
        } else {
            cx.send(to, message);
        }
    }

    /// Each member shuts the writer out, describes its replica, and then adopts the common length. These steps follow
    /// Hadoop's code. The paper says only that the file is closed for the writer (section 3).
    pub(super) fn on_recovery(
        &self,
        data: &mut DataNode,
        disk: &mut Disk,
        from: NodeId,
        message: &Message,
        cx: &mut Cx<Self>,
    ) {
        match *message {
            Message::InitRecovery(block, fence) if fence > disk.replica(block).fence => {
                let replica = Replica { fence, ..disk.replica(block) };
                disk.store(block, replica);
                self.tell(data, disk, from, Message::Found(block, replica), cx);
            }
            Message::Found(block, replica) => {
                if let Some(recovery) = &mut data.recovery
                    && (recovery.block, recovery.stamp) == (block, replica.fence)
                {
                    recovery.replicas[from.index()] = replica;
                    recovery.awaited.set(from, false);
                    if recovery.awaited.size() == 0 {
                        self.finish_recovery(data, disk, cx);
                    }
                }
            }
            Message::Truncate(block, stamp, len) => {
                let own = disk.replica(block);
                let awaits_this_recovery = own.fence == stamp && own.stamp < stamp;
                if awaits_this_recovery && (own.len >= len || self.has(Variant::Longest)) {
                    cx.note(Note::Truncated(block, own.len, len));
                    self.change(data, disk, block, Replica::finalized(stamp, len), cx);
                }
            }
            _ => {}
        }
    }

    pub(super) fn finish_recovery(&self, data: &mut DataNode, disk: &mut Disk, cx: &mut Cx<Self>) {
        cx.disarm(Timer::Recovery);
        let Some(recovery) = data.recovery.take() else {
            return;
        };
        let (len, mut members) = self.sync(&recovery.replicas);
        // A block is empty only if every member says so. The primary then reports an empty replica.
        if members.size() == 0 && recovery.awaited.size() == 0 {
            members.set(cx.me(), true);
        }
        for id in members {
            self.tell(data, disk, id, Message::Truncate(recovery.block, recovery.stamp, len), cx);
        }
    }

    /// The least length among the replicas in the best state, and the nodes that adopt it.
    pub(super) fn sync(&self, replicas: &[Replica]) -> (u16, Nodes) {
        // A smaller state is a better one: finalized, being written (`Rbw`), waiting for recovery, absent.
        let (mut best, mut len) = (State::Absent, 0);
        for replica in replicas {
            let is_shorter = replica.len < len;
            let has_better_length = if self.has(Variant::Longest) { !is_shorter } else { is_shorter };
            if replica.state < best || replica.state == best && has_better_length {
                (best, len) = (replica.state, replica.len);
            }
        }
        let mut members = Nodes(0);
        for (id, replica) in self.data_nodes().zip(replicas) {
            let fits = replica.state == best || replica.state == State::Rbw && replica.len == len;
            members.set(id, fits && best != State::Absent);
        }
        if self.has(Variant::Capped) {
            len = len.min(self.packets);
        }
        let dropped_packets = u16::from(self.has(Variant::DropsLast));
        (len.saturating_sub(dropped_packets), members)
    }
}
