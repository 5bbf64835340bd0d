//! The search with late messages finds nothing in the correct protocol, and its judge of histories can fail.

use super::correct::{describe_settings, params};
use crate::seeds::{all_hold, first_caught};
use engine::explore::Act;
use engine::sim::{Input, MessageFault, NodeFault};
use kit::entry::Entry;
use kit::session::{LateSearch, Params};
use std::sync::atomic::{AtomicUsize, Ordering};

/// The runs of the correct protocol, in all its settings together.
const RUNS: u64 = 2_400;
/// Those runs must deliver this many messages after a restart, or they have not tried what they are for.
const LATE_MESSAGES_MIN: usize = 20;
/// The runs within which the judge of histories must catch one of the broken variants.
const JUDGE_RUNS_MAX: u64 = 5_000;

pub fn late_messages_break_no_promise(entry: &Entry, search: &LateSearch) {
    let (bases, late_messages) = (entry.fuzzed(), AtomicUsize::new(0));
    all_hold(&format!("{} with late messages", entry.about.id), RUNS, |seed| {
        let params = search.settings(&bases[seed as usize % bases.len()], &[], seed);
        let outcome = search.run(&params, seed).expect("drawn parameters are allowed");
        assert_eq!(outcome.violation, None, "{}, seed {seed}", describe_settings(entry, &params));
        late_messages.fetch_add(count_late_messages(&outcome.acts), Ordering::Relaxed);
        outcome.steps
    });
    let count = late_messages.into_inner();
    eprintln!("{}: {count} messages were held across a restart", entry.about.id);
    assert!(count >= LATE_MESSAGES_MIN, "only {count} messages of {} came late", entry.about.id);
}

/// The messages that were held before a restart, and delivered after it.
fn count_late_messages(acts: &[Act]) -> usize {
    let (mut held, mut held_across, mut count) = (Vec::new(), Vec::new(), 0);
    for act in acts {
        match act.input {
            Input::Message(id, MessageFault::Hold) => held.push(id),
            Input::Node(_, NodeFault::Restart | NodeFault::RestartWiped) => held_across.append(&mut held),
            Input::Message(id, MessageFault::DeliverNow) if held_across.contains(&id) => count += 1,
            _ => {}
        }
    }
    count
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
