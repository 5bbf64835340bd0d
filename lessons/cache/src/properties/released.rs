//! Monitors as earlier releases had them. Tasks go on using these, so that solved homework stays solved.

use super::*;

pub(super) fn fresh() -> impl engine::checks::Monitor<LookAside> {
    stateful_monitor(read_a_lower_price)
}

/// Unlike `missed_a_write`, it assumes that a lower price is an older one. A read's floor is the lowest price that it may return.
fn read_a_lower_price(floors: &mut Floors, _: &World<LookAside>, step: Step) -> Option<Text> {
    let written = |reply| match reply {
        Reply::Raised(price) => Some(price),
        Reply::Read(_) => None,
    };
    let (app, read, required) = step.iter().find_map(|record| floors.record(record, written))?;
    Some(stale_read_text(app, read, required))
}
