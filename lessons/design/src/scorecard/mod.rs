//! The scorecard of the design game, which the page and the command line share.
//!
//! A design ([`Choices`]) is run once against each [`Incident`] of its [`Level`]. Such a run is a [`Trial`], and its
//! result is a [`Cell`] of the scorecard. A [`Brief`] is a level with a client's own budget, incidents and [`Targets`].

mod account;
mod address;
mod blame;
mod brief;
mod cell;
mod choices;
mod cure;
mod incident;
mod judge;
mod level;
mod order_times;
mod reason;
mod runs;
mod stock;
mod targets;
mod trouble;

pub use crate::protocol::design::Part as ShopPart;
pub use account::{Account, Fault, Sentence};
pub use address::Address;
pub use brief::Brief;
pub use cell::{Cause, Cell, SAMPLE_EVERY, Sample};
pub use choices::{Choice, Choices, Need, RAFT};
pub use cure::Cure;
pub use incident::{CLOSES, Incident, JUDGED};
pub use judge::{Share, Target};
pub use level::Level;
pub use reason::Reason;
pub use runs::Trial;
pub use targets::Targets;

/// The share of pages, and of orders, that a design must serve.
pub const TARGET_PERCENT: u32 = crate::state::TARGET_PERCENT;

/// The seed of every cell, so that a design has one scorecard for everybody.
pub const SEED: u64 = 1;
