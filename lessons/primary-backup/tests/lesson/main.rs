//! The tests that every lesson passes, and those of this one.
#![cfg(not(target_arch = "wasm32"))]

mod logs;

testkit::lesson_tests!(lesson_primary_backup::ENTRY, lacks {});
