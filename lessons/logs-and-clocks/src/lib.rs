//! The lesson on logs and clocks: one protocol tied to how it is shown, checked and taught.

// The unit tests run natively only.
#![cfg(not(all(test, target_arch = "wasm32")))]

mod experiments;
mod outlook;
#[cfg(not(test))]
mod practice;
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
pub struct ClocksLesson;

#[cfg(not(test))]
pub use self::practice::PRACTICE;

kit::lesson!(ClocksLesson);
