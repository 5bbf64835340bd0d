//! Recovery from the log: analysis, redo and undo (Mohan et al. 1992, section 6).
//!
//! Analysis finds the *losers*: transactions that were unfinished at the crash. Redo repeats every logged change that
//! its page lacks. Undo reverses the losers' updates, newest first. It logs each reversal as a compensation record
//! (`Clr`), so that a second crash undoes nothing twice.
//!
//! An LSN numbers a log record, from one. A transaction is named by the LSN of its first record.

use super::pages::PAGE_WRITE;
use super::{ACCOUNTS, Bank, Change, Context, Database, Disk, Entry, Lsn, Note, Timer, Variant, balances, page_of};

/// An LSN before every record.
const NO_RECORD: Lsn = 0;

/// The remaining work of a recovery.
#[derive(Clone, PartialEq, Eq, Hash, Debug, Default)]
pub struct Recovery {
    /// The next record to redo; `Lsn::MAX` once redo is over.
    pub next: Lsn,
    /// The updates to undo, oldest first.
    pub undo: Vec<(Lsn, Change)>,
    /// The transactions that have neither committed nor ended.
    losers: Vec<Lsn>,
}

impl Recovery {
    /// Notes that a transaction's updates after this record need no undo.
    fn settle(&mut self, txn: Lsn, after: Lsn) {
        self.undo.retain(|(lsn, change)| change.txn != txn || *lsn <= after);
    }
}

impl Database {
    /// Analysis finds the start of redo, the losers and the sessions. Truncation keeps every record of a possible loser.
    fn analyse(disk: &Disk) -> Self {
        let mut db = Self { buffer: disk.pages, last: disk.flushed(), ..Self::default() };
        let mut work = Recovery::default();
        for &(lsn, entry) in &disk.log {
            db.update_sessions(entry);
            match entry {
                Entry::Update(change) => {
                    work.undo.push((lsn, change));
                    let begins_transaction = change.txn == lsn;
                    if begins_transaction {
                        work.losers.push(lsn);
                    }
                }
                Entry::Clr(change, undo_next) => work.settle(change.txn, undo_next),
                Entry::Commit(txn, ..) | Entry::End(txn) => {
                    work.settle(txn, NO_RECORD);
                    work.losers.retain(|loser| *loser != txn);
                }
                Entry::Checkpoint(redo, _) if lsn == disk.master => work.next = redo,
                _ => {}
            }
        }
        db.recovery = Some(work);
        db
    }

    /// Redoes or undoes one record. Returns `None` when no work is left. `is_blind` is the faulty variant that redoes a
    /// change without checking whether the page has it.
    fn recover(&mut self, disk: &Disk, is_blind: bool) -> Option<Note> {
        let work = self.recovery.as_mut()?;
        if let Some(&(lsn, entry)) = disk.log_from(work.next).first() {
            work.next = lsn + 1;
            return Some(Note::Redone(lsn, self.redo(lsn, entry, is_blind)));
        }
        work.next = Lsn::MAX;
        let entry = match work.undo.pop() {
            Some((_, change)) => {
                let earlier = work.undo.iter().rfind(|(_, other)| other.txn == change.txn);
                let reverse = Change { before: change.after, after: change.before, ..change };
                Entry::Clr(reverse, earlier.map_or(NO_RECORD, |(lsn, _)| *lsn))
            }
            None => Entry::End(work.losers.pop()?),
        };
        Some(self.append(entry))
    }

    /// Redo repeats history, including that of losers. A page's LSN shows whether it already has the change.
    fn redo(&mut self, lsn: Lsn, entry: Entry, is_blind: bool) -> Option<Change> {
        let (Entry::Update(change) | Entry::Clr(change, _)) = entry else {
            return None;
        };
        let Change { account, before, after, .. } = change;
        if is_blind {
            self.set(lsn, account, self.balance(account) + after - before);
        } else if lsn > self.buffer[page_of(account)].lsn {
            self.set(lsn, account, after);
        } else {
            return None;
        }
        Some(change)
    }
}

impl Disk {
    /// The balances after a correct recovery from this disk.
    pub fn recovered(&self) -> [i32; ACCOUNTS] {
        let mut db = Database::analyse(self);
        let is_blind = false;
        while db.recover(self, is_blind).is_some() {}
        balances(&db.buffer)
    }
}

impl Bank {
    /// A restarted database stays closed until recovery is over.
    pub(super) fn boot_database(&self, disk: &Disk, is_first: bool, cx: &mut Context) -> Database {
        if is_first {
            cx.arm(Timer::Checkpoint, self.gap);
            return Database::default();
        }
        cx.arm(Timer::Recover, self.restart + self.step);
        Database::analyse(disk)
    }

    /// Takes one step of recovery, or opens the database.
    pub(super) fn on_recovery_step(&self, db: &mut Database, disk: &mut Disk, cx: &mut Context) {
        if let Some(note) = db.recover(disk, self.has(Variant::RedoBlind)) {
            cx.note(note);
            self.flush_log(db, disk, cx);
            cx.arm(Timer::Recover, self.step);
        } else {
            db.recovery = None;
            cx.note(Note::Resumed);
            cx.arm(Timer::PageWrite, PAGE_WRITE);
            cx.arm(Timer::Checkpoint, self.gap);
        }
    }
}
