//! The lesson on counters that merge: by states, by deltas and by operations.

// The unit tests run natively only.
#![cfg(not(all(test, target_arch = "wasm32")))]

mod cluster;
mod experiments;
mod harms;
mod outlook;
mod properties;
pub mod protocol;
mod setup;
mod story;
mod tasks;
mod tolerance;
mod view;
mod words;

/// The lesson.
#[derive(Copy, Clone, Debug)]
pub struct CountersLesson;

kit::lesson!(CountersLesson);
