//! A bank: it writes every event into its log, with a stamp, before anything leaves (Lamport 1978).

use super::{Clocks, Disk, Entry, Event, Message, Note, RESEND_AFTER, Stamp, Timer, Variant};
use engine::sim::{Cx, Micros, NodeId};

/// Automatic events stop at this log length, because logs are never truncated.
const AUTOMATIC_ENTRIES_MAX: usize = 40;
/// The share of automatic events that are payments.
const PAYS_PPM: u32 = 600_000;

impl Clocks {
    /// A bank starts. Its clocks resume from its last entry, and it resends any entries that the
    /// collector may lack.
    pub(super) fn boot_bank(&self, disk: &mut Disk, cx: &mut Cx<Self>) -> Stamp {
        self.report(disk, cx);
        self.plan_act(cx);
        let last = disk.log.last().map(|entry| entry.stamp.clone());
        let mut clocks = last.unwrap_or_else(|| Stamp::zero(self.banks));
        if let Some(at) = disk.snapshot_at {
            clocks.hybrid = clocks.hybrid.max(at);
        }
        if self.variants.has(Variant::RestartForgets) {
            clocks.time = 0;
        }
        clocks
    }

    /// Schedules the next automatic event, if there are any.
    fn plan_act(&self, cx: &mut Cx<Self>) {
        if self.act_every > Micros::ZERO {
            let wait = cx.random().span(Micros(1), self.act_every + self.act_every);
            cx.arm(Timer::Act, wait);
        }
    }

    /// An automatic event: the bank pays a random other bank or checks its books.
    pub(super) fn act(&self, clocks: &mut Stamp, disk: &mut Disk, cx: &mut Cx<Self>) {
        if disk.log.len() >= AUTOMATIC_ENTRIES_MAX {
            return;
        }
        if cx.random().chance_ppm(PAYS_PPM) {
            let offset = cx.random().between(1, u64::from(self.banks) - 1) as u16;
            self.pay(clocks, disk, NodeId((cx.me().0 + offset) % self.banks), cx);
        } else {
            self.check(clocks, disk, cx);
        }
        self.plan_act(cx);
    }

    /// A bank pays another. The payment carries the stamp of its own entry.
    pub(super) fn pay(&self, clocks: &mut Stamp, disk: &mut Disk, to: NodeId, cx: &mut Cx<Self>) {
        if to == cx.me() || to.0 >= self.banks {
            return;
        }
        let event = Event::Paid { to };
        let stamp = self.next_stamp(clocks, (cx.me(), cx.now_us()), event);
        let payment = Message::Payment {
            entry: self.write(clocks, disk, event, stamp, cx),
            stamp: self.sent_stamp(clocks),
            tells_hybrid: self.goes_by_hybrid(),
        };
        cx.send(to, payment);
    }

    /// A bank checks its books: a purely local event.
    pub(super) fn check(&self, clocks: &mut Stamp, disk: &mut Disk, cx: &mut Cx<Self>) {
        let stamp = self.next_stamp(clocks, (cx.me(), cx.now_us()), Event::Checked);
        self.write(clocks, disk, Event::Checked, stamp, cx);
    }

    /// Logs the receipt of a payment, which carries the number and the stamp of the payer's entry. Duplicates and
    /// refused payments are not logged.
    pub(super) fn on_payment(
        &self,
        clocks: &mut Stamp,
        disk: &mut Disk,
        (by, entry): (NodeId, u32),
        payment: &Stamp,
        cx: &mut Cx<Self>,
    ) {
        let event = Event::WasPaid { by, entry };
        if !disk.log.receipts_of((by, entry)).is_empty() {
            return;
        }
        if self.is_refused(payment.hybrid, cx.now_us()) {
            cx.note(Note::Refused { by, hybrid: payment.hybrid, clock_us: cx.now_us() });
            return;
        }
        let stamp = self.receipt_stamp(clocks, payment, (cx.me(), cx.now_us()));
        self.write(clocks, disk, event, stamp, cx);
    }

    /// Writes an entry, and sends it to the collector. Gives its number.
    fn write(&self, clocks: &mut Stamp, disk: &mut Disk, event: Event, stamp: Stamp, cx: &mut Cx<Self>) -> u32 {
        let number = disk.log.last_of(cx.me()) + 1;
        let Stamp { time, hybrid, .. } = stamp;
        clocks.clone_from(&stamp);
        disk.log.push(Entry { bank: cx.me(), number, event, clock_us: cx.now_us(), stamp });
        cx.note(Note::Wrote { event, time, hybrid });
        self.report(disk, cx);
        number
    }

    /// Sends the collector every entry that it has not confirmed, and again if no confirmation comes.
    pub(super) fn report(&self, disk: &mut Disk, cx: &mut Cx<Self>) {
        let entries: Vec<Entry> = disk.log.since(disk.confirmed as usize).cloned().collect();
        if entries.is_empty() {
            return;
        }
        cx.send(self.collector(), Message::Entries(entries));
        if self.variants.has(Variant::SendsOnce) {
            disk.confirmed = disk.log.last_of(cx.me());
        } else {
            cx.arm(Timer::Resend, RESEND_AFTER);
        }
    }

    /// The collector has the log up to entry `number`. An outdated confirmation only causes entries to be sent again.
    pub(super) fn on_confirmed(&self, disk: &mut Disk, number: u32, cx: &mut Cx<Self>) {
        if self.variants.has(Variant::SendsOnce) {
            return;
        }
        disk.confirmed = number;
        if number < disk.log.last_of(cx.me()) {
            cx.arm(Timer::Resend, RESEND_AFTER);
        } else {
            cx.disarm(Timer::Resend);
        }
    }
}
