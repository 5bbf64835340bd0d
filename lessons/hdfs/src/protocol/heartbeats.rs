//! The name node's view of the data nodes: registrations, heartbeats and block reports.
//!
//! `name` is the name node's memory, with an `Entry` for each data node, and its *journal* is `disk.files`. A heartbeat
//! or report has a `Header`: the node's registration, and how many changes and orders it has completed since.
//! `entry.known` is the name node's copy of that header, so a comparison reveals a lost or outdated report. A report
//! covers either a `single_block`, or all blocks from number 0 on.

use super::{Disk, Entry, HEARTBEAT_S, Hdfs, Header, Message, NameNode, Note, Order, Replica, State, Timer, Variant};
use engine::sim::{Cx, NodeId};

impl Entry {
    /// Orders the deletion of a replica. Returns false if that order is already open.
    pub(super) fn delete(&mut self, block: u16) -> bool {
        let is_new = !self.orders.contains(&Order::Delete(block));
        if is_new {
            self.orders.push(Order::Delete(block));
        }
        is_new
    }

    /// Forgets the orders that the node has carried out.
    fn confirm(&mut self, done: u32) {
        while self.known.done < done && !self.orders.is_empty() {
            self.orders.remove(0);
            self.known.done += 1;
        }
    }
}

impl Hdfs {
    /// Registers a data node (section 2). This model adds a number, which voids all earlier reports and orders.
    pub(super) fn on_register(
        &self,
        name: &mut NameNode,
        disk: &mut Disk,
        from: NodeId,
        nonce: u64,
        cx: &mut Cx<Self>,
    ) {
        let entry = &mut name.entries[from.index()];
        if nonce > entry.nonce {
            disk.counter += 1;
            *entry = Entry { nonce, heard: cx.monotonic(), ..Entry::default() };
            entry.known.registration = disk.counter;
            for nodes in [&mut name.reported, &mut name.stale, &mut name.dead] {
                nodes.set(from, false);
            }
        }
        cx.send(from, Message::Registered(entry.nonce, entry.known.registration));
    }

    /// The reply to a heartbeat carries the orders (section 2). As in Hadoop's code, a dead node must register first.
    pub(super) fn on_heartbeat(&self, name: &mut NameNode, from: NodeId, header: Header, cx: &mut Cx<Self>) {
        if self.has(Variant::ForgetsTheReturned) && name.dead.has(from) {
            name.dead.set(from, false);
            name.reported.set(from, true);
        }
        let entry = &mut name.entries[from.index()];
        if header.registration != entry.known.registration || name.dead.has(from) {
            return cx.send(from, Message::Reregister(header.registration));
        }
        entry.heard = cx.monotonic();
        name.stale.set(from, false);
        if !name.reported.has(from) || header.changes > entry.known.changes {
            return cx.send(from, Message::ReportNow);
        }
        entry.confirm(header.done);
        entry.transfers = 0;
        cx.send(from, Message::Orders(entry.known, entry.orders.clone()));
    }

    /// Reports are the only source of locations (section 2). A replica counts if it matches the journal, and if no
    /// order can still delete it.
    pub(super) fn on_report(
        &self,
        name: &mut NameNode,
        disk: &mut Disk,
        from: NodeId,
        (header, single_block, replicas): (Header, Option<u16>, &[Replica]),
        cx: &mut Cx<Self>,
    ) {
        if name.dead.has(from) || self.has(Variant::SenderChecked) && from >= self.name_node() {
            return;
        }
        let entry = &mut name.entries[from.index()];
        let is_in_order = match single_block {
            Some(_) => name.reported.has(from) && header.changes == entry.known.changes + 1,
            None => header.changes >= entry.known.changes,
        };
        let trusts_old_reports = self.has(Variant::TrustsOldReport);
        if is_in_order && header.registration == entry.known.registration {
            entry.known.changes = header.changes;
            entry.confirm(header.done);
            name.reported.set(from, true);
        } else if !trusts_old_reports {
            return;
        }
        let file_count = disk.files.len() as u16;
        // Replicas of blocks that the journal lacks are deleted.
        for (block, replica) in (single_block.unwrap_or(0)..).zip(replicas) {
            let is_unknown = block >= file_count && replica.state != State::Absent;
            if is_unknown && !name.safe_mode && entry.delete(block) {
                cx.note(Note::Unknown(block, from));
            }
        }
        // For the blocks in the journal, the report decides whether this node is a holder.
        let blocks = single_block.map_or(0..file_count, |block| block..file_count.min(block + 1));
        for (index, block) in blocks.enumerate() {
            let (file, known) = (&mut disk.files[usize::from(block)], &mut name.blocks[usize::from(block)]);
            let awaits_deletion = entry.orders.contains(&Order::Delete(block)) && !trusts_old_reports;
            if awaits_deletion || self.has(Variant::OnlyPipeline) && !file.pipeline.contains(&from) {
                continue;
            }
            let replica = replicas.get(index).copied().unwrap_or_default();
            let is_in_recovery = file.len.is_none() && file.writer.is_none();
            if is_in_recovery && file.matches(replica) {
                // The first recovered replica closes the file. An empty file is deleted: it wants no replicas.
                file.len = Some(replica.len);
                if replica.len == 0 {
                    file.wanted = 0;
                }
                cx.note(Note::Closed(block, replica.len));
            }
            let exists = replica.state != State::Absent;
            let is_valid = file.matches(replica) || exists && self.has(Variant::NoStamp);
            known.live.set(from, is_valid);
            known.corrupt.set(from, exists && !is_valid && file.len.is_some());
            if is_valid && known.pending.has(from) {
                known.pending.set(from, false);
                cx.note(Note::Copied(block, from));
            }
        }
    }

    /// The replicas of a dead node stop counting (section 2). The paper allows ten minutes of silence. The limit here
    /// comes from Hadoop's code: two check intervals and ten heartbeats.
    pub(super) fn find_dead(&self, name: &mut NameNode, cx: &mut Cx<Self>) {
        cx.arm(Timer::Monitor, self.seconds(self.recheck_s));
        let limit = self.seconds(2 * self.recheck_s + 10 * HEARTBEAT_S);
        for id in name.stale {
            if name.dead.has(id) || cx.monotonic() - name.entries[id.index()].heard <= limit {
                continue;
            }
            name.dead.set(id, true);
            name.reported.set(id, false);
            for block in &mut name.blocks {
                block.live.set(id, false);
                block.corrupt.set(id, false);
            }
            cx.note(Note::Dead(id));
        }
    }
}
