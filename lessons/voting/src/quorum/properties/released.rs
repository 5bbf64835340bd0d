//! Monitors as earlier releases had them. Tasks go on using these, so that solved homework stays solved.

use super::*;

pub(super) fn no_lost_update() -> impl engine::checks::Monitor<Voting> {
    stateful_monitor(|state, world, records| lost_update(state, world, records, Reuse::Ignored))
}

pub(super) fn fresh_read() -> impl engine::checks::Monitor<Voting> {
    stateful_monitor(|state, world, records| stale_read(state, world, records, Reuse::Ignored))
}
