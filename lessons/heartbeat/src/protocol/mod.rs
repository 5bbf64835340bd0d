//! Heartbeats: detecting which nodes are alive, as far as silence can reveal it. The timeout is
//! either fixed, following Chen, Toueg and Aguilera 2002, "On the Quality of Service of Failure
//! Detectors", or learned by the monitor (`accrual`). A group can also do without a monitor (`swim`).
//!
//! # What it solves
//! A monitor wants to know which servers run. Every server sends it a heartbeat at a fixed interval, and
//! the monitor acknowledges each. A node that hears nothing from another for too long *suspects* it: the
//! monitor suspects a server whose heartbeats stay away, and a server suspects the monitor when its
//! acknowledgements do. If it is told to, the monitor orders suspected servers to stop, so that others can
//! take over their work.
//!
//! # What it assumes
//! Nodes stop and start again, and remember nothing of it. Messages can be lost, doubled, delayed and
//! reordered. Each node has a *monotonic* clock, which goes on through crashes and never jumps; the clocks of
//! two nodes need not agree, but must run at nearly the same rate. Nothing bounds how long a message takes, so
//! no detector can be right all the time (Chandra and Toueg 1996). This one is right while delays vary by less
//! than what the timeout leaves beyond the interval.
//!
//! # How it works
//! A heartbeat says when it was sent, by the clock of its sender. It proves that the sender lived *then*, not
//! when it arrives. The monitor remembers how far the last eight heartbeats arrived after those times. This
//! mixes the delay with the difference between the two clocks; the least of the eight is close to what a heartbeat
//! takes at best. Time of sending + least delay + timeout is the *freshness point*: when it passes and no newer
//! heartbeat has come, the server is suspected. (The paper's NFD-E estimates with a mean over the last
//! heartbeats; with the least of them, a heartbeat that was held up on its way never adds time.) An
//! acknowledgement repeats the time of its heartbeat, so a server judges the monitor by the same rule, with its
//! own clock alone.
//!
//! # Why it is right
//! 1. *Completeness*: a node that is down sends nothing. Once its last message has arrived, nothing moves the
//!    freshness point, and the watcher's clock passes it.
//! 2. *Accuracy*: the next heartbeat of a server that runs arrives one interval and the variation of the delay
//!    after the last one at the latest. The timeout is longer.
//! 3. *The watcher's own pause* is no evidence against others: their heartbeats may be waiting for it. A watcher
//!    that checks later than it meant to has not run meanwhile, and judges nobody for one timeout. A slow watcher
//!    is always late, so this has a limit: it judges a node that was silent for a timeout between two earlier checks.
//! 4. *Doubt*: many servers seldom crash at once, but one broken link of the monitor makes all of them silent. So
//!    a monitor that trusts no majority of its servers goes on suspecting, but gives no orders. Servers that are cut off
//!    together do not fall silent at the same moment, and do not come back at the same moment. So two intervals pass
//!    between a suspicion and the order, and between the end of a doubt and the next order.
//!
//! # What ties a reply to its request
//! Readings of the server's monotonic clock do. That clock survives a restart, and nothing is on disk to be wiped.
//! - An acknowledgement repeats when its heartbeat was sent. A server ignores it if it has had a newer one, or if the
//!   heartbeat is older than its own start.
//! - A late copy of a heartbeat is acknowledged, and changes nothing once a newer one was heard. A monitor that has
//!   just started knows no newer one, so an old heartbeat makes it trust a dead server for one timeout.
//! - An order names the last heartbeat heard, and its confirmation repeats that. Only the confirmation of the standing
//!   order ends it. A monitor that restarts forgets its orders.
//! - A late copy of an order is confirmed again. It stops no process that started after the heartbeat that it names;
//!   a start in the very same microsecond counts as before.
//!
//! # What is decided here
//! - Watchers check nodes at a fixed pace, instead of having a timer for each node. A node that goes on after a pause
//!   then finds out first that it was away.
//! - An order is repeated until the server confirms it, also when heartbeats come again: somebody else may have the
//!   server's work by then. A server that has started anew since it was last heard confirms and goes on, since the
//!   process that the order was for is gone.
//! - A clock that runs at half its rate makes its node suspected: its heartbeats do come late.
//! - A lasting delay is adopted after eight heartbeats: it cannot be told from a difference between the clocks.
//!   The delay of the first heartbeat that a watcher hears after its start is adopted at once, however long it is.
//! - The accrual detector counts from the arrival, as in its paper. So a late heartbeat revives a dead server.
//! - With the accrual detector only the monitor learns; servers judge it by the fixed timeout. Akka leaves out
//!   intervals that end while a server is suspected. When heartbeats become slower for good, it could then go on
//!   suspecting without ever learning better, so here only outages are left out.
//!
//! Servers are the nodes `0..servers`; the monitors follow them. Each monitor judges on its own.
//!
//! [paper]: https://doi.org/10.1109/TC.2002.1004595
//! [Chen, Toueg and Aguilera 2002]: https://doi.org/10.1109/TC.2002.1004595
//! [Das, Gupta and Motivala 2002]: https://www.cs.cornell.edu/~asdas/research/dsn02-SWIM.pdf
//! [Chandra and Toueg 1996]: https://doi.org/10.1145/226643.226647
//! [Hayashibara, Défago, Yared and Katayama 2004]: https://doi.org/10.1109/RELDIS.2004.1353004

mod accrual;
mod message;
mod monitor;
mod old;
mod server;
mod swim;
#[cfg(test)]
mod tests;
mod watched;

pub use accrual::{Accrual, Distribution, OUTAGE, QUANTILES};
pub use message::{Message, Never, Note, Timer};
pub use monitor::{Monitor, Order};
pub use server::Server;
pub use swim::{Entry, Kind, Member, Packet, Probe, Status, Swim, Update};
pub use watched::{DELAYS_MAX, LocalUs, Looks, Watched};

use engine::protocols::Edition;
use engine::protocols::variants::{Variants, together};
use engine::sim::{Cx, Micros, NodeId, Protocol};

/// A rule removed or added, to show why the rules are needed.
#[derive(Copy, Clone, PartialEq, Eq, Hash, Debug, Default)]
pub enum Variant {
    /// The protocol as it is described above.
    #[default]
    None,
    /// A watcher that was paused holds the time in which it did not run against all others.
    BlamesOwnPause,
    /// A watcher measures silence by its wall clock, which can jump.
    WallClock,
    /// A heartbeat counts from its arrival, not from when it was sent: one that was held up on its way speaks for
    /// a server that may be down.
    LateCounts,
    /// The monitor orders suspected servers to stop also when it trusts hardly any.
    ActsInDoubt,
    /// The accrual detector learns from every interval, also from one in which a server or its link was down.
    OutagesCount,
    /// One heartbeat that is late is enough: the timeout is the interval.
    OneIsEnough,
    /// Once suspected, a node stays suspected.
    NeverForgives,
    /// A watcher suspects only nodes that it trusts. This changes nothing: it cannot suspect the others once more.
    OnlyTrusted,
    /// A member ignores an outdated claim to be alive, and does not tell the sender about the accusation.
    StaleAliveDropped,
    /// A claim to be alive clears an accusation of the same incarnation.
    EqualClears,
    /// A higher incarnation does not clear an accusation.
    NeverCleared,
    /// An accuser raises the incarnation of the accused.
    AccuserRaises,
    /// A member skips an update that equals its entry. This changes nothing.
    SkipsKnown,
    /// The accrual detector learns only intervals below their mean.
    OnlyShorter,
    /// The accrual detector skips negative intervals. This changes nothing: its clock is monotonic.
    SkipsNegative,
    /// A monitor in doubt still stops a server that it has suspected for two timeouts.
    DoubtExpires,
    /// A monitor that trusts nobody gives no new orders. This changes nothing: it is in doubt anyway.
    NeedsOneTrusted,
}

together!(Variant);

/// The detector with its configuration.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Heartbeat {
    /// How many servers the monitor watches.
    pub servers: u16,
    /// How many monitors watch them. A SWIM group has none.
    pub monitors: u16,
    /// The settings of SWIM, if the servers watch each other.
    pub swim: Option<Swim>,
    /// The time between two heartbeats of a server.
    pub interval: Micros,
    /// How many heartbeats in a row have to be missing before a server is suspected.
    pub missed: u16,
    /// The settings of the learned timeout (φ); `None` for the fixed timeout.
    pub accrual: Option<Accrual>,
    /// Whether the monitor orders suspected servers to stop.
    pub acts: bool,
    /// The rules that are left out or put in.
    pub variants: Variants<Variant>,
    /// Which of the faults in `old` it has. The newest edition has none.
    pub edition: Edition,
}

impl From<Swim> for Heartbeat {
    fn from(swim: Swim) -> Self {
        let plain = Self::new(swim.members);
        Self { monitors: 0, swim: Some(swim), ..plain }
    }
}

impl Heartbeat {
    /// A detector with an interval of 100 ms that waits for three missing heartbeats and gives no orders.
    pub fn new(servers: u16) -> Self {
        Self {
            servers,
            monitors: 1,
            swim: None,
            interval: Micros::from_ms(100),
            missed: 3,
            accrual: None,
            acts: false,
            variants: Variants::NONE,
            edition: Edition::NEWEST,
        }
    }

    /// How long after its expected arrival a heartbeat stays fresh. The half interval leaves room for delays that
    /// vary: exactly `missed` heartbeats in a row have to be lost.
    pub fn timeout(&self) -> Micros {
        if self.variants.has(Variant::OneIsEnough) {
            return self.interval;
        }
        Micros(self.interval.0 * (2 * u64::from(self.missed) + 1) / 2)
    }

    /// The time between two of the monitor's checks for expired timeouts.
    pub fn look_every(&self) -> Micros {
        Micros((self.interval.0 / 4).max(1))
    }

    /// Every monitor.
    pub fn monitor_ids(&self) -> impl Iterator<Item = NodeId> + use<> {
        (self.servers..self.node_count()).map(NodeId)
    }

    /// The first monitor.
    pub fn monitor(&self) -> NodeId {
        NodeId(self.servers)
    }

    /// Every server.
    pub fn server_ids(&self) -> impl Iterator<Item = NodeId> + use<> {
        (0..self.servers).map(NodeId)
    }
}

/// Volatile state, which is lost in a crash.
#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub enum Node {
    /// A server.
    Server(Server),
    /// The monitor.
    Monitor(Monitor),
    /// A member of a SWIM group.
    Member(Member),
}

impl Node {
    /// The node's state, if it is a server.
    pub fn server(&self) -> Option<&Server> {
        match self {
            Self::Server(server) => Some(server),
            Self::Monitor(_) | Self::Member(_) => None,
        }
    }

    /// The node's state, if it is a monitor.
    pub fn monitor(&self) -> Option<&Monitor> {
        match self {
            Self::Monitor(monitor) => Some(monitor),
            Self::Server(_) | Self::Member(_) => None,
        }
    }
}

impl Protocol for Heartbeat {
    type Node = Node;
    /// Nothing is stored: that a restart forgets everything is part of the problem.
    type Disk = ();
    type Message = Message;
    type Timer = Timer;
    type Request = Never;
    type Reply = Never;
    type Note = Note;

    fn node_count(&self) -> u16 {
        self.servers.saturating_add(self.monitors)
    }

    fn boot(&self, (): &mut (), cx: &mut Cx<Self>) -> Node {
        if let Some(swim) = &self.swim {
            Node::Member(swim.boot_member(cx))
        } else if cx.me() >= self.monitor() {
            Node::Monitor(self.boot_monitor(cx))
        } else {
            Node::Server(self.boot_server(cx))
        }
    }

    fn on_message(&self, node: &mut Node, (): &mut (), from: NodeId, message: &Message, cx: &mut Cx<Self>) {
        match (node, message) {
            (Node::Monitor(monitor), Message::Heartbeat { sent_at }) => {
                self.on_heartbeat(monitor, from, *sent_at, cx);
            }
            (Node::Monitor(monitor), Message::Stopped) => monitor.on_stopped(from),
            (Node::Monitor(monitor), Message::StoppedFor { heard }) => monitor.on_stopped_for(from, *heard),
            (Node::Server(server), Message::Ack { sent_at }) => self.on_ack(server, from, *sent_at, cx),
            (Node::Server(server), Message::Stop { heard }) => self.on_stop(server, from, *heard, cx),
            (Node::Member(member), Message::Swim(packet)) => {
                if let Some(swim) = &self.swim {
                    swim.on_packet(member, from, packet, cx);
                }
            }
            // The other messages are never sent to that kind of node.
            _ => {}
        }
    }

    fn on_timer(&self, node: &mut Node, (): &mut (), timer: Timer, cx: &mut Cx<Self>) {
        match (node, timer, &self.swim) {
            (Node::Server(server), Timer::Beat, _) => self.beat(server, cx),
            (Node::Monitor(monitor), Timer::Look, _) => self.look(monitor, cx),
            (Node::Member(member), Timer::Period, Some(swim)) => swim.on_period(member, cx),
            (Node::Member(member), Timer::Ack, Some(swim)) => swim.ask_helpers(member, cx),
            (Node::Member(member), Timer::Suspicion(node), Some(swim)) => {
                swim.accuse(member, node, Status::Faulty, cx);
            }
            // No other timer is ever armed at that kind of node.
            _ => {}
        }
    }

    fn on_request(&self, _: &mut Node, (): &mut (), request: Never, _: &mut Cx<Self>) {
        match request {}
    }

    /// Role 0 is the monitor.
    fn select(&self, role: u8, nodes: &[Option<&Node>]) -> Option<NodeId> {
        let id = self.monitor();
        let runs = nodes.get(id.index()).is_some_and(Option::is_some);
        (role == 0 && runs).then_some(id)
    }
}
