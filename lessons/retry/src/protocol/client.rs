//! The client: attempts, waits, fallbacks and reports, one request or many at once (gRPC A6).
//!
//! An `Op` is a request under way. The functions that take one and return a `bool` return whether it is still open.
//!
//! A *hedge* is a second copy of an unanswered attempt, and the two form a *round*. When a round fails, the client
//! backs off and retries. Once it may not retry, it falls back on the backup or its cache, or fails, and reports that
//! to the operator. `Op::unknown` says that a call may have taken effect without an answer. That is so once any call
//! has left: a refusal speaks only for the copy that was refused, and the network may have made another.

use super::policy::breaker::{Breaker, BreakerState, Outcome as CallOutcome};
use super::policy::idempotency::Key;
use super::policy::retry_after::RetryAfter;
use super::service::EPOCH_S;
use super::state::{Client, Disk, Op, Stage};
use super::stats::Stats;
use super::{
    Answer, BACKUP, Call, Message, Note, OPERATOR, Outcome, Reply, Request, Retry, SERVICE, Timer, Variant, Why, old,
};
use engine::sim::{Cx, Micros, NodeId};

/// How many requests a client has under way at most.
pub const OPS_MAX: usize = 32;
/// How many reports wait in a client at most; older ones are dropped.
pub const UNREPORTED_MAX: usize = 64;
/// How long a client waits for the operator's log before resending a report.
const REPORT_AGAIN_AFTER: Micros = Micros::from_s(1);
/// One in this many of a client's automatic requests asks for the price.
const QUOTE_EVERY: u64 = 4;

// How a call ended, for the breaker.
const FAILED: bool = true;
const SUCCEEDED: bool = false;
// Who answered a request, for the statistics.
const BY_FALLBACK: bool = true;
const BY_SERVICE: bool = false;

impl Retry {
    pub(super) fn boot_client(&self, cx: &mut Cx<Self>) -> Client {
        if self.client_period > Micros::ZERO {
            let first = if self.in_step { self.client_period } else { cx.random().span(Micros(1), self.client_period) };
            cx.arm(Timer::Next, first);
        }
        Client {
            ops: Vec::new(),
            budget: self.new_budget(),
            breaker: self.breaker_rule().map(Breaker::new),
            price: None,
            unreported: Vec::new(),
            stats: Stats::default(),
        }
    }

    /// A request begins. Its number is on disk, and its deadline armed, before anything is sent.
    pub(super) fn begin(&self, client: &mut Client, disk: &mut Disk, request: Request, cx: &mut Cx<Self>) {
        if client.ops.len() >= OPS_MAX {
            cx.note(Note::TooMany);
            return;
        }
        disk.sequence += 1;
        let (sequence, now) = (disk.sequence, self.elapsed(cx));
        cx.invoke(sequence, request);
        cx.arm(Timer::Deadline(sequence), self.deadline);
        client.stats.requests += 1;
        client.budget.on_request(now);
        let mut op = Op {
            sequence,
            request,
            began: now,
            deadline: now + self.deadline,
            attempts: 0,
            round_from: 1,
            turned_away: 0,
            sent: now,
            wait: self.backoff.base,
            retries: 0,
            permit: None,
            unknown: false,
            stage: Stage::Waiting,
        };
        let is_open = self.attempt(client, &mut op, cx);
        if is_open {
            client.ops.push(op);
        }
    }

    /// Calls the service, if the breaker permits it. False when the request has ended.
    fn attempt(&self, client: &mut Client, op: &mut Op, cx: &mut Cx<Self>) -> bool {
        let now = self.elapsed(cx);
        op.permit = None;
        if let Some(breaker) = &mut client.breaker {
            let before = breaker.state();
            op.permit = breaker.permit(now);
            if matches!(before, BreakerState::Open(_)) && op.permit.is_some() {
                cx.note(Note::BreakerHalfOpened);
            }
            if op.permit.is_none() {
                return self.fall_back(client, op, Why::Breaker, cx);
            }
        }
        op.stage = Stage::Calling;
        op.round_from = op.attempts + 1;
        op.turned_away = 0;
        op.sent = now;
        self.call(client, op, cx);
        cx.arm(Timer::Attempt(op.sequence), self.timeout);
        if let Some(after) = self.hedge_after {
            cx.arm(Timer::Hedge(op.sequence), after);
        }
        true
    }

    /// Sends an attempt or a hedge to the service.
    fn call(&self, client: &mut Client, op: &mut Op, cx: &mut Cx<Self>) {
        op.attempts += 1;
        op.unknown = true;
        client.stats.attempts += 1;
        let call = self.call_of(op, cx.me());
        cx.send(SERVICE, call);
    }

    fn call_of(&self, op: &Op, me: NodeId) -> Message {
        let id = Key { client: me, sequence: op.sequence };
        Message::Call(Call { id, attempt: op.attempts, key: self.key_of(op, id), request: op.request })
    }

    /// The idempotency key of an attempt: the same for all attempts of a request.
    fn key_of(&self, op: &Op, id: Key) -> Option<Key> {
        if self.variants.has(Variant::NoKey) {
            return None;
        }
        // A key for this attempt alone. The shift keeps it from equalling any request's number.
        let per_attempt = (op.sequence << 32) | u64::from(op.attempts);
        let sequence = match self.variants.has(Variant::KeyForEachAttempt) {
            true => per_attempt,
            false => id.sequence,
        };
        Some(Key { sequence, ..id })
    }

    pub(super) fn on_client_timer(&self, client: &mut Client, disk: &mut Disk, timer: Timer, cx: &mut Cx<Self>) {
        match timer {
            Timer::Next => return self.on_next(client, disk, cx),
            Timer::Report => return self.report(client, cx),
            _ => {}
        }
        let (Timer::Attempt(sequence) | Timer::Backoff(sequence) | Timer::Hedge(sequence) | Timer::Deadline(sequence)) =
            timer
        else {
            // No other timer is ever armed at a client.
            return;
        };
        let is_open = |client: &Client| client.ops.iter().any(|op| op.sequence == sequence);
        if self.variants.has(Variant::AnswerChecked) && !is_open(client) {
            return;
        }
        self.with_op(client, sequence, cx, |client, op, cx| match timer {
            Timer::Attempt(_) => {
                let attempt = op.attempts;
                cx.note(Note::TimedOut { sequence, attempt });
                self.on_failed_attempt(client, op, Micros::ZERO, cx)
            }
            Timer::Backoff(_) => self.attempt(client, op, cx),
            Timer::Hedge(_) => self.hedge(client, op, cx),
            _ => self.on_deadline(client, op, cx),
        });
    }

    /// Runs `act` on an open request, and removes the request if `act` returns false.
    fn with_op(
        &self,
        client: &mut Client,
        sequence: u64,
        cx: &mut Cx<Self>,
        act: impl FnOnce(&mut Client, &mut Op, &mut Cx<Self>) -> bool,
    ) {
        let index = client.ops.binary_search_by_key(&sequence, |op| op.sequence);
        if let Ok(index) = index {
            let mut op = client.ops.remove(index);
            if act(client, &mut op, cx) {
                client.ops.insert(index, op);
            }
        }
    }

    fn on_next(&self, client: &mut Client, disk: &mut Disk, cx: &mut Cx<Self>) {
        let period = self.client_period;
        let wait =
            if self.in_step { period } else { cx.random().span(Micros(period.0 / 2), Micros(period.0 + period.0 / 2)) };
        cx.arm(Timer::Next, wait.max(Micros(1)));
        let request =
            if (disk.sequence + 1).is_multiple_of(QUOTE_EVERY) { Request::Quote } else { Request::Pay { amount: 5 } };
        self.begin(client, disk, request, cx);
    }

    /// Sends a second copy of an unanswered call, if an attempt and budget are left and the breaker is closed.
    fn hedge(&self, client: &mut Client, op: &mut Op, cx: &mut Cx<Self>) -> bool {
        let is_closed = client.breaker.as_ref().is_none_or(|breaker| breaker.state() == BreakerState::Closed);
        let may_hedge = op.stage == Stage::Calling && is_closed && op.attempts < self.attempts_max;
        if may_hedge && client.budget.take_hedge(self.elapsed(cx)) {
            let sequence = op.sequence;
            cx.note(Note::Hedged { sequence });
            self.call(client, op, cx);
        }
        true
    }

    /// Reports the outcome of the outstanding attempt to the breaker.
    fn tell_breaker(&self, client: &mut Client, op: &mut Op, failed: bool, cx: &mut Cx<Self>) {
        let (Some(breaker), Some(permit)) = (&mut client.breaker, op.permit.take()) else {
            return;
        };
        let now = self.elapsed(cx);
        let before = breaker.state();
        let outcome = CallOutcome { failed, took: now - op.sent };
        breaker.record(permit, outcome, now);
        match (before, breaker.state()) {
            (BreakerState::Open(_), _) => {}
            (_, BreakerState::Open(_)) => cx.note(Note::BreakerOpened),
            (BreakerState::HalfOpen(_), BreakerState::Closed) => cx.note(Note::BreakerClosed),
            _ => {}
        }
    }

    /// The outstanding attempt has failed, and the service asked for a delay of `at_least`. Retries
    /// if allowed.
    fn on_failed_attempt(&self, client: &mut Client, op: &mut Op, at_least: Micros, cx: &mut Cx<Self>) -> bool {
        cx.disarm(Timer::Attempt(op.sequence));
        cx.disarm(Timer::Hedge(op.sequence));
        self.tell_breaker(client, op, FAILED, cx);
        client.budget.on_failure();
        if op.attempts >= self.attempts_max {
            return self.fall_back(client, op, Why::Attempts, cx);
        }
        let now = self.elapsed(cx);
        let backoff = self.effective_backoff();
        let backoff_wait = backoff.wait(op.retries, op.wait, cx.random());
        let wait = at_least + backoff_wait;
        if now + wait >= op.deadline {
            return self.fall_back(client, op, Why::Deadline, cx);
        }
        if !client.budget.take_retry(now) {
            return self.fall_back(client, op, Why::Budget, cx);
        }
        op.wait = backoff_wait;
        op.retries += 1;
        op.stage = Stage::Waiting;
        let (sequence, attempt) = (op.sequence, op.attempts + 1);
        cx.note(Note::WillRetry { sequence, attempt, wait });
        cx.arm(Timer::Backoff(sequence), wait);
        true
    }

    /// Gives up on the service: a payment goes to the backup, a price comes from the cache, or the request fails.
    fn fall_back(&self, client: &mut Client, op: &mut Op, why: Why, cx: &mut Cx<Self>) -> bool {
        let sequence = op.sequence;
        cx.note(Note::StoppedTrying { sequence, why });
        match (op.request, client.price) {
            (Request::Pay { .. }, _) if self.backup => {
                op.stage = Stage::AtBackup(why);
                // The backup may keep the payment even if its answer never comes.
                op.unknown |= !self.edition.has(old::FALSE_NO_CHARGE);
                cx.note(Note::AskedBackup { sequence });
                let call = self.call_of(op, cx.me());
                cx.send(BACKUP, call);
                true
            }
            (Request::Quote, Some(price)) if self.cache => {
                cx.note(Note::UsedCache { sequence });
                let reply = Reply::Price { price, cached: true };
                self.end_by_other_means(client, op, reply, Outcome::Cached, cx)
            }
            _ => self.fail(client, op, why, cx),
        }
    }

    fn on_deadline(&self, client: &mut Client, op: &mut Op, cx: &mut Cx<Self>) -> bool {
        let why = match op.stage {
            Stage::AtBackup(why) => why,
            Stage::Calling => {
                self.tell_breaker(client, op, FAILED, cx);
                client.budget.on_failure();
                Why::Deadline
            }
            Stage::Waiting => Why::Deadline,
        };
        match (op.request, client.price) {
            (Request::Quote, Some(_)) if self.cache => self.fall_back(client, op, why, cx),
            _ => self.fail(client, op, why, cx),
        }
    }

    fn fail(&self, client: &mut Client, op: &mut Op, why: Why, cx: &mut Cx<Self>) -> bool {
        let sequence = op.sequence;
        cx.note(Note::ReportedFailure { sequence, why });
        client.stats.failed += 1;
        let unknown = op.unknown && matches!(op.request, Request::Pay { .. });
        cx.reply(sequence, Reply::Failed { why, unknown });
        self.tell_operator(client, sequence, Outcome::Failed(why), cx);
        self.end(client, op, cx)
    }

    /// Ends a request that the backup or the cache has answered.
    fn end_by_other_means(
        &self,
        client: &mut Client,
        op: &mut Op,
        reply: Reply,
        outcome: Outcome,
        cx: &mut Cx<Self>,
    ) -> bool {
        let now = self.elapsed(cx);
        client.stats.on_success(now, now - op.began, BY_FALLBACK);
        cx.reply(op.sequence, reply);
        self.tell_operator(client, op.sequence, outcome, cx);
        self.end(client, op, cx)
    }

    /// Ends a request: returns the breaker's unused permit, and disarms the request's timers.
    fn end(&self, client: &mut Client, op: &mut Op, cx: &mut Cx<Self>) -> bool {
        if let (Some(breaker), Some(permit)) = (&mut client.breaker, op.permit.take()) {
            breaker.give_back(permit);
        }
        for timer in [Timer::Attempt, Timer::Backoff, Timer::Hedge, Timer::Deadline] {
            cx.disarm(timer(op.sequence));
        }
        false
    }

    pub(super) fn on_client_message(&self, client: &mut Client, from: NodeId, message: &Message, cx: &mut Cx<Self>) {
        match message {
            Message::Answer { id, attempt, answer } => self.with_op(client, id.sequence, cx, |client, op, cx| {
                self.on_answer(client, op, (from, *attempt, answer), cx)
            }),
            // A duplicate acknowledgement must not send the next report again, or reports would multiply on a network
            // that duplicates messages.
            Message::Recorded { id } => {
                let before = client.unreported.len();
                client.unreported.retain(|(reported, _)| reported != id);
                if client.unreported.len() < before {
                    cx.disarm(Timer::Report);
                    self.report(client, cx);
                }
            }
            // Clients receive neither calls nor reports.
            Message::Call(_) | Message::Report { .. } => {}
        }
    }

    /// Handles an answer. A success counts even if its attempt has already timed out.
    fn on_answer(
        &self,
        client: &mut Client,
        op: &mut Op,
        (from, attempt, answer): (NodeId, u32, &Answer),
        cx: &mut Cx<Self>,
    ) -> bool {
        let reply = match answer {
            Answer::Paid { receipt } => Reply::Paid { receipt: *receipt },
            Answer::Price { price } => {
                client.price = Some(*price);
                Reply::Price { price: *price, cached: false }
            }
            Answer::Queued => {
                return match op.stage {
                    Stage::AtBackup(_) => {
                        let outcome = Outcome::Backup;
                        self.end_by_other_means(client, op, Reply::Accepted, outcome, cx)
                    }
                    Stage::Calling | Stage::Waiting => true,
                };
            }
            Answer::Busy { retry_after } => {
                return self.on_busy(client, op, (from, attempt), retry_after.as_deref(), cx);
            }
        };
        self.tell_breaker(client, op, SUCCEEDED, cx);
        client.budget.on_success();
        let now = self.elapsed(cx);
        client.stats.on_success(now, now - op.began, BY_SERVICE);
        cx.reply(op.sequence, reply);
        self.end(client, op, cx)
    }

    /// Handles "too busy". An attempt and its hedge have failed only when both are refused.
    fn on_busy(
        &self,
        client: &mut Client,
        op: &mut Op,
        (from, attempt): (NodeId, u32),
        retry_after: Option<&str>,
        cx: &mut Cx<Self>,
    ) -> bool {
        // The call to the backup has the number of the last attempt, so only the sender tells the refusals apart.
        let counts_for_backup = from == BACKUP || self.edition.has(old::FALSE_NO_CHARGE);
        match op.stage {
            Stage::Calling if attempt >= op.round_from => self.on_turned_away(client, op, retry_after, cx),
            // The backup is full, too.
            Stage::AtBackup(why) if counts_for_backup && attempt == op.attempts => self.fail(client, op, why, cx),
            // A reply to an abandoned attempt, or an old duplicate.
            _ => true,
        }
    }

    /// The attempt has failed once every copy of it has been turned away.
    fn on_turned_away(&self, client: &mut Client, op: &mut Op, retry_after: Option<&str>, cx: &mut Cx<Self>) -> bool {
        op.turned_away += 1;
        cx.note(Note::TurnedAway { sequence: op.sequence });
        if self.edition.has(old::FALSE_NO_CHARGE) && op.attempts == op.turned_away {
            // This is wrong if the network has duplicated a call or a refusal.
            op.unknown = false;
        }
        let hedges = op.attempts - op.round_from;
        let is_any_copy_unanswered = op.turned_away <= hedges;
        if is_any_copy_unanswered {
            return true;
        }
        // `Retry-After` may hold a date, so the clock's reading is converted to Unix time.
        let now_us = EPOCH_S * 1_000_000 + cx.now_us();
        let asked = retry_after.and_then(|value| RetryAfter::parse(value, now_us.div_euclid(1_000_000)));
        let at_least = asked.map_or(Micros::ZERO, |asked| asked.wait(now_us));
        self.on_failed_attempt(client, op, at_least, cx)
    }

    /// Makes sure that the operator is notified, even if messages are lost.
    fn tell_operator(&self, client: &mut Client, sequence: u64, outcome: Outcome, cx: &mut Cx<Self>) {
        if client.unreported.len() >= UNREPORTED_MAX {
            client.unreported.remove(0);
        }
        let id = Key { client: cx.me(), sequence };
        client.unreported.push((id, outcome));
        // Reports go one at a time: if an older one is waiting, its acknowledgement sends the next.
        if client.unreported.len() == 1 {
            self.report(client, cx);
        }
    }

    /// Sends the oldest report, and again until it is recorded.
    fn report(&self, client: &Client, cx: &mut Cx<Self>) {
        if let Some((id, outcome)) = client.unreported.first() {
            let (id, outcome) = (*id, *outcome);
            cx.send(OPERATOR, Message::Report { id, outcome });
            cx.arm(Timer::Report, REPORT_AGAIN_AFTER);
        }
    }
}
