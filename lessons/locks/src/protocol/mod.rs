//! Distributed locks: a lease with fencing tokens (Burrows 2006), the ZooKeeper recipe, and Redlock.
//!
//! # What it solves
//! Several workers add one to a stored number, one at a time. Any worker may crash or pause while it holds the lock.
//!
//! # What it assumes
//! Messages may be lost, delayed, duplicated and reordered. Nodes may crash and restart, but disks keep their contents.
//! *The data needs no clock* if the storage checks every access. Mutual exclusion needs clock rates that differ by at
//! most 1 %. Redlock also needs servers whose clocks never jump, and which never forget a key early.
//!
//! # How it works
//! A worker takes the lock, reads, computes, checks its lease, writes and releases (`worker`). One service grants the
//! lock to the first request (`lease`) or keeps a queue (`queue`). Redlock asks a majority of servers (`redlock`). The
//! storage refuses holders that have been replaced (`storage`).
//!
//! # Why it is safe
//! 1. Tokens come from a counter on disk, so each token is larger than all earlier ones.
//! 2. The storage refuses any token below the highest that it has seen. After a holder's read, no older holder can
//!    write. After a newer holder's read, this holder cannot write. So no write falls between a read and its write.
//! 3. A worker counts 99 % of the lease from the *sending* of its request. The service counts the whole lease from
//!    the *arrival*. So the worker's count ends first.
//!
//! # What ties a reply to its request
//! - A grant, a Redlock vote and every reply of the storage name the attempt, whose number survives a restart. Replies
//!   about a lease or a queue entry name its token. A grant or renewal also repeats the sending time of its request, so
//!   a late one adds no time. `Busy` names nothing, and only shows that answers arrive.
//! - A list for token zero names no attempt. An old one at worst causes a second create, or the adoption of an entry
//!   that has expired, which the first renewal reveals. Any list may be old, but the first entry stays first.
//! - A late `Acquire`, `Create` or `Set` can take the lock or a place again, until it is returned or expires. A late
//!   `KeepAlive` only prolongs a lease. A late `Release` or `Unset` names its token or attempt, and frees no other.
//! - The storage only confirms a copy of a worker's last write. It refuses an earlier write by its token or stamp.
//!   Without a fence, it carries that write out again.
//! - A wiped worker reuses attempts, and a wiped service reuses tokens. Old messages then pass for new ones, so no
//!   safety property is claimed after a wipe.
//!
//! # What is decided here
//! - The service is one node with a disk. It stands for a replicated group.
//! - Each attempt has a number from the worker's disk. That number is its session, its GUID and its Redlock value.
//! - The check and the write are separate handlers, so a pause fits between them, as it does in a thread.
//! - A create can arrive late or twice here, so a waiter deletes any further entry with its GUID.
//! - Watch events can be lost here, so a waiter also lists the queue after each renewal.
//! - A waiter that has had no answer for a whole lease only pings, until a pong comes in time. Its requests would keep
//!   a lock alive that it cannot use. A waiter that is first in the queue without a valid session goes to the end.
//!
//! Lock servers are the first nodes. The storage follows them, and the workers come last.
//!
//! [paper]: https://research.google.com/archive/chubby-osdi06.pdf
//! [Burrows 2006]: https://research.google.com/archive/chubby-osdi06.pdf
//! [Kleppmann 2016]: https://martin.kleppmann.com/2016/02/08/how-to-do-distributed-locking.html
//! [ZooKeeper recipe]: https://zookeeper.apache.org/doc/current/recipes.html#sc_recipes_Locks
//! [Redlock]: https://redis.io/docs/latest/develop/use/patterns/distributed-locks/
//! [Sanfilippo 2016]: https://antirez.com/news/101

mod lease;
mod message;
mod old;
mod queue;
mod redlock;
mod state;
mod storage;
#[cfg(test)]
mod tests;
mod worker;

pub use message::{Access, Attempt, Claim, Grant, Message, Note, Reply, Request, Timer, Token};
pub use queue::{entry_name, session_timeout};
pub use state::{Book, Disk, Entry, Node, Phase, Server, Store, Visitor, Watches, Worker};

use engine::protocols::Edition;
use engine::protocols::variants::{Variants, together};
use engine::sim::{Cx, Micros, NodeId, Protocol};

/// The context passed to handlers.
type Context<'a> = Cx<'a, Locks>;

/// A rule removed or added, to show why the rules are needed.
#[derive(Copy, Clone, PartialEq, Eq, Debug)]
pub enum Variant {
    /// All rules are kept.
    None,
    /// The storage ignores tokens.
    NoToken,
    /// Reads carry no token.
    WritesOnly,
    /// A worker counts its lease from the arrival of the reply.
    LeaseFromReply,
    /// A release frees the lock of any holder.
    ReleaseUnchecked,
    /// A waiter takes the lock as soon as it is woken.
    NoRecheck,
    /// A worker repeats its create without looking for its GUID in the queue.
    NoGuid,
    /// The storage also refuses tokens above the highest.
    RefusesHigher,
    /// The storage also refuses the highest token itself.
    RefusesEqual,
    /// The storage refuses a write with a new token. This changes nothing: every holder reads first.
    ReadRequired,
    /// Every waiter watches the first entry.
    WatchesFirst,
    /// A waiter searches for its predecessor by number. This changes nothing: the list is in order.
    SearchesList,
}

together!(Variant);

/// The locking algorithm.
#[derive(Copy, Clone, PartialEq, Eq, Debug)]
pub enum Mode {
    /// One service grants a lease. Waiters retry.
    Lease,
    /// One service keeps a queue. Waiters are woken.
    Queue,
    /// A majority of independent servers grants the lock.
    Redlock,
}

/// The storage's defence against replaced holders.
#[derive(Copy, Clone, PartialEq, Eq, Debug)]
pub enum Fence {
    /// The highest token wins. Redlock has no tokens.
    Token,
    /// The latest reader wins.
    Stamp,
    /// Every access is accepted.
    None,
}

/// The lock servers, the storage and the workers, with their configuration.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Locks {
    /// The algorithm.
    pub mode: Mode,
    /// The number of lock servers. Only Redlock has more than one.
    pub servers: u16,
    /// The number of workers.
    pub workers: u16,
    /// The length of a lease or session.
    pub ttl: Micros,
    /// The time for which an expired lease blocks the lock.
    pub lock_delay: Micros,
    /// The time for which a restarted Redlock server grants nothing.
    pub restart_delay: Micros,
    /// The computing time of a short job.
    pub think: Micros,
    /// The rest between two automatic jobs. Zero switches them off.
    pub rest: Micros,
    /// The time that a worker waits for a reply.
    pub timeout: Micros,
    /// The storage's defence.
    pub fence: Fence,
    /// Whether a holder checks its lease before it writes.
    pub checks: bool,
    /// Whether every waiter watches the holder instead of its predecessor.
    pub herd: bool,
    /// The rules that are left out or put in.
    pub variants: Variants<Variant>,
    /// Which of the faults in `old` it has. The newest edition has none.
    pub edition: Edition,
}

impl Locks {
    /// The lock service of the lease and of the queue.
    pub const SERVICE: NodeId = NodeId(0);

    /// An algorithm with a lease of ten seconds, and with tokens if it has any.
    pub fn new(mode: Mode, workers: u16) -> Self {
        let (servers, fence) = match mode {
            Mode::Redlock => (5, Fence::None),
            Mode::Lease | Mode::Queue => (1, Fence::Token),
        };
        Self {
            mode,
            servers,
            workers,
            ttl: Micros::from_s(10),
            lock_delay: Micros::ZERO,
            restart_delay: Micros::ZERO,
            think: Micros::from_ms(400),
            rest: Micros::ZERO,
            timeout: Micros::from_ms(200),
            fence,
            checks: true,
            herd: false,
            variants: Variants::NONE,
            edition: Edition::NEWEST,
        }
    }

    /// The lock servers.
    pub fn server_ids(&self) -> impl Iterator<Item = NodeId> + use<> {
        (0..self.servers).map(NodeId)
    }

    /// The storage.
    pub fn storage(&self) -> NodeId {
        NodeId(self.servers)
    }

    /// The workers.
    pub fn worker_ids(&self) -> impl Iterator<Item = NodeId> + use<> {
        (self.servers + 1..self.node_count()).map(NodeId)
    }

    /// The smallest majority of the lock servers.
    pub fn majority(&self) -> usize {
        usize::from(self.servers / 2 + 1)
    }

    fn at_service(&self, watches: &mut Watches, book: &mut Book, worker: NodeId, message: &Message, cx: &mut Context) {
        match *message {
            Message::Acquire(attempt, sent) => self.on_acquire(book, Claim { worker, attempt }, sent, cx),
            Message::Create(attempt, sent) => self.on_create(book, Claim { worker, attempt }, sent, cx),
            Message::KeepAlive(token, sent) => self.on_keep_alive(book, worker, token, sent, cx),
            Message::Release(token) => self.on_release(watches, book, token, cx),
            Message::List(token) => self.on_list(book, worker, token, cx),
            Message::Exists(token, watched) => queue::on_exists(watches, book, token, watched, cx),
            Message::Ping(sent) => cx.send(worker, Message::Pong(sent)),
            _ => {}
        }
    }

    /// Replies about an earlier attempt or token are ignored.
    fn at_worker(&self, node: &mut Worker, disk: &mut Disk, from: NodeId, message: &Message, cx: &mut Context) {
        // A grant or a pong counts as an answer only if it comes in time.
        if matches!(message, Message::Busy | Message::Created(_) | Message::Extended(..) | Message::Children(..)) {
            node.heard = cx.monotonic();
        }
        let waits = |token| node.phase == Phase::Queued && token == node.token;
        match *message {
            Message::Granted(grant) | Message::Created(grant) => self.on_granted(node, grant, cx),
            Message::Extended(token, sent) if token == node.token => self.on_extended(node, sent, cx),
            Message::Pong(sent) => self.on_pong(node, sent, cx),
            Message::Lost(token) if token == node.token => self.on_lost(node, disk, cx),
            Message::Listed(token, ref queue) if waits(token) => self.on_listed(node, disk, queue, cx),
            Message::Children(token, ref queue) if waits(token) => self.on_children(node, disk, queue, cx),
            Message::Children(0, ref queue) if node.phase == Phase::Asking && node.searches => {
                self.on_searched(node, queue, cx)
            }
            Message::Gone(token) if waits(token) => queue::list(node, cx),
            Message::Event(token) if waits(token) => self.on_event(node, cx),
            Message::Voted(attempt, yes) if attempt == node.attempt => self.on_voted(node, from, yes, cx),
            Message::Value(attempt, value) if attempt == node.attempt => self.on_value(node, value, cx),
            Message::Written(attempt) if attempt == node.attempt => self.finish(node, Some(Reply::Added), cx),
            Message::Refused(attempt, write) if attempt == node.attempt => self.on_refused(node, write, cx),
            _ => {}
        }
    }
}

impl Protocol for Locks {
    type Node = Node;
    type Disk = Disk;
    type Message = Message;
    type Timer = Timer;
    type Request = Request;
    type Reply = Reply;
    type Note = Note;

    fn node_count(&self) -> u16 {
        self.servers + 1 + self.workers
    }

    fn boot(&self, disk: &mut Disk, cx: &mut Context) -> Node {
        if cx.me() == self.storage() {
            Node::Storage
        } else if cx.me() > self.storage() {
            Node::Worker(self.idle(cx))
        } else if self.mode == Mode::Redlock {
            Node::Server(self.boot_server(disk, cx))
        } else {
            Node::Service(self.boot_service(&disk.book, cx))
        }
    }

    fn on_message(&self, node: &mut Node, disk: &mut Disk, from: NodeId, message: &Message, cx: &mut Context) {
        let claim = |attempt| Claim { worker: from, attempt };
        let store = &mut disk.store;
        match (node, message) {
            (Node::Service(watches), _) => self.at_service(watches, &mut disk.book, from, message, cx),
            (Node::Worker(node), _) => self.at_worker(node, disk, from, message, cx),
            (Node::Server(node), &Message::Set(attempt)) => self.on_set(node, claim(attempt), cx),
            (Node::Server(node), &Message::Unset(attempt)) => self.on_unset(node, claim(attempt), cx),
            (Node::Storage, &Message::Read(access)) => self.on_read(store, access, cx),
            (Node::Storage, &Message::Write(access, value)) => self.on_write(store, access, value, cx),
            (Node::Storage, &Message::Look(attempt)) => cx.send(from, Message::Value(attempt, store.value)),
            (Node::Server(_) | Node::Storage, _) => {}
        }
    }

    fn on_timer(&self, node: &mut Node, disk: &mut Disk, timer: Timer, cx: &mut Context) {
        match (node, timer) {
            (Node::Service(watches), Timer::Lease(owner)) => self.on_expiry(watches, &mut disk.book, owner, cx),
            (Node::Service(_), Timer::Delay) => lease::reopen(&mut disk.book, cx),
            (Node::Server(node), Timer::Delay) => node.blocked = false,
            (Node::Server(node), Timer::Key) => redlock::sweep(node, cx),
            (Node::Worker(node), Timer::Renew) => self.on_renew(node, cx),
            (Node::Worker(node), Timer::Ends) => lease::on_ends(node, cx),
            (Node::Worker(node), Timer::Job) => self.on_job_timer(node, disk, cx),
            (Node::Worker(node), Timer::Next) => self.begin(node, disk, Request::Work, cx),
            _ => {}
        }
    }

    fn on_request(&self, node: &mut Node, disk: &mut Disk, request: Request, cx: &mut Context) {
        match node {
            Node::Worker(node) if node.phase == Phase::Idle => self.begin(node, disk, request, cx),
            _ => cx.note(Note::Ignored),
        }
    }

    /// Role 0 is the newest holder.
    fn select(&self, role: u8, nodes: &[Option<&Node>]) -> Option<NodeId> {
        let holders = self.worker_ids().filter_map(|id| match nodes.get(id.index())? {
            Some(Node::Worker(node)) if role == 0 && node.holds() => Some((node.until, id)),
            _ => None,
        });
        Some(holders.max()?.1)
    }
}
