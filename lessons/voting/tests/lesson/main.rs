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

testkit::lesson_tests!(lesson_voting::ENTRY, lacks {});

/// So many trials of an experiment, by its name, with some parameters changed.
fn measured(id: &str, settings: &[(&str, i64)], trials: u32) -> kit::session::measurement::Measurement {
    testkit::Trials::named((lesson_voting::ENTRY.experiments)(), id, settings).measured(trials)
}
