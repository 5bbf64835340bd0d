//! Page writes and database checkpoints, with steal and no-force (Mohan et al. 1992).
//!
//! A changed page moves from the database's `buffer` to the operating system's `cache`, and from there to the disk. It
//! may do so before its transaction commits (*steal*), and need not do so at the commit (*no-force*). An LSN is the
//! sequence number of a log record.
//!
//! A checkpoint gets all dirty pages to the disk, so that the log can be truncated. It takes one step per timer, so
//! that a crash can fall between any two. The *master* pointer tells recovery which checkpoint record to use.

use super::{Bank, Context, Database, Disk, Entry, Lsn, Note, Timer, Variant};
use engine::sim::{Lie, Micros};

/// The number of pages.
pub const PAGES: usize = 3;
/// The number of accounts.
pub const ACCOUNTS: usize = 2 * PAGES;
/// The initial balance of each account.
pub const DEPOSIT: i32 = 100;
/// The operating system accepts pages, but fails to write them.
pub const FAILING_WRITES: Lie = Lie(1);

/// The database hands over one dirty page in this time.
pub(super) const PAGE_WRITE: Micros = Micros::from_ms(300);
/// The operating system writes one page in this time.
const WRITE_BACK: Micros = Micros::from_ms(20);

/// The steps of a checkpoint. One step for each page comes first, and truncation comes last.
const SYNC: u8 = PAGES as u8;
const RECORD: u8 = SYNC + 1;
const MASTER: u8 = RECORD + 1;
const TRUNCATE: u8 = MASTER + 1;

/// Two accounts, which reach the disk together.
#[derive(Copy, Clone, PartialEq, Eq, Hash, Debug)]
pub struct Page {
    /// The last record applied to this page.
    pub lsn: Lsn,
    /// The balances.
    pub values: [i32; 2],
}

impl Default for Page {
    fn default() -> Self {
        Self { lsn: 0, values: [DEPOSIT; 2] }
    }
}

/// The page that holds an account.
pub fn page_of(account: u8) -> usize {
    usize::from(account / 2)
}

/// The balance of every account.
pub fn balances(pages: &[Page; PAGES]) -> [i32; ACCOUNTS] {
    core::array::from_fn(|account| pages[account / 2].values[account % 2])
}

/// A checkpoint in progress.
#[derive(Copy, Clone, PartialEq, Eq, Hash, Debug)]
pub(super) struct Checkpoint {
    step: u8,
    /// The first record that the written pages may lack.
    redo: Lsn,
    /// The first record that redo or undo may need.
    keep: Lsn,
    /// The checkpoint record, once it exists.
    record: Lsn,
}

impl Database {
    fn hand_over(&mut self, page: usize, cx: &mut Context) {
        if self.cache.iter().all(Option::is_none) {
            cx.arm(Timer::WriteBack, WRITE_BACK);
        }
        self.cache[page] = Some(self.buffer[page]);
        self.dirty[page] = false;
    }
}

impl Disk {
    fn truncate_before(&mut self, lsn: Lsn) {
        self.log.retain(|(record_lsn, _)| *record_lsn >= lsn);
    }
}

impl Bank {
    /// The write-ahead rule: a page may leave memory only when its log records are on disk.
    fn may_write(&self, page: Page, disk: &Disk) -> bool {
        page.lsn <= disk.flushed() || self.has(Variant::PageBeforeLog)
    }

    /// Hands a dirty page to the operating system, even if its transaction has not committed.
    pub(super) fn on_page_write(&self, db: &mut Database, disk: &Disk, cx: &mut Context) {
        if let Some(page) = (0..PAGES).find(|page| db.dirty[*page] && self.may_write(db.buffer[*page], disk)) {
            db.hand_over(page, cx);
        }
        if db.dirty.contains(&true) {
            cx.arm(Timer::PageWrite, PAGE_WRITE);
        }
    }

    /// The operating system writes one page. After a failure it drops the page, and remembers only the error.
    pub(super) fn write_back(&self, db: &mut Database, disk: &mut Disk, cx: &mut Context) {
        let mut cached = (0_u8..).zip(&mut db.cache);
        let Some((number, page)) = cached.find_map(|(number, page)| Some((number, page.take()?))) else {
            return;
        };
        if cx.lie() == FAILING_WRITES || cx.random().chance_ppm(self.bad_writeback_ppm) {
            db.has_error = true;
            cx.note(Note::PageLost(number));
        } else {
            disk.pages[usize::from(number)] = page;
            cx.note(Note::PageWritten(number));
        }
        if db.cache.iter().any(Option::is_some) {
            cx.arm(Timer::WriteBack, WRITE_BACK);
        }
    }

    /// Notes the start of redo before any page is written. Transactions continue during the checkpoint.
    pub(super) fn begin_checkpoint(&self, db: &mut Database, disk: &mut Disk, cx: &mut Context) {
        cx.arm(Timer::Checkpoint, self.gap);
        if db.checkpoint.is_none() {
            let redo = db.last + 1;
            let keep = db.active.iter().fold(redo, |keep, txn| keep.min(txn.first));
            if self.has(Variant::TruncatedFirst) {
                disk.truncate_before(keep.min(disk.flushed()));
            }
            self.plan_step(db, Checkpoint { step: 0, redo, keep, record: 0 }, cx);
        }
    }

    fn plan_step(&self, db: &mut Database, checkpoint: Checkpoint, cx: &mut Context) {
        db.checkpoint = Some(checkpoint);
        // The steps before the truncation share the cost of the checkpoint.
        let share = Micros(self.cost.0 / u64::from(TRUNCATE));
        cx.arm(Timer::Saving, self.step + share);
    }

    /// The order of a checkpoint: dirty pages, sync, checkpoint record, master pointer, truncation.
    pub(super) fn on_checkpoint_step(&self, db: &mut Database, disk: &mut Disk, cx: &mut Context) {
        let Some(mut checkpoint) = db.checkpoint.take() else {
            return;
        };
        match checkpoint.step {
            0..SYNC => {
                let page = usize::from(checkpoint.step);
                if !self.may_write(db.buffer[page], disk) {
                    self.flush_log(db, disk, cx);
                }
                if db.dirty[page] {
                    db.hand_over(page, cx);
                }
            }
            SYNC if self.has(Variant::SyncSkipped) => {}
            SYNC => {
                for _ in 0..PAGES {
                    self.write_back(db, disk, cx);
                }
                // The operating system reports an error only once.
                if core::mem::take(&mut db.has_error) {
                    cx.note(Note::SyncFailed);
                    if self.has(Variant::SyncRetried) {
                        return self.plan_step(db, checkpoint, cx);
                    }
                    // Only the log still has the lost changes, so the database recovers as after a crash.
                    let is_first_boot = false;
                    *db = self.boot_database(disk, is_first_boot, cx);
                    return;
                }
            }
            RECORD => {
                cx.note(db.append(Entry::Checkpoint(checkpoint.redo, db.sessions)));
                checkpoint.record = db.last;
                self.flush_log(db, disk, cx);
            }
            MASTER if self.has(Variant::RecordChecked) && disk.flushed() < checkpoint.record => {
                return;
            }
            MASTER => {
                disk.master = checkpoint.record;
                cx.note(Note::MasterMoved(disk.master));
            }
            TRUNCATE.. => return disk.truncate_before(checkpoint.keep),
        }
        checkpoint.step += 1;
        self.plan_step(db, checkpoint, cx);
    }
}
