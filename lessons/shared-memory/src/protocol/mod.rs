//! A linearizable register built from messages: the ABD algorithm (Attiya, Bar-Noy and Dolev 1995), and its extension
//! to several writers (Lynch and Shvartsman 1997).
//!
//! # What it solves
//! Clients read and write a register as if it were a single variable. Any minority of the servers may be down. The
//! algorithm needs no leader and no clock.
//!
//! # What it assumes
//! Messages may be lost, duplicated, delayed and reordered. Any node may crash, but its disk survives. No node lies.
//! An operation ends only while its client can reach a majority of the servers.
//!
//! # How it works
//! Every value has a *stamp*. A server keeps the value with the largest stamp. The clients do all other work, in two
//! phases. A phase ends when a majority has answered.
//! 1. **Query**: the client learns the largest stamp. A sole writer knows it already, and skips this phase.
//! 2. **Store**: a writer stores its value under a larger stamp. A reader stores the value that it found.
//!
//! # Why it is safe
//! Order the operations by stamp, with each write before the reads of its stamp.
//! 1. When an operation returns, a majority holds its stamp or a larger one.
//! 2. The stamp of a server never falls.
//! 3. A later operation queries a majority, which overlaps the first one. So a later read returns at least that stamp,
//!    and a later write chooses a larger one. The order of stamps therefore respects real time.
//! 4. A stamp has one value, because it names its writer and no writer uses a counter twice.
//!
//! # What ties a reply to its request
//! `Have` and `Stored` repeat the number of the operation, and their kind names the phase. A client counts its
//! operations on disk, so it ignores answers to earlier ones, also after a restart. It counts each server once in a
//! phase.
//!
//! A late copy of a `Query` changes nothing. A late `Store` changes only a server whose stamp is smaller, as the first
//! copy would have. So a write may take effect after its client has crashed or given up.
//!
//! A client that loses its disk uses old numbers again, and can take a late answer for a new one. Answers do not name
//! their register, so a read can then even return, and write back, the value of another register. If a server loses its
//! disk, the answers that it has sent still count.
//!
//! # What is decided here
//! - A writer keeps its last stamp on disk. After a crash, its query might miss its own unfinished write.
//! - The paper assumes reliable channels. Here a client resends its messages, and eventually gives up.
//! - With [`Abd::fast`], a read skips the second phase if all answers agree. Point 1 then holds already.
//! - Counters are unbounded. The paper also gives a construction with bounded stamps.
//!
//! Servers are the first nodes, and the clients follow.
//!
//! [paper]: https://doi.org/10.1145/200836.200869
//! [Lynch and Shvartsman 1997]: https://groups.csail.mit.edu/tds/papers/Lynch/FTCS97.pdf

mod message;
mod phases;
mod requests;
mod server;
mod state;
#[cfg(test)]
mod tests;

pub use message::{Message, Note, Stamp, Timer, Version};
pub use state::{Client, Disk, Node, Operation, Phase};

use engine::protocols::register::{Command, Key, Reply};
use engine::protocols::variants::{Variants, together};
use engine::sim::{Cx, Micros, NodeId, Protocol};

/// A rule removed or added, to show why the rules are needed.
#[derive(Copy, Clone, PartialEq, Eq, Debug)]
pub enum Variant {
    /// The correct algorithm.
    None,
    /// A read returns after its first phase.
    NoWriteBack,
    /// A writer skips the query, and uses its wall clock as the counter.
    OwnClock,
    /// A server stores every value that arrives.
    NoCompare,
    /// A client counts answers instead of servers.
    CountsAnswers,
    /// A stamp does not name its writer.
    SameStamp,
    /// A reader ends its query after one answer.
    FirstAnswer,
    /// A client takes the most frequent answer.
    MostFrequent,
    /// A reader sends its write-back, but does not wait for it.
    ReturnsEarly,
    /// One of several writers ignores its own last counter.
    OwnCounterIgnored,
    /// A client prefers the first of several answers with equal stamps. This changes nothing.
    FirstOfEqual,
    /// A server also stores a value whose stamp equals its own. This changes nothing.
    EqualStored,
}

together!(Variant);

/// The clients that may write.
#[derive(Copy, Clone, PartialEq, Eq, Debug)]
pub enum Writers {
    /// Only the first client.
    One,
    /// Every client.
    Several,
}

/// The configuration of the servers and their clients.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Abd {
    /// The clients that may write.
    pub writers: Writers,
    /// The number of servers.
    pub servers: u16,
    /// The number of clients.
    pub clients: u16,
    /// The number of independent registers.
    pub keys: u8,
    /// The number of answers that end a phase; at least a majority.
    pub quorum: u16,
    /// Whether a read skips the write-back if all answers agree.
    pub fast: bool,
    /// Whether a query first goes only to a random quorum.
    pub asks_few: bool,
    /// The time after which a client resends its messages.
    pub resend: Micros,
    /// The mean time between a client's automatic requests; zero disables them.
    pub period: Micros,
    /// The rules that are removed or added.
    pub variants: Variants<Variant>,
}

impl Abd {
    /// The algorithm of the papers, with one register and three clients.
    pub fn new(writers: Writers, servers: u16) -> Self {
        Self {
            writers,
            servers,
            clients: 3,
            keys: 1,
            quorum: servers / 2 + 1,
            fast: false,
            asks_few: false,
            resend: Micros::from_ms(200),
            period: Micros::ZERO,
            variants: Variants::NONE,
        }
    }

    /// Every server.
    pub fn server_ids(&self) -> impl Iterator<Item = NodeId> + use<> {
        (0..self.servers).map(NodeId)
    }

    /// Every client.
    pub fn client_ids(&self) -> impl Iterator<Item = NodeId> + use<> {
        (self.servers..self.node_count()).map(NodeId)
    }

    /// Every register.
    pub fn registers(&self) -> impl Iterator<Item = Key> + use<> {
        (0..self.keys).map(Key)
    }

    /// The client with this number, counted from one.
    pub fn client(&self, number: u16) -> NodeId {
        NodeId(self.servers + number - 1)
    }

    /// The number of a client, counted from one; zero for a server.
    pub fn number(&self, id: NodeId) -> u16 {
        id.0.saturating_add(1).saturating_sub(self.servers)
    }

    /// Whether a client may write.
    pub fn may_write(&self, id: NodeId) -> bool {
        self.writers == Writers::Several || self.number(id) == 1
    }
}

impl Protocol for Abd {
    type Node = Node;
    type Disk = Disk;
    type Message = Message;
    type Timer = Timer;
    type Request = Command;
    type Reply = Reply;
    type Note = Note;

    fn node_count(&self) -> u16 {
        self.servers + self.clients
    }

    fn boot(&self, disk: &mut Disk, cx: &mut Cx<Self>) -> Node {
        if cx.me().0 < self.servers {
            return Node::Server(disk.largest());
        }
        self.arm_next(cx);
        Node::Client(Client::default())
    }

    fn on_message(&self, node: &mut Node, disk: &mut Disk, from: NodeId, message: &Message, cx: &mut Cx<Self>) {
        match (node, *message) {
            (Node::Server(_), Message::Query { op, key }) => self.on_query(disk, from, (op, key), cx),
            (Node::Server(largest), Message::Store { op, key, version }) => {
                self.on_store(disk, from, (op, key, version), cx);
                *largest = disk.largest();
            }
            (Node::Client(client), Message::Have { op, version }) if op == disk.sequence => {
                self.on_have(client, disk, (from, version), cx);
            }
            (Node::Client(client), Message::Stored { op }) if op == disk.sequence => {
                self.on_stored(client, disk, from, cx);
            }
            // Answers to earlier operations are ignored.
            _ => {}
        }
    }

    fn on_timer(&self, node: &mut Node, disk: &mut Disk, timer: Timer, cx: &mut Cx<Self>) {
        if let Node::Client(client) = node {
            match timer {
                Timer::Resend => self.on_resend(client, disk, cx),
                Timer::Next => self.on_next(client, disk, cx),
            }
        }
    }

    fn on_request(&self, node: &mut Node, disk: &mut Disk, request: Command, cx: &mut Cx<Self>) {
        match node {
            Node::Client(client) if self.allows(cx.me(), request) => self.enqueue(client, disk, request, cx),
            _ => cx.note(Note::Refused),
        }
    }

    /// Role 0 is a server with the largest stamp.
    fn select(&self, role: u8, nodes: &[Option<&Node>]) -> Option<NodeId> {
        let stamps = self.server_ids().zip(nodes).filter_map(|(id, node)| match node {
            Some(Node::Server(stamp)) if role == 0 => Some((*stamp, id)),
            _ => None,
        });
        stamps.max().map(|(_, id)| id)
    }
}
