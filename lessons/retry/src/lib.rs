//! The retry lesson: one protocol tied to how it is shown, checked and taught.

// The unit tests run natively only.
#![cfg(not(all(test, target_arch = "wasm32")))]

mod conclusion;
mod experiments;
mod harms;
mod outlook;
#[cfg(not(test))]
mod practice;
pub mod properties;
pub mod protocol;
pub mod protocols;
mod setup;
mod spans;
mod story;
mod tasks;
mod tolerance;
mod view;
mod words;

/// The lesson.
#[derive(Copy, Clone, Debug)]
pub struct RetryLesson;

#[cfg(not(test))]
pub use self::practice::PRACTICE;

kit::lesson!(RetryLesson);
