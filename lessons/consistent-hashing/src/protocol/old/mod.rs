//! The faults of earlier editions, which old links still replay.

mod receipts;
mod writes;

pub use receipts::{Receipt, drop_receipts};

use super::storage::on_stored;
use super::{ConsistentHashing, Disk, Item, Key, Message, Storage, Variant};
use engine::protocols::OldFault;
use engine::sim::{Cx, NodeId};

/// A node that lost its disk is refilled only if the ring can do without it for a while.
pub const NO_REFILL: OldFault = OldFault::before(2);
/// Every copy of a write gets a number of its own, and only keys that move are fenced.
pub const REPEATS_UNRECOGNISED: OldFault = OldFault::before(3);
/// A node with a new disk trusts the first news that it gets.
pub const NEW_DISK_TRUSTS_NEWS: OldFault = OldFault::before(3);
/// Two disks that are lost at one reading of the clock get the same number.
pub const DISK_NUMBERS_REPEAT: OldFault = OldFault::before(4);
/// A node with a new disk does not count towards the R members of a ring.
pub const NEW_DISK_UNCOUNTED: OldFault = OldFault::before(4);
/// A write takes one round, and so can be numbered twice.
pub const ONE_ROUND_WRITES: OldFault = OldFault::before(5);

impl ConsistentHashing {
    pub(super) fn old_number_for_disk(&self, cx: &Cx<Self>) -> u64 {
        if self.edition.has(NEW_DISK_TRUSTS_NEWS) { 0 } else { cx.monotonic_us() }
    }

    /// Returns false for a message that every edition handles alike.
    pub(super) fn handles_old_message(
        &self,
        storage: &mut Storage,
        disk: &mut Disk,
        from: NodeId,
        message: &Message,
        cx: &mut Cx<Self>,
    ) -> bool {
        match message {
            &Message::Store { write, epoch, key, item } => self.on_store(disk, (from, write, epoch), (key, item), cx),
            Message::Replicate { call, epoch, key, item, receipts } => {
                self.on_replicate_with_receipts(disk, (from, *call, *epoch), (*key, *item), receipts, cx);
            }
            Message::Stored(write) => on_stored(storage, from, *write, cx),
            &Message::Holds { call, epoch, version } => {
                let is_current = epoch == disk.view.epoch() || self.variants.has(Variant::StaleRouter);
                if is_current && storage.writes.iter().any(|it| (it.number, it.version) == (call, version)) {
                    on_stored(storage, from, call, cx);
                }
            }
            Message::Transfer(epoch, items) => self.on_transfer(storage, disk, from, *epoch, (items, &[]), cx),
            Message::Handover(epoch, items, receipts) => {
                let is_wanted = disk.pending.as_ref().is_some_and(|pending| pending.view.epoch() == *epoch);
                if let Some(fetch) = storage.fetch.as_ref().filter(|_| is_wanted) {
                    for receipt in receipts.iter().filter(|receipt| fetch.missing.contains(&receipt.key)) {
                        self.keep_receipt(disk, *receipt);
                    }
                }
                self.on_transfer(storage, disk, from, *epoch, (items, &[]), cx);
            }
            _ => return false,
        }
        true
    }

    pub(super) fn hand_over_without_reservations(
        &self,
        disk: &mut Disk,
        to: NodeId,
        epoch: u64,
        items: Vec<(Key, Option<Item>)>,
        cx: &mut Cx<Self>,
    ) {
        if self.edition.has(REPEATS_UNRECOGNISED) {
            return cx.send(to, Message::Transfer(epoch, items));
        }
        let keys = Vec::from_iter(items.iter().map(|(key, _)| *key));
        disk.fence(&keys);
        let receipts = keys.iter().flat_map(|key| self.receipts(disk, *key)).collect();
        cx.send(to, Message::Handover(epoch, items, receipts));
    }
}
