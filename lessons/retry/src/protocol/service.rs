//! The service: a queue with a bound, workers that take their time, and a ledger by which it
//! recognises idempotent requests.

use super::message::answer;
use super::policy::http_date;
use super::policy::idempotency::Ledger;
use super::state::{Disk, Job, Service};
use super::{Answer, Call, Note, Request, Retry, RetryAfterForm, Timer, Variant, clock};
use engine::sim::{Cx, Micros, NodeId};

/// The moment of Unix time at which every run starts, in seconds: 1 January 2026, 00:00:00 GMT.
pub const EPOCH_S: i64 = 1_767_225_600;

impl Retry {
    pub(super) fn boot_service(&self, disk: &mut Disk) -> Service {
        if self.variants.has(Variant::KeyInMemory) {
            disk.receipts = Ledger::default();
        }
        Service {
            workers: vec![None; usize::from(self.workers.max(1))],
            queue: Vec::new(),
            shed: 0,
            owed: Micros::ZERO,
            finished: 0,
            duplicates: 0,
        }
    }

    /// A call arrives: to a worker, else to the queue, else it is turned away at once.
    pub(super) fn on_call(&self, service: &mut Service, from: NodeId, call: &Call, cx: &mut Cx<Self>) {
        let job = Job { from, call: call.clone() };
        let free = service.workers.iter().position(Option::is_none);
        if let Some(worker) = free {
            self.start(service, worker, job, cx);
        } else if (service.queue.len() as u64) < u64::from(self.queue_max) {
            service.queue.push(job);
        } else {
            service.shed += 1;
            service.owed += self.refusal_time;
            cx.note(Note::Shed { id: call.id });
            let retry_after = self.retry_after_value(cx);
            let busy = answer(call.id, call.attempt, Answer::Busy { retry_after });
            cx.send(from, busy);
        }
    }

    /// The current value of the `Retry-After` field.
    fn retry_after_value(&self, cx: &Cx<Self>) -> Option<String> {
        match self.retry_after {
            RetryAfterForm::None => None,
            RetryAfterForm::Seconds(seconds) => Some(seconds.to_string()),
            RetryAfterForm::Date(seconds) => {
                let now_s = EPOCH_S.saturating_add(cx.now_us().div_euclid(1_000_000));
                Some(http_date::format(now_s.saturating_add(seconds.into())))
            }
        }
    }

    fn start(&self, service: &mut Service, worker: usize, job: Job, cx: &mut Cx<Self>) {
        if let (Some(slot), Ok(number)) = (service.workers.get_mut(worker), u16::try_from(worker)) {
            *slot = Some(job);
            // A refusal leaves at once, and the workers share its cost as they begin their next calls.
            let share = Micros(service.owed.0.div_ceil(service.workers.len() as u64));
            service.owed = service.owed - share;
            let extra = self.draw_tail(cx) + share;
            cx.arm(Timer::Work(number), self.service_time + extra);
        }
    }

    /// The extra time of one call. Without a tail, this draws no random number.
    fn draw_tail(&self, cx: &mut Cx<Self>) -> Micros {
        if !cx.random().chance_ppm(self.tail_percent * 10_000) {
            return Micros::ZERO;
        }
        let half = Micros(self.tail.0 / 2);
        cx.random().span(half, self.tail + half)
    }

    /// A worker is done: now its call takes effect, and is answered.
    pub(super) fn on_work_done(&self, service: &mut Service, disk: &mut Disk, worker: u16, cx: &mut Cx<Self>) {
        let slot = service.workers.get_mut(usize::from(worker));
        let Some(job) = slot.and_then(Option::take) else {
            return;
        };
        service.finished += 1;
        let done = match job.call.request {
            Request::Pay { amount } => self.charge(service, disk, &job.call, amount, cx),
            Request::Quote => Answer::Price { price: price(cx) },
        };
        cx.send(job.from, answer(job.call.id, job.call.attempt, done));
        if !service.queue.is_empty() {
            let next = service.queue.remove(0);
            self.start(service, usize::from(worker), next, cx);
        }
    }

    /// Makes the charge, unless the key shows that it was already made. Charge, receipt and key are
    /// written atomically: a crash comes before or after all three.
    fn charge(&self, service: &mut Service, disk: &mut Disk, call: &Call, amount: u32, cx: &mut Cx<Self>) -> Answer {
        let now = clock(cx);
        if let Some(key) = call.key {
            disk.receipts.forget(key.client, self.keep_keys_for, now);
            if let Some(receipt) = disk.receipts.receipt(key) {
                service.duplicates += 1;
                cx.note(Note::KnownKey { id: call.id });
                return Answer::Paid { receipt };
            }
        }
        disk.charges += 1;
        disk.charged += u64::from(amount);
        let receipt = disk.charges;
        if let Some(key) = call.key {
            disk.receipts.record(key, receipt, now);
        }
        let id = call.id;
        cx.note(Note::Charged { id, amount });
        Answer::Paid { receipt }
    }
}

/// The price goes up and down in the course of a minute.
fn price(cx: &Cx<Retry>) -> u32 {
    let second = cx.now_us().div_euclid(1_000_000).rem_euclid(60);
    let from_the_middle = second.abs_diff(30);
    100 + u32::try_from(from_the_middle).unwrap_or(0)
}
