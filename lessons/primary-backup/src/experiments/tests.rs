//! The measured losses, latencies and fail-over times match the right formulas, and not the deliberately wrong
//! ones.

use super::*;
use kit::session::measurement::Measurement;
use testkit::measures;

// Indexes of formulas. The experiment on latency has one for each series, and then its wrong one.
const RIGHT_FORMULA: usize = 0;
const WRONG_FORMULA: usize = 1;
const WRONG_LATENCY_FORMULA: usize = 3;

fn measured(experiment: &'static Experiment) -> Measurement {
    testkit::Trials::of(experiment, &[]).measured(400)
}

/// At how many of the first `points` a formula lies within the trials' confidence interval, or within 3 % of their
/// mean.
fn matching_points(run: &Measurement, points: usize, series: usize, theory: usize) -> usize {
    let holds = |point: &usize| {
        let predicted = run.theory(series, *point)[theory].expect("it says something everywhere");
        let sample = run.sample(series, *point).expect("every trial ends");
        (sample.low..=sample.high).contains(&predicted) || (predicted - sample.mean).abs() < 0.03 * predicted
    };
    (0..points).filter(holds).count()
}

#[test]
fn half_an_interval_of_writes_is_lost_and_not_a_whole_one() {
    let run = measured(&EXPERIMENTS[0]);
    assert!(matching_points(&run, 4, MEASURED, RIGHT_FORMULA) >= 3);
    assert_eq!(matching_points(&run, 4, MEASURED, WRONG_FORMULA), 0);
    let run = measured(&EXPERIMENTS[1]);
    assert!(matching_points(&run, 4, MEASURED, RIGHT_FORMULA) >= 3);
}

#[test]
fn a_chain_is_quicker_with_up_to_two_backups() {
    let run = measured(&EXPERIMENTS[2]);
    for series in [WITH_BACKUPS, CHAIN, WITHOUT_WAITING] {
        assert_eq!(matching_points(&run, 4, series, series), 4, "series {series}");
    }
    assert_eq!(matching_points(&run, 4, WITH_BACKUPS, WRONG_LATENCY_FORMULA), 1, "right for one backup alone");
    let mean = |series, point| run.sample(series, point).expect("every trial ends").mean;
    let is_quicker = [0, 1, 2, 3].map(|point| mean(CHAIN, point) < mean(WITH_BACKUPS, point));
    assert_eq!(is_quicker, [true, true, false, false]);
}

#[test]
fn the_backup_serves_when_the_formula_says() {
    let run = measured(&EXPERIMENTS[3]);
    assert_eq!(matching_points(&run, 4, MEASURED, RIGHT_FORMULA), 4);
    assert_eq!(matching_points(&run, 2, MEASURED, WRONG_FORMULA), 0);
}

#[test]
fn the_longest_round_trip_has_its_known_mean() {
    for (backups, expect) in [(1.0, 20.0), (2.0, 22.33), (3.0, 23.5)] {
        let found = longest_round_trip(backups);
        assert!((found - expect).abs() < 0.01, "{backups}: {found}");
    }
}

#[test]
fn experiments_give_the_known_values() {
    let [lost, spared, latency, failover] = &EXPERIMENTS;
    measures(lost, &[], MEASURED, &[(50.0, 0.5), (100.0, 1.0), (200.0, 2.0)]);
    measures(spared, &[], MEASURED, &[(50.0, 0.632), (100.0, 0.432), (200.0, 0.245)]);
    measures(latency, &[], WITH_BACKUPS, &[(1.0, 40.0), (2.0, 42.33), (3.0, 43.5)]);
    measures(latency, &[], CHAIN, &[(1.0, 30.0), (2.0, 40.0), (3.0, 50.0)]);
    measures(latency, &[], WITHOUT_WAITING, &[(1.0, 20.0)]);
    measures(failover, &[], MEASURED, &[(2.0, 170.0), (3.0, 270.0)]);
}

#[test]
fn every_failover_ends_within_half_an_interval_of_the_mean() {
    for (missing, bounds) in [(2.0, 120.0..=220.0), (3.0, 220.0..=320.0)] {
        for seed in 0..100 {
            let took = failover(&Params::defaults(&PING), missing, seed).expect("the trial ends");
            assert!(bounds.contains(&took), "seed {seed}: {took}");
        }
    }
}
