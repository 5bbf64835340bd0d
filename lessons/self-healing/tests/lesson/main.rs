//! The tests that every lesson passes.
#![cfg(not(target_arch = "wasm32"))]

mod limits;

testkit::lesson_tests!(lesson_self_healing::ENTRY, lacks {});
