//! A run of any lesson: branches, seeking, queries and links.

mod assumptions;
mod checkpoints;
mod editing;
mod faults;
pub(super) mod future;
mod history;
pub(super) mod link;
pub(super) mod link_format;
mod lookahead;
mod methods;
pub(super) mod mirror;
mod old_rules;
mod queries;
mod replay;
pub(super) mod session;
mod span_cache;
mod strip;
pub(super) mod typed;
mod view_model;
mod why;
