//! The lesson on quorum replication: one protocol tied to how it is shown, checked and taught.

// The unit tests run natively only.
#![cfg(not(all(test, target_arch = "wasm32")))]

mod experiments;
mod harms;
mod outlook;
#[cfg(not(test))]
mod practice;
mod properties;
pub mod protocol;
mod setup;
mod story;
mod tasks;
#[cfg(test)]
mod tests;
mod tolerance;
mod view;
mod words;

/// The lesson.
#[derive(Copy, Clone, Debug)]
pub struct QuorumReplicationLesson;

#[cfg(not(test))]
pub use self::practice::PRACTICE;

kit::lesson!(QuorumReplicationLesson);
