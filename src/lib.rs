//! Netsplit runs real distributed algorithms in a simulated world, draws them, and lets people break
//! them: as a page in the browser, and as the command line `netsplit`.
//!
//! This crate is the front door. It holds the list of [`lessons`], recorded [`histories`], the command
//! line and the page, and it re-exports the other crates:
//!
//! - `netsplit-engine`: [`sim`], [`checks`], [`explore`], [`i18n`]. For a protocol of your own, it is all you need.
//! - `netsplit-kit`: [`scene`], [`session`].
//! - `netsplit-homework`: [`homework`].
//! - One crate a lesson: [`lessons::raft`] and its protocol [`protocols::raft`], and so on.
//!
//! ARCHITECTURE.md has the map.

// The unit tests run natively only.
#![cfg(not(all(test, target_arch = "wasm32")))]

#[cfg(not(target_arch = "wasm32"))]
pub mod cli;
mod exams;
pub mod histories;
pub mod lessons;
pub mod protocols;
mod questions;
mod quizzes;
#[allow(missing_docs)]
pub mod strings;
pub mod ui;
pub mod what_if;

pub use engine::{checks, explore, i18n, sim};
pub use homework;
pub use kit::{chunk, scene, session};
