//! Raft: a log that every server agrees on, after Ongaro and Ousterhout, "In Search of an
//! Understandable Consensus Algorithm" (2014); section and figure numbers here are that paper's,
//! "thesis" is Ongaro's "Consensus: Bridging Theory and Practice" (2014).
//!
//! # What it solves
//! Servers keep one log of commands in the same order, and apply it to copies of one state
//! machine, so that clients see a single machine, which survives the crash of any minority of the
//! servers. Here the machine is a key-value register (`register`).
//!
//! # What it assumes
//! Messages may be lost, delayed, duplicated and reordered, but not forged. Servers may stop and
//! start again, but what they wrote to disk is still there. *Safety needs no clock*: skew, drift,
//! pauses and slowness never make it wrong. *Progress needs time*: messages must travel to and fro
//! well within an election timeout, and servers must seldom crash (section 5.6).
//!
//! A majority that can talk is not enough for progress ([Howard and Abraham 2020]). A server that is
//! heard but does not hear the leader deposes one leader after another, unless there is pre-vote. A
//! leader that can send but not receive keeps its followers waiting, pre-vote or not: it has to step
//! down when it hears from no majority (thesis section 6.2), which is an option (`check_quorum`).
//!
//! A **wiped disk** breaks the assumption. A server that forgot its vote can vote twice in a term,
//! and one that forgot its log can help elect a leader that lacks a committed entry. A disk that
//! **confirms a write and loses it** does the same harm. A **torn write** is safe, because the server
//! crashes before it answers. This assumes that each entry, each snapshot, and the term with its vote
//! are written whole or not at all.
//!
//! # How it works
//! Time is divided into *terms*. A server that hears from no leader for an election timeout, drawn
//! anew each time so that servers seldom collide, starts a term and asks for votes (section 5.2,
//! `election`). A candidate with a majority leads its term: it alone appends, and makes the logs of
//! the others equal to its own (section 5.3, `replication`). An entry on a majority is *committed*:
//! it is applied, and its client answered.
//!
//! # Why it is safe
//! 1. *Election safety*: a server votes once a term, on disk, and two majorities share a server. So
//!    a term has at most one leader.
//! 2. *Log matching*: a leader creates one entry at an index in its term, and a follower takes an
//!    entry only when the one before it is the same. So two logs that agree on the term of an
//!    index agree on everything up to it.
//! 3. *Leader completeness*: a committed entry is on a majority; a later leader got votes from a
//!    majority; the server in both refuses a candidate whose log is less up to date than its own
//!    (section 5.4.1). So every later leader holds the entry. This argument needs the entry to be
//!    of the term of the leader that counts: one of an older term can be on a majority and still
//!    be overwritten (figure 8), so it is committed only along with a later one (section 5.4.2).
//! 4. *State machine safety* follows: nobody applies what a later leader could overwrite.
//!
//! # What ties a reply to its request
//! A reply counts only if it has the term in which its receiver stands or leads. A server does each at most once in a
//! term, since the term is on disk. So a vote, `Success` and `Conflict` answer a request of this term. `StaleTerm` does
//! not: it refuses a request of an earlier term, and repeats that term's round of heartbeats. A leader ignores it.
//!
//! Within a term, `Success` names its index and a reply its round, so a late one claims no more than was true. A late
//! `Conflict` only makes the leader send entries again. A pre-vote's reply names the term that was asked for, but not
//! the attempt. It binds nobody, so an old one costs at most an election.
//!
//! A client's reply and a redirect name the request's number, which the client counts on disk. A late copy of a request
//! is applied once, and a read that waits keeps its round. A client that loses its disk uses old numbers again, and
//! gets an old answer or none.
//!
//! # What is decided here
//! - Reads go through the log like writes, so they need no lease and no clock; thesis section 6.4 has two quicker ways,
//!   which are options (`reads`). A new leader appends no entry of its own (figure 2 has none): entries of older terms
//!   wait for the next request. That is what figure 8 is about; the no-op of thesis section 6.4, an option too, hides it.
//! - A candidate that a majority has refused waits for its next election timeout. The paper leaves this
//!   case open; in etcd, the candidate becomes a follower at once.
//! - A client numbers its requests, and servers remember the last number and answer of each client
//!   (thesis section 6.3), so a request that was retried is applied once.
//! - *Pre-vote* (thesis section 9.6) is an option: a server asks whether it would win before it
//!   disturbs anyone with a new term.
//! - *Membership changes*, one server at a time (thesis chapter 4), are an option too (`members`).
//! - *Snapshots* (section 7) are an option as well (`snapshots`).
//!
//! Servers are the nodes `0..servers`, clients those after them.
//!
//! [paper]: https://raft.github.io/raft.pdf
//! [figure 2]: https://raft.github.io/raft.pdf#page=4
//! [thesis]: https://web.stanford.edu/~ouster/cgi-bin/papers/OngaroPhD.pdf
//! [Howard and Abraham 2020]: https://decentralizedthoughts.github.io/2020-12-12-raft-liveness-full-omission/

#[allow(missing_docs)]
pub mod addressed;
mod election;
pub mod figures;
mod log;
mod members;
mod message;
mod old;
mod reads;
mod replication;
mod snapshots;
mod state;
#[cfg(test)]
mod tests;

pub use log::{Content, Entry, Index, Log, Snapshot, Term};
pub use members::Change;
pub use message::{
    AppendEntries, AppendEntriesReply, AppendResult, InstallSnapshot, Message, Note, PreVote, PreVoteReply,
    RequestVote, RequestVoteReply, Timer,
};
pub use reads::{Read, Reads, Rounds};
pub use replication::BATCH_MAX;
pub use state::{Disk, Node, Role, Server};

pub use engine::protocols::client::{ATTEMPTS_MAX, Client, QUEUE_MAX, Waiting};
pub use engine::protocols::register::{Command, Key, Register, Reply, Session, Value};

use core::marker::PhantomData;
use engine::protocols::Edition;
use engine::protocols::client::{ClientNote, ClientTimer, Serves};
use engine::protocols::variants::{Variants, together};
use engine::sim::{Cx, Micros, NodeId, Protocol};
use serde::{Deserialize, Serialize};

/// A Raft rule removed or added, to show why the rules are needed.
#[derive(Copy, Clone, PartialEq, Eq, Hash, Debug, Default, Serialize, Deserialize)]
pub enum Variant {
    /// Raft as in the paper.
    #[default]
    None,
    /// A server keeps its vote in memory only: after a restart it may vote again in the same term.
    VoteNotPersisted,
    /// A server votes for any candidate, however old its log (against section 5.4.1).
    UpToDateSkipped,
    /// A leader commits any entry stored on a majority, regardless of its term (contrary to
    /// section 5.4.2).
    CommitByCounting,
    /// A server persists its vote before replying, but its term only in a later handler (contrary
    /// to figure 2: both are on disk before an RPC is answered). A crash in between leaves the old
    /// term with a vote from the new one: the server votes again in the new term, and until then
    /// obeys the old term's leader. The opposite order, with the vote written late, would just be a
    /// temporary [`Self::VoteNotPersisted`]. This order is also the likelier mistake: a vote is a
    /// promise, so implementers wait for its write, whereas a term seems recoverable from the next
    /// message.
    TermVoteApart,
    /// A follower acknowledges the highest index it has ever acknowledged, and the leader takes
    /// that at face value (contrary to section 5.3: an acknowledgement refers to the requesting
    /// leader's log). So an acknowledgement outlives its entries when another leader overwrites
    /// them. A leader that accepts replies from older terms would rarely show the same bug: it
    /// would have to be deposed, have its log overwritten and be re-elected while one reply is in
    /// flight.
    StaleAckCounted,
    /// A server that has voted refuses every candidate in that term, even the one it voted for
    /// (contrary to figure 2: "votedFor is null or candidateId"). Safety is preserved, but votes
    /// are lost: if the first reply does not arrive, the second is a refusal. Elections take longer
    /// but do not fail for ever, since each term is a new attempt and some first reply eventually
    /// arrives.
    RevoteRefused,
    /// A server votes for any candidate that asks, even if it has already voted in this term
    /// (contrary to section 5.2).
    VotesAgain,
    /// A server that has voted votes again for a candidate whose log is newer than its own.
    VoteMoves,
    /// A log that is at least as long is enough for a vote, regardless of its last entry's term
    /// (contrary to section 5.4.1).
    LengthIsEnough,
    /// A leader refuses its vote. This changes nothing: it has voted for itself.
    LeaderRefuses,
    /// A leader commits an entry as soon as it has appended it (against section 5.3).
    MajoritySkipped,
    /// A leader commits an entry that two servers store, itself included, however many there are
    /// (against section 5.3).
    TwoCopiesEnough,
    /// A leader commits only entries in its own log. This changes nothing: it never counts beyond
    /// them.
    OwnLogChecked,
    /// A follower takes entries without looking at the entry before them (against section 5.3).
    PreviousUnchecked,
    /// A follower obeys a leader whose term is over (against section 5.1).
    OldLeaderObeyed,
    /// A follower deletes everything after the entry preceding the new ones, even entries that do
    /// not conflict (contrary to figure 2, step 3 of AppendEntries): an old message then removes
    /// entries that the follower has acknowledged.
    TruncatesAlways,
    /// A follower replaces an entry that conflicts, but keeps those that follow it (against figure 2,
    /// step 3 of AppendEntries).
    SuffixKept,
    /// A follower takes only entries whose terms never fall. This changes nothing: no log has others.
    OrderChecked,
    /// A server grants a pre-vote to any candidate, however outdated its log (contrary to thesis
    /// section 9.6).
    PreVoteForAnyLog,
    /// A candidate counts a late pre-vote reply as a vote (contrary to thesis section 9.6: such a
    /// reply is not binding).
    PreVoteCounted,
    /// A server refuses pre-votes for as long as it remembers a leader, also one that fell silent, and even to that
    /// leader (against thesis section 9.6: only while a leader is heard). Elections come later, but they come: its
    /// own timer makes it forget.
    SilentLeaderCounts,
    /// A leader serves reads from its own state without confirming that it is still the leader
    /// (contrary to thesis section 6.4).
    ReadsUnconfirmed,
    /// A leader lets servers join and leave before it has committed an entry of its own term (as in thesis section 4.1, and
    /// against its author's correction of 2015: see `members`). So it needs a no-op only to commit an earlier change.
    EarlyChange,
    /// A follower keeps the entries that follow a snapshot also when its log contradicts the snapshot (against figure 13,
    /// step 7).
    LogKept,
    /// A snapshot omits the cluster membership (contrary to section 7), which then reverts to the
    /// initial members.
    MembersForgotten,
    /// A follower commits up to the end of its own log, not only up to the last new entry (against figure 2, step 5 of
    /// AppendEntries). The mistake stays hidden while every message carries the rest of the log. So this leader
    /// retries without entries after a refusal, which section 5.3 allows.
    CommitsTooFar,
    /// A leader takes the refusal of an earlier term's heartbeat for an answer to its present round.
    OldRoundCounted,
}

together!(Variant);

/// Raft with its configuration. Its log holds commands of the type `C`.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Raft<C = Command> {
    /// How many servers; odd, since an even one more tolerates no fault more.
    pub servers: u16,
    /// How many clients.
    pub clients: u16,
    /// The shortest election timeout.
    pub election_timeout_min: Micros,
    /// The longest election timeout.
    pub election_timeout_max: Micros,
    /// How long a client waits for an answer before it tries the next server.
    pub client_retry_timeout: Micros,
    /// The interval between each client's automatic requests; zero for on demand only.
    pub client_period: Micros,
    /// Whether servers ask before they start a term (thesis section 9.6).
    pub pre_vote: bool,
    /// Whether a leader steps down when it has not heard from a majority for the minimum election
    /// timeout (thesis section 6.2). Without this, a leader that can send but not receive stalls
    /// its cluster.
    pub check_quorum: bool,
    /// How reads are answered.
    pub reads: Reads,
    /// Whether a new leader appends an entry that asks for nothing, so that older ones can be committed (thesis section
    /// 6.4).
    pub no_op: bool,
    /// Whether servers can join and leave (thesis chapter 4). The last one does not belong at first.
    pub membership: bool,
    /// After how many applied entries a server takes a snapshot (section 7); zero for never.
    pub snapshot_after: u64,
    /// The rules that are left out or put in.
    pub variants: Variants<Variant>,
    /// Which of the faults in `old` it has. The newest edition has none.
    pub edition: Edition,
    /// Only names the type of the commands.
    pub content: PhantomData<C>,
}

impl<C: Content> Raft<C> {
    /// Raft with the paper's election timeouts (150 to 300 ms, section 5.2), without pre-vote, and
    /// with clients that send no automatic requests.
    pub fn new(servers: u16, clients: u16) -> Self {
        Self {
            servers,
            clients,
            election_timeout_min: Micros::from_ms(150),
            election_timeout_max: Micros::from_ms(300),
            client_retry_timeout: Micros::from_ms(500),
            client_period: Micros::ZERO,
            pre_vote: false,
            check_quorum: false,
            reads: Reads::Log,
            no_op: false,
            membership: false,
            snapshot_after: 0,
            variants: Variants::NONE,
            edition: Edition::NEWEST,
            content: PhantomData,
        }
    }

    /// How often a leader sends heartbeats: twice per minimum election timeout, so that one lost
    /// heartbeat does not depose it.
    pub fn heartbeat_interval(&self) -> Micros {
        Micros(self.election_timeout_min.0 / 2)
    }

    /// How many servers are a majority.
    pub fn majority(&self) -> usize {
        usize::from(self.servers / 2) + 1
    }

    /// True for servers, false for clients.
    pub fn is_server(&self, id: NodeId) -> bool {
        id.0 < self.servers
    }

    /// Every server.
    pub fn server_ids(&self) -> impl Iterator<Item = NodeId> + use<C> {
        (0..self.servers).map(NodeId)
    }

    /// Every client.
    pub fn client_ids(&self) -> impl Iterator<Item = NodeId> + use<C> {
        (self.servers..self.servers.saturating_add(self.clients)).map(NodeId)
    }

    /// Every server but `me`.
    fn peers(&self, me: NodeId) -> impl Iterator<Item = NodeId> + use<C> {
        self.server_ids().filter(move |&id| id != me)
    }
}

impl<C: Content> Protocol for Raft<C> {
    type Node = Node;
    type Disk = Disk<C>;
    type Message = Message<C>;
    type Timer = Timer;
    type Request = Command;
    type Reply = Reply;
    type Note = Note;

    fn node_count(&self) -> u16 {
        self.servers.saturating_add(self.clients)
    }

    fn boot(&self, disk: &mut Disk<C>, cx: &mut Cx<Self>) -> Node {
        if self.is_server(cx.me()) {
            Node::Server(self.boot_server(disk, cx))
        } else {
            Node::Client(Client::boot(self, cx))
        }
    }

    fn on_message(&self, node: &mut Node, disk: &mut Disk<C>, from: NodeId, message: &Message<C>, cx: &mut Cx<Self>) {
        match node {
            Node::Server(server) => self.on_server_message(server, disk, from, message, cx),
            Node::Client(client) => self.on_client_message(client, disk, from, message, cx),
        }
    }

    fn on_timer(&self, node: &mut Node, disk: &mut Disk<C>, timer: Timer, cx: &mut Cx<Self>) {
        match (node, timer) {
            (Node::Server(server), Timer::Election) => self.on_election_timeout(server, disk, cx),
            (Node::Server(server), Timer::Silence) => server.heard_from_leader = false,
            (Node::Server(server), Timer::Quorum) => self.on_quorum_timer(server, disk, cx),
            (Node::Server(server), Timer::Heartbeat) => self.on_heartbeat(server, disk, cx),
            (Node::Server(server), Timer::TermWrite) => disk.current_term = server.current_term,
            (Node::Client(client), Timer::ClientRetry) => {
                client.on_retry(self, &mut disk.sequence, cx);
            }
            (Node::Client(client), Timer::ClientNext) => {
                client.on_next(self, &mut disk.sequence, cx);
            }
            // No other timer is ever armed at that kind of node.
            (Node::Server(_), Timer::ClientRetry | Timer::ClientNext)
            | (
                Node::Client(_),
                Timer::Election | Timer::Silence | Timer::Heartbeat | Timer::Quorum | Timer::TermWrite,
            ) => {}
        }
    }

    fn on_request(&self, node: &mut Node, disk: &mut Disk<C>, request: Command, cx: &mut Cx<Self>) {
        match node {
            Node::Client(client) => {
                client.on_user_request(self, &mut disk.sequence, request, cx);
            }
            Node::Server(_) => cx.note(Note::NotAClient),
        }
    }

    /// Checksums make each log record either complete or absent: half of the appended entries
    /// survive.
    fn torn(&self, before: &Disk<C>, after: &Disk<C>) -> Disk<C> {
        let mut torn = after.clone();
        let appended = after.log.last_index().saturating_sub(before.log.last_index());
        torn.log.truncate_from(after.log.last_index() + 1 - appended.div_ceil(2));
        torn
    }

    /// Role 0 is the leader: of the servers that believe they lead, the one with the highest term.
    fn select(&self, role: u8, nodes: &[Option<&Node>]) -> Option<NodeId> {
        if role != 0 {
            return None;
        }
        let leaders = nodes.iter().enumerate().filter_map(|(index, node)| {
            let server = node.as_ref()?.server()?;
            let id = NodeId(u16::try_from(index).ok()?);
            (server.role == Role::Leader).then_some((server.current_term, id))
        });
        leaders.max().map(|(_, id)| id)
    }
}

impl<C: Content> Serves for Raft<C> {
    fn to_ask(&self) -> Vec<NodeId> {
        self.server_ids().collect()
    }

    fn first_client(&self) -> NodeId {
        NodeId(self.servers)
    }

    fn clients(&self) -> u16 {
        self.clients
    }

    fn retry_timeout(&self) -> Micros {
        self.client_retry_timeout
    }

    fn period(&self) -> Micros {
        self.client_period
    }

    /// A client knows only the servers of its cluster (section 8).
    fn addressed(&self, request: Command) -> (Option<NodeId>, Command) {
        match addressed::parts(request) {
            Some((server, command)) => (self.is_server(server).then_some(server), command),
            None => (None, request),
        }
    }

    fn ask(sequence: u64, command: Command) -> Message<C> {
        Message::ClientRequest { sequence, command }
    }

    fn timer(timer: ClientTimer) -> Timer {
        match timer {
            ClientTimer::Retry => Timer::ClientRetry,
            ClientTimer::Next => Timer::ClientNext,
        }
    }

    fn note(note: ClientNote) -> Note {
        match note {
            ClientNote::Retried(sequence, to) => Note::ClientRetried { sequence, to },
            ClientNote::Redirected(sequence, to) => Note::ClientRedirected { sequence, to },
            ClientNote::GaveUp(sequence) => Note::ClientGaveUp { sequence },
            ClientNote::QueueFull => Note::QueueFull,
        }
    }

    fn request(command: Command) -> Command {
        command
    }

    fn reply(reply: Reply) -> Reply {
        reply
    }
}

impl<C: Content> Raft<C> {
    fn on_client_message(
        &self,
        client: &mut Client,
        disk: &mut Disk<C>,
        from: NodeId,
        message: &Message<C>,
        cx: &mut Cx<Self>,
    ) {
        match message {
            Message::ClientReply { sequence, reply } => {
                client.on_reply(self, &mut disk.sequence, from, (*sequence, *reply), cx);
            }
            Message::Redirect { sequence, leader } => {
                client.on_redirect(self, *sequence, *leader, cx);
            }
            // Only servers speak the other messages.
            _ => {}
        }
    }

    /// A server starts as a follower (section 5.2), with the state on its disk.
    fn boot_server(&self, disk: &Disk<C>, cx: &mut Cx<Self>) -> Server {
        self.arm_election_timer(cx);
        let mut server = Server::new(disk);
        if self.reads == Reads::Lease {
            // It may have heard a leader just before it crashed.
            self.hears_a_leader(&mut server, cx);
        }
        server
    }

    /// Applies the rules for all servers, then handles the message (figure 2).
    fn on_server_message(
        &self,
        server: &mut Server,
        disk: &mut Disk<C>,
        from: NodeId,
        message: &Message<C>,
        cx: &mut Cx<Self>,
    ) {
        // A server that is hearing from a leader grants no votes, and does not even adopt the term
        // (thesis section 4.2.3).
        let is_bound = self.reads == Reads::Lease && server.heard_from_leader;
        if is_bound && matches!(message, Message::RequestVote(_)) {
            return;
        }
        // Figure 2, rules for all servers: a higher term in any request or response makes us its
        // follower.
        if let Some(term) = message.term() {
            self.observe_term(server, disk, term, cx);
        }
        match message {
            Message::RequestVote(ask) => self.on_request_vote(server, disk, from, ask, cx),
            Message::RequestVoteReply(reply) => {
                self.on_request_vote_reply(server, disk, from, reply, cx);
            }
            Message::PreVote(ask) => self.on_pre_vote(server, disk, from, ask, cx),
            Message::PreVoteReply(reply) => self.on_pre_vote_reply(server, disk, from, reply, cx),
            Message::AppendEntries(append) => {
                self.on_append_entries(server, disk, from, append, cx);
            }
            Message::AppendEntriesReply(reply) => {
                self.on_append_entries_reply(server, disk, from, reply, cx);
            }
            Message::InstallSnapshot(install) => {
                self.on_install_snapshot(server, disk, from, install, cx);
            }
            Message::ClientRequest { sequence, command } => {
                self.on_client_request(server, disk, (from, *sequence), *command, cx);
            }
            // Only clients are answered.
            Message::ClientReply { .. } | Message::Redirect { .. } => {}
        }
    }
}
