//! Monitors as earlier releases had them. Tasks go on using these, so that solved homework stays solved.

use super::*;

pub(super) fn once() -> impl Monitor<Shop> {
    stateful_note_monitor(charged_again)
}
