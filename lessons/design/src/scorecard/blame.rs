//! Finds out why a run missed its targets.
//!
//! During the run, [`Blame`] remembers the latest trouble of each request, such as a full queue. If too few requests
//! are served, the commonest trouble among the first failures is the reason. The name of the incident is never used.
//!
//! A `Trouble` is a reason, such as a slow provider, with a symptom: how it reached the request. A [`Finding`] adds a
//! request as an example. A `Delay` is why an order took long, even if it succeeded. A *storm* is an overload that
//! retries keep up after its fault is over.

use super::judge::{Judge, Share, Target};
use super::trouble::{self, Delay, Trouble};
use super::{CLOSES, Reason};
use crate::properties::Records;
use crate::protocol::{Call, Entry, Message, Note, Orders, USERS, is_order};
use crate::state::{self, ShopWorld};
use engine::sim::{Input, MessageId, Micros, NodeId, What};
use litemap::LiteMap;

/// Only the first failures give the reason. Later ones are often those of the overload that follows.
const BLAMED_MAX: usize = 100;
/// A retry storm is detected from the requests that end within this time before the shop closes.
const STORM_WINDOW: Micros = Micros::from_s(3);

/// In a storm, fewer than this percentage of those requests are served.
const STORM_SERVED_PERCENT: u32 = 50;
/// A fault that has ended by this time cannot itself explain an overload at closing time.
const HALF_TIME: Micros = Micros(CLOSES.0 / 2);
/// The percentile of the orders' times that the target for slow orders limits.
const SLOW_PERCENTILE: usize = 95;

/// Why a target was missed, and a request that serves as an example.
#[derive(Clone, Copy)]
pub struct Finding {
    pub trouble: Trouble,
    pub request: Option<u32>,
}

impl Finding {
    fn of(reason: Reason, request: Option<u32>) -> Self {
        Self { trouble: reason.into(), request }
    }
}

/// A request that was not served, with the last trouble that it had.
struct Failure {
    request: u32,
    trouble: Trouble,
}

/// The requests that ended just before the shop closed.
#[derive(Default)]
struct LastRequests {
    share: Share,
    retries: u32,
    first_failed: Option<u32>,
}

/// Follows each request, to know why it failed.
#[derive(Default)]
pub struct Blame {
    /// The messages in flight whose loss fails an attempt.
    in_flight: LiteMap<MessageId, Message>,
    /// The latest trouble of each open request.
    troubles: LiteMap<u32, Trouble>,
    /// In the order in which they ended.
    failures: Vec<Failure>,
    first_failed: Option<u32>,
    last: LastRequests,
    /// What held up each order.
    delays: LiteMap<u32, Delay>,
    /// The orders that a primary committed although the standby had replaced it.
    after_takeover: Orders,
    /// When a fault last began or ended.
    last_fault_at: Option<Micros>,
    pub first_order_after_fault: Option<u32>,
}

impl Blame {
    pub fn observe(&mut self, world: &ShopWorld, records: Records) {
        for record in records {
            match &record.what {
                What::Sent { message, from, payload, .. } => self.on_send(*message, *from, payload),
                What::Delivered { message, .. } => _ = self.in_flight.remove(message),
                What::Lost { message, from, reason, .. } => match self.in_flight.remove(message) {
                    Some(Message::Ask(call, _) | Message::Answer(call, _)) => {
                        self.record_trouble(world, call, Some(trouble::why_message_lost(world, *reason)));
                    }
                    Some(Message::Query(call)) => {
                        self.record_trouble(world, call, trouble::database_problem(world, *from).map(Trouble::from));
                    }
                    _ => {}
                },
                // Every input begins or ends a fault, except a schedule of faults and the closing of the shop.
                What::Input { input, .. } if !matches!(**input, Input::Every(_)) && record.at != CLOSES => {
                    self.last_fault_at = Some(record.at);
                }
                What::Noted { node, note } => self.on_note(world, *node, *note),
                _ => {}
            }
        }
    }

    fn on_send(&mut self, id: MessageId, from: NodeId, message: &Message) {
        if matches!(message, Message::Ask(..) | Message::Answer(..) | Message::Query(_)) {
            self.in_flight.insert(id, message.clone());
        }
        // The first retry of a request is blamed on the trouble of its first attempt.
        if let Message::Ask(Call { request, attempt: 2 }, _) = *message {
            self.note_delay(
                request,
                Delay { reason: self.troubles.get(&request).map(|it| it.reason), is_retried: true },
            );
        }
        if let Message::Ask(Call { request, attempt: 1 }, _) = *message
            && from == USERS
            && is_order(request)
            && self.last_fault_at.is_some()
        {
            self.first_order_after_fault.get_or_insert(request);
        }
    }

    fn on_note(&mut self, world: &ShopWorld, node: NodeId, note: Note) {
        match note {
            Note::NoServer { call } => self.record_trouble(world, call, trouble::why_no_healthy_server(world)),
            Note::Queues { call, wait, .. } | Note::Refuses { call, wait } => {
                self.record_trouble(world, call, Some(trouble::why_server_busy(world, node, wait)));
            }
            Note::Fails { call, wait } => {
                self.record_trouble(world, call, trouble::held_up_by(world, node, wait).map(Trouble::from));
            }
            Note::Defers { order } => {
                self.note_delay(order, Delay { reason: Some(Reason::SlowProvider), is_retried: false })
            }
            Note::Ended { call, is_served } => self.on_end(call, is_served, world.now()),
            // A user who is told that the card was declined counts as served.
            Note::ToldOfCard { call } => self.on_end(call, true, world.now()),
            Note::Commits { order } if node != state::acting_primary(world) => _ = self.after_takeover.insert(order),
            _ => {}
        }
    }

    /// Remembers the trouble of an attempt, unless its user has already given that attempt up.
    fn record_trouble(&mut self, world: &ShopWorld, call: Call, trouble: Option<Trouble>) {
        let is_awaited = state::users(world).is_some_and(|users| users.open.contains_key(&call));
        if let Some(trouble) = trouble.filter(|_| is_awaited) {
            self.troubles.insert(call.request, trouble);
        }
    }

    /// Keeps the first cause of an order's delay. Only a cause that led to a retry can replace it.
    fn note_delay(&mut self, request: u32, delay: Delay) {
        if is_order(request) && self.delays.get(&request).is_none_or(|it| delay.is_retried && !it.is_retried) {
            self.delays.insert(request, delay);
        }
    }

    fn on_end(&mut self, Call { request, attempt }: Call, is_served: bool, now: Micros) {
        let trouble = self.troubles.remove(&request);
        if let Some(trouble) = trouble {
            self.note_delay(request, Delay { reason: Some(trouble.reason), is_retried: false });
        }
        let failed = (!is_served).then_some(request);
        if (CLOSES - STORM_WINDOW..CLOSES).contains(&now) {
            self.last.share.add(is_served);
            self.last.retries += u32::from(attempt) - 1;
            self.last.first_failed = self.last.first_failed.or(failed);
        }
        if !is_served {
            self.first_failed.get_or_insert(request);
            self.failures.extend(trouble.map(|trouble| Failure { request, trouble }));
        }
    }

    /// Why each target was missed. The world is that at the end of the run.
    pub fn explain(&self, judge: &Judge, world: &ShopWorld) -> Vec<(Target, Finding)> {
        let mut all = Vec::from_iter(judge.missed(world).into_iter().map(|it| (it, self.why_missed(it, judge, world))));
        // If both the pages and the orders miss their targets, the commonest trouble of all requests leads, under the
        // target to which its example belongs. The judge lists the orders directly after the pages.
        let pages = all.iter().position(|(target, _)| *target == Target::PagesPercent);
        if let Some(leading) = pages.filter(|_| judge.misses_orders() && !self.is_storm(world)) {
            let commonest = self.why_unserved(|_| true);
            if commonest.request.is_some_and(is_order) {
                let orders = leading + 1;
                all.swap(leading, orders);
            }
            let (_, finding) = &mut all[leading];
            *finding = commonest;
        }
        all
    }

    /// What held up most of the orders that took too long.
    pub fn delay(&self, judge: &Judge) -> Delay {
        let slow = judge.times.slower_than(judge.targets.slow_ms_max.unwrap_or(u32::MAX));
        let all = Vec::from_iter(slow.map(|order| self.delays.get(&order).copied().unwrap_or_default()));
        all.iter().copied().max_by_key(|own| all.iter().filter(|other| *other == own).count()).unwrap_or_default()
    }

    fn why_missed(&self, target: Target, judge: &Judge, world: &ShopWorld) -> Finding {
        match target {
            // All orders count as gone if the primary is out of reach at the end. With Raft, a surviving database may
            // still have them, so the missing majority is the better explanation.
            Target::Lost if judge.is_all_gone(world) && world.protocol().design.has_raft() => {
                let failure = self.failures.iter().find(|it| it.trouble.reason == Reason::NoMajority);
                let gone = Finding::of(Reason::Gone, state::confirmed(world).iter().last());
                failure.map_or(gone, |it| Finding { trouble: it.trouble, request: Some(it.request) })
            }
            Target::Lost if judge.is_all_gone(world) => {
                Finding::of(Reason::Gone, state::confirmed(world).iter().last())
            }
            Target::SlowMs => Finding::of(Reason::Late, Some(judge.times.percentile(SLOW_PERCENTILE).order)),
            Target::Lost => self.why_lost(world),
            Target::ChargedTwice => Finding::of(Reason::ChargedTwice, judge.first_repeated),
            Target::PagesPercent | Target::OrdersPercent if self.is_storm(world) => {
                Finding::of(Reason::Storm, self.last.first_failed)
            }
            Target::PagesPercent => self.why_unserved(|request| !is_order(request)),
            Target::OrdersPercent => self.why_unserved(is_order),
            Target::Unpaid => {
                let unpaid = state::unpaid(world);
                let first = unpaid.iter().next();
                Finding::of(Reason::NotCharged, first)
            }
        }
    }

    /// The lost orders that the old primary accepted after the takeover, oldest first.
    pub fn lost_after_takeover(&self, world: &ShopWorld) -> Vec<u32> {
        let lost = state::lost(world);
        lost.iter().filter(|order| self.after_takeover.contains(*order)).collect()
    }

    fn why_lost(&self, world: &ShopWorld) -> Finding {
        if let Some(order) = self.lost_after_takeover(world).first() {
            return Finding::of(Reason::SplitBrain, Some(*order));
        }
        let was_deleted = state::disk(world, state::acting_primary(world)).log.contains(&Entry::DeleteAll);
        let first = state::lost(world).iter().next();
        Finding::of(if was_deleted { Reason::Deleted } else { Reason::NotCopied }, first)
    }

    /// Whether retries keep up an overload that a fault began, long after that fault.
    fn is_storm(&self, world: &ShopWorld) -> bool {
        let is_cured = kit::everybody_runs(world, &[]) && world.network().cuts().next().is_none();
        let is_long_over = is_cured && self.last_fault_at.is_some_and(|at| at.0 <= HALF_TIME.0);
        let is_kept_up = self.last.retries > self.last.share.ended && self.last.share.percent() < STORM_SERVED_PERCENT;
        is_long_over && is_kept_up && !trouble::is_overloaded(&world.protocol().design)
    }

    /// The commonest reason among the first failures of the included requests, with its commonest symptom.
    fn why_unserved(&self, is_included: fn(u32) -> bool) -> Finding {
        let first: Vec<&Failure> = self.failures.iter().filter(|it| is_included(it.request)).take(BLAMED_MAX).collect();
        let frequency = |own: Trouble| {
            let same_reason = first.iter().filter(|other| other.trouble.reason == own.reason).count();
            let same_symptom = first.iter().filter(|other| other.trouble == own).count();
            (same_reason, same_symptom)
        };
        // `max_by_key` takes the last of a tie, so reversing makes the earliest failure the example.
        match first.iter().rev().max_by_key(|failure| frequency(failure.trouble)) {
            Some(failure) => Finding { trouble: failure.trouble, request: Some(failure.request) },
            None => Finding::of(Reason::TooSlow, self.first_failed),
        }
    }
}
