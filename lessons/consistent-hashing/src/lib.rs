//! The lesson on consistent hashing: keys on nodes that join, leave and crash.

// The unit tests run natively only.
#![cfg(not(all(test, target_arch = "wasm32")))]

mod backdrop;
mod census;
mod chart;
mod conclusion;
mod experiments;
mod harms;
mod idea;
mod outlook;
mod plates;
#[cfg(not(test))]
mod practice;
mod properties;
pub mod protocol;
mod ranges;
mod rows;
mod setup;
pub mod shares;
mod story;
mod tasks;
mod tolerance;
mod view;
mod words;

use crate::protocol::ConsistentHashing as Ch;

/// The lesson.
#[derive(Copy, Clone, Debug)]
pub struct HashingLesson;

#[cfg(not(test))]
pub use self::practice::PRACTICE;

kit::lesson!(HashingLesson);
