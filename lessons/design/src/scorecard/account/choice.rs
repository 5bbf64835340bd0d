//! Picks the few events of a run that explain its result.
//!
//! Each reason for failure has its own pattern. A double charge, for example, is explained by the fault, the first
//! charge, a lost message, the retry and the second charge. Events are identified by their indexes in the log.
//!
//! An index is `None` if no such event happened, and is then left out. `end` is always the event that ends the followed
//! request.

use super::{Event, EventLog, Strain};
use crate::protocol::{Message, Note};
use crate::scorecard::{Cell, Reason, TARGET_PERCENT};

/// The account of a run that passed has at most so many sentences.
const PASSED_MAX: usize = 4;
/// A share of served requests is near the minimum if it is within this many percentage points of it.
const NEAR_POINTS: u32 = 10;
/// That minimum is taken over this many further failures.
const FAILURES_AHEAD: usize = 100;

/// The bound for [`EventLog::last_before`] that excludes no event.
const END_OF_LOG: Option<usize> = None;

fn is_fault(event: &Event) -> bool {
    matches!(event, Event::Fault(input) if input.is_fault()) || matches!(event, Event::Rush)
}

/// Whether an event holds up or fails an attempt of the followed request.
fn is_trouble(event: &Event) -> bool {
    use Note::{Fails, NoServer, Queues, Refuses};
    matches!(
        event,
        Event::Lost { message: Message::Ask(..) | Message::Answer(..), .. }
            | Event::Note(NoServer { .. } | Queues { .. } | Refuses { .. } | Fails { .. })
    )
}

impl EventLog {
    /// The index of the last matching event before the index `before`, or in the whole log if that is `None`.
    fn last_before(&self, before: Option<usize>, is_wanted: fn(&Event) -> bool) -> Option<usize> {
        self.all[..before.unwrap_or(self.all.len())].iter().rposition(|it| is_wanted(&it.event))
    }

    fn first(&self, is_wanted: fn(&Event) -> bool) -> Option<usize> {
        self.all.iter().position(|it| is_wanted(&it.event))
    }

    /// The indexes of the events that explain a cell, in no particular order.
    pub(super) fn choose(&self, cell: &Cell) -> Vec<usize> {
        let end = self.first(|it| matches!(it, Event::End { .. } | Event::Note(Note::ToldOfCard { .. })));
        let commit = self.last_before(end, |it| matches!(it, Event::Commit(_)));
        let charge = self.first(|it| matches!(it, Event::Note(Note::Charges { .. })));
        let deletion = self.first(|it| matches!(it, Event::Note(Note::Deletes { .. })));
        let deferral = self.first(|it| matches!(it, Event::Note(Note::Defers { .. })));
        let indexes = match cell.reason {
            Some(Reason::Deleted) => {
                vec![
                    commit,
                    end,
                    deletion,
                    self.last_before(END_OF_LOG, |it| matches!(it, Event::Note(Note::Restores { .. }))),
                ]
            }
            Some(Reason::SplitBrain | Reason::NotCopied) => {
                let takeover = self.first(|it| matches!(it, Event::Note(Note::TakesOver)));
                let alone = self.last_before(commit, |it| matches!(it, Event::Note(Note::GoesAlone)));
                // It often takes several faults to lose an order.
                let faults = (0..self.all.len()).filter(|index| is_fault(&self.all[*index].event));
                faults.map(Some).chain([alone, commit, end, takeover]).collect()
            }
            Some(Reason::ChargedTwice) => {
                let again = self.first(|it| matches!(it, Event::Note(Note::ChargesAgain { .. })));
                let repeat =
                    self.last_before(again, |it| matches!(it, Event::Retry(_) | Event::Note(Note::Defers { .. })));
                let loss =
                    self.last_before(again, |it| matches!(it, Event::Lost { .. })).filter(|loss| Some(*loss) > charge);
                vec![self.last_before(again, is_fault), charge, loss, repeat, again]
            }
            Some(Reason::NotCharged) => {
                let declined = self.first(|it| matches!(it, Event::Note(Note::DeclinesCard { .. })));
                vec![self.last_before(END_OF_LOG, is_fault), commit, deferral, end, declined]
            }
            Some(Reason::Gone) => vec![commit, end, self.last_before(END_OF_LOG, is_fault)],
            Some(Reason::Late) => {
                let retry = self.last_before(end, |it| matches!(it, Event::Retry(_)));
                vec![self.last_before(end, is_fault), self.last_before(retry.or(end), is_trouble), retry, commit, end]
            }
            Some(reason) => self.choose_for_unserved(reason, end),
            // The run has passed.
            None => {
                let fault = self.last_before(end, is_fault).or(deletion);
                // The election of term 1 is part of a normal start.
                let elected = self.last_before(end, |it| matches!(it, Event::Note(Note::Elected { term: 2.. })));
                let candidacy =
                    elected.and(self.last_before(elected, |it| matches!(it, Event::Note(Note::Stands { .. }))));
                let by_importance =
                    [end, fault, candidacy, elected, self.last_before(end, is_trouble), deferral, commit, charge];
                return by_importance.into_iter().flatten().take(PASSED_MAX).collect();
            }
        };
        indexes.into_iter().flatten().collect()
    }

    /// For a request that was not served: the fault, its effect on the primary, what the request ran into, its end, and
    /// how many other requests failed.
    fn choose_for_unserved(&self, reason: Reason, end: Option<usize>) -> Vec<Option<usize>> {
        let trouble = self.last_before(end, is_trouble);
        // An overloaded shop fails with or without the fault.
        let fault = self.last_before(trouble.or(end), is_fault).filter(|_| reason != Reason::Overloaded);
        let strain = match reason {
            Reason::NoMajority => Some(Strain::NoMajority),
            Reason::NoLease => Some(Strain::NoLease),
            Reason::WaitsForStandby | Reason::OldPrimary => Some(Strain::WaitsForStandby),
            Reason::DatabaseBusy | Reason::DatabaseSmall | Reason::NoCache | Reason::Overloaded | Reason::Storm => {
                Some(Strain::Busy)
            }
            _ => None,
        };
        // The first event between the fault and the end at which the primary comes under that strain.
        let is_cause = |index: &usize| matches!(self.all[*index].event, Event::Strain(it) if Some(it) == strain);
        let cause = (fault.unwrap_or(0)..end.unwrap_or(0)).find(is_cause);
        let mut indexes = vec![fault, cause, trouble, end, end.and_then(|end| self.low_point(end))];
        let is_simultaneous = |index: &usize| {
            is_fault(&self.all[*index].event) && fault.is_some_and(|it| self.all[it].at == self.all[*index].at)
        };
        // Faults that struck together are all included, except message loss: its two faults are the two directions of
        // one link, and would give the same sentence.
        indexes.extend((0..self.all.len()).filter(|_| reason != Reason::LostMessage).filter(is_simultaneous).map(Some));
        // A retry storm outlasts its fault, so the restart is shown too. `Event::Fault` includes restarts.
        if reason == Reason::Storm {
            indexes.push(self.last_before(end, |it| matches!(it, Event::Fault(_))));
        }
        indexes
    }

    /// The first event from `after` on at which the share of served requests is below the target, and near its minimum.
    fn low_point(&self, after: usize) -> Option<usize> {
        let mut shares = self.all.iter().enumerate().skip(after).filter_map(|(index, it)| match it.event {
            Event::Served { percent } if percent < TARGET_PERCENT => Some((index, percent)),
            _ => None,
        });
        let lowest = shares.clone().take(FAILURES_AHEAD).map(|(_, percent)| percent).min()?;
        shares.find(|(_, percent)| *percent <= lowest + NEAR_POINTS).map(|(index, _)| index)
    }
}
