//! What the voting lesson measures, against its formulas.

use crate::measured;
use testkit::within;

/// How many of a line's 21 confidence intervals (95 %) may miss the formula. More miss by chance in 0.3 % of all cases.
const MISSES_MAX: usize = 4;

// Two series of "voting-nmr", and its formula for the mistake that one right module is enough.
const ONE_MODULE: usize = 0;
const THREE_MODULES: usize = 1;
const ONE_IS_ENOUGH: usize = 4;

/// Checks each of the first `lines` series against the formula with the same index.
fn assert_matches_theory(id: &str, params: &[(&str, i64)], lines: usize) {
    let run = measured(id, params, 1_000);
    for line in 0..lines {
        let (matching, points) = within(&run, line, line);
        assert!(matching + MISSES_MAX >= points, "{id} {params:?}, line {line}: {matching} of {points}");
    }
}

#[test]
fn redundancy_is_worth_what_the_formula_says() {
    assert_matches_theory("voting-nmr", &[], 4);
    assert_matches_theory("voting-nmr", &[("voter_pct", 80)], 4);
    assert_matches_theory("voting-voters", &[], 3);
}

/// What a faulty voter makes up is never right by accident.
#[test]
fn a_voter_that_is_never_right_gives_no_right_output() {
    let run = measured("voting-nmr", &[("voter_pct", 0)], 2_000);
    for point in 0..run.xs().len() {
        for line in 0..4 {
            let sample = run.sample(line, point).expect("every trial ends");
            assert_eq!(sample.value, 0.0, "line {line} at {}", run.xs()[point]);
        }
    }
}

#[test]
fn one_right_module_is_not_enough() {
    let run = measured("voting-nmr", &[], 1_000);
    let (matching, points) = within(&run, THREE_MODULES, ONE_IS_ENOUGH);
    assert!(matching + 10 < points, "the mistake passes: {matching} of {points}");
}

#[test]
fn every_size_crosses_the_single_module_at_one_half() {
    let run = measured("voting-nmr", &[], 2_000);
    for (point, r) in run.xs().to_vec().into_iter().enumerate() {
        let share = |series| run.sample(series, point).expect("every trial ends").value;
        for series in 1..4 {
            if (0.2..0.45).contains(&r) {
                assert!(share(series) < share(ONE_MODULE), "R = {r}: redundancy makes it worse");
            }
            if (0.6..0.95).contains(&r) {
                assert!(share(series) > share(ONE_MODULE), "R = {r}: redundancy makes it better");
            }
        }
    }
}

#[test]
fn quorums_are_as_available_as_the_formula_says() {
    assert_matches_theory("voting-availability", &[], 2);
    assert_matches_theory("voting-availability", &[("r", 3), ("w", 3)], 2);
    assert_matches_theory("voting-availability", &[("nodes", 3), ("r", 1), ("w", 3)], 2);
}

#[test]
fn battles_take_exactly_the_messages_of_the_formula() {
    let run = measured("voting-messages", &[], 4);
    for line in 0..3 {
        for point in 0..run.xs().len() {
            let sample = run.sample(line, point).expect("every trial ends");
            let predicted = run.theory(line, point)[line].expect("it says something everywhere");
            assert_eq!([sample.min, sample.max], [predicted, predicted]);
        }
    }
}
