//! Monitors as earlier releases had them. Tasks go on using these, so that solved homework stays solved.

use super::claims;
use crate::protocol::Tracing;
use engine::checks::Monitor;
use kit::stateful_monitor;

pub(super) fn one_decision() -> impl Monitor<Tracing> {
    stateful_monitor(claims::one_decision)
}
