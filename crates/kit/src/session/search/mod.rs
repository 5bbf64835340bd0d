//! Searches for failures, and the shrinking and judging of what they find.

mod each_request;
pub(super) mod explore;
pub(super) mod failure_search;
pub(super) mod fuzz;
pub(super) mod lasting;
#[cfg(not(target_arch = "wasm32"))]
pub(super) mod late;
mod late_plan;
pub(super) mod linearity;
mod moment;
pub(super) mod parallel;
mod shrink;
pub(super) mod start;
