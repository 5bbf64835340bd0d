//! Log replication (section 5.3) and commitment (sections 5.3 and 5.4.2).

use super::{
    AppendEntries, AppendEntriesReply, AppendResult, Change, Command, Content, Disk, Entry, Index, Log, Message, Note,
    Raft, Reads, Role, Server, Timer, Variant, old,
};
use engine::protocols::register::Applied;
use engine::sim::{Cx, NodeId};

/// The largest number of entries in one AppendEntries.
pub const BATCH_MAX: usize = 64;

impl<C: Content> Raft<C> {
    /// Repeat during idle periods: send any entries that a follower lacks, or else an empty
    /// heartbeat (figure 2).
    pub(super) fn on_heartbeat(&self, server: &mut Server, disk: &mut Disk<C>, cx: &mut Cx<Self>) {
        self.begin_round(server, cx);
        if !self.check_quorum {
            server.answered.clear();
        }
        for peer in self.peers(cx.me()) {
            self.send_append_entries(server, disk, peer, cx);
        }
        cx.arm(Timer::Heartbeat, self.heartbeat_interval());
        // The only member is a majority by itself, and may never get a reply.
        if !self.edition.has(old::LONE_LEADER_WAITS) && self.is_majority(&disk.log, |id| id == cx.me()) {
            self.advance_commit_index(server, disk, cx);
            self.answer_reads(server, disk, cx);
        }
        self.leave(server, disk, cx);
    }

    /// If a command is received from a client: append it, and respond once it is applied (figure
    /// 2).
    pub(super) fn on_client_request(
        &self,
        server: &mut Server,
        disk: &mut Disk<C>,
        (client, sequence): (NodeId, u64),
        command: Command,
        cx: &mut Cx<Self>,
    ) {
        if server.role != Role::Leader {
            let leader = server.leader;
            cx.send(client, Message::Redirect { sequence, leader });
            return;
        }
        if let Command::Get { key } = command
            && self.reads_pass_the_log_by()
        {
            self.on_read(server, disk, (client, sequence), key, cx);
            return;
        }
        if let Some(session) = server.register.sessions.get(&client)
            && session.sequence >= sequence
        {
            // Retried, and applied already: the answer is remembered.
            cx.note(Note::DuplicateIgnored { client, sequence });
            if session.sequence == sequence {
                let reply = session.reply;
                cx.send(client, Message::ClientReply { sequence, reply });
            }
            return;
        }
        if self.is_under_way(server, disk, client, sequence) {
            return;
        }
        if let Some(change) = Change::of(command)
            && self.membership
            && !self.may_change(server, disk, change)
        {
            let server = change.server;
            cx.note(Note::ChangeDeferred { server });
            return;
        }
        let entry = Entry { term: server.current_term, client, sequence, command: C::of(command) };
        self.replicate(server, disk, &[entry], cx);
    }

    /// A leader appends new entries to its log, and sends them to its followers (section 5.3).
    pub(crate) fn replicate(&self, server: &mut Server, disk: &mut Disk<C>, entries: &[Entry<C>], cx: &mut Cx<Self>) {
        let first = disk.log.last_index() + 1;
        disk.log.append(entries);
        let last = disk.log.last_index();
        cx.note(Note::Appended { first, last });
        server.match_index[cx.me().index()] = last;
        for peer in self.peers(cx.me()) {
            self.send_append_entries(server, disk, peer, cx);
        }
        self.advance_commit_index(server, disk, cx);
    }

    /// Whether a request is in the log, uncommitted, in our own term. One of an older term is not
    /// enough: it cannot be committed before another entry follows it (section 5.4.2).
    fn is_under_way(&self, server: &Server, disk: &Disk<C>, client: NodeId, sequence: u64) -> bool {
        let open = disk.log.from(server.commit_index + 1, usize::MAX);
        open.iter()
            .rev()
            .take_while(|entry| entry.term == server.current_term)
            .any(|entry| (entry.client, entry.sequence) == (client, sequence))
    }

    /// Sends a follower the log from its nextIndex on, as much as one message takes.
    fn send_append_entries(&self, server: &Server, disk: &Disk<C>, to: NodeId, cx: &mut Cx<Self>) {
        self.send_entries(server, disk, to, BATCH_MAX, cx);
    }

    /// Sends a follower at most `count_max` entries, from its nextIndex on.
    fn send_entries(&self, server: &Server, disk: &Disk<C>, to: NodeId, count_max: usize, cx: &mut Cx<Self>) {
        let next = server.next_index[to.index()];
        let prev_log_index = next - 1;
        // nextIndex is at most one past the leader's log, so a missing entry can only have been compacted.
        let Some(prev_log_term) = disk.log.term_at(prev_log_index) else {
            self.send_snapshot(server, disk, to, cx);
            return;
        };
        let append = AppendEntries {
            term: server.current_term,
            prev_log_index,
            prev_log_term,
            entries: disk.log.from(next, count_max).to_vec(),
            leader_commit: server.commit_index,
            round: server.rounds.last,
        };
        cx.send(to, Message::AppendEntries(append));
    }

    /// Receiver implementation of AppendEntries (figure 2).
    pub(super) fn on_append_entries(
        &self,
        server: &mut Server,
        disk: &mut Disk<C>,
        from: NodeId,
        append: &AppendEntries<C>,
        cx: &mut Cx<Self>,
    ) {
        // 1. Reply false to a leader whose term is over.
        let is_stale = append.term < server.current_term;
        let result = if is_stale && !self.variants.has(Variant::OldLeaderObeyed) {
            AppendResult::StaleTerm
        } else {
            self.hear_from_leader(server, from, cx);
            self.take_entries(server, disk, append, cx)
        };
        self.answer(server, from, (result, append.round), cx);
    }

    /// Answers a leader.
    pub(super) fn answer(
        &self,
        server: &Server,
        leader: NodeId,
        (result, round): (AppendResult, u64),
        cx: &mut Cx<Self>,
    ) {
        let reply = AppendEntriesReply { term: server.current_term, result, round };
        cx.send(leader, Message::AppendEntriesReply(reply));
    }

    /// The leader of our term lives: candidates give up, and the election timer starts again.
    pub(super) fn hear_from_leader(&self, server: &mut Server, from: NodeId, cx: &mut Cx<Self>) {
        if server.role != Role::Follower {
            self.become_follower(server, cx);
        }
        server.leader = Some(from);
        self.arm_election_timer(cx);
        if self.pre_vote || self.reads == Reads::Lease {
            self.hears_a_leader(server, cx);
        }
    }

    /// For the shortest election timeout from now on, a leader counts as heard (thesis section 4.2.3).
    pub(super) fn hears_a_leader(&self, server: &mut Server, cx: &mut Cx<Self>) {
        server.heard_from_leader = true;
        cx.arm(Timer::Silence, self.election_timeout_min);
    }

    fn take_entries(
        &self,
        server: &mut Server,
        disk: &mut Disk<C>,
        append: &AppendEntries<C>,
        cx: &mut Cx<Self>,
    ) -> AppendResult {
        // 2. Refuse if the log holds no entry at prevLogIndex whose term matches prevLogTerm.
        let prev = append.prev_log_index;
        if self.variants.has(Variant::OrderChecked) && !append.entries.is_sorted_by_key(|entry| entry.term) {
            return conflict_at(&disk.log, prev);
        }
        // The entries that our snapshot covers are committed, so they match the leader's.
        let fits = prev < disk.log.covered() || disk.log.term_at(prev) == Some(append.prev_log_term);
        if !fits && !self.variants.has(Variant::PreviousUnchecked) {
            return conflict_at(&disk.log, prev);
        }
        if self.variants.has(Variant::TruncatesAlways) && prev < disk.log.last_index() {
            disk.log.truncate_from(prev + 1);
            cx.note(Note::Truncated { from: prev + 1 });
        }
        let keeps = self.variants.has(Variant::SuffixKept);
        merge(&mut disk.log, prev, &append.entries, keeps, cx);
        // 5. Take over the leader's commit index, as far as the logs are known to be the same.
        let match_index = prev + append.entries.len() as Index;
        let limit = match self.variants.has(Variant::CommitsTooFar) {
            true => disk.log.last_index(),
            false => match_index,
        };
        let commit_index = append.leader_commit.min(limit);
        if commit_index > server.commit_index {
            server.commit_index = commit_index;
            self.apply_committed(server, disk, cx);
        }
        if self.variants.has(Variant::StaleAckCounted) {
            server.acked_index = match_index.max(server.acked_index);
            let match_index = server.acked_index;
            return AppendResult::Success { match_index };
        }
        AppendResult::Success { match_index }
    }

    /// A follower answered.
    pub(super) fn on_append_entries_reply(
        &self,
        server: &mut Server,
        disk: &mut Disk<C>,
        from: NodeId,
        reply: &AppendEntriesReply,
        cx: &mut Cx<Self>,
    ) {
        if server.role != Role::Leader || reply.term != server.current_term {
            return;
        }
        // This refusal has our term, but it answers a message of an earlier one, whose rounds had the same numbers.
        if reply.result == AppendResult::StaleTerm
            && !self.variants.has(Variant::OldRoundCounted)
            && !self.edition.has(old::OLD_ROUND_COUNTED)
        {
            return;
        }
        if (self.check_quorum || self.membership) && !server.answered.contains(&from) {
            server.answered.push(from);
        }
        self.on_round_answered(server, disk, from, reply.round);
        let past_end = disk.log.last_index() + 1;
        let next = server.next_index[from.index()];
        match reply.result {
            // If successful: update nextIndex and matchIndex. Answers may be late or doubled, so
            // neither falls.
            AppendResult::Success { match_index } => {
                let after = (match_index + 1).min(past_end);
                let is_progress = after > next || match_index > server.match_index[from.index()];
                let known = &mut server.match_index[from.index()];
                let counts_stale_acks = self.variants.has(Variant::StaleAckCounted);
                let last = if counts_stale_acks { Index::MAX } else { past_end - 1 };
                *known = match_index.max(*known).min(last);
                server.next_index[from.index()] = after.max(next);
                self.advance_commit_index(server, disk, cx);
                if is_progress && after < past_end {
                    self.send_append_entries(server, disk, from, cx);
                }
            }
            // If the logs differ: go back, a term at a time, and retry.
            AppendResult::Conflict { term, index } => {
                let our_last_of_term = term.and_then(|term| disk.log.last_of_term(term));
                // Our own entries of that term are of use only before the point of conflict.
                let after_ours = our_last_of_term.map(|last| last + 1).filter(|&after| after < next);
                let retry_from = after_ours.unwrap_or(index).max(1);
                if retry_from < next {
                    server.next_index[from.index()] = retry_from;
                    let probes = self.variants.has(Variant::CommitsTooFar);
                    let count_max = if probes { 0 } else { BATCH_MAX };
                    self.send_entries(server, disk, from, count_max, cx);
                }
            }
            AppendResult::StaleTerm => {}
        }
        self.answer_reads(server, disk, cx);
    }

    /// If there is an N beyond commitIndex on a majority, and log\[N\] is of our own term: commit
    /// everything up to N (figure 2; section 5.4.2).
    fn advance_commit_index(&self, server: &mut Server, disk: &mut Disk<C>, cx: &mut Cx<Self>) {
        // Most answers are to heartbeats, and bring nothing beyond commitIndex.
        if server.match_index.iter().all(|n| *n <= server.commit_index) {
            return;
        }
        let members = self.members(&disk.log);
        let known = |id: &NodeId| server.match_index.get(id.index());
        let stored_on = |n: &Index| members.iter().filter(|id| known(id) >= Some(n)).count();
        let enough = if self.variants.has(Variant::MajoritySkipped) {
            1
        } else if self.variants.has(Variant::TwoCopiesEnough) {
            2
        } else {
            members.len() / 2 + 1
        };
        let on_enough = |n: &Index| stored_on(n) >= enough;
        let n = server.match_index.iter().copied().filter(on_enough);
        let n = n.max().unwrap_or(0);
        if self.variants.has(Variant::OwnLogChecked) && n > disk.log.last_index() {
            return;
        }
        // If entry N is from an older term, so are all earlier entries, and no smaller N could be committed.
        let own_term = disk.log.term_at(n) == Some(server.current_term);
        let counts = own_term || self.variants.has(Variant::CommitByCounting);
        if n > server.commit_index && counts {
            server.commit_index = n;
            cx.note(Note::Committed { index: n });
            self.apply_committed(server, disk, cx);
        }
    }

    /// If commitIndex > lastApplied: apply the entries between, in order. A leader answers the
    /// clients that asked (figure 2).
    fn apply_committed(&self, server: &mut Server, disk: &mut Disk<C>, cx: &mut Cx<Self>) {
        self.compact(server, disk, cx);
        let first = server.last_applied + 1;
        while server.last_applied < server.commit_index
            && let Some(&entry) = disk.log.get(server.last_applied + 1)
        {
            server.last_applied += 1;
            if entry.is_no_op() {
                continue;
            }
            let Entry { client, sequence, .. } = entry;
            let Some(command) = entry.command.for_register() else { continue };
            let reply = match server.register.apply(client, sequence, command) {
                Applied::Now(reply) => Some(reply),
                Applied::Before(reply) => {
                    cx.note(Note::DuplicateIgnored { client, sequence });
                    reply
                }
            };
            if let (Role::Leader, Some(reply)) = (server.role, reply) {
                cx.send(client, Message::ClientReply { sequence, reply });
            }
        }
        let last = server.last_applied;
        if first <= last {
            cx.note(Note::Applied { first, last });
        }
    }
}

/// Where the leader should go back to: the first index of the term that is in the way (section
/// 5.3).
fn conflict_at<C: Content>(log: &Log<C>, prev: Index) -> AppendResult {
    match log.term_at(prev) {
        Some(term) => AppendResult::Conflict { term: Some(term), index: log.first_of_term(term) },
        None => AppendResult::Conflict { term: None, index: log.last_index() + 1 },
    }
}

/// Steps 3 and 4 of the receiver (figure 2): deletes entries that conflict with the new ones, and
/// appends those not yet in the log. Later entries that do not conflict are kept, since the message
/// may be an old one.
fn merge<C: Content>(log: &mut Log<C>, prev: Index, entries: &[Entry<C>], keeps_suffix: bool, cx: &mut Cx<Raft<C>>) {
    let mut index = prev;
    for (place, entry) in entries.iter().enumerate() {
        index += 1;
        let term = log.term_at(index);
        if index <= log.covered() || term == Some(entry.term) {
            continue;
        }
        let end = prev + entries.len() as Index;
        let kept = match keeps_suffix {
            true => log.from(end + 1, usize::MAX).to_vec(),
            false => Vec::new(),
        };
        if term.is_some() {
            log.truncate_from(index);
            cx.note(Note::Truncated { from: index });
        }
        log.append(&entries[place..]);
        log.append(&kept);
        let last = log.last_index();
        cx.note(Note::Appended { first: index, last });
        return;
    }
}
