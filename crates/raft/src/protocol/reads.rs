//! Reads that do not go through the log (thesis section 6.4): the leader makes sure that it still leads, and answers
//! from its own state.
//!
//! It numbers its heartbeat rounds, and each reply names its round. If a majority has answered a
//! round that began after a read arrived, no other leader had been elected when the read arrived.
//! The log may still hold entries from older terms that are committed without the leader's
//! knowledge, so it must first have committed an entry of its own term.
//!
//! A *lease* (thesis section 6.4.1) keeps a round valid for a while. Servers that received the
//! round grant no votes until the minimum election timeout has passed (thesis section 4.2.3), even
//! after a restart. This is the only place where safety depends on clocks: none may run 1.25 times
//! as fast as another.

use super::{Content, Disk, Index, Key, Message, Note, Raft, Reply, Server, Variant, old};
use engine::sim::{Cx, Micros, NodeId, sort_few};

/// How a leader answers reads.
#[derive(Copy, Clone, PartialEq, Eq, Hash, Debug, Default)]
pub enum Reads {
    /// As entries of the log, like writes.
    #[default]
    Log,
    /// From its own state, when a majority has confirmed that it leads.
    Index,
    /// From its own state, while a lease lasts; else as with [`Self::Index`].
    Lease,
}

/// A read that waits until the leader may answer it.
#[derive(Copy, Clone, PartialEq, Eq, Hash, Debug)]
#[allow(missing_docs)]
pub struct Read {
    pub client: NodeId,
    /// The client's number for the request.
    pub sequence: u64,
    /// The key to read.
    pub key: Key,
    /// The round of heartbeats that a majority has to answer.
    pub round: u64,
}

/// A leader's record of its heartbeat rounds. [`Reads::Log`] does not need it.
#[derive(Clone, PartialEq, Eq, Hash, Debug, Default)]
pub struct Rounds {
    /// The last round that it began.
    pub last: u64,
    /// For each server, the last round that it answered.
    pub answered: Vec<u64>,
    /// The rounds that can extend the lease: their numbers, and when they began on the leader's own clock.
    pub began: Vec<(u64, u64)>,
    /// When the round began that the lease counts from.
    pub leased_at: Option<u64>,
    /// The reads that wait.
    pub waiting: Vec<Read>,
}

impl<C: Content> Raft<C> {
    /// How long a lease lasts: four fifths of the time for which servers refuse to vote for others,
    /// to allow for clock drift.
    pub fn lease(&self) -> Micros {
        Micros(self.election_timeout_min.0 / 5 * 4)
    }

    /// Whether a new leader appends an entry of its own at once (thesis section 6.4). Reads that do not go through the
    /// log need one, and so do changes of members: else they might wait for the next write.
    pub(super) fn appends_no_op(&self, server: &Server, disk: &Disk<C>) -> bool {
        self.no_op || self.reads != Reads::Log || self.begins_with_no_op(server, &disk.log)
    }

    /// Whether some reads are answered without the log.
    pub fn reads_pass_the_log_by(&self) -> bool {
        self.reads != Reads::Log || self.variants.has(Variant::ReadsUnconfirmed)
    }

    /// A new leader has received no replies yet.
    pub(super) fn first_round(&self, me: NodeId) -> Rounds {
        let mut rounds = Rounds::default();
        if self.reads != Reads::Log {
            rounds.answered = vec![0; usize::from(self.servers)];
            // It agrees with itself.
            rounds.answered[me.index()] = u64::MAX;
        }
        rounds
    }

    /// Heartbeats are about to leave.
    pub(super) fn begin_round(&self, server: &mut Server, cx: &Cx<Self>) {
        if self.reads == Reads::Log {
            return;
        }
        let rounds = &mut server.rounds;
        rounds.last += 1;
        if self.reads == Reads::Lease {
            let now = cx.monotonic_us();
            rounds.began.retain(|(_, at)| at + self.lease().0 > now);
            rounds.began.push((rounds.last, now));
        }
    }

    /// A follower answered a round, and with it all earlier ones.
    pub(super) fn on_round_answered(&self, server: &mut Server, disk: &Disk<C>, from: NodeId, round: u64) {
        let Some(known) = server.rounds.answered.get_mut(from.index()) else {
            return;
        };
        *known = round.max(*known);
        let confirmed = self.confirmed(server, disk);
        let rounds = &mut server.rounds;
        let counts = rounds.began.iter().filter(|(round, _)| *round <= confirmed);
        let leased_at = counts.map(|(_, at)| *at).max();
        rounds.leased_at = leased_at.max(rounds.leased_at);
        rounds.began.retain(|(round, _)| *round > confirmed);
    }

    /// The last round that a majority has answered.
    fn confirmed(&self, server: &Server, disk: &Disk<C>) -> u64 {
        let members = self.members(&disk.log);
        let answered = |id: &NodeId| server.rounds.answered.get(id.index()).copied();
        let mut answered: Vec<u64> = members.iter().filter_map(answered).collect();
        sort_few(&mut answered);
        let place = answered.len().checked_sub(members.len() / 2 + 1);
        place.map_or(0, |place| answered[place])
    }

    /// Whether it knows everything that was committed before its term (thesis section 6.4, step 1).
    pub(super) fn knows_what_is_committed(server: &Server, disk: &Disk<C>) -> bool {
        disk.log.term_at(server.commit_index) == Some(server.current_term)
    }

    /// A client reads from a leader (thesis section 6.4).
    pub(super) fn on_read(
        &self,
        server: &mut Server,
        disk: &mut Disk<C>,
        (client, sequence): (NodeId, u64),
        key: Key,
        cx: &mut Cx<Self>,
    ) {
        let mut read = Read { client, sequence, key, round: 0 };
        let leased_at = server.rounds.leased_at;
        let is_leased = leased_at.is_some_and(|at| cx.monotonic_us() < at + self.lease().0);
        if self.variants.has(Variant::ReadsUnconfirmed) || is_leased && Self::knows_what_is_committed(server, disk) {
            answer(server, read, cx);
            return;
        }
        // A repeat must not wait for a new round: the next repeat might always come before that is answered.
        let is_repeat = server.rounds.waiting.iter().any(|other| other.client == client && other.sequence >= sequence);
        if is_repeat && !self.edition.has(old::REPEATED_READ_WAITS) {
            return;
        }
        // The client may have given up on an earlier read.
        server.rounds.waiting.retain(|other| other.client != client);
        read.round = server.rounds.last + 1;
        server.rounds.waiting.push(read);
        self.on_heartbeat(server, disk, cx);
    }

    /// Answers the reads that waited for no more than is known now (thesis section 6.4, steps 3 and 4). The state machine is
    /// always as far as the commit index.
    pub(super) fn answer_reads(&self, server: &mut Server, disk: &Disk<C>, cx: &mut Cx<Self>) {
        if server.rounds.waiting.is_empty() || !Self::knows_what_is_committed(server, disk) {
            return;
        }
        let confirmed = self.confirmed(server, disk);
        for read in core::mem::take(&mut server.rounds.waiting) {
            if read.round <= confirmed {
                answer(server, read, cx);
            } else {
                server.rounds.waiting.push(read);
            }
        }
    }
}

fn answer<C: Content>(server: &Server, read: Read, cx: &mut Cx<Raft<C>>) {
    let Read { client, sequence, .. } = read;
    let reply = Reply::Value(server.register.values.get(&read.key).copied());
    let index: Index = server.last_applied;
    cx.note(Note::ReadAnswered { client, sequence, index });
    cx.send(client, Message::ClientReply { sequence, reply });
}
