//! The monitors of the bank's properties. Each runs after every step, and returns a text when it hits: an *always*
//! property is violated, or the event of a *sometimes* property has occurred. A first `&mut` argument is the monitor's
//! memory between steps.
//!
//! A line has one part, a saved state, for each process: it is a snapshot, or what a recovery returns to. `store` is
//! the disk of the node that leads recoveries. An LSN is a log record's number; a page has that of its last change.

use crate::bank::{
    C1, Sim, Step, completed_snapshot, database, has, is_client, is_recovering, money, newest_snapshot, process,
    recorded, store, total,
};
use crate::protocol::{
    ACCOUNTS, Counts, DEPOSIT, Disk, Entry, Lsn, Mode, Note, PAGES, PROCESSES_MAX, Page, Part, Reply, balances, page_of,
};
use engine::i18n::{Text, text};
use engine::sim::Record;
use kit::{add_once, data_loss, notes};

/// A snapshot completes with the wrong total.
pub fn snapshot_sums(_: &mut (), world: &Sim, records: &Step) -> Option<Text> {
    let (held, moving) = recorded(completed_snapshot(world, records)?);
    let (sum, total) = (held + moving, total(world));
    (sum != total)
        .then(|| text!("The snapshot holds {sum} instead of {total}.", "快照的总额是 {sum}，而不是 {total}。"))
}

/// Like `snapshot_sums`, but skips a step that loses data: the disk may then have an earlier snapshot, or none.
pub fn stored_snapshot_sums(_: &mut (), world: &Sim, records: &Step) -> Option<Text> {
    snapshot_sums(&mut (), world, records).filter(|_| data_loss(world, records).is_none())
}

pub fn conserved(_: &mut (), world: &Sim, _: &Step) -> Option<Text> {
    let (held, moving) = money(world)?;
    let (sum, total) = (held + moving, total(world));
    (sum != total).then(|| text!("The bank holds {sum} instead of {total}.", "银行的总额是 {sum}，而不是 {total}。"))
}

/// The chosen recovery line has an orphan: a payment that was received, but not sent.
pub fn line_consistent(_: &mut (), world: &Sim, records: &Step) -> Option<Text> {
    let line = has!(records, Note::Line).then_some(&store(world).line)?;
    for (from, sender) in world.ids().zip(line) {
        for (to, receiver) in world.ids().zip(line) {
            if receiver.state.received[from.index()] > sender.state.sent[to.index()] {
                return Some(text!(
                    "P{to} keeps a payment that P{from} has not sent.",
                    "P{to} 保留了一笔 P{from} 尚未发出的付款。"
                ));
            }
        }
    }
    None
}

/// A payment arrives out of order. `last` counts the payments received, by receiver and sender.
pub fn fifo(last: &mut [Counts; PROCESSES_MAX], world: &Sim, records: &Step) -> Option<Text> {
    for (id, note) in notes(records) {
        match note {
            Note::Restored { .. } => last[id.index()] = process(world, id)?.state.received,
            Note::Received(payment) => {
                let count = &mut last[id.index()][payment.from.index()];
                *count += 1;
                if payment.number != *count {
                    return Some(text!("P{id} received a payment out of order.", "P{id} 收到了顺序错误的付款。"));
                }
            }
            _ => {}
        }
    }
    None
}

/// A page on disk is ahead of the log on disk.
pub fn wal(_: &mut (), world: &Sim, _: &Step) -> Option<Text> {
    let disk = store(world);
    let lsn = disk.pages.iter().find(|page| page.lsn > disk.flushed())?.lsn;
    // The change itself may have been logged in time, and trimmed since.
    if disk.log.is_empty() && world.last_data_loss().is_some() {
        return Some(text!(
            "A page on disk has change {lsn}, but the log on disk is empty.",
            "磁盘上的数据页已有修改 {lsn}，磁盘上的日志却是空的。"
        ));
    }
    Some(text!(
        "A page on disk has change {lsn}, but the log on disk does not.",
        "磁盘上的数据页已有修改 {lsn}，磁盘上的日志却没有。"
    ))
}

/// The open database lacks a confirmed transfer. `ops` has each client's latest confirmed request, and `txns` each
/// page's latest confirmed transaction.
pub fn durable((ops, txns): &mut ([u32; 2], [Lsn; PAGES]), world: &Sim, records: &Step) -> Option<Text> {
    let db = database(world)?;
    for (_, note) in notes(records) {
        if let Note::Confirmed(client, op, txn, order) = *note {
            ops[client.index() - C1.index()] = op;
            for page in [page_of(order.from), page_of(order.to)] {
                txns[page] = txns[page].max(txn);
            }
        }
    }
    let last_decided_op = |client: usize| db.sessions[client].0;
    let is_lost = (0..ops.len()).any(|client| last_decided_op(client) < ops[client])
        || (0..PAGES).any(|page| db.buffer[page].lsn < txns[page]);
    (is_lost && db.recovery.is_none())
        .then_some(Text::new("D has lost a confirmed transfer.", "D 丢失了一笔已确认的转账。"))
}

/// The net effect of all transfers whose commit record has ever been on disk.
#[derive(Clone, Default, Hash)]
pub struct Ledger {
    last_read: Lsn,
    net: [i32; ACCOUNTS],
    /// The first record, the last record, the master pointer and the pages at the previous step.
    fingerprint: ([Lsn; 3], [Page; PAGES]),
}

impl Ledger {
    /// Reads the new records. Returns whether the disk has changed.
    fn follow(&mut self, disk: &Disk) -> bool {
        for (lsn, entry) in disk.log_from(self.last_read + 1) {
            self.last_read = *lsn;
            if let Entry::Commit(.., order) = entry {
                self.net[usize::from(order.from)] -= i32::from(order.amount);
                self.net[usize::from(order.to)] += i32::from(order.amount);
            }
        }
        // A faulty disk can lose records, whose numbers are then used again.
        self.last_read = self.last_read.min(disk.flushed());
        let first = disk.log.first().map_or(0, |record| record.0);
        let fingerprint = ([first, disk.flushed(), disk.master], disk.pages);
        core::mem::replace(&mut self.fingerprint, fingerprint) != fingerprint
    }

    fn compare(&self, found: [i32; ACCOUNTS]) -> Option<Text> {
        let index = (0..ACCOUNTS).find(|index| found[*index] != DEPOSIT + self.net[*index])?;
        let (account, found, expected) = (index + 1, found[index], DEPOSIT + self.net[index]);
        Some(text!(
            "Recovery from the disk of D gives account {account} a balance of {found} instead of {expected}.",
            "从 D 的磁盘恢复，账户 {account} 的余额是 {found}，而不是 {expected}。"
        ))
    }
}

/// A recovery ends with other balances than the committed transfers give.
pub fn recovered_exactly(ledger: &mut Ledger, world: &Sim, records: &Step) -> Option<Text> {
    ledger.follow(store(world));
    let db = database(world).filter(|_| has!(records, Note::Resumed))?;
    ledger.compare(balances(&db.buffer))
}

/// A recovery from the present disk would give wrong balances.
pub fn redo_kept(ledger: &mut Ledger, world: &Sim, _: &Step) -> Option<Text> {
    let found = ledger.follow(store(world)).then(|| store(world).recovered())?;
    ledger.compare(found)
}

pub fn domino(_: &mut (), _: &Sim, records: &Step) -> Option<Text> {
    has!(records, Note::Restored { lost: 2.., .. })
        .then_some(Text::new("A process discards two or more checkpoints.", "某个进程丢弃了至少两个检查点。"))
}

/// The line is the initial state, although each process has at least `saved` checkpoints.
pub fn to_the_start(world: &Sim, records: &Step, saved: usize) -> Option<Text> {
    let mut line = store(world).line.iter().zip(world.slots());
    (has!(records, Note::Line)
        && line.all(|(part, slot)| part.state.index == 0 && slot.disk.checkpoints.len() >= saved))
    .then_some(Text::new("Every process returns to checkpoint 0.", "每个进程都回到了检查点 0。"))
}

/// One channel of a complete snapshot holds at least this amount.
pub fn caught(world: &Sim, records: &Step, least: u32) -> Option<Text> {
    let text = Text::new("A complete snapshot has a payment in a channel.", "完整快照的信道中有付款。");
    let mut parts = completed_snapshot(world, records)?.iter();
    parts.any(|part| fullest(part) >= least).then_some(text)
}

/// The most money that this part has recorded in one channel.
pub fn fullest(part: &Part) -> u32 {
    let mut sums = Counts::default();
    for payment in &part.caught {
        sums[payment.from.index()] += payment.amount;
    }
    sums.into_iter().fold(0, u32::max)
}

/// A snapshot completes with balances that never occurred together. `occurred` collects the combinations since the
/// snapshot began. Once it is full, it may lack some, so nothing is reported.
pub fn unreal(occurred: &mut Vec<Counts>, world: &Sim, records: &Step) -> Option<Text> {
    const OCCURRED_MAX: usize = 128;
    if world.protocol().mode != Mode::Snapshots || notes(records).next().is_none() {
        return None;
    }
    let mut balances = Counts::default();
    if let Some(line) = completed_snapshot(world, records) {
        for (balance, part) in balances.iter_mut().zip(line) {
            *balance = part.state.balance;
        }
        if occurred.len() < OCCURRED_MAX && !occurred.contains(&balances) {
            return Some(Text::new(
                "The recorded balances never occurred together during the snapshot.",
                "记录的各个余额在快照期间从未同时出现。",
            ));
        }
    }
    for id in world.protocol().process_ids() {
        balances[id.index()] = process(world, id)?.state.balance;
    }
    let is_between_snapshots = newest_snapshot(world) == store(world).complete();
    if is_between_snapshots {
        occurred.clear();
    }
    if occurred.len() < OCCURRED_MAX {
        add_once(occurred, balances);
    }
    None
}

/// Like `unreal`, but skips a step in which a disk loses data.
pub fn stored_unreal(occurred: &mut Vec<Counts>, world: &Sim, records: &Step) -> Option<Text> {
    unreal(occurred, world, records).filter(|_| data_loss(world, records).is_none())
}

/// A rollback undoes a confirmed payment. `paid` has the latest request that each process answered with a payment.
pub fn undone(paid: &mut Counts, world: &Sim, records: &Step) -> Option<Text> {
    let (id, _) = notes(records).next()?;
    let (op, reply) = process(world, id)?.state.session;
    if op < paid[id.index()] {
        return Some(text!("P{id} has lost a confirmed payment.", "P{id} 丢失了一笔已确认的付款。"));
    }
    if reply == Reply::Paid {
        paid[id.index()] = op;
    }
    None
}

/// The crashes during the present recovery.
#[derive(Clone, Default, Hash)]
pub struct Interruptions {
    was_recovering: bool,
    pub crashes: u32,
}

/// A recovery finishes after at least `least` further crashes.
pub fn interrupted(state: &mut Interruptions, world: &Sim, records: &Step, least: u32) -> Option<Text> {
    let server_has_crashed = records.iter().filter_map(Record::crashed).any(|id| !is_client(world.protocol(), id));
    state.crashes += u32::from(state.was_recovering && server_has_crashed);
    state.was_recovering = is_recovering(world);
    (has!(records, Note::Resumed) && core::mem::take(&mut state.crashes) >= least)
        .then_some(Text::new("The interrupted recovery has finished.", "被打断的恢复已经完成。"))
}
