//! Monitors as earlier releases had them. Tasks go on using these, so that solved homework stays solved.

use super::*;

pub(super) fn fresh_reads() -> impl engine::checks::Monitor<Quorums> {
    stateful_monitor(fresh_read)
}

pub(super) fn no_lost_writes() -> impl engine::checks::Monitor<Quorums> {
    stateful_monitor(promises::no_lost_write)
}
