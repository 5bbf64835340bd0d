//! The tests that every lesson passes, and this lesson's known answers.
#![cfg(not(target_arch = "wasm32"))]

mod accounts;
mod briefs;
mod causes;
mod claims;
mod known;
mod levels;
mod reasons;
mod three_copies;

testkit::lesson_tests!(
    lesson_design::ENTRY,
    lacks { Experiments: "its scorecard does the measuring", Curves: "it has no experiment" }
);
