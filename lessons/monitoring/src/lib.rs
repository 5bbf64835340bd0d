//! The monitoring lesson: one protocol tied to how it is shown, checked and taught.

// The unit tests run natively only.
#![cfg(not(all(test, target_arch = "wasm32")))]

mod experiments;
mod outlook;
mod parts;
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
pub struct MonitoringLesson;

kit::lesson!(MonitoringLesson);
