//! The opening lesson: three nodes must decide on one value. It shows which faults there are, what safety and liveness
//! mean, and what the result of Fischer, Lynch and Paterson rules out.

mod decisions;
mod experiment;
mod outlook;
mod properties;
pub mod protocol;
mod schedule;
mod setup;
mod story;
mod tasks;
mod tolerance;
mod view;
mod words;

/// The lesson.
#[derive(Copy, Clone, Debug)]
pub struct FoundationsLesson;

kit::lesson!(FoundationsLesson);
