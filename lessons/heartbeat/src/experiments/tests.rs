//! Each experiment agrees with its formula, and disagrees with the common mistake.
//!
//! An experiment has measured *series* and formulas, which it calls *theories*. `mean` measures a series at one x, and
//! `predicted` evaluates a formula there. `testkit::gives` takes an experiment, its settings, `(series, trials)`, and
//! points as `(x, expected, tolerance)`.

use super::group::RANDOM;
use super::tail::{EXACT, LOGISTIC};
use super::*;
use kit::session::measurement::Measurement;

// Indexes into `EXPERIMENTS`.
const DETECT_TIME: usize = 0;
const FALSE_ALARM: usize = 1;
const PHI_PROMISE: usize = 2;
const APPROXIMATION: usize = 3;
const FIRST_DETECTION: usize = 4;
const FALSE_PROBE: usize = 5;

// The series that have no formula. Every other series has the same index as its formula.
const UNIFORM: usize = 2;
const SUBTRACTION: usize = 2;

// The common mistakes, each as an index into the formulas of its experiment.
const ONE_TIMEOUT: usize = 1;
const JUST_MULTIPLY: usize = 3;
const OFF_BY_LITTLE: usize = 1;
const WHOLE_ROUND: usize = 3;
const ONE_MESSAGE: usize = 1;

/// How many points of a line have the value of a formula within their 95 % interval.
fn points_on_curve(run: &Measurement, series: usize, theory: usize) -> usize {
    let points = 0..run.xs().len();
    let holds = |point: &usize| {
        let predicted = run.theory(series, *point)[theory].expect("it says something everywhere");
        let sample = run.sample(series, *point).expect("every trial ends");
        (sample.low..=sample.high).contains(&predicted)
    };
    points.filter(holds).count()
}

fn measured(experiment: &'static Experiment) -> Measurement {
    testkit::Trials::of(experiment, &[]).measured(400)
}

#[test]
fn a_crash_is_noticed_when_the_formula_says_and_not_a_timeout_later() {
    let run = measured(&EXPERIMENTS[DETECT_TIME]);
    assert!(points_on_curve(&run, MEASURED, MEASURED) >= 8);
    assert_eq!(points_on_curve(&run, MEASURED, ONE_TIMEOUT), 0);
}

#[test]
fn false_alarms_are_as_rare_as_the_formula_says() {
    let run = measured(&EXPERIMENTS[FALSE_ALARM]);
    assert!(points_on_curve(&run, CHOSEN_LOSS, CHOSEN_LOSS) >= 2);
    assert!(points_on_curve(&run, LOSS_20, LOSS_20) >= 2);
    assert!(points_on_curve(&run, LOSS_30, LOSS_30) >= 2);
    assert_eq!(points_on_curve(&run, LOSS_30, JUST_MULTIPLY), 1, "right for one heartbeat alone");
}

#[test]
fn phi_keeps_its_promise_for_normal_delays_alone() {
    assert_near(deviations(8.0) * 1e6, DETECTOR.quantile() as f64, 1.0);
    for (series, point) in
        [(NORMAL, 1.0), (NORMAL, 1.5), (NORMAL, 2.0), (EXPONENTIAL, 1.0), (EXPONENTIAL, 1.5), (EXPONENTIAL, 2.0)]
    {
        let (predicted, found) = (predicted(PHI_PROMISE, series, point), mean(PHI_PROMISE, &[], series, point, 100));
        // The deviation is estimated from two hundred intervals, which adds some alarms.
        let holds = found > predicted * 0.95 && found < predicted * 1.2;
        assert!(holds, "series {series}, point {point}: {found}, not {predicted}");
    }
    let exponential = mean(PHI_PROMISE, &[], EXPONENTIAL, 3.0, 100);
    assert!(exponential > 4.0 * 0.001, "{exponential}");
}

#[test]
fn a_run_of_failures_takes_as_long_as_in_the_books() {
    let check = |probability: f64, missed: f64, expect: f64| {
        let got = tries_until_streak(probability, missed);
        assert!((got - expect).abs() < 0.01 * expect, "{got}");
    };
    // Two heads in a row: six throws of a coin.
    check(0.5, 2.0, 6.0);
    check(0.1, 2.0, 110.0);
    check(0.1, 3.0, 1_110.0);
    check(0.3, 3.0, 51.48);
}

/// The mean of some trials at one point of an experiment.
fn mean(experiment: usize, given: &[(&str, i64)], series: usize, x: f64, trials: u32) -> f64 {
    let experiment = &EXPERIMENTS[experiment];
    let params = Params::defaults(experiment.params).with_each(experiment.params, given);
    let params = params.expect("the experiment has these settings");
    assert!((experiment.points)(&params).contains(&x));
    let trial = |seed: u32| (experiment.trial)(&params, series, x, seed.into());
    let values = (0..trials).map(|seed| trial(seed).unwrap_or(f64::INFINITY));
    values.sum::<f64>() / f64::from(trials)
}

/// The value of a formula with the default settings.
fn predicted(experiment: usize, theory: usize, x: f64) -> f64 {
    let experiment = &EXPERIMENTS[experiment];
    let value = (experiment.theory[theory].value)(&Params::defaults(experiment.params), x);
    value.expect("the formula is defined everywhere")
}

#[track_caller]
fn assert_near(found: f64, expect: f64, tolerance: f64) {
    assert!((found - expect).abs() <= tolerance, "{found}, not {expect}");
}

/// The mean time to notice a crash: 100 ms for each missing heartbeat, a delay of 12 ms, and half of the 25 ms between
/// two checks of the monitor.
fn mean_detection_ms(missed: f64) -> f64 {
    100.0 * missed + 24.5
}

#[test]
fn each_missing_heartbeat_adds_an_interval() {
    for missed in [1.0, 2.0, 3.0, 4.0, 5.0, 10.0] {
        assert_near(mean(DETECT_TIME, &[], MEASURED, missed, 400), mean_detection_ms(missed), 3.0);
    }
}

#[test]
fn a_timeout_plus_an_interval_bounds_every_detection() {
    let run = measured(&EXPERIMENTS[DETECT_TIME]);
    for (point, missed) in run.xs().iter().enumerate() {
        let sample = run.sample(MEASURED, point).expect("every trial ends");
        for extreme in [sample.min, sample.max] {
            // The tolerance is half an interval plus half of the time between two checks.
            assert_near(extreme, mean_detection_ms(*missed), 62.5);
        }
    }
}

#[test]
fn three_losses_in_a_row_take_over_a_thousand_heartbeats() {
    let known = [(3.0, 1_110.0, 0.08 * 1_110.0)];
    testkit::gives(&EXPERIMENTS[FALSE_ALARM], &[], (CHOSEN_LOSS, 800), &known);
}

#[test]
fn halving_the_loss_makes_false_alarms_almost_four_times_rarer() {
    let alarms = &EXPERIMENTS[FALSE_ALARM];
    for (loss, expect) in [(10, 110.0), (5, 420.0)] {
        let known = [(2.0, expect, 0.08 * expect)];
        testkit::gives(alarms, &[("loss", loss)], (CHOSEN_LOSS, alarms.trials), &known);
    }
}

#[test]
fn the_time_until_a_false_alarm_is_unbiased() {
    testkit::gives(&EXPERIMENTS[FALSE_ALARM], &[], (CHOSEN_LOSS, 10_000), &[(2.0, 110.0, 2.5)]);
}

#[test]
fn high_thresholds_depend_on_the_tail_of_the_delays() {
    let share = |series, threshold| mean(PHI_PROMISE, &[("threshold", 8), ("uniform", 1)], series, threshold, 200);
    assert_near(share(EXPONENTIAL, 4.0), 0.0031, 0.0004);
    assert_near(predicted(PHI_PROMISE, EXPONENTIAL, 8.0), 1.79e-4, 1e-6);
    // An independent computation with an estimated deviation gives 0.0072 and 2.59e-4.
    assert_near(share(EXPONENTIAL, 3.0), 0.0072, 0.0007);
    assert_near(mean(PHI_PROMISE, &[("threshold", 8)], EXPONENTIAL, 8.0, 2_000), 2.59e-4, 0.4e-4);
    assert_near(share(NORMAL, 3.0), 0.0011, 0.0003);
    assert_near(predicted(PHI_PROMISE, NORMAL, 8.0), 1e-8, 1e-12);
    assert!(share(UNIFORM, 2.0) > 0.0);
    assert_eq!(share(UNIFORM, 3.0), 0.0);
}

/// The expected values come from numerical integration over 40,000 random windows.
#[test]
fn weighted_alarms_reach_rates_that_counting_cannot() {
    let weighted = (0..100).map(|seed| rare::share(2.0, seed)).sum::<f64>() / 100.0;
    assert_near(weighted, 0.01066, 0.0005);
    assert_near(weighted, mean(PHI_PROMISE, &[], NORMAL, 2.0, 100), 0.001);
    assert_near(mean(PHI_PROMISE, &[], NORMAL, 4.0, 200), 1.155e-4, 0.12e-4);
    assert_near(mean(PHI_PROMISE, &[("threshold", 8)], NORMAL, 8.0, 1_000), 1.235e-8, 0.2e-8);
}

#[test]
fn approximation_and_subtraction_fail_in_the_tail() {
    for (y, exact, logistic) in [(3.0, 2.8697, 2.9095), (5.0, 6.5426, 7.2999), (8.3, 16.2835, 23.282)] {
        assert_near(predicted(APPROXIMATION, EXACT, y), exact, 0.001);
        assert_near(mean(APPROXIMATION, &[], EXACT, y, 1), exact, 0.001);
        assert_near(mean(APPROXIMATION, &[], LOGISTIC, y, 1), logistic, 0.001);
    }
    assert_near(predicted(APPROXIMATION, OFF_BY_LITTLE, 9.0), 3.854, 0.001);
    assert_near(mean(APPROXIMATION, &[], SUBTRACTION, 5.0, 1), 6.5426, 0.001);
    assert_eq!(mean(APPROXIMATION, &[], SUBTRACTION, 8.3, 1), f64::INFINITY);
}

#[test]
fn the_first_detection_hardly_depends_on_the_size_of_the_group() {
    for (members, periods) in [(5.0, [1.4629, 1.3828, 0.8926]), (20.0, [1.5576, 1.5322, 0.9779])] {
        for (series, expect) in periods.into_iter().enumerate() {
            assert_near(predicted(FIRST_DETECTION, series, members), expect, 0.0001);
            assert_near(mean(FIRST_DETECTION, &[], series, members, 4_000), expect, 0.03);
            assert!(predicted(FIRST_DETECTION, WHOLE_ROUND, members) > 2.0 * expect);
        }
    }
    assert_near(predicted(FIRST_DETECTION, RANDOM, 100.0), 1.5773, 0.0001);
    assert_near(mean(FIRST_DETECTION, &[("members", 100)], RANDOM, 100.0, 4_000), 1.5773, 0.03);
}

#[test]
fn a_detour_needs_four_messages() {
    for (helpers, expect, trials) in [(0.0, 0.19, 20), (1.0, 0.0653, 40), (3.0, 0.00773, 200)] {
        assert_near(predicted(FALSE_PROBE, MEASURED, helpers), expect, 0.001 * expect);
        assert_near(mean(FALSE_PROBE, &[], MEASURED, helpers, trials), expect, 0.1 * expect);
        assert!(predicted(FALSE_PROBE, ONE_MESSAGE, helpers) < 0.6 * expect);
    }
    for (helpers, expect, trials) in [(0.0, 0.0975, 30), (1.0, 0.0181, 100), (3.0, 0.00062, 2_000)] {
        assert_near(mean(FALSE_PROBE, &[("loss", 5)], MEASURED, helpers, trials), expect, 0.1 * expect);
    }
}

#[test]
fn longer_runs_of_losses_are_measured_where_trials_stay_short() {
    let settings = [("loss", 30), ("missed", 5)];
    let known = [(3.0, 51.48), (4.0, 174.9), (5.0, 586.5)].map(|(missed, beats)| (missed, beats, 0.08 * beats));
    testkit::gives(&EXPERIMENTS[FALSE_ALARM], &settings, (CHOSEN_LOSS, 400), &known);
    for (loss, points) in [(5, 3), (10, 4), (20, 5)] {
        let params = Params::defaults(&ALARM_PARAMS).with_each(&ALARM_PARAMS, &[("loss", loss), ("missed", 5)]);
        assert_eq!((EXPERIMENTS[FALSE_ALARM].points)(&params.expect("in range")).len(), points);
    }
}
