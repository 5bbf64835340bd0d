//! What the retry lesson measures, against its formulas and against what Brooker found.

use crate::measured;
use testkit::within;

use kit::session::measurement::Measurement;
use kit::session::{Lesson, Params};
use lesson_retry::RetryLesson;
use lesson_retry::protocol::BudgetRule;
use lesson_retry::protocol::policy::budget::PercentBudget;

/// The only series of the experiments on a single request.
const MEASURED: usize = 0;
// The curves of those experiments.
const FORMULA: usize = 0;
const MISTAKE: usize = 1;

#[test]
fn requests_succeed_as_often_as_the_formula_says() {
    for (id, params) in [
        ("retry-success", ("loss_percent", 30)),
        ("retry-success", ("loss_percent", 70)),
        ("retry-success-by-loss", ("attempts", 3)),
    ] {
        let run = measured(id, &[params], 1_000);
        // `held` counts the points whose 95 % confidence interval contains the formula's value. Two misses are allowed:
        // of ten intervals, three or more miss in only 1 % of all cases.
        let (held, points) = within(&run, MEASURED, FORMULA);
        assert!(held + 2 >= points, "{id}, {params:?}: {held} of {points}");
        // With one attempt, or none that fails, both formulas say the same.
        let (held, points) = within(&run, MEASURED, MISTAKE);
        assert!(held + 5 < points, "{id}, {params:?}: the mistake passes");
    }
}

/// Checks the numbers that the lesson's prose quotes.
#[test]
fn three_attempts_at_thirty_percent() {
    let run = measured("retry-success", &[], 20_000);
    let three_attempts = 2;
    let sample = run.sample(MEASURED, three_attempts).expect("three attempts are a point");
    assert!(sample.low <= 0.973 && 0.973 <= sample.high, "{sample:?}");
    let predicted = run.theory(MEASURED, three_attempts);
    assert!((predicted[FORMULA].unwrap() - 0.973).abs() < 1e-9);
    assert!((predicted[MISTAKE].unwrap() - 0.343).abs() < 1e-9);
}

#[test]
fn attempts_are_as_many_as_the_formula_says() {
    for percent in [10, 30, 60] {
        let run = measured("retry-attempts", &[("loss_percent", percent)], 1_000);
        let (held, points) = within(&run, MEASURED, FORMULA);
        assert!(held + 2 >= points, "{percent} %: {held} of {points}");
    }
}

#[test]
fn layers_multiply_exactly() {
    for attempts in 1..=4 {
        let run = measured("retry-layers", &[("attempts", attempts)], 2);
        for series in 0..2 {
            assert_eq!(within(&run, series, series), (5, 5), "{attempts} attempts");
        }
    }
}

/// Brooker 2015: jitter needs fewer calls than backoff without, and full jitter fewer than equal;
/// no backoff needs the most.
#[test]
fn jitter_saves_calls_and_time() {
    let at = |run: &Measurement, series| {
        let point = run.xs().iter().position(|x| *x == 100.0);
        let point = point.expect("a hundred clients are a point");
        run.sample(series, point).expect("every trial ends").mean
    };
    let calls = measured("retry-contention-calls", &[], 5);
    let [none, exponential, equal, full, decorrelated] = [0, 1, 2, 3, 4].map(|series| at(&calls, series));
    eprintln!("calls: {none} {exponential} {equal} {full} {decorrelated}");
    assert!(none > exponential && exponential > equal && equal > full);
    assert!(exponential > 1.5 * decorrelated);
    let time = measured("retry-contention-time", &[], 5);
    let [_, exponential, equal, full, _] = [0, 1, 2, 3, 4].map(|series| at(&time, series));
    eprintln!("time: {exponential} {equal} {full}");
    assert!(exponential > equal && exponential > full);
}

#[test]
fn full_jitter_overtakes_decorrelated_jitter_between_100_and_200_clients() {
    for (clients, full_is_faster) in [(100, false), (200, true)] {
        let run = measured("retry-contention-time", &[("clients", clients)], 20);
        let [full, decorrelated] = [3, 4].map(|series| run.sample(series, 0).expect("every trial ends").mean);
        eprintln!("{clients} clients: {full} and {decorrelated} ms");
        assert_eq!(full < decorrelated, full_is_faster, "{clients} clients");
    }
}

#[test]
fn thousandths_override_the_percentages() {
    let with = |settings: &[(&str, i64)]| {
        let specs = RetryLesson::PARAMS;
        let params = Params::defaults(specs).with_each(specs, settings);
        let retry = RetryLesson::protocol(&params.expect("they are allowed"));
        let BudgetRule::Percent { permille, window, .. } = retry.budget else {
            panic!("the budget is a share of the requests");
        };
        let retries = PercentBudget::new(permille, 0, window).retries_max(3_000);
        (retries, retry.breaker.map(|rule| rule.failure_permille))
    };
    let percent_budget = 2;
    let fine = [("budget", percent_budget), ("budget_permille", 1), ("breaker_permille", 505)];
    assert_eq!(with(&fine[..1]), (300, Some(500)));
    assert_eq!(with(&fine), (3, Some(505)));
}
