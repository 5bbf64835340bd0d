//! Monitors as earlier releases had them. Tasks go on using these, so that solved homework stays solved.

use super::*;

pub(super) fn snapshot_sums() -> impl engine::checks::Monitor<Bank> {
    stateful_monitor(claims::snapshot_sums)
}
