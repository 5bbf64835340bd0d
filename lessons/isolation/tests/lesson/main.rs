//! The tests that every lesson passes, and this lesson's known answers.
#![cfg(not(target_arch = "wasm32"))]

mod known;
mod practice;

testkit::lesson_tests!(lesson_isolation::ENTRY, lacks {}; history_judge);
