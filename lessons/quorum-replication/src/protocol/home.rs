//! How a *home*, one of the N replicas, maintains its copy. It serves reads, merges in writes, compares its copy with
//! the others (DeCandia et al. 2007, section 4.7), and fetches theirs when its disk is empty.
//!
//! A *life* is a random incarnation number. A server draws a new one whenever it loses its write counter, so that the
//! ids of its writes stay unique.
//!
//! `disk.missing` lists the homes whose copies a new disk still awaits. A *spare* stands in for silent homes: it
//! stores a `Hint`, lists those homes in `disk.kept_for`, and later sends them a `Handoff`. An *epoch* is the set
//! of replaced disks that a server knows of; see `epochs`.

use super::{Disk, FETCH_EVERY, HANDOFF_EVERY, Message, Note, Quorums, Register, Timer, Variant};
use engine::sim::{Cx, Micros, NodeId};

// A comparison exchanges at most two copies: only the first `Sync` may be answered with another.
const FIRST_SYNC: bool = true;
const ANSWERING_SYNC: bool = false;

// A fetched copy is complete if epochs are on, and its sender is not refilling its own disk.
const COMPLETE: bool = true;
const MAYBE_PARTIAL: bool = false;

impl Quorums {
    /// A server starts. With an empty disk it begins a new life, and looks for the copy that it should have.
    pub(super) fn boot_server(&self, disk: &mut Disk, cx: &mut Cx<Self>) {
        if disk.life.is_none() {
            let life = self.new_life(cx);
            disk.life = Some(life);
            let is_start_of_run = cx.monotonic() == Micros::ZERO;
            if !is_start_of_run {
                cx.note(Note::Empty);
                self.begin_epoch(disk, cx.me(), life);
            }
            if !is_start_of_run && self.is_home(cx.me()) && !self.variants.has(Variant::JoinsEmpty) {
                let me = cx.me();
                disk.missing = self.home_ids().filter(|id| *id != me).collect();
            }
        }
        if self.is_home(cx.me()) && self.compare_every > Micros::ZERO {
            cx.arm(Timer::Compare, self.compare_every);
        }
        self.fetch(disk, cx);
        if !disk.kept_for.is_empty() {
            cx.arm(Timer::Handoff, HANDOFF_EVERY);
        }
        self.forget_later(disk, cx);
    }

    pub(super) fn new_life(&self, cx: &mut Cx<Self>) -> u32 {
        let drawn = cx.random().below(1 << 32);
        u32::try_from(drawn).unwrap_or_default()
    }

    /// Handles messages about the server's own copy. Returns false for those about a request that
    /// it coordinates.
    pub(super) fn on_copy_message(&self, disk: &mut Disk, from: NodeId, message: &Message, cx: &mut Cx<Self>) -> bool {
        match message {
            Message::Write { op, register } => {
                self.take(disk, register, cx);
                cx.send(from, self.confirmation(disk, *op));
            }
            Message::Rewrite(op, epoch, register) => {
                disk.epoch.join(epoch);
                self.take(disk, register, cx);
                cx.send(from, self.confirmation(disk, *op));
            }
            Message::Read { op } if disk.missing.is_empty() => {
                let register = disk.register.clone();
                cx.send(from, Message::Have { op: *op, register });
            }
            // A server that is still recovering its copy has none to return.
            Message::Read { .. } => {}
            Message::Hint { op, home, register } => {
                self.on_hint(disk, (*home, register), cx);
                cx.send(from, Message::Written { op: *op });
            }
            Message::Handoff(register) => {
                self.take(disk, register, cx);
                cx.note(Note::HandedOver(from));
                cx.send(from, Message::TakenOver(register.vector.clone()));
            }
            Message::TakenOver(vector) => self.on_taken_over(disk, from, vector, cx),
            Message::Compare(vector) if *vector != disk.register.vector => {
                self.sync(disk, from, FIRST_SYNC, cx);
            }
            Message::Compare(_) => {}
            Message::Sync { register, is_first } => {
                self.take(disk, register, cx);
                if *is_first && disk.register.vector != register.vector {
                    self.sync(disk, from, ANSWERING_SYNC, cx);
                }
            }
            Message::Fetch { life } => {
                let (life, register) = (*life, disk.register.clone());
                self.begin_epoch(disk, from, life);
                let copy = match self.epochs && disk.missing.is_empty() {
                    true => Message::CompleteCopy(life, register),
                    false => Message::Copy { life, register },
                };
                cx.send(from, copy);
            }
            Message::Copy { life, register } => self.on_fetched(disk, from, (*life, register, MAYBE_PARTIAL), cx),
            Message::CompleteCopy(life, register) => self.on_fetched(disk, from, (*life, register, COMPLETE), cx),
            _ => return false,
        }
        true
    }

    /// Merges another copy into that on disk.
    pub(super) fn take(&self, disk: &mut Disk, register: &Register, cx: &mut Cx<Self>) {
        let merged = self.merged(&disk.register, register);
        if merged != disk.register {
            disk.register = merged;
            cx.note(Note::Merged);
            self.forget_later(disk, cx);
        }
    }

    fn sync(&self, disk: &Disk, to: NodeId, is_first: bool, cx: &mut Cx<Self>) {
        let register = disk.register.clone();
        cx.send(to, Message::Sync { register, is_first });
    }

    /// Anti-entropy: asks one of the other homes whether it knows the same.
    pub(super) fn compare(&self, disk: &Disk, cx: &mut Cx<Self>) {
        cx.arm(Timer::Compare, self.compare_every);
        let me = cx.me();
        let others: Vec<NodeId> = self.home_ids().filter(|id| *id != me).collect();
        let index = usize::try_from(cx.random().below(others.len() as u64)).unwrap_or(0);
        if let Some(other) = others.get(index) {
            cx.send(*other, Message::Compare(disk.register.vector.clone()));
        }
    }

    /// Asks the homes that have not sent their copies yet, and arms a timer to ask again.
    pub(super) fn fetch(&self, disk: &Disk, cx: &mut Cx<Self>) {
        let life = disk.life.unwrap_or_default();
        for id in &disk.missing {
            cx.send(*id, Message::Fetch { life });
        }
        if !disk.missing.is_empty() {
            cx.arm(Timer::Fetch, FETCH_EVERY);
        }
    }

    /// Merges a fetched copy. Once all other homes have sent theirs, this server has every acknowledged write,
    /// unless a second disk was lost meanwhile. With epochs, N − W + 1 complete copies are also enough.
    fn on_fetched(
        &self,
        disk: &mut Disk,
        from: NodeId,
        (life, register, is_complete): (u32, &Register, bool),
        cx: &mut Cx<Self>,
    ) {
        if disk.life != Some(life) || !disk.missing.contains(&from) {
            return;
        }
        self.take(disk, register, cx);
        disk.missing.retain(|id| *id != from);
        disk.fetched += u16::from(is_complete);
        let meets_every_write_quorum = disk.fetched + self.w > self.homes;
        if meets_every_write_quorum {
            disk.missing.clear();
        }
        if disk.missing.is_empty() {
            cx.disarm(Timer::Fetch);
            cx.note(Note::Joined);
        }
    }

    /// In one variant, tombstones do not last.
    pub(super) fn forget_later(&self, disk: &Disk, cx: &mut Cx<Self>) {
        if self.variants.has(Variant::TombstoneDropped) && is_deleted(&disk.register) {
            cx.arm(Timer::Forget, self.forget_after);
        }
    }

    /// Drops the tombstone, and with it all that was known: as if nothing had ever been written.
    pub(super) fn forget(&self, disk: &mut Disk, cx: &mut Cx<Self>) {
        if is_deleted(&disk.register) {
            disk.register = Register::default();
            disk.life = Some(self.new_life(cx));
            cx.note(Note::Forgot);
        }
    }
}

/// Whether nothing is left but tombstones.
fn is_deleted(register: &Register) -> bool {
    !register.siblings.is_empty() && register.values().next().is_none()
}
