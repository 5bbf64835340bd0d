//! A database: the primary, the standby to which it ships its log, or one of three that run Raft.
//!
//! It does one piece of work at a time. Like MySQL's, a semi-synchronous primary stops waiting for a standby that does not
//! answer, and waits again once that has caught up.
//!
//! Queries and shipments queue in `work`, while probes, leases and acknowledgements are handled at once. The primary
//! stores an order, sends its new log entries in `Ship`, and learns from `Holds` how many the standby has. Until then,
//! a synchronous primary keeps the order `uncommitted`. It is *alone* while it has stopped waiting.
//!
//! With failover, the primary sends a `Beat` to the monitor, whose answer renews its lease. `disk.is_promoted` means
//! that this node knows that the standby has taken over. With Raft, `replica` replaces all of this but the queue.
//!
//! [paper]: https://dev.mysql.com/doc/refman/9.5/en/replication-semisync-interface.html

use super::monitor::{AFTER_LEASE, LEASE};
use super::replica::{self, Replica};
use super::{Backup, Call, Disk, Entry, Message, Note, Orders, PRIMARY, STANDBY, Shop, Standby, Timer, Variant, old};
use super::{about, is_order};
use engine::sim::{Cx, Micros, NodeId};
use std::collections::VecDeque;

/// The mean time of a piece of work, in a small database and in a large one.
pub(crate) const SMALL_WORK: Micros = Micros::from_ms(40);
pub(crate) const LARGE_WORK: Micros = Micros::from_ms(12);
const SHIP_EVERY: Micros = Micros::from_s(1);
const SHIPMENT_MAX: usize = 256;
const BEAT_EVERY: Micros = Micros::from_ms(200);

/// An order that is stored, and waits for the standby.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
struct Uncommitted {
    /// The length of the log once this order was stored.
    end: u32,
    server: NodeId,
    call: Call,
    since: Micros,
}

/// The work of a database, and what it knows of its standby and its lease.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub struct Database {
    pub(crate) work: VecDeque<(NodeId, Message)>,
    /// How much of the log the standby holds.
    held: u32,
    uncommitted: VecDeque<Uncommitted>,
    /// Whether a semi-synchronous primary has stopped waiting for its standby.
    pub(crate) is_alone: bool,
    lease_until: Micros,
    /// The Raft server, in a design with three databases.
    pub(crate) replica: Option<Box<Replica>>,
}

fn length(disk: &Disk) -> u32 {
    disk.log.len() as u32
}

/// Writes a change to the log and to the table.
pub(super) fn append(disk: &mut Disk, entry: Entry) {
    disk.log.push(entry);
    disk.orders.apply(entry);
}

/// An order that comes again is not stored again.
pub(super) fn store(disk: &mut Disk, order: u32) {
    if !disk.orders.contains(order) {
        append(disk, Entry::Order(order));
    }
}

fn is_synchronous(shop: &Shop, disk: &Disk) -> bool {
    matches!(shop.design.standby, Standby::Sync | Standby::Semi) && !disk.is_promoted
}

/// What the backup gets: the orders in the log since it last read, or those in the table now.
fn copy(shop: &Shop, disk: &Disk, read: u32) -> Orders {
    if shop.design.backup != Backup::Log {
        return disk.orders.clone();
    }
    let mut orders = Orders::default();
    for entry in disk.log.iter().skip(read as usize) {
        if let Entry::Order(order) = *entry {
            orders.insert(order);
        }
    }
    orders
}

impl Database {
    /// The first lease counts from the start of the run, as the monitor's first wait does.
    pub(super) fn boot(shop: &Shop, disk: &mut Disk, cx: &mut Cx<Shop>) -> Self {
        if cx.me() == PRIMARY && shop.design.has_failover {
            cx.arm(Timer::Beat, Micros::ZERO);
        }
        if cx.me() == PRIMARY && shop.design.has_standby() {
            cx.arm(Timer::Tick, SHIP_EVERY);
        }
        let since = if shop.variants.has(Variant::LeaseAtRestart) { cx.monotonic() } else { Micros::ZERO };
        let replica = shop.design.has_raft().then(|| Box::new(Replica::boot(shop, disk, cx)));
        Self { lease_until: since + LEASE, replica, ..Self::default() }
    }

    /// Whether it acts as the primary at this time of its clock. With fencing, the first primary needs a lease for that.
    pub(crate) fn serves(&self, shop: &Shop, disk: &Disk, me: NodeId, now: Micros) -> bool {
        if let Some(replica) = &self.replica {
            return replica.leads();
        }
        let needs_lease = shop.design.has_fencing && me == PRIMARY && !shop.variants.has(Variant::IgnoresLease);
        disk.primary() == me && (!needs_lease || now < self.lease_until)
    }

    /// Whether an order has waited for the standby far longer than usual.
    pub(crate) fn is_stalled(&self, now: Micros) -> bool {
        self.uncommitted.front().is_some_and(|order| now > order.since + BEAT_EVERY)
    }

    /// The deletion is an entry like any other, so the other copies repeat it.
    pub(super) fn delete(&mut self, disk: &mut Disk, cx: &mut Cx<Shop>) {
        let orders = replica::table_to_be(disk).count();
        match &mut self.replica {
            Some(replica) if replica.leads() => replica.propose(disk, &[Entry::DeleteAll], cx),
            None if disk.primary() == cx.me() => append(disk, Entry::DeleteAll),
            _ => return cx.note(Note::Declines),
        }
        cx.note(Note::Deletes { orders });
    }

    pub(super) fn on_message(
        &mut self,
        shop: &Shop,
        disk: &mut Disk,
        from: NodeId,
        message: &Message,
        cx: &mut Cx<Shop>,
    ) {
        match *message {
            Message::Probe if self.serves(shop, disk, cx.me(), cx.monotonic()) => cx.send(from, Message::Healthy),
            Message::Probe => {}
            // Of Raft's messages, only appends with new entries queue, and a repeat of a queued one is dropped.
            Message::Raft(_) if !replica::is_work(disk, message) => {
                self.carry_out(shop, disk, from, message.clone(), cx)
            }
            Message::Raft(_) if self.work.iter().any(|(_, queued)| replica::covers(queued, message)) => {}
            Message::Lease(sent_at) => {
                let since = if shop.variants.has(Variant::LeaseFromArrival) { cx.monotonic() } else { sent_at };
                self.lease_until = self.lease_until.max(since + LEASE);
            }
            Message::Promoted => {
                if cx.me() == STANDBY && !disk.is_promoted {
                    cx.note(Note::TakesOver);
                }
                if shop.variants.has(Variant::DropsLease) {
                    self.lease_until = Micros::ZERO;
                }
                disk.is_promoted = true;
            }
            Message::Holds(held) => {
                self.held = self.held.max(held);
                if self.is_alone && self.held >= length(disk) {
                    self.is_alone = false;
                    cx.note(Note::Rejoins);
                }
                self.commit(shop, disk, cx);
            }
            _ => {
                self.work.push_back((from, message.clone()));
                if self.work.len() == 1 {
                    Self::begin_work(shop, cx);
                }
            }
        }
    }

    pub(super) fn on_timer(&mut self, shop: &Shop, disk: &mut Disk, timer: Timer, cx: &mut Cx<Shop>) {
        match (timer, shop.design.monitor()) {
            (Timer::Work, _) => {
                if let Some((from, message)) = self.work.pop_front() {
                    self.carry_out(shop, disk, from, message, cx);
                }
                if !self.work.is_empty() {
                    Self::begin_work(shop, cx);
                }
            }
            (Timer::Raft(timer), _) => {
                self.replica.iter_mut().for_each(|replica| replica.on_timer(shop, disk, timer, cx))
            }
            // A primary that has been replaced stops beating and shipping.
            _ if disk.is_promoted => {}
            (Timer::Beat, Some(monitor)) => {
                let now = cx.monotonic();
                if self.serves(shop, disk, cx.me(), now) || shop.edition.has(old::BEATS_WITHOUT_LEASE) {
                    cx.send(monitor, Message::Beat(now));
                } else {
                    cx.send(monitor, Message::Unleased(now));
                }
                cx.arm(Timer::Beat, BEAT_EVERY);
            }
            (Timer::Alone, _) => {
                self.is_alone = self.serves(shop, disk, cx.me(), cx.monotonic());
                if self.is_alone {
                    cx.note(Note::GoesAlone);
                }
                self.commit(shop, disk, cx);
            }
            // `Timer::Tick`.
            _ => {
                self.ship(disk, cx);
                cx.arm(Timer::Tick, SHIP_EVERY);
            }
        }
    }

    fn begin_work(shop: &Shop, cx: &mut Cx<Shop>) {
        let work = about(if shop.design.is_database_large { LARGE_WORK } else { SMALL_WORK }, cx);
        cx.arm(Timer::Work, work);
    }

    fn carry_out(&mut self, shop: &Shop, disk: &mut Disk, from: NodeId, message: Message, cx: &mut Cx<Shop>) {
        let serves = self.serves(shop, disk, cx.me(), cx.monotonic());
        match (message, &mut self.replica) {
            (Message::Raft(message), Some(replica)) => replica.on_message(shop, disk, from, &message, cx),
            (Message::Query(call), Some(replica)) if serves && is_order(call.request) => {
                replica.order(disk, from, call, cx)
            }
            (Message::Restore(orders), Some(replica)) if serves => {
                let missing = orders.without(&replica::table_to_be(disk));
                cx.note(Note::Restores { orders: missing.count() });
                replica.propose(disk, &Vec::from_iter(missing.iter().map(Entry::Order)), cx);
            }
            (Message::Query(call), None) if serves && is_order(call.request) => {
                store(disk, call.request);
                let order = Uncommitted { end: length(disk), server: from, call, since: cx.monotonic() };
                self.uncommitted.push_back(order);
                if is_synchronous(shop, disk) {
                    self.ship(disk, cx);
                }
                self.commit(shop, disk, cx);
            }
            (Message::Query(call), _) => cx.send(from, Message::Queried(call, serves)),
            // A standby that has been promoted no longer listens to the old primary.
            (Message::Ship(start, entries), None) if !disk.is_promoted && start <= length(disk) => {
                let known = (length(disk) - start) as usize;
                entries.into_iter().skip(known).for_each(|entry| append(disk, entry));
                cx.send(from, Message::Holds(length(disk)));
            }
            (Message::Fetch(read), _) => cx.send(from, Message::Copy(length(disk), copy(shop, disk, read))),
            // A standby's log must stay a copy of the primary's.
            (Message::Restore(orders), None)
                if disk.primary() == cx.me() || shop.edition.has(old::STANDBY_TAKES_RESTORE) =>
            {
                cx.note(Note::Restores { orders: orders.without(&disk.orders).count() });
                orders.iter().for_each(|order| store(disk, order));
            }
            _ => {}
        }
    }

    fn ship(&self, disk: &Disk, cx: &mut Cx<Shop>) {
        let entries: Vec<Entry> = disk.log.iter().skip(self.held as usize).take(SHIPMENT_MAX).copied().collect();
        if !entries.is_empty() {
            cx.send(STANDBY, Message::Ship(self.held, entries));
        }
    }

    /// Answers the orders that need not wait any longer. If it is no longer the primary, they fail.
    fn commit(&mut self, shop: &Shop, disk: &Disk, cx: &mut Cx<Shop>) {
        let serves = self.serves(shop, disk, cx.me(), cx.monotonic());
        let waits = serves && is_synchronous(shop, disk) && !self.is_alone;
        cx.disarm(Timer::Alone);
        while let Some(&order) = self.uncommitted.front() {
            if waits && order.end > self.held {
                // The wait outlasts a lease. So a fenced primary that has lost the monitor too stops serving, and
                // does not go on alone.
                if shop.design.standby == Standby::Semi {
                    cx.arm(Timer::Alone, order.since + AFTER_LEASE - cx.monotonic());
                }
                return;
            }
            self.uncommitted.pop_front();
            cx.send(order.server, Message::Queried(order.call, serves));
            if serves {
                cx.note(Note::Commits { order: order.call.request });
            }
        }
    }
}
