//! What several modules of tests share.

pub mod cli;
pub mod explored;
pub mod forged;
pub mod programs;
