//! Primary and backup: files that survive the loss of a server, with views decided by a third node, as in MIT lab 2; or
//! a chain of servers, after van Renesse and Schneider 2004.
//!
//! # What it solves
//! Clients read and write files, and go on doing so when a server is lost. Every write that was answered is still there.
//!
//! # What it assumes
//! Messages may be lost, delayed, duplicated and reordered, but not forged. Servers may stop and start again, even with an
//! empty disk. The log node and the clients keep their disks. *Safety needs no clock.*
//! There is one log node; when it is lost, the servers go on,
//! but nobody takes over any more. A primary and a backup that cannot talk while the log node hears both are stuck.
//! So is a view whose first member cannot learn of it.
//!
//! # How it works
//! Servers ping the *log node*. It decides on numbered *views*: who is primary, and who are the backups (`keeper`). A new
//! primary first copies its whole log to all members of its view, then serves (`replica`). What a client asks becomes a
//! record; when *all* members have it on disk, it is carried out and answered (`writes`). In a chain, records travel from
//! the first server to the last, which answers.
//!
//! # Why it is safe
//! 1. The log node changes a view only when its first member has confirmed it. Then every member was given the log.
//! 2. A record is answered when all members of its view hold it. The first member of the next view is one of them. It left
//!    the old view before it copied its log, so its log has every record that was or will be answered in the old view.
//! 3. The next view is confirmed only when all its members hold that log. So by induction every answered record is at its
//!    index in the log of every later server that serves first.
//! 4. An old primary that knows nothing of this needs the confirmation of that very server in the old view, and is refused.
//!
//! # What ties a reply to its request
//! - An answer repeats the client's request number, which is kept on disk and in the log. So no primary logs a late
//!   copy of a request that it has, or of an older one. A wiped client reuses numbers: its requests are then ignored,
//!   or get an earlier request's answer and are never carried out.
//! - `Installed`, `Ack`, `Have` and `Fix` name their view, and count only in it. Once a member has the view's log,
//!   that log only grows in the view, also across a restart. So a late confirmation is still true, and a repeated
//!   `Install`, `Fix` or `Forward` overwrites nothing.
//! - `View` and `Refuse` answer nothing in particular: a server takes a view only if its number is higher. A late ping
//!   can make a dead server count as alive for one more dead time, but confirms only the view that it names.
//! - `Lease` names its view, and repeats the end that was asked for, so a delay only shortens it.
//! - `Admit` repeats the new disk's identity. All views of the old disk are over by then, so its late messages confirm
//!   nothing. A late `NewDisk` from a disk before the present one can at worst get the server replaced.
//!
//! # What is decided here
//! - A read is a record like a write, so a deposed primary cannot answer it. With leases, the primary or the
//!   tail answers reads at once (`leases`). Only that option depends on clocks.
//! - A view that was not confirmed keeps its first member, even if it is silent (MIT lab 2). If it never comes back,
//!   nobody serves: better stuck than wrong.
//! - A server that has counted as dead joins a view again only after it has stayed alive for a whole dead time.
//! - A member that comes back with an empty disk counts as dead (`disks`).
//! - A view begins with a copy of the whole log, or with only the missing records, as in the paper (`suffix`).
//! - The log node can be a *witness*: it then keeps the second copy while a view has only one server. It never serves.
//!   Optionally, it restores another server from that copy when the lone server is lost.
//!
//! Servers are the nodes `0..replicas`, the log node is the one after them, and clients follow.
//!
//! [paper]: https://www.cs.cornell.edu/home/rvr/papers/OSDI04.pdf
//! [van Renesse and Schneider 2004]: https://www.cs.cornell.edu/home/rvr/papers/OSDI04.pdf
//! [MIT lab 2]: https://nil.csail.mit.edu/6.824/2015/labs/lab-2.html

mod disks;
mod keeper;
mod leases;
mod message;
mod old;
mod replica;
mod state;
mod suffix;
#[cfg(test)]
mod tests;
mod writes;

pub use message::{Index, Message, Note, Record, Timer, View, ViewNumber};
pub use state::{Book, Disk, Event, Happened, Keeper, Node, Replica};

pub use engine::protocols::client::QUEUE_MAX;

use engine::protocols::Edition;
use engine::protocols::served::{Asked, Served, Server, ServerCx};
use engine::protocols::variants::{Variants, together};
use engine::sim::{Micros, NodeId};
use serde::{Deserialize, Serialize};

/// Clients, servers and the log node together.
pub type Store = Served<PrimaryBackup>;
/// The context passed to a server's handlers.
type Context<'a, 'b> = ServerCx<'a, 'b, PrimaryBackup>;

/// A rule removed or added, to show why the rules are needed.
#[derive(Copy, Clone, PartialEq, Eq, Hash, Debug, Default, Serialize, Deserialize)]
pub enum Variant {
    /// All rules are kept.
    #[default]
    None,
    /// A primary answers when its own disk has the record.
    AckEarly,
    /// A server takes and confirms records of any view, in any role.
    NoFencing,
    /// A backup that hears nothing from its primary makes a view of itself.
    Alone,
    /// A primary lets readers see writes that the backups do not have yet.
    VisibleEarly,
    /// The log is in memory only; a restarted server resumes its role, and its backups copy its
    /// log.
    ForgetsAndLeads,
    /// A returning server keeps its records, and accepts only those that follow them.
    KeepsSuffix,
    /// A new primary serves, and confirms its view, before the backups hold its log.
    ServesAtOnce,
    /// A primary answers when more than half of the members hold the record.
    MajorityEnough,
    /// A primary commits only records in its own log. This changes nothing: its log is the longest.
    OwnDiskChecked,
    /// A server checks the sender of records. This changes nothing: only one server sends records
    /// in a view.
    SenderChecked,
    /// A new primary confirms records of the old view until it has copied its log.
    FencesLate,
    /// A server begins a view without the records that it has missed.
    SkipsMissing,
    /// Disks have no identity. The log node recognises a new disk only while it is empty.
    NoDiskIdentity,
}

together!(Variant);

/// How records flow between servers, and which server replies.
#[derive(Copy, Clone, PartialEq, Eq, Debug)]
pub enum Mode {
    /// A primary sends to every backup, and answers.
    Pair,
    /// Each server sends to the next, and the last one answers.
    Chain,
}

/// How long a client waits for the backups.
#[derive(Copy, Clone, PartialEq, Eq, Debug)]
pub enum Wait {
    /// Until all of them hold the record (synchronous).
    All,
    /// At most this long (semi-synchronous).
    AtMost(Micros),
    /// Not at all (asynchronous).
    None,
}

/// The servers and the log node, with their configuration.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct PrimaryBackup {
    /// How records flow between servers.
    pub mode: Mode,
    /// How many servers can keep files.
    pub replicas: u16,
    /// How many of them a view is to have; the others are spare.
    pub members: u16,
    /// How long a client waits for the backups.
    pub wait: Wait,
    /// How often records are sent when clients do not wait for the backups.
    pub ship_interval: Micros,
    /// How often a server pings the log node.
    pub ping_interval: Micros,
    /// After how many intervals without a ping a server counts as dead.
    pub dead_pings: u32,
    /// Whether reads bypass the log under a lease.
    pub leases: bool,
    /// Whether a view begins with only the missing records.
    pub sends_suffix: bool,
    /// Whether the log node stores records while a view has only one server.
    pub witness: bool,
    /// Whether the witness restores another server when a lone server is lost.
    pub restores: bool,
    /// Whether a restart loses the newest view. This is unsafe: the server then confirms records of an older view.
    pub forgets_view: bool,
    /// The rules that are left out or put in.
    pub variants: Variants<Variant>,
    /// Which of the faults in `old` it has. The newest edition has none.
    pub edition: Edition,
}

impl PrimaryBackup {
    /// The given number of servers, all of them members, with the timing of MIT lab 2: a ping every
    /// 100 ms, and a timeout of five missed pings.
    pub fn new(mode: Mode, replicas: u16) -> Self {
        Self {
            mode,
            replicas,
            members: replicas,
            wait: Wait::All,
            ship_interval: Micros::from_ms(100),
            ping_interval: Micros::from_ms(100),
            dead_pings: 5,
            leases: false,
            sends_suffix: false,
            witness: false,
            restores: false,
            forgets_view: false,
            variants: Variants::NONE,
            edition: Edition::NEWEST,
        }
    }

    /// The log node.
    pub fn keeper(&self) -> NodeId {
        NodeId(self.replicas)
    }

    /// Every server that can keep files.
    pub fn replica_ids(&self) -> impl Iterator<Item = NodeId> + use<> {
        (0..self.replicas).map(NodeId)
    }

    /// How long a server may be silent before it counts as dead.
    pub fn dead_time(&self) -> Micros {
        Micros(self.ping_interval.0 * u64::from(self.dead_pings))
    }
}

impl Server for PrimaryBackup {
    type Node = Node;
    type Disk = Disk;
    type Message = Message;
    type Timer = Timer;
    type Note = Note;

    fn servers(&self) -> u16 {
        self.replicas + 1
    }

    fn asked(&self) -> u16 {
        self.replicas
    }

    /// The last server of a chain answers, but the first one takes requests.
    fn ask_who_answered(&self) -> bool {
        self.mode == Mode::Pair
    }

    fn boot(&self, disk: &mut Disk, cx: &mut Context) -> Node {
        if cx.me() == self.keeper() {
            Node::Keeper(self.boot_keeper(&disk.book, cx))
        } else {
            Node::Replica(self.boot_replica(disk, cx))
        }
    }

    fn on_ask(&self, node: &mut Node, disk: &mut Disk, asked: Asked, cx: &mut Context) {
        if let Node::Replica(node) = node
            && !self.read(node, disk, asked, cx)
        {
            self.on_ask(node, disk, asked, cx);
        }
    }

    fn on_message(&self, node: &mut Node, disk: &mut Disk, from: NodeId, message: &Message, cx: &mut Context) {
        let node = match node {
            Node::Keeper(keeper) => return self.on_keeper_message(keeper, disk, from, message, cx),
            Node::Replica(node) => node,
        };
        match message {
            Message::Admit(identity, view) => self.on_admit(node, disk, (*identity, view), cx),
            // Any other message may be meant for the old disk.
            _ if disk.is_new => {}
            Message::View(view) => self.on_view(node, disk, view, cx),
            Message::Refuse(view) => self.on_refuse(node, disk, view, cx),
            Message::Install { view, log } => self.on_install(node, disk, (from, view, log), cx),
            Message::Installed { view, upto } => {
                self.on_installed(node, disk, (from, *view, *upto), cx);
            }
            Message::Forward { view, after, records, safe } => {
                self.on_forward(node, disk, from, (*view, *after, records, *safe), cx)
            }
            Message::Ack { view, upto } => self.on_ack(node, disk, (from, *view, *upto), cx),
            Message::Beat(view) if *view == disk.seen.number => self.listen(disk, cx),
            Message::Lease(view, until_us) => self.on_lease(node, disk, *view, *until_us),
            Message::Relay(asked) => self.on_ask(node, disk, *asked, cx),
            Message::Link(view) => self.on_link(node, disk, (from, view), cx),
            Message::Have(view, last, record) => self.on_have(disk, from, (*view, *last, *record), cx),
            Message::Fix(view, after, records) => self.on_fix(node, disk, from, (*view, *after, records), cx),
            // Only the log node is pinged.
            Message::Beat(_) | Message::Ping { .. } | Message::Renew(..) | Message::NewDisk(_) => {}
        }
    }

    fn on_timer(&self, node: &mut Node, disk: &mut Disk, timer: Timer, cx: &mut Context) {
        match (node, timer) {
            (Node::Keeper(keeper), Timer::Dead(id)) => {
                self.on_dead(keeper, &mut disk.book, id, cx);
            }
            (Node::Replica(node), Timer::Ping) => self.on_ping_timer(node, disk, cx),
            (Node::Replica(node), Timer::Resend) => {
                self.supply(node, disk, self.wait != Wait::None, cx);
            }
            (Node::Replica(node), Timer::Ship) => {
                self.supply(node, disk, true, cx);
                cx.arm(Timer::Ship, self.ship_interval);
            }
            (Node::Replica(node), Timer::WaitMax(index)) => {
                self.on_wait_max(node, disk, index, cx);
            }
            (Node::Replica(node), Timer::Alone) => self.on_alone(node, disk, cx),
            // No other timer is ever armed at that kind of node.
            (Node::Keeper(_), _) | (Node::Replica(_), Timer::Dead(_)) => {}
        }
    }

    fn select(&self, role: u8, nodes: &[Option<&Node>]) -> Option<NodeId> {
        let serves = |node: &Option<&Node>| node.and_then(Node::replica)?.serves;
        let first = (0..).map(NodeId).zip(nodes);
        let first = first.filter_map(|(id, node)| Some((serves(node)?, id)));
        first.max().map(|(_, id)| id).filter(|_| role == 0)
    }
}
