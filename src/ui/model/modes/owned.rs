//! A run together with who acted in it, which decides whether solving a task in it earns credit.
//!
//! A task is earned only by the reader's own work. They must have acted in the run or chosen its settings. They earn
//! nothing in a playground, for a task that a shared run had already solved, or where the story did some of the work
//! (*foreign work*). The run's script holds everybody's inputs, and `acts` only the reader's.

use super::Mode;
use super::given::Given;
use crate::session::script::Entry;
use crate::session::{Session, TaskView};
use crate::sim::{Input, InputError, Micros};
use crate::ui::model::run::{RunCell, cell};
use kit::session::playground::{PLAYGROUND_SEED, Player};
use std::cell::Ref;

/// A step that no run reaches.
pub(super) const NEVER: u32 = u32::MAX;

/// Divides a run's acts by author.
#[derive(Copy, Clone, Default)]
pub struct Authorship {
    /// The acts before this step were autoplay's or the story's, and the explanation leaves them out.
    pub first_step: u32,
    /// The acts from this step on are the reader's.
    pub own_from: u32,
}

impl Authorship {
    /// For a run that somebody else played: all acts are explained, and none is the reader's.
    pub const SHARED: Self = Self { first_step: 0, own_from: NEVER };

    /// The acts from this step on are the reader's, and only those are explained.
    pub fn since(step: u32) -> Self {
        Self { first_step: step, own_from: step }
    }
}

/// Who a run belongs to. Each owner has at most one run.
#[derive(Copy, Clone, PartialEq, Eq, Debug)]
pub enum Owner {
    Story,
    Learner,
    Playground,
}

#[derive(Default)]
pub struct OwnedRun {
    /// `None` on the page of a link that cannot be opened.
    pub run: Option<RunCell>,
    pub mode: Mode,
    /// False for a run that someone else played, unless the reader had already made it their own before leaving it.
    pub own: bool,
    pub authorship: Authorship,
    /// The run's name, if it is one of the lesson's stored runs.
    pub stored: Option<String>,
    /// The index of the card that the learner selected; the index after the last is the story's summary.
    pub selected_card: Option<usize>,
    /// The step of the reader's first act since the story last moved. While set, the explanation replaces the card.
    pub interrupted: Option<u32>,
    /// True from a press on *Run* until the story moves again. The cards then turn as the run reaches them.
    pub is_started_by_run_button: bool,
    /// The playground's state, if this is a playground's run.
    pub player: Option<Box<Player>>,
    /// The reader's inputs.
    pub(super) acts: Vec<Entry>,
    /// Whether it is the reader's work even without an act: they chose its settings, or their search found it.
    pub(super) is_set_up: bool,
    /// Whether the story had already injected a fault or solved a task when the reader took the run over.
    pub(super) was_helped: bool,
    /// The tasks that were already solved when the run came from somebody else.
    pub(super) given: Given,
}

impl OwnedRun {
    /// A run in which the reader has done nothing yet.
    pub(super) fn new(run: Box<Session>, mode: Mode) -> Self {
        Self {
            authorship: Authorship::since(run.status().step),
            run: Some(cell(run)),
            mode,
            own: true,
            ..Self::default()
        }
    }

    pub(super) fn session(&self) -> Option<Ref<'_, Box<Session>>> {
        self.run.as_ref().map(|run| run.borrow())
    }

    /// A copy of it for the story, without its future and without the acts that have just interrupted it.
    pub fn copy_for_story(&self) -> Option<Self> {
        let mut copy = Self {
            given: self.given.clone(),
            acts: self.acts.clone(),
            interrupted: self.interrupted,
            ..Self::new(Box::new(self.session()?.fork()), Mode::Story)
        };
        copy.undo_interruption();
        Some(copy)
    }

    /// Takes back the acts with which the reader has interrupted the story.
    pub(super) fn undo_interruption(&mut self) {
        if let Some(act) = self.acts.iter().rfind(|act| Some(act.step) == self.interrupted) {
            self.take_back(act.step, act.at);
        }
        self.resume_story();
    }

    /// All playgrounds, and only they, use one reserved seed.
    fn has_playground_seed(&self) -> bool {
        self.session().is_some_and(|run| run.seed() == PLAYGROUND_SEED)
    }

    pub(super) fn owner(&self) -> Owner {
        match self.mode {
            Mode::Alive | Mode::Story => Owner::Story,
            Mode::Free if self.has_playground_seed() => Owner::Playground,
            Mode::Free => Owner::Learner,
        }
    }

    /// Whether the run is the reader's own. A shared run becomes so once they act in its past, which adds a branch.
    pub fn is_own(&self) -> bool {
        self.own || self.session().is_some_and(|run| run.branches().len() > 1)
    }

    /// The name of the stored run that is only watched.
    pub fn watched(&self) -> Option<&str> {
        self.stored.as_deref().filter(|_| !self.is_own())
    }

    /// Whether it stands at a card of the story, to the step and the microsecond.
    pub(super) fn is_at_card(&self) -> bool {
        self.session().is_some_and(|run| {
            let here = Some((run.status().step, run.status().now));
            run.story().iter().any(|card| card.reached == here)
        })
    }

    /// Whether the run is worth returning to: it was worked on or shared, or its story is unfinished.
    pub(super) fn has_progress(&self) -> bool {
        let Some(run) = self.session() else {
            return false;
        };
        let is_worked_on = self.is_set_up || !self.acts.is_empty() || !self.own;
        match self.mode {
            Mode::Alive => false,
            Mode::Story if is_worked_on => true,
            Mode::Story => {
                let summary_index = run.story().len();
                self.selected_card != Some(summary_index)
            }
            Mode::Free => is_worked_on,
        }
    }

    /// Whether a fault is not the reader's, or a task was solved before they acted.
    pub(super) fn has_foreign_work(&self) -> bool {
        let first = self.acts.iter().map(|act| act.step).min();
        self.has_foreign_work_by(first.unwrap_or(NEVER))
    }

    /// Whether a fault is not the reader's, or a task was solved before the step `first`.
    pub(super) fn has_foreign_work_by(&self, first: u32) -> bool {
        let Some(run) = self.session() else {
            return false;
        };
        let is_foreign = |entry: &Entry| entry.input.is_fault() && !self.acts.contains(entry);
        let is_early = |task: &TaskView| task.solved.is_some_and(|step| step < first);
        run.script().0.iter().any(is_foreign) || run.tasks().iter().any(is_early)
    }

    /// Whether the reader has earned a task that the run solves.
    pub fn earns(&self, task: &str) -> bool {
        let is_helped = self.was_helped || (self.mode == Mode::Story && self.has_foreign_work());
        let is_given = self.is_own() && self.given.has(task);
        let has_contributed = self.is_set_up || !self.acts.is_empty();
        has_contributed && !(is_helped || is_given || self.has_playground_seed())
    }

    /// Injects the reader's inputs, and gives the reasons of those that were refused.
    pub fn inject(&mut self, inputs: &[Input]) -> Vec<InputError> {
        let (Some(run), is_own) = (self.run.clone(), self.is_own()) else {
            return Vec::new();
        };
        let (mut run, mut refused) = (run.borrow_mut(), Vec::new());
        self.given.before_act(&run, is_own);
        for input in inputs.iter().cloned() {
            let (step, at) = (run.status().step, run.status().now);
            match run.inject(input.clone()) {
                Ok(()) => self.acts.push(Entry { step, at, input }),
                Err(error) => refused.push(error),
            }
        }
        if let Some(player) = &mut self.player {
            // Adjust the playground's speed to the new act.
            player.hurry(&run);
        }
        refused
    }

    /// Takes back the acts from this step and time on.
    pub fn take_back(&mut self, step: u32, at: Micros) {
        if let Some(run) = &self.run {
            let mut run = run.borrow_mut();
            // Other branches keep their acts.
            let (branch_acts, is_only_branch) = (run.script().0, run.branches().len() == 1);
            let is_on_other_branch = |act: &Entry| !is_only_branch && !branch_acts.contains(act);
            self.acts.retain(|act| act.step < step || is_on_other_branch(act));
            run.take_back(step, at);
        }
        self.interrupted.take_if(|first| *first >= step);
    }

    /// Ends an interruption or manual playback, so that the story's card is shown again.
    pub fn resume_story(&mut self) {
        (self.interrupted, self.is_started_by_run_button) = (None, false);
    }
}
