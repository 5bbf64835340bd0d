//! The tests that every lesson passes.
#![cfg(not(target_arch = "wasm32"))]

mod deaf;
mod drift;
mod late;
mod practice;

testkit::lesson_tests!(lesson_locks::ENTRY, lacks {}; history_judge);
