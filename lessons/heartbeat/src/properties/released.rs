//! Monitors as earlier releases had them. Tasks go on using these, so that solved homework stays solved.

use super::*;

pub(super) fn calm(link: LinkSettings) -> impl engine::checks::Monitor<Heartbeat> {
    PerMonitor::new(JustifiedSuspicion::released(link))
}

pub(super) fn no_order_in_doubt() -> impl engine::checks::Monitor<Heartbeat> {
    PerMonitor::new(NoOrderInDoubt::released())
}
