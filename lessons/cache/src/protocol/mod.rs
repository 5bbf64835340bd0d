//! A look-aside cache with leases, after memcache at Facebook ([Nishtala and others 2013][paper]).
//!
//! # What it solves
//! Apps read a price from a cache, to spare the database. After a write is answered, no read should find the old price.
//!
//! # What it assumes
//! Messages may be lost, duplicated, delayed and reordered. Any node may crash or pause, but its disk survives. Clocks
//! may drift: only progress depends on the length of a lease.
//!
//! # How it works
//! A reader that misses gets a *lease*, queries the database, and stores the price in the cache. A writer changes the
//! database, and then deletes the cached price. A delete also voids the lease. Only the valid lease can store a price.
//!
//! # Why it is safe
//! Suppose that a reader's query comes before a write. The reader got its lease before that query, and the writer deletes
//! after that write. So the delete finds either the lease, which it voids, or the stored price, which it removes. The
//! write is answered only after that. A lease's number is never used again, so a void lease stays void.
//!
//! The cache is not linearizable: between a write and its delete, one read may return the new price and a later one the old.
//!
//! # What ties a reply to its request
//! Every answer to an app repeats the number of its operation, which the app counts on disk. The app takes only the
//! kind of answer that the operation's step waits for. It queries only after it has its lease, and deletes only after
//! its write is confirmed, so `Price` and `Deleted` cannot be older than those. The database's own `Delete` carries its
//! count of writes, and only a `Deleted` with the present count ends the repeats.
//!
//! A late copy of a `Write` changes nothing, because the database keeps each app's last number on disk. A `Store` whose
//! lease has ended is refused. A late `Delete` costs a miss, and a late `Query` is only answered. A late `Get` can take
//! a lease that nobody uses, and readers then wait until it expires or is voided.
//!
//! Nothing protects against a lost disk. An app then uses old numbers again, so the database ignores its write, or
//! confirms it without raising the price. A cache gives out old lease numbers again, and a database carries out a late
//! `Write` again.
//!
//! # What is decided here
//! - There is one key. A write raises its price by 2, so a higher price is a newer one.
//! - One lease is valid at a time, and it expires. The paper instead hands out at most one lease for a key in 10 seconds.
//! - The cache keeps the number of its last lease on disk.
//! - An app repeats each message until it is answered, and never goes round a cache that is down.
//! - The database sends its own deletes. In the paper, a daemon reads them from the database's log.
//!
//! [paper]: https://www.usenix.org/conference/nsdi13/technical-sessions/presentation/nishtala

mod app;
mod cache;
mod database;
mod message;
mod state;

pub use message::{Message, Note, Reply, Request, Timer};
pub use state::{App, Cache, Disk, Lease, Node, Operation, Step};

use engine::protocols::variants::Variants;
use engine::sim::{Cx, Micros, NodeId, Protocol};

/// The cache.
pub const CACHE: NodeId = NodeId(0);
/// The database.
pub const DATABASE: NodeId = NodeId(1);

/// A rule that is left out, or one that is put in.
#[derive(Copy, Clone, PartialEq, Eq, Debug)]
pub enum Variant {
    /// The correct algorithm.
    None,
    /// The cache gives no leases, and accepts every store.
    NoLease,
    /// A writer deletes before its write, and not after it.
    DeleteFirst,
    /// A writer stores its new price in the cache, and does not delete.
    UpdateOnWrite,
    /// A lease never expires.
    LeaseForever,
    /// The database forgets to send its deletes.
    NoReplay,
    /// A delete leaves the lease valid.
    DeleteKeepsLease,
    /// Every miss gets a new lease, which replaces the valid one.
    LeaseForEachMiss,
    /// The cache refuses a store while it has a price. This is harmless, since it has no valid lease then.
    StoresOnlyIfEmpty,
}

engine::together!(Variant);

/// The algorithm, with its settings.
#[derive(Clone, Debug)]
pub struct LookAside {
    /// How many apps there are.
    pub apps: u16,
    /// Whether apps refuse to write.
    pub is_read_only: bool,
    /// Whether the database sends a delete of its own after each write.
    pub database_deletes: bool,
    /// How long a lease is valid at most.
    pub lease: Micros,
    /// How long a reader that was told to wait does so.
    pub wait: Micros,
    /// How long a node waits for an answer before it repeats a message.
    pub resend: Micros,
    /// How long the cache keeps a price; zero for no limit.
    pub lifetime: Micros,
    /// The rules that are changed.
    pub variants: Variants<Variant>,
}

impl LookAside {
    /// The apps.
    pub fn app_ids(&self) -> impl Iterator<Item = NodeId> + use<> {
        (2..self.apps + 2).map(NodeId)
    }
}

impl Protocol for LookAside {
    type Node = Node;
    type Disk = Disk;
    type Message = Message;
    type Timer = Timer;
    type Request = Request;
    type Reply = Reply;
    type Note = Note;

    fn node_count(&self) -> u16 {
        self.apps + 2
    }

    fn boot(&self, disk: &mut Disk, cx: &mut Cx<Self>) -> Node {
        match cx.me() {
            CACHE => Node::Cache(Cache::default()),
            DATABASE => {
                self.send_owed_delete(disk, cx);
                Node::Database
            }
            _ => Node::App(App::default()),
        }
    }

    fn on_message(&self, node: &mut Node, disk: &mut Disk, from: NodeId, message: &Message, cx: &mut Cx<Self>) {
        match (node, *message) {
            (Node::Cache(cache), Message::Get { op }) => self.on_get(cache, disk, from, op, cx),
            (Node::Cache(cache), Message::Store { op, lease, price }) => {
                self.on_store(cache, (from, op), lease, price, cx)
            }
            (Node::Cache(cache), Message::Delete { op }) => self.on_delete(cache, from, op, cx),
            (Node::Database, Message::Query { op }) => self.on_query(disk, from, op, cx),
            (Node::Database, Message::Write { op }) => self.on_write(disk, from, op, cx),
            (Node::Database, Message::Deleted { op }) => self.on_deleted(disk, op, cx),
            (Node::App(app), answer) => self.on_answer(app, answer, cx),
            _ => {}
        }
    }

    fn on_timer(&self, node: &mut Node, disk: &mut Disk, timer: Timer, cx: &mut Cx<Self>) {
        match (node, timer) {
            (Node::Cache(cache), _) => self.on_expiry(cache, timer, cx),
            (Node::Database, _) => self.send_owed_delete(disk, cx),
            (Node::App(app), Timer::Again(op)) => self.ask_again(app, op, cx),
            _ => {}
        }
    }

    fn on_request(&self, node: &mut Node, disk: &mut Disk, request: Request, cx: &mut Cx<Self>) {
        match node {
            Node::App(app) => self.begin(app, disk, request, cx),
            _ => cx.note(Note::Declined),
        }
    }
}
