//! The object-safe interface to a run, and the plain data that it returns.

pub(super) mod history;
pub(super) mod limits;
pub(super) mod views;
