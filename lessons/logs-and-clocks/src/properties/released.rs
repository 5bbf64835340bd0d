//! Monitors as earlier releases had them. Tasks go on using these, so that solved homework stays solved.

use super::*;

pub(super) fn causes_first() -> impl engine::checks::Monitor<Clocks> {
    stateful_monitor(claims::causes_first)
}

pub(super) fn vector_exact() -> impl engine::checks::Monitor<Clocks> {
    stateful_monitor(claims::vector_exact)
}

pub(super) fn hybrid_first() -> impl engine::checks::Monitor<Clocks> {
    stateful_monitor(claims::hybrid_first)
}

pub(super) fn within_bound() -> impl engine::checks::Monitor<Clocks> {
    sometimes(claims::beyond_bound)
}

pub(super) fn money() -> impl engine::checks::Monitor<Clocks> {
    stateful_monitor(claims::money)
}
