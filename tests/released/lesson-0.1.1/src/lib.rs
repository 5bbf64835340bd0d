//! The lesson Released: one protocol tied to how it is shown, checked and taught.

mod properties;
pub mod protocol;
mod setup;
mod story;
mod view;
mod words;

/// The lesson.
#[derive(Copy, Clone, Debug)]
pub struct ReleasedLesson;

kit::lesson!(ReleasedLesson);
