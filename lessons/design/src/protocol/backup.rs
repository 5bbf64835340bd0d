//! The backup, which saves either snapshots of the table or every order in the log.
//!
//! [paper]: https://www.postgresql.org/docs/current/continuous-archiving.html

use super::{Backup, Disk, Message, Shop, Timer, old};
use engine::sim::{Cx, Micros, NodeId};

const SNAPSHOT_EVERY: Micros = Micros::from_s(5);
const LOG_EVERY: Micros = Micros::from_s(1);

/// Returns how many entries of the log the backup has read: none, so it begins again after a restart.
pub fn boot(cx: &mut Cx<Shop>) -> u32 {
    cx.arm(Timer::Tick, Micros::ZERO);
    0
}

/// The backup only ever adds, so that a deletion does not reach it.
pub fn on_message(shop: &Shop, entries_read: &mut u32, disk: &mut Disk, from: NodeId, message: &Message) {
    match message {
        Message::Copy(end, orders) => {
            // A late answer of the old primary says nothing about positions in the new one's log.
            if from == disk.primary() || shop.edition.has(old::REPLACED_PRIMARY_TRUSTED) {
                *entries_read = *end;
            }
            for order in orders.iter() {
                disk.orders.insert(order);
            }
        }
        Message::Leads(term) => disk.hear_of_leader(*term, from),
        // The new primary's log may differ from the old one's.
        Message::Promoted if !disk.is_promoted => (disk.is_promoted, *entries_read) = (true, 0),
        _ => {}
    }
}

pub fn on_timer(shop: &Shop, entries_read: u32, disk: &Disk, cx: &mut Cx<Shop>) {
    cx.send(disk.primary(), Message::Fetch(entries_read));
    cx.arm(Timer::Tick, if shop.design.backup == Backup::Log { LOG_EVERY } else { SNAPSHOT_EVERY });
}

pub fn restore(disk: &Disk, cx: &mut Cx<Shop>) {
    cx.send(disk.primary(), Message::Restore(disk.orders.clone()));
}
