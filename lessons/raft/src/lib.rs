//! The Raft lesson: one protocol tied to how it is shown, checked and taught.

// The unit tests run natively only.
#![cfg(not(all(test, target_arch = "wasm32")))]

mod asked;
mod conclusion;
mod electable;
mod experiments;
mod harms;
mod outlook;
#[cfg(not(test))]
mod practice;
pub mod properties;
#[cfg(not(target_arch = "wasm32"))]
mod published;
mod setup;
mod story;
mod tasks;
mod tolerance;
mod view;
mod words;

pub use raft::protocol;

/// The lesson.
#[derive(Copy, Clone, Debug)]
pub struct RaftLesson;

#[cfg(not(test))]
pub use self::practice::PRACTICE;

kit::lesson!(RaftLesson);
