//! Tracing: how one request is followed through many services. With the header of Trace Context 2024 and the spans of
//! Dapper 2010.
//!
//! # What it solves
//! A user's request makes one service call another, and that one a third. When it takes long, somebody wants to know where
//! the time went. Each service knows only what it has done itself, and it does many things at once for many users.
//!
//! # What it assumes
//! Services and collectors stop and start again, and then forget what they were doing. Messages can be lost, doubled,
//! delayed and reordered. Each node has a wall clock, which may be wrong and may jump, and a monotonic clock, which never
//! jumps. No two clocks need to agree, but a duration is only as right as the rate of its clock.
//!
//! # How it works
//! Each piece of work is a *span*: it has a random number of its own, and the number of the span that caused it, its
//! *parent*. All spans that one request causes have the same *trace id*. A service that calls another sends along a header,
//! `traceparent`, with the trace id and the number of the span that is calling (`call`). Whoever receives it begins a span
//! below that one (`receive`). When a span ends, its service sends it to a collector, which puts the tree together.
//!
//! # Why it is right
//! 1. *Parent means cause*: the header travels with the very message that causes the next span. So no clock and no other
//!    message can mix up who called whom.
//! 2. *Durations need one clock*: a span begins and ends at the same node, which measures it with its monotonic clock. What a
//!    call takes at the caller and not at the callee is the way there and back.
//! 3. *Nothing is left out*: a span begins when the request arrives, so it includes the time in the queue. What is in no
//!    span was on the network, or waited for a paused or slow node to receive it.
//! 4. *One decision*: whether a trace is recorded is decided where it begins. One bit of the header tells all others.
//!
//! # What ties a reply to its request
//! - `Answer` repeats the number of its call. That number is random, so it does not come again after a restart or a
//!   wipe. An answer for which nobody waits any longer is ignored.
//! - A service recognises a copy of a request or a job by that number, and does not answer it. It remembers only its
//!   last 64 calls, and only in memory. A later copy is carried out again: it adds a second span below the same call
//!   or, at the first service, begins a second trace.
//! - `Spans` has no reply. The collector recognises a copy by the span's number, while it stores that span. Its last 64
//!   decisions are on disk. Once it has lost them, it can decide differently about the rest of a trace.
//!
//! # What is decided here
//! - A call is a span at the caller and another one at the callee. A job is handed over, and nobody waits for it.
//! - Ended spans are sent once. What is lost with them leaves a hole in the trace.
//! - A service drops a second copy of a request, as long as it remembers the first.
//! - Where only a share of the traces is recorded, the collector always waits for a while and then keeps each trace as a whole
//!   or not at all. If the first service records everything, the collector catches every error that reaches it during
//!   that wait. It can miss a later one, such as a timeout.
//! - The collector stores at most 150 spans, and deletes the oldest traces to make room. A late span of such a trace
//!   can then be stored alone.
//! - Each thread of a service works on one request at a time. Waiting for the answer to a call does not block the next request.
//!
//! The services are the nodes `0..5`; then come the collector, the user and an optional second collector.
//!
//! [Trace Context 2024]: https://www.w3.org/TR/trace-context-2/
//! [Dapper 2010]: https://research.google/pubs/dapper-a-large-scale-distributed-systems-tracing-infrastructure/
//! [OpenTelemetry sampling]: https://opentelemetry.io/docs/specs/otel/trace/tracestate-probability-sampling/
//! [Jaeger's adjuster]: https://github.com/jaegertracing/jaeger/blob/0a356ef52e34dd9e51f8bfae9e488f56c78b3faa/model/adjuster/clockskew.go

mod adjusting;
mod collector;
mod context;
mod ids;
mod message;
mod reading;
mod sampling;
mod service;
mod span;
#[cfg(test)]
mod tests;
mod user;

pub use adjusting::{adjusted, centring_us, skew_us};
pub use context::{Context, RANDOM, SAMPLED, parse};
pub use message::{Ask, Call, Message, Note, Reply, Request, Timer};
pub use reading::{Part, Row, is_whole, rows, slowest, spans_of};
pub use sampling::{WAIT, adjusted_count, is_in_share, threshold, trace_state};
pub use service::{PATIENCE, Service, Stage, Task, callees};
pub use span::{Kind, Open, Span};
pub use user::{User, Wish};

use engine::protocols::variants::{Variants, together};
use engine::sim::{Cx, Micros, NodeId, Protocol};

/// The service that users talk to.
pub const FRONT: NodeId = NodeId(0);
/// The service that takes orders.
pub const ORDERS: NodeId = NodeId(1);
/// The service that keeps track of the stock.
pub const STOCK: NodeId = NodeId(2);
/// The database.
pub const DATABASE: NodeId = NodeId(3);
/// The worker, which runs fire-and-forget jobs.
pub const WORKER: NodeId = NodeId(4);
/// The collector of spans.
pub const COLLECTOR: NodeId = NodeId(5);
/// The user.
pub const USER: NodeId = NodeId(6);
/// The second collector, if there is one.
pub const SECOND: NodeId = NodeId(7);
/// How many services there are.
pub const SERVICES: u16 = 5;

/// A rule removed or added, to show why the rules are needed.
#[derive(Copy, Clone, PartialEq, Eq, Hash, Debug, Default)]
pub enum Variant {
    /// The protocol as it is described above.
    #[default]
    None,
    /// A span begins only when the work does, so time in the queue goes unmeasured.
    QueueUntraced,
    /// A job begins a trace of its own.
    ContextDropped,
    /// A service sends on the header that it got, as if it had no span of its own.
    HeaderPassedOn,
    /// A trace is recorded only if its flags are exactly `01`.
    FlagsWhole,
    /// Durations are measured with the wall clock.
    WallDurations,
    /// A header that was understood is read once more. This changes nothing.
    ReadsTwice,
    /// Every service decides for itself whether it records a trace, and at random.
    DecidesAgain,
    /// The collector judges a late span in isolation.
    LateAlone,
}

together!(Variant);

/// How services choose the collector for their spans.
#[derive(Copy, Clone, PartialEq, Eq, Debug)]
pub enum Route {
    /// There is only one collector.
    Single,
    /// The trace id selects one of two collectors, so the spans of a trace stay together.
    ByTrace,
    /// Each service alternates between two collectors, which splits traces.
    InTurn,
}

/// The traced services with their configuration.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Tracing {
    /// How long each service works on a request.
    pub work: [Micros; SERVICES as usize],
    /// How long the database works on a report.
    pub report: Micros,
    /// How many traces in a hundred are recorded; `None` where all are, and the collector keeps them all.
    pub percent: Option<u8>,
    /// Whether each service samples at its own rate instead of obeying the header.
    pub own_rates: bool,
    /// The collector also keeps every trace with a span longer than this.
    pub slow: Option<Micros>,
    /// How services choose a collector.
    pub route: Route,
    /// The number of threads of each service. They share one queue.
    pub threads: u16,
    /// Whether calls carry `tracestate`.
    pub sends_state: bool,
    /// The mean time between automatic orders; zero if there are none.
    pub order_every: Micros,
    /// The rules that are left out or put in.
    pub variants: Variants<Variant>,
}

impl Tracing {
    /// Services that work for a few milliseconds on each request, the database longest.
    pub fn new() -> Self {
        Self {
            work: [4, 8, 12, 16, 20].map(Micros::from_ms),
            report: Micros::from_ms(100),
            percent: None,
            own_rates: false,
            slow: None,
            route: Route::Single,
            threads: 1,
            sends_state: false,
            order_every: Micros::ZERO,
            variants: Variants::NONE,
        }
    }

    /// Every service.
    pub fn service_ids(&self) -> impl Iterator<Item = NodeId> + use<> {
        (0..SERVICES).map(NodeId)
    }

    /// How long a service works on a request.
    fn work_on(&self, service: NodeId, ask: Ask) -> Micros {
        match (service, ask) {
            (DATABASE, Ask::Report) => self.report,
            _ => self.work[service.index()],
        }
    }
}

impl Default for Tracing {
    fn default() -> Self {
        Self::new()
    }
}

/// A count of requests or traces.
#[derive(Copy, Clone, PartialEq, Eq, Hash, Debug, Default)]
pub struct Count {
    /// The total.
    pub all: u32,
    /// How many of them had a failure.
    pub failed: u32,
}

impl Count {
    /// Counts one more.
    fn add(&mut self, failed: bool) {
        self.all += 1;
        self.failed += u32::from(failed);
    }
}

/// Durable state, which survives a crash.
#[derive(Clone, PartialEq, Eq, Hash, Debug, Default)]
pub struct Disk {
    /// The spans that the collector has, in the order in which they came.
    pub spans: Vec<Span>,
    /// Which traces the collector has decided to keep, and which not.
    pub decisions: Vec<(u128, bool)>,
    /// The traces that it has kept so far.
    pub kept: Count,
    /// Whether it shifts spans whose timestamps are impossible.
    pub adjusts: bool,
    /// Whether the first service records all traces.
    pub records_all: bool,
    /// How often the user has asked for something.
    pub asked: u64,
    /// The requests of the user that were answered while the user waited.
    pub answered: Count,
}

/// Volatile state, which is lost in a crash.
#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub enum Node {
    /// A service.
    Service(Service),
    /// The collector. All that it knows is on its disk.
    Collector,
    /// The user.
    User(User),
}

impl Node {
    /// This node's state, if it is a service.
    pub fn service(&self) -> Option<&Service> {
        match self {
            Self::Service(service) => Some(service),
            _ => None,
        }
    }

    /// This node's state, if it is the user.
    pub fn user(&self) -> Option<&User> {
        match self {
            Self::User(user) => Some(user),
            _ => None,
        }
    }
}

/// A random number that is not zero.
fn fresh(cx: &mut Cx<Tracing>) -> u64 {
    cx.random().between(1, u64::MAX)
}

impl Protocol for Tracing {
    type Node = Node;
    type Disk = Disk;
    type Message = Message;
    type Timer = Timer;
    type Request = Request;
    type Reply = Reply;
    type Note = Note;

    fn node_count(&self) -> u16 {
        SERVICES + 2 + u16::from(self.route != Route::Single)
    }

    fn boot(&self, disk: &mut Disk, cx: &mut Cx<Self>) -> Node {
        match cx.me() {
            COLLECTOR | SECOND => {
                self.boot_collector(disk, cx);
                Node::Collector
            }
            USER => {
                self.plan_order(cx);
                Node::User(User::default())
            }
            _ => Node::Service(Service::default()),
        }
    }

    fn on_message(&self, node: &mut Node, disk: &mut Disk, from: NodeId, message: &Message, cx: &mut Cx<Self>) {
        match (node, message) {
            (Node::Service(service), Message::Request(call)) => {
                self.receive((service, disk), from, call, Kind::Server, cx);
            }
            (Node::Service(service), Message::Job(call)) => {
                self.receive((service, disk), from, call, Kind::Consumer, cx);
            }
            (Node::Service(service), Message::Answer { call, ok }) => {
                self.call_ended(service, *call, *ok, cx);
            }
            (Node::User(user), Message::Answer { call, ok }) => {
                // An answer can arrive twice, and must count once.
                if user.wishes.iter().any(|wish| wish.call == *call) {
                    disk.answered.add(!ok);
                }
                user.on_answer(*call, *ok, cx);
            }
            (Node::Collector, Message::Spans(spans)) => self.collect(disk, spans, cx),
            // The other messages are never sent to that kind of node.
            _ => {}
        }
    }

    fn on_timer(&self, node: &mut Node, disk: &mut Disk, timer: Timer, cx: &mut Cx<Self>) {
        match (node, timer) {
            (Node::Service(service), Timer::Work | Timer::Thread(_)) => self.work_done(service, timer, cx),
            (Node::User(user), Timer::Order) => {
                disk.asked += 1;
                user.ask(disk.asked, Ask::Order, cx);
                self.plan_order(cx);
            }
            (Node::Service(service), Timer::Export) => service.export(self.route, cx),
            (Node::Service(service), Timer::GiveUp(call)) => {
                self.call_ended(service, call, false, cx);
            }
            (Node::User(user), Timer::GiveUp(call)) => user.give_up(call, cx),
            (Node::Collector, Timer::Decide(trace)) => self.decide(disk, trace, cx),
            // No other timer is ever armed at that kind of node.
            _ => {}
        }
    }

    fn on_request(&self, node: &mut Node, disk: &mut Disk, request: Request, cx: &mut Cx<Self>) {
        match (node, request) {
            (Node::User(user), Request::Ask(ask)) => {
                disk.asked += 1;
                user.ask(disk.asked, ask, cx);
            }
            (Node::Service(_), Request::RecordAll(all)) => disk.records_all = all,
            (Node::Collector, Request::Adjust(adjusts)) => disk.adjusts = adjusts,
            // No other node can be asked that.
            _ => {}
        }
    }
}
