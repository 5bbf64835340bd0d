//! Controls the playback of a run for a page. It uses no browser API.
//!
//! [`RunPlayer`] takes commands and animation frames. It gives a [`Snapshot`] to draw, and effects for the browser to
//! perform. Its state is divided among small types with private fields. A command that concerns several of them is a
//! function in `acts`, `seeking`, `skip`, `story`, `playground` or `switching`. [`LessonModel`] adds what only a
//! lesson's own page has: tabs, *Continue* and lectures.

mod acts;
mod announcer;
mod armed;
pub mod arrival;
pub mod cards;
pub mod clock;
mod dispatch;
pub mod explanation;
mod frames;
mod lesson;
mod origin;
pub mod outbox;
pub mod overlays;
mod panels;
mod platform;
pub mod playground;
mod presenter;
pub mod questions;
mod refresh;
mod sandbox;
mod seeking;
mod skip;
mod snapshot;
mod story;
mod switching;
pub mod task_end;
#[cfg(all(test, not(target_arch = "wasm32")))]
mod tests;
pub mod violation;

pub use lesson::LessonModel;
pub use platform::Platform;
pub use snapshot::Snapshot;

use super::modes::{Mode, Modes};
use super::prose::Prose;
use super::run::RunCell;
use super::stage_tool::StageTool;
use crate::homework::course::Part;
use crate::i18n::Lang;
use crate::session::Status;
use crate::strings::{PlayStrings, Strings};
use clock::{Clock, Target};
use explanation::ActExplanation;
use kit::session::LogReader;
use origin::Origin;
use outbox::{Effect, Outbox};
use overlays::Overlays;
use panels::Panels;
use questions::Questions;
use sandbox::Sandbox;
use std::rc::Rc;

/// Identifies one history of a run. A message id or an event id is valid only while the `RunId` stays the same.
#[derive(Copy, Clone, PartialEq, Eq, Debug, Default)]
pub struct RunId {
    /// Incremented when another run is shown, and on *Undo*.
    pub generation: usize,
    pub branch: usize,
    /// Incremented when autoplay restarts. It is separate so that panels keyed by `generation` keep their state.
    autoplay_round: usize,
}

/// The page that shows the run.
#[derive(Copy, Clone, PartialEq, Eq, Debug)]
pub enum PageKind {
    Lesson,
    /// A lesson in an iframe on another site.
    Embedded,
    /// The workshop, a run in *Design a system*, or *My story*.
    Other,
}

pub struct RunPlayer {
    platform: Platform,
    page: PageKind,
    lang: Lang,
    prose: Option<Prose>,
    /// Whether to also fetch the lesson's second prose file, which has the texts that are not part of the story.
    wants_all_prose: bool,
    /// The parts of the lesson that the learner's course includes.
    course: Option<Rc<Part>>,
    /// The learner's setting that pauses the run when a property fails.
    stops_at_violations: bool,
    /// Whether the learner has pressed a playground's outcome, and it is not yet known where that settles.
    seeks_outcome: bool,
    modes: Modes,
    /// The run that `modes` shows. Only `switching` replaces it, and changes its [`RunId`].
    run: RunCell,
    generation: usize,
    autoplay_round: usize,
    origin: Origin,
    /// Set while *Replay without …* is shown in place of the story's run.
    replay_without: Option<story::ReplayWithout>,
    clock: Clock,
    overlays: Overlays,
    panels: Panels,
    questions: Questions,
    sandbox: Sandbox,
    explanation: ActExplanation,
    snapshot: Snapshot,
    redraws: frames::RedrawTimer,
    announcer: announcer::Announcer,
    outbox: Outbox,
}

impl RunPlayer {
    /// A paused player. Its snapshot is empty until the first refresh.
    pub fn new(modes: Modes, page: PageKind, lang: Lang, platform: Platform) -> Self {
        let run = modes.shown_run();
        let session = run.borrow();
        Self {
            platform,
            page,
            lang,
            prose: None,
            wants_all_prose: false,
            course: None,
            stops_at_violations: true,
            seeks_outcome: false,
            modes,
            run: run.clone(),
            generation: 0,
            autoplay_round: 0,
            origin: Origin::default(),
            replay_without: None,
            clock: Clock::new(session.speed_milli()),
            overlays: Overlays::default(),
            panels: Panels::default(),
            questions: Questions::default(),
            sandbox: Sandbox::default(),
            explanation: ActExplanation::default(),
            snapshot: Snapshot::empty(session.status()),
            redraws: frames::RedrawTimer::default(),
            announcer: announcer::Announcer::default(),
            outbox: Outbox::default(),
        }
    }

    pub fn run(&self) -> &RunCell {
        &self.run
    }

    pub fn modes(&self) -> &Modes {
        &self.modes
    }

    pub fn origin(&self) -> &Origin {
        &self.origin
    }

    pub fn clock(&self) -> &Clock {
        &self.clock
    }

    pub fn overlays(&self) -> &Overlays {
        &self.overlays
    }

    pub fn panels(&self) -> &Panels {
        &self.panels
    }

    pub fn questions(&self) -> &Questions {
        &self.questions
    }

    pub fn sandbox(&self) -> &Sandbox {
        &self.sandbox
    }

    pub fn explanation(&self) -> &ActExplanation {
        &self.explanation
    }

    pub fn snapshot(&self) -> &Snapshot {
        &self.snapshot
    }

    pub fn outbox(&self) -> &Outbox {
        &self.outbox
    }

    pub fn replay_without(&self) -> Option<&story::ReplayWithout> {
        self.replay_without.as_ref()
    }

    pub fn page(&self) -> PageKind {
        self.page
    }

    pub fn course(&self) -> Option<&Rc<Part>> {
        self.course.as_ref()
    }

    pub fn stops_at_violations(&self) -> bool {
        self.stops_at_violations
    }

    pub fn run_id(&self) -> RunId {
        let branch = origin::current_branch(&self.run.borrow());
        RunId { generation: self.generation, branch, autoplay_round: self.autoplay_round }
    }

    /// The lesson's prose, if it has loaded.
    pub fn prose(&self) -> Option<Prose> {
        self.prose
    }

    fn strings(&self) -> &'static Strings {
        Strings::of(self.lang)
    }

    /// Whether this is free play: the learner controls the run, rather than the story or autoplay.
    pub fn is_free(&self) -> bool {
        self.modes.shown().mode == Mode::Free
    }

    /// Whether the run plays towards a moment at which it will pause by itself.
    pub fn is_animating(&self) -> bool {
        let has_end = matches!(self.clock.target(), Some(Target::Drive(_) | Target::ReplayEnd(..)));
        self.clock.is_running() && (has_end || self.modes.playground().is_some_and(|it| it.is_under_way()))
    }

    /// The note that came with a shared run. It is hidden once the run counts as the learner's own.
    pub fn note(&self) -> Option<&str> {
        self.origin.note().filter(|_| !self.modes.shown().is_own())
    }

    /// What a press on the stage does now.
    pub fn tool(&self) -> StageTool {
        if self.is_free() { self.sandbox.tool() } else { StageTool::Look }
    }

    /// Whether the learner has used only a playground's suggestions so far. Other controls are hidden meanwhile.
    pub fn is_guided(&self) -> bool {
        self.sandbox.tool() == StageTool::Look && self.explanation.playground().is_some_and(|view| !view.has_own_acts)
    }

    pub fn can_undo(&self) -> bool {
        let has_acts = self.explanation.playground().is_some_and(|view| view.has_acts);
        has_acts || self.sandbox.has_skipped() || self.explanation.report().is_some_and(|report| report.is_own)
    }

    /// The run's status. If no event is pending, `next_at` is the time of the playground's next planned act.
    pub fn status_with_plans(&self) -> Status {
        Status {
            next_at: self.snapshot.status.next_at.or(self.explanation.planned_at()),
            ..self.snapshot.status.clone()
        }
    }

    /// The label that says why the run is paused. It is shown only in free play, or while the tray of acts is open.
    pub fn pause_reason(&self) -> Option<&'static str> {
        let strings = PlayStrings::of(self.lang);
        let label = self.clock.pause_label(&self.status_with_plans(), self.sandbox.has_skipped(), strings);
        let reason = if self.snapshot.violation.is_some() { Some(strings.violation) } else { label };
        reason.filter(|_| self.is_free() || self.overlays.is_tray_open())
    }

    /// Whether the table of the servers' logs is shown beside the stage. That applies to a story about logs, and to its
    /// playground in presenter mode.
    pub fn has_large_logs(&self) -> bool {
        let is_open_by_default = matches!(LogReader::about(&self.run.borrow()), Some((_, true)));
        let is_presented = self.panels.is_presenting() && self.modes.playground().is_some();
        let has_room = self.modes.shown().mode == Mode::Story || is_presented && !(self.platform.is_phone)();
        is_open_by_default && has_room && self.panels.wants_logs() != Some(false)
    }

    pub fn take_effects(&mut self) -> Vec<Effect> {
        self.outbox.take_effects()
    }

    /// Changes the language, and dismisses the notices, which are in the old language.
    pub fn set_lang(&mut self, lang: Lang) {
        if core::mem::replace(&mut self.lang, lang) != lang {
            self.outbox.dismiss(&|_| true);
        }
    }

    /// Takes the result of fetching prose. Returns false for a late reply about another lesson or language.
    pub fn receive_prose(&mut self, lesson: &str, lang: Lang, prose: Option<Prose>) -> bool {
        let is_current = (lesson, lang) == (self.run.borrow().about().id, self.lang);
        if is_current {
            self.prose = prose;
            if self.wants_all_prose {
                self.request_all_prose();
            }
        }
        is_current
    }

    fn request_all_prose(&mut self) {
        self.wants_all_prose = true;
        if self.prose.is_some_and(|prose| !prose.is_whole()) {
            self.outbox.emit(Effect::FetchAllProse(self.lang));
        }
    }

    /// Enters or leaves presenter mode.
    pub fn present(&mut self, is_on: bool) {
        self.panels.present(is_on);
        self.panels.show_inspector(!is_on && (self.platform.prefers_inspector)());
        self.outbox.emit(Effect::Present(is_on));
    }
}
