//! The tests that every lesson passes, and those of this one.
#![cfg(not(target_arch = "wasm32"))]

mod assumptions;
mod experiments;
mod fuzz;
mod lost_output;
mod paper;
mod practice;
mod three_generals;
mod tracks;

testkit::lesson_tests!(lesson_voting::ENTRY, lacks {}; history_judge);

#[test]
fn stories_and_solved_tasks_fit_a_phone() {
    testkit::suites::phone::stories_and_solved_tasks_fit_a_phone(&TESTED);
}

// The values of the parameter `mode`.
const MAJORITY: i64 = 0;
const QUORUM: i64 = 1;
const BYZANTINE: i64 = 2;

/// Runs the experiment with this id, with some parameters changed.
fn measured(id: &str, settings: &[(&str, i64)], trials: u32) -> kit::session::measurement::Measurement {
    testkit::Trials::named((lesson_voting::ENTRY.experiments)(), id, settings).measured(trials)
}
