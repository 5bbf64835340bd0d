//! The tests that every lesson passes, and this lesson's known answers.
#![cfg(not(target_arch = "wasm32"))]

mod known;

testkit::lesson_tests!(lesson_cache::ENTRY, lacks {}; history_judge);
