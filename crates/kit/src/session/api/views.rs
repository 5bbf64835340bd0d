//! The plain data that a run shows.

use crate::scene::Tint;
use crate::session::lesson::declarations::MarkKind;
use engine::checks::{Kind, Verdict, Watch};
use engine::i18n::Text;
use engine::sim::{Input, MessageId, Micros, NodeId, Protocol, RecordId};

/// The status of a run.
#[derive(Clone, PartialEq, Debug)]
pub struct Status {
    /// How many steps have been taken.
    pub step: u32,
    /// How many steps this branch has been run for.
    pub steps_known: u32,
    /// The time that is shown: at or after the last step, before the next.
    pub now: Micros,
    /// The latest time that this branch has been run to.
    pub known_until: Micros,
    /// When the next step happens; `None` when nothing is left to happen.
    pub next_at: Option<Micros>,
    /// True when the run has reached its limit of steps, and can only be rewound.
    pub at_limit: bool,
    /// True when the next input would start a branch, because the run is in its own past.
    pub in_past: bool,
}

/// How an advance ended.
#[derive(Copy, Clone, PartialEq, Eq, Debug)]
pub enum Advance {
    /// At the time asked for.
    Reached,
    /// After as many steps as allowed; there is more to do before that time.
    Budget,
    /// Before a question: see [`crate::session::Session::prediction`].
    Question,
    /// At a step of the story, which the run has just come to: see [`crate::session::Session::set_story_stops`].
    Story,
    /// After a step in which a property broke: see [`crate::session::Session::set_violation_stops`].
    Violation,
    /// At the limit of a run.
    Limit,
}

/// The kind of event in a row, for filtering.
#[derive(Copy, Clone, PartialEq, Eq, PartialOrd, Ord, Hash, Debug)]
pub enum EventKind {
    /// An act by the learner or a schedule.
    Fault,
    /// A node made a note, or started.
    Note,
    /// A message was sent, delivered or lost.
    Message,
    /// A timer fired.
    Timer,
    /// A client asked or was answered.
    Client,
}

/// One row of the events table.
#[derive(Clone, PartialEq, Debug)]
pub struct EventRow {
    /// The record.
    pub id: RecordId,
    /// The step that it belongs to: seek to `step + 1` to land just after it.
    pub step: u32,
    /// When.
    pub at: Micros,
    /// The node at which it happened, if any.
    pub node: Option<NodeId>,
    /// The kind of event.
    pub kind: EventKind,
    /// In words, naming the nodes.
    pub words: String,
    /// Its cause, if any.
    pub cause: Option<RecordId>,
}

/// The handler that ran in the last step.
#[derive(Clone, PartialEq, Debug)]
pub struct HandlerView {
    /// The function of the protocol's source; see [`crate::session::Wording::handler`].
    pub function: &'static str,
    /// The event that triggered it.
    pub event: EventRow,
}

/// A mark on the timeline.
#[derive(Clone, PartialEq, Debug)]
pub struct TimelineMark {
    /// The step; seek to `step + 1` to land just after it.
    pub step: u32,
    /// When.
    pub at: Micros,
    /// The kind of mark.
    pub kind: MarkKind,
}

/// One message in the space-time diagram.
#[derive(Clone, PartialEq, Debug)]
pub struct SpaceTimeArrow {
    /// The record of its sending.
    pub sent: RecordId,
    /// The record of its arrival or loss, when that has happened.
    pub ended: Option<RecordId>,
    /// Its number.
    pub message: MessageId,
    /// Its sender.
    pub from: NodeId,
    /// Its receiver.
    pub to: NodeId,
    /// When it was sent.
    pub sent_at: Micros,
    /// When it arrived, was lost, or is due.
    pub end_at: Micros,
    /// How far it got, in parts per million.
    pub end_ppm: u32,
    /// True when it was lost.
    pub lost: bool,
    /// The letters of its glyph.
    pub letters: &'static str,
    /// The colour of its glyph.
    pub tint: Tint,
}

/// A window of the space-time diagram.
#[derive(Clone, PartialEq, Debug, Default)]
pub struct SpaceTime {
    /// The names of the nodes, in order.
    pub names: Vec<String>,
    /// The messages that were on their way within the window.
    pub arrows: Vec<SpaceTimeArrow>,
    /// Spans in which a node was down: (node, from, until).
    pub down: Vec<(NodeId, Micros, Micros)>,
    /// Other events at nodes: (record, node, time, kind).
    pub points: Vec<(RecordId, NodeId, Micros, EventKind)>,
}

/// A property and its current verdict.
#[derive(Clone, PartialEq, Debug)]
#[allow(missing_docs)]
pub struct PropertyView {
    /// Its name on the command line.
    pub id: &'static str,
    /// The kind of claim.
    pub kind: Kind,
    pub name: Text,
    pub claim: Text,
    /// The current verdict.
    pub verdict: Verdict,
}

impl PropertyView {
    /// The view of a watch.
    pub fn of<P: Protocol>(watch: &Watch<P>) -> Self {
        Self {
            id: watch.id,
            kind: watch.kind,
            name: watch.name.clone(),
            claim: watch.claim.clone(),
            verdict: watch.verdict.clone(),
        }
    }
}

/// One branch of a run.
#[derive(Clone, PartialEq, Debug)]
pub struct BranchInfo {
    /// Its number, from zero.
    pub id: usize,
    /// Its name, given by the learner or made from its number.
    pub name: String,
    /// The branch that it grew from, the step and the time at which it did.
    pub parent: Option<(usize, u32, Micros)>,
    /// The latest time that it has been run to.
    pub known_until: Micros,
    /// How many inputs its script holds.
    pub inputs: usize,
    /// True for the branch that is shown.
    pub current: bool,
}

/// The answer that was given to a question.
#[derive(Copy, Clone, PartialEq, Eq, Debug)]
pub struct Answer {
    /// The index of the option that the learner chose; out of range if they only asked to see the answer.
    pub chosen: usize,
    /// The option that comes true; `None` if the run does not decide the question.
    pub right: Option<usize>,
    /// If nothing happened that answers the question: for how long the copy ran ahead. `right` is then the question's
    /// default, which is true only of that time.
    pub waited: Option<Micros>,
}

/// A question at the present moment.
#[derive(Clone, PartialEq, Debug)]
#[allow(missing_docs)]
pub struct PredictionView {
    /// Its name; its words are in the prose under `predict.<id>`.
    pub id: &'static str,
    pub options: Vec<Text>,
    /// The answer, once given.
    pub answer: Option<Answer>,
}

/// How far the story got.
#[derive(Clone, PartialEq, Debug, Default)]
pub struct StoryView {
    /// The name of the step; its words are in the prose under `story.<id>`.
    pub id: &'static str,
    /// The step and time of the run at which it was reached.
    pub reached: Option<(u32, Micros)>,
    /// True when the run went past it without reaching it, since a later step was brought about first.
    pub skipped: bool,
    /// The act that the story can perform now to reach this step.
    pub act: Option<Input>,
    /// True when the story does something for it, now or later.
    pub acts: bool,
    /// See [`crate::session::StoryStep::catches`].
    pub catches: bool,
    /// See [`crate::session::StoryStep::skims`].
    pub skims: bool,
}

/// A task and whether this run solves it.
#[derive(Clone, PartialEq, Debug)]
pub struct TaskView {
    /// Its name; its words are in the prose under `task.<id>`.
    pub id: &'static str,
    /// The parameters that it is set in.
    pub params: &'static [(&'static str, i64)],
    /// True when this run has those parameters.
    pub fits: bool,
    /// The step at which this run solved it, when it did.
    pub solved: Option<u32>,
}

/// A fault and how long it lasted.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct FaultSpan {
    /// The record of its beginning.
    pub record: RecordId,
    /// When it began.
    pub at: Micros,
    /// When it was repaired; `None` while it lasts. For an instant fault, such as a dropped message, it equals `at`.
    pub until: Option<Micros>,
    /// In words, naming the nodes.
    pub words: String,
}

/// A lookahead: the upcoming events, assuming no intervention.
#[derive(Copy, Clone, PartialEq, Eq, Default, Debug)]
pub struct Ahead {
    /// The time at which the lookahead started.
    pub from: Micros,
    /// When the story comes to its next step.
    pub story: Option<Micros>,
    /// When the next message is sent that is not periodic.
    pub message: Option<Micros>,
    /// When the story can next do something for the step.
    pub act: Option<Micros>,
}

impl Ahead {
    /// When the first of these happens.
    pub fn next(&self) -> Option<Micros> {
        [self.story, self.message, self.act].into_iter().flatten().min()
    }
}

/// A run's costs and results so far.
#[derive(Copy, Clone, PartialEq, Eq, Debug, Default)]
pub struct Tally {
    /// How many messages were sent.
    pub messages: u32,
    /// Their payload size in a compact binary encoding (postcard), excluding network headers.
    pub bytes: u64,
    /// How many requests of clients were answered, if only with an error.
    pub answers: u32,
    /// How many were served: see [`crate::session::Wording::serves`].
    pub served: u32,
    /// How many got a fallback. They are neither served nor failed.
    pub fallbacks: u32,
    /// How many ended with an error, or because the client gave up.
    pub failed: u32,
    /// How many have not ended. Their client still waits, or went down while it waited.
    pub pending: u32,
    /// How many records were counted.
    pub(crate) records: u32,
    pub(crate) between_answers: Gaps,
    pub(crate) between_served: Gaps,
}

impl Tally {
    /// The longest time without an answer, up to the moment `now`.
    pub fn silence(&self, now: Micros) -> Micros {
        self.between_answers.longest(now)
    }

    /// The longest time in which no request was served, up to the moment `now`.
    pub fn longest_unserved(&self, now: Micros) -> Micros {
        self.between_served.longest(now)
    }
}

/// The times between events of one kind, from the start of the run.
#[derive(Copy, Clone, PartialEq, Eq, Debug, Default)]
pub(crate) struct Gaps {
    last_event: Micros,
    longest_ended: Micros,
}

impl Gaps {
    pub(crate) fn add_event(&mut self, at: Micros) {
        *self = Self { last_event: at, longest_ended: self.longest(at) };
    }

    fn longest(self, now: Micros) -> Micros {
        self.longest_ended.max(now.max(self.last_event) - self.last_event)
    }
}
