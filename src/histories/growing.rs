//! Decides without a search whether the history of a grow-only set is linearizable.
//!
//! Reads must come in the order of their sizes, and equal ones may come in the order of their calls. No add of an
//! element can precede the last read that lacks it, and one add must precede the first read that has it. An order
//! explains the reads exactly if it keeps these rules.
//!
//! Each operation greedily gets the earliest instant that the rules allow. If that is after its return, no order
//! exists.

use super::set::{Input, Members, SharedSet, added, read};
use crate::checks::linearizable::Part;
use std::collections::BTreeMap;

/// `Ok` with a valid order, or `Err` with the index of the last operation to return if there is none. `None` if the
/// history has a remove. Elements are numbers below `capacity`.
pub(super) fn decide(history: &[Part<'_, SharedSet>], capacity: usize) -> Option<Result<Vec<u32>, u32>> {
    if history.iter().any(|part| matches!(part.operation.input, Input::Remove(_))) {
        return None;
    }
    // An operation `is_needed` if the order must contain it. The others may never have taken effect.
    let needed = history.iter().filter(|part| part.is_needed);
    let (_, last) = needed.map(|part| (deadline(part), part.place())).max()?;
    Some(greedy_order(history, capacity).ok_or(last))
}

fn greedy_order(history: &[Part<'_, SharedSet>], capacity: usize) -> Option<Vec<u32>> {
    let mut adds: BTreeMap<usize, Vec<&Part<'_, SharedSet>>> = BTreeMap::new();
    let mut reads: Vec<(&Members, &Part<'_, SharedSet>)> = Vec::new();
    for part in history {
        if let Some(number) = added(part) {
            adds.entry(number).or_default().push(part);
        } else if let Some((members, _)) = read(part) {
            reads.push((members, part));
        }
    }
    reads.sort_by_cached_key(|(members, part)| (members.count(capacity), part.operation.called));
    let mut instants: Vec<(u64, &Part<'_, SharedSet>)> = Vec::new();
    let (mut previous_members, mut clock) = (Members::default(), 0_u64);
    for (members, part) in reads {
        let last_read = clock;
        for number in previous_members.differences(members, capacity) {
            // An element that has vanished has no adds left.
            let element_adds = adds.remove(&number)?;
            let in_time = element_adds.iter().filter(|add| deadline(add) >= last_read);
            let first = in_time.min_by_key(|add| add.operation.called)?;
            clock = clock.max(first.operation.called);
            let taken = element_adds.iter().filter(|add| add.is_needed || add.place() == first.place());
            instants.extend(taken.map(|add| (last_read.max(add.operation.called), *add)));
        }
        clock = clock.max(part.operation.called);
        instants.push((clock, part));
        previous_members = members.clone();
    }
    let never_read = adds.into_values().flatten().filter(|add| add.is_needed);
    instants.extend(never_read.map(|add| (clock.max(add.operation.called), add)));
    // The sort is stable, so the rules also hold within one instant.
    instants.sort_by_key(|(at, _)| *at);
    instants.into_iter().map(|(at, part)| (at <= deadline(part)).then_some(part.place())).collect()
}

/// The last instant at which an operation can take effect.
fn deadline(part: &Part<'_, SharedSet>) -> u64 {
    let answer = part.operation.answer.as_ref();
    answer.map_or(u64::MAX, |answer| answer.at.max(part.operation.called))
}
