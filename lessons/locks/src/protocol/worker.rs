//! A worker's job: take the lock, read, compute, check, write and release (Kleppmann 2016).
//!
//! A `Look` only reads, without the lock. The one timer `Job` drives all phases: it repeats a request, or ends a wait.

use super::{Access, Claim, Context, Disk, Locks, Message, Mode, Note, Phase, Reply, Request, Timer, Variant, Worker};
use engine::sim::Micros;

/// The time between the check and the write. Real gaps are shorter, but never zero.
const GAP: Micros = Micros::from_ms(100);
/// The number of times that a request to the storage is repeated.
const RETRIES_MAX: u8 = 2;
/// How often the wait for the lock doubles at most.
const DOUBLINGS_MAX: u8 = 6;
const NO_TOKEN: u64 = 0;

impl Locks {
    /// A worker without a job.
    pub(super) fn idle(&self, cx: &mut Context) -> Worker {
        if self.rest > Micros::ZERO {
            cx.arm(Timer::Next, self.rest);
        }
        Worker::default()
    }

    /// Begins a job. A long job needs renewals, except under Redlock, where it fits into one lease.
    pub(super) fn begin(&self, node: &mut Worker, disk: &mut Disk, request: Request, cx: &mut Context) {
        cx.disarm(Timer::Next);
        node.think = match (request, self.mode) {
            (Request::Long, Mode::Redlock) => Micros(self.ttl.0 * 4 / 5),
            (Request::Long, _) => Micros(self.ttl.0 * 3 / 2),
            _ => self.think,
        };
        if request == Request::Look {
            renumber(node, disk);
            self.enter(node, Phase::Looking, cx);
        } else {
            self.attempt(node, disk, cx);
        }
        node.op = node.attempt;
        cx.invoke(node.op, request);
    }

    /// Begins a new attempt to take the lock.
    pub(super) fn attempt(&self, node: &mut Worker, disk: &mut Disk, cx: &mut Context) {
        renumber(node, disk);
        (node.phase, node.heard) = (Phase::Asking, cx.monotonic());
        self.ask(node, cx);
    }

    pub(super) fn ask(&self, node: &mut Worker, cx: &mut Context) {
        node.searches = false;
        let message = match self.mode {
            Mode::Lease => Message::Acquire(node.attempt, cx.monotonic()),
            Mode::Queue => Message::Create(node.attempt, cx.monotonic()),
            Mode::Redlock => return self.ask_all(node, cx),
        };
        self.request_lease(node, message, cx);
        self.back_off(node, cx);
    }

    /// Schedules a retry after a random wait. The wait doubles, up to about a third of the lease.
    pub(super) fn back_off(&self, node: &mut Worker, cx: &mut Context) {
        let doubled = self.timeout.0 << node.retries.min(DOUBLINGS_MAX);
        // The wait is up to twice `least`, hence a sixth of the lease.
        let least = Micros(doubled.min(self.ttl.0 / 6)).max(self.timeout);
        let wait = cx.random().span(least, least + least);
        cx.arm(Timer::Job, wait);
        node.retries = node.retries.saturating_add(1);
    }

    /// Takes the lock, and reads.
    pub(super) fn take(&self, node: &mut Worker, cx: &mut Context) {
        cx.note(Note::Holds(node.token));
        self.enter(node, Phase::Reading, cx);
    }

    /// Enters a phase that waits for the storage.
    fn enter(&self, node: &mut Worker, phase: Phase, cx: &mut Context) {
        (node.phase, node.retries) = (phase, 0);
        self.access(node, cx);
    }

    fn access(&self, node: &Worker, cx: &mut Context) {
        let claim = Claim { worker: cx.me(), attempt: node.attempt };
        let access_with = |token| Access { claim, token };
        let message = match node.phase {
            Phase::Looking => Message::Look(node.attempt),
            Phase::Writing => Message::Write(access_with(node.token), node.value + 1),
            _ if self.variants.has(Variant::WritesOnly) => Message::Read(access_with(NO_TOKEN)),
            _ => Message::Read(access_with(node.token)),
        };
        cx.send(self.storage(), message);
        cx.arm(Timer::Job, self.timeout);
    }

    /// The value arrives, and the computation begins.
    pub(super) fn on_value(&self, node: &mut Worker, value: u64, cx: &mut Context) {
        if node.phase == Phase::Looking {
            self.finish(node, Some(Reply::Value(value)), cx);
        } else if node.phase == Phase::Reading {
            (node.phase, node.value) = (Phase::Thinking, value);
            cx.arm(Timer::Job, node.think);
        }
    }

    /// Takes the job's next step. The write relies on a check that was made one step earlier.
    pub(super) fn on_job_timer(&self, node: &mut Worker, disk: &mut Disk, cx: &mut Context) {
        match node.phase {
            Phase::Idle | Phase::Queued => {}
            Phase::Asking if self.mode == Mode::Redlock => self.withdraw(node, Note::Outvoted, cx),
            Phase::Asking if self.looks_for_guid() => self.search(node, cx),
            Phase::Asking => self.ask(node, cx),
            Phase::BackingOff => self.attempt(node, disk, cx),
            Phase::Thinking if self.checks && !node.believes(cx.monotonic()) => {
                cx.note(Note::Decided(false));
                self.finish(node, Some(Reply::Failed), cx);
            }
            Phase::Thinking => {
                cx.note(Note::Decided(true));
                node.phase = Phase::Decided;
                cx.arm(Timer::Job, GAP);
            }
            Phase::Decided => self.enter(node, Phase::Writing, cx),
            _ if node.retries < RETRIES_MAX => {
                node.retries += 1;
                self.access(node, cx);
            }
            Phase::Looking | Phase::Reading => self.finish(node, Some(Reply::Failed), cx),
            // An unanswered write may or may not have taken effect.
            Phase::Writing => self.finish(node, None, cx),
        }
    }

    /// A refusal ends the job. However, a refused duplicate of the read says nothing about a write that was sent.
    pub(super) fn on_refused(&self, node: &mut Worker, write: bool, cx: &mut Context) {
        if write || node.phase != Phase::Writing {
            self.finish(node, Some(Reply::Failed), cx);
        }
    }

    /// Releases the lock, and reports the outcome if it is known. If the release is lost, the lease expires.
    pub(super) fn finish(&self, node: &mut Worker, reply: Option<Reply>, cx: &mut Context) {
        match self.mode {
            _ if !node.holds() => {}
            Mode::Redlock => self.unset_all(node, cx),
            Mode::Lease | Mode::Queue => cx.send(Self::SERVICE, Message::Release(node.token)),
        }
        match reply {
            Some(reply) => cx.reply(node.op, reply),
            None => cx.give_up(node.op),
        }
        for timer in [Timer::Job, Timer::Renew, Timer::Ends] {
            cx.disarm(timer);
        }
        *node = self.idle(cx);
    }
}

/// Takes a number that this worker has never used, even before a crash.
fn renumber(node: &mut Worker, disk: &mut Disk) {
    disk.attempt += 1;
    (node.attempt, node.token) = (disk.attempt, NO_TOKEN);
    node.votes.clear();
}
