//! Tasks on lost replies, double charges, stampedes, retry storms and a breaker that stays open, and the runs that
//! refute common mistakes about retries.

use crate::RetryLesson as This;
use crate::outlook::runs;
use crate::protocol::policy::idempotency::Key;
use crate::protocol::{FIRST_CLIENT, Note, Reply, Retry, SERVICE, Why};
use crate::setup::{IN_STEP, STORM};
use crate::story::{first_client, goodput_percent, is_answer};
use crate::view::{is_open, measured};
use engine::sim::{Input, Latency, LinkChange, Micros, Record, RecordId, What, World};
use kit::session::{Refutation, Task};
use kit::{Memory, inputs, is_awake, mistake, noted, runs_at_full_speed, task, when, when_remembered};

/// A storm or an open breaker that persists this long after its cause has outlived it.
pub const OUTLIVED: Micros = Micros::from_s(10);
/// This many requests are enough to distinguish a share of 94 % from one of 6 %.
const REQUESTS_MIN: u64 = 100;

#[rustfmt::skip]
pub fn tasks() -> Vec<Task<Retry>> {
    vec![
        task!("recognised", settings: ["variant" = "none", "clients" = 1, "ask_every_ms" = 0], |_, _, it: Charges| {
            milestone !it.unreported.is_empty()
                => ("a payment is charged, but its client has no reply yet", "一笔付款已扣款，但客户端还没有收到回复");
            it.was_recognised => ("the service gets it again, and recognises it", "服务再次收到这笔付款，并认出它");
        }),
        task!("failed-but-charged",
            settings: ["variant" = "none", "clients" = 1, "ask_every_ms" = 0, "backup" = "off"], |_, _, it: Charges| {
            milestone !it.unreported.is_empty()
                => ("a payment is charged, but its client has no reply yet", "一笔付款已扣款，但客户端还没有收到回复");
            it.was_reported_failed => ("the client reports it as failed", "客户端把这笔付款报告为失败");
        }),
        task!("charged-twice",
            settings: ["variant" = "no-key", "clients" = 1, "ask_every_ms" = 0], breaks "charged-once"),
        task!("stampede", settings: [IN_STEP; "variant" = "no-jitter"], breaks "spread"),
        task!("storm", settings: [STORM; "variant" = "no-budget"], |world, step, it: Recovery| {
            it.storm_since.is_some() => ("a fault was caused, and all is repaired", "制造过故障，且已全部修复");
            goodput_percent(world) < 50
                => ("under half of the requests of the last full second were answered", "上一个整秒内，得到答复的请求不到一半");
            waits OUTLIVED, since it.storm_since => ("both have been true for", "两者持续成立");
            is_answer(step) => ("after that, the next request ends", "此后的下一个请求结束");
        }),
        task!("shut-out",
            settings: ["variant" = "never-half-opens", "clients" = 1, "ask_every_ms" = 0], |world, step, it: Recovery| {
            waits OUTLIVED, since it.running_since => ("the service runs without a break", "服务连续运行");
            milestone first_client(world).is_some_and(is_open) => ("the client's breaker is open", "客户端的断路器断开");
            breaker_stops_request(step) => ("then the breaker stops a request", "此后断路器拦下一个请求");
        }),
        task!("build-again",
            settings: ["rule" = "again", "variant" = "none", "clients" = 1, "ask_every_ms" = 0], |_, _, it: Charges| {
            it.was_reported_paid => ("a payment is charged, and its client is told", "付款已扣款，客户端也得到了答复");
        }),
    ]
}

#[rustfmt::skip]
pub fn refutations() -> Vec<Refutation<Retry>> {
    vec![
        mistake!("timeout-means-failed", script: "recognised", settings: [], when_remembered(timed_out_but_charged)),
        mistake!("wrong-formula", script: "wrong-formula",
            settings: ["ask_every_ms" = 200, "budget" = "none", "breaker" = "none", "backup" = "off", "cache" = "off"],
            when(most_succeed)),
        mistake!("backoff-is-enough", script: "stampede", settings: [IN_STEP; "variant" = "no-jitter"], breaks "spread"),
        mistake!("retries-only-help", script: "storm", settings: [STORM; "variant" = "no-budget"], solves "storm"),
    ]
}

/// What has happened to any payment after it was charged.
#[derive(Clone, Hash, Default)]
struct Charges {
    /// The charged payments whose client has not yet reported an outcome.
    unreported: Vec<Key>,
    was_recognised: bool,
    has_timed_out: bool,
    was_reported_failed: bool,
    was_reported_paid: bool,
}

impl Memory<Retry> for Charges {
    fn observe(&mut self, _: &World<Retry>, step: &[Record<Retry>]) {
        for record in step {
            match record.what {
                What::Noted { note: Note::Charged { id, .. }, .. } => self.unreported.push(id),
                What::Noted { note: Note::KnownKey { id }, .. } => self.was_recognised |= self.unreported.contains(&id),
                What::Noted { node: client, note: Note::TimedOut { sequence, .. } } => {
                    self.has_timed_out |= self.unreported.contains(&Key { client, sequence });
                }
                What::Replied { node: client, op: sequence, ref reply } => {
                    let key = Key { client, sequence };
                    let has_failed = matches!(reply, Some(Reply::Failed { .. }));
                    self.was_reported_failed |= has_failed && self.unreported.contains(&key);
                    self.was_reported_paid |= matches!(reply, Some(Reply::Paid { .. }));
                    self.unreported.retain(|it| *it != key);
                }
                _ => {}
            }
        }
    }
}

fn timed_out_but_charged(charges: &mut Charges, world: &World<Retry>, step: &[Record<Retry>]) -> bool {
    charges.observe(world, step);
    charges.has_timed_out
}

/// How long the system has had to recover from its faults.
#[derive(Clone, Hash, Default)]
struct Recovery {
    last_fault: Option<RecordId>,
    /// Whether the learner has changed a link's latency.
    was_delayed: bool,
    /// Since when all faults have been repaired and the goodput has stayed below half. `None` until they are repaired.
    storm_since: Option<Micros>,
    /// Since when the service has run without interruption.
    running_since: Option<Micros>,
}

impl Memory<Retry> for Recovery {
    fn observe(&mut self, world: &World<Retry>, step: &[Record<Retry>]) {
        let now = world.now();
        self.running_since = runs(world, SERVICE).then(|| self.running_since.unwrap_or(now));
        if world.last_fault() != self.last_fault {
            self.last_fault = world.last_fault();
            self.was_delayed |= inputs(step).any(|input| matches!(input, Input::Link(_, LinkChange::Latency(_))));
            self.storm_since = is_repaired(world, self.was_delayed).then_some(now);
        } else if self.storm_since.is_some() && is_answer(step) && goodput_percent(world) >= 50 {
            self.storm_since = Some(now);
        }
    }
}

/// A latency that was set by hand counts as repaired once a mean round trip fits into the timeout.
fn is_repaired(world: &World<Retry>, was_delayed: bool) -> bool {
    let network = world.network();
    let is_whole = network.cuts().next().is_none() && network.default_settings().loss_ppm == 0;
    let mean_us = |latency: Latency| match latency {
        Latency::Fixed(mean) | Latency::Normal(mean, _) => mean.0,
        Latency::Uniform(low, high) => (low + high).0 / 2,
        Latency::Exponential(least, tail) => (least + tail).0,
    };
    let can_call = |id| {
        let there = network.settings(id, SERVICE);
        let back = network.settings(SERVICE, id);
        let trip_us = mean_us(there.latency).saturating_add(mean_us(back.latency));
        let is_slow = was_delayed && trip_us >= world.protocol().timeout.0;
        is_awake(world, id) && there.loss_ppm == 0 && back.loss_ppm == 0 && !is_slow
    };
    is_whole && runs_at_full_speed(world, SERVICE) && world.protocol().client_ids().all(can_call)
}

fn breaker_stops_request(step: &[Record<Retry>]) -> bool {
    noted(step, |_, note| matches!(note, Note::StoppedTrying { why, .. } if *why == Why::Breaker))
}

/// Three of ten messages to the service are lost, and yet almost all requests succeed: by `(1 - p)^n` it
/// would be one in four.
fn most_succeed(world: &World<Retry>, _: &[Record<Retry>]) -> bool {
    if world.network().settings(FIRST_CLIENT, SERVICE).loss_ppm < 300_000 {
        return false;
    }
    let total = measured::total(world);
    total.answered + total.failed >= REQUESTS_MIN && total.success_percent() > Some(90)
}
