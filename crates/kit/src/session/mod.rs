//! A run as people use it: played, stepped both ways, branched, inspected, shared.
//!
//! [`Lesson`] defines a lesson; [`Session`] is a run of any lesson, and all that `ui` and `cli` see.
//!
//! | folder | job |
//! | --- | --- |
//! | `lesson` | what a lesson declares: its traits, parameters, story, tasks and experiments |
//! | `api` | the plain data that a [`Session`] returns |
//! | `world` | a lesson's world and trace as objects |
//! | `view` | scenes and space-time diagrams |
//! | `run` | [`Session`]: branches, seeking, queries, links |
//! | `search` | failure search, fuzzing, exhaustive search, shrinking, the linearizability verdict |
//! | [`words`], [`export`] | the script syntax; the formats of other tools |
//! | `narration` | the account of a run, in sentences |
//! | `play` | what plays a run: the story player, the reading clock, runs side by side, stored runs |
//! | [`playground`] | suggested acts, and the same acts without a safeguard |
//!
//! A folder uses only those listed before it, and imports an item from the file that defines it, never from here.
//!
//! Generic code is compiled once for each lesson, so only what touches a world or a record is generic: `world` for a
//! run, `search::moment` and `search::explore` for a search. The rest sees them as objects.

mod api;
pub mod describe;
pub mod export;
mod lesson;
pub mod measurement;
mod narration;
mod play;
pub mod playground;
mod run;
pub mod script;
mod search;
mod view;
pub mod words;
mod world;

pub use api::history::{Moment, Operation, Outcome};
pub use api::limits::{LinkError, STEPS_MAX};
pub use api::views::{
    Advance, Ahead, Answer, BranchInfo, EventKind, EventRow, FaultSpan, HandlerView, PredictionView, PropertyView,
    SpaceTime, SpaceTimeArrow, Status, StoryView, Tally, TaskView, TimelineMark,
};
pub use lesson::aftermath::{Aftermath, Cause, Conclusion};
pub use lesson::declarations::{
    About, Backdrop, Breakage, Handled, LieChoice, MarkKind, NodeView, Place, Prediction, Refutation, RequestChoice,
    Returned, Role, Stage, StoryStep, Task, Track, ViewRow, Without,
};
pub use lesson::declarations::{Demonstration, Gauge, StatedTask, Story, TaskCondition};
pub use lesson::experiment;
pub use lesson::harm;
pub use lesson::history_judge::HistoryJudge;
pub use lesson::logs::{LogWords, Logs, ReadLogs};
pub use lesson::node_facts::NodeFacts;
pub use lesson::outlook::{Outlook, Progress};
pub use lesson::param_reader::Chosen;
pub use lesson::params::{Choice, Condition, EDITION, Param, ParamError, ParamKind, Params, VARIANT, span, span_ends};
pub use lesson::recent_events::{Seen, SeenMessage};
pub use lesson::rows::{Exchange, MessageKind, MessageRow, NoteRow, Phase, Rank, Rows, Wanted};
pub use lesson::rule::{BUILT_RUNS, Built, Line, Part, RULE, Rule, asked_rule, built_task, rules};
pub use lesson::samples::{Past, Sample, Sampling};
pub use lesson::service::{ReadTraffic, Service, Traffic};
pub use lesson::spans::{ReadSpans, SpanEnd, SpanKey, Spans};
pub use lesson::story;
pub use lesson::tolerance::{Allowed, EACH_REQUEST, Faulty, Lasting, LastingFaults, Tolerance};
pub use lesson::traits::{
    Claims, Lesson, MessageOf, NoteOf, Picture, ReadHistory, ReplyOf, RequestOf, Taught, Teaching, TimerOf, Wording,
};
pub use lesson::trial::TrialRequest;
pub use narration::account::{Account, Chapter};
pub use narration::lines::Line as AccountLine;
pub use narration::reasons::reasons;
pub use narration::report::{Consequence, Narration, Report};
pub use narration::sentences::event_sentence;
pub use narration::tried_outlook::{is_promise_withdrawn, outlook};
pub use play::in_flight::{FlightRow, in_flight};
pub use play::log_reader::{LogReader, LogTable};
pub use play::node_table::{NodeRow, TableView};
pub use play::reader::{RecordHead, RunReader, Sending};
pub use play::reading_clock::{ReadingClock, Viewing};
pub use play::remedies::remedies;
pub use play::side_by_side::SideBySide;
#[cfg(not(target_arch = "wasm32"))]
pub use play::stored::StoredRun;
pub use play::story_player::{Drive, Driven, Haste, MESSAGE_US_MIN, repairs};
pub use play::without::repeat_acts;
pub use run::link::Shared;
pub use run::link::{
    LINK_CHARS_MAX, Origin, fetch_links, has_links, lesson_of, script_of, seal_link, split_link, unseal_link,
};
pub use run::link_format::LinkFormat;
pub use run::session::{BRANCHES_MAX, Session};
pub use run::typed::Supplied;
pub use search::explore::{ExploreAsk, ExploreFind, ExploreOutcome, explore, explore_link};
pub use search::explore::{explore_in_fact, explore_on};
pub use search::failure_search::{HuntAsk, HuntEnd, HuntFind, HuntProgress, HuntReport, HuntStop, Hunter, hunt};
pub use search::fuzz::{FuzzOutcome, FuzzViolation, Minimised};
pub use search::lasting::LastingSearch;
pub use search::late::LateSearch;
pub use search::linearity::{LinearCall, LinearFailure, LinearVerdict, Linearity, Unjudged, linearity};
pub use search::parallel::{Cleared, Scouted, Scouting};
pub use search::seeded::{Search, Searches};
pub use view::cut::{Crossing, Cut, CutMove};
pub use view::fault_labels::mean_latency;
pub use view::fault_labels::short;
pub use view::filter::{News, Sieve, Sort};
pub use world::monitored::new_world;
