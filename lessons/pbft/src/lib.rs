//! The lesson on PBFT: agreement although a replica lies.

// The unit tests run natively only.
#![cfg(not(all(test, target_arch = "wasm32")))]

mod conclusion;
mod experiment;
mod properties;
pub mod protocol;
mod replicas;
mod setup;
mod story;
mod tasks;
mod tolerance;
mod view;
mod words;

/// The lesson.
#[derive(Copy, Clone, Debug)]
pub struct PbftLesson;

kit::lesson!(PbftLesson);
