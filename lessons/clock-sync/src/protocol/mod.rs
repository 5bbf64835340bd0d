//! Clock synchronisation as in NTP ([RFC 5905]), with the intervals and the commit wait of Spanner
//! ([Corbett and others 2012][Spanner]).
//!
//! # What it solves
//! A server wants to know the time, and how wrong its answer may be. With that, servers can stamp writes in their true
//! order without talking to each other.
//!
//! # What it assumes
//! The time server's clock is right. Any other clock may be set to anything, but its rate is wrong by at most the drift
//! allowance ρ. Messages may be lost, duplicated, delayed and reordered, and any node may crash or pause.
//!
//! # How it works
//! A server asks the time server, and measures the round trip on its monotonic clock. Its *estimate* assumes that the
//! reply took half of that. Its *interval* assumes nothing about the halves. A write is stamped with the interval's end,
//! and answered once the interval's beginning has passed that stamp: the *commit wait*.
//!
//! # Why it is safe
//! The time server read its clock after the question left, and before the reply arrived. So at least the time since the
//! reply has passed since then, and at most the time since the question. Both are measured with an error of at most ρ.
//!
//! A stamp is not before the true time at which its write arrived, and it is before the true time of the answer. So a
//! write that begins after that answer gets a larger stamp.
//!
//! # What ties a reply to its request
//! `Time` repeats the monotonic clock's reading at which its question left, and counts only while that question is
//! open. That clock goes on through a restart and a wipe, so two questions share a reading only if they leave in the
//! same microsecond of it. A late copy of `Ask` gets a new reply. If its question is still open, the delay only widens
//! the interval.
//!
//! `Committed` repeats the number of the write, which the client counts on disk. A write may be stamped twice: if its
//! server restarts, or if a late copy of an earlier `Write` takes its place. Either stamp is right, because each is
//! given after the write began, and sent only once it is past. The client takes the first to arrive.
//!
//! A client that loses its disk uses old numbers again, and can take an earlier write's stamp for its own.
//!
//! # What is decided here
//! - There is one time server, and it answers at once, so NTP's two stamps of it are the same.
//! - A server keeps only its last measurement, and uses it at once. NTP filters several, and adjusts a clock gradually.
//! - A server's own clock is never set: the estimate is computed from the measurement.
//! - A write carries no data, and is not replicated. A server remembers only its last one, in memory. So it stamps a late
//!   copy of an earlier write again, and the client ignores that answer. A write with data would need a record of its id.
//! - A monotonic clock goes on through a restart, so its reading names a question for ever. A real one starts again.
//! - The simulator rounds a clock down to a whole microsecond whenever its rate is set. Doing that very often can slow
//!   the clock by more than the allowance. The properties look only at the rate, and report that as a violation.
//!
//! [RFC 5905]: https://www.rfc-editor.org/rfc/rfc5905#section-8
//! [Spanner]: https://www.usenix.org/conference/osdi12/technical-sessions/presentation/corbett

mod client;
mod commit;
mod message;
mod state;
mod sync;

pub use message::{Message, Note, Reply, Request, Timer};
pub use state::{Client, Disk, Interval, Node, Sample, Server, Write};

use engine::protocols::variants::Variants;
use engine::sim::{Cx, Micros, NodeId, Protocol};

/// The time server.
pub const TIME: NodeId = NodeId(0);
/// The first server.
pub const S1: NodeId = NodeId(1);
/// The second server, in a system with writes.
pub const S2: NodeId = NodeId(2);
/// The client, in a system with writes.
pub const CLIENT: NodeId = NodeId(3);

/// How long a server waits for the time before it asks again.
const RESEND: Micros = Micros::from_s(2);
/// Servers that start together ask this far apart.
const STAGGER: Micros = Micros::from_ms(300);
/// How often a program on each server wants to know the time.
const READ_EVERY: Micros = Micros::from_s(2);

/// A rule that is left out, or one that is put in.
#[derive(Copy, Clone, PartialEq, Eq, Debug)]
pub enum Variant {
    /// The correct algorithm.
    None,
    /// A server takes the time in a reply as the present time.
    IgnoresTrip,
    /// It takes any reply as that to its open question.
    AnyReply,
    /// It measures durations by its wall clock.
    WallClock,
    /// Its interval is just its estimate.
    TrustsEstimate,
    /// It answers a write at once.
    NoWait,
    /// Its interval does not widen with time.
    IgnoresDrift,
    /// It ignores a reply that seems to come before its question. This is harmless, since a monotonic clock never says so.
    RefusesNegativeTrip,
}

engine::together!(Variant);

/// The algorithm, with its settings.
#[derive(Clone, Debug)]
pub struct ClockSync {
    /// Whether there are a second server and a client.
    pub has_writes: bool,
    /// How often a server asks for the time.
    pub poll: Micros,
    /// By how much a clock's rate is assumed to be wrong at most (ρ), in parts per million.
    pub allowance_ppm: i32,
    /// The rules that are changed.
    pub variants: Variants<Variant>,
}

impl ClockSync {
    /// The servers that synchronise.
    pub fn server_ids(&self) -> impl Iterator<Item = NodeId> + use<> {
        [S1, S2].into_iter().take(1 + usize::from(self.has_writes))
    }
}

impl Protocol for ClockSync {
    type Node = Node;
    type Disk = Disk;
    type Message = Message;
    type Timer = Timer;
    type Request = Request;
    type Reply = Reply;
    type Note = Note;

    fn node_count(&self) -> u16 {
        if self.has_writes { 4 } else { 2 }
    }

    fn boot(&self, _: &mut Disk, cx: &mut Cx<Self>) -> Node {
        match cx.me() {
            TIME => Node::Time,
            CLIENT => Node::Client(Client::default()),
            id => {
                cx.arm(Timer::Poll, Micros(STAGGER.0 * u64::from(id.0)));
                cx.arm(Timer::Read, READ_EVERY);
                Node::Server(Server::default())
            }
        }
    }

    fn on_message(&self, node: &mut Node, disk: &mut Disk, from: NodeId, message: &Message, cx: &mut Cx<Self>) {
        match (node, *message) {
            (Node::Time, Message::Ask { asked_us }) => self.on_ask(from, asked_us, cx),
            (Node::Server(server), Message::Time { asked_us, time_us }) => self.on_time(server, asked_us, time_us, cx),
            (Node::Server(server), Message::Write { op }) => self.on_write(server, op, cx),
            (Node::Client(client), Message::Committed { op, stamp_us }) => {
                self.on_committed(client, disk, op, stamp_us, cx)
            }
            _ => {}
        }
    }

    fn on_timer(&self, node: &mut Node, disk: &mut Disk, timer: Timer, cx: &mut Cx<Self>) {
        match (node, timer) {
            (Node::Server(server), Timer::Poll | Timer::Resend) => self.ask_time(server, cx),
            (Node::Server(server), Timer::Wait) => self.try_commit(server, cx),
            (Node::Server(server), Timer::Read) => {
                cx.arm(Timer::Read, READ_EVERY);
                self.read_time(server, cx);
            }
            (Node::Client(client), _) => self.send_write(client, disk, cx),
            _ => {}
        }
    }

    fn on_request(&self, node: &mut Node, disk: &mut Disk, request: Request, cx: &mut Cx<Self>) {
        match (node, request) {
            (Node::Server(server), Request::Sync) => self.ask_time(server, cx),
            (Node::Server(server), Request::Read) => self.read_time(server, cx),
            (Node::Client(client), Request::Write(at @ (S1 | S2))) => self.queue_write(client, disk, at, cx),
            _ => cx.note(Note::Declined),
        }
    }
}
