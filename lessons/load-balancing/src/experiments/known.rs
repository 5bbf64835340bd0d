//! The experiments reproduce independently computed values.

use super::{
    BLACK_HOLE, DETECT, HARMONIC, LEAST, MAX_LOAD, NO_PANIC, PANIC, PANIC_CRASHED, PANIC_WORKING, PROBES_ONLY, RANDOM,
    ROUND_ROBIN, STALE, TWO_CHOICES, TWO_OF_100, WAITING, WITH_LEAST, WITH_PASSIVE_CHECK, formulas,
};
use kit::session::Params;
use kit::session::experiment::Experiment;
use testkit::gives;

/// Checks a series with its usual number of trials, within a relative tolerance.
fn assert_series(experiment: &Experiment, series: usize, tolerance: f64, xs: &[f64], ys: &[f64]) {
    let known: Vec<_> = xs.iter().zip(ys).map(|(x, y)| (*x, *y, y * tolerance)).collect();
    gives(experiment, &[], (series, experiment.trials), &known);
}

#[test]
fn a_second_choice_flattens_the_largest_load() {
    assert_series(&MAX_LOAD, RANDOM, 0.03, &[8.0, 10.0, 1e3, 4_096.0, 1e4], &[2.6, 2.75, 5.51, 6.25, 6.67]);
    assert_series(&MAX_LOAD, TWO_CHOICES, 0.03, &[8.0, 256.0, 1e3, 1e4], &[1.96, 2.9, 3.01, 3.06]);
    assert!((formulas::max_of_one(8) - 2.597).abs() < 0.001);
    assert!((formulas::max_of_one(1_000) - 5.514).abs() < 0.001);
}

#[test]
fn the_formulas_of_the_largest_load_have_known_values() {
    let shares = formulas::shares_of_two();
    for (i, share, tolerance) in [(1, 0.7616, 2e-4), (2, 0.2295, 3e-4), (3, 0.0089, 1e-4), (4, 6e-6, 5e-7)] {
        assert!((shares[i] - share).abs() < tolerance, "{shares:?}");
    }
    let params = Params::defaults(MAX_LOAD.params);
    let (growth_of_one, growth_of_two) = (2, 3);
    for (curve, n, growth) in
        [(growth_of_one, 1e3, 3.57), (growth_of_one, 1e4, 4.15), (growth_of_two, 1e3, 2.79), (growth_of_two, 1e4, 3.2)]
    {
        let value = (MAX_LOAD.theory[curve].value)(&params, n).unwrap();
        assert!((value - growth).abs() < 0.005, "{value}");
    }
}

#[test]
fn response_times_match_queueing_theory() {
    assert_series(&WAITING, RANDOM, 0.03, &[0.5, 0.8, 0.9], &[2.0, 5.0, 10.0]);
    assert_series(&WAITING, TWO_OF_100, 0.03, &[0.5, 0.7, 0.8, 0.9], &[1.266, 1.615, 1.947, 2.614]);
    // Round robin makes each server an E10/M/1 queue, whose exact response time is 5.65.
    for (series, time) in [(TWO_CHOICES, 3.01), (LEAST, 1.91), (ROUND_ROBIN, 5.65)] {
        assert_series(&WAITING, series, 0.03, &[0.9], &[time]);
    }
}

#[test]
fn quick_errors_attract_requests() {
    let share = |nodes, series, load, share| {
        gives(&BLACK_HOLE, &[("nodes", nodes)], (series, BLACK_HOLE.trials), &[(load, share, 0.015)])
    };
    for (load, of_six, of_eight) in [
        (0.1, 0.185, 0.139),
        (0.3, 0.235, 0.178),
        (0.5, 0.3, 0.235),
        (0.6, 0.335, 0.269),
        (0.7, 0.369, 0.304),
        (0.9, 0.433, 0.373),
    ] {
        share(6, LEAST, load, of_six);
        share(8, LEAST, load, of_eight);
    }
    for (series, expected) in [(RANDOM, 0.167), (TWO_CHOICES, 0.25), (ROUND_ROBIN, 0.167)] {
        share(6, series, 0.6, expected);
    }
}

#[test]
fn old_reports_turn_the_best_policy_into_the_worst() {
    let periods = [0.0, 1.0, 5.0, 10.0, 20.0, 50.0];
    assert_series(&STALE, RANDOM, 0.1, &periods, &[10.0; 6]);
    assert_series(&STALE, TWO_CHOICES, 0.1, &periods, &[2.99, 3.36, 4.37, 5.77, 7.88, 14.2]);
    assert_series(&STALE, LEAST, 0.1, &periods, &[1.93, 4.17, 13.7, 25.9, 49.4, 129.0]);
}

#[test]
fn a_crash_costs_several_intervals() {
    let intervals = [0.5, 1.0, 2.0, 5.0, 10.0];
    assert_series(&DETECT, PROBES_ONLY, 0.1, &intervals, &[10.0, 15.0, 25.0, 55.0, 105.0]);
    assert_series(&DETECT, WITH_PASSIVE_CHECK, 0.1, &intervals, &[10.0, 15.0, 16.0, 20.0, 26.0]);
    assert_series(&DETECT, WITH_LEAST, 0.1, &[2.0], &[4.5]);
}

#[test]
fn panic_mode_helps_only_if_the_checks_are_wrong() {
    assert_series(&PANIC, NO_PANIC, 0.03, &[0.1, 0.3, 0.5, 0.7, 0.9], &[0.994, 0.963, 0.807, 0.5, 0.167]);
    assert_series(&PANIC, PANIC_WORKING, 0.03, &[0.7], &[0.998]);
    assert_series(&PANIC, PANIC_CRASHED, 0.03, &[0.7, 0.9], &[0.3, 0.1]);
}

#[test]
fn the_harmonic_formula_is_not_a_response_time() {
    assert_series(&HARMONIC, RANDOM, 0.03, &[6.0, 20.0], &[153.8, 151.1]);
    let params = Params::defaults(HARMONIC.params);
    assert_eq!((HARMONIC.theory[1].value)(&params, 6.0), Some(25.0));
}
