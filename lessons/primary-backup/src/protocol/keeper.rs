//! The log node: it chooses the primary, and logs its decisions with their reasons. It follows the
//! rules of the view service of MIT lab 2, for any number of backups.
//!
//! A *view* is a numbered list of servers, the primary first.
//! - The `Book` is the log node's durable state. Its view is *confirmed* once all members hold the primary's log.
//! - `keeper.heard` lists the servers that count as alive: they have pinged within the timeout, or *dead time*.
//! - In a ping, `seen` is the newest view that the sender has heard of, and `sync` is the view whose log it holds.
//! - As a *witness*, the log node acts as the backup of a view with only one server. Its own `disk.log` and
//!   `disk.sync` then mean the same as a server's.

use super::message::{Message, Note, Timer, View, ViewNumber};
use super::state::{Book, Disk, EVENTS_MAX, Event, Happened, Keeper, Unsteady};
use super::{Context, PrimaryBackup, old};
use engine::sim::{Micros, NodeId};

impl PrimaryBackup {
    /// After a restart the log node has heard from no server, which proves nothing: every member
    /// gets a full dead time again.
    pub(super) fn boot_keeper(&self, book: &Book, cx: &mut Context) -> Keeper {
        for id in &book.view.members {
            cx.arm(Timer::Dead(*id), self.dead_time());
        }
        let heard = book.view.members.clone();
        Keeper { heard, unsteady: Vec::new() }
    }

    /// Handles pings and grants leases. As a witness, the log node also stores the records of the current view.
    pub(super) fn on_keeper_message(
        &self,
        keeper: &mut Keeper,
        disk: &mut Disk,
        from: NodeId,
        message: &Message,
        cx: &mut Context,
    ) {
        let current = disk.book.view.number;
        match message {
            Message::Ping { seen, sync } => {
                self.on_ping(keeper, &mut disk.book, (from, *seen, *sync), cx);
                self.restore(keeper, disk, (from, *sync), cx);
            }
            Message::Renew(seen, sync, until_us) => {
                self.on_ping(keeper, &mut disk.book, (from, *seen, *sync), cx);
                if self.reader(&disk.book.view) == Some(from) {
                    cx.send(from, Message::Lease(disk.book.view.number, *until_us));
                }
            }
            Message::NewDisk(identity) => self.on_new_disk(keeper, disk, (from, *identity), cx),
            Message::Install { view, log } if view.number == current => {
                if disk.sync != current {
                    (disk.sync, disk.log) = (current, log.clone());
                }
                cx.send(from, Message::Installed { view: current, upto: disk.last() });
            }
            Message::Forward { view, after, records, .. } if *view == disk.sync => {
                disk.append(*after, records);
                cx.send(from, Message::Ack { view: *view, upto: disk.last() });
            }
            _ => {}
        }
    }

    /// The witness replaces a lone server that is lost. It first decides on a view without members, and stops confirming
    /// older records. Its log is then final and has every answered record. The first server to hold that log takes over.
    fn restore(&self, keeper: &Keeper, disk: &mut Disk, (from, sync): (NodeId, ViewNumber), cx: &mut Context) {
        self.give_up_lone_server(keeper, disk, cx);
        let book = &mut disk.book;
        if !self.restores || disk.sync != book.view.number || !book.view.members.is_empty() {
            return;
        }
        if sync == book.view.number {
            announce(keeper, book, vec![from], cx);
        } else {
            let (view, log) = (book.view.clone(), disk.log.clone());
            cx.send(from, Message::Install { view, log });
        }
    }

    /// Begins a view without members if the only member is dead and the witness holds its log.
    pub(super) fn give_up_lone_server(&self, keeper: &Keeper, disk: &mut Disk, cx: &mut Context) {
        let book = &disk.book;
        let is_dead = matches!(book.view.members[..], [only] if !keeper.heard.contains(&only));
        if self.restores && disk.sync == book.view.number && book.confirmed && is_dead {
            disk.begin_restoring(keeper, cx);
        }
    }

    /// A member reports that it has lost its disk.
    pub(super) fn on_emptied(&self, keeper: &mut Keeper, book: &mut Book, from: NodeId, cx: &mut Context) {
        if self.leases {
            // This may be an old report from a server that now holds a lease. Its dead time must run out.
            return;
        }
        cx.arm(Timer::Dead(from), self.dead_time());
        if silence(keeper, from) {
            cx.note(Note::Emptied(from));
            record(book, Happened::Emptied(from), cx);
        }
        self.decide(keeper, book, cx);
    }

    /// A server is running. Its ping also confirms a view: when the first member holds the log of the view, all members
    /// do (MIT lab 2, "acknowledge").
    pub(super) fn on_ping(
        &self,
        keeper: &mut Keeper,
        book: &mut Book,
        (from, seen, sync): (NodeId, ViewNumber, ViewNumber),
        cx: &mut Context,
    ) {
        if !self.disks_have_identity() && has_lost_its_disk(book, from, seen, sync) {
            // It gets no view: with an empty log it would serve nothing.
            return self.on_emptied(keeper, book, from, cx);
        }
        cx.arm(Timer::Dead(from), self.dead_time());
        self.hear(keeper, from, Micros(cx.monotonic_us()));
        let is_first = book.view.first() == Some(from);
        if is_first && sync == book.view.number && !book.confirmed {
            book.confirmed = true;
            cx.note(Note::Confirmed(sync));
        }
        let was_announced = self.decide(keeper, book, cx);
        if seen < book.view.number && !was_announced {
            cx.send(from, Message::View(book.view.clone()));
        }
    }

    /// A server that was silent is steady again once it has stayed alive for a whole dead time. Counting its pings would
    /// not do, since a copy of one would pass for the next.
    fn hear(&self, keeper: &mut Keeper, from: NodeId, now: Micros) {
        if !keeper.heard.contains(&from) {
            keeper.heard.push(from);
            if let Some(server) = keeper.unsteady.iter_mut().find(|it| it.id == from) {
                server.back_at = now;
            }
            return;
        }
        let is_steady =
            |server: &Unsteady| self.edition.has(old::STEADY_TOO_SOON) || now - server.back_at > self.dead_time();
        keeper.unsteady.retain(|server| server.id != from || !is_steady(server));
    }

    /// A server has been silent for a full dead time. It may or may not have crashed.
    pub(super) fn on_dead(&self, keeper: &mut Keeper, book: &mut Book, id: NodeId, cx: &mut Context) {
        if silence(keeper, id) {
            cx.note(Note::Silent(id));
            record(book, Happened::Silent(id), cx);
            if !self.edition.has(old::ONE_PING_SUFFICES) && !keeper.is_unsteady(id) {
                keeper.unsteady.push(Unsteady { id, back_at: Micros(cx.monotonic_us()) });
            }
        }
        self.decide(keeper, book, cx);
    }

    /// Decides on the next view if one is due, and sends it to every server heard from recently;
    /// returns true if it did.
    fn decide(&self, keeper: &Keeper, book: &mut Book, cx: &mut Context) -> bool {
        let Some(members) = self.next_members(keeper, book) else {
            return false;
        };
        announce(keeper, book, members, cx);
        true
    }

    /// The members of the next view, when one is due (MIT lab 2, "the rules").
    ///
    /// Until a view is confirmed, only its first member is known to hold every acknowledged record.
    /// So it stays first even if it is silent, in which case no requests are served until it
    /// returns.
    fn next_members(&self, keeper: &Keeper, book: &Book) -> Option<Vec<NodeId>> {
        let lives = |id: &NodeId| keeper.heard.contains(id);
        let Some(first) = book.view.first() else {
            // Any server may begin the first view. A later view without members ends in `restore`.
            let founder = keeper.heard.first().filter(|_| book.view.number == 0);
            return founder.map(|id| vec![*id]);
        };
        let mut members = book.view.members.clone();
        members.retain(|id| lives(id) || (!book.confirmed && *id == first));
        if members.is_empty() {
            return None;
        }
        let is_full = members.len() >= usize::from(self.members);
        // A server is added only to a confirmed view that has lost nobody, and only one at a time.
        if members == book.view.members && book.confirmed && !is_full {
            // A server whose every ping comes too late would be added and dropped for ever, and block each view.
            let mut idle = self.replica_ids().filter(|id| !members.contains(id) && !keeper.is_unsteady(*id));
            members.extend(idle.find(lives));
        }
        (members != book.view.members).then_some(members)
    }
}

impl Disk {
    /// The witness begins a view without members, whose log is its own.
    pub(super) fn begin_restoring(&mut self, keeper: &Keeper, cx: &mut Context) {
        announce(keeper, &mut self.book, Vec::new(), cx);
        self.sync = self.book.view.number;
    }
}

/// Begins the next view with these members.
fn announce(keeper: &Keeper, book: &mut Book, members: Vec<NodeId>, cx: &mut Context) {
    let number = book.view.number + 1;
    book.view = View { number, members };
    book.confirmed = false;
    cx.note(Note::Decided(book.view.clone()));
    record(book, Happened::Decided(book.view.clone()), cx);
    for id in &keeper.heard {
        cx.send(*id, Message::View(book.view.clone()));
    }
}

/// Whether a ping comes from a member that must have held the log once, and now has an empty disk.
fn has_lost_its_disk(book: &Book, from: NodeId, seen: ViewNumber, sync: ViewNumber) -> bool {
    let once_held_log = match book.view.place(from) {
        None => false,
        // The primary. After the first view, it was chosen because it held the log.
        Some(0) => book.confirmed || book.view.number > 1,
        Some(_) => book.confirmed,
    };
    let knows_no_view = seen == 0 && sync == 0;
    once_held_log && knows_no_view
}

/// Counts a server as dead; false when it was already.
fn silence(keeper: &mut Keeper, id: NodeId) -> bool {
    let before = keeper.heard.len();
    keeper.heard.retain(|heard| *heard != id);
    keeper.heard.len() < before
}

/// Adds a line to the book, and drops the oldest when there are too many.
fn record(book: &mut Book, what: Happened, cx: &Context) {
    if book.events.len() >= EVENTS_MAX {
        book.events.remove(0);
        book.dropped += 1;
    }
    let at_us = cx.now_us();
    book.events.push(Event { at_us, what });
}
