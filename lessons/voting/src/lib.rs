//! The voting lesson: three short lessons under one roof, each about a protocol of its own, tied to
//! how it is shown, checked and taught.

// The unit tests run natively only.
#![cfg(not(all(test, target_arch = "wasm32")))]

mod byzantine;
mod conclusion;
mod experiments;
mod lies;
mod majority;
mod mode;
mod outlook;
#[cfg(not(test))]
mod practice;
mod properties;
pub mod protocol;
mod quorum;
mod setup;
mod story;
mod tasks;
#[cfg(test)]
mod tests;
mod view;
mod words;

use crate::protocol::Voting;
use lies::{Lies, lie_then, lies};
use mode::Mode;
use view::{Drawn, OPEN, RIGHT, Staged, WRONG, circle};
use words::Worded;

/// A run of any of the three.
type World = engine::sim::World<Voting>;
/// An event in a run of any of the three.
type Record = engine::sim::Record<Voting>;

/// The lesson.
#[derive(Copy, Clone, Debug)]
pub struct VotingLesson;

#[cfg(not(test))]
pub use self::practice::PRACTICE;

kit::lesson!(VotingLesson);
