//! New disks. A server that has lost its disk has forgotten its log, and also which views are over. It draws an identity
//! for the new disk, and does nothing until the log node admits that disk.
//!
//! The log node admits a disk only in a view without its server. The server starts from that view, so it refuses all
//! views of the old disk. It can return only as a backup. The disks that a run starts with need no admission.
//!
//! A *view* is a numbered list of servers, the primary first, which the *log node* (`keeper`) decides. A server's
//! `seen` is the newest view that it has heard of, and its `sync` is the number of the view whose log it holds. The
//! log node's `book` has the current view and the admitted disks.

use super::{Context, Disk, Keeper, Message, PrimaryBackup, Replica, Variant, View, old};
use engine::sim::NodeId;

impl PrimaryBackup {
    pub(super) fn disks_have_identity(&self) -> bool {
        !self.variants.has(Variant::NoDiskIdentity) && !self.edition.has(old::NO_DISK_IDENTITY)
    }

    /// Gives an empty disk its identity.
    pub(super) fn identify(&self, disk: &mut Disk, cx: &mut Context) {
        if disk.identity.is_none() {
            let is_after_start_of_run = cx.monotonic_us() > 0;
            disk.is_new = is_after_start_of_run && self.disks_have_identity();
            disk.identity = Some(match disk.is_new {
                true => cx.random().between(1, u64::MAX),
                false => 0,
            });
        }
    }

    /// A server reports a new disk. If it is a member, it counts as dead, like a restarted server
    /// (MIT lab 2, "the rules").
    pub(super) fn on_new_disk(
        &self,
        keeper: &mut Keeper,
        disk: &mut Disk,
        (from, identity): (NodeId, u64),
        cx: &mut Context,
    ) {
        if disk.book.disks.get(&from) != Some(&identity) {
            if disk.book.view.place(from).is_some() {
                self.on_emptied(keeper, &mut disk.book, from, cx);
                self.give_up_lone_server(keeper, disk, cx);
            }
            // The calls above may have begun a view without this server. If not, it reports its disk again later.
            if disk.book.view.place(from).is_some() {
                return;
            }
            // While the log node restores a server from its own copy of the log, the view has no members.
            let is_restoring = disk.book.view.members.is_empty() && disk.book.view.number > 0;
            if is_restoring {
                // Start over in a new view: a late ping from the old disk could claim to hold this view's log.
                disk.begin_restoring(keeper, cx);
            }
            disk.book.disks.insert(from, identity);
        }
        cx.send(from, Message::Admit(identity, disk.book.view.clone()));
    }

    /// The log node has admitted a disk (MIT lab 2, part B).
    pub(super) fn on_admit(
        &self,
        node: &mut Replica,
        disk: &mut Disk,
        (identity, view): (u64, &View),
        cx: &mut Context,
    ) {
        if disk.is_new && disk.identity == Some(identity) {
            disk.is_new = false;
            self.on_view(node, disk, view, cx);
        }
    }
}
