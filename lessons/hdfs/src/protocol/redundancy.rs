//! The name node's periodic work: safe mode and copies.
//!
//! `name` is the name node's memory. For each block it knows the `live` holders, whose replicas count, the `corrupt`
//! ones, and the `pending` targets of ordered copies. Each is a bit set of nodes. `wanted` is a file's replication
//! factor, or zero once it is deleted. `staying` leaves out the nodes that are being decommissioned.

use super::{Block, Disk, HEARTBEAT_S, Hdfs, NameNode, Nodes, Note, Order, Timer, Variant, old};
use engine::sim::{Cx, NodeId};

/// The silence after which a node is stale.
const STALE_S: u64 = 30;
/// How long safe mode continues after enough blocks were reported.
const EXTENSION_S: u64 = 30;
/// The time after which a copy that has not arrived is ordered again.
const PENDING_S: u64 = 30;
/// The number of unconfirmed orders at which a node gets no further work.
pub(super) const BACKLOG: usize = 8;
/// The number of waiting transfers at which a node is no longer chosen as a source.
const TRANSFERS_MAX: u16 = 2;
/// One check orders copies of at most this many blocks for each living node.
const BLOCKS_PER_NODE: u16 = 2;

// The queues of blocks that wait for a copy, the most urgent first.
const LAST_REPLICA: u8 = 0;
const VERY_FEW_REPLICAS: u8 = 1;
const TOO_FEW_REPLICAS: u8 = 2;
const SINGLE_RACK: u8 = 3;
const NO_SOURCE: u8 = 4;

/// The number of blocks that must be reported before safe mode can end: 99.9 %, rounded down.
pub(super) fn threshold(blocks: u32) -> u32 {
    blocks * 999 / 1_000
}

impl Hdfs {
    /// The queue in which a block waits for a copy, if it needs one. Queue 0 is served first, and queue 4 has no source.
    pub fn queue(&self, holders: Nodes, wanted: u16) -> Option<u8> {
        let live = self.staying(holders);
        match live.size() {
            count if count >= wanted => {
                (wanted > 1 && !self.has(Variant::RackBlind) && self.racks_of(live) < 2).then_some(SINGLE_RACK)
            }
            0 if holders.size() == 0 => Some(NO_SOURCE),
            0 | 1 => Some(LAST_REPLICA),
            count if count * 3 < wanted => Some(VERY_FEW_REPLICAS),
            _ => Some(TOO_FEW_REPLICAS),
        }
    }

    /// Compares the replicas of each block with its replication factor (section 3).
    pub(super) fn check_redundancy(&self, name: &mut NameNode, disk: &mut Disk, cx: &mut Cx<Self>) {
        cx.arm(Timer::Redundancy, self.seconds(HEARTBEAT_S));
        name.blocks.resize(disk.files.len(), Block::default());
        for (id, entry) in self.data_nodes().zip(&name.entries) {
            let has_registered = entry.nonce > 0;
            if has_registered && !name.stale.has(id) && cx.monotonic() - entry.heard > self.seconds(STALE_S) {
                name.stale.set(id, true);
                cx.note(Note::Stale(id));
            }
        }
        if name.safe_mode {
            return self.check_safe_mode(name, disk, cx);
        }
        let mut queues: [Vec<u16>; NO_SOURCE as usize + 1] = Default::default();
        for (block, file) in (0..).zip(&mut disk.files) {
            let is_open = file.len.is_none();
            if is_open {
                self.check_lease(name, block, file, cx);
                continue;
            }
            self.trim(name, block, file.wanted, cx);
            let known = &mut name.blocks[usize::from(block)];
            if cx.monotonic() - known.since > self.seconds(PENDING_S) {
                known.pending = Nodes(0);
            }
            if known.pending.size() == 0
                && let Some(queue) = self.queue(known.live, file.wanted)
            {
                queues[usize::from(queue)].push(block);
            }
        }
        let mut budget = BLOCKS_PER_NODE * name.reported.size();
        for queue in &queues[..usize::from(NO_SOURCE)] {
            for &block in queue {
                if budget > 0 && self.replicate(name, disk, block, cx) {
                    budget -= 1;
                }
            }
        }
    }

    fn check_safe_mode(&self, name: &mut NameNode, disk: &Disk, cx: &mut Cx<Self>) {
        let (mut blocks, mut reported) = (0, 0);
        for (file, known) in disk.files.iter().zip(&name.blocks) {
            if file.len.is_some() && file.wanted > 0 {
                blocks += 1;
                reported += u32::from(known.live.size() > 0);
            }
        }
        if !name.threshold_reached && reported >= threshold(blocks) {
            name.threshold_reached = true;
            cx.arm(Timer::SafeMode, self.seconds(EXTENSION_S));
        }
    }

    /// Orders the missing copies of a block. Returns false if there is no source or no target.
    fn replicate(&self, name: &mut NameNode, disk: &Disk, block: u16, cx: &mut Cx<Self>) -> bool {
        let usable = self.usable(name);
        let sources = name.blocks[usize::from(block)].live.only(&|id| {
            let entry = &name.entries[id.index()];
            usable.has(id) && entry.transfers < TRANSFERS_MAX && entry.orders.len() < BACKLOG
        });
        let Some(source) = sources.pick(cx.random()) else {
            return false;
        };
        let targets = self.targets(name, &disk.files, block);
        let racks = self.living_racks(name);
        let known = &mut name.blocks[usize::from(block)];
        let live = self.staying(known.live);
        let mut chosen: Vec<NodeId> = live.collect();
        // `place` puts a third replica in the rack of the second. Listing the source's rack second keeps the copy
        // inside that rack.
        if let [first, second] = &mut chosen[..]
            && self.rack(*first) == self.rack(source)
            && !self.edition.has(old::SOURCE_RACK_IGNORED)
        {
            core::mem::swap(first, second);
        }
        let (total, racks) = match disk.files[usize::from(block)].wanted {
            wanted if live.size() < wanted => (wanted, racks),
            // The block lacks only a second rack, so a further replica in its own rack is of no use.
            _ => (live.size() + 1, racks.max(2)),
        };
        self.place(&mut chosen, total, racks, targets, cx.random());
        known.pending = Nodes(Nodes::of(&chosen).0 & !known.live.0);
        known.since = cx.monotonic();
        for target in known.pending {
            let entry = &mut name.entries[source.index()];
            entry.orders.push(Order::Copy(block, target));
            entry.transfers += 1;
            cx.note(Note::Copying(block, target));
        }
        known.pending.size() > 0
    }
}
