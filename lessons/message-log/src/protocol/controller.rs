//! The controller: it elects the leader, keeps the in-sync set, and chooses the reader.
//!
//! These decisions form the *view*, whose version rises with each change. The *in-sync set* is the brokers that have
//! every confirmed record, and the *reader* is the one consumer that may read. Each broker's disk has a random id, so a
//! new id reveals that the broker has lost its log.

use super::{Disk, Message, MessageLog, Node, NodeSet, Note, Timer, Variant, View};
use engine::sim::{Cx, NodeId};

impl MessageLog {
    /// At first B1 leads, all brokers are in sync, and C1 reads.
    pub(super) fn boot_controller(&self, disk: &mut Disk, cx: &mut Cx<Self>) -> Node {
        if disk.view.version == 0 {
            disk.view = View {
                version: 1,
                epoch: 1,
                leader: self.broker_ids().next(),
                in_sync: self.broker_ids().collect(),
                generation: 1,
                reader: self.consumer_ids().next(),
                committed: 0,
            };
        }
        for id in self.broker_ids().chain(self.consumer_ids()) {
            cx.arm(Timer::Silence(id), self.timeout);
        }
        Node::Controller { silent: NodeSet::default() }
    }

    fn send_view(&self, disk: &Disk, to: NodeId, is_periodic: bool, cx: &mut Cx<Self>) {
        let disk_id = disk.disk_ids.get(to.index()).copied().flatten();
        cx.send(to, Message::View { view: disk.view, disk_id, is_periodic });
    }

    /// Stores a view under the next version, and sends it to everybody who needs it.
    fn change_view(&self, disk: &mut Disk, view: View, cx: &mut Cx<Self>) {
        disk.view.in_sync.minus(view.in_sync).ids().for_each(|id| cx.note(Note::Removed(id)));
        view.in_sync.minus(disk.view.in_sync).ids().for_each(|id| cx.note(Note::Joined(id)));
        disk.view = View { version: disk.view.version + 1, ..view };
        for to in self.broker_ids().chain([self.producer()]).chain(self.consumer_ids()) {
            self.send_view(disk, to, /* is_periodic */ false, cx);
        }
    }

    /// Answers with the view. A broker with a new disk has lost its records, and so its place in the in-sync set.
    pub(super) fn on_ping(
        &self,
        silent: &mut NodeSet,
        disk: &mut Disk,
        from: NodeId,
        disk_id: Option<u32>,
        cx: &mut Cx<Self>,
    ) {
        if let Some(id) = disk_id
            && disk.disk_ids[from.index()].replace(id).is_some_and(|known| known != id)
        {
            let leader = disk.view.leader.filter(|leader| *leader != from);
            self.change_view(disk, View { leader, in_sync: disk.view.in_sync.without(from), ..disk.view }, cx);
        }
        if from != self.producer() {
            *silent = silent.without(from);
            cx.arm(Timer::Silence(from), self.timeout);
        }
        self.elect_leader(*silent, disk, cx);
        self.assign_reader(*silent, disk, cx);
        self.send_view(disk, from, /* is_periodic */ true, cx);
    }

    /// Replaces a leader or a reader that has sent no ping for a timeout. It may still be running.
    pub(super) fn on_silence(&self, silent: &mut NodeSet, disk: &mut Disk, id: NodeId, cx: &mut Cx<Self>) {
        *silent = silent.with(id);
        self.elect_leader(*silent, disk, cx);
        self.assign_reader(*silent, disk, cx);
    }

    /// Only a member of the in-sync set may lead. If all are silent the set stays, so that any of them can return.
    fn elect_leader(&self, silent: NodeSet, disk: &mut Disk, cx: &mut Cx<Self>) {
        let view = disk.view;
        if view.leader.is_some_and(|leader| !silent.has(leader)) {
            return;
        }
        let mut in_sync = view.in_sync.minus(silent);
        if in_sync.count() == 0 && self.variants.has(Variant::Unclean) {
            in_sync = self.broker_ids().filter(|id| !silent.has(*id)).take(1).collect();
        }
        let candidate = if self.variants.has(Variant::Highest) { in_sync.ids().max() } else { in_sync.ids().min() };
        if let Some(leader) = candidate {
            let epoch = view.epoch + 1;
            cx.note(Note::Elected { leader, epoch });
            self.change_view(disk, View { epoch, leader: candidate, in_sync, ..view }, cx);
        } else if view.leader.is_some() {
            cx.note(Note::Leaderless);
            self.change_view(disk, View { leader: None, ..view }, cx);
        }
    }

    fn assign_reader(&self, silent: NodeSet, disk: &mut Disk, cx: &mut Cx<Self>) {
        if disk.view.reader.is_some_and(|reader| silent.has(reader))
            && let Some(reader) = self.consumer_ids().find(|id| !silent.has(*id))
        {
            let generation = disk.view.generation + 1;
            cx.note(Note::Assigned { reader, generation });
            self.change_view(disk, View { generation, reader: Some(reader), ..disk.view }, cx);
        }
    }

    /// Accepts a new in-sync set only for the current view, so a leader that was replaced cannot change the set.
    /// `disk_id` names the disk with which the added broker caught up. If it has lost that disk since, the set stays
    /// the same, and the new version only tells the leader that its proposal is over.
    pub(super) fn on_propose(
        &self,
        disk: &mut Disk,
        version: u32,
        mut in_sync: NodeSet,
        disk_id: Option<u32>,
        cx: &mut Cx<Self>,
    ) {
        if version != disk.view.version {
            return;
        }
        let added = in_sync.minus(disk.view.in_sync);
        let has_new_disk = |id: NodeId| disk.disk_ids[id.index()] != disk_id;
        if disk_id.is_some() && added.ids().any(has_new_disk) {
            in_sync = disk.view.in_sync;
        }
        self.change_view(disk, View { in_sync, ..disk.view }, cx);
    }

    /// Stores the reader's offset. A reader that was replaced gets the new view instead.
    pub(super) fn on_commit(&self, disk: &mut Disk, from: NodeId, generation: u32, offset: u32, cx: &mut Cx<Self>) {
        if generation != disk.view.generation {
            cx.note(Note::Fenced(from));
            return self.send_view(disk, from, /* is_periodic */ false, cx);
        }
        if offset > disk.view.committed {
            disk.view.committed = offset;
            cx.note(Note::Committed { offset });
        }
        cx.send(from, Message::Committed { offset });
    }
}
