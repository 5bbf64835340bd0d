//! Monitors as earlier releases had them. Tasks go on using these, so that solved homework stays solved.

use super::*;

pub(super) fn newest_verdict() -> impl engine::checks::Monitor<Dns> {
    stateful_monitor(verdict_outdated)
}
