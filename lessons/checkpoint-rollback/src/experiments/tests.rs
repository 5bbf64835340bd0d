//! Measurements and formulas agree with independently computed numbers.
//!
//! Each experiment has a correct formula for some of its series, and one wrong formula that shows a misconception.

use super::*;
use kit::session::experiment::Sample;

/// Checks a series at known points `(x, y)`. The measured mean must be within three standard errors of y, and the
/// formula must give y. The misconception's curve must miss the last point, whose sample is returned.
#[track_caller]
fn check(id: &str, settings: &[(&str, i64)], series: usize, points: &[(f64, f64)]) -> Sample {
    let trials = testkit::Trials::named(&EXPERIMENTS, id, settings);
    let formula = |about, x| trials.formulas(about, x).next()?;
    // A 95 % interval reaches 1.96 standard errors to each side.
    let is_near =
        |sample: &Sample, value: f64| (sample.mean - value).abs() <= (sample.high - sample.low) / 2.0 / 1.96 * 3.0;
    let mut last = None;
    for &(x, expect) in points {
        let sample = trials.sample(series, x);
        assert!(is_near(&sample, expect), "{id} at {x}: {sample:?}");
        assert!(formula(Some(series), x).is_none_or(|value| (value - expect).abs() < 1e-3), "{id} at {x}");
        last = Some((x, sample));
    }
    let (x, sample) = last.unwrap();
    let misconception = formula(None, x).unwrap();
    assert!(!is_near(&sample, misconception), "{id}: the mistake fits");
    sample
}

#[test]
fn traffic_lengthens_a_rollback_unless_checkpoints_are_forced() {
    check("ck-domino", &[], STEPS_INDEPENDENT, &[(0.5, 0.632), (1.0, 1.655), (3.0, 8.058)]);
    check("ck-to-the-start", &[], MEASURED, &[(0.5, 0.0), (1.0, 0.0057), (3.0, 0.550)]);
    assert_eq!(check("ck-domino", &[], STEPS_BY_INDEX, &[(0.5, 0.387), (1.0, 0.625), (3.0, 0.947)]).max, 1.0);
    check("ck-domino", &[], FORCED_CHECKPOINTS, &[(1.0, 4.6)]);
}

#[test]
fn channels_into_the_initiator_hold_a_round_trip_of_payments() {
    check("ck-in-transit", &[("nodes", 2)], ALL_CHANNELS, &[(100.0, 2.0)]);
    check("ck-in-transit", &[], ALL_CHANNELS, &[(100.0, 6.0)]);
    check("ck-in-transit", &[], INTO_INITIATOR, &[(100.0, 4.0)]);
    check("ck-in-transit", &[("nodes", 5)], ALL_CHANNELS, &[(200.0, 40.0)]);
    check("ck-in-transit", &[("nodes", 5)], INTO_INITIATOR, &[(200.0, 16.0)]);
}

#[test]
fn short_and_long_intervals_both_waste_time() {
    check(
        "ck-interval",
        &[],
        MEASURED,
        &[
            (40.0, 1.5197),
            (20.0, 1.2991),
            (10.954, 1.2478),
            (10.298, 1.2474),
            (10.0, 1.2475),
            (5.0, 1.3041),
            (2.0, 1.5894),
        ],
    );
    check(
        "ck-interval",
        &[("uptime_s", 20)],
        MEASURED,
        &[
            (40.0, 3.7223),
            (20.0, 2.0434),
            (10.0, 1.6132),
            (6.325, 1.5385),
            (5.676, 1.5359),
            (5.0, 1.5394),
            (2.0, 1.7802),
        ],
    );
}

/// Young's approximation of the best interval is √(2 · cost · uptime). `given` is the cost of a checkpoint, the time
/// to restart and the mean uptime. The last case is the example of Daly 2006, in minutes.
#[test]
fn the_best_interval_is_a_little_shorter_than_youngs() {
    for (given, best, young) in
        [([1.0, 2.0, 60.0], 10.298, 10.954), ([1.0, 2.0, 20.0], 5.676, 6.325), ([5.0, 10.0, 1_440.0], 116.69, 120.0)]
    {
        for other in [best - 0.01, best + 0.01, young] {
            assert!(slowdown(best, given) < slowdown(other, given), "{other}");
        }
    }
}

#[test]
fn a_crash_falls_in_the_middle_of_an_interval_on_average() {
    check("ck-redo", &[("duration_ms", 0)], MEASURED, &[(2.0, 50.0)]);
    check("ck-redo", &[], MEASURED, &[(0.5, 17.5), (2.0, 55.0), (10.0, 255.0)]);
    check("ck-lost", &[], EARLY_ANSWER, &[(10.0, 0.1), (200.0, 2.0), (1_000.0, 10.0)]);
    check("ck-lost", &[], SAFE_ANSWER, &[(200.0, 0.0)]);
    check("ck-wait", &[], MEASURED, &[(10.0, 5.0), (1_000.0, 500.0)]);
}
