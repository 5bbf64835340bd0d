//! The lesson on load balancing: policies, health checks, and the ways in which both mislead.

// The unit tests run natively only.
#![cfg(not(all(test, target_arch = "wasm32")))]

mod chart;
mod experiments;
mod harms;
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
pub struct BalancingLesson;

kit::lesson!(BalancingLesson);
