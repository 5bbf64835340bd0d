//! Transactions with a write-ahead log (Mohan et al. 1992, section 5). Each step has its own timer, so a crash can fall
//! between any two.
//!
//! A transfer debits one account, credits another, and commits. Each step appends a record to the *tail*, the part of
//! the log that is still in memory. The client is answered once a flush has put the tail on disk. A *session* is the
//! number and the reply of a client's latest transfer, from which a repeated request is answered.

use super::pages::{Checkpoint, PAGE_WRITE};
use super::restart::Recovery;
use super::{
    Bank, Context, Disk, Message, Note, PAGES, Page, Reply, Request, Session, Timer, Transfer, Variant, balances,
    page_of,
};
use engine::sim::{Micros, NodeId};
use serde::Serialize;

/// A log sequence number, from one. A transaction is named by the LSN of its first record.
pub type Lsn = u32;

/// The node id of the client with the first session. The database is node 0.
const FIRST_CLIENT: usize = 1;
/// An audit locks every account.
const ALL_ACCOUNTS: u8 = u8::MAX;

/// A change to one account.
#[derive(Copy, Clone, PartialEq, Eq, Hash, Debug, Serialize)]
#[allow(missing_docs)]
pub struct Change {
    /// The transaction.
    pub txn: Lsn,
    pub account: u8,
    /// The old balance, for undo.
    pub before: i32,
    /// The new balance, for redo.
    pub after: i32,
}

/// A log record.
#[derive(Copy, Clone, PartialEq, Eq, Hash, Debug, Serialize)]
pub enum Entry {
    /// A transaction changed an account.
    Update(Change),
    /// A transaction committed. The client, its request number and its transfer follow.
    Commit(Lsn, NodeId, u32, Transfer),
    /// This request of this client was refused.
    Abort(NodeId, u32),
    /// A compensation log record, and the next update of its transaction to undo (zero for none).
    Clr(Change, Lsn),
    /// This transaction is completely undone.
    End(Lsn),
    /// A checkpoint: the start of redo, and the session of each client.
    Checkpoint(Lsn, [Session; 2]),
}

/// The progress of a transaction.
#[derive(Copy, Clone, PartialEq, Eq, PartialOrd, Ord, Hash, Debug)]
pub enum Stage {
    /// It has changed nothing.
    New,
    /// The money has left the first account.
    Debited,
    /// The money has reached the second account.
    Credited,
    /// Its commit or abort record waits for the flush.
    Decided,
}

/// An unanswered request.
#[derive(Copy, Clone, PartialEq, Eq, Hash, Debug)]
pub struct Transaction {
    /// Its first record; `Lsn::MAX` until it has one.
    pub first: Lsn,
    /// Its transfer; `None` for an audit.
    pub transfer: Option<Transfer>,
    /// Its progress.
    pub stage: Stage,
    client: NodeId,
    op: u32,
}

impl Transaction {
    /// One bit for each account that it locks.
    fn locks(&self) -> u8 {
        self.transfer.map_or(ALL_ACCOUNTS, |order| 1 << order.from | 1 << order.to)
    }
}

/// The memory of the database and its operating system.
#[derive(Clone, PartialEq, Eq, Hash, Debug, Default)]
pub struct Database {
    /// The current pages.
    pub buffer: [Page; PAGES],
    /// Whether each page has changed since it last went to the operating system.
    pub dirty: [bool; PAGES],
    /// The pages that the operating system has yet to write.
    pub cache: [Option<Page>; PAGES],
    /// The log records that are not on disk yet.
    pub tail: Vec<(Lsn, Entry)>,
    /// The transactions in order of arrival, at most one for each client.
    pub active: Vec<Transaction>,
    /// The latest decided transfer of each client.
    pub sessions: [Session; 2],
    /// The remaining work of recovery; `None` while the database is open.
    pub recovery: Option<Recovery>,
    /// The latest log record, in the tail or on disk.
    pub(super) last: Lsn,
    pub(super) checkpoint: Option<Checkpoint>,
    /// Whether a page write has failed since the last sync.
    pub(super) has_error: bool,
}

impl Database {
    /// Appends a record to the tail, and applies it in memory.
    pub(super) fn append(&mut self, entry: Entry) -> Note {
        self.last += 1;
        self.tail.push((self.last, entry));
        self.update_sessions(entry);
        if let Entry::Update(change) | Entry::Clr(change, _) = entry {
            self.set(self.last, change.account, change.after);
        }
        Note::Logged(self.last, entry)
    }

    pub(super) fn set(&mut self, lsn: Lsn, account: u8, balance: i32) {
        let page = page_of(account);
        self.buffer[page].values[usize::from(account % 2)] = balance;
        self.buffer[page].lsn = lsn;
        self.dirty[page] = true;
    }

    pub(super) fn balance(&self, account: u8) -> i32 {
        balances(&self.buffer)[usize::from(account)]
    }

    pub(super) fn update_sessions(&mut self, entry: Entry) {
        match entry {
            Entry::Commit(_, client, op, _) => self.sessions[client.index() - FIRST_CLIENT] = (op, Reply::Done),
            Entry::Abort(client, op) => self.sessions[client.index() - FIRST_CLIENT] = (op, Reply::Refused),
            Entry::Checkpoint(_, sessions) => self.sessions = sessions,
            _ => {}
        }
    }

    /// The least advanced transaction that holds its locks. Locks are granted in order of arrival, so no deadlock can form.
    fn runnable(&self) -> Option<usize> {
        let (mut locked, mut least, mut found) = (0, Stage::Decided, None);
        for (index, txn) in self.active.iter().enumerate() {
            if txn.locks() & locked == 0 && txn.stage < least {
                (least, found) = (txn.stage, Some(index));
            }
            locked |= txn.locks();
        }
        found
    }

    /// Answers the decided transactions, which releases their locks.
    fn answer(&mut self, cx: &mut Context) {
        while let Some(index) = self.active.iter().position(|txn| txn.stage == Stage::Decided) {
            let txn = self.active.remove(index);
            let session @ (_, reply) = self.sessions[txn.client.index() - FIRST_CLIENT];
            if let (Reply::Done, Some(transfer)) = (reply, txn.transfer) {
                cx.note(Note::Confirmed(txn.client, txn.op, txn.first, transfer));
            }
            cx.send(txn.client, Message::Answer(session));
        }
    }
}

impl Bank {
    /// Begins a transaction. A duplicate gets the earlier answer.
    pub(super) fn on_ask(&self, db: &mut Database, client: NodeId, op: u32, request: Request, cx: &mut Context) {
        if db.recovery.is_some() || db.active.iter().any(|txn| txn.client == client) {
            return;
        }
        let session @ (last_op, _) = db.sessions[client.index() - FIRST_CLIENT];
        if op <= last_op {
            return cx.send(client, Message::Answer(session));
        }
        if db.runnable().is_none() {
            cx.arm(Timer::Step, self.step);
        }
        let transfer = match request {
            Request::Move(transfer) => Some(transfer),
            _ => None,
        };
        db.active.push(Transaction { first: Lsn::MAX, transfer, stage: Stage::New, client, op });
    }

    /// Advances one transaction. All its changes stay in memory.
    pub(super) fn on_step(&self, db: &mut Database, cx: &mut Context) {
        let Some(index) = db.runnable() else { return };
        let Transaction { first, transfer, stage, client, op } = db.active[index];
        if let Some(order) = transfer {
            // A new transaction has `Lsn::MAX`, and takes its name from the record that is about to be appended.
            let txn = first.min(db.last + 1);
            let amount = i32::from(order.amount);
            let update = |account, by| {
                let before = db.balance(account);
                Entry::Update(Change { txn, account, before, after: before + by })
            };
            let (entry, stage) = match stage {
                Stage::New if db.balance(order.from) < amount => (Entry::Abort(client, op), Stage::Decided),
                Stage::New => (update(order.from, -amount), Stage::Debited),
                Stage::Debited => (update(order.to, amount), Stage::Credited),
                _ => (Entry::Commit(txn, client, op, order), Stage::Decided),
            };
            (db.active[index].first, db.active[index].stage) = (txn, stage);
            self.plan_writes(db, cx);
            cx.note(db.append(entry));
        } else {
            db.active.remove(index);
            let sum = balances(&db.buffer).iter().sum();
            cx.send(client, Message::Answer((op, Reply::Sum(sum))));
        }
        if self.has(Variant::AckBeforeLog) {
            db.answer(cx);
        }
        if db.runnable().is_some() {
            cx.arm(Timer::Step, self.step);
        }
    }

    /// Flushes happen at multiples of their interval. The timers run only while there is something to write.
    fn plan_writes(&self, db: &Database, cx: &mut Context) {
        if db.tail.is_empty() {
            cx.arm(Timer::Flush, Micros(self.flush.0 - cx.monotonic_us() % self.flush.0));
        }
        if !db.dirty.contains(&true) {
            cx.arm(Timer::PageWrite, PAGE_WRITE);
        }
    }

    /// Writes the tail to disk. Only then may clients learn the outcome of their transactions.
    pub(super) fn flush_log(&self, db: &mut Database, disk: &mut Disk, cx: &mut Context) {
        if db.tail.is_empty() {
            return;
        }
        disk.log.append(&mut db.tail);
        cx.note(Note::Flushed(db.last));
        let was_idle = db.runnable().is_none();
        db.answer(cx);
        if was_idle && db.runnable().is_some() {
            cx.arm(Timer::Step, self.step);
        }
    }
}
