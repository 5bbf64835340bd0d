//! Searches for failures, and the shrinking and judging of what they find.

mod each_request;
pub(super) mod explore;
pub(super) mod failure_search;
pub(super) mod fuzz;
pub(super) mod lasting;
pub(super) mod late;
mod late_plan;
pub(super) mod linearity;
mod moment;
pub(super) mod parallel;
pub(super) mod seeded;
mod shrink;
pub(super) mod start;
