//! Load balancing: spreading requests over servers that differ, fail and lie.
//!
//! **The problem.** A balancer must choose a server for each request. Its policy should spare slow servers, and its
//! health checks should remove broken ones. Both rely on evidence that can mislead: errors are often faster than real
//! answers, and a shared dependency can make every server look broken.
//!
//! **Assumptions.** Requests are alike and independent. A balancer knows only about the requests that it has sent
//! itself. A failed request is reported to its user and is not retried. No node has a disk.
//!
//! **Why it works.** Probes remove a dead server within `fall` intervals and one probe timeout. A server that passes
//! its probes but fails five requests in a row is ejected, for longer each time. A cap limits the servers lost to
//! ejections. If too few servers remain usable, panic mode ignores all health verdicts. None of these rules replaces
//! missing capacity.
//!
//! Probes follow [HAProxy], and round robin follows [nginx]. Ejection, panic mode and slow start follow [Envoy].
//! The users and queues are those of [Mitzenmacher 2000], with a limit on the queue length.
//!
//! # What ties a reply to its request
//! `Answer`, `Result` and `Health` repeat the number that the user or the balancer gave the request or probe. `Rows`
//! repeats the balancer and its number. Only the first reply counts, and only until the timeout. After a restart,
//! numbers begin at the clock's reading in microseconds. So none is used twice, unless a node has issued more than one
//! per microsecond, which takes acts by hand. Nothing ties `Load` to a time, but only a broken variant uses it.
//!
//! Nobody remembers finished requests. A late copy is forwarded and served again, even an order. That only costs work
//! here, because no request changes data.
//!
//! [HAProxy]: https://docs.haproxy.org/2.8/configuration.html
//! [nginx]: https://github.com/nginx/nginx/commit/52327e06
//! [Envoy]: https://www.envoyproxy.io/docs/envoy/latest/intro/arch_overview/upstream/upstream
//! [Mitzenmacher 2000]: https://eecs.harvard.edu/~michaelm/abstracts/tpds2000.html

mod balancer;
mod checks;
mod message;
mod old;
mod outlier;
mod pick;
mod server;
#[cfg(test)]
mod tests;
mod user;

pub use balancer::{Backend, Balancer, RECENT, Seat, Settings};
pub use checks::Check;
pub use message::{Ask, Call, Kind, Message, Note, Outcome, Timer};
pub use outlier::ERRORS_MAX;
pub use pick::{Candidate, Policy, WEIGHT_MAX};
pub use server::{HANG, QUICK_ERROR, Server};
pub use user::{DEADLINE, User};

use engine::protocols::Edition;
use engine::protocols::variants::{Variants, together};
use engine::sim::{Cx, Latency, Micros, NodeId, Protocol};

/// The most requests that a node keeps open. It refuses any further ones.
const OPEN_MAX: usize = 512;

/// A deviation from the correct rules.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Variant {
    /// The correct rules.
    None,
    /// Failed requests never eject a server.
    BlackHole,
    /// Ejections have no cap, and there is no panic mode.
    EjectsEveryone,
    /// Probes test the database, and there is no panic mode.
    DeepCheck,
    /// A returning server has its full weight at once.
    NoSlowStart,
    /// Policies compare the servers' last load reports.
    StaleLoad,
    /// A passed probe ends an ejection.
    Pardons,
    /// Unusable servers remain candidates.
    NoFilter,
    /// There is no panic mode.
    NoPanic,
    /// A single candidate is chosen without a comparison, which changes nothing.
    Shortcut,
    /// Round robin gives every server the same credit.
    EqualCredit,
    /// Round robin takes no credit from the chosen server.
    KeepsCredit,
    /// Round robin sets the chosen server's credit to zero.
    ZeroesCredit,
    /// Round robin adds one to all credits for the comparison, which changes nothing.
    Offset,
    /// Round robin starts again at the first server whenever the candidates change.
    StartsOver,
}

together!(Variant);

/// The configuration. Nodes are numbered in this order: servers, balancers, the database, users.
#[derive(Clone, Debug)]
pub struct Balancing {
    /// The number of servers.
    pub servers: u16,
    /// The number of balancers.
    pub balancers: u16,
    /// The number of user nodes.
    pub users: u16,
    /// The settings that a balancer starts with.
    pub settings: Settings,
    /// The initial weight of the first server. The others have weight 1.
    pub first_weight: u32,
    /// The mean time between two requests, over all users.
    pub gap: Micros,
    /// The percentage of requests that need the database.
    pub orders_pct: u32,
    /// The mean work per request.
    pub work: Micros,
    /// Whether all requests take the same time. Otherwise the work is exponentially distributed.
    pub is_work_fixed: bool,
    /// The capacity of a server's queue, including the request in service.
    pub queue: u16,
    /// The factor by which empty caches slow a restarted server.
    pub cold: u64,
    /// How long a balancer waits for a result.
    pub timeout: Micros,
    /// The time between two probes of a server.
    pub inter: Micros,
    /// The number of consecutive failed probes that mark a server down.
    pub fall: u16,
    /// The number of consecutive passed probes that mark it up again.
    pub rise: u16,
    /// The length of a first ejection.
    pub base: Micros,
    /// The percentage of servers that may be ejected at once.
    pub max_ejection_pct: u16,
    /// Panic mode applies while less than this percentage of the servers is usable.
    pub panic_pct: u16,
    /// The length of slow start.
    pub slow_start_s: u16,
    /// The shape of slow start: 100 is linear, and larger values rise earlier.
    pub aggression_pct: u16,
    /// The time between load reports, which only [`Variant::StaleLoad`] uses.
    pub report: Micros,
    /// The deviations from the correct rules.
    pub variants: Variants<Variant>,
    /// Which of the faults in `old` it has. The newest edition has none.
    pub edition: Edition,
}

/// The state of a node.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub enum Node {
    /// A server.
    Server(Server),
    /// A balancer.
    Balancer(Balancer),
    /// The database, whose contents do not matter here.
    Database,
    /// A group of users.
    User(User),
}

impl Balancing {
    /// The servers.
    pub fn server_ids(&self) -> impl Iterator<Item = NodeId> + use<> {
        (0..self.servers).map(NodeId)
    }

    /// The balancers.
    pub fn balancer_ids(&self) -> impl Iterator<Item = NodeId> + use<> {
        (self.servers..self.database().0).map(NodeId)
    }

    /// The database.
    pub fn database(&self) -> NodeId {
        NodeId(self.servers + self.balancers)
    }
}

/// Draws an exponentially distributed time.
fn exponential(mean: Micros, cx: &mut Cx<Balancing>) -> Micros {
    Latency::Exponential(Micros::ZERO, mean).draw(cx.random())
}

/// Removes the first matching item. A late or duplicated reply finds none.
fn take<T>(items: &mut Vec<T>, is: impl Fn(&T) -> bool) -> Option<T> {
    items.iter().position(is).map(|place| items.remove(place))
}

impl Protocol for Balancing {
    type Node = Node;
    type Disk = ();
    type Message = Message;
    type Timer = Timer;
    type Request = Ask;
    type Reply = Outcome;
    type Note = Note;

    fn node_count(&self) -> u16 {
        self.database().0 + 1 + self.users
    }

    fn boot(&self, (): &mut (), cx: &mut Cx<Self>) -> Node {
        match cx.me() {
            me if me.0 < self.servers => Node::Server(self.boot_server(cx)),
            me if me < self.database() => Node::Balancer(self.boot_balancer(cx)),
            me if me == self.database() => Node::Database,
            _ => Node::User(self.boot_user(cx)),
        }
    }

    fn on_message(&self, node: &mut Node, (): &mut (), from: NodeId, message: &Message, cx: &mut Cx<Self>) {
        match (node, *message) {
            (Node::Balancer(it), Message::Request(id, kind)) => self.route(it, (from, id), kind, cx),
            (Node::Balancer(it), Message::Result(id, outcome)) => self.finish(it, id, outcome, cx),
            (Node::Balancer(it), Message::Health(id, passed)) => self.judge_probe(it, from, id, passed, cx),
            (Node::Balancer(it), Message::Load(load)) => it.backends[from.index()].reported = load,
            (Node::Server(it), Message::Forward(id, kind)) => self.enqueue(it, from, id, kind, cx),
            (Node::Server(it), Message::Probe(id, check)) => self.answer_probe(it, from, id, check, cx),
            (Node::Server(it), Message::Rows(call)) => it.end_query(call, true, cx),
            (Node::Database, Message::Query(call)) => cx.send(from, Message::Rows(call)),
            (Node::User(it), Message::Answer(id, outcome)) => it.end_request(id, outcome, cx),
            _ => {}
        }
    }

    fn on_timer(&self, node: &mut Node, (): &mut (), timer: Timer, cx: &mut Cx<Self>) {
        match (node, timer) {
            (Node::Balancer(it), Timer::Probe(server)) => self.probe(it, server, cx),
            (Node::Balancer(it), Timer::ProbeTimeout(server, id)) => self.judge_probe(it, server, id, false, cx),
            (Node::Balancer(it), Timer::Request(id)) => self.finish(it, id, Outcome::Timeout, cx),
            (Node::Balancer(it), Timer::Ejection(server)) => self.readmit(&mut it.backends[server.index()], cx),
            (Node::Balancer(it), Timer::Tick) => self.tick(it, cx),
            (Node::Server(it), Timer::Work) => self.end_work(it, cx),
            (Node::Server(it), Timer::Report) => self.report_load(it, cx),
            (Node::Server(it), Timer::Query(call)) => it.end_query(call, false, cx),
            (Node::User(it), Timer::Next) => self.next_request(it, cx),
            (Node::User(it), Timer::Request(id)) => it.end_request(id, Outcome::Timeout, cx),
            _ => {}
        }
    }

    fn on_request(&self, node: &mut Node, (): &mut (), ask: Ask, cx: &mut Cx<Self>) {
        match (node, ask) {
            (Node::User(it), Ask::Send(kind)) => self.send_request(it, kind, cx),
            (Node::Balancer(it), _) => self.configure(it, ask, cx),
            _ => {}
        }
    }

    /// Role 0 is the first running balancer. In its view, role 1 is the running server with the most open requests,
    /// and role 2 is the one with the most failures.
    fn select(&self, role: u8, nodes: &[Option<&Node>]) -> Option<NodeId> {
        let (id, balancer) = self.balancer_ids().find_map(|id| match nodes[id.index()]? {
            Node::Balancer(balancer) => Some((id, balancer)),
            _ => None,
        })?;
        let running = balancer.backends.iter().filter(|it| nodes[it.id.index()].is_some());
        match role {
            0 => Some(id),
            1 => Some(running.max_by_key(|it| it.open)?.id),
            2 => Some(running.filter(|it| it.failed > 0).max_by_key(|it| it.failed)?.id),
            _ => None,
        }
    }
}
