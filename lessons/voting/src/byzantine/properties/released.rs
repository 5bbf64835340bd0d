//! Monitors as earlier releases had them. Tasks go on using these, so that solved homework stays solved.

use super::*;

pub(super) fn obeyed() -> impl engine::checks::Monitor<Voting> {
    stateful_monitor(|battles: &mut Battles, world, records| battles.observe(Some(Battle::disobeyed), world, records))
}
