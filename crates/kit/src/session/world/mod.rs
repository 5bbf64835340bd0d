//! A lesson's world and trace as objects: the part of a run that is compiled for each lesson.

pub(super) mod monitored;
pub(super) mod playground;
pub(super) mod state;
pub(super) mod trace;
pub(super) mod trace_store;
pub(super) mod trial;
pub(super) mod value;
pub(super) mod world_view;
