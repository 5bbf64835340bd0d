//! A run as people use it: played, stepped both ways, branched, inspected, shared.
//!
//! [`Lesson`] defines a lesson; [`Session`] is the object-safe interface to a run, and all that `ui` and `cli` see.
//!
//! Generic code is compiled once for each lesson, so only what touches a world or a record is generic: `watched`,
//! `sight` and `trace` for a run, `moment` and `explore` for a search. The rest sees them as objects.

mod checkpoints;
mod chosen;
mod compare;
mod cut;
pub mod describe;
mod draw;
mod drive;
pub mod experiment;
mod explore;
pub mod export;
mod face;
mod faults;
mod fuzz;
mod history;
mod hunt;
mod lesson;
mod linearity;
mod link;
pub mod measurement;
mod moment;
mod params;
mod queries;
mod replay;
mod rule;
mod run;
mod run_face;
mod samples;
mod scouting;
pub mod script;
mod seen;
mod shrink;
mod sieve;
mod sight;
mod signs;
mod spans;
mod staged;
mod start;
mod state;
#[cfg(not(target_arch = "wasm32"))]
mod stored;
mod tempo;
mod trace;
mod trace_store;
mod traits;
mod typed;
pub mod values;
mod watched;
mod ways;
mod why;
mod without;
pub mod words;

pub use chosen::Chosen;
pub use compare::{SideBySide, Tally};
pub use cut::{Crossing, Cut, CutMove};
pub use drive::{Drive, Driven, Haste, repairs};
pub use explore::{ExploreAsk, ExploreFind, ExploreOutcome, explore, explore_link, explore_on};
pub use face::{
    Advance, Answer, BranchInfo, EventKind, EventRow, HandlerView, NodeView, PredictionView,
    PropertyView, Session, SpaceTime, SpaceTimeArrow, Status, StoryView, TaskView, TimelineMark,
    ViewRow,
};
pub use faults::FaultSpan;
pub use fuzz::{FuzzOutcome, FuzzViolation, Minimised, fuzz, fuzz_disks, minimise};
pub use history::{Moment, Operation, Outcome, Returned};
pub use hunt::{HuntAsk, HuntEnd, HuntFind, HuntProgress, HuntReport, HuntStop, Hunter, hunt};
pub use lesson::{
    About, Backdrop, Breakage, Handled, LieChoice, MarkKind, Place, Prediction, Refutation,
    RequestChoice, Role, Stage, StoryStep, Task, Track,
};
pub use linearity::{LinearCall, LinearFailure, LinearVerdict, Linearity, Unjudged, linearity};
pub use link::{
    LINK_CHARS_MAX, LinkError, Origin, fetch_links, has_links, lesson_of, script_of, seal_link,
    split_link,
};
pub use params::{Choice, EDITION, Param, ParamError, ParamKind, Params, VARIANT, span, span_ends};
pub use rule::{BUILT_RUNS, Built, Line, Part, RULE, Rule, asked_rule, built_task, rules};
pub use run::BRANCHES_MAX;
pub use samples::{Past, Sample, Sampling};
pub use scouting::{Cleared, Scouted, Scouting};
pub use seen::{Seen, SeenMessage};
pub use sieve::{News, Sieve, Sort};
pub use signs::short;
pub use spans::{ReadSpans, SpanEnd, SpanKey, Spans};
pub use state::STEPS_MAX;
#[cfg(not(target_arch = "wasm32"))]
pub use stored::StoredRun;
pub use tempo::{Ahead, MESSAGE_US_MIN};
pub use traits::{
    Claims, Lesson, MessageOf, NoteOf, Picture, ReplyOf, RequestOf, Taught, Teaching, TimerOf,
    Wording,
};
pub use typed::{Run, Supplied};
pub use without::Without;
