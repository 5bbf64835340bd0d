//! Transactions across banks: two-phase commit with presumed abort, three-phase commit, and sagas.
//!
//! # What it solves
//! A transfer changes accounts at several banks. Either every bank books its part, or no booking remains.
//!
//! # What it assumes
//! Nodes may crash and restart. A disk write is complete or absent, and a confirmed write survives a crash. Two-phase
//! commit and sagas need no clock, and tolerate lost, late and duplicated messages. Three-phase commit assumes much
//! more: see `three_phase`.
//!
//! # How two-phase commit works
//! The coordinator asks each bank to prepare. A bank records its promise, locks its account and votes yes (`bank`).
//! After the last yes, the coordinator records the commit and announces it (`coordinator`). An abort needs no record,
//! because the coordinator presumes that every unknown transaction has aborted.
//!
//! # Why it is safe
//! 1. A commit record exists only after every bank has its promise on disk.
//! 2. That record precedes every commit message.
//! 3. The coordinator says "abort" only if it has no commit record and no longer collects votes. Transaction numbers
//!    are never reused, so that record can never appear.
//! 4. A bank aborts on its own only before its promise. It records that abort before it tells another bank.
//!
//! The protocol blocks if the coordinator is down and all banks are prepared. Both outcomes are then possible.
//!
//! # What ties a reply to its request
//! - An answer repeats the client's request number, and every other message names its transaction. Both numbers are on
//!   disk, so a restart reuses neither.
//! - A copy of a client's latest request gets no answer while it runs, and then its outcome. A finished audit counts
//!   as aborted. A copy of an earlier request is ignored.
//! - The coordinator counts each bank's reply once, and only in a phase that expects its kind. After a restart, it
//!   counts no old votes. Other replies to it report what a bank has done, so their age does not matter.
//! - In three-phase commit, nothing ties a bank's state to one poll. Only the bound on delays keeps it fresh enough.
//! - A late `Prepare` is answered from the bank's log. Without a record, the bank may vote yes in a transaction that
//!   has aborted, and stays locked until it learns that. The log also keeps a saga's messages from booking twice.
//! - A wiped client reuses request numbers, and gets an old answer or none. A wiped coordinator reuses transaction
//!   numbers, and a wiped bank forgets its votes and bookings. So no safety property is claimed after a wipe.
//!
//! # What is decided here
//! - A locked bank votes no instead of waiting, so there are no deadlocks.
//! - The coordinator records each client's latest request number, so that no request runs twice. The same write
//!   reserves the transaction number.
//! - The coordinator refuses a new transaction while four others wait for its banks.
//! - An audit prepares every bank, adds up the balances, and then aborts to release the locks.
//! - A log keeps only the latest record of each transaction.
//!
//! Banks are the nodes `0..banks`. The coordinator follows them, and the clients come last.
//!
//! [paper]: https://doi.org/10.1145/7239.7266

mod bank;
mod client;
mod coordinator;
mod message;
mod old;
mod saga;
mod state;
mod three_phase;

pub use message::{Body, Message, Note, Reason, Reply, Request, Timer};
pub use state::{
    Amounts, BankMemory, Banks, ClientMemory, Disk, Job, Node, OPENING_BALANCE, Phase, Promise, Round, State, Tx,
};

use engine::protocols::Edition;
use engine::protocols::variants::{Variants, together};
use engine::sim::{Cx, Micros, NodeId, Protocol};

/// A rule removed or added, to show why the rules are needed.
#[derive(Copy, Clone, PartialEq, Eq, Debug)]
pub enum Variant {
    /// All rules are kept.
    None,
    /// The coordinator's log does not survive a restart.
    CoordinatorNoLog,
    /// A bank's promise does not survive a restart.
    VoteForgotten,
    /// The coordinator commits when more than half of the banks vote yes.
    MajorityCommits,
    /// A prepared bank aborts after a timeout.
    DoubtAborts,
    /// A bank applies any decision to its prepared transaction.
    UnnumberedDecision,
    /// In three-phase commit, a bank decides from its own state alone.
    TimeoutDecides,
    /// A bank books every copy of a compensation.
    UndoTwice,
    /// A bank does not record the compensation of an unknown step.
    NoTombstone,
    /// A bank that has not voted tells another bank to abort, but does not record that answer.
    HelpUnrecorded,
    /// A bank books the compensation of an unknown step.
    RefundsUnknown,
    /// A bank checks its balance again at the commit. This changes nothing: the account was locked.
    FundsRechecked,
    /// A bank checks the sender of a compensation. This changes nothing: only the coordinator sends them.
    SenderChecked,
}

together!(Variant);

/// The algorithm.
#[derive(Copy, Clone, PartialEq, Eq, Debug)]
pub enum Mode {
    /// Two-phase commit.
    TwoPhase,
    /// Three-phase commit.
    ThreePhase,
    /// A saga that the coordinator directs.
    Saga,
}

/// Banks, their coordinator and its clients.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Transactions {
    /// The algorithm.
    pub mode: Mode,
    /// The number of banks, at most five.
    pub banks: u16,
    /// The number of clients, at most two.
    pub clients: u16,
    /// Whether a bank in doubt also asks the other banks (two-phase commit).
    pub help: bool,
    /// Whether aborts go without a coordinator's record and without acknowledgements.
    pub presumes_abort: bool,
    /// Whether a saga books credits before debits.
    pub credits_first: bool,
    /// The longest expected message delay, δ. Most timeouts are multiples of it.
    pub delay_max: Micros,
    /// The time from a yes vote to the first inquiry (two-phase commit).
    pub doubt: Micros,
    /// The time that the coordinator waits for the result of a step (saga).
    pub step_timeout: Micros,
    /// The rules that are left out or put in.
    pub variants: Variants<Variant>,
    /// Which of the faults in `old` it has. The newest edition has none.
    pub edition: Edition,
}

impl Transactions {
    /// The correct protocol with one client, for messages that take at most 40 ms.
    pub fn new(mode: Mode, banks: u16) -> Self {
        Self {
            mode,
            banks,
            clients: 1,
            help: true,
            presumes_abort: true,
            credits_first: false,
            delay_max: Micros::from_ms(40),
            doubt: Micros::from_ms(300),
            step_timeout: Micros::from_ms(160),
            variants: Variants::NONE,
            edition: Edition::NEWEST,
        }
    }

    /// The coordinator.
    pub fn coordinator(&self) -> NodeId {
        NodeId(self.banks)
    }

    /// A client, counted from zero.
    pub fn client(&self, index: u16) -> NodeId {
        NodeId(self.banks + 1 + index)
    }

    /// How long the coordinator waits for the votes.
    pub(crate) fn vote_timeout(&self) -> Micros {
        self.delays(4)
    }

    /// The time between two copies of an unanswered message.
    pub fn resend(&self) -> Micros {
        self.delays(5)
    }

    fn delays(&self, count: u16) -> Micros {
        Micros(self.delay_max.0 * u64::from(count))
    }

    fn at<'a, 'b, M>(&'a self, memory: &'a mut M, disk: &'a mut Disk, cx: &'a mut Cx<'b, Self>) -> At<'a, 'b, M> {
        At { config: self, memory, disk, cx }
    }
}

/// A node during one handler execution.
struct At<'a, 'b, M> {
    config: &'a Transactions,
    memory: &'a mut M,
    disk: &'a mut Disk,
    cx: &'a mut Cx<'b, Transactions>,
}

type Bank<'a, 'b> = At<'a, 'b, BankMemory>;
type Coordinator<'a, 'b> = At<'a, 'b, Vec<Round>>;
type Client<'a, 'b> = At<'a, 'b, ClientMemory>;

impl<M> At<'_, '_, M> {
    fn has(&self, variant: Variant) -> bool {
        self.config.variants.has(variant)
    }

    fn send(&mut self, to: NodeId, number: u32, body: Body) {
        self.cx.send(to, Message { number, body });
    }

    /// Sends a message to each of these banks, except the sender.
    fn broadcast(&mut self, banks: Banks, tx: Tx, body: Body) {
        for bank in banks.without(self.cx.me()).ids() {
            self.send(bank, tx, body);
        }
    }

    /// Writes a log record. It is durable before this handler's messages leave.
    fn write(&mut self, tx: Tx, state: State) {
        self.disk.log.insert(tx, state);
        self.cx.note(Note::Wrote(tx, state));
    }
}

impl Protocol for Transactions {
    type Node = Node;
    type Disk = Disk;
    type Message = Message;
    type Timer = Timer;
    type Request = Request;
    type Reply = Reply;
    type Note = Note;

    fn node_count(&self) -> u16 {
        self.banks + 1 + self.clients
    }

    fn boot(&self, disk: &mut Disk, cx: &mut Cx<Self>) -> Node {
        if cx.me() < self.coordinator() {
            let mut memory = BankMemory::default();
            self.at(&mut memory, disk, cx).boot_bank();
            Node::Bank(memory)
        } else if cx.me() == self.coordinator() {
            let mut rounds = Vec::new();
            self.at(&mut rounds, disk, cx).boot_coordinator();
            Node::Coordinator(rounds)
        } else {
            Node::Client(ClientMemory::default())
        }
    }

    fn on_message(&self, node: &mut Node, disk: &mut Disk, from: NodeId, message: &Message, cx: &mut Cx<Self>) {
        let Message { number, body } = *message;
        match node {
            Node::Bank(memory) => self.at(memory, disk, cx).receive(from, number, body),
            Node::Coordinator(rounds) => self.at(rounds, disk, cx).receive(from, number, body),
            Node::Client(memory) => self.at(memory, disk, cx).on_answer(number, body),
        }
    }

    fn on_timer(&self, node: &mut Node, disk: &mut Disk, timer: Timer, cx: &mut Cx<Self>) {
        match (node, timer) {
            (Node::Bank(memory), Timer::Doubt) => self.at(memory, disk, cx).on_doubt(),
            (Node::Coordinator(rounds), Timer::Round(tx)) => self.at(rounds, disk, cx).on_timeout(tx),
            (Node::Client(memory), Timer::Retry) => self.at(memory, disk, cx).on_retry(),
            _ => {}
        }
    }

    fn on_request(&self, node: &mut Node, disk: &mut Disk, request: Request, cx: &mut Cx<Self>) {
        match (node, request) {
            (Node::Bank(_), Request::Freeze(frozen)) => disk.frozen = frozen,
            (Node::Client(memory), _) => self.at(memory, disk, cx).on_user_request(request),
            _ => cx.note(Note::Rejected),
        }
    }

    fn select(&self, role: u8, nodes: &[Option<&Node>]) -> Option<NodeId> {
        let id = self.coordinator();
        (role == 0 && nodes.get(id.index())?.is_some()).then_some(id)
    }
}
