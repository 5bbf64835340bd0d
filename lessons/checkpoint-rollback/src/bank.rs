//! Reads the bank's state from a world: its nodes, its money and its snapshots. The keeper is the node that collects
//! snapshots and leads a recovery. A part is one process's share of a snapshot, and a line has a part of each process.
//! The bank is either several processes that pay each other, or, in `Mode::Wal`, one database with two clients.

use crate::protocol::{
    ACCOUNTS, Bank, DEPOSIT, Database, Disk, Keeper, Load, Mode, Node, Note, Part, Phase, Process, Stage, balances,
    page_of,
};
use engine::sim::{NodeId, Record, World};

pub type Sim = World<Bank>;
pub type Step = [Record<Bank>];

pub const P1: NodeId = NodeId(0);
pub const P2: NodeId = NodeId(1);
// The nodes of `Mode::Wal`.
pub const DATABASE: NodeId = NodeId(0);
pub const C1: NodeId = NodeId(1);
pub const C2: NodeId = NodeId(2);

/// Whether a step has a matching note. It takes a function pointer, so that it is compiled only once.
pub fn has_note(records: &Step, is: fn(&Note) -> bool) -> bool {
    kit::noted(records, |_, note| is(note))
}

/// Whether a step has a note of this pattern.
macro_rules! has {
    ($records:expr, $pattern:pat) => {
        $crate::bank::has_note($records, |note| matches!(note, $pattern))
    };
}
pub(super) use has;

/// A process that is up and has a valid state.
pub fn process(world: &Sim, id: NodeId) -> Option<&Process> {
    match world.node(id)? {
        Node::Process(node) if node.has_state => Some(node),
        _ => None,
    }
}

pub fn keeper(world: &Sim) -> Option<&Keeper> {
    match world.node(world.protocol().keeper())? {
        Node::Keeper(node) => Some(node),
        _ => None,
    }
}

/// The only client of the processes.
pub fn only_client(bank: &Bank) -> NodeId {
    NodeId(bank.keeper().0 + 1)
}

pub fn is_client(bank: &Bank, id: NodeId) -> bool {
    id > bank.keeper()
}

pub fn database(world: &Sim) -> Option<&Database> {
    match world.node(DATABASE)? {
        Node::Database(db) => Some(db),
        _ => None,
    }
}

/// The disk of the keeper or the database.
pub fn store(world: &Sim) -> &Disk {
    &world.slots()[world.protocol().keeper().index()].disk
}

pub fn is_recovering(world: &Sim) -> bool {
    store(world).is_recovering || database(world).is_some_and(|db| db.recovery.is_some())
}

/// Whether every process, or the database, works normally.
pub fn is_working(world: &Sim) -> bool {
    let runs = |id| process(world, id).is_some_and(|node| node.phase == Phase::Running);
    // Where there is no database, its id is that of P1, which must run anyway.
    world.node(DATABASE).is_some() && !is_recovering(world) && world.protocol().process_ids().all(runs)
}

/// The money at the start.
pub fn total(world: &Sim) -> i32 {
    let bank = world.protocol();
    match bank.mode {
        Mode::Wal => DEPOSIT * ACCOUNTS as i32,
        _ => bank.process_ids().map(|id| bank.opening[id.index()] as i32).sum(),
    }
}

/// The money in balances and in transit; `None` between a crash and the restoration of all states.
pub fn money(world: &Sim) -> Option<(i32, i32)> {
    let bank = world.protocol();
    if bank.mode == Mode::Wal {
        let db = database(world).filter(|db| db.recovery.is_none())?;
        let halfway = db.active.iter().filter(|txn| txn.stage == Stage::Debited);
        let moving = halfway.filter_map(|txn| Some(i32::from(txn.transfer?.amount)));
        return Some((balances(&db.buffer).iter().sum(), moving.sum()));
    }
    let (epoch, mut held, mut moving) = (process(world, P1)?.epoch, 0, 0);
    for id in bank.process_ids() {
        let node = process(world, id).filter(|node| node.epoch == epoch && node.phase != Phase::Stopped)?;
        held += node.state.balance;
        for (to, seq, load) in &node.outbox {
            if let Load::Payment(payment) = load
                && !bank.has_delivered(process(world, *to)?, id, *seq)
            {
                moving += payment.amount;
            }
        }
    }
    Some((held as i32, moving as i32))
}

/// The money in the latest state of each process: its memory, or after a crash its latest checkpoint.
pub fn latest_money(world: &Sim) -> i32 {
    let bank = world.protocol();
    let balance = |id: NodeId| {
        let saved = world.slots()[id.index()].disk.checkpoints.last();
        let saved = saved.map_or(bank.opening[id.index()], |state| state.balance);
        process(world, id).map_or(saved, |node| node.state.balance) as i32
    };
    bank.process_ids().map(balance).sum()
}

/// The snapshot that this step completed.
pub fn completed_snapshot<'a>(world: &'a Sim, records: &Step) -> Option<&'a [Part]> {
    // A snapshot that is written in place may still have its contents only in the keeper's memory.
    let unwritten = &keeper(world)?.unwritten;
    let line = if unwritten.is_empty() { &store(world).line } else { unwritten };
    has!(records, Note::Complete(_)).then_some(line)
}

/// The money in the balances and in the channels of a snapshot.
pub fn recorded(line: &[Part]) -> (i32, i32) {
    let (mut held, mut moving) = (0, 0);
    for part in line {
        held += part.state.balance;
        moving += part.caught.iter().map(|payment| payment.amount).sum::<u32>();
    }
    (held as i32, moving as i32)
}

/// The index of the latest snapshot that a process has begun.
pub fn newest_snapshot(world: &Sim) -> u32 {
    let indices = world.ids().filter_map(|id| Some(process(world, id)?.state.index));
    indices.fold(store(world).complete(), u32::max)
}

/// If this step confirms a transfer: whether both its pages are on disk.
pub fn is_confirmed_on_disk(world: &Sim, records: &Step) -> Option<bool> {
    kit::find_in_notes(records, |_, note| {
        let Note::Confirmed(_, _, txn, order) = note else {
            return None;
        };
        let is_written = |account| store(world).pages[page_of(account)].lsn >= *txn;
        Some(is_written(order.from) && is_written(order.to))
    })
}
