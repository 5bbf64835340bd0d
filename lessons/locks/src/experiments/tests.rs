//! Formulas and measurements agree with independently computed numbers, and the mistakes do not.

use super::*;

/// Checks the trials of `netsplit measure` to three standard errors. The mistaken curve must miss at least one point.
fn check(experiment: &Experiment, settings: &[(&str, i64)], expect: &[(f64, f64)]) {
    let trials = testkit::Trials::of(experiment, settings);
    let mut is_refuted = false;
    for &(x, chance) in expect {
        let [right, wrong] = [0, 1].map(|curve| (experiment.theory[curve].value)(&trials.params, x));
        assert!((right.unwrap() - chance).abs() < 1e-4, "{x}: {right:?}");
        let share = trials.values(MEASURED, x, 1_000).iter().sum::<f64>() / 1_000.0;
        let tolerance = 3.0 * libm::sqrt(chance * (1.0 - chance) / 1_000.0);
        assert!((share - chance).abs() <= tolerance, "{x}: {share}");
        is_refuted |= wrong.is_some_and(|wrong| (share - wrong).abs() > tolerance);
    }
    assert!(is_refuted);
}

#[test]
fn a_pause_shorter_than_the_lease_can_cost_it() {
    check(&PAUSE, &[], &[(0.1, 0.00037), (0.2, 0.01736), (0.25, 0.03838), (0.5, 0.19239), (1.0, 0.43661), (2.0, 0.66)]);
}

#[test]
fn a_lock_delay_only_makes_late_writes_rarer() {
    check(&DELAY, &[], &[(0.0, 0.19239), (5.0, 0.07078), (15.0, 0.00958), (30.0, 0.00048)]);
}

#[test]
fn an_odd_number_of_servers_guarantees_no_winner() {
    check(&NOBODY, &[], &[(2.0, 0.0), (3.0, 0.3704), (4.0, 0.5859), (5.0, 0.7104), (6.0, 0.787)]);
    check(&NOBODY, &[("servers", 3)], &[(3.0, 0.2222)]);
}

#[test]
fn the_overlap_begins_just_above_the_allowance() {
    let params = Params::defaults(&DRIFT_PARAMS);
    for (percent, expect) in [(1.21, -0.45), (1.2146, 0.0), (1.22, 0.53), (2.0, 76.08), (5.0, 356.19)] {
        let misses = |found: Option<f64>| (found.unwrap() - expect).abs() > 0.01;
        assert!(!misses((DRIFT.trial)(&params, MEASURED, percent, 1)), "{percent}");
        assert_eq!(DRIFT_THEORY.each_ref().map(|curve| misses((curve.value)(&params, percent))), [false, true]);
    }
}

#[test]
fn message_delay_raises_the_drift_limit() {
    let known = [(20.0, 12_146.0, 0.0), (90.0, 19_368.0, 1.0)];
    testkit::gives(&LIMIT, &[], (MEASURED, 1), &known);
}

#[test]
fn the_herd_grows_with_the_square_of_the_queue() {
    let params = Params::defaults(&[]);
    for (workers, expect) in [(5.0, [4.0, 10.0]), (10.0, [9.0, 45.0]), (20.0, [19.0, 190.0])] {
        for (series, events) in expect.into_iter().enumerate() {
            assert_eq!((HERD.trial)(&params, series, workers, 1), Some(events));
            assert_eq!((HERD_THEORY[series].value)(&params, workers), Some(events));
        }
    }
}
