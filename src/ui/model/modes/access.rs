//! What the page may read of [`Modes`], and the changes that leave the same run on the stage.

use super::owned::NEVER;
use super::{Authorship, Mode, Modes, OwnedRun, PLAY_TAB};
use crate::sim::{Input, InputError, Micros};
use crate::ui::model::run::RunCell;
use kit::session::playground::Player;

impl Modes {
    /// Shows a run from a teacher's *My story*. It is drawn like a lesson's story, and none of its acts are the
    /// reader's.
    pub fn of_sharer(lesson: Option<&'static crate::lessons::Opening>, run: RunCell) -> Self {
        let mut modes = Self::autoplay(lesson, Some(run));
        modes.shown.mode = Mode::Story;
        modes.shown.own = false;
        modes.shown.authorship = Authorship::since(NEVER);
        modes
    }

    /// Shows a run of the workshop or of *Design a system* in free play. The faults that it comes with are not the
    /// reader's.
    pub fn watching(lesson: Option<&'static crate::lessons::Opening>, run: RunCell) -> Self {
        let mut modes = Self { tab: PLAY_TAB, ..Self::autoplay(lesson, Some(run)) };
        modes.shown.mode = Mode::Free;
        modes.shown.authorship = Authorship::since(NEVER);
        modes
    }

    pub fn shown(&self) -> &OwnedRun {
        &self.shown
    }

    pub fn shown_run(&self) -> RunCell {
        self.shown.run.clone().expect("a page without a run has no player")
    }

    pub fn lesson(&self) -> Option<&'static crate::lessons::Opening> {
        self.lesson
    }

    pub fn is_autoplay(&self) -> bool {
        self.shown.mode == Mode::Alive
    }

    pub fn playground(&self) -> Option<&Player> {
        self.shown.player.as_deref()
    }

    pub fn tab(&self) -> &'static str {
        self.tab
    }

    pub fn playground_mut(&mut self) -> Option<&mut Player> {
        self.shown.player.as_deref_mut()
    }

    /// Selects the card at an index, the summary after the last, or with `None` the run's own card.
    pub fn select_card(&mut self, card: Option<usize>) {
        self.shown.selected_card = card;
    }

    /// Handles *Run* in a story: cards now advance as the run reaches them, unless the reader's act has interrupted the
    /// story.
    pub fn play_by_hand(&mut self) {
        self.shown.is_started_by_run_button = self.shown.interrupted.is_none();
    }

    /// Makes the shown run the reader's own, and attributes the acts from this step on to them.
    pub fn own_from(&mut self, step: u32) {
        (self.shown.own, self.shown.authorship) = (true, Authorship::since(step));
    }

    /// Replaces autoplay's finished run with a new one.
    pub fn restart_autoplay(&mut self, run: RunCell) {
        self.shown.run = Some(run);
    }

    /// See [`OwnedRun::resume_story`].
    pub fn resume_story(&mut self) {
        self.shown.resume_story();
    }

    /// See [`OwnedRun::inject`].
    pub fn inject(&mut self, inputs: &[Input]) -> Vec<InputError> {
        self.shown.inject(inputs)
    }

    /// See [`OwnedRun::take_back`].
    pub fn take_back(&mut self, step: u32, at: Micros) {
        self.shown.take_back(step, at);
    }
}
