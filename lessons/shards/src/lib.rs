//! The closing lesson: a sharded database, in which Raft, key ranges and two-phase commit meet.

// The unit tests run natively only.
#![cfg(not(all(test, target_arch = "wasm32")))]

mod causes;
mod furthest;
mod groups;
mod history;
mod ledger;
mod outlook;
mod plans;
mod properties;
pub mod protocol;
mod setup;
mod story;
mod tasks;
mod told;
mod view;
mod words;

/// The lesson.
#[derive(Copy, Clone, Debug)]
pub struct ShardsLesson;

kit::lesson!(ShardsLesson);
