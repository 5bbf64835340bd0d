//! Monitors as earlier releases had them. Tasks go on using these, so that solved homework stays solved.

use super::*;

pub(super) fn nothing_twice() -> impl Monitor<Counters> {
    stateful_monitor(never_over)
}
