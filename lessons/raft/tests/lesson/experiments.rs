//! What the Raft lesson measures, against its formulas and against the paper.

use crate::measured;
use kit::session::experiment::Sample;
use kit::session::span;
use testkit::within;

#[test]
fn split_votes_are_as_frequent_as_the_formula_says() {
    for latency_ms in [4, 10, 33] {
        let run = measured("raft-split-vote", &[("latency_ms", latency_ms)], 1_000);
        for series in 0..3 {
            // Three of the ten 95 % intervals may miss the formula. By chance, four miss in only 0.1 % of runs.
            let (matching, points) = within(&run, series, series);
            assert!(matching + 3 >= points, "{latency_ms} ms, line {series}: {matching} of {points}");
        }
        // The common mistake fits no line, not even that of five servers, which it is about.
        let mistaken_theory = 3;
        for series in 0..3 {
            let (matching, points) = within(&run, series, mistaken_theory);
            assert!(matching + 3 < points, "{latency_ms} ms, line {series}: the mistake passes");
        }
    }
}

fn election_time(low_ms: i64, high_ms: i64, more: &[(&str, i64)], trials: u32) -> Sample {
    let params = [&[("timeout_ms", span(low_ms, high_ms))], more].concat();
    let run = measured("raft-election-time", &params, trials);
    run.sample(0, 0).expect("every trial ends")
}

#[test]
fn a_little_randomness_is_what_elections_need() {
    // Section 9.3 of the Raft paper: without it, more than 10 s.
    let none = election_time(150, 150, &[], 20);
    assert!(none.min >= 60_000.0, "equal timers never part: {none:?}");
    let five = election_time(150, 155, &[], 1_000);
    let fifty = election_time(150, 200, &[], 1_000);
    assert!(five.p50 < 500.0 && fifty.p50 < five.p50, "{five:?} {fifty:?}");
    assert!(fifty.p99 < five.p99, "{five:?} {fifty:?}");
}

#[test]
fn nobody_notices_before_the_timeout_and_votes_take_a_round_trip() {
    // The heartbeat is heard at once, the crash comes less than 75 ms after it, and votes take 20 ms more.
    let params = [("disk_ms", 0), ("broadcast_ms", 20), ("spread_percent", 0), ("ineligible", 0)];
    let sample = election_time(150, 300, &params, 1_000);
    assert!(sample.min > 75.0 + 20.0, "{sample:?}");
    assert!(sample.min < 75.0 + 20.0 + 10.0, "{sample:?}");
}

#[test]
fn servers_that_cannot_win_make_it_longer() {
    let measure = |ineligible| election_time(150, 300, &[("ineligible", ineligible)], 1_000).mean;
    assert!(measure(0) < measure(1) && measure(1) < measure(2), "{} {} {}", measure(0), measure(1), measure(2));
}

#[test]
fn the_numbers_in_the_prose_are_those_that_come_out() {
    let rounded = |value: f64| value.round() as i64;
    let measure = |low_ms, high_ms| election_time(low_ms, high_ms, &[], 1_000);
    assert_eq!(rounded(measure(150, 155).p50), 262);
    assert_eq!(rounded(measure(150, 200).max), 489);
    let short = measure(12, 24);
    assert_eq!((rounded(short.mean), rounded(short.max)), (31, 99));
    let travelling = [("disk_ms", 0), ("broadcast_ms", 15)];
    let travelling = election_time(150, 155, &travelling, 1_000);
    assert_eq!(rounded(travelling.p50), 876);
}

/// Compares a median, a maximum and a mean with section 9.3 of the paper, within 10 to 15 %.
#[test]
fn the_papers_conditions_give_the_papers_numbers() {
    let measure = |low_ms, high_ms| election_time(low_ms, high_ms, &[], 1_000);
    let near = |value: f64, paper: f64, share: f64| (value / paper - 1.0).abs() < share;
    let (five, fifty, short) = (measure(150, 155), measure(150, 200), measure(12, 24));
    assert!(near(five.p50, 287.0, 0.1), "{five:?}");
    assert!(near(fifty.max, 513.0, 0.1), "{fifty:?}");
    assert!(near(short.mean, 35.0, 0.15), "{short:?}");
}
