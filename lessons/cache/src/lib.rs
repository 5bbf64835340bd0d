//! The lesson on caches: keeping a look-aside cache from holding an old value.

mod experiment;
mod harms;
mod outlook;
mod prices;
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
pub struct CacheLesson;

kit::lesson!(CacheLesson);
