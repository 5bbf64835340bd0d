//! The lesson on primary and backup: one protocol tied to how it is shown, checked and taught.

// The unit tests run natively only.
#![cfg(not(all(test, target_arch = "wasm32")))]

mod experiments;
mod harms;
mod outlook;
mod properties;
pub mod protocol;
mod setup;
mod store;
mod story;
mod stuck;
mod tasks;
#[cfg(test)]
mod tests;
mod tolerance;
mod view;
mod words;

/// The lesson.
#[derive(Copy, Clone, Debug)]
pub struct PrimaryBackupLesson;

kit::lesson!(PrimaryBackupLesson);
