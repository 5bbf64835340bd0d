//! The differences between a run with an act and the same run without it.
//!
//! An act shifts later random draws, so the two differ in when things happen and to whom, even if the act is harmless.
//! Only what happens is compared.
//!
//! Notes and requests are paired between the two runs. What has no partner, or differs from it, becomes a `Finding`,
//! unless chance explains it. For example, another node timing out first is chance, but a second charge is a finding.
//!
//! `with` is the run that has the act. A lesson ranks each note `Major` or `Minor`. A note's `values` are its whole
//! content, and its `kind` is that content without numbers and nodes. A `Call` is a client's request.

use super::act::Gesture;
use super::observed::{Call, Note, ObservedRun, without_digits};
use crate::session::lesson::rows::Rank;
use crate::session::world::trace::{AnyEvent, AnyRecord};
use engine::checks::Verdict;
use engine::i18n::Lang;
use engine::sim::{Input, MessageFault, Micros, NodeId, RecordId};

/// An answer is late or early if it is off by this much, and by half of the time that it takes without the act. After a
/// delay, this much later is enough.
const LATE_MIN: Micros = Micros::from_ms(20);

/// With at least this many nodes, replies that differ only in their numbers may do so by chance.
const MANY_NODES: u16 = 16;

/// A note is routine only if both runs have this many of its kind.
const ROUTINE_MAJOR_MIN: usize = 6;
const ROUTINE_MINOR_MIN: usize = 3;

/// The `Finding::kind` of every finding about how a request ends.
pub(super) const REQUEST_END: &str = "end";

/// The values of `Finding::weight`.
mod weight {
    pub(crate) const VIOLATION: u8 = 9;
    pub(crate) const GAUGE_MOVED: u8 = 9;
    pub(crate) const CAUSE_OF_VIOLATION: u8 = 8;
    pub(crate) const REQUEST_LOST: u8 = 8;
    pub(crate) const NEW_REPLY: u8 = 8;
    pub(crate) const GAVE_UP: u8 = 7;
    pub(crate) const MAJOR_NOTE: u8 = 7;
    pub(crate) const TIMING: u8 = 6;
    pub(crate) const UNANSWERED: u8 = 6;
    pub(crate) const MISSING_NOTE: u8 = 5;
    pub(crate) const OTHER_NUMBERS: u8 = 5;
    pub(crate) const DELAYED_MESSAGE: u8 = 5;
    pub(crate) const MINOR_NOTE: u8 = 4;
    pub(crate) const MESSAGE: u8 = 3;
    pub(crate) const PERIODIC_MESSAGE: u8 = 0;
}

/// How the runs differ.
#[derive(Copy, Clone, PartialEq, Debug)]
pub(super) enum Difference {
    /// A message is lost, one that was delayed or copied arrives, or a request sets out. This is the act itself at work.
    Direct,
    /// Only the run with the act has a note, or the end of a request.
    Added,
    /// Only the run without the act has one.
    Missing,
    /// A reply has other content, or a reply or a note comes at another time.
    Changed,
    /// A property is violated.
    Broken,
    /// The gauge (a metric of the lesson) with this index differs. The values are: before the act, with it, without it.
    Moved(usize, [u32; 3]),
}

#[derive(Clone, PartialEq, Debug)]
pub(super) struct Finding {
    pub difference: Difference,
    pub at: Micros,
    pub node: Option<NodeId>,
    /// Its importance, from 0 to 9.
    pub weight: u8,
    /// What it is about, such as a note's kind or a property's id. Only one finding of each kind is reported.
    pub kind: String,
    /// The note that only the run with the act has, and its rank.
    pub added_note: Option<(RecordId, Rank)>,
}

impl Finding {
    fn new(difference: Difference, (at, node): (Micros, NodeId), weight: u8, kind: &str) -> Self {
        Self { difference, at, node: Some(node), weight, kind: kind.to_owned(), added_note: None }
    }

    pub fn is_direct(&self) -> bool {
        matches!(self.difference, Difference::Direct)
    }

    /// Its place in time. Of those at one time, the act itself comes first, and a broken property after its cause.
    pub fn order(&self) -> (Micros, bool, bool) {
        let is_broken = matches!(self.difference, Difference::Broken);
        (self.at, !self.is_direct(), is_broken)
    }
}

pub(super) struct Comparison<'a> {
    pub act: Gesture<'a>,
    pub with: &'a ObservedRun,
    pub without: &'a ObservedRun,
    /// The nodes that the act struck.
    pub touched: &'a [NodeId],
}

impl Comparison<'_> {
    /// All differences, in no order.
    pub fn findings(&self) -> Vec<Finding> {
        let mut found = Vec::new();
        self.direct(&mut found);
        found.extend(self.lost_request());
        self.notes(&mut found);
        self.late_notes(&mut found);
        self.gauges(&mut found);
        found.extend(self.with.calls.iter().filter_map(|call| self.ended(call)));
        found.extend(self.without.calls.iter().filter_map(|call| self.unanswered(call)));
        let properties = self.with.run.properties().into_iter().zip(self.without.run.properties());
        for (with, without) in properties {
            if let (Verdict::Violated(mark, _), false) =
                (with.verdict, matches!(without.verdict, Verdict::Violated(..)))
            {
                let node = self.with.run.trace().head(mark.record).and_then(|record| record.node);
                for cause in &mut found {
                    if cause.at == mark.at && matches!(cause.difference, Difference::Added) {
                        cause.weight = cause.weight.max(weight::CAUSE_OF_VIOLATION);
                    }
                }
                let difference = Difference::Broken;
                found.push(Finding {
                    difference,
                    at: mark.at,
                    node,
                    weight: weight::VIOLATION,
                    kind: with.id.to_owned(),
                    added_note: None,
                });
            }
        }
        found
    }

    /// The first periodic message that the act strikes, and the first other one.
    fn direct(&self, found: &mut Vec<Finding>) {
        let (trace, after) = (self.with.run.trace(), self.act.step() + self.act.0.len() as u32);
        let is_act = |fault: Option<RecordId>| {
            let fault = fault.and_then(|id| trace.head(id));
            fault.is_some_and(|fault| (self.act.step()..after).contains(&fault.step))
        };
        let is_affected = |record: &AnyRecord| match (record.what, self.act.first()) {
            (AnyEvent::Sent, Input::Request(..)) => record.step == self.act.step(),
            (
                AnyEvent::MessageEnd { message, .. },
                Input::Message(struck, MessageFault::Delay(_) | MessageFault::Release),
            ) => message == *struck,
            (AnyEvent::MessageEnd { .. }, Input::Message(_, MessageFault::Duplicate)) => {
                is_act(record.cause.and_then(|sent| trace.head(sent)?.blame))
            }
            (AnyEvent::MessageEnd { lost: Some(_), .. }, _) => is_act(record.blame),
            _ => false,
        };
        for is_periodic in [false, true] {
            let mut struck = self.with.records().filter(is_affected);
            let first = struck.find(|record| trace.is_periodic(record.id) == is_periodic);
            if let Some(AnyRecord { at, node: Some(node), .. }) = first {
                let weight = match is_periodic {
                    _ if self.is_delay() => weight::DELAYED_MESSAGE,
                    true => weight::PERIODIC_MESSAGE,
                    false => weight::MESSAGE,
                };
                found.push(Finding::new(Difference::Direct, (at, node), weight, "message"));
            }
        }
    }

    /// If the act is a request: the first message lost on a link that loses none in the other run. This reveals the
    /// effect of an earlier fault.
    fn lost_request(&self) -> Option<Finding> {
        let Input::Request(..) = self.act.first() else {
            return None;
        };
        let lost_between = |copy: &ObservedRun, record: &AnyRecord| match record.what {
            AnyEvent::MessageEnd { from, to, lost: Some(_), .. } if !copy.run.trace().is_periodic(record.id) => {
                Some((from, to))
            }
            _ => None,
        };
        let usual: Vec<_> = self.without.records().filter_map(|record| lost_between(self.without, &record)).collect();
        let is_new = |record: &AnyRecord| lost_between(self.with, record).is_some_and(|link| !usual.contains(&link));
        let record = self.with.records().find(is_new)?;
        Some(Finding::new(Difference::Added, (record.at, record.node?), weight::REQUEST_LOST, "lost"))
    }

    /// The notes that only one of the runs has.
    fn notes(&self, found: &mut Vec<Finding>) {
        let mut added: Vec<&Note> = self.with.notes.iter().collect();
        let mut missing: Vec<&Note> = self.without.notes.iter().collect();
        // Remove the notes that are equal in both runs.
        missing.retain(|note| {
            take_nearest(&mut added, note, |other| other.node == note.node && other.values == note.values).is_none()
        });
        // Remove routine notes, except a major one that replaces no other and is not a usual repeat: a second charge.
        let is_extra = |note: &Note| {
            note.rank == Rank::Major
                && !missing.iter().any(|other| other.kind == note.kind)
                && self.without.notes.iter().filter(|other| other.values == note.values).count() <= 1
        };
        added.retain(|note| is_extra(note) || !self.is_routine(note));
        // Pair each remaining note with one of its kind that it replaces, preferably at the same node.
        for note in added {
            let is_alike = |other: &Note| other.kind == note.kind;
            let instead = take_nearest(&mut missing, note, |other| is_alike(other) && other.node == note.node)
                .or_else(|| take_nearest(&mut missing, note, is_alike));
            // The same thing at another node is chance, unless the act struck the node that would have done it.
            let is_significant = instead.is_none_or(|other| {
                note.rank == Rank::Major && (other.node == note.node || self.touched.contains(&other.node))
            });
            if is_significant {
                let weight = if note.rank == Rank::Major { weight::MAJOR_NOTE } else { weight::MINOR_NOTE };
                let finding = Finding::new(Difference::Added, (note.at, note.node), weight, &note.kind);
                found.push(Finding { added_note: Some((note.record, note.rank)), ..finding });
            }
        }
        // A major note without a partner is missing, unless its node still makes a note of that kind.
        let is_missed = |note: &&Note| self.touched.contains(&note.node) || !self.is_routine(note);
        missing.retain(|note| note.rank == Rank::Major && is_missed(note));
        for note in missing {
            if !self.with.notes.iter().any(|other| other.node == note.node && other.kind == note.kind) {
                found.push(Finding::new(Difference::Missing, (note.at, note.node), weight::MISSING_NOTE, &note.kind));
            }
        }
    }

    /// Major notes that occur once in each run, but come later with the act, by at least the lesson's recovery time.
    fn late_notes(&self, found: &mut Vec<Finding>) {
        let time_if_unique = |run: &ObservedRun, like: &Note| {
            let mut alike = run.notes.iter().filter(|note| note.node == like.node && note.values == like.values);
            alike.next().filter(|_| alike.next().is_none()).map(|note| note.at)
        };
        for note in self.with.notes.iter().filter(|note| note.rank == Rank::Major) {
            let usual = time_if_unique(self.with, note).and(time_if_unique(self.without, note));
            if usual.is_some_and(|usual| note.at >= usual + self.with.run.pace()) {
                found.push(Finding::new(Difference::Changed, (note.at, note.node), weight::TIMING, &note.kind));
            }
        }
    }

    /// Each gauge that differs noticeably in two consecutive readings. The finding has the time of the second.
    fn gauges(&self, found: &mut Vec<Finding>) {
        let (with, without) = (&self.with.readings, &self.without.readings);
        for (index, gauge) in self.with.gauges(self.with.run.now, Lang::En).into_iter().enumerate() {
            let values = |nth: usize| {
                let value = |(_, all_gauges): &(Micros, Vec<u32>)| all_gauges.get(index).copied();
                let before_act = value(without.first()?)?;
                Some([before_act, value(&with[nth])?, value(&without[nth])?])
            };
            let differs = |nth: usize| {
                values(nth).filter(|[_, with, without]| with.abs_diff(*without) >= gauge.noticeable.max(1))
            };
            // Reading 0 is taken at the act, so the first pair is readings 1 and 2.
            if let Some((nth, values)) =
                (2..with.len()).find_map(|nth| Some((nth, differs(nth - 1).and(differs(nth))?)))
            {
                found.push(Finding {
                    difference: Difference::Moved(index, values),
                    at: with[nth].0,
                    node: None,
                    weight: weight::GAUGE_MOVED,
                    kind: gauge.name.to_owned(),
                    added_note: None,
                });
            }
        }
    }

    /// Whether such notes come again and again in both runs, about as often.
    fn is_routine(&self, note: &Note) -> bool {
        let count = |run: &ObservedRun| run.notes.iter().filter(|other| other.kind == note.kind).count();
        let (with, without) = (count(self.with), count(self.without));
        let count_min = if note.rank == Rank::Major { ROUTINE_MAJOR_MIN } else { ROUTINE_MINOR_MIN };
        with.min(without) >= count_min && with.max(without) < 2 * with.min(without)
    }

    /// The same request in the other run. A request that is the act shifts the numbers of its client's later ones.
    fn counterpart<'a>(&self, call: &Call, run: &'a ObservedRun) -> Option<&'a Call> {
        let is_same =
            |other: &&Call| (other.client, other.op) == (call.client, call.op) && other.request == call.request;
        run.calls.iter().find(is_same).filter(|other| {
            let began_before_act = call.invoked < run.first;
            !self.is_request_to(call.client) || began_before_act || call.invoked_at == other.invoked_at
        })
    }

    fn is_delay(&self) -> bool {
        matches!(self.act.first(), Input::Message(_, MessageFault::Delay(_)))
    }

    /// When one run first has an answer or a note that the other has at another time, or not at all.
    pub(crate) fn first_shift(&self) -> Option<Micros> {
        let first_in = |run: &ObservedRun, other: &ObservedRun| {
            let answers = run.calls.iter().filter_map(|call| {
                let (at, twin) = (call.end.as_ref()?.at, self.counterpart(call, other));
                let end = twin.and_then(|twin| twin.end.as_ref());
                end.is_none_or(|end| end.at != at).then_some(at)
            });
            let has_twin = |note: &Note| {
                let mut notes = other.notes.iter();
                notes.any(|it| (it.at, it.node) == (note.at, note.node) && it.values == note.values)
            };
            let mut notes = run.notes.iter();
            let note = notes.find(|note| !has_twin(note));
            answers.chain(note.map(|note| note.at)).min()
        };
        let firsts = [first_in(self.with, self.without), first_in(self.without, self.with)];
        firsts.into_iter().flatten().min()
    }

    fn is_request_to(&self, client: NodeId) -> bool {
        matches!(self.act.first(), Input::Request(asked, _) if *asked == client)
    }

    /// A request that ends in the run with the act.
    fn ended(&self, call: &Call) -> Option<Finding> {
        let (end, other) = (call.end.as_ref()?, self.counterpart(call, self.without));
        let finding = |difference, weight, kind| Some(Finding::new(difference, (end.at, call.client), weight, kind));
        let other_end = other.and_then(|other| other.end.as_ref());
        match (&end.reply, other_end.map(|end| &end.reply)) {
            // The client gives up in both runs.
            (None, Some(None)) => None,
            // It gives up only with the act.
            (None, _) => finding(Difference::Added, weight::GAVE_UP, REQUEST_END),
            // It is answered in both runs, so the content and the time are compared.
            (Some(reply), Some(Some(usual))) => {
                let other_end = other_end?;
                let shift = end.at.max(other_end.at) - end.at.min(other_end.at);
                if reply != usual {
                    let only_numbers_differ = without_digits(reply) == without_digits(usual);
                    // In a crowd, the order of arrival alone changes numbers such as those of receipts.
                    let is_chance = only_numbers_differ
                        && self.with.run.state.world.node_count() >= MANY_NODES
                        && !self.touched.contains(&call.client);
                    let weight = if only_numbers_differ { weight::OTHER_NUMBERS } else { weight::NEW_REPLY };
                    finding(Difference::Changed, weight, REQUEST_END).filter(|_| !is_chance)
                } else {
                    let usual_wait = other_end.at - other?.invoked_at;
                    let is_large_shift = shift + shift >= usual_wait;
                    let is_delayed = self.is_delay() && end.at > other_end.at;
                    if shift >= LATE_MIN && (is_large_shift || is_delayed) {
                        finding(Difference::Changed, weight::TIMING, REQUEST_END)
                    } else {
                        None
                    }
                }
            }
            // It is answered only with the act.
            // A request that the other run never makes says nothing, unless it is the act.
            (Some(_), _) => {
                let is_act = self.is_request_to(call.client);
                let is_in_both = other.is_some() || call.invoked < self.with.first;
                finding(Difference::Added, weight::NEW_REPLY, REQUEST_END).filter(|_| is_act || is_in_both)
            }
        }
    }

    /// A request that is answered without the act, while with it its client goes on waiting or crashes.
    fn unanswered(&self, call: &Call) -> Option<Finding> {
        let end = call.end.as_ref().filter(|end| end.reply.is_some())?;
        let waits = match self.counterpart(call, self.with) {
            Some(other) => other.end.is_none() && other.invoked_at <= end.at,
            None => call.invoked < self.without.first,
        };
        waits.then(|| Finding::new(Difference::Missing, (end.at, call.client), weight::UNANSWERED, REQUEST_END))
    }
}

/// Removes the matching note that is nearest in time. Of a note that repeats, the one left over is then the extra one.
fn take_nearest<'a>(notes: &mut Vec<&'a Note>, to: &Note, matches: impl Fn(&Note) -> bool) -> Option<&'a Note> {
    let matching = notes.iter().enumerate().filter(|(_, note)| matches(note));
    let (index, _) = matching.min_by_key(|(_, note)| note.at.0.abs_diff(to.at.0))?;
    Some(notes.remove(index))
}
