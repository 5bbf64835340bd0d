//! A replicated store with four levels of consistency, and with session guarantees ([Terry and others 1994][paper]).
//!
//! # What it solves
//! Each client uses a nearby replica, and may move to another. The level decides which old answers it may get, and when it
//! has to wait instead.
//!
//! # What it assumes
//! Messages may be lost, duplicated, delayed and reordered. Any node may crash, but its disk survives. No node lies.
//!
//! # How it works
//! A replica accepts a write, answers, and sends copies to the others. For each key, the write with the largest Lamport
//! stamp wins. A replica's *vector* counts the writes that it has from each replica. A client's *token* is two such
//! vectors: for what it has written, and for what it has read. A request names what it *needs*, and waits at the replica
//! until the vector has reached that. The copy of a write waits for the same at every other replica.
//!
//! | level | a request needs | who serves it |
//! | --- | --- | --- |
//! | eventual | what the chosen session guarantees demand | the client's replica |
//! | causal | the whole token | the client's replica |
//! | sequential | the whole token | R1 for writes, the client's replica for reads |
//! | linearizable | the whole token | R1 |
//!
//! # Why it is safe
//! 1. With the whole token, a write needs all that its client had written or read. A replica applies it only after those
//!    writes, and gives it a larger stamp. So a replica always has the causal past of what it has, and a read waits for its
//!    own causal past. That is causal consistency.
//! 2. If R1 accepts all writes, each replica has a prefix of one sequence, and a client's prefixes only grow. So that
//!    sequence, with the reads put in, is one order for all clients. That is sequential consistency.
//! 3. If R1 also answers all reads, each operation takes effect at the instant at which R1 handles it.
//!
//! # What ties a reply to its request
//! An `Answer` repeats the client and its number for the operation. The client keeps its count and its open operation
//! on disk, and takes only an answer with that number, also after a restart. Every copy of a write's `Ask` ends at the
//! same replica, which keeps each client's last answered write on disk. It applies no write whose number is not above
//! that one, and repeats that last answer instead. A late copy of a read is answered again, and changes nothing.
//!
//! `Got` repeats a replica's number for its write, and is sent once the copy is on disk. A late `Copy` is confirmed
//! again, and not applied again.
//!
//! Nothing protects against a lost disk. A client then uses old numbers again, so its write can go unanswered, or be
//! confirmed without being applied. A replica does too, and the others take its new writes for copies that they have.
//!
//! # What is decided here
//! - A client that finds a replica behind waits there. In the paper it tries another server.
//! - A client chooses the value of each write, so that no two writes have the same.
//! - A client finishes its open operation after a restart. Its user, who was cut off by the crash, gets no reply.
//! - Nobody replaces R1 while it is down.
//!
//! [paper]: https://doi.org/10.1109/PDIS.1994.331722

mod client;
mod message;
mod replica;
mod state;

pub use message::{Answer, Message, Note, Operation, Request, Stamp, Timer, Vector, Write};
pub use state::{Disk, Node, Session, Stored};

use engine::protocols::register::{Key, Reply};
use engine::protocols::variants::Variants;
use engine::sim::{Cx, Micros, NodeId, Protocol};

/// The most replicas.
pub const REPLICAS_MAX: usize = 3;
/// The keys: x and y.
pub const KEYS: [Key; 2] = [Key(0), Key(1)];
/// The replica that orders all writes at the two strongest levels.
pub const PRIMARY: NodeId = NodeId(0);

/// The consistency models. Each includes those before it.
#[derive(Copy, Clone, PartialEq, Eq, PartialOrd, Ord, Debug)]
pub enum Level {
    /// The copies agree in the end.
    Eventual,
    /// No read misses a write that it causally follows.
    Causal,
    /// One order explains all reads, and keeps each client's order.
    Sequential,
    /// That order also respects real time.
    Linearizable,
}

/// What a client can be promised about its own session.
#[derive(Copy, Clone, PartialEq, Eq, Hash, Debug)]
pub enum Guarantee {
    /// A read needs the client's writes.
    ReadYourWrites,
    /// A read needs what the client has read.
    MonotonicReads,
    /// A write needs the client's writes.
    MonotonicWrites,
    /// A write needs what the client has read.
    WritesFollowReads,
}

/// A rule that is left out, or one that is put in.
#[derive(Copy, Clone, PartialEq, Eq, Debug)]
pub enum Variant {
    /// The correct algorithm.
    None,
    /// A client has no token. It stays at the replica of its last write for two seconds.
    StickyTimer,
    /// Reads do not raise the token.
    TokenOfWrites,
    /// A client forgets its token in a crash.
    TokenInMemory,
    /// At the linearizable level, any replica answers a read at once.
    LocalRead,
    /// Writes do not raise the token.
    TokenOfReads,
    /// A replica applies a copy without the writes that it needs from other replicas.
    CopiesDoNotWait,
    /// A client that repeats a request leaves its token out.
    RepeatsWithoutToken,
    /// A read's vector replaces that of earlier reads. This is harmless at the causal level, where it is never smaller.
    ReplacesToken,
}

engine::together!(Variant);

/// The algorithm, with its settings.
#[derive(Clone, Debug)]
pub struct Store {
    /// How many replicas there are.
    pub replicas: u16,
    /// How many clients there are.
    pub clients: u16,
    /// The consistency model.
    pub level: Level,
    /// At the eventual level, whether each [`Guarantee`] is given, in their order.
    pub guarantees: [bool; 4],
    /// How long a node waits for an answer before it repeats a message.
    pub resend: Micros,
    /// The mean time between the requests that a client makes by itself; zero for none.
    pub period: Micros,
    /// The rules that are changed.
    pub variants: Variants<Variant>,
}

impl Store {
    /// The replicas.
    pub fn replica_ids(&self) -> impl Iterator<Item = NodeId> + use<> {
        (0..self.replicas).map(NodeId)
    }

    /// The clients.
    pub fn client_ids(&self) -> impl Iterator<Item = NodeId> + use<> {
        (self.replicas..self.replicas + self.clients).map(NodeId)
    }

    /// The client with this number, from 1.
    pub fn client(&self, number: u16) -> NodeId {
        NodeId(self.replicas + number - 1)
    }

    /// A client's number; zero for a replica.
    pub fn number(&self, id: NodeId) -> u16 {
        (id.0 + 1).saturating_sub(self.replicas)
    }

    /// Whether clients get this guarantee. All four together give causal consistency.
    pub fn gives(&self, guarantee: Guarantee) -> bool {
        self.level >= Level::Causal || self.guarantees[guarantee as usize]
    }
}

impl Protocol for Store {
    type Node = Node;
    type Disk = Disk;
    type Message = Message;
    type Timer = Timer;
    type Request = Request;
    type Reply = Reply;
    type Note = Note;

    fn node_count(&self) -> u16 {
        self.replicas + self.clients
    }

    fn boot(&self, disk: &mut Disk, cx: &mut Cx<Self>) -> Node {
        for (write, _) in &disk.stored.unconfirmed {
            cx.arm(Timer::Copy(write.number), self.resend);
        }
        if cx.me().0 >= self.replicas {
            self.restart_client(&mut disk.session, cx);
        }
        Node::default()
    }

    fn on_message(&self, node: &mut Node, disk: &mut Disk, from: NodeId, message: &Message, cx: &mut Cx<Self>) {
        match *message {
            Message::Ask(operation) => self.on_ask(node, &mut disk.stored, from, operation, cx),
            // The primary's answer goes back the way that the request came.
            Message::Answer(answer) if answer.client != cx.me() => cx.send(answer.client, *message),
            Message::Answer(answer) => self.on_answer(node, &mut disk.session, answer, cx),
            Message::Copy(write) => self.on_copy(node, &mut disk.stored, write, cx),
            Message::Got(number) => self.on_got(&mut disk.stored, from, number, cx),
        }
    }

    fn on_timer(&self, node: &mut Node, disk: &mut Disk, timer: Timer, cx: &mut Cx<Self>) {
        match timer {
            Timer::Copy(number) => self.send_copies(&disk.stored, number, cx),
            Timer::Resend => self.on_resend(&disk.session, cx),
            Timer::Next => self.on_next(node, &mut disk.session, cx),
        }
    }

    fn on_request(&self, node: &mut Node, disk: &mut Disk, request: Request, cx: &mut Cx<Self>) {
        /// The most requests that wait at a client.
        const QUEUE_MAX: usize = 8;
        let is_known = match request {
            Request::Read(key) | Request::Write(key, _) => KEYS.contains(&key),
            Request::Move(to) => to.0 < self.replicas,
        };
        if !is_known || cx.me().0 < self.replicas || node.queue.len() >= QUEUE_MAX {
            cx.note(Note::Declined);
            return;
        }
        node.queue.push(request);
        self.begin(node, &mut disk.session, cx);
    }
}
