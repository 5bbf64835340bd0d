//! The tests that every lesson passes, and this lesson's known answers.
#![cfg(not(target_arch = "wasm32"))]

mod known;

testkit::lesson_tests!(lesson_mapreduce::ENTRY, lacks {});
