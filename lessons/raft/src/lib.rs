//! The Raft lesson: one protocol tied to how it is shown, checked and taught.

mod asked;
mod experiments;
mod outlook;
pub mod properties;
pub mod protocol;
#[cfg(not(target_arch = "wasm32"))]
mod published;
mod setup;
mod story;
mod tasks;
mod view;
mod words;

/// The lesson.
#[derive(Copy, Clone, Debug)]
pub struct RaftLesson;

kit::lesson!(RaftLesson);
