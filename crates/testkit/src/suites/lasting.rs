//! The correct protocol keeps its promises under the lasting faults that its lesson declares.

use super::correct::{describe_settings, params};
use crate::seeds::{all_hold, first_caught};
use kit::Setting;
use kit::entry::Entry;
use kit::session::LastingSearch;

/// The runs of the correct protocol, in all its settings together.
const RUNS: u64 = 600;
/// The runs within which a fault must be found.
const FINDING_RUNS_MAX: u64 = 400;

pub fn lasting_faults_break_no_promise(entry: &Entry, search: &LastingSearch) {
    let settings = entry.fuzzed();
    all_hold(&format!("{} with lasting faults", entry.about.id), RUNS, |seed| {
        let params = &settings[seed as usize % settings.len()];
        let outcome = search.run(params, seed).expect("these parameters are allowed");
        assert_eq!(outcome.violation, None, "{}, seed {seed}", describe_settings(entry, params));
        outcome.steps
    });
}

/// Asserts that the search finds a violation of this property in these settings, such as those of an old edition.
pub fn assert_finds(entry: &Entry, search: &LastingSearch, settings: &[Setting], property: &str) {
    let params = params(entry, settings);
    first_caught(property, FINDING_RUNS_MAX, |seed| {
        let outcome = search.run(&params, seed).expect("these parameters are allowed");
        outcome.violation.is_some_and(|violation| violation.property == property)
    });
}
