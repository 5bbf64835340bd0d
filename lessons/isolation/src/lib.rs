//! The lesson on isolation: transactions that overlap in one database.

mod anomalies;
mod bank;
mod experiment;
mod harms;
#[cfg(not(test))]
mod practice;
mod properties;
// Public only for this lesson's tests.
#[allow(missing_docs)]
pub mod protocol;
mod setup;
mod story;
mod tasks;
mod tolerance;
mod unversioned;
mod view;
mod words;

/// The lesson.
#[derive(Copy, Clone, Debug)]
pub struct IsolationLesson;

#[cfg(not(test))]
pub use self::practice::PRACTICE;

kit::lesson!(IsolationLesson);
