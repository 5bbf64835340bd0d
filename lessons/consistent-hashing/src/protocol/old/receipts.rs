//! Before edition 5: receipts, by which a replica recognises a write that a client or a router has sent again.
//!
//! For each key and client, a replica keeps the highest number of that client's writes. A client numbers its requests in
//! order, so a write whose number is no higher is a repeat, or has been given up. Receipts travel with their key's item.

use crate::protocol::{ConsistentHashing, Disk, Item, Key, Version};
use engine::sim::NodeId;
use serde::Serialize;

/// Says that a client's write of a key has been stored.
#[derive(Copy, Clone, PartialEq, Eq, Hash, Debug, Serialize)]
#[allow(missing_docs)]
pub struct Receipt {
    pub key: Key,
    pub client: NodeId,
    /// The client's number for the write.
    pub number: u64,
}

impl ConsistentHashing {
    /// The receipt for the call that writes a key.
    pub(crate) fn receipt_for(&self, key: Key, call: u64) -> Receipt {
        let clients = u64::from(self.clients);
        let index = u16::try_from(call % clients).expect("it is below the number of clients");
        Receipt { key, client: NodeId(self.first_client() + index), number: call / clients }
    }

    /// A receipt is stored as an item's version, under a key beyond the catalogue that users cannot address.
    fn receipt_key(&self, key: Key, client: NodeId) -> Key {
        Key(self.keys * (client.0 - self.first_client() + 1) + key.0)
    }

    /// The receipts that a disk has for a key.
    pub(crate) fn receipts(&self, disk: &Disk, key: Key) -> impl Iterator<Item = Receipt> {
        self.client_ids().filter_map(move |client| {
            let number = disk.item(self.receipt_key(key, client))?.version.counter;
            Some(Receipt { key, client, number })
        })
    }

    /// Whether the disk has this receipt, or a later one of the same client and key.
    pub(super) fn has_receipt(&self, disk: &Disk, receipt: Receipt) -> bool {
        self.receipts(disk, receipt.key).any(|known| known.client == receipt.client && known.number >= receipt.number)
    }

    pub(super) fn keep_receipt(&self, disk: &mut Disk, receipt: Receipt) {
        if !self.edition.has(super::REPEATS_UNRECOGNISED) {
            let version = Version { epoch: 0, counter: receipt.number, node: receipt.client };
            disk.store(self.receipt_key(receipt.key, receipt.client), Item { version, value: 0 });
        }
    }
}

pub fn drop_receipts(system: &ConsistentHashing, disk: &mut Disk, key: Key) {
    for client in system.client_ids() {
        disk.remove(system.receipt_key(key, client));
    }
}
