//! The lesson on broadcast: getting a post to every member, and showing it in the right order.

mod chats;
mod experiment;
mod outlook;
#[cfg(not(test))]
mod practice;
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
pub struct BroadcastLesson;

#[cfg(not(test))]
pub use self::practice::PRACTICE;

kit::lesson!(BroadcastLesson);
