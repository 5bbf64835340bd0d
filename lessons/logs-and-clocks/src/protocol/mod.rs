//! Logs and clocks: which of two events could have caused the other, after Lamport 1978, "Time, Clocks, and the Ordering
//! of Events in a Distributed System", and Mattern 1989, "Virtual Time and Global States of Distributed Systems".
//!
//! # What it solves
//! Banks pay each other. Each writes what it does into a log of its own, and a collector puts all logs together. Whoever
//! reads the result wants to find causes above their effects. The banks' wall clocks disagree, so the times in the logs
//! do not tell.
//!
//! An event *happened before* another if it could have influenced it: it came earlier at the same bank, or it sent the
//! payment that the other received, or a chain of such steps leads from one to the other. If neither of two events
//! happened before the other, they are *concurrent*.
//!
//! # What it assumes
//! Nodes stop and start again, and keep their disks. Messages can be lost, doubled, delayed and reordered. Wall clocks
//! may show anything. Information passes between banks only in payments: the clocks know nothing of other channels,
//! such as a telephone call.
//!
//! # How it works
//! - *Lamport time*: a bank counts its events. A payment carries the count of its bank, and the receiver continues from the
//!   larger of the two.
//! - *Vectors*: a bank keeps such a count for every bank, and merges them by element-wise maximum.
//! - *Hybrid clocks* (`hybrid`): a bank stamps events with the latest time of day that it knows of, its own clock's or one
//!   that came with a payment, and counts events that share that time.
//! - *Backups* (`backup`): the collector can tell what every bank had, as far as the entries above a line in its log say.
//! - *Snapshots* (`snapshot`): the collector agrees on a consistent cut with the banks, while payments continue.
//! - Every event is an entry in the bank's log, with all stamps, before anything leaves. The bank sends the collector
//!   the entries that it may not have, again and again until it confirms them.
//!
//! # Why it is right
//! 1. *Causes have smaller Lamport times*: an event has a greater one than the event before it at its bank and than the
//!    payment that it received, and so on along every chain. The converse fails: a smaller time proves nothing.
//! 2. *Vectors are exact*: by the same induction, the number of a bank in the vector of an event is how many events of
//!    that bank happened before it. So an event happened before another exactly if its vector is nowhere larger and not
//!    the same.
//! 3. *The collector has no gaps*: it takes the next entry of a bank and no later one, and says which it has. A bank sends
//!    all that follow on that one. So what the collector has of a log is a growing prefix.
//! 4. *Hybrid clocks* grow along causes for the same reason as Lamport times. They stay near the clocks: their time is always one
//!    that a clock has shown. A bank refuses payments from more than a bound ahead of its own clock, so its hybrid clock is
//!    never further ahead of the latest time that its own clock has shown.
//! 5. *Backups* have all money, once and no more, if no payment stands below its receipt. That holds for every line in a log
//!    that is sorted by Lamport times, hybrid times or vectors, as soon as the collector has the entries above it.
//!
//! # What ties a reply to its request
//! - `Confirmed` answers no particular message: it says how much of the bank's log the collector has on disk. A late
//!   one only makes the bank send entries again, and the collector skips those that it has.
//! - `Count` repeats the time of its snapshot. The collector keeps that time on disk, and chooses a later one for each
//!   snapshot. A late copy of `Snapshot` gets the same count, since the bank has that time on disk too.
//! - A payment has no reply. The receiver finds a copy in its log, by the payer and the number of the payer's entry. A
//!   refusal is not logged, so a late copy of a refused payment is accepted if the receiver's clock has caught up.
//! - A wiped bank uses its numbers again, so the others take its new entries and payments for copies. A wiped receiver
//!   accepts a copy again. A collector that has lost entries gets them back only when their bank next sends it
//!   something.
//!
//! # What is decided here
//! - The clocks of a bank are the stamps of its last entry, which is on disk: a restart forgets nothing.
//! - Equal Lamport times are ordered by the numbers of the banks, as in the paper. The order is total, and the same for
//!   all who look.
//! - A copy of a payment is no event: the receiver knows it by the number of the payer's entry.
//! - A payment that is refused is lost. Databases answer it with an error, or stop; the essential part is that its time is
//!   not taken over.
//! - A payment may be lost for good. Money is not the subject here.
//!
//! Banks are the nodes `0..banks`; the collector is the one after them.
//!
//! [paper]: https://lamport.azurewebsites.net/pubs/time-clocks.pdf
//! [Lamport 1978]: https://lamport.azurewebsites.net/pubs/time-clocks.pdf
//! [Mattern 1989]: https://www.vs.inf.ethz.ch/publ/papers/VirtTimeGlobStates.pdf
//! [Kulkarni, Demirbas, Madappa, Avva and Leone 2014]: https://cse.buffalo.edu/tech-reports/2014-04.pdf

mod backup;
mod bank;
mod collector;
mod hybrid;
mod log;
mod message;
mod pages;
mod snapshot;
mod stamp;
mod store;
#[cfg(test)]
mod tests;

pub use backup::{Backup, PAYMENT};
pub use collector::Comparison;
pub use hybrid::{Hybrid, span_us};
pub use log::{Entry, Event, Order, Standing, sorted, sorted_since};
pub use message::{Message, Never, Note, Request, Timer};
pub use snapshot::{includes, is_consistent};
pub use stamp::Stamp;
pub use store::Log;

use collector::{back_up, compare, sort};
use engine::protocols::variants::{Variants, together};
use engine::sim::{Cx, Micros, NodeId, Protocol};

/// A rule removed or added, to show why the rules are needed.
#[derive(Copy, Clone, PartialEq, Eq, Hash, Debug, Default)]
pub enum Variant {
    /// The protocol as it is described above.
    #[default]
    None,
    /// A bank that receives a payment continues from its own counter and ignores the payment's.
    ReceiveIgnored,
    /// A bank resets its counter when it restarts.
    RestartForgets,
    /// Only the two largest numbers of a vector travel with a payment.
    VectorPruned,
    /// A bank sends each entry to the collector only once, and the collector accepts whatever
    /// arrives.
    SendsOnce,
    /// A receipt does not count as an event.
    ReceiptUncounted,
    /// A bank that is paid goes on after the count of the payment, also when its own is larger.
    TakesSenders,
    /// Only payments count as events.
    PaymentsOnly,
    /// If both counts are the same, a bank that is paid keeps its own. This changes nothing.
    KeepsEqual,
    /// A hybrid clock does not count an event that takes over the time of a payment.
    EqualNotCounted,
    /// A bank takes over any time, however far it is ahead.
    BelievesAll,
    /// Each bank selects the entries of a snapshot by its own wall clock.
    CutByOwnWall,
}

together!(Variant);

/// How long a bank waits for a confirmation before it sends its entries again.
const RESEND_AFTER: Micros = Micros::from_ms(100);

/// Banks and a collector of their logs.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Clocks {
    /// How many banks there are.
    pub banks: u16,
    /// The collector's initial sort order.
    pub order: Order,
    /// How far a payment's time may be ahead of the receiver's clock before it is refused; `None` for no limit.
    pub bound: Option<Micros>,
    /// Whether the collector makes backups.
    pub backs_up: bool,
    /// The mean time between a bank's automatic events; zero if there are none.
    pub act_every: Micros,
    /// The rules that are left out or put in.
    pub variants: Variants<Variant>,
}

impl Clocks {
    /// The given number of banks, all following the rules.
    pub fn new(banks: u16) -> Self {
        Self {
            banks,
            order: Order::default(),
            bound: None,
            backs_up: false,
            act_every: Micros::ZERO,
            variants: Variants::NONE,
        }
    }

    /// Whether the run displays hybrid times instead of Lamport times and vectors.
    pub(crate) fn goes_by_hybrid(&self) -> bool {
        self.bound.is_some() || self.backs_up
    }

    /// The collector of the logs.
    pub fn collector(&self) -> NodeId {
        NodeId(self.banks)
    }

    /// Every bank.
    pub fn bank_ids(&self) -> impl Iterator<Item = NodeId> + use<> {
        (0..self.banks).map(NodeId)
    }
}

/// Persistent state, which survives a crash.
#[derive(Clone, PartialEq, Eq, Hash, Debug, Default)]
pub struct Disk {
    /// A bank's log or, at the collector, the entries received from all banks in order of arrival.
    pub log: Log,
    /// The number of a bank's last entry that the collector has confirmed.
    pub confirmed: u32,
    /// The collector's sort order.
    pub order: Order,
    /// How many entries of the sorted log are in the collector's backup: those above a line.
    pub line: u32,
    /// How many entries of each bank are in the backup; empty if the line decides.
    pub cut: Vec<u32>,
    /// The time of the latest snapshot that this node knows of.
    pub snapshot_at: Option<Hybrid>,
    /// The banks' answers for the snapshot in progress; empty if there is none.
    pub counts: Vec<Option<u32>>,
    /// The collector's latest comparison, until the order changes.
    pub compared: Option<Comparison>,
}

/// Volatile state, which is lost in a crash.
#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub enum Node {
    /// A bank, with its clocks: the stamp of its last event.
    Bank(Stamp),
    /// The collector.
    Collector,
}

impl Protocol for Clocks {
    type Node = Node;
    type Disk = Disk;
    type Message = Message;
    type Timer = Timer;
    type Request = Request;
    type Reply = Never;
    type Note = Note;

    fn node_count(&self) -> u16 {
        self.banks.saturating_add(1)
    }

    fn boot(&self, disk: &mut Disk, cx: &mut Cx<Self>) -> Node {
        if cx.me() == self.collector() {
            if disk.log.is_empty() {
                disk.order = self.order;
            }
            self.ask_for_counts(disk, cx);
            Node::Collector
        } else {
            Node::Bank(self.boot_bank(disk, cx))
        }
    }

    fn on_message(&self, node: &mut Node, disk: &mut Disk, from: NodeId, message: &Message, cx: &mut Cx<Self>) {
        match (node, message) {
            (Node::Bank(clocks), Message::Payment { entry, stamp, .. }) => {
                self.on_payment(clocks, disk, (from, *entry), stamp, cx);
            }
            (Node::Bank(_), Message::Confirmed(number)) => self.on_confirmed(disk, *number, cx),
            (Node::Collector, Message::Entries(entries)) => {
                self.on_entries(disk, from, entries, cx);
            }
            (Node::Bank(clocks), Message::Snapshot(at)) => self.answer_snapshot(clocks, disk, *at, cx),
            (Node::Collector, Message::Count(at, count)) => self.on_count(disk, from, (*at, *count), cx),
            // The other messages are never sent to that kind of node.
            _ => {}
        }
    }

    fn on_timer(&self, node: &mut Node, disk: &mut Disk, timer: Timer, cx: &mut Cx<Self>) {
        match timer {
            Timer::Resend => self.report(disk, cx),
            Timer::AskAgain => self.ask_for_counts(disk, cx),
            Timer::Act => {
                if let Node::Bank(clocks) = node {
                    self.act(clocks, disk, cx);
                }
            }
        }
    }

    /// A node ignores requests that do not apply to it: a bank does not sort, and the collector has
    /// no money.
    fn on_request(&self, node: &mut Node, disk: &mut Disk, request: Request, cx: &mut Cx<Self>) {
        match (node, request) {
            (Node::Bank(clocks), Request::Pay(to)) => self.pay(clocks, disk, to, cx),
            (Node::Bank(clocks), Request::Check) => self.check(clocks, disk, cx),
            (Node::Collector, Request::Sort(order)) => sort(disk, order, cx),
            (Node::Collector, Request::Compare(entries)) => compare(disk, entries, cx),
            (Node::Collector, Request::BackUp(line)) => back_up(disk, line, cx),
            (Node::Collector, Request::Snapshot) if self.backs_up => self.begin_snapshot(disk, cx),
            (Node::Collector, Request::Cut(bank, count)) if self.backs_up => self.move_cut(disk, bank, count, cx),
            _ => {}
        }
    }
}
