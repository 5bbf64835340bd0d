//! The lesson on distributed locks: leases with fencing tokens, ZooKeeper's queue, and Redlock.

// The unit tests run natively only.
#![cfg(not(all(test, target_arch = "wasm32")))]

mod experiments;
mod facts;
mod harms;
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
pub struct LocksLesson;

#[cfg(not(test))]
pub use self::practice::PRACTICE;

kit::lesson!(LocksLesson);
