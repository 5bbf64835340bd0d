//! A run of any lesson: branches, seeking, queries and links.

pub(super) mod any_run;
mod assumptions;
mod checkpoints;
mod editing;
mod faults;
pub(super) mod future;
mod history;
pub(super) mod link;
mod lookahead;
pub(super) mod mirror;
mod queries;
mod replay;
mod session_impl;
mod span_cache;
mod strip;
pub(super) mod typed;
mod view_model;
mod why;
