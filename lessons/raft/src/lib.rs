//! The Raft lesson: one protocol tied to how it is shown, checked and taught.

// The unit tests run natively only.
#![cfg(not(all(test, target_arch = "wasm32")))]

mod asked;
mod conclusion;
mod experiments;
mod outlook;
pub mod properties;
#[cfg(not(target_arch = "wasm32"))]
mod published;
mod setup;
mod story;
mod tasks;
mod view;
mod words;

pub use raft::protocol;

/// The lesson.
#[derive(Copy, Clone, Debug)]
pub struct RaftLesson;

kit::lesson!(RaftLesson);
