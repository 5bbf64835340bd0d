//! Monitors as earlier releases had them. Tasks go on using these, so that solved homework stays solved.

use super::*;

pub(super) fn causal() -> impl Monitor<Store> {
    stateful_note_monitor(causal_violation_by_value)
}

pub(super) fn own_writes(guarantee: Guarantee) -> impl Monitor<Store> {
    SessionMonitor { guarantee, floors: Floors::by_value() }
}
