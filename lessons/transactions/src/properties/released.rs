//! Monitors as earlier releases had them. Tasks go on using these, so that solved homework stays solved.

use super::*;

pub(super) fn atomicity() -> impl Monitor<Transactions> {
    stateful_monitor(atomic_by_number)
}

pub(super) fn money_kept() -> impl Monitor<Transactions> {
    stateful_monitor(money_by_number)
}

fn atomic_by_number(outcomes: &mut Outcomes, world: &World, records: &[Record]) -> Option<Text> {
    outcomes.transfers.by_number = true;
    atomic(outcomes, world, records)
}

fn money_by_number(outcomes: &mut Outcomes, world: &World, records: &[Record]) -> Option<Text> {
    outcomes.transfers.by_number = true;
    money(outcomes, world, records)
}
