//! Monitors as earlier releases had them. Tasks go on using these, so that solved homework stays solved.

use super::*;

pub(super) fn right_output() -> impl engine::checks::Monitor<Voting> {
    stateful_monitor(|round, world, records| wrong_output(round, world, records, Faulty::Minority, Reuse::Ignored))
}
