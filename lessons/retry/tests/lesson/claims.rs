//! The bounds on retries are claimed only where the safeguards can keep them.

use engine::checks::Verdict;
use engine::sim::{Micros, Random};
use kit::{Setting, given};
use lesson_retry::RetryLesson as This;
use lesson_retry::protocol::policy::backoff::{Backoff, Growth, Jitter};

const CROWD: &[Setting] = given!["clients" = 20, "in_step" = "on", "ask_every_ms" = 1_000];

/// `None` if the property is not listed with these settings.
fn verdict(property: &str, settings: &[Setting], script: &str) -> Option<Verdict> {
    let views = testkit::played::<This>(settings, 1, script).run.properties();
    views.into_iter().find(|view| view.id == property).map(|view| view.verdict)
}

fn spread(settings: &[Setting], script: &str) -> Option<Verdict> {
    verdict("spread", &[CROWD, settings].concat(), script)
}

#[test]
fn no_stampede_is_claimed_only_if_the_first_wait_varies_enough() {
    let script = "0s crash S; 2s end";
    let narrow: [&[Setting]; 4] = [
        given!["base_ms" = 10],
        given!["cap_ms" = 10],
        given!["jitter" = "equal"],
        given!["jitter" = "decorrelated", "cap_ms" = 120],
    ];
    for settings in narrow {
        assert_eq!(spread(settings, script), None, "{settings:?}");
    }
    let wide: [&[Setting]; 3] = [&[], given!["jitter" = "equal", "base_ms" = 200], given!["jitter" = "decorrelated"]];
    for settings in wide {
        assert_eq!(spread(settings, script), Some(Verdict::Holding), "{settings:?}");
    }
}

#[test]
fn with_decorrelated_jitter_no_stampede_is_claimed_only_if_few_draws_reach_the_cap() {
    let mut random = Random::stream(1, 0);
    for attempts in 2..=10 {
        let is_claimed = |cap_ms: &i64| {
            let jitter: &[Setting] = given!["jitter" = "decorrelated"];
            let settings = [jitter, &[("attempts", attempts), ("cap_ms", *cap_ms)]].concat();
            spread(&settings, "1ms end").is_some()
        };
        let lowest_cap = (300..20_000).step_by(100).find(is_claimed).expect("a high cap is claimed");
        let (base, cap) = (Micros::from_ms(100), Micros::from_ms(lowest_cap as u64));
        let backoff = Backoff { growth: Growth::Exponential, jitter: Jitter::Decorrelated, base, cap };
        let mut last_wait = || (1..attempts).fold(base, |before, _| backoff.wait(0, before, &mut random));
        let capped = (0..7_000).filter(|_| last_wait() == cap).count();
        assert!(capped < 1_000, "{capped} of 7,000 with {attempts} attempts and a cap of {lowest_cap} ms");
    }
}

#[test]
fn jitter_cannot_part_clients_that_resume_together() {
    let all = |act: &str| String::from_iter((1..=20).map(|k| format!("{act} C{k}; ")));
    let script = format!("0s crash S; {}{}2s end", all("1251ms pause"), all("1500ms resume"));
    assert!(matches!(spread(&[], &script), Some(Verdict::Unclaimed(..))));
}

#[test]
fn jitter_cannot_part_clients_that_retry_all_the_time() {
    let settings = given!["clients" = 20, "ask_every_ms" = 5, "budget" = "none", "breaker" = "none"];
    assert!(matches!(verdict("spread", settings, "0s crash S; 500ms end"), Some(Verdict::Unclaimed(..))));
}

#[test]
fn the_bound_allows_for_a_hedge_that_takes_the_bucket_below_half() {
    let payments = String::from_iter((1..=6).map(|second| format!("{second}s request C1 pay 5; ")));
    let settings = given!["hedge_ms" = 50, "budget_percent" = 2];
    assert_eq!(verdict("load-bounded", settings, &format!("{payments}7s end")), Some(Verdict::Holding));
}

#[test]
fn a_fast_clock_renews_a_percentage_too_often() {
    let settings = given!["budget" = "percent", "breaker" = "none", "ask_every_ms" = 1_000];
    let load = verdict("load-bounded", settings, "0s crash S; 0s drift C1 +400%; 10s end");
    assert!(matches!(load, Some(Verdict::Unclaimed(..))));
}
