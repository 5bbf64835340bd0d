//! A view that begins with only the missing records (van Renesse and Schneider 2004, section 3).
//!
//! Only one server creates records in a view. Two logs that have the same record at the same index are therefore
//! equal up to that index.
//!
//! The upstream server sends `Link`. The receiver answers `Have`, with its last record. If that record matches, it
//! gets the rest in a `Fix`, and otherwise the whole log in an `Install`.
//!
//! A *view* is a numbered list of servers, the primary first, which the *log node* (`keeper`) decides. A server's
//! `seen` is the newest view that it has heard of, and its `sync` is the number of the view whose log it holds.

use super::{Context, Disk, Index, Message, PrimaryBackup, Record, Replica, Variant, View, ViewNumber};
use engine::sim::NodeId;

impl PrimaryBackup {
    /// Reports the end of the log. The server enters the view first, so no older view can extend that log.
    pub(super) fn on_link(&self, node: &mut Replica, disk: &mut Disk, (from, view): (NodeId, &View), cx: &mut Context) {
        self.enter(node, disk, view, cx);
        let answer = match view.number < disk.seen.number {
            true => Message::Refuse(disk.seen.clone()),
            false => Message::Have(view.number, disk.last(), disk.log.last().copied()),
        };
        cx.send(from, answer);
    }

    /// Sends the missing records if the other log is a prefix of this one. Otherwise sends the whole log.
    pub(super) fn on_have(
        &self,
        disk: &Disk,
        from: NodeId,
        (view, last, record): (ViewNumber, Index, Option<Record>),
        cx: &mut Context,
    ) {
        let has_log = disk.sync == view || disk.seen.first() == Some(cx.me());
        if view != disk.seen.number || !has_log {
            return;
        }
        // `after(last - 1)` begins with this server's own record at index `last`.
        let is_prefix = last > 0 && disk.after(last - 1).first() == record.as_ref();
        let message = match is_prefix {
            true => Message::Fix(view, last, disk.after(last).to_vec()),
            false => Message::Install { view: disk.seen.clone(), log: disk.log.clone() },
        };
        cx.send(from, message);
    }

    /// The missing records complete the log of the view. A repeated message is only confirmed again.
    pub(super) fn on_fix(
        &self,
        node: &mut Replica,
        disk: &mut Disk,
        from: NodeId,
        (view, after, records): (ViewNumber, Index, &[Record]),
        cx: &mut Context,
    ) {
        if view == disk.seen.number && (disk.sync == view || disk.last() == after) {
            let (view, mut log) = (disk.seen.clone(), disk.log.clone());
            if disk.last() == after && !self.variants.has(Variant::SkipsMissing) {
                log.extend_from_slice(records);
            }
            self.on_install(node, disk, (from, &view, &log), cx);
        }
    }
}
