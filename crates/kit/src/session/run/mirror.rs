//! Repeats the acts of one run (the *model*) at the same times in another (the *copy*).
//!
//! Message ids differ between the runs. So an act on the third vote from S1 to S2 in the model waits for the third vote
//! from S1 to S2 in the copy.

use super::session::Session;
use crate::session::script::Entry;
use crate::session::world::trace::{AnyEvent, MessageType};
use engine::sim::{Input, MessageId, Micros, NodeId};

/// A message's sender, receiver and type.
type MessageKind = (NodeId, NodeId, MessageType);

/// The messages that a run has sent from this record on.
fn sendings(run: &Session, from: u32) -> impl Iterator<Item = (MessageId, MessageKind)> {
    let trace = run.trace();
    let records = trace.range(from, u32::MAX);
    let sent = records.filter(|record| matches!(record.what, AnyEvent::Sent));
    sent.filter_map(|record| {
        let (id, to) = trace.sent(record.id)?;
        Some((id, (record.node?, to, trace.message_type(record.id)?)))
    })
}

/// An act that has yet to be repeated.
struct Pending {
    /// Its index among the acts.
    index: usize,
    /// The act as it was in the model.
    entry: Entry,
    /// Whether, in the model, it came before an event that was due at the same time.
    precedes_event: bool,
    /// Its time and input in the copy.
    at: Micros,
    input: Input,
    /// Until its message is found: that message's kind, and how many of the kind are still to come before it.
    awaits: Option<(MessageKind, usize)>,
}

/// The kind of a message of the model, and how many of the kind went before it.
fn kind_and_ordinal(model: &Session, id: MessageId) -> Option<(MessageKind, usize)> {
    let (_, kind) = sendings(model, 0).find(|(sent, _)| *sent == id)?;
    let before = sendings(model, 0).take_while(|(sent, _)| *sent != id);
    let count = before.filter(|(_, other)| *other == kind).count();
    Some((kind, count))
}

/// Adapts the input of the act with this index to the copy; `None` if it has no counterpart there.
pub(crate) type Translate<'a> = &'a dyn Fn(usize, Input, &Session) -> Option<Input>;

/// Repeats every input as it is.
pub(crate) const UNCHANGED: Translate<'static> = &|_, input, _| Some(input);

/// The acts that a run has yet to repeat. Each method takes that run.
#[derive(Default)]
pub(crate) struct Mirror {
    pending: Vec<Pending>,
    refused: Vec<Entry>,
    /// How many records have been searched for messages.
    records_read: u32,
    /// The steps of the last act, in the model and in the copy.
    last_steps: (u32, u32),
}

impl Mirror {
    /// Takes acts of the `model`, each with its value for `Pending::precedes_event`. `first_steps` are the step counts
    /// of the model and the copy at a point where the two runs correspond.
    pub fn new(model: &Session, acts: &[(&Entry, bool)], first_steps: (u32, u32)) -> Self {
        let pending = |(index, &(entry, precedes_event)): (usize, &(&Entry, bool))| {
            let awaits = match entry.input {
                Input::Message(id, _) => kind_and_ordinal(model, id),
                _ => None,
            };
            Pending { index, entry: entry.clone(), precedes_event, at: entry.at, input: entry.input.clone(), awaits }
        };
        Self { pending: acts.iter().enumerate().map(pending).collect(), last_steps: first_steps, ..Self::default() }
    }

    pub fn has_acts(&self) -> bool {
        !self.pending.is_empty()
    }

    /// The index in `pending` and the time of the earliest act that waits for no message.
    pub fn next_act(&self) -> Option<(usize, Micros)> {
        let ready = self.pending.iter().enumerate().filter(|(_, it)| it.awaits.is_none());
        ready.map(|(index, it)| (index, it.at)).min_by_key(|(_, at)| *at)
    }

    /// Takes the run's next step or does the next act, whichever is first. False if neither is due by `until`.
    pub fn step(&mut self, run: &mut Session, until: Micros, translate: Translate) -> bool {
        self.find_messages(run);
        let status = run.status();
        let next = self.next_act().filter(|(_, at)| *at <= until).map(|(index, _)| index);
        let event_comes_first =
            |at| next.map_or(at <= until, |next| self.is_event_first(at, status.step, &self.pending[next]));
        if status.next_at.is_some_and(event_comes_first) && run.step() {
            return true;
        }
        let Some(next) = next else { return false };
        let Pending { index, entry, at, input, .. } = self.pending.remove(next);
        run.wait_until(at.max(status.now));
        self.last_steps = (entry.step, status.step);
        if translate(index, input, run).is_none_or(|input| run.inject(input).is_err()) {
            self.refused.push(entry);
        }
        true
    }

    /// Whether the copy's next event, which is due `at` as its step `step`, comes before the act `pending`. If their
    /// times are equal, as many events precede the act as did in the model.
    fn is_event_first(&self, at: Micros, step: u32, pending: &Pending) -> bool {
        let (in_model, in_copy) = self.last_steps;
        // Whether the copy has taken fewer steps since the last act than the model took between the two acts. The
        // terms are rearranged to avoid unsigned subtraction.
        let copy_is_behind = step + in_model < pending.entry.step + in_copy;
        at < pending.at || at == pending.at && (!pending.precedes_event || copy_is_behind)
    }

    /// Looks through the copy's new messages, and points each waiting act at its message once that has been sent.
    fn find_messages(&mut self, run: &Session) {
        if self.pending.iter().all(|it| it.awaits.is_none()) {
            return;
        }
        for (id, kind) in sendings(run, self.records_read) {
            // The first act on a message is shifted to a time at which the message is in flight in the copy. Later
            // acts on it are shifted equally. This holds the first act's time in the model and in the copy.
            let mut first_act_times: Option<(Micros, Micros)> = None;
            for pending in &mut self.pending {
                match (&mut pending.awaits, &mut pending.input) {
                    // No more messages of this kind are to be skipped, so this is the awaited one.
                    (Some((wanted, 0)), Input::Message(target, _)) if *wanted == kind => {
                        let moved = || (pending.at, while_in_flight(run, id, pending.at));
                        let (in_model, in_copy) = *first_act_times.get_or_insert_with(moved);
                        (*target, pending.awaits) = (id, None);
                        pending.at = in_copy + (pending.at - in_model);
                    }
                    (Some((wanted, to_skip)), _) if *wanted == kind => *to_skip -= 1,
                    _ => {}
                }
            }
        }
        self.records_read = run.trace().len();
    }

    /// Removes and returns the acts that were not possible in the copy.
    pub(crate) fn take_refused(&mut self) -> Vec<Entry> {
        core::mem::take(&mut self.refused)
    }

    /// Gives up on the acts whose message has not come. Removes and returns them, after the refused acts.
    pub(crate) fn take_missing(&mut self) -> Vec<Entry> {
        let left = self.pending.drain(..).map(|pending| pending.entry);
        self.refused.drain(..).chain(left).collect()
    }
}

/// The time `at` if a message is on its way then, or else when it is halfway.
fn while_in_flight(run: &Session, id: MessageId, at: Micros) -> Micros {
    let mut flights = run.state.world.flights().into_iter();
    let not_flying_then = flights.find(|it| it.id == id && !(it.leg.from_at..it.leg.until_at).contains(&at));
    not_flying_then.map_or(at, |flight| flight.halfway_at())
}
