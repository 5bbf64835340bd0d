//! The apps, which read through the cache and write to the database (section 2).
//!
//! A read takes the steps `Get`, and after a miss `Query` and `Store`. If another reader has the lease, it takes
//! `Wait`, and then `Get` again. A write takes `Write` and `Delete`. Each step but `Wait` repeats its message until it
//! is answered.

use super::{App, CACHE, DATABASE, Disk, LookAside, Message, Note, Operation, Reply, Request, Step, Timer, Variant};
use engine::sim::Cx;

/// The most open operations of one app.
const OPEN_MAX: usize = 64;

impl LookAside {
    /// Begins a read at the cache, or a write at the database. An app has one write open at most.
    pub(super) fn begin(&self, app: &mut App, disk: &mut Disk, request: Request, cx: &mut Cx<Self>) {
        let may_write = !self.is_read_only && app.open.values().all(|operation| operation.request == Request::Read);
        if app.open.len() >= OPEN_MAX || (request == Request::Raise && !may_write) {
            cx.note(Note::Declined);
            return;
        }
        disk.counter += 1;
        cx.invoke(disk.counter, request);
        let step = match request {
            Request::Read => Step::Get,
            Request::Raise if self.variants.has(Variant::DeleteFirst) => Step::Delete,
            Request::Raise => Step::Write,
        };
        let operation = Operation { request, step, lease: None, price: None };
        self.take_step(app, disk.counter, operation, cx);
    }

    /// Goes on with the operation that an answer is for. An answer to an earlier step is ignored.
    pub(super) fn on_answer(&self, app: &mut App, answer: Message, cx: &mut Cx<Self>) {
        use Message::{Deleted, Hit, Miss, Price, Refused, Stored, Wait, Written};
        let op = answer.op();
        let Some(mut operation) = app.open.get(&op).copied() else {
            return;
        };
        match (operation.step, answer) {
            (Step::Get | Step::Wait, Hit { price, .. }) => {
                return finish(app, op, operation.request, price, cx);
            }
            (Step::Get | Step::Wait, Miss { lease, .. }) => (operation.step, operation.lease) = (Step::Query, lease),
            (Step::Get, Wait { .. }) => operation.step = Step::Wait,
            (Step::Query, Price { price, .. }) => {
                (operation.step, operation.price) = (Step::Store, Some(price));
                cx.note(Note::Offered(price));
            }
            (Step::Write, Written { price, .. }) if self.variants.has(Variant::DeleteFirst) => {
                return finish(app, op, operation.request, price, cx);
            }
            (Step::Write, Written { price, .. }) if self.variants.has(Variant::UpdateOnWrite) => {
                (operation.step, operation.price) = (Step::Store, Some(price));
            }
            (Step::Write, Written { price, .. }) => (operation.step, operation.price) = (Step::Delete, Some(price)),
            // A reader whose store is refused still returns its price, which was the true one during its read.
            (Step::Store, Stored { .. } | Refused { .. }) | (Step::Delete, Deleted { .. }) => match operation.price {
                Some(price) => return finish(app, op, operation.request, price, cx),
                // Only `DeleteFirst` gets here without a price: its write is still to come.
                None => operation.step = Step::Write,
            },
            _ => return,
        }
        self.take_step(app, op, operation, cx);
    }

    /// Asks the cache again after a wait (section 3.2.1), or repeats a message that got no answer.
    pub(super) fn ask_again(&self, app: &mut App, op: u64, cx: &mut Cx<Self>) {
        let Some(mut operation) = app.open.get(&op).copied() else {
            return;
        };
        match operation.step {
            Step::Wait => operation.step = Step::Get,
            _ => cx.note(Note::Repeated),
        }
        self.take_step(app, op, operation, cx);
    }

    /// Sends the message of an operation's step.
    fn take_step(&self, app: &mut App, op: u64, operation: Operation, cx: &mut Cx<Self>) {
        app.open.insert(op, operation);
        let (lease, price) = (operation.lease, operation.price.unwrap_or_default());
        match operation.step {
            Step::Wait => return cx.arm(Timer::Again(op), self.wait),
            Step::Get => cx.send(CACHE, Message::Get { op }),
            Step::Query => cx.send(DATABASE, Message::Query { op }),
            Step::Store => cx.send(CACHE, Message::Store { op, lease, price }),
            Step::Write => cx.send(DATABASE, Message::Write { op }),
            Step::Delete => cx.send(CACHE, Message::Delete { op }),
        }
        cx.arm(Timer::Again(op), self.resend);
    }
}

fn finish(app: &mut App, op: u64, request: Request, price: u32, cx: &mut Cx<LookAside>) {
    let reply = match request {
        Request::Read => Reply::Read(price),
        Request::Raise => Reply::Raised(price),
    };
    app.open.remove(&op);
    app.last = Some(reply);
    cx.disarm(Timer::Again(op));
    cx.reply(op, reply);
}
