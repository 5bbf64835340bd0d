//! `lesson_raft`, as released.

use engine::checks::Watch;
use engine::i18n::Text;
use engine::protocols::client::Client;
use engine::protocols::register::{Command, Key, Register, Reply};
use engine::protocols::variants::Variants;
use engine::sim::{Input, Micros, NodeId};
use kit::entry::{BeginHunt, Entry as EntryEntry, Opening};
use kit::session::{About, Track};
use lesson_raft::{properties, protocol};
use lesson_raft::protocol::{
    AppendEntries, AppendEntriesReply, AppendResult, Change, Disk, Entry, Index, InstallSnapshot, Log, Message, Node,
    Note, PreVote, PreVoteReply, Raft, Read, Reads, RequestVote, RequestVoteReply, Role, Rounds, Server, Snapshot, Term,
    Timer, Variant, figures,
};
use std::sync::Arc;

const _: () = { use lesson_raft::RaftLesson; };
items!([] lesson_raft {
    const ABOUT: &About; const ENTRY: EntryEntry; const HUNTER: BeginHunt; const OPENING: Opening; const SUMMARY: Text;
    const TRACKS: &[Track];
});
items!([] properties { fn properties() -> Vec<Watch<Raft>>; });
const _: () = {
    use lesson_raft::protocol::{
        ATTEMPTS_MAX, Client, Command, Key, QUEUE_MAX, Register, Reply, Session, Value, Waiting,
    };
};
items!([] protocol { const BATCH_MAX: usize; });
fields!([] AppendEntries {
    term: Term, prev_log_index: Index, prev_log_term: Term, entries: Vec<Entry>, leader_commit: Index, round: u64,
});
fields!([] AppendEntriesReply { term: Term, result: AppendResult, round: u64 });
variants!([] AppendResult { Success { match_index: Index }, Conflict { term: Option<Term>, index: Index }, StaleTerm });
fields!([] Change { server: NodeId, joins: bool });
members!([] Change { fn of(Command) -> Option<Change>; fn command(Change) -> Command; });
fields!([] Disk { current_term: Term, voted_for: Option<NodeId>, log: Log, sequence: u64 });
fields!([] Entry { term: Term, client: NodeId, sequence: u64, command: Command });
members!([] Entry { fn no_op(Term, NodeId) -> Entry; fn is_no_op(&Entry) -> bool; });
fields!([] InstallSnapshot { term: Term, snapshot: Arc<Snapshot>, round: u64 });
members!([] Log {
    fn new(Vec<Entry>) -> Log; fn snapshot(&Log) -> Option<&Arc<Snapshot>>; fn covered(&Log) -> Index;
    fn last_index(&Log) -> Index; fn last_term(&Log) -> Term; fn get(&Log, Index) -> Option<&Entry>;
    fn term_at(&Log, Index) -> Option<Term>; fn from(&Log, Index, usize) -> &[Entry]; fn entries(&Log) -> &[Entry];
    fn numbered(&Log) -> _; fn append(&mut Log, &[Entry]); fn truncate_from(&mut Log, Index);
    fn compact(&mut Log, Arc<Snapshot>); fn first_of_term(&Log, Term) -> Index;
    fn last_of_term(&Log, Term) -> Option<Index>; fn no_newer_than(&Log, Index, Term) -> bool;
});
variants!([] Message {
    RequestVote(RequestVote), RequestVoteReply(RequestVoteReply), PreVote(PreVote), PreVoteReply(PreVoteReply),
    AppendEntries(AppendEntries), AppendEntriesReply(AppendEntriesReply),
    ClientRequest { sequence: u64, command: Command }, ClientReply { sequence: u64, reply: Reply },
    Redirect { sequence: u64, leader: Option<NodeId> }, InstallSnapshot(InstallSnapshot),
});
members!([] Message { fn term(&Message) -> Option<Term>; });
variants!([] Node { Server(Server), Client(Client) });
members!([] Node { fn server(&Node) -> Option<&Server>; fn client(&Node) -> Option<&Client>; });
variants!([] Note {
    AskedForPreVotes { next_term: Term }, BecameCandidate { term: Term }, VoteGranted { term: Term, to: NodeId },
    VoteRefusedOldLog { term: Term, to: NodeId }, BecameLeader { term: Term }, SteppedDown { term: Term },
    Appended { first: Index, last: Index }, Truncated { from: Index }, Committed { index: Index },
    Applied { first: Index, last: Index }, DuplicateIgnored { client: NodeId, sequence: u64 },
    ClientRetried { sequence: u64, to: NodeId }, ClientRedirected { sequence: u64, to: NodeId },
    ClientGaveUp { sequence: u64 }, QueueFull, NotAClient, ReadAnswered { client: NodeId, sequence: u64, index: Index },
    ChangeDeferred { server: NodeId }, Compacted { last: Index }, SnapshotInstalled { last: Index },
});
fields!([] PreVote { next_term: Term, last_log_index: Index, last_log_term: Term });
fields!([] PreVoteReply { term: Term, next_term: Term, vote_granted: bool });
fields!([] Raft {
    servers: u16, clients: u16, election_timeout_min: Micros, election_timeout_max: Micros,
    client_retry_timeout: Micros, client_period: Micros, pre_vote: bool, check_quorum: bool, reads: Reads, no_op: bool,
    membership: bool, snapshot_after: u64, variants: Variants<Variant>,
});
members!([] Raft {
    fn members(&Raft, &Log) -> Vec<NodeId>; fn members_at(&Raft, &Log, Index) -> Vec<NodeId>; fn lease(&Raft) -> Micros;
    fn reads_pass_the_log_by(&Raft) -> bool; fn new(u16, u16) -> Raft; fn heartbeat_interval(&Raft) -> Micros;
    fn majority(&Raft) -> usize; fn is_server(&Raft, NodeId) -> bool; fn server_ids(&Raft) -> _;
    fn client_ids(&Raft) -> _;
});
fields!([] Read { client: NodeId, sequence: u64, key: Key, round: u64 });
variants!([] Reads { Log, Index, Lease });
fields!([] RequestVote { term: Term, last_log_index: Index, last_log_term: Term });
fields!([] RequestVoteReply { term: Term, vote_granted: bool });
variants!([] Role { Follower, PreCandidate, Candidate, Leader });
fields!([] Rounds {
    last: u64, answered: Vec<u64>, began: Vec<(u64, u64)>, leased_at: Option<u64>, waiting: Vec<Read>,
});
fields!([] Server {
    role: Role, current_term: Term, voted_for: Option<NodeId>, votes: Vec<NodeId>, leader: Option<NodeId>,
    heard_from_leader: bool, commit_index: Index, last_applied: Index, acked_index: Index, next_index: Vec<Index>,
    match_index: Vec<Index>, answered: Vec<NodeId>, rounds: Box<Rounds>, register: Register,
});
fields!([] Snapshot { last_index: Index, last_term: Term, members: Vec<NodeId>, register: Register });
variants!([] Timer { Election, Silence, Heartbeat, ClientRetry, ClientNext, TermWrite, Quorum });
variants!([] Variant {
    None, VoteNotPersisted, UpToDateSkipped, CommitByCounting, TermVoteApart, StaleAckCounted, RevoteRefused,
    VotesAgain, VoteMoves, LengthIsEnough, LeaderRefuses, MajoritySkipped, TwoCopiesEnough, OwnLogChecked,
    PreviousUnchecked, OldLeaderObeyed, TruncatesAlways, SuffixKept, OrderChecked, PreVoteForAnyLog, PreVoteCounted,
    SilentLeaderCounts, ReadsUnconfirmed, EarlyChange, LogKept, MembersForgotten, CommitsTooFar,
});
members!([] Variant { const ALL: [Variant]; });
items!([] figures {
    const FIGURE_7: (&[Term], [(char, &[Term]); 6]); fn figure_8() -> Vec<(Micros, Input)>;
    fn log_of_terms(&[Term], NodeId) -> Log;
});
