//! The monitoring experiments reproduce independently computed values. `gives` takes an experiment, its settings,
//! `(series, trials)`, and points as `(x, expected, tolerance)`.

use super::noise::{IN_A_ROW, OF_TWENTY, STRIKES, TREND};
use super::tests::{BURN_BEGIN, BURN_END, DISK_LEAD};
use super::{BY_LIMIT, EXPERIMENTS, MEASURED, lag};
use kit::session::Params;
use testkit::gives;

/// The percentage of failures, and the seconds until the alert fires, without the monitor's lag.
#[rustfmt::skip]
const FIRES: [(f64, f64); 6] = [(100.0, 1.73), (50.0, 3.46), (25.0, 6.91), (20.0, 8.64), (15.0, 11.52), (10.0, 43.2)];
/// The percentage of failures, and the seconds until the alert clears: with the long window alone, and with both
/// windows.
const CLEARS: [[(f64, f64); 3]; 2] =
    [[(50.0, 8.54), (25.0, 5.09), (20.0, 3.36)], [(50.0, 0.71), (25.0, 0.42), (20.0, 0.28)]];

#[test]
fn burn_alerts_fire_and_clear_on_time() {
    let late = |(percent, seconds): (f64, f64)| (percent, seconds + lag(), 0.3);
    gives(&EXPERIMENTS[BURN_BEGIN], &[("fine", 1)], (MEASURED, 10), &FIRES.map(late));
    for (series, clears) in CLEARS.into_iter().enumerate() {
        gives(&EXPERIMENTS[BURN_END], &[], (series, 40), &clears.map(late));
    }
}

#[test]
fn an_alert_that_never_fires_has_no_curve_for_its_end() {
    let params = Params::defaults(EXPERIMENTS[BURN_END].params);
    for theory in &EXPERIMENTS[BURN_END].theory[..2] {
        assert_eq!((theory.value)(&params, 14.0), None);
        assert!((theory.value)(&params, 15.0).is_some());
    }
}

#[test]
fn an_eager_monitor_is_a_round_faster() {
    let eager = [("fine", 1), ("eager", 1)];
    let fires = FIRES.map(|(percent, seconds)| (percent, seconds + 0.13, 0.3));
    gives(&EXPERIMENTS[BURN_BEGIN], &eager, (MEASURED, 10), &fires);
    for (series, clears) in CLEARS.into_iter().enumerate() {
        let within_a_round = clears.map(|(percent, seconds)| (percent, seconds + 0.125, 0.125));
        gives(&EXPERIMENTS[BURN_END], &eager, (series, 40), &within_a_round);
    }
}

#[test]
fn a_fixed_limit_leaves_less_time_on_a_faster_disk() {
    let leads = [(0.5, 20.0), (1.0, 10.0), (2.0, 5.0), (5.0, 2.0)];
    gives(&EXPERIMENTS[DISK_LEAD], &[("fine", 1)], (BY_LIMIT, 3), &leads.map(|(rate, lead)| (rate, lead - lag(), 0.3)));
}

#[test]
fn three_failures_in_a_row_take_many_probes() {
    let near = |(percent, probes): (f64, f64)| (percent, probes, probes * 0.08);
    gives(
        &STRIKES,
        &[],
        (IN_A_ROW, 1_000),
        &[(100.0, 3.0), (50.0, 14.0), (20.0, 155.0), (10.0, 1_110.0), (5.0, 8_420.0)].map(near),
    );
    gives(
        &STRIKES,
        &[],
        (OF_TWENTY, 1_000),
        &[(100.0, 3.0), (50.0, 6.0), (20.0, 15.6), (10.0, 39.9), (5.0, 138.9)].map(near),
    );
}

#[test]
fn a_line_through_few_samples_raises_false_alarms() {
    gives(
        &TREND,
        &[],
        (MEASURED, 4_000),
        &[(2.0, 0.465, 0.02), (5.0, 0.3475, 0.02), (10.0, 0.1326, 0.02), (20.0, 0.001, 0.02)],
    );
}

#[test]
fn the_guard_and_the_wait_shorten_the_lead() {
    let settings = [("fine", 1), ("ahead_ms", 30_000), ("for_ms", 1_000), ("guard", 1)];
    let by_trend = [(0.5, 30.0), (1.0, 30.0), (2.0, 20.0), (5.0, 8.0)];
    let by_limit = [(0.5, 20.0), (1.0, 10.0), (2.0, 5.0), (5.0, 2.0)];
    for (series, leads) in [by_trend, by_limit].into_iter().enumerate() {
        let known = leads.map(|(rate, lead)| (rate, lead - 1.3, 0.3));
        gives(&EXPERIMENTS[DISK_LEAD], &settings, (series, 3), &known);
    }
}

#[test]
fn the_fast_alert_fires_on_time_in_real_units() {
    let fires = [(100.0, 51.84), (50.0, 103.68), (5.0, 1_036.8)];
    let known = fires.map(|(percent, seconds)| (percent, seconds + lag(), 0.05));
    let burn = &EXPERIMENTS[BURN_BEGIN];
    gives(burn, &[("real", 1)], (MEASURED, burn.trials), &known);
}
