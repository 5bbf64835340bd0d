//! Checkpoint and rollback: three ways for a bank to return to a consistent state after a crash.
//!
//! # What it solves
//! A crash erases memory. Recovery must rebuild a state that the system could have reached without the crash.
//!
//! # What it assumes
//! Messages may be lost, delayed, duplicated and reordered. Every crashed node restarts eventually. A write is durable once
//! the disk confirms it. One checkpoint, one page and one log record are each written whole or not at all. A **torn write**
//! is safe under this assumption, which a real disk may not meet for pages. A disk that **loses a confirmed write** is
//! never safe. Safety needs no clock.
//!
//! # How it works
//! - *Uncoordinated checkpoints* (`checkpoints`): processes pay each other over reliable `channels`, and each saves its own
//!   state. After a crash, a keeper searches for the latest consistent combination (`recovery`).
//! - *Snapshots* (`snapshots`): markers coordinate the processes, so the saved states are always consistent.
//! - *Write-ahead log* (`wal`, `pages`, `restart`): one database logs every change before the changed page reaches the disk.
//!
//! # Why it is safe
//! 1. The keeper discards a state only if it has received more than the sender's candidate has sent. Older candidates have
//!    sent no more, so no consistent line contains that state. The initial states are consistent, so the search ends.
//! 2. A payment sent after a recording travels behind the marker, so its receiver has recorded too. A payment that crosses
//!    the snapshot arrives between the receiver's recording and the marker. The receiver records exactly those payments.
//! 3. No process resumes until all have restored. Epochs keep out the messages of an abandoned past.
//! 4. A change on disk implies its log record on disk, so recovery can undo it. An answer implies a commit record on disk, so
//!    recovery can redo the transfer. The log is truncated only after a sync without an error.
//!
//! # What ties a reply to its request
//! - `Answer` repeats the number of the request, which the client counts on disk. A server keeps the number and the
//!   outcome of each client's latest request, the *session*. It answers a copy of that or an earlier request from
//!   there. Only an audit is not kept, and is computed again. A rollback undoes the session together with the payment,
//!   so a late copy can then make that payment anew.
//! - Every message between servers carries the epoch, which is on disk and grows with each recovery. Within an epoch,
//!   `Ack` names a position in its channel, `Stored` names a snapshot, and `Report`, `Restored` and `Resume` each
//!   belong to a round that happens once. A copy of a payment or a marker is recognised by its position.
//! - `Recover` and `Begin` are not recognised as copies. A late `Recover`, even of an old epoch, can cause one more
//!   recovery, which can undo answered payments. A copy of `Begin` causes one more snapshot. Both keep the total right.
//! - None of these numbers survives a wipe. A wiped client uses its numbers again, and can take an old answer for that
//!   of a request that was never carried out. A wiped keeper forgets the epoch, and can leave the processes stopped.
//!
//! # What is decided here
//! - A process answers at once, so a rollback can undo an answered payment. Its checkpoints are never garbage-collected.
//! - Snapshots are numbered. Two processes that start the same number take part in one snapshot.
//! - A database checkpoint writes the dirty pages, as in PostgreSQL. Recovery follows ARIES.
//!
//! Processes are the first nodes, followed by the keeper and one client. The database is node 0, followed by two clients.
//!
//! [paper]: https://doi.org/10.1145/568522.568525
//! [Elnozahy et al. 2002]: https://doi.org/10.1145/568522.568525
//! [Chandy and Lamport 1985]: https://doi.org/10.1145/214451.214456
//! [Mohan et al. 1992]: https://doi.org/10.1145/128765.128770

mod channels;
mod checkpoints;
mod customer;
mod message;
mod pages;
mod recovery;
mod restart;
mod snapshots;
mod state;
#[cfg(test)]
mod tests;
mod wal;

pub use customer::Client;
pub use message::{Load, Message, Note, Payment, Reply, Request, Session, Timer, Transfer};
pub use pages::{ACCOUNTS, DEPOSIT, FAILING_WRITES, PAGES, Page, balances, page_of};
pub use state::{Counts, Disk, Keeper, Node, PROCESSES_MAX, Part, Phase, Process, State};
pub use wal::{Change, Database, Entry, Lsn, Stage};

use engine::protocols::variants::{Variants, together};
use engine::sim::{Cx, Micros, NodeId, Protocol};

type Context<'a> = Cx<'a, Bank>;

/// A rule removed or added, to show why the rules are needed.
#[derive(Copy, Clone, PartialEq, Eq, Debug)]
pub enum Variant {
    /// All rules are kept.
    None,
    /// The keeper tells all processes to record at once. Channels count as empty.
    NoMarkers,
    /// Payments and markers are delivered in their order of arrival.
    Unordered,
    /// A checkpoint file is emptied first and filled later.
    InPlace,
    /// A page may be written before its log records.
    PageBeforeLog,
    /// A failed sync is retried, and its success is trusted.
    SyncRetried,
    /// A client is answered while the commit record is only in memory.
    AckBeforeLog,
    /// Redo applies every difference without checking the page's LSN.
    RedoBlind,
    /// The keeper does not look for orphans.
    OrphansIgnored,
    /// The keeper stops after the first orphan.
    FirstOrphanOnly,
    /// Payments that cross the recovery line are not sent again.
    TransitDropped,
    /// The search does not compare a process with itself. This changes nothing.
    SelfSkipped,
    /// Channels are not recorded.
    ChannelsIgnored,
    /// A process makes a payment between its recording and its markers.
    MarkerLate,
    /// A marker must come from a neighbour. This changes nothing.
    NeighbourChecked,
    /// A database checkpoint does not sync its pages.
    SyncSkipped,
    /// A database checkpoint begins by truncating the log.
    TruncatedFirst,
    /// The master pointer waits for the checkpoint record. This changes nothing: the record is already flushed.
    RecordChecked,
}

together!(Variant);

/// The method of recovery.
#[derive(Copy, Clone, PartialEq, Eq, Debug)]
pub enum Mode {
    /// Each process saves its own checkpoints.
    Checkpoints,
    /// The processes take snapshots together.
    Snapshots,
    /// One database keeps a write-ahead log.
    Wal,
}

/// The configuration of all nodes.
#[derive(Clone, Debug)]
pub struct Bank {
    /// The method of recovery.
    pub mode: Mode,
    /// The number of processes, at most [`PROCESSES_MAX`].
    pub processes: u16,
    /// Their initial balances.
    pub opening: Counts,
    /// Whether each process has a channel only to the next one.
    pub is_ring: bool,
    /// Whether a payment with a higher index forces a checkpoint.
    pub forces: bool,
    /// Whether snapshots use colours, which need no ordered channels.
    pub colours: bool,
    /// The mean time between the automatic payments of a process.
    pub pay_every: Option<Micros>,
    /// The time between checkpoints.
    pub gap: Micros,
    /// The time to write a checkpoint.
    pub cost: Micros,
    /// The time between a restart and the beginning of recovery.
    pub restart: Micros,
    /// The time after which an unanswered message is sent again.
    pub resend: Micros,
    /// The duration of one step of the database.
    pub step: Micros,
    /// The time between log flushes.
    pub flush: Micros,
    /// The probability that a page write fails.
    pub bad_writeback_ppm: u32,
    /// The rules that are left out or put in.
    pub variants: Variants<Variant>,
}

impl Bank {
    /// A correct bank without automatic payments.
    pub fn new(mode: Mode, processes: u16) -> Self {
        Self {
            mode,
            processes,
            opening: [10; PROCESSES_MAX],
            is_ring: false,
            forces: false,
            colours: false,
            pay_every: None,
            gap: Micros::from_s(2),
            cost: Micros::ZERO,
            restart: Micros::ZERO,
            resend: Micros::from_ms(200),
            step: Micros::from_ms(50),
            flush: Micros::from_ms(100),
            bad_writeback_ppm: 0,
            variants: Variants::NONE,
        }
    }

    /// The node that leads recovery: the keeper or the database. All later nodes are clients.
    pub fn keeper(&self) -> NodeId {
        NodeId(if self.mode == Mode::Wal { 0 } else { self.processes })
    }

    /// Every process.
    pub fn process_ids(&self) -> impl Iterator<Item = NodeId> + use<> {
        (0..self.keeper().0).map(NodeId)
    }

    /// Whether one process can pay another.
    pub fn has_channel(&self, from: NodeId, to: NodeId) -> bool {
        from != to && from.max(to) < self.keeper() && (!self.is_ring || to.0 == (from.0 + 1) % self.processes)
    }

    /// Checkpoint 0 of a process.
    pub fn initial(&self, id: NodeId) -> State {
        State { balance: self.opening[id.index()], ..State::default() }
    }

    fn has(&self, variant: Variant) -> bool {
        self.variants.has(variant)
    }

    fn at_process(&self, node: &mut Process, disk: &mut Disk, from: NodeId, message: &Message, cx: &mut Context) {
        let (epoch, phase) = (node.epoch, node.phase);
        match *message {
            Message::Stop(new) => self.on_stop(node, disk, new, cx),
            _ if message.epoch().is_some_and(|other| other != epoch) => {}
            Message::Restore(_, ref line) if phase == Phase::Stopped => self.on_restore(node, disk, line, cx),
            Message::Resume(_) if phase == Phase::Restored => self.resume(node, cx),
            _ if phase != Phase::Running => {}
            Message::Ask(op, request) => self.on_order(node, disk, from, (op, request), cx),
            Message::Data(_, seq, load) => self.on_data(node, disk, (from, seq, load), cx),
            Message::Ack(_, next) => self.on_ack(node, from, next, cx),
            Message::Begin(_, index) => self.on_begin(node, index, cx),
            Message::Stored(_, index) => node.on_stored(index),
            _ => {}
        }
    }

    fn at_keeper(&self, node: &mut Keeper, disk: &mut Disk, from: NodeId, message: &Message, cx: &mut Context) {
        match message {
            Message::Recover(epoch) => self.on_recover(node, disk, from, *epoch, cx),
            _ if message.epoch() != Some(disk.epoch) => {}
            Message::Report(_, states) => self.on_report(node, from, states, cx),
            Message::Restored(_) => self.on_restored(node, disk, from, cx),
            Message::Part(_, part) => self.on_part(node, disk, from, part, cx),
            Message::Begin(..) => self.ask_for_snapshot(node, disk, cx),
            _ => {}
        }
    }
}

impl Protocol for Bank {
    type Node = Node;
    type Disk = Disk;
    type Message = Message;
    type Timer = Timer;
    type Request = Request;
    type Reply = Reply;
    type Note = Note;

    fn node_count(&self) -> u16 {
        if self.mode == Mode::Wal { 3 } else { self.processes + 2 }
    }

    fn boot(&self, disk: &mut Disk, cx: &mut Context) -> Node {
        // A node with a wiped disk must not mistake its restart for the first start.
        let is_first = !disk.has_started && cx.monotonic_us() == 0;
        disk.has_started = true;
        if cx.me() > self.keeper() {
            Node::Client(Client::default())
        } else if self.mode == Mode::Wal {
            Node::Database(self.boot_database(disk, is_first, cx))
        } else if cx.me() == self.keeper() {
            Node::Keeper(self.boot_keeper(disk, cx))
        } else {
            Node::Process(self.boot_process(disk, is_first, cx))
        }
    }

    fn on_message(&self, node: &mut Node, disk: &mut Disk, from: NodeId, message: &Message, cx: &mut Context) {
        match (node, message) {
            (Node::Process(node), _) => self.at_process(node, disk, from, message, cx),
            (Node::Keeper(node), _) => self.at_keeper(node, disk, from, message, cx),
            (Node::Database(db), Message::Ask(op, request)) => self.on_ask(db, from, *op, *request, cx),
            (Node::Client(node), Message::Answer(session)) => self.on_answer(node, disk, *session, cx),
            _ => {}
        }
    }

    fn on_timer(&self, node: &mut Node, disk: &mut Disk, timer: Timer, cx: &mut Context) {
        match node {
            Node::Client(node) => self.on_retry(node, disk, cx),
            Node::Process(node) => match timer {
                Timer::Retry => self.remind_keeper(node, cx),
                Timer::Fill => node.fill(disk),
                _ if node.phase != Phase::Running => {}
                Timer::Pay => self.on_pay_timer(node, cx),
                Timer::Resend(to) => self.resend_to(node, to, cx),
                Timer::Checkpoint => self.on_checkpoint_timer(node, disk, cx),
                _ => self.on_written(node, disk, cx),
            },
            Node::Keeper(node) => match timer {
                Timer::Checkpoint => self.ask_for_snapshot(node, disk, cx),
                Timer::Step => self.search_line(node, disk, cx),
                Timer::Fill => disk.line = core::mem::take(&mut node.unwritten),
                _ => self.remind_processes(node, disk, cx),
            },
            Node::Database(db) => match timer {
                Timer::Recover => self.on_recovery_step(db, disk, cx),
                _ if db.recovery.is_some() => {}
                Timer::Step => self.on_step(db, cx),
                Timer::Flush => self.flush_log(db, disk, cx),
                Timer::PageWrite => self.on_page_write(db, disk, cx),
                Timer::WriteBack => self.write_back(db, disk, cx),
                Timer::Checkpoint => self.begin_checkpoint(db, disk, cx),
                _ => self.on_checkpoint_step(db, disk, cx),
            },
        }
    }

    /// A process also accepts its own requests directly, without the delay of a client.
    fn on_request(&self, node: &mut Node, disk: &mut Disk, request: Request, cx: &mut Context) {
        match (node, self.server_of(request)) {
            (Node::Client(node), Some(_)) => self.enqueue(node, disk, request, cx),
            (Node::Process(node), Some(id)) if id == cx.me() && node.phase == Phase::Running => {
                self.execute(node, disk, request, cx);
            }
            _ => cx.note(Note::Rejected),
        }
    }

    /// A torn flush keeps the first half of its log records. Every other write is atomic.
    fn torn(&self, before: &Disk, after: &Disk) -> Disk {
        let new = after.log_from(before.flushed() + 1);
        let mut torn = before.clone();
        torn.log.extend_from_slice(&new[..new.len() / 2]);
        torn
    }
}
