//! Practical Byzantine Fault Tolerance, for one slot ([Castro and Liskov 1999][paper]).
//!
//! # What it solves
//! A client has signed two requests, A and B. All honest replicas must execute the same one first, although some
//! replicas lie, and the primary may be among them.
//!
//! # What it assumes
//! Of n replicas, at most f = ⌊(n − 1)/3⌋ ever lie or lose their disk. Nobody can forge a signature. Messages may be
//! lost, duplicated, delayed and reordered, and any node may crash or pause. Only progress needs timely messages.
//!
//! # How it works
//! The primary proposes a request, and each backup tells all others what it was proposed. A replica is *prepared* when a
//! quorum agrees, and then tells all others that too. It executes when a quorum is prepared. If that takes too long, the
//! replicas move to the next view, whose primary must propose the request that was prepared last, if any was.
//!
//! # Why it is safe
//! Two quorums share more than f replicas, so they share an honest one. That replica votes for one request in a view, so
//! only one request can be prepared in it. If a request was executed, a quorum was prepared for it. The quorum that begins
//! the next view includes an honest one of those, which shows its proof. So every later view has the same request.
//!
//! # What ties a reply to its request
//! - A prepare or commit names its view and request. It counts only in that view, and once for each sender. A replica's
//!   view is on disk, so a restart never returns to an earlier one.
//! - A view change names the view that it wants, and only each sender's highest is kept. A new view must show a quorum
//!   of them for exactly that view. A late proposal is ignored if its view is over, or already has a proposal.
//! - Nothing ties `Reply` or `Decided` to a request. There is only one decision, so a late one is still true, also for
//!   a client that has restarted. A replica that has executed answers a late `Request` with the same reply.
//! - A wiped replica may vote again in an old view, differently. It therefore counts among the f faulty ones.
//!
//! # What is decided here
//! - The quorum is ⌊(n + f)/2⌋ + 1. For the paper's n = 3f + 1, that is its 2f + 1.
//! - Signatures are not computed. No lie here needs a forged one, so every proof in a message is real. A real
//!   replica verifies each: a quorum of signed prepares in a view change, and of signed commits in `Decided`.
//! - Where no request was prepared, the paper proposes one that does nothing. Here the primary proposes A in even views
//!   and B in odd ones, so that the reader can see when it was not free to choose.
//! - The paper omits lost messages. Here a replica repeats its view change, and one that has executed answers that with
//!   its quorum of commits.
//! - A replica's state is on disk. Timeouts double with each view, up to eight times the first.
//!
//! [paper]: https://pmg.csail.mit.edu/papers/osdi99.pdf

mod client;
pub mod lies;
mod message;
mod normal;
mod state;
#[cfg(test)]
mod tests;
mod view_change;

pub use message::{Message, Note, Request, Timer};
pub use state::{Change, Client, Node, Proof, Replica, Value, Votes};
pub(crate) use view_change::required;

use engine::protocols::variants::Variants;
use engine::sim::{Cx, Micros, NodeId, Protocol};

/// The client. The replicas are the nodes from 1 on.
pub const CLIENT: NodeId = NodeId(0);

/// A rule that is left out, or one that is put in.
#[derive(Copy, Clone, PartialEq, Eq, Debug)]
pub enum Variant {
    /// The correct algorithm.
    None,
    /// A replica executes as soon as it is prepared.
    NoCommit,
    /// It counts votes, whoever sent them.
    CountsMessages,
    /// The quorum is 2f + 1, however many replicas there are.
    TwoFPlusOne,
    /// A view change has no proof of what was prepared.
    ForgetsProof,
    /// A backup does not compare a new view's proposal with its proofs.
    TrustsNewView,
    /// The client accepts the first reply.
    FirstReply,
    /// A replica ignores a second proposal by its sender. This is harmless, since it accepts only one in a view anyway.
    IgnoresSecondProposal,
}

engine::together!(Variant);

/// The algorithm, with its settings.
#[derive(Clone, Debug)]
pub struct Pbft {
    /// How many replicas there are, at most 31.
    pub replicas: u16,
    /// Whether a quorum is all of them.
    pub waits_for_all: bool,
    /// Whether replicas vote. Otherwise they execute what the primary proposes.
    pub votes: bool,
    /// The replicas that can be made to lie, as bits. The algorithm does not know them.
    pub liars: u32,
    /// How long a replica waits in the first view.
    pub timeout: Micros,
    /// The rules that are changed.
    pub variants: Variants<Variant>,
}

impl Pbft {
    /// The replicas.
    pub fn replica_ids(&self) -> impl DoubleEndedIterator<Item = NodeId> + Clone + use<> {
        (1..=self.replicas).map(NodeId)
    }

    /// How many liars it tolerates.
    pub fn f(&self) -> u32 {
        u32::from(self.replicas - 1) / 3
    }

    /// How many replicas must agree.
    pub fn quorum(&self) -> u32 {
        match self.waits_for_all {
            true => self.replicas.into(),
            false if self.variants.has(Variant::TwoFPlusOne) => 2 * self.f() + 1,
            false => (u32::from(self.replicas) + self.f()) / 2 + 1,
        }
    }

    /// The primary of a view.
    pub fn primary(&self, view: u32) -> NodeId {
        NodeId((view % u32::from(self.replicas)) as u16 + 1)
    }
}

impl Protocol for Pbft {
    type Node = Node;
    type Disk = Replica;
    type Message = Message;
    type Timer = Timer;
    type Request = Request;
    type Reply = Value;
    type Note = Note;

    fn node_count(&self) -> u16 {
        self.replicas + 1
    }

    fn boot(&self, disk: &mut Replica, cx: &mut Cx<Self>) -> Node {
        if cx.me() == CLIENT {
            return Node::Client(Client::default());
        }
        if disk.is_waiting {
            self.arm_timeout(disk, cx);
        }
        Node::Replica
    }

    fn on_message(&self, node: &mut Node, disk: &mut Replica, from: NodeId, message: &Message, cx: &mut Cx<Self>) {
        match (node, message) {
            (Node::Client(client), Message::Reply { value }) => self.on_reply(client, from, *value, cx),
            // Votes mean nothing to a liar that casts none.
            (Node::Replica, Message::Prepare { .. } | Message::Commit { .. }) if lies::is_mute(cx.lie()) => {}
            (Node::Replica, Message::Request) => self.on_requests(disk, from, cx),
            // All other messages count only with a replica's signature.
            _ if from == CLIENT => {}
            (Node::Replica, Message::Propose { value }) => self.on_propose(disk, from, *value, cx),
            (Node::Replica, Message::Prepare { view, value }) => self.on_prepare(disk, from, *view, *value, cx),
            (Node::Replica, Message::Commit { view, value }) => self.on_commit(disk, from, *view, *value, cx),
            (Node::Replica, Message::ViewChange { view, proof }) => {
                self.on_view_change(disk, Change { from, view: *view, proof: *proof }, cx)
            }
            (Node::Replica, Message::NewView { view, value, changes }) => {
                self.on_new_view(disk, from, *view, *value, changes, cx)
            }
            (Node::Replica, Message::Decided { proof }) => self.execute(disk, *proof, cx),
            _ => {}
        }
    }

    fn on_timer(&self, node: &mut Node, disk: &mut Replica, _: Timer, cx: &mut Cx<Self>) {
        match node {
            Node::Client(_) => self.ask_everyone(cx),
            // Once it is honest again, the client's next request starts its timer.
            Node::Replica if lies::is_mute(cx.lie()) => disk.is_waiting = false,
            Node::Replica => self.on_timeout(disk, cx),
        }
    }

    fn on_request(&self, node: &mut Node, _: &mut Replica, request: Request, cx: &mut Cx<Self>) {
        match node {
            Node::Client(client) if !client.has_asked => self.ask_primary(client, request, cx),
            _ => cx.note(Note::Declined),
        }
    }
}
