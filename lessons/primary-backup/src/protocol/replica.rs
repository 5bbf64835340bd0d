//! Servers in a view: they enter it, copy the log to its members, and leave it. How a view begins follows MIT lab 2,
//! part B; a chain copies its log from each server to the next (van Renesse and Schneider 2004, section 3).
//!
//! A *view* is a numbered list of servers, the primary first, which the *log node* (`keeper`) decides. A server's
//! `seen` is the newest view that it has heard of, and its `sync` is the number of the view whose log it holds.
//! Records flow downstream: a server gets them from the one `above` it, and passes them to those `below`. `held`
//! says how far each of those has acknowledged the log.
//!
//! A view begins in three steps. The primary sends its log downstream (`supply`). Each receiver replaces its own
//! log with it (`on_install`). When all have confirmed that, the primary serves (`copied`).

use super::message::{Index, Message, Note, Record, Timer, View, ViewNumber};
use super::state::{Disk, Replica};
use super::{Context, Mode, PrimaryBackup, Variant, Wait};
use engine::protocols::register::Register;
use engine::sim::NodeId;

/// For `supply`: send only the log with which the view begins, and no later records.
const ONLY_INITIAL_COPY: bool = false;

impl PrimaryBackup {
    /// A restart is just a long pause: a server resumes from the state on its disk.
    pub(super) fn boot_replica(&self, disk: &mut Disk, cx: &mut Context) -> Replica {
        self.identify(disk, cx);
        if self.variants.has(Variant::ForgetsAndLeads) {
            disk.log.clear();
        }
        if self.forgets_view {
            disk.seen = View::default();
        }
        // Servers take turns, so that their pings are spread over the interval.
        let first_ping_after_us = u64::from(cx.me().0) * self.ping_interval.0 / u64::from(self.replicas);
        match first_ping_after_us {
            0 => self.on_ping_timer(&Replica::default(), disk, cx),
            first_ping_after_us => cx.arm(Timer::Ping, engine::sim::Micros(first_ping_after_us)),
        }
        let mut node = Replica::default();
        self.resume(&mut node, disk, cx);
        node
    }

    /// The servers directly downstream of this one: in a pair the primary sends records to every
    /// backup, and in a chain each server sends to the next.
    pub fn below(&self, view: &View, id: NodeId) -> Vec<NodeId> {
        let Some(place) = view.place(id) else {
            return Vec::new();
        };
        let after = view.members.iter().skip(place + 1).copied();
        match self.mode {
            _ if self.witness && view.members.len() == 1 => vec![self.keeper()],
            Mode::Pair if place > 0 => Vec::new(),
            Mode::Pair => after.collect(),
            Mode::Chain => after.take(1).collect(),
        }
    }

    /// The server that sends records to this one; `None` for the first.
    pub fn above(&self, view: &View, id: NodeId) -> Option<NodeId> {
        let place = view.place(id)?;
        let from = match self.mode {
            Mode::Pair => 0,
            Mode::Chain => place.checked_sub(1)?,
        };
        (place > 0).then(|| view.members[from])
    }

    /// Tells the log node that this server is running, and which log it holds.
    fn ping(&self, disk: &Disk, cx: &mut Context) {
        let (seen, sync) = (disk.seen.number, disk.sync);
        let ping = match self.reader(&disk.seen) == Some(cx.me()) {
            _ if disk.is_new => Message::NewDisk(disk.identity.unwrap_or_default()),
            true => Message::Renew(seen, sync, self.lease_end_us(cx)),
            false => Message::Ping { seen, sync },
        };
        cx.send(self.keeper(), ping);
    }

    /// Time for the next ping (MIT lab 2, "PingInterval").
    pub(super) fn on_ping_timer(&self, node: &Replica, disk: &Disk, cx: &mut Context) {
        cx.arm(Timer::Ping, self.ping_interval);
        self.ping(disk, cx);
        if self.variants.has(Variant::Alone) && node.serves.is_some() {
            for id in self.below(&disk.seen, cx.me()) {
                cx.send(id, Message::Beat(disk.seen.number));
            }
        }
    }

    /// Enters a view that is newer than any it has heard of: from then on it does nothing for an older one. The view is
    /// on disk before anything leaves, so not even a restart leads back. Returns whether the view was new.
    pub(super) fn enter(&self, node: &mut Replica, disk: &mut Disk, view: &View, cx: &mut Context) -> bool {
        if view.number <= disk.seen.number {
            return false;
        }
        let was_first = node.serves.is_some();
        disk.seen = view.clone();
        node.serves = None;
        node.held.clear();
        // The commit index reported from upstream, the waits that were given up, and the lease belong to the old view.
        node.told = 0;
        node.waived = 0;
        node.lease_until_us = 0;
        for timer in [Timer::Resend, Timer::Ship, Timer::Alone] {
            cx.disarm(timer);
        }
        if was_first && view.first() != Some(cx.me()) {
            cx.note(Note::SteppedDown(view.number));
        }
        true
    }

    /// The log node has decided on a view (MIT lab 2, part B).
    pub(super) fn on_view(&self, node: &mut Replica, disk: &mut Disk, view: &View, cx: &mut Context) {
        if self.enter(node, disk, view, cx) {
            self.resume(node, disk, cx);
        }
    }

    /// Another server rejects this one's message because it knows of a newer view.
    pub(super) fn on_refuse(&self, node: &mut Replica, disk: &mut Disk, view: &View, cx: &mut Context) {
        if view.number > disk.seen.number {
            cx.note(Note::Fenced(view.number));
            self.on_view(node, disk, view, cx);
        }
    }

    /// Starts or resumes the view on disk: the first member copies its log to the others, as does
    /// any server that already holds the view's log.
    fn resume(&self, node: &mut Replica, disk: &mut Disk, cx: &mut Context) {
        let is_first = disk.seen.first() == Some(cx.me());
        if is_first || (disk.sync > 0 && disk.sync == disk.seen.number) {
            self.supply(node, disk, ONLY_INITIAL_COPY, cx);
            self.copied(node, disk, cx);
        }
    }

    /// Brings every downstream server up to date: sends the whole log at the start of a view, and
    /// unacknowledged records later. `forwards_records` controls whether records are sent now.
    pub(super) fn supply(&self, node: &Replica, disk: &Disk, forwards_records: bool, cx: &mut Context) {
        let (view, last) = (disk.seen.number, disk.last());
        let mut awaits_reply = false;
        for id in self.below(&disk.seen, cx.me()) {
            let message = match node.held.get(&id) {
                // This server has not confirmed the view's log yet. `Link` asks it where its own log ends.
                None if self.sends_suffix && id != self.keeper() => Message::Link(disk.seen.clone()),
                None => Message::Install { view: disk.seen.clone(), log: disk.log.clone() },
                Some(&after) if after < last && forwards_records => {
                    Message::Forward { view, after, records: disk.after(after).to_vec(), safe: node.committed }
                }
                Some(_) => continue,
            };
            cx.send(id, message);
            awaits_reply = true;
        }
        if awaits_reply {
            cx.arm(Timer::Resend, self.ping_interval);
        }
    }

    /// A whole log arrives and replaces the local one: unacknowledged records from an older view
    /// must not reappear. A server that already holds this view's log keeps it, since it may have
    /// grown after the message was sent.
    pub(super) fn on_install(
        &self,
        node: &mut Replica,
        disk: &mut Disk,
        (from, view, log): (NodeId, &View, &[Record]),
        cx: &mut Context,
    ) {
        if view.number < disk.seen.number {
            cx.send(from, Message::Refuse(disk.seen.clone()));
            return;
        }
        self.enter(node, disk, view, cx);
        self.listen(disk, cx);
        if disk.sync != view.number || self.variants.has(Variant::ForgetsAndLeads) {
            let applied_count = usize::try_from(node.committed).unwrap_or(usize::MAX);
            let applied = disk.log.get(..applied_count).unwrap_or_default().to_vec();
            if self.variants.has(Variant::KeepsSuffix) {
                let missing = log.get(disk.log.len()..).unwrap_or_default();
                disk.log.extend_from_slice(missing);
            } else {
                disk.log = log.to_vec();
            }
            disk.sync = view.number;
            // If the new log differs from the records already applied, the files are rebuilt from
            // it.
            if !disk.log.starts_with(&applied) {
                (node.committed, node.register) = (0, Register::default());
            }
            cx.note(Note::Copied(view.number));
            self.supply(node, disk, ONLY_INITIAL_COPY, cx);
        }
        self.copied(node, disk, cx);
    }

    /// A downstream server holds the view's log.
    pub(super) fn on_installed(
        &self,
        node: &mut Replica,
        disk: &mut Disk,
        (from, view, upto): (NodeId, ViewNumber, Index),
        cx: &mut Context,
    ) {
        if view == disk.seen.number && !node.held.contains_key(&from) {
            node.held.insert(from, upto);
            self.copied(node, disk, cx);
        }
    }

    /// Once all downstream servers hold the view's log, the first member starts serving and
    /// notifies the log node. An intermediate server notifies its upstream server.
    fn copied(&self, node: &mut Replica, disk: &mut Disk, cx: &mut Context) {
        if disk.seen.members.is_empty() {
            // The witness has restored this server, which now waits for a view of its own.
            return self.ping(disk, cx);
        }
        let (me, number) = (cx.me(), disk.seen.number);
        let mut below = self.below(&disk.seen, me).into_iter();
        let is_first = disk.seen.first() == Some(me);
        let at_once = is_first && self.variants.has(Variant::ServesAtOnce);
        if !below.all(|id| node.held.contains_key(&id)) && !at_once {
            return;
        }
        let is_all_acknowledged = self.reach(node, disk, me) >= disk.last();
        if is_all_acknowledged {
            cx.disarm(Timer::Resend);
        }
        if let Some(above) = self.above(&disk.seen, me) {
            let upto = self.reach(node, disk, me);
            cx.send(above, Message::Installed { view: number, upto });
        } else if node.serves != Some(number) {
            disk.sync = number;
            node.serves = Some(number);
            cx.note(Note::Serves(number));
            self.ping(disk, cx);
            if self.wait == Wait::None {
                cx.arm(Timer::Ship, self.ship_interval);
            }
        }
        self.commit(node, disk, cx);
    }

    /// A backup that monitors its primary on its own has just heard from it.
    pub(super) fn listen(&self, disk: &Disk, cx: &mut Context) {
        if self.variants.has(Variant::Alone) && self.above(&disk.seen, cx.me()).is_some() {
            cx.arm(Timer::Alone, self.dead_time());
        }
    }

    /// A backup that monitors its primary on its own forms a view without it.
    pub(super) fn on_alone(&self, node: &mut Replica, disk: &mut Disk, cx: &mut Context) {
        let view = View { number: disk.seen.number + 1, members: vec![cx.me()] };
        cx.note(Note::TookOver(view.number));
        self.on_view(node, disk, &view, cx);
    }
}
