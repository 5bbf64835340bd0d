//! The tests that every lesson passes, and those of this one.
#![cfg(not(target_arch = "wasm32"))]

mod experiments;
mod fuzz;
mod late;
mod placement;
mod practice;
mod repeats;
mod rings;
mod stories;
mod wipes;

testkit::lesson_tests!(lesson_consistent_hashing::ENTRY, lacks {}; history_judge);

#[test]
fn stories_and_solved_tasks_fit_a_phone() {
    testkit::suites::phone::stories_and_solved_tasks_fit_a_phone(&TESTED);
}

/// So many trials of an experiment, by its name, with some parameters changed.
fn measured(id: &str, settings: &[(&str, i64)], trials: u32) -> kit::session::measurement::Measurement {
    testkit::Trials::named((lesson_consistent_hashing::ENTRY.experiments)(), id, settings).measured(trials)
}
