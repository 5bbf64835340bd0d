//! `lesson_paxos`, as released.

use engine::checks::Watch;
use engine::i18n::Text;
use engine::protocols::client::Client;
use engine::protocols::register::{Command, Register, Reply, Value};
use engine::protocols::variants::Variants;
use engine::sim::{Micros, NodeId};
use kit::entry::{BeginHunt, Entry, Opening};
use kit::session::{About, Track};
use lesson_paxos::{properties, protocol};
use lesson_paxos::protocol::{
    Answer, Ballot, Decree, Disk, Instance, Learning, Machine, Message, Mode, Node, Note, Open, Paxos, Phase, Proposer,
    Quorums, Request, Roles, Timer, Variant, Vote,
};
use litemap::LiteMap;

const _: () = { use lesson_paxos::PaxosLesson; };
items!([] lesson_paxos {
    const ABOUT: &About; const ENTRY: Entry; const HUNTER: BeginHunt; const OPENING: Opening; const SUMMARY: Text;
    const TRACKS: &[Track];
});
items!([] properties { fn properties(Mode) -> Vec<Watch<Paxos>>; });
const _: () = {
    use lesson_paxos::protocol::{
        ATTEMPTS_MAX, Client, Command, Key, QUEUE_MAX, Register, Reply, Session, Value, Waiting,
    };
};
items!([] protocol { const ASKED_MAX: usize; const BATCH_MAX: usize; });
variants!([] Answer { Chosen(Value), Register(Reply) });
fields!([] Ballot { number: u64, proposer: u16 });
variants!([] Decree { NoOp, Value(Value), Command { client: NodeId, sequence: u64, command: Command } });
fields!([] Disk {
    promised: Ballot, votes: LiteMap<Instance, Vote>, tried: u64, ledger: LiteMap<Instance, Decree>, sequence: u64,
});
members!([] Disk { fn first_unknown(&Disk) -> Instance; });
variants!([] Learning { Every, Distinguished });
fields!([] Machine {
    roles: Roles, promised: Ballot, proposer: Proposer, heard: Ballot, leader: Option<NodeId>,
    tally: LiteMap<Instance, Vec<(NodeId, Vote)>>, register: Register, applied: Instance,
});
variants!([] Message {
    Prepare { ballot: Ballot, from: Instance }, Promise { ballot: Ballot, votes: Vec<(Instance, Vote)> },
    Accept { ballot: Ballot, instance: Instance, decree: Decree }, Accepted { instance: Instance, vote: Vote },
    Reject { ballot: Ballot, promised: Ballot }, Chosen { decrees: Vec<(Instance, Decree)> }, Learn { from: Instance },
    Heartbeat { ballot: Ballot, through: Instance }, ClientRequest { sequence: u64, command: Command },
    ClientReply { sequence: u64, reply: Reply }, Redirect { sequence: u64, leader: Option<NodeId> },
});
members!([] Message { fn ballot(&Message) -> Option<Ballot>; });
variants!([] Mode { Single, Multi });
variants!([] Node { Machine(Box<Machine>), Client(Client) });
members!([] Node { fn machine(&Node) -> Option<&Machine>; fn client(&Node) -> Option<&Client>; });
variants!([] Note {
    Prepared { ballot: Ballot }, Promised { ballot: Ballot }, Refused { ballot: Ballot, promised: Ballot },
    Preempted { ballot: Ballot, by: Ballot }, TimedOut { ballot: Ballot }, BecameLeader { ballot: Ballot },
    Proposed { instance: Instance, ballot: Ballot, decree: Decree, reported: bool },
    Accepted { instance: Instance, vote: Vote }, Learned { instance: Instance, decree: Decree },
    DuplicateIgnored { client: NodeId, sequence: u64 }, ClientRetried { sequence: u64, to: NodeId },
    ClientRedirected { sequence: u64, to: NodeId }, ClientGaveUp { sequence: u64 }, QueueFull, NotForMe,
});
fields!([] Open { decree: Decree, waited: bool });
fields!([] Paxos {
    mode: Mode, machines: Vec<Roles>, clients: u16, quorums: Quorums, learning: Learning, ballot_timeout: Micros,
    backoff: Micros, election_timeout_min: Micros, election_timeout_max: Micros, client_retry_timeout: Micros,
    client_period: Micros, variants: Variants<Variant>,
});
members!([] Paxos {
    fn single(u16, u16, u16) -> Paxos; fn multi(u16, u16) -> Paxos; fn heartbeat_interval(&Paxos) -> Micros;
    fn machine_count(&Paxos) -> u16; fn is_machine(&Paxos, NodeId) -> bool; fn roles(&Paxos, NodeId) -> Roles;
    fn machine_ids(&Paxos) -> _; fn proposers(&Paxos) -> _; fn acceptors(&Paxos) -> _; fn learners(&Paxos) -> _;
    fn client_ids(&Paxos) -> _; fn phase_2_quorum(&Paxos) -> u16;
});
variants!([] Phase { Idle, One, Two, Backoff });
fields!([] Proposer {
    phase: Phase, ballot: Ballot, from: Instance, value: Option<Value>, asked: Vec<u64>, promises: Vec<NodeId>,
    reported: LiteMap<Instance, Vote>, reports: Vec<(Instance, Decree)>, open: LiteMap<Instance, Open>, next: Instance,
    abandoned: u32,
});
fields!([] Quorums { phase_1: u16, phase_2: u16 });
members!([] Quorums { fn majority(u16) -> Quorums; fn meet(Quorums, u16) -> bool; });
variants!([] Request { Propose(Value), Ask(Command) });
fields!([] Roles { proposer: bool, acceptor: bool, learner: bool });
members!([] Roles { const ALL: Roles; });
variants!([] Timer { Ballot, Backoff, Election, Heartbeat, Learn, ClientRetry, ClientNext });
variants!([] Variant {
    None, PromiseForgotten, VotesIgnored, QuorumsApart, SameBallot, LowerBallotObeyed, VotesUnreported, FirstVoteKept,
    SecondValueRefused, OnePromiseEnough, FirstReportWins, MostReportsWin, StalePromiseCounts, HigherVotesIgnored,
    AcceptPromisesNothing, BallotReused,
});
members!([] Variant { const ALL: [Variant]; });
fields!([] Vote { ballot: Ballot, decree: Decree });
