//! Epochs let a home with an empty disk join after only N − W + 1 others have sent complete copies.
//!
//! An *epoch* is the set of new disks that a server has heard of. A new disk adds itself to that set, so no operator
//! has to assign numbers. A write needs W confirmations from the same epoch.
//!
//! Suppose that a home confirms a write and then loses its disk. Any N − W + 1 others include one of the remaining
//! W − 1 holders. That holder confirmed in the old epoch, before the new disk asked for its copy. So the copy has the write.

use super::{Actor, Disk, Dot, Message, Op, Quorums, Running, VersionVector};
use engine::sim::{Cx, NodeId};

/// The new disks that a server has heard of. Each has one entry.
pub type Epoch = VersionVector;

impl Quorums {
    /// Records that a home has a new disk.
    pub(super) fn begin_epoch(&self, disk: &mut Disk, server: NodeId, life: u32) {
        if self.epochs {
            let actor = Actor { server, life };
            disk.epoch.add(Dot { actor, number: 1 });
        }
    }

    /// The confirmation of a write that is now on this disk.
    pub(super) fn confirmation(&self, disk: &Disk, op: Op) -> Message {
        match self.epochs {
            true => Message::WrittenIn(op, disk.epoch.clone()),
            false => Message::Written { op },
        }
    }

    /// Whether a confirmation belongs to the current epoch. The senders of outdated confirmations are asked again.
    pub(super) fn check_epoch(
        &self,
        request: &mut Running,
        disk: &mut Disk,
        (from, epoch): (NodeId, &Epoch),
        cx: &mut Cx<Self>,
    ) -> bool {
        disk.epoch.join(epoch);
        if request.is_answered {
            return true;
        }
        if request.epoch != disk.epoch {
            self.recount(request, disk, cx);
        }
        if *epoch != request.epoch {
            cx.send(from, rewrite(request));
        }
        *epoch == request.epoch
    }

    /// Discards the confirmations of all other servers, and asks for new ones in the current epoch.
    pub(super) fn recount(&self, request: &mut Running, disk: &Disk, cx: &mut Cx<Self>) {
        let me = cx.me();
        request.epoch.clone_from(&disk.epoch);
        for (id, _) in request.heard.iter().filter(|(id, _)| *id != me) {
            cx.send(*id, rewrite(request));
        }
        request.heard.retain(|(id, _)| *id == me);
    }
}

fn rewrite(request: &Running) -> Message {
    Message::Rewrite(request.op, request.epoch.clone(), request.register.clone())
}
