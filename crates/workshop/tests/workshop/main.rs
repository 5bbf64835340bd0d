//! The workshop's tests.
//!
//! `NETSPLIT_ALL=1` runs a larger share of the assignments' sweeps, and `cargo xtask sweep` the whole.
#![cfg(not(target_arch = "wasm32"))]

mod cases;
mod common;
mod errors;
mod hostile;
mod ladder;
mod language;
mod mutants;
mod mutation;
mod released;
mod runs;
mod texts;
mod trace;
mod verdicts;
