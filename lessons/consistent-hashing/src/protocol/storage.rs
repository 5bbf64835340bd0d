//! Storage nodes: reads, and keys that change hands (compare Dynamo,
//! sections 4.5 and 4.9).
//!
//! A ring assigns keys to replicas, and its *epoch* is its version. `disk.view` is the committed ring. The keeper, the
//! router that decides the membership, announces the next one, which becomes `disk.pending`. From then on, keys whose
//! replicas change are *fenced*: writes to them are refused. So are keys that the node has handed over, which matters
//! when a replica refills a lost disk. The node fetches the keys that it gains, and tells the keeper that it is
//! `prepared`. After the commit, it drops the keys that it has lost.
//!
//! A node is *in service* if it is a member of the committed ring, and has all its keys. A `call` is a router's
//! request.

use super::writes::Asked;
use super::{
    ConsistentHashing, Disk, Fetch, Item, Key, Members, Message, Note, Pending, Refusal, Reply, Reservation, Storage,
    Timer, Variant, View, old,
};
use engine::sim::{Cx, NodeId};

/// What an old replica hands over.
type Handed<'a> = (&'a [(Key, Option<Item>)], &'a [Reservation]);

impl Disk {
    /// Refuses writes of these keys until the next ring is committed, because they have been handed over.
    pub(super) fn fence(&mut self, keys: &[Key]) {
        if let Some(pending) = &mut self.pending {
            pending.view.handed_over.retain(|key| !keys.contains(key));
            pending.view.handed_over.extend(keys);
        }
    }
}

impl ConsistentHashing {
    /// An interrupted fetch starts again. A disk that is empty after the system's first start may replace a lost one.
    pub(super) fn boot_storage(&self, disk: &mut Disk, cx: &mut Cx<Self>) -> Storage {
        let mut storage = Storage::default();
        if *disk == Disk::default() {
            disk.sequence = self.number_for_disk(cx);
        }
        if self.awaits_welcome(disk) {
            cx.send(self.keeper(), Message::Hello(disk.sequence));
        }
        if disk.pending.as_ref().is_some_and(|pending| !pending.prepared) {
            self.fetch_missing(&mut storage, disk, cx);
        }
        storage
    }

    /// It is zero at the system's first start, when no disk has been lost.
    fn number_for_disk(&self, cx: &mut Cx<Self>) -> u64 {
        if self.edition.has(old::DISK_NUMBERS_REPEAT) {
            return self.old_number_for_disk(cx);
        }
        match cx.monotonic_us() {
            0 => 0,
            // Two disks can be lost at one reading of the clock.
            now => now + cx.random().below(1 << 32),
        }
    }

    fn awaits_welcome(&self, disk: &Disk) -> bool {
        disk.sequence > 0 && !self.edition.has(old::NEW_DISK_TRUSTS_NEWS)
    }

    /// A node with a new disk cannot tell old messages from news, until the keeper has told it the present ring.
    fn on_message_at_new_disk(&self, storage: &mut Storage, disk: &mut Disk, message: &Message, cx: &mut Cx<Self>) {
        match message {
            Message::Welcome(number, members) if *number == disk.sequence => {
                disk.sequence = 0;
                self.on_ring(storage, disk, members, cx);
            }
            Message::Ping | Message::Prepare { .. } => cx.send(self.keeper(), Message::Hello(disk.sequence)),
            _ => {}
        }
    }

    pub(super) fn on_storage_message(
        &self,
        storage: &mut Storage,
        disk: &mut Disk,
        from: NodeId,
        message: &Message,
        cx: &mut Cx<Self>,
    ) {
        if self.awaits_welcome(disk) {
            return self.on_message_at_new_disk(storage, disk, message, cx);
        }
        if self.edition.has(old::ONE_ROUND_WRITES) && self.handles_old_message(storage, disk, from, message, cx) {
            return;
        }
        match message {
            Message::Read { call, epoch, key } => self.on_read(disk, (from, *call), *epoch, *key, cx),
            &Message::Write { call, epoch, key, value, ref replicas } => {
                self.on_write(storage, disk, Asked { router: from, call, epoch, key, value, replicas }, cx);
            }
            &Message::Forward { router, call, epoch, key, value, ref replicas } => {
                self.on_write(storage, disk, Asked { router, call, epoch, key, value, replicas }, cx);
            }
            Message::Reserve(epoch, asked) => self.on_reserve(disk, from, *epoch, *asked, cx),
            Message::Reserved(epoch, theirs) => self.on_reserved(storage, disk, from, (*epoch, *theirs), cx),
            Message::Replicate { call, epoch, key, item, .. } => {
                self.on_replicate(disk, (from, *call, *epoch), (*key, *item), cx);
            }
            Message::Holds { call, epoch, version } => {
                let is_current = *epoch == disk.view.epoch() || self.variants.has(Variant::StaleRouter);
                let mut stored = storage.writes.iter().filter(|it| it.reserving.is_none() && it.epoch == *epoch);
                if is_current && stored.any(|it| (it.number, it.version) == (*call, *version)) {
                    on_stored(storage, from, *call, cx);
                }
            }
            Message::Ping => {
                let pong = Message::Pong(disk.view.epoch(), disk.in_service(cx.me()));
                cx.send(from, pong);
            }
            Message::Prepare { old, new } => self.on_prepare(storage, disk, old, new, cx),
            Message::Ring(members) => self.on_ring(storage, disk, members, cx),
            Message::Fetch { old, new, keys } => {
                self.on_fetch(storage, disk, from, (old, new), keys, cx);
            }
            Message::Keys(epoch, items, reservations) => {
                self.on_transfer(storage, disk, from, *epoch, (items, reservations), cx);
            }
            _ => {}
        }
    }

    /// Checks whether a request that was routed by the ring of `epoch` may be carried out here. `write` is the key of a
    /// write. Such a write is refused while the key is fenced.
    pub(super) fn admit(
        &self,
        disk: &mut Disk,
        epoch: u64,
        write: Option<Key>,
        cx: &mut Cx<Self>,
    ) -> Result<(), Refusal> {
        if self.variants.has(Variant::StaleRouter) {
            return Ok(());
        }
        // If any node uses a ring, that ring has been committed.
        self.commit_prepared(disk, epoch, cx);
        if epoch < disk.view.epoch() {
            cx.note(Note::RefusedStale(epoch));
            return Err(Refusal::Stale(disk.view.members.clone()));
        }
        if epoch > disk.view.epoch() || !disk.in_service(cx.me()) {
            return Err(Refusal::NotReady);
        }
        let is_fenced = |key| {
            let next = disk.pending.as_ref().map(|pending| &pending.view);
            next.is_some_and(|next| next.replicas(key) != disk.view.replicas(key) || next.handed_over.contains(&key))
        };
        if write.is_some_and(is_fenced) {
            return Err(Refusal::NotReady);
        }
        Ok(())
    }

    fn on_read(&self, disk: &mut Disk, (router, call): (NodeId, u64), epoch: u64, key: Key, cx: &mut Cx<Self>) {
        match self.admit(disk, epoch, None, cx) {
            Ok(()) => {
                let item = disk.item(key);
                cx.note(Note::Served(key, epoch, item.map(|item| item.version)));
                cx.send(router, Message::Done(call, Reply::Found(key, item)));
            }
            Err(refusal) => cx.send(router, Message::Refused(call, refusal)),
        }
    }

    /// Switches to the pending ring, if it has the committed `epoch` and this node is prepared for it.
    fn commit_prepared(&self, disk: &mut Disk, epoch: u64, cx: &mut Cx<Self>) {
        let ready = |pending: &mut Pending| pending.prepared && pending.view.epoch() == epoch;
        if let Some(pending) = disk.pending.take_if(ready) {
            disk.view = pending.view;
            disk.synced_epoch = epoch;
            self.drop_strangers(disk, cx);
        }
    }

    /// The keeper announces the current ring.
    fn on_ring(&self, storage: &mut Storage, disk: &mut Disk, members: &Members, cx: &mut Cx<Self>) {
        self.commit_prepared(disk, members.epoch, cx);
        if members.epoch > disk.view.epoch() {
            disk.view = View::new(self, members.clone());
            self.drop_strangers(disk, cx);
        }
        let known = disk.view.epoch();
        if disk.pending.take_if(|pending| pending.view.epoch() <= known).is_some() {
            storage.fetch = None;
            cx.disarm(Timer::Fetch);
        }
    }

    /// The next ring is announced: keys that move are fenced, and keys that this node gains are
    /// fetched.
    fn on_prepare(&self, storage: &mut Storage, disk: &mut Disk, old: &Members, new: &Members, cx: &mut Cx<Self>) {
        if !self.take_note(storage, disk, old, new, cx) {
            return;
        }
        let Some(pending) = &disk.pending else {
            return;
        };
        if pending.prepared {
            cx.send(self.keeper(), Message::Prepared(new.epoch));
        } else if storage.fetch.is_none() && pending.view.contains(cx.me()) {
            self.fetch_missing(storage, disk, cx);
        }
    }

    /// Adopts `old` as the committed ring, and stores `new` as the pending one. Returns false if the node already
    /// knows a later ring than either.
    fn take_note(
        &self,
        storage: &mut Storage,
        disk: &mut Disk,
        old: &Members,
        new: &Members,
        cx: &mut Cx<Self>,
    ) -> bool {
        self.on_ring(storage, disk, old, cx);
        let latest = disk.pending.as_ref().map_or(0, |pending| pending.view.epoch());
        if disk.view.epoch() != old.epoch || new.epoch <= old.epoch || new.epoch < latest {
            return false;
        }
        if new.epoch > latest {
            disk.pending = Some(Pending { view: View::new(self, new.clone()), prepared: false });
            storage.fetch = None;
            cx.disarm(Timer::Fetch);
        }
        true
    }

    /// Finds out which keys this node needs and lacks, and asks for them.
    fn fetch_missing(&self, storage: &mut Storage, disk: &mut Disk, cx: &mut Cx<Self>) {
        let me = cx.me();
        let Some(pending) = &disk.pending else {
            return;
        };
        if !pending.view.contains(me) {
            return;
        }
        let in_service = disk.in_service(me);
        let has = |key: Key| in_service && disk.view.replicas(key).contains(&me);
        let first_ring = disk.view.members.is_none();
        let needs = |key: &Key| !first_ring && pending.view.replicas(*key).contains(&me) && !has(*key);
        let missing: Vec<Key> = self.key_ids().filter(needs).collect();
        if !missing.is_empty() {
            let count = u16::try_from(missing.len()).unwrap_or(u16::MAX);
            cx.note(Note::Fetches(count));
        }
        storage.fetch = Some(Fetch { missing, attempts: 0 });
        self.fetch_or_finish(storage, disk, cx);
    }

    /// Asks the old replicas in turn for the missing keys, and notifies the keeper once none are
    /// missing.
    fn fetch_or_finish(&self, storage: &mut Storage, disk: &mut Disk, cx: &mut Cx<Self>) {
        let (Some(fetch), Some(pending)) = (&mut storage.fetch, &mut disk.pending) else {
            return;
        };
        if fetch.missing.is_empty() {
            storage.fetch = None;
            pending.prepared = true;
            cx.disarm(Timer::Fetch);
            cx.note(Note::Fetched(pending.view.epoch()));
            cx.send(self.keeper(), Message::Prepared(pending.view.epoch()));
            return;
        }
        let me = cx.me();
        let mut by_source: Vec<(NodeId, Vec<Key>)> = Vec::new();
        for key in &fetch.missing {
            let others = || disk.view.replicas(*key).iter().filter(|id| **id != me);
            let turn = usize::from(fetch.attempts) % others().count().max(1);
            let Some(source) = others().nth(turn) else {
                continue;
            };
            match by_source.iter_mut().find(|(id, _)| id == source) {
                Some((_, keys)) => keys.push(*key),
                None => by_source.push((*source, vec![*key])),
            }
        }
        for (source, keys) in by_source {
            let (old, new) = (disk.view.members.clone(), pending.view.members.clone());
            cx.send(source, Message::Fetch { old, new, keys });
        }
        fetch.attempts = fetch.attempts.wrapping_add(1);
        cx.arm(Timer::Fetch, self.attempt_timeout);
    }

    pub(super) fn on_fetch_timer(&self, storage: &mut Storage, disk: &mut Disk, cx: &mut Cx<Self>) {
        self.fetch_or_finish(storage, disk, cx);
    }

    /// An old replica hands keys over, once they are fenced and if it has them (compare Dynamo,
    /// section 4.9).
    fn on_fetch(
        &self,
        storage: &mut Storage,
        disk: &mut Disk,
        from: NodeId,
        (old, new): (&Members, &Members),
        keys: &[Key],
        cx: &mut Cx<Self>,
    ) {
        if !self.take_note(storage, disk, old, new, cx) || !disk.in_service(cx.me()) {
            return;
        }
        let items = keys.iter().map(|key| (*key, disk.item(*key))).collect();
        if self.edition.has(old::ONE_ROUND_WRITES) {
            return self.hand_over_without_reservations(disk, from, new.epoch, items, cx);
        }
        disk.fence(keys);
        let reservations = disk.reservations.iter().copied().filter(|it| keys.contains(&it.key)).collect();
        cx.send(from, Message::Keys(new.epoch, items, reservations));
    }

    pub(super) fn on_transfer(
        &self,
        storage: &mut Storage,
        disk: &mut Disk,
        from: NodeId,
        epoch: u64,
        (items, reservations): Handed<'_>,
        cx: &mut Cx<Self>,
    ) {
        let wanted = disk.pending.as_ref().is_some_and(|pending| pending.view.epoch() == epoch);
        let Some(fetch) = storage.fetch.as_mut().filter(|_| wanted) else {
            return;
        };
        let mut taken = Vec::new();
        for (key, item) in items {
            if let Some(index) = fetch.missing.iter().position(|missing| missing == key) {
                fetch.missing.remove(index);
                taken.push(*key);
                if let Some(item) = item {
                    disk.store(*key, *item);
                }
            }
        }
        // What this node reserved in a ring that had ended may be below writes that were confirmed before.
        disk.reservations.retain(|it| !taken.contains(&it.key));
        disk.reservations.extend(reservations.iter().filter(|it| taken.contains(&it.key)));
        if !taken.is_empty() {
            cx.note(Note::TookOver(from, taken));
        }
        if fetch.missing.is_empty() {
            self.fetch_or_finish(storage, disk, cx);
        }
    }

    /// Drops the keys for which this node is not a replica in the committed ring: the replicas have
    /// them.
    fn drop_strangers(&self, disk: &mut Disk, cx: &mut Cx<Self>) {
        disk.reservations.retain(|it| disk.view.replicas(it.key).contains(&cx.me()));
        let mut dropped = Vec::new();
        for key in self.key_ids() {
            if !disk.view.replicas(key).contains(&cx.me()) && disk.remove(key) {
                old::drop_receipts(self, disk, key);
                dropped.push(key);
            }
        }
        if !dropped.is_empty() {
            cx.note(Note::Dropped(dropped));
        }
    }
}

pub(super) fn on_stored(storage: &mut Storage, from: NodeId, number: u64, cx: &mut Cx<ConsistentHashing>) {
    let Some(index) = storage.writes.iter().position(|write| write.number == number) else {
        return;
    };
    let write = &mut storage.writes[index];
    write.waiting.retain(|id| *id != from);
    if write.waiting.is_empty() {
        let write = storage.writes.remove(index);
        let (router, call) = write.call;
        let reply = Reply::Written(write.key, write.version);
        cx.send(router, Message::Done(call, reply));
    }
}
