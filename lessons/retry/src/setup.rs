//! The parameters of a run, and its initial world.

mod params;

pub use params::PARAMS;

use super::RetryLesson;
use super::RetryLesson as This;
use crate::protocol::policy::backoff::{Backoff, Growth, Jitter};
use crate::protocol::policy::breaker::{BreakerRule, Window};
use crate::protocol::{BudgetRule, NEVER_TOO_SLOW, Retry, RetryAfterForm, Variant};
use crate::{view, words};
use engine::i18n::Text;
use engine::sim::{Latency, LinkSettings, Micros, WorldConfig};
use kit::session::{About, Lesson, Param, Params, Rows, Stage};
use kit::{Setting, broken, built, given};

/// The lesson's entry on the map.
pub static ABOUT: About =
    About { id: "retry", stage: Stage::Prevent, title: Text::new("Retry", "重试"), minutes: 35, after: &[] };

/// The ingredients of a retry storm: twenty clients, a service that they keep four fifths busy, and a queue so long
/// that calls at the back are served too late.
pub const STORM: &[Setting] = given![
    "clients" = 20,
    "ask_every_ms" = 500,
    "service_ms" = 40,
    "queue" = 300,
    "deadline_ms" = 2_500,
    "breaker" = "none",
    "backup" = "off",
    "cache" = "off",
];

/// Twenty clients that send their requests at the same time, to a service with just enough room for them.
pub const IN_STEP: &[Setting] =
    given!["clients" = 20, "ask_every_ms" = 2_000, "in_step" = "on", "service_ms" = 10, "breaker" = "none",];

broken! {
    Variant::None => { label: ("Correct", "正确") }
    Variant::NoKey => {
        id: "no-key",
        label: ("No idempotency key", "没有幂等键"),
        settings: ["ask_every_ms" = 300],
        breaks: "charged-once",
        found_within_runs: 100,
        example_settings: ["clients" = 1],
        example_seed: 24,
    }
    Variant::NoJitter => {
        id: "no-jitter",
        label: ("No jitter", "没有抖动"),
        settings: [IN_STEP;],
        breaks: "spread",
        found_within_runs: 100,
        example_seed: 0,
    }
    Variant::NoBudget => {
        id: "no-budget",
        label: ("No retry budget", "没有重试预算"),
        settings: [STORM;],
        breaks: "load-bounded",
        found_within_runs: 100,
        example_settings: ["clients" = 1],
        example_seed: 2,
    }
    Variant::NeverHalfOpens => {
        id: "never-half-opens",
        label: ("Breaker never half-opens", "断路器从不半开"),
        settings: ["ask_every_ms" = 300],
        breaks: "recovers",
        found_within_runs: 100,
        example_settings: ["clients" = 1],
        example_seed: 4,
    }
    Variant::KeyInMemory => {
        id: "key-in-memory",
        label: ("Keys only in memory", "幂等键只记在内存里"),
        settings: ["ask_every_ms" = 300],
        breaks: "charged-once",
        found_within_runs: 100,
        example_settings: ["clients" = 1],
        example_seed: 24,
    }
}

// The exercise of the tab *Build*, in which the learner picks the lines of a rule. An `Idle` line changes nothing.
built! {
    // As in `IN_STEP`: this reveals the effect of many clients acting at once.
    rule "again", search_settings: [
        "clients" = 20, "ask_every_ms" = 2000, "in_step" = "on", "service_ms" = 10, "breaker" = "none"
    ] {
        line "key" => { role: Needed, if_left_out: Variant::NoKey }
        line "fresh" => { role: Wrong, if_included: Variant::KeyForEachAttempt }
        line "random" => { role: Needed, if_left_out: Variant::NoJitter }
        line "answered" => { role: Idle, if_included: Variant::AnswerChecked }
        line "budget" => { role: Needed, if_left_out: Variant::NoBudget }
    }
}

impl Lesson for RetryLesson {
    type P = Retry;
    const ABOUT: &'static About = &ABOUT;
    const SUMMARY: Text = Text::new(
        "Try again, but wait first, know when to stop, and never pay twice: timeouts, backoff with jitter, retry budgets, circuit breakers and idempotency keys.",
        "再试一次，但要先等待，懂得放弃，绝不重复扣款：超时、带抖动的退避、重试预算、断路器与幂等键。",
    );
    const QUESTION: Text = Text::new("No reply. Is it safe to ask again?", "没有收到回复，能放心再发一次吗？");
    kit::listed_stories!();
    const PARAMS: &'static [Param] = &PARAMS;
    // A timeout takes some two and a half seconds to watch, a message half a second.
    const SPEED_MILLI: u32 = 100;
    // The first attempt is half way to the service.
    const SNAPSHOT_AT: (Micros, Micros) = (Micros::from_ms(1), Micros::from_ms(26));
    const ROWS: Option<Rows<Retry>> = Some(Rows::new(words::message, words::note, view::node));

    fn protocol(params: &Params) -> Retry {
        let chosen = params.of(&PARAMS);
        let count = |key| chosen.count(key);
        let ms = |key| chosen.ms(key);
        let after_s = count("retry_after_s").into();
        let variants = kit::variants(params, &PARAMS, VARIANT_BY_CHOICE);
        Retry {
            clients: count("clients"),
            attempts_max: count("attempts").into(),
            timeout: ms("timeout_ms"),
            deadline: ms("deadline_ms"),
            backoff: backoff(params),
            budget: budget(params),
            breaker: breaker(params),
            hedge_after: Some(ms("hedge_ms")).filter(|after| *after > Micros::ZERO),
            backup: chosen.is_on("backup"),
            cache: chosen.is_on("cache"),
            // A parameter with named choices has the index of the choice as its number: see `params.rs`.
            retry_after: match chosen.number("retry_after") {
                0 => RetryAfterForm::None,
                1 => RetryAfterForm::Seconds(after_s),
                _ => RetryAfterForm::Date(after_s),
            },
            service_time: ms("service_ms"),
            tail_percent: count("tail_percent").into(),
            tail: ms("tail_ms"),
            refusal_time: Micros(ms("service_ms").0 * chosen.number("refuse_percent") / 100),
            workers: count("workers"),
            queue_max: count("queue").into(),
            keep_keys_for: Micros::from_s(chosen.number("keep_keys_s")),
            client_period: ms("ask_every_ms"),
            in_step: chosen.is_on("in_step"),
            variants,
            edition: params.edition(&PARAMS),
        }
    }
    fn always_had_right_timers(params: &Params) -> bool {
        !params.edition(&PARAMS).is_before(3)
    }
    fn config(params: &Params, seed: u64) -> WorldConfig {
        let Micros(mean) = params.ms(&PARAMS, "latency_ms");
        let latency = Latency::Uniform(Micros(mean - mean / 4), Micros(mean + mean / 4));
        WorldConfig { seed, link: LinkSettings::with_latency(latency) }
    }
    /// A breaker that opened half-opens after two seconds.
    fn pace(_: &Params) -> Micros {
        Micros::from_s(2)
    }
}

fn backoff(params: &Params) -> Backoff {
    let chosen = params.of(&PARAMS);
    let growths = [Growth::None, Growth::Fixed, Growth::Exponential];
    let jitters = [Jitter::None, Jitter::Equal, Jitter::Full, Jitter::Decorrelated];
    Backoff {
        growth: chosen.place("backoff", &growths),
        jitter: chosen.place("jitter", &jitters),
        base: chosen.ms("base_ms"),
        cap: chosen.ms("cap_ms"),
    }
}

/// A share in thousandths: the fine parameter if it is set, otherwise the percentage.
fn permille(params: &Params, fine: &str, percent: &str) -> u32 {
    let chosen = params.of(&PARAMS);
    match chosen.count(fine) {
        0 => u32::from(chosen.count(percent)) * 10,
        permille => permille.into(),
    }
}

fn budget(params: &Params) -> BudgetRule {
    let permille = permille(params, "budget_permille", "budget_percent");
    match params.number(&PARAMS, "budget") {
        0 => BudgetRule::None,
        1 => BudgetRule::Tokens { max_milli: 10_000, ratio_milli: permille },
        _ => BudgetRule::Percent { permille, floor_per_s: 1, window: Micros::from_s(10) },
    }
}

fn breaker(params: &Params) -> Option<BreakerRule> {
    let chosen = params.of(&PARAMS);
    let slow_ms = chosen.number("slow_ms");
    let window = match chosen.number("breaker") {
        0 => return None,
        1 => Window::Count(10),
        _ => Window::Time(Micros::from_s(5)),
    };
    Some(BreakerRule {
        window,
        failure_permille: permille(params, "breaker_permille", "breaker_percent"),
        slow_percent: if slow_ms == 0 { NEVER_TOO_SLOW } else { 80 },
        slow_after: Micros::from_ms(slow_ms.max(1)),
        minimum_calls: 5,
        open_for: Some(Micros::from_s(2)),
        half_open_permits: 2,
    })
}
