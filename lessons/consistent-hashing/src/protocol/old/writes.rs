//! Writes before edition 5, in one round. A read can return one that other replicas lack, and a later owner may then number
//! it again.

use crate::protocol::writes::Asked;
use crate::protocol::{ConsistentHashing, Disk, Item, Key, Message, Receipt, Reply, Storage, Version, Write};
use engine::sim::{Cx, NodeId};

impl ConsistentHashing {
    /// Stores what another replica has passed on. A node that may not store it, or has a later version, does not
    /// consent, so the write is not acknowledged.
    pub(super) fn on_replicate_with_receipts(
        &self,
        disk: &mut Disk,
        (from, call, epoch): (NodeId, u64, u64),
        (key, item): (Key, Item),
        receipts: &[Receipt],
        cx: &mut Cx<Self>,
    ) {
        if self.admit(disk, epoch, Some(key), cx).is_err() {
            return;
        }
        disk.store(key, item);
        if disk.item(key) == Some(item) {
            for receipt in receipts {
                self.keep_receipt(disk, *receipt);
            }
            cx.send(from, Message::Holds { call, epoch, version: item.version });
        } else if let Some(own) = disk.item(key)
            && own.version > item.version
            && !self.edition.is_before(4)
        {
            // A new owner may have missed this version, and needs it to finish the write.
            let receipts = self.receipts(disk, key).collect();
            cx.send(from, Message::Replicate { call, epoch, key, item: own, receipts });
        }
    }

    /// Before edition 3, a node consents even if it has a later version.
    pub(super) fn on_store(
        &self,
        disk: &mut Disk,
        (from, write, epoch): (NodeId, u64, u64),
        (key, item): (Key, Item),
        cx: &mut Cx<Self>,
    ) {
        if self.admit(disk, epoch, Some(key), cx).is_ok() {
            disk.store(key, item);
            cx.send(from, Message::Stored(write));
        }
    }

    /// The owner numbers a write, stores it, and passes it on. For a repeat, any replica passes on what it has.
    pub(in crate::protocol) fn write_at_once(
        &self,
        storage: &mut Storage,
        disk: &mut Disk,
        asked: Asked<'_>,
        cx: &mut Cx<Self>,
    ) {
        let Asked { router, call, epoch, key, value, replicas } = asked;
        let receipt = self.receipt_for(key, call);
        let item = match disk.item(key) {
            Some(known) if self.has_receipt(disk, receipt) => known,
            // Only the owner knows every write of this ring, so only it can tell that this one is new.
            _ if replicas[0] != cx.me() && !self.edition.is_before(4) => {
                return cx.send(replicas[0], asked.forwarded());
            }
            known => {
                let epoch = if self.edition.is_before(4) { 0 } else { disk.view.epoch() };
                let counter = known.map_or(0, |item| item.version.counter) + 1;
                Item { version: Version { epoch, counter, node: cx.me() }, value }
            }
        };
        let version = item.version;
        disk.store(key, item);
        self.keep_receipt(disk, receipt);
        let waiting = asked.others(cx.me());
        if waiting.is_empty() {
            cx.send(router, Message::Done(call, Reply::Written(key, version)));
            return;
        }
        let (number, copy) = if self.edition.is_before(3) {
            let write = disk.number();
            (write, Message::Store { write, epoch, key, item })
        } else {
            (call, Message::Replicate { call, epoch, key, item, receipts: self.receipts(disk, key).collect() })
        };
        for id in &waiting {
            cx.send(*id, copy.clone());
        }
        storage.begin(Write { number, call: (router, call), epoch, key, version, waiting, reserving: None });
    }
}
