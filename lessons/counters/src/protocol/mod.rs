//! Replicated counters that merge without coordination: the G-counter and the PN-counter of
//! [Shapiro et al. 2011][Shapiro et al 2011], with the deltas of [Almeida et al. 2016][Almeida et al 2016].
//!
//! # What it solves
//! Every replica accepts updates and answers reads on its own, even during a partition. Once the replicas can
//! communicate again, they all reach the correct sum.
//!
//! # What it assumes
//! Replicas may crash and restart, but they keep their disks and do not lie. Messages may be lost, duplicated,
//! delayed and reordered. Clocks may show anything.
//!
//! # How it works
//! Each replica counts the updates of its clients in its own *slot*, on disk. The others learn of them in one of
//! three ways:
//! - **State**: replicas periodically send all slots. The receiver keeps the maximum of each.
//! - **Delta**: they send only the slots that changed since the peer's last acknowledgement. The merge is the same.
//! - **Operation**: they send each update until it is acknowledged. The receiver applies each sequence number once.
//!
//! # Why it is right
//! 1. A slot has one writer and only grows. The larger of two versions is therefore the later one.
//! 2. The maximum is commutative, associative and idempotent. Order, route and duplicates have no effect.
//! 3. A slot is durable before any message reports it. No replica can hold a later version than its owner.
//! 4. Operations commute, and the total changes in the same disk write as the sequence number. Each applies once.
//!
//! # What it does not promise
//! Reads are not linearizable: they can miss confirmed updates from other replicas. The guarantee is *strong
//! eventual consistency*: replicas that know the same updates have the same value. No bound on that value, such as
//! "never below zero", can be enforced.
//!
//! # What ties a reply to its request
//! A request and its answer carry a ticket: the client, the random id of its disk, and a number that is kept on that
//! disk. So neither a restart nor a wipe reuses a ticket. A replica keeps each client's highest counted number on disk,
//! and counts no update at or below it. A wiped replica has lost those numbers, and counts a late copy again.
//!
//! The acknowledgement of a delta repeats its range and the random id of the sender's boot, and adds the id of the
//! receiver's disk. One from before the sender's restart is ignored, and one from another disk voids that peer's
//! progress. The acknowledgement of operations names the sender's disk and the last number applied. It does not name
//! the receiver's disk, so a wiped receiver does not get those operations again. Nothing ties a state to the `Pull`
//! that asked for it, and nothing needs to: merging an old state undoes nothing.
//!
//! # What is decided here
//! - A client retries only at its own replica, because no other replica can recognise the request.
//! - A node with an empty disk takes a new identity. Its old slot remains on the other replicas for ever.
//! - A wiped replica loses its unsent updates, and may count a retried request again. It catches up from states and
//!   deltas, but not from operations: senders discard those once they are acknowledged.
//! - Amounts have 32 bits and totals have 64. Totals saturate instead of overflowing.
//!
//! Replicas are numbered from zero. The clients follow them.
//!
//! [Shapiro et al 2011]: https://inria.hal.science/inria-00555588
//! [Almeida et al 2016]: https://arxiv.org/abs/1603.01529

mod client;
mod counter;
mod delta;
mod message;
mod operations;
mod replica;
#[cfg(test)]
mod tests;

pub use client::Client;
pub use counter::{Count, Counter, Identity};
pub use delta::{Buffer, Interval};
pub use message::{FLIPS, INVENTS, Message, Note, Reply, Request, Sealed, Stamp, Ticket, Timer};
pub use operations::Outbox;

use engine::protocols::variants::{Variants, together};
use engine::sim::{Cx, Micros, NodeId, Protocol};
use litemap::LiteMap;

/// The content of the messages between replicas.
#[derive(Copy, Clone, PartialEq, Eq, Debug)]
pub enum Mode {
    /// All slots.
    State,
    /// The changed slots.
    Delta,
    /// The updates themselves.
    Op,
}

/// The direction in which states travel.
#[derive(Copy, Clone, PartialEq, Eq, Debug)]
pub enum Gossip {
    /// A replica sends its state.
    Push,
    /// A replica asks for a peer's state.
    Pull,
    /// A replica does both.
    Both,
}

impl Gossip {
    /// Every direction.
    pub const ALL: [Self; 3] = [Self::Push, Self::Pull, Self::Both];
}

/// A rule that is left out or added.
#[derive(Copy, Clone, PartialEq, Eq, Debug)]
pub enum Variant {
    /// The correct protocol.
    None,
    /// Replicas exchange one total, and the later timestamp wins.
    PlainLww,
    /// The merge adds the two versions of a slot.
    MergeAdds,
    /// A subtraction lowers the count of additions.
    OneMap,
    /// A client retries at the next replica.
    RetriesElsewhere,
    /// A replica's own slot does not survive a crash.
    SlotForgotten,
    /// A receiver applies every operation that arrives.
    OpsUndeduped,
    /// Operations are never resent.
    SentOnce,
    /// The merge leaves known slots unchanged.
    KnownKept,
    /// The merge ignores unknown slots.
    NewIgnored,
    /// The merge takes the received version of a slot.
    Overwrites,
    /// The merge takes the mean of the two versions.
    Averages,
    /// The merge skips equal versions, which is harmless.
    EqualSkipped,
    /// A replica counts a retried request again.
    RetriesCounted,
    /// A replica skips updates by zero, which is harmless.
    ZeroSkipped,
}

together!(Variant);

/// The configuration.
#[derive(Clone, Debug)]
pub struct Counters {
    /// The content of the messages between replicas.
    pub mode: Mode,
    /// The number of replicas, at least two.
    pub replicas: u16,
    /// The number of clients.
    pub clients: u16,
    /// The direction in which states travel. Deltas and operations are always pushed.
    pub gossip: Gossip,
    /// Whether a round reaches all peers instead of one random peer.
    pub to_all: bool,
    /// The time between two rounds.
    pub gossip_every: Micros,
    /// True for a PN-counter, false for a G-counter.
    pub subtracts: bool,
    /// Whether states and deltas carry a checksum.
    pub checksum: bool,
    /// The number of lies on offer: none, [`FLIPS`], or [`INVENTS`] as well.
    pub lies: u16,
    /// The time after which a client retries.
    pub retry_after: Micros,
    /// The time between a client's automatic additions; zero disables them.
    pub write_every: Micros,
    /// The deviations from the correct protocol.
    pub variants: Variants<Variant>,
}

/// Durable state.
#[derive(Clone, PartialEq, Eq, Hash, Debug, Default)]
pub struct Disk {
    /// A random number that is drawn when the disk is empty, and zero until then.
    pub life: u64,
    /// A client's last request number.
    pub sequence: u64,
    /// The known slots. Replicas that exchange no slots know only their own.
    pub counter: Counter,
    /// The last request of each client that was counted here.
    pub sessions: LiteMap<Identity, u64>,
    /// The running total, if replicas exchange no slots.
    pub total: Count,
    /// The last operation of each peer that was applied here.
    pub applied: LiteMap<Identity, u64>,
    /// The operations that some peer has not acknowledged.
    pub outbox: Outbox,
    /// The last change of the total, in [`Variant::PlainLww`].
    pub stamp: Stamp,
}

impl Disk {
    /// The identity of the node that owns this disk.
    pub fn identity(&self, node: NodeId) -> Identity {
        Identity { node, life: self.life }
    }
}

/// Volatile state.
#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub enum Node {
    /// A replica, with a copy of its value for [`Protocol::select`].
    Replica(Buffer, i64),
    /// A client.
    Client(Client),
}

impl Counters {
    /// A correct PN-counter with one client for each replica.
    pub fn new(mode: Mode, replicas: u16) -> Self {
        Self {
            mode,
            replicas,
            clients: replicas,
            gossip: Gossip::Push,
            to_all: false,
            gossip_every: Micros::from_ms(500),
            subtracts: true,
            checksum: false,
            lies: 0,
            retry_after: Micros::from_ms(500),
            write_every: Micros::ZERO,
            variants: Variants::NONE,
        }
    }

    /// All replicas.
    pub fn replica_ids(&self) -> impl Iterator<Item = NodeId> + use<> {
        (0..self.replicas).map(NodeId)
    }

    /// All replicas except one.
    pub fn peers(&self, of: NodeId) -> impl Iterator<Item = NodeId> + use<> {
        self.replica_ids().filter(move |id| *id != of)
    }

    /// Whether a node is a replica.
    pub fn is_replica(&self, id: NodeId) -> bool {
        id.0 < self.replicas
    }

    /// The replica that serves a client.
    pub fn home(&self, client: NodeId) -> NodeId {
        NodeId(client.0 % self.replicas)
    }

    /// Whether the last writer wins.
    pub fn is_lww(&self) -> bool {
        self.mode == Mode::State && self.variants.has(Variant::PlainLww)
    }

    /// Whether replicas exchange slots.
    pub fn has_slots(&self) -> bool {
        self.mode != Mode::Op && !self.is_lww()
    }

    /// The sum of all updates that a replica knows.
    pub fn total(&self, disk: &Disk) -> Count {
        if self.has_slots() { disk.counter.total() } else { disk.total }
    }
}

impl Protocol for Counters {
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
        if disk.life == 0 {
            disk.life = cx.random().between(1, u64::MAX);
        }
        if !self.is_replica(cx.me()) {
            return Node::Client(Client::start(self, cx));
        }
        if self.variants.has(Variant::SlotForgotten) {
            disk.counter.remove(disk.identity(cx.me()));
        }
        cx.arm(Timer::Gossip, self.gossip_every);
        Node::Replica(Buffer::start(self, cx), self.total(disk).value())
    }

    fn on_message(&self, node: &mut Node, disk: &mut Disk, from: NodeId, message: &Message, cx: &mut Cx<Self>) {
        match (node, message) {
            (Node::Replica(buffer, value), _) => {
                self.receive(buffer, disk, from, message, cx);
                *value = self.total(disk).value();
            }
            (Node::Client(client), Message::Answer(ticket, reply)) => {
                client.finish(*ticket, *reply, cx);
                client.begin_next(self, disk, cx);
            }
            (Node::Client(_), _) => {}
        }
    }

    fn on_timer(&self, node: &mut Node, disk: &mut Disk, timer: Timer, cx: &mut Cx<Self>) {
        match (node, timer) {
            (Node::Replica(buffer, _), _) => self.gossip(buffer, disk, cx),
            (Node::Client(client), Timer::Next) => {
                cx.arm(Timer::Next, self.write_every);
                if client.waiting.is_none() {
                    client.submit(self, disk, Request::Add(1), cx);
                }
            }
            (Node::Client(client), _) => client.retry(self, cx),
        }
    }

    fn on_request(&self, node: &mut Node, disk: &mut Disk, request: Request, cx: &mut Cx<Self>) {
        if let Node::Client(client) = node {
            client.submit(self, disk, request, cx);
        }
    }

    /// Role 0 is the replica with the largest value.
    fn select(&self, role: u8, nodes: &[Option<&Node>]) -> Option<NodeId> {
        let values = self.replica_ids().zip(nodes).filter_map(|(id, node)| match node {
            Some(Node::Replica(_, value)) if role == 0 => Some((*value, id)),
            _ => None,
        });
        values.max().map(|(_, id)| id)
    }
}
