//! The lesson on a distributed file system, after HDFS.

// The unit tests run natively only.
#![cfg(not(all(test, target_arch = "wasm32")))]

mod cluster;
mod experiments;
mod outlook;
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
pub struct HdfsLesson;

kit::lesson!(HdfsLesson);
