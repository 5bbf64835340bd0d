//! What [`crate::Check`] and Netsplit's lessons share. It may change in any release.

pub mod attempt;
pub mod guided;
pub mod shrink;
pub mod words;
