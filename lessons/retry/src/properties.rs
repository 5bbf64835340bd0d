//! The properties: at most one charge, bounded load, timely replies, spread-out retries, and a system that recovers.

mod claims;
mod payments;
mod released;
#[cfg(test)]
mod tests;

use super::RetryLesson;
use super::setup::BROKEN;
use crate::protocol::policy::backoff::{Backoff, Growth, Jitter};
use crate::protocol::{BudgetRule, Note, Retry};
use claims::{
    Recovers, Settles, budget_disturbed, charged_twice, client_impaired, lost_payment, missed_deadline, overloaded,
    stampede, stampede_despite_jitter, stampede_excused,
};
use engine::checks::{Watch, sometimes};
use engine::explore::{Planned, random::Setting};
use engine::i18n::Text;
use engine::sim::{Micros, Random, Record, World};
use kit::session::playground::Promise;
use kit::session::{Breakage, Claims, Lesson, Params, Service, Tolerance};
use kit::{noted, stateful_monitor};
use payments::Payments;

impl Claims for RetryLesson {
    const BREAKAGES: &'static [Breakage] = &BROKEN;
    const SERVICES: &'static [Service<Retry>] =
        &[Service::new("recovers").failing_with(|reply| !claims::is_answered(Some(reply)))];
    const TOLERATE_WIPES: &'static [&'static str] = &["told-in-time", "load-bounded", "spread"];
    const PROMISES: &'static [Promise] = &[
        Promise::new("charged-once", "No payment is charged twice.", "同一笔付款不会扣两次。"),
        Promise::new("load-bounded", "Retries add only a limited load.", "重试增加的负载是有限的。"),
    ];
    const REQUEST_BYTES: usize = 200;

    /// One client crashes, and must not use its keys again when it is back.
    fn further_faults(_: &Params, setting: &Setting, random: &mut Random) -> Vec<Planned> {
        kit::client_crash(setting, random)
    }

    fn tolerance(world: &World<Retry>, pace: Micros) -> Option<Tolerance<Retry>> {
        Some(crate::tolerance::declared(world, pace))
    }

    /// A key must be kept for as long as a copy of its request can come, and random runs last minutes.
    fn is_unsafe_on_purpose(params: &Params) -> bool {
        Self::protocol(params).keep_keys_for < Micros::from_s(3_600)
    }
    fn properties(params: &Params) -> Vec<Watch<Retry>> {
        properties(&Self::protocol(params))
    }
}

/// The property `spread` needs this many clients. With fewer, most of them may retry together by chance.
pub const SPREAD_CLIENTS_MIN: u16 = 20;

/// The property `spread` needs a first wait that is drawn from a range this wide. Twenty clients that fail together
/// then stampede by chance about once in 200,000 times. With half the range, they do so once in 300 times.
const SPREAD_RANGE_MIN: Micros = Micros::from_ms(100);

/// The width of the range over which the first wait is spread evenly.
fn first_wait_range(backoff: &Backoff) -> Micros {
    let first = backoff.base.min(backoff.cap);
    match backoff.jitter {
        _ if backoff.growth == Growth::None => Micros::ZERO,
        Jitter::None => Micros::ZERO,
        Jitter::Equal => Micros(first.0 / 2),
        Jitter::Full => first,
        Jitter::Decorrelated => first + first,
    }
}

/// With decorrelated jitter, all draws above the cap become the cap, so clients that fail together return together.
/// A cap of twice the mean of the last draw is hit by under one draw in seven, which makes that as rare as chance.
fn is_cap_often_hit(retry: &Retry) -> bool {
    let Backoff { jitter, base, cap, .. } = retry.backoff;
    let (mut mean, mut longest) = (base.0, base.0);
    for _ in 1..retry.attempts_max {
        mean = base.0.saturating_add(mean.saturating_mul(3)) / 2;
        longest = longest.saturating_mul(3);
    }
    jitter == Jitter::Decorrelated && cap.0 < longest.min(mean.saturating_mul(2))
}

/// Every property that the configuration guarantees, in its initial state. Switching a mechanism off drops its
/// guarantee; omitting it in a variant does not.
pub fn properties(retry: &Retry) -> Vec<Watch<Retry>> {
    let is_spread = first_wait_range(&retry.backoff) >= SPREAD_RANGE_MIN && !is_cap_often_hit(retry);
    let mut all = every_property();
    all.retain(|watch| match watch.id {
        "load-bounded" => retry.budget != BudgetRule::None,
        "spread" => is_spread && retry.clients >= SPREAD_CLIENTS_MIN,
        // If some calls are slow, requests can fail by chance although no fault is left.
        "recovers" => !retry.has_slow_calls(),
        "settles" => retry.backup,
        _ => true,
    });
    all
}

#[rustfmt::skip]
fn every_property() -> Vec<Watch<Retry>> {
    vec![
        Watch::always("charged-once", Text::new("Charged at most once", "至多扣款一次"), Text::new(
            "No request is charged twice, however often it is sent.",
            "无论一个请求发送多少次，都不会扣款两次。",
        ), stateful_monitor(charged_twice)).with_goal(released::at_most_once()),
        Watch::always("told-in-time", Text::new("Outcome reported in time", "按时告知"), Text::new(
            "Every request succeeds or is reported as failed by its deadline.",
            "每个请求都在截止时间之前成功，或报告失败。",
        ), stateful_monitor(missed_deadline)).unless(sometimes(client_impaired)),
        Watch::always("load-bounded", Text::new("Bounded load", "负载有界"), Text::new(
            "In any ten seconds, retries and hedges stay within the budgets: a share of the requests of the last twenty, and a small burst for each client.",
            "在任意十秒内，重试与对冲不超出预算：最近二十秒内请求的一定比例，加上每个客户端的少量突发。",
        ), stateful_monitor(overloaded)).unless(sometimes(budget_disturbed))
            .regardless(stateful_monitor(claims::overloaded_regardless)),
        Watch::always("spread", Text::new("No stampede", "不蜂拥而至"), Text::new(
            "At no time do six in ten clients retry within the same ten milliseconds.",
            "绝不会有六成的客户端在十毫秒之内一起重试。",
        ), stateful_monitor(stampede_despite_jitter)).with_goal(released::no_stampede())
            .unless(stateful_monitor(stampede_excused)).regardless(stateful_monitor(stampede)),
        Watch::sometimes("known-key", Text::new("A key is recognised", "幂等键被认出"), Text::new(
            "The service receives a request that it has already charged, and answers without charging again.",
            "服务收到已扣过款的请求，直接答复而不再扣款。",
        ), stateful_monitor(known_key)),
        Watch::eventually("recovers", Text::new("Recovers", "恢复正常"), Text::new(
            "After all faults are over, the service answers again: four requests in a row, or two for each client that sends requests by itself.",
            "故障消除之后，服务恢复答复：连续答复四个请求，客户端自动发请求时则平均每个客户端两个。",
        ), Recovers::default()),
        Watch::eventually("settles", Text::new("Settles", "结清"), Text::new(
            "After all faults are over, every payment that the backup has stored is charged.",
            "故障消除之后，总有一个时刻，备用节点保存过的付款都已扣款。",
        ), Settles::default()).unless(stateful_monitor(lost_payment)),
    ]
}

/// Hits when the service recognises a repeated payment. A new payment that reuses an old key does not count.
fn known_key(payments: &mut Payments, world: &World<Retry>, records: &[Record<Retry>]) -> Option<Text> {
    let is_new = payments.follow(world, records) == Some(false);
    (!is_new && noted(records, |_, note| matches!(note, Note::KnownKey { .. })))
        .then(|| Text::new("A request came again and was not charged again.", "请求再次到达，没有再次扣款。"))
}
