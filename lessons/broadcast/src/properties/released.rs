//! Monitors as earlier releases had them. Tasks go on using these, so that solved homework stays solved.

use super::*;

pub(super) fn once() -> impl Monitor<Broadcast> {
    stateful_note_monitor(|left: &mut ShowingsLeft, _, step: Step| shown_too_often(left, step, Repeats::Unexpected))
}

pub(super) fn fifo() -> impl Monitor<Broadcast> {
    stateful_note_monitor(|history: &mut CausalHistory, _, step: Step| {
        history.record(step, Order::Fifo, Repeats::Unexpected)
    })
}
