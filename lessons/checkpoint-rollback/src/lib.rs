//! The lesson on checkpoints, snapshots and write-ahead logs.

// The unit tests run natively only.
#![cfg(not(all(test, target_arch = "wasm32")))]

mod backdrop;
mod bank;
mod experiments;
mod history;
mod outlook;
mod properties;
pub mod protocol;
mod setup;
mod story;
mod tasks;
mod tolerance;
mod trials;
mod view;
mod words;

/// The lesson.
#[derive(Copy, Clone, Debug)]
pub struct CheckpointLesson;

kit::lesson!(CheckpointLesson);
