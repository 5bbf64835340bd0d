//! Under random faults, the properties hold with further settings, and a storm without a retry budget is caught.

use engine::Check;
use engine::sim::Micros;
use lesson_retry::properties::properties;
use lesson_retry::protocol::{BudgetRule, Request, Retry, RetryAfterForm};
use testkit::seeds::runs;

/// A storm must be caught within so many runs.
const RUNS_MAX: u64 = 500;

/// The time allowed for recovery. Twenty clients leave only a fifth of the capacity free, so a long queue drains
/// slowly.
fn quiet_for(retry: &Retry) -> Micros {
    Micros::from_s(if retry.clients < 20 { 20 } else { 60 })
}

fn check(retry: &Retry) -> Check<Retry> {
    let check = Check::new(retry.clone())
        .watches(properties(retry))
        .clients(retry.client_ids())
        .pace(Micros::from_ms(700))
        .phases(Micros::from_s(10), quiet_for(retry));
    let add_payment = |check: Check<Retry>, client| check.request(client, Request::Pay { amount: 7 });
    retry.client_ids().fold(check, add_payment)
}

fn holds(retry: &Retry, full_runs: u64) {
    check(retry).fuzz(0..runs(full_runs)).assert_holds();
}

/// A few clients that ask now and then.
fn few() -> Retry {
    Retry { client_period: Micros::from_ms(300), ..Retry::new(3) }
}

/// Twenty clients that keep the service four fifths busy, without breakers.
fn many() -> Retry {
    Retry {
        client_period: Micros::from_ms(500),
        service_time: Micros::from_ms(40),
        queue_max: 300,
        deadline: Micros::from_ms(2_500),
        breaker: None,
        backup: false,
        cache: false,
        ..Retry::new(20)
    }
}

#[test]
fn a_few_clients_hold() {
    holds(&few(), 250);
}

#[test]
fn hedges_percentages_and_dates_hold() {
    let retry = Retry {
        hedge_after: Some(Micros::from_ms(60)),
        budget: BudgetRule::Percent { permille: 200, floor_per_s: 1, window: Micros::from_s(10) },
        retry_after: RetryAfterForm::Date(1),
        queue_max: 2,
        ..few()
    };
    holds(&retry, 100);
    let tokens = Retry { budget: Retry::new(1).budget, retry_after: RetryAfterForm::Seconds(1), ..retry };
    holds(&tokens, 100);
}

/// With a budget that was configured away, only the recovery is promised.
#[test]
fn a_storm_that_outlives_its_cause_is_caught() {
    let unbound = Retry { budget: BudgetRule::None, ..many() };
    let report = check(&unbound).shrink_max(20).fuzz(0..RUNS_MAX);
    assert_eq!(report.assert_fails().property, "recovers", "{report}");
}
