//! What a lesson declares: its traits, parameters, story, tasks and experiments.

pub(super) mod aftermath;
pub(super) mod declarations;
pub mod experiment;
pub mod harm;
pub(super) mod history_judge;
pub(super) mod logs;
pub(super) mod node_facts;
pub(super) mod outlook;
pub(super) mod param_reader;
pub(super) mod params;
pub(super) mod playground;
pub(super) mod recent_events;
pub(super) mod rows;
pub(super) mod rule;
pub(super) mod samples;
pub(super) mod service;
pub(super) mod spans;
pub mod story;
pub(super) mod tolerance;
pub(super) mod traits;
pub(super) mod trial;
