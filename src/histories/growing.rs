//! Decides without a search whether the history of a grow-only set is linearizable.
//!
//! Reads must come in the order of their sizes, and equal ones may come in the order of their calls. No add of an
//! element can precede the last read that lacks it, and one add must precede the first read that has it. An order
//! explains the reads exactly if it keeps these rules.
//!
//! Each operation greedily gets the earliest instant that the rules allow. If that is after its return, no order
//! exists.
//!
//! An operation ([`Part`]) `is_needed` if the order must contain it. The others, such as those that timed out, may
//! never have taken effect. Its `place` is its index in the history.

use super::set::{Input, Members, SharedSet, added, read};
use crate::checks::linearizable::Part;
use std::collections::BTreeMap;

/// `Ok` with a valid order, or `Err` with the index of the last operation to return if there is none. `None` if the
/// history has a remove, or no needed operation. Elements are numbers below `capacity`.
pub(super) fn decide(history: &[Part<'_, SharedSet>], capacity: usize) -> Option<Result<Vec<u32>, u32>> {
    if history.iter().any(|part| matches!(part.operation.input, Input::Remove(_))) {
        return None;
    }
    let needed = history.iter().filter(|part| part.is_needed);
    let (_, last) = needed.map(|part| (deadline(part), part.place())).max()?;
    Some(greedy_order(history, capacity).ok_or(last))
}

/// The indices of the operations in a valid order, or `None` if there is none.
fn greedy_order(history: &[Part<'_, SharedSet>], capacity: usize) -> Option<Vec<u32>> {
    let mut unplaced_adds: BTreeMap<usize, Vec<&Part<'_, SharedSet>>> = BTreeMap::new();
    let mut reads: Vec<(&Members, &Part<'_, SharedSet>)> = Vec::new();
    for part in history {
        if let Some(element) = added(part) {
            unplaced_adds.entry(element).or_default().push(part);
        } else if let Some((members, _)) = read(part) {
            reads.push((members, part));
        }
    }
    reads.sort_by_cached_key(|(members, part)| (members.count(capacity), part.operation.called));
    // The operations placed so far, each with the instant at which it takes effect.
    let mut instants: Vec<(u64, &Part<'_, SharedSet>)> = Vec::new();
    let mut previous_members = Members::default();
    let mut read_at = 0_u64;
    for (members, part) in reads {
        let previous_read_at = read_at;
        // Each element that is new in this read must be added between the previous read and this one.
        for element in previous_members.differences(members, capacity) {
            // This fails if the element was never added, or has vanished: an earlier read then took its adds.
            let adds = unplaced_adds.remove(&element)?;
            let still_possible = adds.iter().filter(|add| deadline(add) >= previous_read_at);
            let earliest = still_possible.min_by_key(|add| add.operation.called)?;
            read_at = read_at.max(earliest.operation.called);
            // One add explains the read. Other adds of the element are placed only if they must be.
            let placed = adds.iter().filter(|add| add.is_needed || add.place() == earliest.place());
            instants.extend(placed.map(|add| (previous_read_at.max(add.operation.called), *add)));
        }
        read_at = read_at.max(part.operation.called);
        instants.push((read_at, part));
        previous_members = members.clone();
    }
    // Elements that no read saw are added after the last read.
    let never_read = unplaced_adds.into_values().flatten().filter(|add| add.is_needed);
    instants.extend(never_read.map(|add| (read_at.max(add.operation.called), add)));
    // The sort is stable, so the rules also hold within one instant.
    instants.sort_by_key(|(at, _)| *at);
    instants.into_iter().map(|(at, part)| (at <= deadline(part)).then_some(part.place())).collect()
}

/// The last instant at which an operation can take effect.
fn deadline(part: &Part<'_, SharedSet>) -> u64 {
    let answer = part.operation.answer.as_ref();
    answer.map_or(u64::MAX, |answer| answer.at.max(part.operation.called))
}
