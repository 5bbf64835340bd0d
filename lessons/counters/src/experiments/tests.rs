//! Formulas and measurements against independently computed numbers.

use super::{DEDUPLICATED, EXPERIMENTS, G_COUNTER, LAST_WRITER_WINS, PULL, PUSH, RESENT, SENT_ONCE};
use kit::Setting;

// The indexes of the experiments.
const LOSSES: usize = 0;
const GOSSIP: usize = 1;
const DELIVERY: usize = 2;

// The series that the experiments do not name.
const PUSH_PULL: usize = 2;
const PULLS_FIRST: usize = 3;
const STATES: usize = 3;

/// The formula of a series gives `expect`, and the measurement is within its 95 % interval or 3 % of that number.
/// Returns whether the measurement also refutes every wrong formula.
#[track_caller]
fn check(experiment: usize, settings: &[Setting], series: usize, x: f64, expect: f64) -> bool {
    let trials = testkit::Trials::of(&EXPERIMENTS[experiment], settings);
    let sample = trials.sample(series, x);
    let fits = |predicted: f64| {
        (sample.low..=sample.high).contains(&predicted) || (sample.value - predicted).abs() <= 0.03 * predicted
    };
    assert!(fits(expect), "at {x}: {sample:?}");
    let formulas = |about| trials.formulas(about, x).flatten();
    for predicted in formulas(Some(series)) {
        assert!((predicted - expect).abs() <= 0.005 * expect, "at {x}: {predicted}");
    }
    !formulas(None).any(fits)
}

#[test]
fn last_writer_wins_loses_additions_and_the_g_counter_loses_none() {
    for (nodes, load, expect) in [(2, 0.5, 0.107), (2, 1.0, 0.184), (2, 5.0, 0.401), (8, 2.0, 0.497)] {
        assert!(check(LOSSES, &[("nodes", nodes)], LAST_WRITER_WINS, load, expect));
    }
    check(LOSSES, &[], G_COUNTER, 2.0, 0.0);
}

#[test]
fn gossip_takes_as_many_rounds_as_the_markov_chain() {
    for (n, push, pull) in [(4.0, 3.19, 2.76), (8.0, 5.38, 4.53), (32.0, 9.33, 7.61)] {
        let refutes = [check(GOSSIP, &[], PUSH, n, push), check(GOSSIP, &[], PULL, n, pull)];
        assert!(refutes == [true; 2] || n == 4.0, "n − 1 is close only for four replicas");
    }
}

#[test]
fn answers_to_pulls_forward_the_pushes_of_the_same_round() {
    for (n, rounds) in [(4.0, 1.56), (8.0, 2.60), (32.0, 4.41)] {
        check(GOSSIP, &[], PUSH_PULL, n, rounds);
    }
}

#[test]
fn answers_from_the_start_of_the_round_are_slower() {
    for (n, rounds) in [(4.0, 2.0), (8.0, 3.1), (32.0, 5.1)] {
        check(GOSSIP, &[], PULLS_FIRST, n, rounds);
    }
}

#[test]
fn only_deduplication_or_states_count_exactly_once() {
    for (loss, once, resent) in [(0.1, 0.9, 1.111), (0.3, 0.7, 1.429), (0.5, 0.5, 2.0)] {
        assert!(check(DELIVERY, &[], SENT_ONCE, loss, once));
        assert!(check(DELIVERY, &[], RESENT, loss, resent));
        check(DELIVERY, &[], DEDUPLICATED, loss, 1.0);
        check(DELIVERY, &[], STATES, loss, 1.0);
    }
    check(DELIVERY, &[("duplication", 10)], SENT_ONCE, 0.1, 0.99);
}
