//! The tests that every lesson passes.
#![cfg(not(target_arch = "wasm32"))]

mod practice;

testkit::lesson_tests!(lesson_logs_and_clocks::ENTRY, lacks {});
