//! The tests that every lesson passes, and those of this one.
#![cfg(not(target_arch = "wasm32"))]

mod client_timeout;
mod editions;
mod experiments;
mod fuzz;
mod histories;
mod logs;
mod opening;
mod paper;
mod plans;
mod practice;
mod stories;
mod why;

testkit::lesson_tests!(lesson_raft::ENTRY, lacks {
    ExerciseForEachVariant: "old-round-counted came after the release, and a new task would change marks",
}; history_judge);

#[test]
fn stories_and_solved_tasks_fit_a_phone() {
    testkit::suites::phone::stories_and_solved_tasks_fit_a_phone(&TESTED);
}

/// So many trials of an experiment, by its name, with some parameters changed.
fn measured(id: &str, settings: &[(&str, i64)], trials: u32) -> kit::session::measurement::Measurement {
    testkit::Trials::named((lesson_raft::ENTRY.experiments)(), id, settings).measured(trials)
}
