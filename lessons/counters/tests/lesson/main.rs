//! The tests that every lesson passes.
#![cfg(not(target_arch = "wasm32"))]

testkit::lesson_tests!(lesson_counters::ENTRY, lacks {}; history_judge);
