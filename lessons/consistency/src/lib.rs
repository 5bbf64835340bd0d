//! The lesson on consistency models: which old answers a replicated store may give.

mod experiment;
mod lamps;
mod monitors;
mod outlook;
#[cfg(not(test))]
mod practice;
mod properties;
pub mod protocol;
mod setup;
mod store;
mod story;
mod tasks;
mod tolerance;
mod view;
mod words;

/// The lesson.
#[derive(Copy, Clone, Debug)]
pub struct ConsistencyLesson;

#[cfg(not(test))]
pub use self::practice::PRACTICE;

kit::lesson!(ConsistencyLesson);
