//! The voting lesson. It has three *modes*, each with its own protocol: majority voting among redundant modules,
//! quorums of replicas, and the Byzantine generals.

// The unit tests run natively only.
#![cfg(not(all(test, target_arch = "wasm32")))]

mod byzantine;
mod conclusion;
mod experiments;
mod harms;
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
mod tolerance;
mod trial;
mod view;
mod words;

use crate::protocol::Voting;
use lies::{HONEST, Lies, lie_then, lies};
use mode::Mode;
use view::{ModePicture, ModePlates, PENDING, RIGHT, WRONG, circle};
use words::ModeWording;

/// A run of any mode.
type World = engine::sim::World<Voting>;
/// An event in a run of any mode.
type Record = engine::sim::Record<Voting>;

/// The lesson.
#[derive(Copy, Clone, Debug)]
pub struct VotingLesson;

#[cfg(not(test))]
pub use self::practice::PRACTICE;

kit::lesson!(VotingLesson);
