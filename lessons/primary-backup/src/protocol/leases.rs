//! Reads that bypass the log (van Renesse and Schneider 2004, section 3). The paper assumes that no running server is
//! ever removed. A lease replaces that assumption with one about clocks.
//!
//! A lease starts when a ping leaves, and lasts a quarter of the dead time. The log node starts its own wait later, when
//! that ping arrives. If all clocks run between half and double speed, the lease ends before its holder can be removed.
//! Until then, no write is answered without the holder.

use super::{Context, Disk, Message, Mode, Note, PrimaryBackup, Replica, View};
use engine::protocols::register::{Command, Reply};
use engine::protocols::served::Asked;
use engine::sim::NodeId;

impl PrimaryBackup {
    /// The server that answers reads under a lease: the primary, or the tail of a chain.
    pub fn reader(&self, view: &View) -> Option<NodeId> {
        let reader = match self.mode {
            Mode::Pair => view.members.first(),
            Mode::Chain => view.members.last(),
        };
        reader.copied().filter(|_| self.leases)
    }

    /// The end of a lease that is requested now.
    pub(super) fn lease_end_us(&self, cx: &Context) -> u64 {
        cx.monotonic_us() + self.dead_time().0 / 4
    }

    /// The log node has confirmed that this server was the reader of a view when its ping arrived.
    pub(super) fn on_lease(&self, node: &mut Replica, disk: &Disk, view: u64, until_us: u64) {
        if view == disk.seen.number {
            node.lease_until_us = node.lease_until_us.max(until_us);
        }
    }

    /// Answers a read from the local files, or passes it on. Returns false if this server must handle the request like
    /// a write.
    pub(super) fn read(&self, node: &mut Replica, disk: &Disk, asked: Asked, cx: &mut Context) -> bool {
        let (Command::Get { key }, Some(reader)) = (asked.command, self.reader(&disk.seen)) else {
            return false;
        };
        // After a restart, records beyond the commit index may have been answered already.
        let is_current = disk.sync == disk.seen.number && node.committed == disk.last();
        if reader != cx.me() {
            self.redirect(node, &asked, Some(reader), cx);
        } else if is_current && cx.monotonic_us() < node.lease_until_us {
            cx.note(Note::ReadLocally(node.committed));
            let value = node.register.values.get(&key).copied();
            self.answer(&asked, Reply::Value(value), node.committed, cx);
        } else if let Some(head) = disk.seen.first().filter(|head| *head != reader) {
            cx.send(head, Message::Relay(asked));
        } else {
            return false;
        }
        true
    }
}
