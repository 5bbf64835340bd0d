//! The tests that every lesson passes.
#![cfg(not(target_arch = "wasm32"))]

mod limits;

testkit::lesson_tests!(
    lesson_tracing::ENTRY,
    lacks { StageTerms: "its glossary names no role, badge or timer of a node" }
);
