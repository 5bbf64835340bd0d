//! Monitoring: what an observer can know about a service, and when it should page someone. Includes
//! the burn-rate alerts of the Site Reliability Workbook 2018, chapter 5.
//!
//! # What it solves
//! Users send requests to servers. A monitor wants to know whether these requests succeed, and an operator wants to be
//! woken when they do not, and only then. The monitor cannot see the service. All that it has are *samples*: numbers that
//! others tell it when it asks them.
//!
//! # What it assumes
//! Nodes stop and start again, and their counters begin at zero then. Messages can be lost, doubled, delayed and
//! reordered. Each node has a monotonic clock that survives crashes and never jumps; the clocks of two nodes need
//! not agree, but must run at nearly the same rate. The monitor can ask the users' entry: the place where their requests
//! set out, such as a load balancer.
//!
//! # How it works
//! Every quarter of a second the monitor asks each server and the users' entry for its counters. From them it computes how
//! many requests there were in a *window* of time, and how many failed (`increase`, `exceeds`). An *alert* fires while its
//! condition holds. Alerts about users are urgent, and so is that the monitor has no data about them. That a server does
//! not answer is no reason to wake anybody, as long as users do not notice. After each round the monitor tells the operator
//! everything that fires, even if it is nothing.
//!
//! # Why it is right
//! 1. *Users first*: a server that answers the monitor may still fail its users, because the fault is between them or
//!    concerns only their requests. Such a *gray failure* (Huang and others 2017) shows in the users' numbers alone, so
//!    these decide.
//! 2. *Counters lose nothing*: a counter that is read late still tells of everything that happened since it was last read.
//!    A restart of its owner can hide growth, and never adds any.
//! 3. *No data is no good news*: an alert ends when fresh samples of its whole window say so. Until then it stays as it
//!    is, also while the monitor is down: what fires is on its disk.
//! 4. *Silence is news*: reports come all the time. When they stay away, something is wrong with the monitor or on the way
//!    from it, and the operator sees that. For the same reason a lost report does no harm: the next one says it again.
//!
//! # What ties a reply to its request
//! Readings of monotonic clocks do, which survive a restart and a wipe.
//! - An answer repeats when its request was sent, and counts only while the users' entry waits for that request at that
//!   server. A late copy of a request is carried out again: the server counts it, and writes its data, a second time.
//! - A sample repeats when the monitor asked for it, and is kept only if it was taken after the newest one. A second
//!   after that question it is no longer fresh: it counts as no answer, and ends no alert. A late copy of a question
//!   is answered again, and that sample is as old as the question.
//! - A report has no reply. The operator ignores one that is older than the newest, but cannot tell the age of any
//!   other: a late report counts until the next, or for a second.
//! - An order to clean up has no reply and no identity. Every copy deletes half of the data again.
//!
//! # What is decided here
//! - A restart is recognised by the time at which the owner of a counter has started, and not by a smaller value: after a
//!   restart a counter can already be larger again.
//! - Where samples do not reach back to the beginning of a window, the time before them counts as time without failures.
//!   That can be enough to see that too much has failed, and is never enough to see that it has not.
//! - Prometheus extrapolates growth to the ends of the window. Here it is the difference of real samples, the first of which
//!   may be a little older than the window. One that is more than a second older can raise an alert about failures, but
//!   cannot end one. Nor can a counter that has begun anew within the window.
//! - An hour of the workbook is twelve seconds here.
//! - When a disk will be full is told by the line that fits its samples best, at a moment some seconds ahead.
//!
//! Servers are the nodes `0..servers`; then come the users' entry, the monitor and the operator.
//!
//! [Site Reliability Workbook 2018]: https://sre.google/workbook/alerting-on-slos/
//! [Huang and others 2017]: https://www.microsoft.com/en-us/research/publication/gray-failure-achilles-heel-cloud-scale-systems/
//! [Prometheus documentation]: https://prometheus.io/docs/prometheus/latest/querying/functions/

mod counters;
mod disk;
mod message;
mod monitor;
mod old;
mod operator;
mod rules;
mod server;
#[cfg(test)]
mod tests;
mod users;

pub use counters::{Growth, Sample};
pub use disk::{AHEAD, Disks, FULL_PPM, GUARD_PPM, TREND, predicted};
pub use message::{Alert, Ask, Message, Never, Note, Timer};
pub use monitor::{FRESH, MISSED, Monitor, SCRAPE_EVERY, Target};
pub use operator::{Operator, SILENCE};
pub use rules::{HOUR, Rule, WINDOW};
pub use server::{STUCK, SWALLOWS, Server};
pub use users::{PATIENCE, Users};

use engine::protocols::Edition;
use engine::protocols::variants::{Variants, together};
use engine::sim::{Cx, Micros, NodeId, Protocol};

/// A rule removed or added, to show why the rules are needed.
#[derive(Copy, Clone, PartialEq, Eq, Hash, Debug, Default)]
pub enum Variant {
    /// The protocol as it is described above.
    #[default]
    None,
    /// The monitor considers a service healthy if its servers respond to the monitor, even if
    /// users' requests fail.
    ServersOnly,
    /// An alert ends when its condition can no longer be checked.
    NoDataIsFine,
    /// The monitor does not detect counter resets.
    ResetIsNegative,
    /// An alert goes by its long window alone, so that it lasts long after the failures.
    OneWindow,
    /// The monitor reports only changes, each just once, and missing reports go unnoticed.
    FireAndForget,
    /// An alert that has fired never ends.
    NeverResolves,
    /// An alert that fires does not fire again. This changes nothing: it fires already.
    FiresOnce,
    /// The monitor predicts when a disk will be full from a line through only two samples.
    TwoSamples,
    /// An alert waits until its condition has held for the whole of its long window.
    WaitsOutWindow,
    /// An alert requires at least one failed request. This changes nothing: no limit is exceeded without one.
    NeedsOneFailure,
}

together!(Variant);

/// The monitored service with its configuration.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Monitoring {
    /// How many servers there are.
    pub servers: u16,
    /// The time between two requests of users.
    pub ask_every: Micros,
    /// How long a server works on one request. Scrapes bypass its queue.
    pub work: Micros,
    /// How many requests in a million may fail in the long run, for alerts on burn rates; `None` for an alert on a fixed
    /// share of failures.
    pub budget_ppm: Option<u32>,
    /// How the servers' disks fill up; `None` if requests write no data.
    pub disks: Option<Disks>,
    /// Whether the error rules read the servers' counters instead of the users'.
    pub at_servers: bool,
    /// How long an error rule must hold before its alert fires (`for` in Prometheus).
    pub pending_for: Micros,
    /// Whether the monitor also judges the users' sample on arrival, instead of waiting for its next round.
    pub is_eager: bool,
    /// The rules that are left out or put in.
    pub variants: Variants<Variant>,
    /// Which of the faults in `old` it has. The newest edition has none.
    pub edition: Edition,
}

impl Monitoring {
    /// A service whose users send a request every 80 ms, with an alert on a fixed share of failures.
    pub fn new(servers: u16) -> Self {
        Self {
            servers,
            ask_every: Micros::from_ms(80),
            work: Micros::ZERO,
            budget_ppm: None,
            disks: None,
            at_servers: false,
            pending_for: Micros::ZERO,
            is_eager: false,
            variants: Variants::NONE,
            edition: Edition::NEWEST,
        }
    }

    /// Every server.
    pub fn server_ids(&self) -> impl Iterator<Item = NodeId> + use<> {
        (0..self.servers).map(NodeId)
    }

    /// The users' entry.
    pub fn users(&self) -> NodeId {
        NodeId(self.servers)
    }

    /// The monitor.
    pub fn monitor(&self) -> NodeId {
        NodeId(self.servers + 1)
    }

    /// The operator.
    pub fn operator(&self) -> NodeId {
        NodeId(self.servers + 2)
    }

    /// The monitor's scrape targets: the servers, then the users' entry point.
    pub fn target_ids(&self) -> impl Iterator<Item = NodeId> + use<> {
        (0..=self.servers).map(NodeId)
    }

    /// Whether an alert is worth waking the operator.
    pub fn is_urgent(&self, alert: Alert) -> bool {
        match alert {
            Alert::Silent { node } => node == self.users(),
            Alert::Unhealthy { .. } => false,
            Alert::Errors | Alert::FastBurn | Alert::SlowBurn | Alert::FullSoon { .. } => true,
        }
    }
}

/// Durable state, which survives a crash.
#[derive(Clone, PartialEq, Eq, Hash, Debug, Default)]
pub struct Disk {
    /// The alerts firing at the monitor.
    pub firing: Vec<Alert>,
    /// How full the disk of a server is, in parts per million.
    pub used_ppm: u32,
}

/// Volatile state, which is lost in a crash.
#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub enum Node {
    /// A server.
    Server(Server),
    /// The users' entry.
    Users(Users),
    /// The monitor.
    Monitor(Monitor),
    /// The operator.
    Operator(Operator),
}

impl Node {
    /// The server, when it is one.
    pub fn server(&self) -> Option<&Server> {
        match self {
            Self::Server(server) => Some(server),
            _ => None,
        }
    }

    /// The users' entry, when it is that.
    pub fn users(&self) -> Option<&Users> {
        match self {
            Self::Users(users) => Some(users),
            _ => None,
        }
    }

    /// The monitor, when it is that.
    pub fn monitor(&self) -> Option<&Monitor> {
        match self {
            Self::Monitor(monitor) => Some(monitor),
            _ => None,
        }
    }

    /// The operator, when it is that.
    pub fn operator(&self) -> Option<&Operator> {
        match self {
            Self::Operator(operator) => Some(operator),
            _ => None,
        }
    }
}

impl Protocol for Monitoring {
    type Node = Node;
    type Disk = Disk;
    type Message = Message;
    type Timer = Timer;
    type Request = Ask;
    type Reply = Never;
    type Note = Note;

    fn node_count(&self) -> u16 {
        self.servers + 3
    }

    fn boot(&self, _: &mut Disk, cx: &mut Cx<Self>) -> Node {
        match cx.me() {
            me if me == self.users() => Node::Users(self.boot_users(cx)),
            me if me == self.monitor() => Node::Monitor(self.boot_monitor(cx)),
            me if me == self.operator() => Node::Operator(self.boot_operator(cx)),
            _ => Node::Server(self.boot_server(cx)),
        }
    }

    fn on_message(&self, node: &mut Node, disk: &mut Disk, from: NodeId, message: &Message, cx: &mut Cx<Self>) {
        match (node, message) {
            (Node::Server(server), Message::Request { sent_at }) => {
                self.serve((server, disk), *sent_at, cx);
            }
            (Node::Users(users), Message::Answer { sent_at, ok }) => {
                users.on_answer(from, *sent_at, *ok);
            }
            (Node::Server(server), Message::Scrape { asked_at }) => {
                let used_ppm = self.reading(disk, cx.random());
                let sample = server.sample(used_ppm, cx.monotonic(), cx.lie());
                self.answer_scrape(sample, *asked_at, cx);
            }
            (Node::Users(users), Message::Scrape { asked_at }) => {
                let sample = users.sample(cx.monotonic());
                self.answer_scrape(sample, *asked_at, cx);
            }
            (Node::Monitor(monitor), Message::Sample { asked_at, sample }) => {
                self.take_sample(monitor, from, *asked_at, *sample, cx.monotonic());
                if self.is_eager && from == self.users() {
                    self.judge_errors(monitor, &mut disk.firing, cx);
                }
            }
            (Node::Operator(operator), Message::Report { at, firing }) => {
                self.on_report(operator, *at, firing, cx);
            }
            (Node::Server(_), Message::CleanUp) => disk.clean_up(),
            // The other messages are never sent to that kind of node.
            _ => {}
        }
    }

    fn on_timer(&self, node: &mut Node, disk: &mut Disk, timer: Timer, cx: &mut Cx<Self>) {
        match (node, timer) {
            (Node::Server(server), Timer::Work) => self.on_work(server, disk, cx),
            (Node::Users(users), Timer::Ask) => self.ask(users, cx),
            (Node::Monitor(monitor), Timer::Scrape) => self.scrape(monitor, &mut disk.firing, cx),
            (Node::Operator(operator), Timer::Silence) => operator.on_silence(cx),
            // No other timer is ever armed at that kind of node.
            _ => {}
        }
    }

    fn on_request(&self, node: &mut Node, disk: &mut Disk, request: Ask, cx: &mut Cx<Self>) {
        match (node, request) {
            (Node::Operator(_), Ask::CleanUp) => self.order_cleaning(cx),
            (Node::Server(_), Ask::Dump(percent)) if self.disks.is_some() => disk.dump(percent),
            // The request does not apply to this node.
            _ => {}
        }
    }
}
