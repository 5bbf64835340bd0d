//! The seeded searches find nothing in the correct protocol, although each has tried what it is for.

use super::correct::{describe_settings, params};
use crate::Tested;
use crate::seeds::{all_hold, first_caught};
use engine::checks::Kind;
use kit::Setting;
use kit::entry::Entry;
use kit::session::{Params, Search};
use std::sync::atomic::{AtomicU64, Ordering};

/// The runs within which a fault must be found.
const FINDING_RUNS_MAX: u64 = 400;
/// The runs within which the judge of histories must catch one of the broken variants.
const JUDGE_RUNS_MAX: u64 = 5_000;

/// What a search must do, in all settings together.
struct Quota {
    runs: u64,
    /// The least of [`kit::session::FuzzOutcome::reached`], even in a quick test.
    reached_min: u64,
    reached: &'static str,
}

fn quota(search: &Search) -> Quota {
    match search {
        Search::Usual(_) => Quota { runs: 60, reached_min: 3, reached: "faults" },
        Search::Guided(_) => Quota { runs: 360, reached_min: 100, reached: "steps from saved worlds" },
        Search::Late => Quota { runs: 2_400, reached_min: 20, reached: "messages held across a restart" },
        Search::Lasting => Quota { runs: 600, reached_min: 10, reached: "judged requests or promises" },
    }
}

/// Asserts that a search violates no property, and reaches what it is for.
pub fn breaks_no_promise(entry: &Entry, search: &Search) {
    let (bases, quota, reached) = (entry.fuzzed(), quota(search), AtomicU64::new(0));
    all_hold(&format!("{} in the search {search:?}", entry.about.id), quota.runs, |seed| {
        let mut params = bases[seed as usize % bases.len()].clone();
        if *search == Search::Late {
            params = entry.searches.late.settings(&params, &[], seed);
        }
        let outcome = entry.searches.run(search, &params, seed).expect("these parameters are allowed");
        assert_eq!(outcome.violation, None, "{}, seed {seed}", describe_settings(entry, &params));
        reached.fetch_add(outcome.reached, Ordering::Relaxed);
        outcome.steps
    });
    let reached = reached.into_inner();
    let promises_progress = |params| (entry.properties)(params).iter().any(|it| it.kind == Kind::Eventually);
    let has_nothing_to_reach = *search == Search::Lasting && !bases.iter().any(promises_progress);
    assert!(
        has_nothing_to_reach || reached >= quota.reached_min,
        "{} has only {reached} {}",
        entry.about.id,
        quota.reached
    );
}

pub fn random_faults_break_no_promise(entry: &Tested) {
    breaks_no_promise(entry, &Search::USUAL);
}

pub fn the_guided_search_raises_no_alarm(entry: &Tested) {
    breaks_no_promise(entry, &Search::GUIDED);
}

pub fn lasting_faults_break_no_promise(entry: &Tested) {
    breaks_no_promise(entry, &Search::Lasting);
}

pub fn late_messages_break_no_promise(entry: &Entry) {
    breaks_no_promise(entry, &Search::Late);
}

/// Asserts that a search finds a violation of this property in these settings, such as those of an old edition.
pub fn assert_finds(entry: &Entry, search: &Search, settings: &[Setting], property: &str) {
    let params = params(entry, settings);
    first_caught(property, FINDING_RUNS_MAX, |seed| {
        let outcome = entry.searches.run(search, &params, seed).expect("these parameters are allowed");
        outcome.violation.is_some_and(|violation| violation.property == property)
    });
}

pub fn the_judge_of_histories_catches_a_variant(entry: &Entry) {
    let is_wrong = |params: &Params, seed| {
        entry.searches.late.is_history_wrong(params, seed).expect("these parameters are allowed")
    };
    let mut variants = Vec::from_iter((entry.breakages)().iter().map(|breakage| params(entry, breakage.params)));
    variants.retain(|params| is_wrong(params, 0).is_some());
    assert!(!variants.is_empty(), "no variant of {} has a judge of histories", entry.about.id);
    first_caught("a wrong history", JUDGE_RUNS_MAX, |seed| {
        is_wrong(&variants[seed as usize % variants.len()], seed) == Some(true)
    });
}
