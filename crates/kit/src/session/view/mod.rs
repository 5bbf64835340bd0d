//! Scenes and space-time diagrams, made from a world and its trace.

pub(super) mod cut;
pub(super) mod draw;
pub(super) mod fault_labels;
pub(super) mod filter;
pub(super) mod paths;
pub(super) mod poor_links;
