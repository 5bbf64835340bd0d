//! Random runs, with lies among the faults, in settings that the lesson does not name.

use crate::{BYZANTINE, MAJORITY, QUORUM};
use kit::Setting;
use kit::session::Params;
use kit::session::Search;
use lesson_voting::ENTRY;
use testkit::seeds::first_caught;
use testkit::suites::correct::holds_in;

/// The value of the variant "three-m", which has only 3m generals.
const THREE_M: i64 = 9;
/// The number of runs in which safe settings must break no property.
const SAFE_RUNS: u64 = 100;
/// Unsafe settings must break a property within this many runs.
const RUNS_MAX: u64 = 2_000;

#[test]
fn majority_holds_with_three_voters() {
    holds_in(&ENTRY, &[("mode", MAJORITY), ("modules", 5), ("voters", 3)], SAFE_RUNS);
    let faulty = [("mode", MAJORITY), ("modules", 9), ("voters", 3), ("module_fault_pct", 30), ("voter_fault_pct", 20)];
    holds_in(&ENTRY, &faulty, SAFE_RUNS);
}

#[test]
fn quorums_hold_with_other_sizes_and_weights() {
    let uneven = [("mode", QUORUM), ("clients", 3), ("r", 2), ("w", 4)];
    holds_in(&ENTRY, &uneven, SAFE_RUNS);
    let weighted = [("mode", QUORUM), ("nodes", 4), ("first_votes", 3)];
    holds_in(&ENTRY, &weighted, SAFE_RUNS);
}

/// The property that the first failing seed breaks.
fn first_broken(settings: &[Setting]) -> &'static str {
    let params = Params::defaults(ENTRY.params).with_each(ENTRY.params, settings);
    let params = params.expect("the lesson has these parameters");
    let violation = |seed| ENTRY.searches.run(&Search::USUAL, &params, seed).unwrap().violation;
    let name = format!("{settings:?}");
    let seed = first_caught(&name, RUNS_MAX, |seed| violation(seed).is_some());
    violation(seed).expect("the seed decides the run").property
}

#[test]
fn votes_that_do_not_meet_are_caught() {
    let broken = first_broken(&[("mode", QUORUM), ("r", 2), ("w", 3)]);
    assert_eq!(broken, "fresh-read");
}

#[test]
fn six_generals_for_two_traitors_are_caught() {
    let broken = first_broken(&[("mode", BYZANTINE), ("variant", THREE_M), ("m", 2)]);
    assert!(["ic1", "ic2"].contains(&broken), "{broken}");
}
