//! A write, in two rounds: every replica first *reserves* its version, and only then does any store its value.
//!
//! A read can thus return only a write whose version all replicas know. Whichever of them survives, a repeat gets that same
//! version, and so cannot outrank a later write. A reservation stays until the same client writes the key again.

use super::{ConsistentHashing, Disk, Item, Key, Message, Reply, Storage, Value, Version, Write, old};
use engine::sim::{Cx, NodeId, sort_few};
use serde::Serialize;

/// The largest number of writes that wait for other replicas; the oldest gives way.
const WRITES_MAX: usize = 64;

/// The version of a client's latest write of a key.
#[derive(Copy, Clone, PartialEq, Eq, Hash, Debug, Serialize)]
#[allow(missing_docs)]
pub struct Reservation {
    pub key: Key,
    /// The write's call, which names its client.
    pub call: u64,
    pub version: Version,
}

/// What a router asks of a replica.
#[derive(Copy, Clone)]
pub(super) struct Asked<'a> {
    pub router: NodeId,
    pub call: u64,
    pub epoch: u64,
    pub key: Key,
    pub value: Value,
    pub replicas: &'a [NodeId],
}

impl Asked<'_> {
    pub(super) fn forwarded(self) -> Message {
        let Self { router, call, epoch, key, value, replicas } = self;
        Message::Forward { router, call, epoch, key, value, replicas: replicas.to_vec() }
    }

    pub(super) fn others(self, me: NodeId) -> Vec<NodeId> {
        let mut others = self.replicas.to_vec();
        sort_few(&mut others);
        others.dedup();
        others.retain(|id| *id != me);
        others
    }
}

/// The first round of a write.
#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub struct Reserving {
    value: Value,
    /// The replicas that are to store it.
    others: Vec<NodeId>,
}

impl Storage {
    pub(super) fn begin(&mut self, write: Write) {
        self.writes.retain(|other| other.number != write.number);
        if self.writes.len() >= WRITES_MAX {
            self.writes.remove(0);
        }
        self.writes.push(write);
    }
}

impl ConsistentHashing {
    /// The owner gives a new write its version. Any replica that has the reservation can finish the write.
    pub(super) fn on_write(&self, storage: &mut Storage, disk: &mut Disk, asked: Asked<'_>, cx: &mut Cx<Self>) {
        let Asked { router, call, epoch, key, value, replicas } = asked;
        if let Err(refusal) = self.admit(disk, epoch, Some(key), cx) {
            return cx.send(router, Message::Refused(call, refusal));
        }
        if self.edition.has(old::ONE_ROUND_WRITES) {
            return self.write_at_once(storage, disk, asked, cx);
        }
        let version = match self.reservation(disk, key, call) {
            // Its client has gone on to a later write.
            Some(known) if known.call > call => return,
            Some(known) if known.call == call => known.version,
            // Only the owner knows every version of this ring, so only it can give a higher one.
            _ if replicas[0] != cx.me() => return cx.send(replicas[0], asked.forwarded()),
            _ => next_version(disk, key, cx.me()),
        };
        self.reserve(disk, Reservation { key, call, version });
        // A repeat must not undo what the replicas have answered, or slow ones would never finish both rounds.
        match storage.writes.iter_mut().find(|it| (it.number, it.epoch, it.version) == (call, epoch, version)) {
            Some(write) => write.call = (router, call),
            None => {
                let waiting = asked.others(cx.me());
                let reserving = Some(Reserving { value, others: waiting.clone() });
                storage.begin(Write { number: call, call: (router, call), epoch, key, version, waiting, reserving });
            }
        }
        self.go_on(storage, disk, call, value, cx);
    }

    /// Asks the replicas that have not answered in this round. If there are none, the round is over.
    fn go_on(&self, storage: &mut Storage, disk: &mut Disk, call: u64, value: Value, cx: &mut Cx<Self>) {
        let Some(index) = storage.writes.iter().position(|write| write.number == call) else { return };
        let write = &mut storage.writes[index];
        let Write { epoch, key, version, .. } = *write;
        let item = Item { version, value };
        if write.waiting.is_empty()
            && let Some(reserving) = write.reserving.take()
        {
            disk.store(key, item);
            write.waiting = reserving.others;
        }
        if write.waiting.is_empty() {
            let (router, _) = storage.writes.remove(index).call;
            return cx.send(router, Message::Done(call, Reply::Written(key, version)));
        }
        let message = match write.reserving {
            Some(_) => Message::Reserve(epoch, Reservation { key, call, version }),
            None => Message::Replicate { call, epoch, key, item, receipts: Vec::new() },
        };
        for id in &write.waiting {
            cx.send(*id, message.clone());
        }
    }

    /// A replica answers with the reservation that it then has. That may be a higher one, which a later owner has given.
    pub(super) fn on_reserve(&self, disk: &mut Disk, from: NodeId, epoch: u64, asked: Reservation, cx: &mut Cx<Self>) {
        if self.admit(disk, epoch, Some(asked.key), cx).is_ok() {
            cx.send(from, Message::Reserved(epoch, self.reserve(disk, asked)));
        }
    }

    /// Once every replica has reserved the very same version, the write is stored.
    pub(super) fn on_reserved(
        &self,
        storage: &mut Storage,
        disk: &mut Disk,
        from: NodeId,
        (epoch, theirs): (u64, Reservation),
        cx: &mut Cx<Self>,
    ) {
        if self.admit(disk, epoch, Some(theirs.key), cx).is_err() || self.reserve(disk, theirs) != theirs {
            return;
        }
        let is_answered = |it: &&mut Write| (it.number, it.epoch, it.version) == (theirs.call, epoch, theirs.version);
        let Some(write) = storage.writes.iter_mut().find(is_answered) else { return };
        let Some(Reserving { value, .. }) = write.reserving else { return };
        write.waiting.retain(|id| *id != from);
        if write.waiting.is_empty() {
            self.go_on(storage, disk, theirs.call, value, cx);
        }
    }

    /// A replica stores a write unless it has a later one. Either way, no read there misses the write any more.
    pub(super) fn on_replicate(
        &self,
        disk: &mut Disk,
        (from, call, epoch): (NodeId, u64, u64),
        (key, item): (Key, Item),
        cx: &mut Cx<Self>,
    ) {
        if self.admit(disk, epoch, Some(key), cx).is_ok() {
            disk.store(key, item);
            cx.send(from, Message::Holds { call, epoch, version: item.version });
        }
    }

    /// What the client of a call has reserved for a key.
    fn reservation(&self, disk: &Disk, key: Key, call: u64) -> Option<Reservation> {
        disk.reservations.iter().copied().find(|it| it.key == key && self.is_same_client(it.call, call))
    }

    /// Keeps a reservation unless its client has a later one for the key. Returns the one that is kept.
    fn reserve(&self, disk: &mut Disk, new: Reservation) -> Reservation {
        let mut all = disk.reservations.iter_mut();
        let Some(known) = all.find(|it| it.key == new.key && self.is_same_client(it.call, new.call)) else {
            disk.reservations.push(new);
            return new;
        };
        if (known.call, known.version) < (new.call, new.version) {
            *known = new;
        }
        *known
    }

    fn is_same_client(&self, call: u64, other: u64) -> bool {
        call % u64::from(self.clients) == other % u64::from(self.clients)
    }
}

/// A version above all that the owner has stored or reserved. Its epoch also outranks those that a new owner has missed.
fn next_version(disk: &Disk, key: Key, owner: NodeId) -> Version {
    let reserved = disk.reservations.iter().filter(|it| it.key == key).map(|it| it.version);
    let known = reserved.chain(disk.item(key).map(|item| item.version));
    Version { epoch: disk.view.epoch(), counter: known.map(|it| it.counter).max().unwrap_or(0) + 1, node: owner }
}
