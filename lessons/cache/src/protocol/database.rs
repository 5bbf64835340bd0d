//! The database, which has the true price (section 2).

use super::{CACHE, Disk, LookAside, Message, Note, Timer, Variant};
use engine::sim::{Cx, NodeId};

impl LookAside {
    /// Answers a reader that has missed.
    pub(super) fn on_query(&self, disk: &mut Disk, from: NodeId, op: u64, cx: &mut Cx<Self>) {
        let price = disk.price();
        disk.queries += 1;
        cx.note(Note::Queried(from, price));
        cx.send(from, Message::Price { op, price });
    }

    /// Raises the price, once for each write. The delete that it owes is stored together with the write (section 4.1).
    pub(super) fn on_write(&self, disk: &mut Disk, from: NodeId, op: u64, cx: &mut Cx<Self>) {
        let price = match disk.last_writes.get(&from) {
            Some((last, _)) if op < *last => return,
            Some((last, price)) if op == *last => *price,
            _ => {
                disk.writes += 1;
                disk.last_writes.insert(from, (op, disk.price()));
                disk.owes_delete = self.database_deletes && !self.variants.has(Variant::NoReplay);
                cx.note(Note::Wrote(disk.price()));
                self.send_owed_delete(disk, cx);
                disk.price()
            }
        };
        cx.send(from, Message::Written { op, price });
    }

    /// Repeats the delete for the last write, which also serves all earlier ones (section 4.1).
    pub(super) fn send_owed_delete(&self, disk: &Disk, cx: &mut Cx<Self>) {
        if disk.owes_delete {
            let op = disk.writes.into();
            cx.send(CACHE, Message::Delete { op });
            cx.arm(Timer::Delete, self.resend);
        }
    }

    /// Stops repeating the delete once the cache has confirmed it (section 4.1).
    pub(super) fn on_deleted(&self, disk: &mut Disk, op: u64, cx: &mut Cx<Self>) {
        if op == disk.writes.into() {
            disk.owes_delete = false;
            cx.disarm(Timer::Delete);
        }
    }
}
