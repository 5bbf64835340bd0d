//! The lesson on a message log like Kafka's: what "saved" means, and how a record takes effect once.

mod cluster;
mod conclusion;
mod experiment;
mod harms;
mod orders;
mod properties;
// Public only for this lesson's tests.
#[cfg(not(test))]
mod practice;
#[allow(missing_docs)]
pub mod protocol;
mod setup;
mod story;
mod tasks;
mod tolerance;
mod view;
mod words;

/// The lesson.
#[derive(Copy, Clone, Debug)]
pub struct MessageLogLesson;

#[cfg(not(test))]
pub use self::practice::PRACTICE;

kit::lesson!(MessageLogLesson);
