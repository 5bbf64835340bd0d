//! A server: a member of a Raft group, which applies the committed entries. While it leads, it also appends the
//! messages that it gets, sends the responses, and repeats what its shards owe.

use super::shard::{Applied, Response};
use super::unlogged::Unlogged;
use super::{Account, Disk, Entry, Group, Message, Note, Op, Shard, Shards, Status, Timer, Variant};
use ::raft::embedded::{self, Member};
use ::raft::protocol as raft;
use engine::protocols::Edition;
use engine::sim::{Cx, Micros, NodeId};

/// Longer than an answer takes at the usual delay: there, to a follower and back, and home.
const REPEAT_EVERY: Micros = Micros::from_ms(400);

/// A server's memory.
#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub struct Server {
    /// Its group.
    pub group: Group,
    /// Its part in Raft.
    pub member: Member,
    /// The server of the other group that it last heard from, and so takes for the leader there.
    pub peer: NodeId,
    pub(super) unlogged: [Option<Unlogged>; 3],
}

impl Server {
    pub(super) fn boot(group: Group, disk: &mut Disk, cx: &mut Cx<Shards>) -> Self {
        let in_raft = embedded::Group { first: group.first(), edition: Edition::NEWEST };
        let member = Member::boot(in_raft, &mut disk.raft, cx);
        Self { group, member, peer: group.other().first(), unlogged: [None; 3] }
    }

    /// A shard as this server treats it. Only two broken variants make that differ from its disk.
    pub fn shard(&self, disk: &Disk, account: Account) -> Shard {
        self.unlogged[account as usize].map_or_else(|| disk.shard(self.group, account), |it| it.shard)
    }

    /// Whether a message to a shard goes into this group's own log. Both halves of a transfer may be here.
    fn is_own(&self, disk: &Disk, entry: &Entry) -> bool {
        let is_of_move = matches!(entry.op, Op::Install(_) | Op::Installed { .. });
        !is_of_move && self.shard(disk, entry.account).status == Status::Serving
    }

    /// Whether the entry of the log was appended by this server.
    fn has_appended(&self, me: NodeId, entry: &raft::Entry<Option<Entry>>) -> bool {
        self.group.first().0 + entry.client.0 == me.0
    }
}

impl Shards {
    /// A leader only appends what it is sent, and acts once the entry is committed. So does the leader of a group in
    /// Spanner with each step of two-phase commit (section 4.2.1). A follower leaves the message to its leader.
    pub(super) fn on_entry(&self, server: &mut Server, disk: &mut Disk, from: NodeId, entry: Entry, cx: &mut Cx<Self>) {
        if Group::of(from).is_some() {
            server.peer = from;
        }
        if server.member.leads() {
            self.append(server, disk, entry, cx);
        }
    }

    fn append(&self, server: &mut Server, disk: &mut Disk, entry: Entry, cx: &mut Cx<Self>) {
        if matches!(entry.op, Op::Vote { .. }) && self.is_orphan(server, disk, entry.account) {
            return;
        }
        if !self.handle_in_memory(server, disk, entry, cx) {
            server.member.propose(&mut disk.raft, &[Some(entry)], cx);
        }
    }

    /// A message of Raft may elect this server, or commit entries.
    pub(super) fn on_raft_message(
        &self,
        server: &mut Server,
        disk: &mut Disk,
        from: NodeId,
        message: &raft::Message<Option<Entry>>,
        cx: &mut Cx<Self>,
    ) {
        let notes = server.member.on_message(&mut disk.raft, from, message, cx);
        self.follow_role(server, disk, notes, cx);
        self.apply_committed(server, disk, cx);
    }

    /// A timer of Raft sends heartbeats, begins an election, or makes a leader without a majority step down.
    pub(super) fn on_raft_timer(&self, server: &mut Server, disk: &mut Disk, timer: raft::Timer, cx: &mut Cx<Self>) {
        let notes = server.member.on_timer(&mut disk.raft, timer, cx);
        self.follow_role(server, disk, notes, cx);
    }

    /// A new leader takes up every move and transfer that its copy of the shards shows as unfinished.
    fn follow_role(&self, server: &mut Server, disk: &mut Disk, notes: Vec<raft::Note>, cx: &mut Cx<Self>) {
        for note in notes {
            match note {
                raft::Note::BecameCandidate { term } => cx.note(Note::Stands { term }),
                raft::Note::BecameLeader { term } => {
                    cx.note(Note::Elected { term });
                    for account in Account::ALL {
                        if self.duty(server, disk, account).is_some() {
                            cx.note(Note::Resumed { account });
                            self.pursue(server, disk, account, cx);
                        }
                    }
                }
                raft::Note::SteppedDown { .. } => {
                    cx.note(Note::SteppedDown);
                    server.unlogged = [None; 3];
                }
                _ => {}
            }
        }
    }

    /// Every server applies the committed entries in order. Only the leader sends what results.
    fn apply_committed(&self, server: &mut Server, disk: &mut Disk, cx: &mut Cx<Self>) {
        while disk.applied < server.member.commit_index()
            && let Some(&logged) = disk.raft.log.get(disk.applied + 1)
        {
            disk.count_applied();
            let Some(entry) = logged.command else { continue };
            let account = entry.account;
            let before = disk.shard(server.group, account);
            let mut after = before;
            let applied = self.apply(server.group, &mut after, entry);
            disk.store(server.group, account, after);
            server.unlogged[account as usize] = None;
            if after.begun != before.begun && server.has_appended(cx.me(), &logged) {
                disk.began_here[account as usize] = after.begun;
            }
            if server.member.leads() {
                cx.note(Note::Applies { index: disk.applied, is_inherited: logged.term < server.member.term() });
                self.respond(server, disk, account, applied, cx);
                if self.owed(account, &after) != self.owed(account, &before) {
                    self.pursue(server, disk, account, cx);
                }
            }
        }
    }

    pub(super) fn respond(
        &self,
        server: &mut Server,
        disk: &mut Disk,
        account: Account,
        applied: Applied,
        cx: &mut Cx<Self>,
    ) {
        if let Some(note) = applied.note {
            cx.note(note);
        }
        match applied.response {
            Some(Response::ToClient { client, sequence, answer }) => {
                cx.send(client, Message::Answer { account, sequence, answer });
            }
            Some(Response::ToShard(entry)) => self.send(server, disk, entry, cx),
            None => {}
        }
    }

    fn send(&self, server: &mut Server, disk: &mut Disk, entry: Entry, cx: &mut Cx<Self>) {
        if server.is_own(disk, &entry) {
            self.append(server, disk, entry, cx);
        } else {
            cx.send(server.peer, Message::Entry(entry));
        }
    }

    /// What this server must send for a shard while it leads.
    fn duty(&self, server: &Server, disk: &Disk, account: Account) -> Option<Entry> {
        if !server.member.leads() || self.is_orphan(server, disk, account) {
            return None;
        }
        self.owed(account, &server.shard(disk, account))
    }

    /// Sends what a shard owes for the first time. Each shard has its own timer, so that none puts off another's repeat.
    pub(super) fn pursue(&self, server: &mut Server, disk: &mut Disk, account: Account, cx: &mut Cx<Self>) {
        if let Some(entry) = self.duty(server, disk, account) {
            cx.arm(Timer::Repeat(account), REPEAT_EVERY);
            self.send(server, disk, entry, cx);
        } else {
            cx.disarm(Timer::Repeat(account));
        }
    }

    /// No answer has come. The other group may have a new leader, so the repeat goes to all its servers.
    pub(super) fn on_repeat(&self, server: &mut Server, disk: &mut Disk, account: Account, cx: &mut Cx<Self>) {
        let Some(entry) = self.duty(server, disk, account) else { return };
        cx.note(Note::Repeated { account });
        cx.arm(Timer::Repeat(account), REPEAT_EVERY);
        if server.is_own(disk, &entry) {
            self.append(server, disk, entry, cx);
        } else {
            for id in server.group.other().servers() {
                cx.send(id, Message::Entry(entry));
            }
        }
    }

    /// Whether this server leaves an undecided transfer to the one that began it.
    pub(crate) fn is_orphan(&self, server: &Server, disk: &Disk, account: Account) -> bool {
        if !self.variants.has(Variant::LoneCoordinator) {
            return false;
        }
        let shard = server.shard(disk, account);
        let is_foreign = shard.begun != disk.began_here[account as usize];
        shard.status == Status::Serving && is_foreign && shard.paying().is_some_and(|it| it.decision.is_none())
    }
}
