//! Deletes replicas that are outdated, damaged or too many.
//!
//! A crashed node's replica counts until the node is declared dead, and a heartbeat may arrive long after it was sent.
//! So before it deletes a valid replica, the name node gives each holder a *check*. It relies only on those that confirm it.

use super::{Block, HEARTBEAT_S, Hdfs, NameNode, Nodes, Note, Order, Variant, old};
use engine::sim::{Cx, Micros, NodeId};

/// How long the name node waits for a heartbeat, or for the confirmation of a check.
const OVERDUE_S: u64 = 4 * HEARTBEAT_S;

impl NameNode {
    /// Orders a deletion. The replica stops counting at once.
    fn invalidate(&mut self, block: u16, id: NodeId) {
        let known = &mut self.blocks[usize::from(block)];
        for nodes in [&mut known.live, &mut known.corrupt, &mut known.suspect] {
            nodes.set(id, false);
        }
        self.entries[id.index()].delete(block);
    }
}

impl Hdfs {
    /// A replica that arrived damaged will be discarded, if another holder is usable (section 3).
    pub(super) fn on_bad_block(&self, name: &mut NameNode, block: u16, holder: NodeId, cx: &mut Cx<Self>) {
        let Some(&Block { live, suspect, .. }) = name.blocks.get(usize::from(block)) else {
            return;
        };
        let usable = Nodes(live.0 & self.usable(name).0 & !self.overdue(name, live, cx.monotonic()).0);
        let awaits_report = live.0 & !name.reported.0 != 0;
        if name.safe_mode || awaits_report || !usable.has(holder) || usable.size() == 1 {
            return;
        }
        if self.edition.has(old::DELETES_UNCHECKED) {
            name.invalidate(block, holder);
            cx.note(Note::Bad(block, holder));
        } else if !suspect.has(holder) {
            let known = &mut name.blocks[usize::from(block)];
            known.suspect.set(holder, true);
            known.forget_checks();
        }
    }

    /// The holders whose heartbeats are overdue.
    fn overdue(&self, name: &NameNode, holders: Nodes, now: Micros) -> Nodes {
        if self.edition.has(old::RELIES_ON_SILENT_NODE) {
            return Nodes(0);
        }
        holders.only(&|id| now - name.entries[id.index()].heard > self.seconds(OVERDUE_S))
    }

    /// The holders on which a deletion must not rely. `None` while some may still answer, or if none has.
    fn doubtful(&self, name: &mut NameNode, block: u16, holders: Nodes, now: Micros) -> Option<Nodes> {
        if self.edition.has(old::DELETES_UNCHECKED) || self.has(Variant::TrustsOldReport) {
            return self.doubtful_by_heartbeats(name, block, holders, now);
        }
        let overdue = self.overdue(name, holders, now);
        let known = &mut name.blocks[usize::from(block)];
        let since = *known.excess_since.get_or_insert(now);
        for id in Nodes(holders.0 & !known.checked.0) {
            known.checked.set(id, true);
            name.entries[id.index()].orders.push(Order::Check(block));
        }
        let doubtful =
            holders.only(&|id| overdue.has(id) || name.entries[id.index()].orders.contains(&Order::Check(block)));
        let may_answer = doubtful != overdue && now - since <= self.seconds(OVERDUE_S);
        (!may_answer && doubtful != holders).then_some(doubtful)
    }

    /// The mistaken rule: any heartbeat that arrives after the excess was noticed counts as an answer.
    fn doubtful_by_heartbeats(&self, name: &mut NameNode, block: u16, holders: Nodes, now: Micros) -> Option<Nodes> {
        if self.edition.has(old::RELIES_ON_SILENT_NODE) {
            return Some(Nodes(0));
        }
        let overdue = self.overdue(name, holders, now);
        let since = *name.blocks[usize::from(block)].excess_since.get_or_insert(now);
        let awaited = holders.only(&|id| !overdue.has(id) && name.entries[id.index()].heard <= since);
        (awaited.size() == 0 && overdue != holders).then_some(overdue)
    }

    /// Deletes outdated replicas, and one that is damaged or too many.
    pub(super) fn trim(&self, name: &mut NameNode, block: u16, wanted: u16, cx: &mut Cx<Self>) {
        let Block { live, corrupt, .. } = name.blocks[usize::from(block)];
        // A holder that has registered again may have lost its replica, so nothing is deleted until it reports.
        let awaits_report = live.0 & !name.reported.0 != 0 && !self.has(Variant::TrustsOldReport);
        if awaits_report || live.size() == 0 && wanted > 0 {
            return;
        }
        for id in corrupt {
            name.invalidate(block, id);
            cx.note(Note::Outdated(block, id));
        }
        let counted = if wanted > 0 { self.staying(live) } else { live };
        let known = &mut name.blocks[usize::from(block)];
        known.suspect.0 &= live.0;
        if known.suspect.size() > 0 && wanted > 0 {
            self.discard_suspect(name, block, live, cx);
        } else if counted.size() > wanted {
            self.delete_excess(name, block, (counted, wanted), cx);
        } else {
            known.forget_checks();
        }
    }

    /// A suspect is kept if no other holder has answered, since the damage may have happened on the way.
    fn discard_suspect(&self, name: &mut NameNode, block: u16, live: Nodes, cx: &mut Cx<Self>) {
        let Some(doubtful) = self.doubtful(name, block, live, cx.monotonic()) else { return };
        let reliable = Nodes(live.0 & self.usable(name).0 & !doubtful.0);
        let suspects = core::mem::take(&mut name.blocks[usize::from(block)].suspect);
        for id in suspects {
            if reliable.0 & name.blocks[usize::from(block)].live.0 & !Nodes::of(&[id]).0 != 0 {
                name.invalidate(block, id);
                cx.note(Note::Bad(block, id));
            }
        }
    }

    /// Chooses a node that is not alone in its rack. As in Hadoop's code, that is a silent one if there is one, and
    /// otherwise the fullest.
    fn delete_excess(&self, name: &mut NameNode, block: u16, (live, wanted): (Nodes, u16), cx: &mut Cx<Self>) {
        let now = cx.monotonic();
        let doubtful =
            if wanted > 0 { self.doubtful(name, block, live, now) } else { Some(self.overdue(name, live, now)) };
        let Some(doubtful) = doubtful else { return };
        let mut spare = live.only(&|id| self.shares_rack(id, live));
        if spare.size() == 0 || self.has(Variant::TrimsAnyRack) {
            spare = live;
        }
        if spare.0 & doubtful.0 != 0 {
            spare.0 &= doubtful.0;
        }
        let blocks_on = |id| name.blocks.iter().filter(|known| known.live.has(id)).count();
        let most = spare.fold(0, |most, id| blocks_on(id).max(most));
        if let Some(id) = spare.only(&|id| blocks_on(id) == most).pick(cx.random()) {
            name.invalidate(block, id);
            cx.note(Note::Excess(block, id));
        }
    }
}
