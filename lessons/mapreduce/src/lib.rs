//! The lesson on MapReduce: work that runs twice, and counts once.

mod experiment;
mod job;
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
pub struct MapReduceLesson;

kit::lesson!(MapReduceLesson);
