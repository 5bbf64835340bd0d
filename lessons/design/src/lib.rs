//! The lesson *Design a system*: a shop that is built from parts, and the scorecard that tests it against incidents.

// The unit tests run natively only.
#![cfg(not(all(test, target_arch = "wasm32")))]

mod outlook;
mod properties;
pub mod protocol;
#[allow(missing_docs)]
pub mod scorecard;
mod setup;
mod state;
mod story;
mod tasks;
mod tolerance;
mod view;
mod words;

/// The lesson.
#[derive(Copy, Clone, Debug)]
pub struct DesignLesson;

kit::lesson!(DesignLesson);
