//! Monitors as earlier releases had them. Tasks go on using these, so that solved homework stays solved.

use super::*;

pub(super) fn startup_spared() -> impl engine::checks::Monitor<Healing> {
    stateful_monitor(spares_starting)
}

pub(super) fn backoff_kept() -> impl engine::checks::Monitor<Healing> {
    stateful_monitor(|workers: &mut Vec<Worker>, world, records| restart_rate(workers, NO_WORKERS, world, records))
}
