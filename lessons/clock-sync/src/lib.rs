//! The lesson on physical clocks: how wrong a synchronised clock can be, and how to order writes all the same.

mod chart;
mod clocks;
mod experiment;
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
pub struct ClockSyncLesson;

kit::lesson!(ClockSyncLesson);
