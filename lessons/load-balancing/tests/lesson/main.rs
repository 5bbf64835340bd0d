//! The tests that every lesson passes, and those of this one.
#![cfg(not(target_arch = "wasm32"))]

mod turns;

testkit::lesson_tests!(lesson_load_balancing::ENTRY, lacks {});
