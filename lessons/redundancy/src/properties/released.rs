//! Monitors as earlier releases had them. Tasks go on using these, so that solved homework stays solved.

use super::*;

pub(super) fn carries() -> impl engine::checks::Monitor<Redundancy> {
    stateful_monitor(crate::monitors::carries)
}
