//! The tests that every lesson passes.
#![cfg(not(target_arch = "wasm32"))]

mod practice;
mod wipes;

testkit::lesson_tests!(lesson_quorum_replication::ENTRY, lacks {}; history_judge);
