//! What a Netsplit lesson is made with.
//!
//! - [`scene`]: what can be drawn, as plain data.
//! - [`session`]: a run as people use it: played, rewound, branched, shared. [`session::Lesson`] says what a lesson is.
//! - [`entry`]: a lesson as tables of functions. [`lesson!`] defines them.
//! - [`register`]: the words of a lesson whose servers keep a register.
//! - At the top: tables as data, goals, monitors, acts, and rows of the State tab.

// The unit tests run natively only.
#![cfg(not(all(test, target_arch = "wasm32")))]

#[allow(missing_docs)]
pub mod board;
pub mod chunk;
pub mod entry;
mod parts;
pub mod register;
pub mod scene;
pub mod session;

pub use engine;
pub use parts::*;
