//! The tests that every lesson passes.
#![cfg(not(target_arch = "wasm32"))]

mod old_news;
mod practice;
mod slow_watcher;

testkit::lesson_tests!(
    lesson_heartbeat::ENTRY,
    lacks { StageTerms: "its glossary names no role, badge or timer of a node" }
);
