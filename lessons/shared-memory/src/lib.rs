//! The lesson on shared memory: a linearizable register built from unreliable servers.

// The unit tests run natively only.
#![cfg(not(all(test, target_arch = "wasm32")))]

mod experiments;
mod memory;
mod outlook;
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
pub struct SharedMemoryLesson;

kit::lesson!(SharedMemoryLesson);
