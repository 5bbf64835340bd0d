//! *Why?*: the causes of an event.
//!
//! A record names one cause, and that of a timeout is the handler that armed it. A reader asks why nothing came in time,
//! so the chain also gets what went missing while the timer ran.
//!
//! For example, a client's timeout is traced to its lost request or reply (`lost_effects`), and a follower's election
//! timeout to the crash of the leader whose heartbeat last reset it (`cause_of_silence`).
//!
//! A record's `blame` is the fault that made it happen, if any.

use super::session::Session;
use crate::session::api::views::{EventKind, EventRow, PropertyView};
use crate::session::lesson::aftermath::Cause;
use crate::session::world::trace::{AnyEvent, AnyRecord, Trace};
use engine::checks::Verdict;
use engine::i18n::Lang;
use engine::sim::{Input, MessageFault, Micros, NodeFault, RecordId};

/// The longest chain of causes that *Why?* shows, counting repeated events once.
const WHY_MAX: usize = 40;
/// How many records before the event are searched for losses.
const RECORDS_MAX: u32 = 20_000;
/// How many timers in the chain are examined, the latest first.
const TIMERS_MAX: usize = 32;
/// A timer that rearms itself more often than this in a row is periodic, and not a timeout.
const ROUNDS_MAX: usize = 8;
/// The most losses that are added to a chain.
const LOSSES_MAX: usize = 3;
/// How many of the latest stalls are considered: faults that keep messages waiting, and their repairs.
const STALLS_MAX: usize = 64;

/// Something that a timer waited for in vain.
struct Loss {
    /// The last record in its chain of messages and timers.
    end: RecordId,
    /// The fault that stopped it, unless that was chance.
    fault: Option<RecordId>,
    /// Only the part of that chain after this record is shown.
    since: RecordId,
}

impl Session {
    /// The causes of a record in order, and last the record itself.
    pub(super) fn causes(&self, id: RecordId, lang: Lang) -> Vec<EventRow> {
        let trace = &*self.branch().trace;
        let mut found = Vec::new();
        for record in ancestry(trace, id) {
            add(&mut found, &record);
        }
        for loss in self.losses(id, lang) {
            loss.add_to_chain(trace, id, &mut found);
        }
        let further = self.further_causes(id);
        for cause in &further {
            insert(&mut found, cause.record);
        }
        let records = found.into_iter().rev().filter_map(|id| trace.head(id));
        let mut rows: Vec<EventRow> = records.map(|record| self.row(&record, lang)).collect();
        for row in &mut rows {
            if let Some(remark) = further.iter().find(|it| it.record == row.id).and_then(|it| it.remark.as_ref()) {
                row.words += lang.pick(". ", "。");
                row.words += remark.get(lang);
            }
        }
        // Keep the end of the chain: count changes of text from the back, and cut where they reach the limit.
        let mut different = 0;
        let reaches_limit = |pair: &[EventRow]| {
            different += usize::from(pair[0].words != pair[1].words);
            different == WHY_MAX
        };
        let left_out = rows.windows(2).rposition(reaches_limit);
        rows.split_off(left_out.map_or(0, |index| index + 1))
    }

    /// What the lesson adds, if a property is violated at this record.
    fn further_causes(&self, id: RecordId) -> Vec<Cause> {
        let is_violated_here =
            |it: &PropertyView| matches!(&it.verdict, Verdict::Violated(mark, _) if mark.record == id);
        if !self.properties().iter().any(is_violated_here) {
            return Vec::new();
        }
        self.state.world.further_causes(self.trace(), id.0.saturating_sub(RECORDS_MAX)..id.0 + 1)
    }

    /// The losses behind the timers among a record's causes: one for each fault, the nearest to the record first.
    fn losses(&self, id: RecordId, lang: Lang) -> Vec<Loss> {
        let trace = &*self.branch().trace;
        let oldest = id.0.saturating_sub(RECORDS_MAX);
        let stalls = trace.range(oldest, id.0).rev().filter(is_stall_or_cure);
        let stalls: Vec<AnyRecord> = stalls.take(STALLS_MAX).collect();
        // A timer that was fired by hand waited for nothing.
        let ran_out = |record: &AnyRecord| record.kind == EventKind::Timer && record.blame.is_none();
        let waits = ancestry(trace, id).filter(ran_out).take(TIMERS_MAX);
        // For each timer: whether its own previous firing armed it, and what was lost while it ran.
        let waits = waits.filter_map(|fired| {
            let armed = trace.head(fired.cause.filter(|armed| armed.0 >= oldest)?)?;
            let rearmed_itself = self.row(&armed, lang).words == self.row(&fired, lang).words;
            let mut losses = Vec::from_iter(cause_of_silence(trace, &armed, &fired, oldest));
            losses.extend(lost_effects(trace, &armed, &fired, &stalls));
            Some((rearmed_itself, losses))
        });
        let mut waits: Vec<(bool, Vec<Loss>)> = waits.collect();
        let mut all: Vec<Loss> = Vec::new();
        // Consecutive firings that rearmed themselves are the rounds of one timer.
        for rounds in waits.chunk_by_mut(|(rearmed, _), (next_rearmed, _)| *rearmed && *next_rearmed) {
            // Skip periodic timers: those that rearm themselves very often, or also fire when nothing is lost.
            if rounds.len() > ROUNDS_MAX || rounds.iter().any(|(_, losses)| losses.is_empty()) {
                continue;
            }
            for loss in rounds.iter_mut().flat_map(|(_, losses)| losses.drain(..)) {
                if all.len() < LOSSES_MAX && all.iter().all(|known| known.fault != loss.fault) {
                    all.push(loss);
                }
            }
        }
        all
    }
}

impl Loss {
    /// Adds to the causes of `event`: the fault, the records that led to the loss, and the notes that they caused.
    fn add_to_chain(&self, trace: &dyn Trace, event: RecordId, found: &mut Vec<RecordId>) {
        if let Some(fault) = self.fault {
            insert(found, fault);
        }
        for record in ancestry(trace, self.end).take_while(|record| record.id > self.since) {
            add(found, &record);
            let after = (record.id.0 + 1..event.0).map_while(|id| trace.head(RecordId(id)));
            for effect in after.take_while(|effect| effect.step == record.step) {
                if effect.kind == EventKind::Note && effect.cause == Some(record.id) {
                    insert(found, effect.id);
                }
            }
        }
    }
}

/// A record, its cause, and so on.
fn ancestry(trace: &dyn Trace, id: RecordId) -> impl Iterator<Item = AnyRecord<'_>> {
    core::iter::successors(trace.head(id), |record| trace.head(record.cause?))
}

/// Adds a record and its fault. A fault needs no explanation: it is listed, but its causes are not followed.
fn add(found: &mut Vec<RecordId>, record: &AnyRecord) {
    for id in [Some(record.id), record.blame].into_iter().flatten() {
        insert(found, id);
    }
}

/// Adds `id` once. The list is in descending order, so adding ever older causes only appends.
fn insert(found: &mut Vec<RecordId>, id: RecordId) {
    let index = found.partition_point(|known| *known > id);
    if found.get(index) != Some(&id) {
        found.insert(index, id);
    }
}

/// Follows the messages and timers that descend from the handler that `armed` a timer. Returns those that were lost,
/// stalled or ended by a crash before the timer `fired`.
fn lost_effects(trace: &dyn Trace, armed: &AnyRecord, fired: &AnyRecord, stalls: &[AnyRecord]) -> Vec<Loss> {
    let since = armed.id;
    // The descendants in order, each with whether it has a descendant itself.
    let mut descendants = vec![(since, true)];
    let mut losses = Vec::new();
    let mut crashes = Vec::new();
    for record in trace.range(since.0 + 1, fired.id.0) {
        if is_crash(&record) {
            crashes.push(record);
        }
        let parent = descendants.binary_search_by_key(&record.cause, |(id, _)| Some(*id));
        let goes_on = matches!(record.kind, EventKind::Message | EventKind::Timer);
        // What the node's other timers set going is not what this one waits for.
        let is_own_timer = record.kind == EventKind::Timer && record.node == fired.node;
        let Some(parent) = parent.ok().filter(|_| goes_on && !is_own_timer) else {
            continue;
        };
        let (_, has_child) = &mut descendants[parent];
        *has_child = true;
        let (end, fault) = (record.id, record.blame);
        match record.what {
            AnyEvent::MessageEnd { lost: Some(_), .. } => losses.push(Loss { end, fault, since }),
            _ => descendants.push((end, false)),
        }
    }
    // A chain that just ends is a loss too, if its last message was stalled or its node crashed later.
    let leaves = descendants.iter().filter(|(_, has_child)| !has_child);
    for end in leaves.filter_map(|(id, _)| trace.head(*id)) {
        let fault = match end.what {
            AnyEvent::Sent => stall(trace, &end, fired, stalls),
            _ => crashes.iter().find(|crash| crash.id > end.id && crash.node == end.node).map(|crash| crash.id),
        };
        let end = end.id;
        losses.extend(fault.map(|_| Loss { end, fault, since }));
    }
    losses
}

/// Why nothing more came from the node whose message armed a timer: its crash, or the first loss.
fn cause_of_silence(trace: &dyn Trace, armed: &AnyRecord, fired: &AnyRecord, oldest: u32) -> Option<Loss> {
    let AnyEvent::MessageEnd { from, to, .. } = armed.what else {
        return None;
    };
    let mut first = None;
    // The sender may have crashed while that message was on its way.
    for record in trace.range(armed.cause?.0.max(oldest), fired.id.0) {
        let (end, mut fault) = (record.id, record.blame);
        match record.what {
            AnyEvent::MessageEnd { from: a, to: b, lost, .. } if (a, b) == (from, to) && end > armed.id => {
                // If a later message arrived, the sender was not silent, and the result is `None`.
                lost?;
            }
            _ if is_crash(&record) && record.node == Some(from) => fault = Some(end),
            _ => continue,
        }
        // Only this record is shown, without its causes.
        let since = RecordId(end.0 - 1);
        first.get_or_insert(Loss { end, fault, since });
    }
    first
}

/// The fault that kept a message on its way until a timer `fired`: one that struck the message, or its receiver.
fn stall(trace: &dyn Trace, sent: &AnyRecord, fired: &AnyRecord, stalls: &[AnyRecord]) -> Option<RecordId> {
    let (message, to) = trace.sent(sent.id)?;
    let mut before = stalls.iter().filter(|fault| fault.id < fired.id);
    let latest = before.find(|fault| match fault.what {
        AnyEvent::Input(Input::Message(struck, _)) => *struck == message,
        _ => fault.node == Some(to),
    })?;
    let is_cure =
        matches!(latest.what, AnyEvent::Input(Input::Node(_, NodeFault::Resume | NodeFault::Slow(Micros::ZERO))));
    (!is_cure).then_some(latest.id)
}

fn is_stall_or_cure(record: &AnyRecord) -> bool {
    matches!(
        record.what,
        AnyEvent::Input(
            Input::Message(_, MessageFault::Hold | MessageFault::Delay(_))
                | Input::Node(_, NodeFault::Pause | NodeFault::Resume | NodeFault::Slow(_))
        )
    )
}

fn is_crash(record: &AnyRecord) -> bool {
    matches!(record.what, AnyEvent::TornWrite | AnyEvent::Input(Input::Node(_, NodeFault::Crash)))
}
