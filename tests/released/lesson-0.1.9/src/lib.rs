//! The lesson My protocol: one protocol tied to how it is shown, checked and taught.

mod experiment;
#[cfg(not(test))]
mod practice;
mod properties;
pub mod protocol;
mod setup;
mod story;
mod tasks;
mod view;
mod words;

/// The lesson.
#[derive(Copy, Clone, Debug)]
pub struct MyProtocolLesson;

#[cfg(not(test))]
pub use self::practice::PRACTICE;

kit::lesson!(MyProtocolLesson);
