//! A small shop, put together from the mechanisms of other lessons.
//!
//! # What it solves
//! Users ask for pages and place orders. The shop should serve them, keep every order that it has confirmed, and charge
//! each order once. A [`Design`] says which parts it has for that, and each part has a file here.
//!
//! # What it assumes
//! Messages may be lost, duplicated, delayed and reordered. Any node may crash or pause, but its disk survives. Fencing
//! also assumes that no clock runs more than 5 % fast or slow. Monotonic clocks here go on through a restart. A real one
//! starts again, so a real primary must ignore a lease that answers a request from before its restart.
//!
//! # How it works
//! The balancer passes a request to a server. The server reads a page from the cache, or else from the database. It stores
//! an order in the database, and then has the provider charge it.
//!
//! # Why it is safe
//! Only some designs are. With a key, the provider remembers each order on disk, so it charges none twice. Without
//! failover, the primary's disk has every confirmed order. With failover, the standby has them all only if the primary
//! always waits for it. With fencing, the primary's lease ends before the monitor promotes the standby. With three
//! copies, an order is confirmed once Raft has committed it, so every later leader has it.
//!
//! # What ties a reply to its request
//! An answer about a page, an order or a payment repeats the `Call`: the number of the request, and of the attempt. The
//! users keep their last number on disk. If they lose it, a key makes the provider take a new order for a paid one. A
//! late copy of a request is carried out again. A table holds each order once, but only a key prevents a second charge.
//!
//! A `Lease` repeats the time of its `Beat`, and counts from then. `Holds` and `Copy` name no request. They give the
//! length of a log that only grows, so a late one does no harm, and the backup takes a length only from the primary
//! that it knows. But a standby that has lost its disk refuses all shipments until the primary restarts and ships from
//! the beginning. `Leads` carries its term, and `Promoted` is never taken back. Raft's own messages follow that crate's
//! rules.
//!
//! Nothing ties `Healthy` to a probe. A late one brings a dead server back until it has missed two more probes.
//!
//! # What is decided here
//! - With a standby, there is one failover in a run, and no way back.
//! - An order that was reported as failed may have been stored and charged.
//! - The sizes and times are invented, so that an overload takes seconds.

mod backup;
mod balancer;
mod cache;
mod database;
pub(crate) mod design;
mod message;
mod monitor;
mod old;
mod orders;
mod provider;
mod replica;
mod server;
mod users;

pub(crate) use balancer::Balancer;
pub(crate) use cache::{Cache, PAGES};
pub(crate) use database::{Database, LARGE_WORK, SMALL_WORK};
pub(crate) use design::{Backup, Checks, Design, Part, Payment, Retries, Standby};
pub(crate) use message::{Call, Entry, Message, Note, ORDER_EVERY, Request, Timer, Wait, is_order};
pub(crate) use monitor::Monitor;
pub(crate) use orders::Orders;
pub(crate) use replica::table_to_be;
pub(crate) use server::{Server, WORKERS};
pub(crate) use users::{GAP, RUSH_TIMES, Users};

use engine::protocols::Edition;
use engine::protocols::variants::{Variants, together};
use engine::sim::{Cx, Micros, NodeId, Protocol};

pub(crate) const USERS: NodeId = NodeId(0);
pub(crate) const BALANCER: NodeId = NodeId(1);
pub(crate) const PROVIDER: NodeId = NodeId(2);
/// The database that is the primary until a failover.
pub(crate) const PRIMARY: NodeId = NodeId(3);
/// The second database, in a design that has one.
pub(crate) const STANDBY: NodeId = NodeId(4);

/// A rule that is left out, or one that is put in.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Variant {
    None,
    /// The provider charges an order again, although it knows its key.
    IgnoresKey,
    /// The primary serves without a lease.
    IgnoresLease,
    /// The monitor does not wait for the lease to end.
    PromotesEarly,
    /// A primary that restarts takes a lease for granted.
    LeaseAtRestart,
    /// A lease counts from its arrival.
    LeaseFromArrival,
    /// A primary that hears of the failover gives up its lease.
    DropsLease,
}

together!(Variant);

/// The shop.
#[derive(Clone, Debug)]
pub struct Shop {
    pub(crate) design: Design,
    /// Whether users come from the start. Otherwise they wait until the shop is opened.
    pub(crate) is_open: bool,
    /// The request whose messages the stage labels. No handler reads it.
    pub(crate) followed: u32,
    pub(crate) variants: Variants<Variant>,
    /// Which of the faults in `old` it has. The newest edition has none.
    pub(crate) edition: Edition,
}

/// The memory of a part.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub enum Node {
    /// All users.
    Users(Users),
    /// The balancer.
    Balancer(Balancer),
    /// A server.
    Server(Server),
    /// A cache.
    Cache(Cache),
    /// The primary or the standby.
    Database(Database),
    /// The provider, which keeps everything on disk.
    Provider,
    /// The monitor.
    Monitor(Monitor),
    /// The backup, and how much of the log it has read.
    Backup(u32),
}

/// What survives a crash. Each part uses only its own fields.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub struct Disk {
    /// The orders that are confirmed (users), still to be charged (a server), charged (the provider), in the table (a
    /// database), or saved (the backup).
    pub(crate) orders: Orders,
    /// The provider: the orders that it has charged more than once.
    pub(crate) repeated: Orders,
    /// A database: every change of its table.
    pub(crate) log: Vec<Entry>,
    /// Whether the node knows of the failover.
    pub(crate) is_promoted: bool,
    /// The users: the number of the last request, and of the last order that was placed by hand.
    pub(crate) last: u32,
    pub(crate) by_hand: u32,
    /// The users: whether the shop was last opened or closed.
    pub(crate) is_open: Option<bool>,
    /// The users: whether a rush was last begun or ended.
    pub(crate) is_rush: Option<bool>,
    /// The provider: whether it declines every seventh card.
    pub(crate) declines_cards: bool,
    /// One of three databases: Raft's own state, and the index of the last entry that has changed the table.
    pub(crate) raft: raft::protocol::Disk,
    pub(crate) applied: raft::protocol::Index,
    /// The latest leader that a server or the backup has heard of, with its term. A database notes only its own wins.
    pub(crate) leader: Option<(raft::protocol::Term, NodeId)>,
}

impl Disk {
    /// The primary, as far as this node knows.
    pub(crate) fn primary(&self) -> NodeId {
        self.leader.map_or(if self.is_promoted { STANDBY } else { PRIMARY }, |(_, leader)| leader)
    }

    fn hear_of_leader(&mut self, term: raft::protocol::Term, leader: NodeId) {
        self.leader = self.leader.max(Some((term, leader)));
    }
}

/// A random time between half and one and a half times the mean.
fn about(mean: Micros, cx: &mut Cx<Shop>) -> Micros {
    cx.random().span(Micros(mean.0 / 2), Micros(mean.0 + mean.0 / 2))
}

impl Protocol for Shop {
    type Node = Node;
    type Disk = Disk;
    type Message = Message;
    type Timer = Timer;
    type Request = Request;
    /// The number of the order that was confirmed.
    type Reply = u32;
    type Note = Note;

    fn node_count(&self) -> u16 {
        self.design.node_count()
    }

    fn boot(&self, disk: &mut Disk, cx: &mut Cx<Self>) -> Node {
        match self.design.part(cx.me()) {
            Part::Users => Node::Users(Users::boot(self, disk, cx)),
            Part::Balancer => Node::Balancer(Balancer::boot(self, cx)),
            Part::Provider => Node::Provider,
            Part::Database(_) => Node::Database(Database::boot(self, disk, cx)),
            Part::Server(_) => Node::Server(Server::boot(self, cx)),
            Part::Cache(_) => Node::Cache(Cache::boot(cx)),
            Part::Monitor => Node::Monitor(Monitor::boot(self, cx)),
            Part::Backup => Node::Backup(backup::boot(cx)),
        }
    }

    fn on_message(&self, node: &mut Node, disk: &mut Disk, from: NodeId, message: &Message, cx: &mut Cx<Self>) {
        match node {
            Node::Users(users) => users.on_message(self, disk, message, cx),
            Node::Balancer(balancer) => balancer.on_message(self, from, message, cx),
            Node::Server(server) => server.on_message(self, disk, from, message, cx),
            Node::Cache(cache) => cache.on_message(from, message, cx),
            Node::Database(database) => database.on_message(self, disk, from, message, cx),
            Node::Provider => provider::on_message(self, disk, from, message, cx),
            Node::Monitor(monitor) => monitor.on_message(self, disk, message, cx),
            Node::Backup(read) => backup::on_message(self, read, disk, from, message),
        }
    }

    fn on_timer(&self, node: &mut Node, disk: &mut Disk, timer: Timer, cx: &mut Cx<Self>) {
        match node {
            Node::Users(users) => users.on_timer(self, disk, timer, cx),
            Node::Balancer(balancer) => balancer.on_timer(self, cx),
            Node::Server(server) => server.on_timer(self, disk, timer, cx),
            Node::Cache(_) => {}
            Node::Database(database) => database.on_timer(self, disk, timer, cx),
            Node::Provider => provider::on_timer(timer, cx),
            Node::Monitor(monitor) => monitor.on_timer(self, disk, cx),
            Node::Backup(read) => backup::on_timer(self, *read, disk, cx),
        }
    }

    fn on_request(&self, node: &mut Node, disk: &mut Disk, request: Request, cx: &mut Cx<Self>) {
        match (node, request) {
            (Node::Users(users), Request::Order) => users.order(disk, cx),
            (Node::Users(_), Request::Open | Request::Close) => users::admit(request == Request::Open, disk, cx),
            (Node::Database(database), Request::Delete) => database.delete(disk, cx),
            (Node::Users(_), Request::Rush | Request::EndRush) => disk.is_rush = Some(request == Request::Rush),
            (Node::Provider, Request::DeclineCards) => disk.declines_cards = true,
            (Node::Backup(_), Request::Restore) => backup::restore(disk, cx),
            // The task of a level judges it. The shop goes on as it is.
            (_, Request::Submit { .. } | Request::SubmitOwn { .. }) => {}
            _ => cx.note(Note::Declines),
        }
    }
}
