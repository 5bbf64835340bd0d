//! Read-only queries on the state of all nodes: locks, log records and money.

use crate::protocol::{Disk, Node, Note, OPENING_BALANCE, Round, State, Transactions, Tx};
use engine::sim::{self, NodeId};
use kit::{find_in_notes, is_down};

pub type World = sim::World<Transactions>;
pub type Record = sim::Record<Transactions>;

pub fn banks(world: &World) -> impl Iterator<Item = NodeId> + use<> {
    (0..world.protocol().banks).map(NodeId)
}

pub fn coordinator(world: &World) -> NodeId {
    world.protocol().coordinator()
}

/// The disk of a node of this world.
pub fn disk(world: &World, id: NodeId) -> &Disk {
    &world.slots()[id.index()].disk
}

/// The coordinator's active transactions; empty while it is down.
pub fn rounds(world: &World) -> &[Round] {
    match world.node(coordinator(world)) {
        Some(Node::Coordinator(rounds)) => rounds,
        _ => &[],
    }
}

pub fn coordinator_is_down(world: &World) -> bool {
    is_down(world, coordinator(world))
}

/// The number of banks in doubt: they have voted yes, and keep their account locked until they learn the outcome.
pub fn locks(world: &World) -> usize {
    banks(world).filter(|id| disk(world, *id).promise.is_some()).count()
}

pub fn all_locked(world: &World) -> bool {
    locks(world) == usize::from(world.protocol().banks)
}

/// The first bank whose log has this state for the transaction.
pub fn bank_in_state(world: &World, tx: Tx, state: State) -> Option<NodeId> {
    banks(world).find(|id| disk(world, *id).state(tx) == Some(state))
}

/// The record that a bank wrote in this step.
pub fn bank_wrote(world: &World, records: &[Record]) -> Option<(NodeId, Tx, State)> {
    find_in_notes(records, |id, note| match *note {
        Note::Wrote(tx, state) if id != coordinator(world) => Some((id, tx, state)),
        _ => None,
    })
}

/// The money that the banks began with.
pub fn opening_total(world: &World) -> i32 {
    i32::from(world.protocol().banks) * OPENING_BALANCE
}

/// The sum of all balances.
pub fn balances(world: &World) -> i32 {
    banks(world).map(|id| disk(world, id).balance()).sum()
}

/// The money that the disks still owe to the accounts: the promised bookings of committed transactions, and the
/// amounts that unfinished sagas have taken out.
pub fn pending(world: &World) -> i32 {
    pending_where(world, &|_, _, _| true)
}

/// Like [`pending`], for runs in which transaction numbers are reused. `shares(bank, other, tx)` says whether `bank`
/// takes part in the transaction that the node `other` knows as `tx`.
pub fn pending_where(world: &World, shares: &dyn Fn(NodeId, NodeId, Tx) -> bool) -> i32 {
    let coordinator_disk = disk(world, coordinator(world));
    let mut pending = 0;
    for id in banks(world) {
        let bank = disk(world, id);
        let commits = |other, tx| disk(world, other).state(tx) == Some(State::Committed) && shares(id, other, tx);
        if let Some(promise) = bank.promise
            && (commits(coordinator(world), promise.tx) || banks(world).any(|other| commits(other, promise.tx)))
        {
            pending += promise.delta;
        }
        for job in &coordinator_disk.open {
            if bank.state(job.tx) == Some(State::Done) && shares(id, coordinator(world), job.tx) {
                pending -= job.legs[id.index()];
            }
        }
    }
    pending
}
