//! Tells transactions apart when their numbers are reused. Only the properties need this.
//!
//! A coordinator that loses its disk counts from 1 again. One bank may then know an old, committed transaction as
//! number 1, while another aborts a new number 1. That is no violation of atomicity. So each transaction gets a unique
//! [`Transfer`], and [`Transfers`] follows the messages to learn which one each node means by a number.

use super::queries::{Record, World, banks, coordinator, disk, pending_where};
use crate::protocol::{Body, Note, Reason, Reply, State, Tx};
use core::hash::{Hash, Hasher};
use engine::sim::{NodeId, RecordId, What};

/// One transaction of one request. Later ones are greater.
#[derive(Copy, Clone, Default, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Transfer {
    /// Zero until the coordinator loses data. Transactions that begin after that get rising serials.
    serial: u32,
    pub tx: Tx,
}

/// A client's open request.
#[derive(Clone, Default)]
struct OpenRequest {
    /// What the client sent before this record belongs to other requests.
    since: u32,
    /// The transactions that the coordinator has begun for it.
    runs: Vec<Transfer>,
}

/// From the record `since` on, `node` means `transfer` when it uses that transfer's number.
#[derive(Clone)]
struct Meaning {
    node: NodeId,
    since: RecordId,
    transfer: Transfer,
}

/// If `node` aborts `own`, it aborts `other` too. Either it is a bank that has voted for both with one promise, or it
/// is the coordinator, and has begun both for one request.
#[derive(Clone, Hash)]
struct Tie {
    node: NodeId,
    own: Transfer,
    other: Transfer,
}

/// Knows which transaction each node means by a number.
#[derive(Clone, Default)]
pub struct Transfers {
    /// Whether transactions with the same number count as one, as they do in tasks.
    pub by_number: bool,
    /// Whether the coordinator has lost data.
    pub may_repeat: bool,
    /// Whether the latest transaction continues one that had the same request and the same number.
    pub is_resumed: bool,
    serial: u32,
    meanings: Vec<Meaning>,
    ties: Vec<Tie>,
    /// For each of up to five banks, the number on which it had an undecided yes vote (a promise) before this step.
    promised: [Option<Tx>; 5],
    /// The request of each of up to two clients.
    open_requests: [OpenRequest; 2],
}

/// The search for failures recognises equal states by their hash. So this leaves out record ids, and all fields that
/// change even while no data is lost.
impl Hash for Transfers {
    fn hash<H: Hasher>(&self, hasher: &mut H) {
        (self.may_repeat, &self.ties).hash(hasher);
        for Meaning { node, transfer, .. } in &self.meanings {
            (node, transfer).hash(hasher);
        }
    }
}

/// The sender of the message that a step handles, and the record of its sending.
fn arrival(records: &[Record]) -> Option<(NodeId, RecordId)> {
    records.iter().find_map(|record| match record.what {
        What::Delivered { from, .. } => Some((from, record.cause?)),
        _ => None,
    })
}

/// The place of a client among the clients.
fn client_index(world: &World, id: NodeId) -> Option<usize> {
    id.index().checked_sub(world.protocol().client(0).index())
}

impl Transfers {
    /// Takes in a step. Call it exactly once for each step, before any query.
    pub fn follow(&mut self, world: &World, records: &[Record]) {
        let has_lost = world.last_data_loss().is_some_and(|loss| loss.node == coordinator(world));
        self.may_repeat |= has_lost && !self.by_number;
        for record in records {
            match record.what {
                What::Invoked { node, .. } | What::Replied { node, .. } => {
                    if let Some(index) = client_index(world, node) {
                        self.open_requests[index] = OpenRequest { since: records[0].id.0, runs: Vec::new() };
                    }
                }
                What::Noted { note: Note::Began(tx, ..), .. } => {
                    let is_accepted = true;
                    self.begin(world, records, tx, is_accepted);
                }
                What::Noted { note: Note::Told(tx, Reply::Aborted(Reason::Busy | Reason::Backlog)), .. } => {
                    let is_accepted = false;
                    self.begin(world, records, tx, is_accepted);
                }
                _ if self.may_repeat => self.follow_bank(world, records, record),
                _ => {}
            }
        }
        if self.may_repeat {
            for id in banks(world) {
                self.promised[id.index()] = disk(world, id).promise.map(|promise| promise.tx);
            }
        }
    }

    /// The coordinator gives a client's request a number, and either runs it or turns it away.
    fn begin(&mut self, world: &World, records: &[Record], tx: Tx, is_accepted: bool) {
        let Some((from, sent)) = arrival(records) else { return };
        let Some(index) = client_index(world, from) else { return };
        // A late message of a request that has ended must not count for the open one, so it gets a throwaway entry.
        let mut ended = OpenRequest::default();
        let is_open = sent.0 >= self.open_requests[index].since;
        let request = if is_open { &mut self.open_requests[index] } else { &mut ended };
        let mut transfer = Transfer { serial: 0, tx };
        if self.may_repeat {
            let resumed = request.runs.iter().find(|run| run.tx == tx).copied();
            self.is_resumed = resumed.is_some();
            self.serial += 1;
            transfer = resumed.unwrap_or(Transfer { serial: self.serial, tx });
            self.meanings.push(Meaning { node: coordinator(world), since: records[0].id, transfer });
            self.ties.extend(request.runs.iter().map(|run| Tie {
                node: coordinator(world),
                own: transfer,
                other: *run,
            }));
        }
        if is_accepted && !self.is_resumed {
            request.runs.push(transfer);
        }
    }

    /// A bank's first record of a number is about the transaction that the sender meant.
    fn follow_bank(&mut self, world: &World, records: &[Record], record: &Record) {
        match record.what {
            What::Noted { node, note: Note::Wrote(tx, state) } if node < coordinator(world) => {
                let refuses = state == State::Aborted && self.promised[node.index()] != Some(tx);
                if refuses || matches!(state, State::Prepared | State::Done | State::Tombstone) {
                    let transfer = self.received(records, tx);
                    self.meanings.push(Meaning { node, since: record.id, transfer });
                }
            }
            What::Sent { from, ref payload, .. } if matches!(payload.body, Body::Yes(_)) => {
                // A bank that takes a new transaction for an old one of the same number repeats its old yes vote.
                let (own, asked) = (self.at(from, payload.number), self.received(records, payload.number));
                if own != asked && arrival(records).is_some() {
                    self.ties.push(Tie { node: from, own, other: asked });
                }
            }
            _ => {}
        }
    }

    /// The transaction that a node meant by a number at the time of the record `when`.
    fn meant(&self, node: NodeId, tx: Tx, when: RecordId) -> Transfer {
        let found = self.meanings.iter().rfind(|it| it.node == node && it.transfer.tx == tx && it.since <= when);
        found.map_or(Transfer { serial: 0, tx }, |meaning| meaning.transfer)
    }

    /// The transaction that a node means by a number now.
    pub fn at(&self, node: NodeId, tx: Tx) -> Transfer {
        self.meant(node, tx, RecordId(u32::MAX))
    }

    /// The transaction that the sender of this step's message meant by a number.
    pub fn received(&self, records: &[Record], tx: Tx) -> Transfer {
        arrival(records).map_or(Transfer { serial: 0, tx }, |(from, sent)| self.meant(from, tx, sent))
    }

    /// A bound on the transactions so far, which all later ones exceed.
    pub fn newest(&self, world: &World) -> Transfer {
        let tx = if self.may_repeat { Tx::MAX } else { disk(world, coordinator(world)).last };
        Transfer { serial: self.serial, tx }
    }

    /// The other transactions that a node aborts with this one.
    pub fn tied(&self, node: NodeId, own: Transfer) -> impl Iterator<Item = Transfer> {
        self.ties.iter().filter(move |tie| (tie.node, tie.own) == (node, own)).map(|tie| tie.other)
    }

    /// Whether a bank has voted yes on this transaction with the promise of another.
    pub fn has_borrowed(&self, bank: NodeId, transfer: Transfer) -> bool {
        self.ties.iter().any(|tie| (tie.node, tie.other) == (bank, transfer))
    }

    /// Whether a bank takes part in the transaction that another node means by a number.
    pub fn shares(&self, bank: NodeId, other: NodeId, tx: Tx) -> bool {
        let transfer = self.at(other, tx);
        self.at(bank, tx) == transfer || self.has_borrowed(bank, transfer)
    }

    /// The money that the disks still owe to the accounts.
    pub fn pending(&self, world: &World) -> i32 {
        pending_where(world, &|bank, other, tx| self.shares(bank, other, tx))
    }
}
