//! One database with three isolation levels. The sections that comments cite are of [PostgreSQL's manual][section].
//!
//! # What it solves
//! Transactions of several clients overlap. The level says how much each may notice of the others.
//!
//! # What it assumes
//! Messages may be lost, duplicated, delayed and reordered. Any node may crash or pause, but disks keep their writes.
//! A commit reaches the disk in one step. Clocks decide only when to repeat a statement or give up on a client.
//!
//! # How it works
//! A write locks its key until the transaction ends, and becomes a new *version* at the commit. *Read committed* reads the
//! newest version. *Snapshot* reads the versions from the transaction's start, and refuses to replace a later one.
//! *Serializable* also locks what it reads.
//!
//! # Why it is safe
//! Others read only versions, so never an uncommitted write. A snapshot's versions were all current at one moment. At that
//! level a writer finds no later version when it gets its lock, and none can appear while it holds that, so it replaces
//! what it read. At serializable, nothing that a transaction has read changes before its commit, so the order of the
//! commits explains every read. A transaction that loses its locks also loses its writes, and can no longer commit.
//!
//! # What ties a reply to its request
//! `Done` repeats the numbers of the transaction and of the statement, and a client takes only the one for its open
//! statement. It counts its transactions on disk, and begins a new one after a restart, so no earlier answer fits.
//!
//! The database runs each statement at most once. It repeats its last answer to a copy of that statement, and ignores
//! older ones. A restart erases that answer, but each client's last begun and last committed transaction are on disk.
//! So a late copy cannot begin a transaction again, and a repeated commit is answered `Ok` only if it took effect.
//!
//! Nothing protects against a lost disk. A client can then take an old answer for a new one, and a database can run
//! late copies again.
//!
//! # What is decided here
//! - Serializable is strict two-phase locking. PostgreSQL's own does not block readers, and aborts on dangerous dependencies.
//! - There are no range queries, and so no phantoms. Old versions are never removed.
//! - A deadlock is found at once, and the statement that closes the cycle fails. Only holders of locks block, never waiters.
//! - There are no connections. A client numbers its transactions and statements, so it can repeat even a commit.
//!   One that loses its disk uses old numbers again, and the database ignores it or takes its statements for repeats.
//! - There is no `BEGIN`. If a script sends single statements, a program or the client's restart between them aborts
//!   their transaction, and no reply says so. The next statement begins a new one, whose commit succeeds.
//!
//! [section]: https://www.postgresql.org/docs/15/mvcc.html

mod client;
mod database;
mod locks;
mod message;
mod state;

pub use message::{Answer, Call, Key, Message, Note, Request, Statement, Timer};
pub use state::{Client, Database, Disk, Lock, Node, Transaction, Version};

use engine::protocols::variants::Variants;
use engine::sim::{Cx, Micros, NodeId, Protocol};

/// The database. The clients follow it.
pub const DB: NodeId = NodeId(0);

#[derive(Copy, Clone, PartialEq, Eq, PartialOrd, Ord, Debug)]
pub enum Level {
    ReadCommitted,
    Snapshot,
    Serializable,
}

/// A rule that is left out, or one that is put in.
#[derive(Copy, Clone, PartialEq, Eq, Debug)]
pub enum Variant {
    None,
    /// A read sees the uncommitted writes of others.
    DirtyRead,
    /// A snapshot's write may replace a later version.
    NoConflictCheck,
    /// A shared lock ends with its statement.
    EarlyUnlock,
    /// Nobody looks for cycles of waits.
    NoDetection,
    /// An idle transaction loses its locks, but stays open.
    UnlockOnly,
    /// A deadlock aborts the cycle's oldest waiter instead of its newest. This is harmless.
    FirstWaiter,
}

engine::together!(Variant);

/// The algorithm, with its settings.
#[derive(Clone, Debug)]
pub struct Isolation {
    pub level: Level,
    pub clients: u16,
    /// How long a transaction may send nothing new, if there is a limit.
    pub idle_limit: Option<Micros>,
    pub resend_after: Micros,
    /// A failed program waits 4 to 12 times this before it starts again.
    pub latency: Micros,
    pub variants: Variants<Variant>,
}

impl Isolation {
    pub fn client_ids(&self) -> impl Iterator<Item = NodeId> + use<> {
        (1..=self.clients).map(NodeId)
    }
}

impl Protocol for Isolation {
    type Node = Node;
    type Disk = Disk;
    type Message = Message;
    type Timer = Timer;
    type Request = Request;
    type Reply = Answer;
    type Note = Note;

    fn node_count(&self) -> u16 {
        self.clients + 1
    }

    /// Open transactions are only in memory, so the database's crash aborts them all.
    fn boot(&self, _: &mut Disk, cx: &mut Cx<Self>) -> Node {
        if cx.me() == DB { Node::Database(Database::default()) } else { Node::Client(Client::default()) }
    }

    fn on_message(&self, node: &mut Node, disk: &mut Disk, from: NodeId, message: &Message, cx: &mut Cx<Self>) {
        match (node, *message) {
            (Node::Database(database), Message::Do(call, statement)) => {
                self.on_do(database, disk, from, call, statement, cx)
            }
            (Node::Client(client), Message::Done(call, answer)) => self.on_done(client, disk, call, answer, cx),
            _ => {}
        }
    }

    fn on_timer(&self, node: &mut Node, disk: &mut Disk, timer: Timer, cx: &mut Cx<Self>) {
        match (node, timer) {
            (Node::Database(database), Timer::Idle(client)) => self.on_idle(database, disk, client, cx),
            (Node::Client(client), Timer::Resend) => self.send_statement(client, cx),
            (Node::Client(client), Timer::Retry) => self.next_statement(client, disk, cx),
            _ => {}
        }
    }

    fn on_request(&self, node: &mut Node, disk: &mut Disk, request: Request, cx: &mut Cx<Self>) {
        match node {
            Node::Client(client) if client.requests.len() < client::REQUESTS_MAX => {
                self.enqueue(client, disk, request, cx)
            }
            _ => cx.note(Note::Declined),
        }
    }
}
