//! The tests that every lesson passes, and those of this one.
#![cfg(not(target_arch = "wasm32"))]

mod excess;
mod limits;
mod racks;

testkit::lesson_tests!(lesson_hdfs::ENTRY, lacks {}; history_judge);
