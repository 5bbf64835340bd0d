//! [`Session`]: the object-safe interface to a run.
//!
//! A run remembers the steps that it has computed, which are called *known*. The *present moment* is the position that
//! is shown, and may be earlier. An input in the past starts a new *branch*. A *question* asks the learner to predict
//! what happens next.

use super::history::Operation;
use super::limits::LinkError;
use super::views::{
    Advance, Ahead, Answer, BranchInfo, EventKind, EventRow, FaultSpan, HandlerView, PredictionView, PropertyView,
    SpaceTime, Status, StoryView, Tally, TaskView, TimelineMark,
};
use crate::board::{Card, Staging};
use crate::scene::{Chart, Scene, Span};
use crate::session::lesson::declarations::{About, LieChoice, NodeView, RequestChoice, Role, Without};
use crate::session::lesson::params::{Param, Params};
use crate::session::script::Script;
use core::any::Any;
use engine::i18n::Lang;
use engine::sim::{Input, InputError, Lie, MessageId, Micros, NodeId, Payload, RecordId};

/// A run of some lesson. Everything about the protocol is behind it.
///
/// It gets no more methods, since the page loads the code of all of them at once. A new ability is a small trait of its own.
pub trait Session {
    /// The lesson.
    fn about(&self) -> &'static About;
    /// The parameters that the lesson has.
    fn param_specs(&self) -> &'static [Param];
    /// The values of this run.
    fn params(&self) -> &Params;
    /// The seed of this run.
    fn seed(&self) -> u64;
    /// The roles that faults can name.
    fn roles(&self) -> &'static [Role];
    /// The speed of play that the lesson starts with, in thousandths of real time.
    fn speed_milli(&self) -> u32;

    /// The status of the run.
    fn status(&self) -> Status;
    /// Takes one step; false when there is none, or at the limit.
    fn step(&mut self) -> bool;
    /// Takes one step back; false at the start.
    fn step_back(&mut self) -> bool;
    /// Goes to the moment right after `step` steps, known already or not.
    fn seek(&mut self, step: u32);
    /// Takes one step of a link that was only loaded, and gives the progress in percent. `None` once the run is at the
    /// shared moment; nothing else may move it until then.
    fn replay(&mut self) -> Option<u32>;
    /// Goes to a time that is known already.
    fn seek_time(&mut self, at: Micros);
    /// Runs on to a time, in at most `steps_max` steps, stopping before a question.
    fn advance(&mut self, until: Micros, steps_max: u32) -> Advance;
    /// Runs on to the next event that leaves a mark on the timeline, at most `steps_max` steps.
    fn next_interesting(&mut self, steps_max: u32) -> bool;
    /// The step count and the time at which [`Session::next_interesting`] would stop.
    fn interesting(&self, steps_max: u32) -> Option<(u32, Micros)>;

    /// Does something to the world at the present moment. In the past it starts a branch.
    fn inject(&mut self, input: Input) -> Result<(), InputError>;
    /// Whether an input could be injected now.
    fn check(&self, input: &Input) -> Result<(), InputError>;
    /// The requests that clients can be made to send now.
    fn requests(&self) -> Vec<RequestChoice>;
    /// How a node can be made to lie now; empty where lying means nothing.
    fn lies(&self, node: NodeId) -> Vec<LieChoice>;
    /// The armed timers of a node: when each fires, its name in words, and the payload that
    /// fires it now.
    fn timers(&self, node: NodeId, lang: Lang) -> Vec<(Micros, String, Payload)>;
    /// The nodes: number, name, and whether it is a server.
    fn nodes(&self) -> Vec<(NodeId, String, bool)>;

    /// The current scene. Lost messages remain for `linger` of virtual time.
    fn scene(&self, linger: Micros, lang: Lang) -> Scene;
    /// The scene as the page draws it, with the subjects of a step of the story.
    #[doc(hidden)]
    fn staging(&self, _linger: Micros, _card: Option<Card>, _: Lang) -> Staging {
        Staging::default()
    }
    /// The kit's own run, for the small traits that add abilities.
    #[doc(hidden)]
    fn as_any(&self) -> Option<&dyn Any> {
        None
    }
    /// The mutable form of [`Session::as_any`].
    #[doc(hidden)]
    fn as_any_mut(&mut self) -> Option<&mut dyn Any> {
        None
    }
    /// See [`crate::session::Teaching::WITHOUT`].
    fn without(&self) -> &'static [Without] {
        &[]
    }
    /// See [`crate::session::Teaching::outcome`].
    fn outcome(&self, _card: &str, _: Lang) -> String {
        String::new()
    }
    /// The State tab: one view per node, followed by the lesson's extra views.
    fn views(&self, lang: Lang) -> Vec<NodeView>;
    /// The numbers under the stage; `None` where such a run has none.
    fn chart(&self, lang: Lang) -> Option<Chart>;
    /// The properties and their current verdicts.
    fn properties(&self) -> Vec<PropertyView>;
    /// How many records there are up to the present moment.
    fn record_count(&self) -> u32;
    /// Up to `count` rows of the events table up to the present moment, latest first, beginning
    /// before the record `before`; only of `node` and `kinds` where given.
    fn events(
        &self,
        before: Option<RecordId>,
        count: usize,
        node: Option<NodeId>,
        kinds: &[EventKind],
        lang: Lang,
    ) -> Vec<EventRow>;
    /// The last `count` client requests up to the present moment, in the order they were made, each with its outcome.
    fn history(&self, count: usize, lang: Lang) -> Vec<Operation>;
    /// The faults up to the present moment that still last, and the last `count` of those that were over
    /// no earlier than `since`; in the order in which they began.
    fn faults(&self, since: Micros, count: usize, lang: Lang) -> Vec<FaultSpan>;
    /// The handler that ran in the last step; `None` when that step was an act on the world, which
    /// runs none, or there was none yet.
    fn handler(&self, lang: Lang) -> Option<HandlerView>;
    /// Why an event happened: its chain of causes, in order, ending with the event itself.
    fn why(&self, id: RecordId, lang: Lang) -> Vec<EventRow>;
    /// A window of the space-time diagram, at most `count_max` messages of it.
    fn space_time(&self, from: Micros, until: Micros, count_max: usize) -> SpaceTime;
    /// Like [`Session::space_time`], for any branch as far as it has been run. Messages that are still in flight at its
    /// end are left out.
    fn branch_space_time(&self, id: usize, from: Micros, until: Micros, count_max: usize) -> SpaceTime;
    /// Whether the lesson has spans, that is, whether [`Session::spans`] ever returns any.
    fn has_spans(&self) -> bool;
    /// The latest spans that overlap a time window, at most `count_max`, as of the present moment, together with
    /// their parents. Ordered by start time.
    fn spans(&self, from: Micros, until: Micros, count_max: usize, lang: Lang) -> Vec<Span>;
    /// The marks of this branch, in order.
    fn marks(&self) -> &[TimelineMark];

    /// The branches.
    fn branches(&self) -> Vec<BranchInfo>;
    /// Shows another branch, at the latest moment that both have, or its start.
    fn switch_branch(&mut self, id: usize) -> bool;
    /// Adopts a link's run as a branch, and shows it at the present moment if it includes that moment, or else where
    /// the two diverge. Returns `Ok(false)` if the runs differ in more than their acts, or the branch limit has been
    /// reached; it is then a separate run.
    fn adopt(&mut self, link: &str) -> Result<bool, LinkError>;
    /// Names a branch; an empty name gives it back the one it was made with.
    fn name_branch(&mut self, id: usize, name: &str);

    /// How far the story got.
    fn story(&self) -> Vec<StoryView>;
    /// The question at the present moment, if there is one.
    fn prediction(&mut self) -> Option<PredictionView>;
    /// Answers the question at the present moment.
    fn answer(&mut self, option: usize) -> Option<Answer>;
    /// Turns questions off, or on again; with questions off [`Session::advance`] does not stop for them.
    fn set_questions(&mut self, on: bool);
    /// True when the last step brought up a question that was neither answered nor passed over.
    fn question_waits(&self) -> bool;
    /// Skips the question at the present moment.
    fn pass_question(&mut self);
    /// The questions that were answered or skipped, each as its index and the step at which it came up.
    fn questions_met(&self) -> Vec<(usize, u32)>;
    /// Skips the questions that [`Session::questions_met`] returned earlier for the same run.
    fn pass_questions(&mut self, met: Vec<(usize, u32)>);
    /// Makes [`Session::advance`] stop after a step in which a property breaks, or not.
    fn set_violation_stops(&mut self, on: bool);
    /// The property that broke in the last step, when one did.
    fn just_broken(&self) -> Option<PropertyView>;
    /// Makes [`Session::advance`] stop where the story comes to a step, or not.
    fn set_story_stops(&mut self, on: bool);
    /// Looks ahead on a clone, for at most `steps_max` steps, assuming no intervention. The story does not repeat an
    /// act that it has already `done` for its next step.
    fn ahead(&self, done: Option<&Input>, steps_max: u32) -> Ahead;
    /// The shortest travel time among the messages in flight, ignoring held and periodic ones.
    fn shortest_way(&self) -> Option<Micros>;
    /// How far a message is on its way, in parts per million; `None` when it is not on its way.
    fn on_its_way(&self, message: MessageId) -> Option<u32>;
    /// The tasks and whether this run solves them.
    fn tasks(&self) -> Vec<TaskView>;

    /// Updates the tally with this run's costs and results since the last count.
    fn tally(&self, tally: &mut Tally);
    /// The digest of the trace up to the present moment.
    fn digest(&self) -> u64;
    /// The script of this branch up to the present moment.
    fn script(&self) -> Script;
    /// This branch, at the present moment, as the text of a link (the value of `run=`).
    fn link(&self) -> Result<String, LinkError>;
    /// Prints the trace up to the present moment, one record a line, to `out`.
    fn print_trace(&self, out: &mut dyn core::fmt::Write, lang: Lang) -> core::fmt::Result;
    /// A request in the words of the command line, such as `put x 1`.
    fn parse_request(&self, words: &str) -> Option<Payload>;
    /// The words that [`Session::parse_request`] reads as this request, when the lesson has some.
    fn request_words(&self, request: &Payload) -> Option<String>;
    /// Parses a lie from command-line text.
    fn parse_lie(&self, words: &str) -> Option<Lie>;
    /// The words that [`Session::parse_lie`] reads as this lie, when it has some.
    fn print_lie(&self, lie: Lie) -> Option<String>;
    /// See [`crate::session::Wording::accounts`].
    fn accounts(&self) -> Option<(u16, i32)> {
        None
    }
    /// See [`crate::session::Wording::more_requests`].
    #[cfg(not(target_arch = "wasm32"))]
    fn more_requests(&self) -> &'static [&'static str] {
        &[]
    }
}
