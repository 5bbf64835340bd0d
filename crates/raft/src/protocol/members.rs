//! Cluster membership, and how servers join and leave one at a time (thesis chapter 4).
//!
//! A change is a log entry: a write to a register reserved for that server. It takes effect as soon
//! as it is in a log, committed or not, and is undone if the entry is deleted (thesis section 4.1).
//! So membership is not stored in a variable: it is derived from the log.
//!
//! *Why one at a time is safe*: the majorities before and after a single-server change always
//! overlap. After two changes to the same configuration they need not, so a leader begins a change
//! only once the previous one is committed. An earlier leader may have begun a change that this one
//! does not know about, so it first commits an entry of its own term. After that, no server that
//! knows only that earlier change can be elected ([Ongaro 2015], which corrects the thesis).
//!
//! Non-members replicate the log like all other servers, so a joining server has already caught up
//! (thesis section 4.2.1), and a removed server learns of its removal and causes no disruption.
//! They do not count towards majorities.
//!
//! [Ongaro 2015]: https://groups.google.com/g/raft-dev/c/t4xj6dJTP6E

use super::{BATCH_MAX, Command, Content, Disk, Index, Key, Log, Raft, Role, Server, Variant, old};
use engine::sim::{Cx, NodeId};

/// The register that records whether the first server is a member; the other servers' registers
/// follow it. Users cannot address them.
const FIRST_KEY: u8 = 128;

/// A server joins or leaves.
#[derive(Copy, Clone, PartialEq, Eq, Debug)]
#[allow(missing_docs)]
pub struct Change {
    pub server: NodeId,
    /// Whether it joins.
    pub joins: bool,
}

impl Change {
    /// The change that a command asks for.
    pub fn of(command: impl Content) -> Option<Self> {
        let Command::Put { key, value } = command.for_register()? else {
            return None;
        };
        Some(Self { server: NodeId(key.0.checked_sub(FIRST_KEY)?.into()), joins: value > 0 })
    }

    /// The command that asks for it; a cluster has far fewer servers than there are registers.
    pub fn command(self) -> Command {
        let place = u8::try_from(self.server.0).unwrap_or(u8::MAX);
        Command::Put { key: Key(place.saturating_add(FIRST_KEY)), value: self.joins.into() }
    }
}

impl<C: Content> Raft<C> {
    /// The initial members. If membership can change, the last server starts outside the cluster.
    pub(super) fn first_members(&self) -> Vec<NodeId> {
        let last = NodeId(self.servers.saturating_sub(1));
        let belongs = |id: &NodeId| !self.membership || *id != last;
        let mut members = Vec::with_capacity(self.servers.into());
        members.extend(self.server_ids().filter(belongs));
        members
    }

    /// The members, according to the latest change in this log (thesis section 4.1). The last
    /// remaining member cannot leave.
    pub fn members(&self, log: &Log<C>) -> Vec<NodeId> {
        self.members_at(log, Index::MAX)
    }

    /// The members according to the changes up to index `last`.
    pub fn members_at(&self, log: &Log<C>, last: Index) -> Vec<NodeId> {
        let covered = log.snapshot().map(|snapshot| snapshot.members.clone());
        let mut members = covered.unwrap_or_else(|| self.first_members());
        if !self.membership {
            return members;
        }
        let entries = log.numbered().take_while(|(index, _)| *index <= last);
        for change in entries.filter_map(|(_, entry)| Change::of(entry.command)) {
            members.retain(|id| *id != change.server);
            if self.is_server(change.server) && change.joins || members.is_empty() {
                members.push(change.server);
            }
        }
        members
    }

    /// Whose votes a candidate asks for.
    pub(super) fn voters(&self, disk: &Disk<C>, me: NodeId) -> impl Iterator<Item = NodeId> + use<C> {
        let members = self.members(&disk.log).into_iter();
        members.filter(move |id| *id != me)
    }

    /// Whether `among` is true for a majority of the members.
    pub(super) fn is_majority(&self, log: &Log<C>, among: impl Fn(NodeId) -> bool) -> bool {
        let members = self.members(log);
        members.iter().filter(|id| among(**id)).count() > members.len() / 2
    }

    /// The index of the last change, unless the server knows that it is committed. All earlier ones are.
    fn open_change(server: &Server, log: &Log<C>) -> Option<Index> {
        let mut open = log.numbered().rev().take_while(|(index, _)| *index > server.commit_index);
        let change = open.find(|(_, entry)| Change::of(entry.command).is_some());
        change.map(|(index, _)| index)
    }

    /// Whether a new leader needs an entry of its own before servers can join and leave.
    pub(super) fn begins_with_no_op(&self, server: &Server, log: &Log<C>) -> bool {
        let waits = !self.variants.has(Variant::EarlyChange);
        self.membership && (waits || Self::open_change(server, log).is_some())
    }

    /// Whether a server may stand for election. A departing server may be needed until its removal
    /// is committed (thesis section 4.2.2).
    pub fn may_stand(&self, server: &Server, log: &Log<C>, me: NodeId) -> bool {
        let before = Self::open_change(server, log).map_or(Index::MAX, |change| change - 1);
        self.members(log).contains(&me) || self.members_at(log, before).contains(&me)
    }

    /// Whether the leader can begin a change now. If not, the client asks again.
    pub(super) fn may_change(&self, server: &Server, disk: &Disk<C>, change: Change) -> bool {
        let knows = Self::knows_what_is_committed(server, disk);
        Self::open_change(server, &disk.log).is_none()
            && (knows || self.variants.has(Variant::EarlyChange))
            && (!change.joins || self.has_caught_up(server, change.server))
    }

    /// Whether a spare is ready to join (thesis section 4.2.1). While clients write, a distant one always lacks the
    /// latest entries. So it is enough that it is answering, and lacks no more than one batch.
    fn has_caught_up(&self, server: &Server, spare: NodeId) -> bool {
        let Some(known) = server.match_index.get(spare.index()) else {
            return false;
        };
        let lacking = server.commit_index.saturating_sub(*known);
        let keeps_pace = server.answered.contains(&spare) && lacking <= BATCH_MAX as Index;
        lacking == 0 || keeps_pace && !self.edition.has(old::SPARE_MUST_LACK_NOTHING)
    }

    /// A removed leader steps down once its removal is committed (thesis section 4.2.2), and its
    /// last heartbeats announce the commit.
    pub(super) fn leave(&self, server: &mut Server, disk: &Disk<C>, cx: &mut Cx<Self>) {
        if server.role == Role::Leader && !self.may_stand(server, &disk.log, cx.me()) {
            server.leader = None;
            self.become_follower(server, cx);
        }
    }
}
