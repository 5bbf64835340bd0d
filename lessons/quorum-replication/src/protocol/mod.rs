//! Quorum replication as in Dynamo ([DeCandia et al. 2007][paper]), with dots for versions
//! ([Preguiça et al. 2010]): there is no leader and no locking, and versions are merged.
//!
//! # What it solves
//! N servers, the *homes*, each keep a copy of every key. A write is answered once W of them have it, and a read once R
//! have shown their copies. So both go on while some homes are down or slow.
//!
//! # What it assumes
//! Servers stop and start again, and keep their disks. Messages may be lost, doubled, delayed and reordered. Clocks may
//! show anything. If disks are lost:
//! - Fewer than W are lost before all copies are whole again. Without the option `epochs`, also at most one.
//! - No old request to write reaches a new disk, and a client with a new disk uses no request number again.
//! - Without `epochs`, none is lost during a read. Only the promise of read repair before the answer needs this.
//!
//! # How it works
//! - A client asks any home, which becomes the *coordinator* of the request.
//! - **Put**: the coordinator gives the write a name, its *dot*, takes it into its own copy, writes that to disk and sends it
//!   to the other homes. They merge it into theirs. At W copies the client is answered.
//! - **Get**: the coordinator collects R copies, its own among them, and answers with what they know together.
//! - The answer has a *context*: which writes it knows of. The client keeps the last one in memory, and sends it along
//!   with its next write, which replaces these and no others. Two clients that had not seen each other's writes leave
//!   two values.
//! - Copies that fell behind catch up by **read repair** (a coordinator sends them what they lacked) and by
//!   **anti-entropy** (homes compare their copies from time to time).
//! - **Sloppy** quorums: other servers, the *spares*, stand in for homes that do not answer. They keep what they get, and
//!   hand it over later.
//! - A home with an **empty disk** asks all other homes for their copies. Until they have answered, it takes writes but
//!   shows nobody its copy.
//!
//! # Why it is right
//! 1. *A copy is a function of the writes that it knows of*: a value is left exactly if no known write had seen it. So
//!    merging is commutative, associative and idempotent, and homes that know the same writes have the same copies.
//! 2. *Reads are fresh if R + W > N*: a write that was answered is on W homes. Any R homes include one of them, and the
//!    coordinator merges their copies. This holds for reads that begin after the answer.
//! 3. *Empty disks*: an answered write is on W homes, so another one still has it when a home loses its disk. If the write is
//!    still under way, its coordinator has it, and keeps it as long as no second disk is lost. So whoever asks all the
//!    others gets every answered write.
//!
//! # What it does not promise
//! It is not linearizable. A read during a write may return the new value, and the next read the old one. Two values
//! can be current at the same time.
//!
//! # What ties a reply to its request
//! - `Answer` and `Unknown` repeat the client's request number, which it keeps on disk. After a wipe it starts from its
//!   clock's milliseconds. If that gives an old number, it can take an old answer for a new one.
//! - `Written` and `Have` name the client and that number. A coordinator that restarts drops its requests, and ignores
//!   their replies. Neither reply names its sender's disk, so it counts even if that disk is gone. `WrittenIn` names an
//!   epoch, and counts only with confirmations of the same epoch.
//! - `Copy` and `CompleteCopy` repeat the random number of the disk that asked. `TakenOver` repeats the vector that was
//!   handed over. Nothing ties a `Sync` to its `Compare`, but merging an old copy does no harm.
//! - A late copy of an `Ask` is ignored, because the server keeps each client's last number on disk. A new disk carries
//!   it out again: a write then gets a second dot, and without epochs the confirmations of the first count for it.
//!   Late copies of the other requests only make a server merge or show a copy once more.
//!
//! # What is decided here
//! - The coordinator asks all homes and takes the first answers, as Dynamo does: a slow home then costs nothing.
//! - A client never repeats a write: a second coordinator would take it for a second write. If a user writes the same
//!   value again after a timeout, that is a second write, and both can take effect.
//! - Deletions leave tombstones for good. Nobody can know that no old copy is still on its way.
//! - Homes compare vectors. Riak and Cassandra have many keys, and compare hash trees.
//! - A home with an empty disk waits for all others. N − W + 1 of them suffice only with the option `epochs`. Epochs cancel its
//!   earlier confirmations of unfinished writes. With W = 2 the two numbers are equal.
//! - Servers that start when the run starts have nothing to ask for. Each later start with an empty disk is that of a new disk.
//!   So a disk that is lost at time zero is not refilled.
//!
//! Homes are the nodes from zero, then come the spares, then the clients.
//!
//! [paper]: https://www.allthingsdistributed.com/files/amazon-dynamo-sosp2007.pdf
//! [Preguiça et al. 2010]: https://arxiv.org/abs/1011.5808

mod client;
mod coordinator;
mod epochs;
mod home;
mod keys;
mod message;
mod register;
mod spare;
#[cfg(test)]
mod tests;

pub use client::{Client, QUEUE_MAX, Waiting};
pub use coordinator::{Phase, Running};
pub use epochs::Epoch;
pub use keys::{Asked, KEYS_MAX};
pub use message::{Command, Message, Note, Op, Reply, Request, Timer};
pub use register::{Actor, Dot, Register, Sibling, Value, VersionVector};

use engine::protocols::variants::{Variants, together};
use engine::sim::{Cx, Micros, NodeId, Protocol};
use litemap::LiteMap;

/// A rule removed or added, to show why the rules are needed.
#[derive(Copy, Clone, PartialEq, Eq, Hash, Debug, Default)]
pub enum Variant {
    /// The protocol as it is described above.
    #[default]
    None,
    /// Of two values, the one with the later time is left.
    LatestWins,
    /// A stand-in's copy counts towards a write, but reads never consult it.
    HintsCount,
    /// A copy has one vector for all its values: a write replaces all of them or none.
    NoDots,
    /// A tombstone is dropped after a while.
    TombstoneDropped,
    /// A server numbers its writes from memory, and begins with one after a restart.
    CountForgotten,
    /// A home with an empty disk answers reads at once.
    JoinsEmpty,
    /// Merging leaves values that one of the copies knows to be replaced.
    ReplacedKept,
    /// Merging leaves out values that only the other copy has.
    NewIgnored,
    /// Merging leaves the vector as it was.
    VectorKept,
    /// Copies with equal vectors are not merged. This changes nothing.
    EqualSkipped,
    /// A coordinator counts itself, but does not store the write.
    OwnCopySkipped,
    /// A coordinator answers a write without waiting for other copies.
    AnswersAtOnce,
    /// A write replaces all values of its coordinator, also those that its client has not seen.
    ReplacesAll,
    /// A new dot is also checked against the client's context. This changes nothing.
    ContextChecked,
}

together!(Variant);

/// How a coordinator handles copies that turn out to be stale.
#[derive(Copy, Clone, PartialEq, Eq, Debug, Default)]
pub enum Repair {
    /// Nothing.
    Off,
    /// It replies to the client, and then brings them up to date.
    #[default]
    After,
    /// It waits until W homes have the result it is about to return.
    Before,
}

impl Repair {
    /// Every way to repair.
    pub const ALL: [Self; 3] = [Self::Off, Self::After, Self::Before];
}

/// How often a stand-in tries to hand off the data it holds.
pub const HANDOFF_EVERY: Micros = Micros::from_s(1);
/// How often a home with an empty disk asks again.
const FETCH_EVERY: Micros = Micros::from_ms(200);

/// Servers that keep a register for each key, and their clients.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Quorums {
    /// How many servers keep a copy: N.
    pub homes: u16,
    /// How many others can stand in for them.
    pub spares: u16,
    /// How many clients there are.
    pub clients: u16,
    /// How many keys there are, from one to [`KEYS_MAX`].
    pub keys: u8,
    /// How many copies a read needs.
    pub r: u16,
    /// How many copies a write needs.
    pub w: u16,
    /// Whether spares stand in for homes that do not answer.
    pub sloppy: bool,
    /// Whether writes count by epoch, so that an empty disk needs only N − W + 1 copies. This requires that there are no spares.
    pub epochs: bool,
    /// How stale copies are handled when they are read.
    pub repair: Repair,
    /// How often homes compare their copies; zero for never.
    pub compare_every: Micros,
    /// Whether a coordinator asks only as many homes as it needs, at random: for reads and for writes.
    pub asks_few: [bool; 2],
    /// How long a coordinator waits before reporting that the outcome is unknown.
    pub deadline: Micros,
    /// How long a coordinator waits before falling back on stand-ins.
    pub stand_ins_after: Micros,
    /// How long the variant without lasting tombstones keeps one.
    pub forget_after: Micros,
    /// The interval between each client's automatic requests; zero disables them.
    pub period: Micros,
    /// The rules that are left out or put in.
    pub variants: Variants<Variant>,
}

impl Quorums {
    /// The given number of homes, all following the rules, with majority quorums for reads and
    /// writes, and two clients.
    pub fn new(homes: u16) -> Self {
        Self {
            homes,
            spares: 0,
            clients: 2,
            keys: 1,
            r: homes / 2 + 1,
            w: homes / 2 + 1,
            sloppy: false,
            epochs: false,
            repair: Repair::After,
            compare_every: Micros::ZERO,
            asks_few: [false; 2],
            deadline: Micros::from_ms(500),
            stand_ins_after: Micros::from_ms(80),
            forget_after: Micros::from_s(2),
            period: Micros::ZERO,
            variants: Variants::NONE,
        }
    }

    /// Every home.
    pub fn home_ids(&self) -> impl Iterator<Item = NodeId> + use<> {
        (0..self.homes).map(NodeId)
    }

    /// Every spare.
    pub fn spare_ids(&self) -> impl Iterator<Item = NodeId> + use<> {
        (self.homes..self.servers()).map(NodeId)
    }

    /// Every client.
    pub fn client_ids(&self) -> impl Iterator<Item = NodeId> + use<> {
        (self.servers()..self.node_count()).map(NodeId)
    }

    /// How many servers there are, spares included.
    pub fn servers(&self) -> u16 {
        self.homes.saturating_add(self.spares)
    }

    /// Whether a server keeps a copy of its own.
    pub fn is_home(&self, id: NodeId) -> bool {
        id.0 < self.homes
    }

    /// Whether a node is a server.
    pub fn is_server(&self, id: NodeId) -> bool {
        id.0 < self.servers()
    }

    /// How many servers clients may ask: the homes, and with sloppy quorums the spares too.
    pub fn coordinators(&self) -> u16 {
        if self.sloppy { self.servers() } else { self.homes }
    }
}

/// Persistent state, which survives a crash.
#[derive(Clone, PartialEq, Eq, Hash, Debug, Default)]
#[allow(missing_docs)]
pub struct Disk {
    /// A server's random incarnation number, drawn when its disk is empty; `None` before its first start.
    pub life: Option<u32>,
    /// Its copy or, for a spare, the data it holds for others.
    pub register: Register,
    /// Of a home that began with an empty disk: the others that have not given it their copies yet.
    pub missing: Vec<NodeId>,
    /// With epochs: the number of complete copies that it has fetched.
    pub fetched: u16,
    pub epoch: Epoch,
    /// Of a spare: the homes that are to get its copy.
    pub kept_for: Vec<NodeId>,
    /// The number of the last request of each client, so that a copy of a message is not taken for a new request.
    pub asked: LiteMap<NodeId, u64>,
    /// Of a client: its number for its last request.
    pub number: u64,
    /// Of a server: the key that this state belongs to.
    pub key: u8,
    /// With the first key: the states of the other keys.
    pub others: Vec<Disk>,
}

/// Volatile state, which is lost in a crash.
#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub enum Node {
    /// A server.
    Server {
        /// The requests that it coordinates, in order.
        running: Vec<Running>,
        /// How many writes it has numbered since it started. Only one variant looks at it.
        numbered: u32,
    },
    /// A client.
    Client(Client),
}

impl Node {
    /// The requests that a server coordinates.
    pub fn running(&self) -> &[Running] {
        match self {
            Self::Server { running, .. } => running,
            Self::Client(_) => &[],
        }
    }

    /// The client, if it is one.
    pub fn client(&self) -> Option<&Client> {
        match self {
            Self::Client(client) => Some(client),
            Self::Server { .. } => None,
        }
    }
}

impl Protocol for Quorums {
    type Node = Node;
    type Disk = Disk;
    type Message = Message;
    type Timer = Timer;
    type Request = Request;
    type Reply = Reply;
    type Note = Note;

    fn node_count(&self) -> u16 {
        self.servers().saturating_add(self.clients)
    }

    fn boot(&self, disk: &mut Disk, cx: &mut Cx<Self>) -> Node {
        if !self.is_server(cx.me()) {
            return Node::Client(self.boot_client(disk, cx));
        }
        self.for_keys(disk, cx, &mut |disk, cx| self.boot_server(disk, cx));
        Node::Server { running: Vec::new(), numbered: 0 }
    }

    fn on_message(&self, node: &mut Node, disk: &mut Disk, from: NodeId, message: &Message, cx: &mut Cx<Self>) {
        let (key, message) = message.opened();
        match node {
            Node::Client(client) => self.on_answer(client, disk, message, cx),
            Node::Server { running, numbered } => self.for_key(key, disk, cx, &mut |disk, cx| {
                let is_handled = self.on_copy_message(disk, from, message, cx);
                if !is_handled {
                    self.on_request_message((running, numbered), disk, from, message, cx);
                }
            }),
        }
    }

    fn on_timer(&self, node: &mut Node, disk: &mut Disk, timer: Timer, cx: &mut Cx<Self>) {
        match (node, timer) {
            (Node::Client(client), Timer::Next) => self.on_next(client, disk, cx),
            (Node::Client(client), _) => self.on_silence(client, disk, cx),
            (Node::Server { running, .. }, Timer::Deadline(op)) => self.on_deadline(running, op, cx),
            (Node::Server { running, .. }, Timer::StandIns(op)) => {
                self.turn_to_spares(running, op, cx);
            }
            (Node::Server { .. }, _) => self.for_keys(disk, cx, &mut |disk, cx| match timer {
                Timer::Handoff => self.hand_off(disk, cx),
                Timer::Compare => self.compare(disk, cx),
                Timer::Fetch => self.fetch(disk, cx),
                Timer::Forget => self.forget(disk, cx),
                _ => {}
            }),
        }
    }

    /// A node ignores requests that do not apply to it: servers do not issue commands of their own,
    /// and clients have no disk to lose.
    fn on_request(&self, node: &mut Node, disk: &mut Disk, request: Request, cx: &mut Cx<Self>) {
        match (&mut *node, request.asked()) {
            (Node::Client(client), Some(asked)) if asked.0 < self.keys => {
                self.ask(client, disk, asked, cx);
            }
            (Node::Server { .. }, None) => {
                *disk = Disk::default();
                *node = self.boot(disk, cx);
            }
            (Node::Client(_), _) | (Node::Server { .. }, Some(_)) => {}
        }
    }

    /// Role 0 is the last server, by id, that coordinates an unanswered request.
    fn select(&self, role: u8, nodes: &[Option<&Node>]) -> Option<NodeId> {
        let coordinates = |node: &Option<&Node>| {
            let running = node.map_or(&[][..], Node::running);
            running.iter().any(|running| !running.is_answered)
        };
        let index = nodes.iter().rposition(coordinates).filter(|_| role == 0)?;
        u16::try_from(index).ok().map(NodeId)
    }
}
