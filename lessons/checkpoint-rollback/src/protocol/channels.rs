//! Payments over reliable, ordered channels, as Chandy and Lamport 1985 assume them.
//!
//! A channel carries *items*: payments and snapshot markers. The sender numbers them (`next_out`), and resends them
//! from its `outbox` until a cumulative acknowledgement covers them. The receiver parks arrivals in `early`, and takes
//! them out in sequence (`next_in`). An ordered channel delivers an item when it is taken out. An unordered one
//! delivers it on arrival, and parks it only to recognise duplicates.

use super::state::Item;
use super::{Bank, Context, Disk, Load, Message, Mode, Note, Payment, Process, Reply, Request, State, Timer, Variant};
use engine::sim::{Micros, NodeId};

/// The most items that one timeout sends again.
const WINDOW: usize = 8;

impl State {
    pub(super) fn credit(&mut self, payment: &Payment) {
        self.balance += payment.amount;
        self.received[payment.from.index()] += 1;
    }
}

impl Process {
    /// The index of an item among those that arrived ahead of their turn.
    fn early_place(&self, from: NodeId, seq: u32) -> Option<usize> {
        self.early.iter().position(|&(sender, number, _)| (sender, number) == (from, seq))
    }

    fn awaits_ack(&self, to: NodeId) -> bool {
        self.outbox.iter().any(|&(receiver, ..)| receiver == to)
    }

    /// Numbers an item, and keeps it until it is acknowledged.
    pub(super) fn queue(&mut self, to: NodeId, load: Load) -> Message {
        let seq = self.next_out[to.index()];
        self.next_out[to.index()] += 1;
        self.outbox.push((to, seq, load));
        Message::Data(self.epoch, seq, load)
    }
}

impl Bank {
    /// Only snapshots can do without order: rightly with the colours of Lai and Yang, and wrongly in one variant.
    fn is_ordered(&self) -> bool {
        self.mode != Mode::Snapshots || !(self.colours || self.has(Variant::Unordered))
    }

    /// Whether a process has delivered this item of an incoming channel.
    pub fn has_delivered(&self, node: &Process, from: NodeId, seq: u32) -> bool {
        seq < node.next_in[from.index()] || (!self.is_ordered() && node.early_place(from, seq).is_some())
    }

    /// Executes a client's request once. The session is part of the state, so both roll back together.
    pub(super) fn on_order(
        &self,
        node: &mut Process,
        disk: &mut Disk,
        client: NodeId,
        (op, request): (u32, Request),
        cx: &mut Context,
    ) {
        let (last_op, _) = node.state.session;
        if op > last_op {
            node.state.session = (op, self.execute(node, disk, request, cx));
        }
        cx.send(client, Message::Answer(node.state.session));
    }

    /// Executes a valid request.
    pub(super) fn execute(&self, node: &mut Process, disk: &mut Disk, request: Request, cx: &mut Context) -> Reply {
        match request {
            Request::Pay(order) => {
                return self.pay(node, NodeId(order.to.into()), order.amount.into(), cx);
            }
            Request::Checkpoint(_) => self.save(node, disk, node.state.index + 1, cx),
            // The only other valid request is for a snapshot. The keeper ignores the index 0, and picks its own.
            _ if self.has(Variant::NoMarkers) => cx.send(self.keeper(), Message::Begin(node.epoch, 0)),
            _ => self.record(node, cx),
        }
        Reply::Done
    }

    pub(super) fn pay(&self, node: &mut Process, to: NodeId, amount: u32, cx: &mut Context) -> Reply {
        let state = &mut node.state;
        if state.balance < amount {
            cx.note(Note::Rejected);
            return Reply::Refused;
        }
        state.balance -= amount;
        state.sent[to.index()] += 1;
        let payment = Payment { from: cx.me(), to, amount, number: state.sent[to.index()], index: state.index };
        if self.mode == Mode::Checkpoints {
            node.unsaved.push(payment);
        }
        cx.note(Note::Paid(payment));
        self.transmit(node, to, Load::Payment(payment), cx);
        Reply::Paid
    }

    /// Pays 1 to a random neighbour.
    pub(super) fn on_pay_timer(&self, node: &mut Process, cx: &mut Context) {
        let neighbours = if self.is_ring { 1 } else { self.processes - 1 };
        let distance = cx.random().between(1, neighbours.into()) as u16;
        if node.state.balance > 0 {
            self.pay(node, NodeId((cx.me().0 + distance) % self.processes), 1, cx);
        }
        self.plan_payment(cx);
    }

    /// Exponential gaps make the payments a Poisson process.
    pub(super) fn plan_payment(&self, cx: &mut Context) {
        if let Some(mean) = self.pay_every {
            let gap = -libm::log(1.0 - cx.random().unit()) * mean.0 as f64;
            cx.arm(Timer::Pay, Micros(gap as u64 + 1));
        }
    }

    pub(super) fn transmit(&self, node: &mut Process, to: NodeId, load: Load, cx: &mut Context) {
        if !node.awaits_ack(to) {
            cx.arm(Timer::Resend(to), self.resend);
        }
        cx.send(to, node.queue(to, load));
    }

    /// Sends the oldest unacknowledged items of a channel again.
    pub(super) fn resend_to(&self, node: &Process, to: NodeId, cx: &mut Context) {
        for (_, seq, load) in node.outbox.iter().filter(|(receiver, ..)| *receiver == to).take(WINDOW) {
            cx.send(to, Message::Data(node.epoch, *seq, *load));
        }
        if node.awaits_ack(to) {
            cx.arm(Timer::Resend(to), self.resend);
        }
    }

    /// Forgets the acknowledged items.
    pub(super) fn on_ack(&self, node: &mut Process, to: NodeId, next: u32, cx: &mut Context) {
        let before = node.outbox.len();
        node.outbox.retain(|&(receiver, seq, _)| receiver != to || seq >= next);
        if !node.awaits_ack(to) {
            cx.disarm(Timer::Resend(to));
        } else if node.outbox.len() < before {
            cx.arm(Timer::Resend(to), self.resend);
        }
    }

    /// Drops a duplicate, and holds an early item until its turn.
    pub(super) fn on_data(&self, node: &mut Process, disk: &mut Disk, item: Item, cx: &mut Context) {
        let (from, seq, _) = item;
        if seq >= node.next_in[from.index()] && node.early_place(from, seq).is_none() {
            node.early.push(item);
            if !self.is_ordered() {
                self.deliver(node, disk, item, cx);
            }
        }
        while let Some(position) = node.early_place(from, node.next_in[from.index()]) {
            let item = node.early.remove(position);
            node.next_in[from.index()] += 1;
            if self.is_ordered() {
                self.deliver(node, disk, item, cx);
            }
        }
        cx.send(from, Message::Ack(node.epoch, node.next_in[from.index()]));
    }

    fn deliver(&self, node: &mut Process, disk: &mut Disk, (from, _, load): Item, cx: &mut Context) {
        match load {
            Load::Marker(index, count) => self.on_marker(node, from, index, count, cx),
            Load::Payment(payment) => {
                match self.mode {
                    Mode::Checkpoints => self.force_checkpoint(node, disk, payment.index, cx),
                    _ => self.record_payment(node, payment, cx),
                }
                node.state.credit(&payment);
                cx.note(Note::Received(payment));
            }
        }
    }
}
