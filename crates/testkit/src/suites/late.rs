//! The search with late messages finds nothing in the correct protocol, and its judge of histories can fail.

use super::correct::{describe_settings, params};
use crate::seeds::{all_hold, first_caught};
use kit::entry::Entry;
use kit::session::{LateSearch, Params};

/// The runs of the correct protocol, in all its settings together.
const RUNS: u64 = 2_400;
/// The runs within which the judge of histories must catch one of the broken variants.
const JUDGE_RUNS_MAX: u64 = 5_000;

pub fn late_messages_break_no_promise(entry: &Entry, search: &LateSearch) {
    let bases = entry.fuzzed();
    all_hold(&format!("{} with late messages", entry.about.id), RUNS, |seed| {
        let params = search.settings(&bases[seed as usize % bases.len()], &[], seed);
        let outcome = search.run(&params, seed).expect("drawn parameters are allowed");
        assert_eq!(outcome.violation, None, "{}, seed {seed}", describe_settings(entry, &params));
        outcome.steps
    });
}

pub fn the_judge_of_histories_catches_a_variant(entry: &Entry, search: &LateSearch) {
    let is_wrong = |params: &Params, seed| search.is_history_wrong(params, seed).expect("these parameters are allowed");
    let mut variants = Vec::from_iter((entry.breakages)().iter().map(|breakage| params(entry, breakage.params)));
    variants.retain(|params| is_wrong(params, 0).is_some());
    assert!(!variants.is_empty(), "no variant of {} has a judge of histories", entry.about.id);
    first_caught("a wrong history", JUDGE_RUNS_MAX, |seed| {
        is_wrong(&variants[seed as usize % variants.len()], seed) == Some(true)
    });
}
