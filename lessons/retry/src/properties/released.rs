//! Monitors as earlier releases had them. Tasks go on using these, so that solved homework stays solved.

use super::*;

pub(super) fn at_most_once() -> impl engine::checks::Monitor<Retry> {
    stateful_monitor(claims::number_charged_twice)
}

pub(super) fn no_stampede() -> impl engine::checks::Monitor<Retry> {
    stateful_monitor(stampede)
}
