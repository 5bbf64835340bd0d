//! The lesson on DNS failover.

// The unit tests run natively only.
#![cfg(not(all(test, target_arch = "wasm32")))]

mod chart;
mod experiments;
mod monitors;
mod outlook;
mod parts;
mod plates;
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
pub struct DnsLesson;

kit::lesson!(DnsLesson);
