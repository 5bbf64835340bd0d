//! The lesson on transactions: three protocols tied to how they are shown, checked and taught.

// The unit tests run natively only.
#![cfg(not(all(test, target_arch = "wasm32")))]

mod conclusion;
mod experiments;
mod harms;
mod history;
mod outlook;
#[cfg(not(test))]
mod practice;
mod properties;
pub mod protocol;
mod queries;
mod reuse;
mod setup;
mod story;
mod tasks;
#[cfg(test)]
mod tests;
mod tolerance;
mod transfers;
mod view;
mod words;

/// The lesson.
#[derive(Copy, Clone, Debug)]
pub struct TransactionsLesson;

#[cfg(not(test))]
pub use self::practice::PRACTICE;

kit::lesson!(TransactionsLesson);
