//! Whose run the lesson page shows. The story, the learner and the playground each have one, and the tabs switch between
//! them. This state machine makes those decisions, without a browser, and the page carries out its [`Effects`].
//!
//! One run is *shown*, and the other owners' runs are *parked*. A run that a new one of the same owner replaces is kept
//! as `left` if it has progress, so that the reader can return to it.
//!
//! A run's *settings* are its parameters and its seed. Playgrounds have a reserved seed. The tab *Play* shows the
//! playground until the learner brings a run of their own there. Methods that return `Option<()>` give `None` if they
//! did not show a run.

mod access;
mod arrival;
mod given;
mod owned;
mod saved_owner;
#[cfg(all(test, not(target_arch = "wasm32")))]
mod tests;

use crate::lessons::Opening;
use crate::session::{Params, Session};
pub use arrival::Arrival;
use kit::entry::living_run;
use kit::session::playground::{PLAYGROUND_SEED, Player};
use owned::Owner;
pub use owned::{Authorship, OwnedRun};
pub use saved_owner::SavedOwner;

/// The tab with the story.
pub const STORY_TAB: &str = "story";
/// The tab of the playground and of free play.
pub const PLAY_TAB: &str = "play";
/// The tab with the tasks.
pub const TASKS_TAB: &str = "tasks";
/// The tab where a rule is built.
pub const BUILD_TAB: &str = "build";
/// The measurements, which open in the inspector: its wide view has room for plots.
pub const MEASURE_TAB: &str = "measure";
/// The tab with explanations and sources.
pub const READING_TAB: &str = "more";
/// The tab with questions, which have runs of their own.
pub const PRACTICE_TAB: &str = "practice";

/// Whether a tab takes the whole page. It goes with any run, and has its own keys.
pub fn hides_stage(tab: &str) -> bool {
    tab == READING_TAB || tab == PRACTICE_TAB
}

/// Whether the run under a tab is not the story's.
pub fn is_learners_tab(tab: &str) -> bool {
    tab != STORY_TAB && !hides_stage(tab)
}

/// Who controls a run.
#[derive(Copy, Clone, PartialEq, Eq, Debug, Default)]
pub enum Mode {
    /// Autoplay, until the story starts or the reader acts.
    Alive,
    /// The reader follows the story.
    #[default]
    Story,
    /// Free play: the learner controls the run, and the story injects nothing.
    Free,
}

/// What the reader does.
pub enum Event {
    Tab(&'static str),
    /// Selects a fault tool, or otherwise takes the run over.
    TakeOver,
    /// Is about to inject inputs. If the page `has_card` in which to explain them, they may go into the story's run.
    Act {
        has_card: bool,
    },
    /// Lets the story move the run.
    Continue,
    /// Begins again with these settings.
    Restart(Params, u64),
    /// Goes back to the run that was left.
    Return,
    /// Opens the playground at its start.
    Playground,
    /// Has added a run that the failure search found as a branch. If the shown run was the story's, this holds a copy
    /// of it from before.
    Adopt(Option<Box<OwnedRun>>),
    /// Watches this replay in the place of the story's run. Any other event ends it.
    ReplayWithout(Box<Session>),
    EndReplayWithout,
}

/// What the page has to do, besides showing [`Modes::shown`].
#[derive(Default)]
pub struct Effects {
    /// A run with progress was replaced: offer [`Event::Return`].
    pub offers_return: bool,
    /// The run that is shown has just begun.
    pub is_new: bool,
    /// The shown run is a new copy of the story's.
    pub is_copy: bool,
    /// The lesson does not allow the settings.
    pub is_refused: bool,
}

#[derive(Default)]
pub struct Modes {
    shown: OwnedRun,
    tab: &'static str,
    /// `None` in the workshop, which has one run.
    lesson: Option<&'static Opening>,
    /// The other owners' runs, by [`Owner`].
    parked: [Option<OwnedRun>; 3],
    /// The last replaced run that had progress. [`Event::Return`] shows it again.
    left: Option<OwnedRun>,
    /// The story's run, while *Replay without …* is shown instead.
    story_behind_replay: Option<OwnedRun>,
    /// The parameters and the seed of the story and the tasks. A playground's never get here.
    settings: Option<(Params, u64)>,
    /// Whether the tab Play has the learner's run, and not the playground.
    play_tab_has_own_run: bool,
    effects: Effects,
}

impl Modes {
    pub fn step(&mut self, event: Event) -> Effects {
        if let Some(story) = self.story_behind_replay.take() {
            self.shown = story;
        }
        match event {
            Event::Tab(tab) => self.show_tab(tab),
            Event::TakeOver => self.take_over(),
            Event::Act { has_card } => self.before_act(has_card),
            Event::Continue => self.continue_story(),
            Event::Restart(params, seed) => self.effects.is_refused = self.restart(params, seed).is_none(),
            Event::Return => self.return_to_left(),
            Event::Playground => _ = self.open_playground(),
            Event::Adopt(story) => self.adopt(story.map(|story| *story)),
            Event::ReplayWithout(run) => {
                let replay = OwnedRun { own: false, ..OwnedRun::new(run, self.shown.mode) };
                self.story_behind_replay = Some(core::mem::replace(&mut self.shown, replay));
            }
            Event::EndReplayWithout => {}
        }
        self.remember_settings();
        core::mem::take(&mut self.effects)
    }

    /// The story that is shown, or that the shown playground belongs to.
    pub fn story(&self) -> Option<super::story_progress::StoryId> {
        super::story_progress::StoryId::running(self.lesson?, &self.settings.as_ref().filter(|_| self.shown.own)?.0)
    }

    /// Whether the shown run's story has a playground of its own.
    pub fn has_playground(&self) -> bool {
        self.lesson.zip(self.shown.session()).is_some_and(|(lesson, run)| has_playground(lesson, &run))
    }

    fn remember_settings(&mut self) {
        let run = self.shown.session().filter(|_| self.story_behind_replay.is_none());
        if let Some(run) = run.filter(|run| run.seed() != PLAYGROUND_SEED) {
            self.settings = Some((run.params().clone(), run.seed()));
        }
    }

    /// Keeps a replaced run for [`Event::Return`], if it has progress.
    fn keep_for_return(&mut self, run: Option<OwnedRun>) {
        if let Some(run) = run.filter(OwnedRun::has_progress) {
            (self.left, self.effects.offers_return) = (Some(run), true);
        }
    }

    /// Shows `next`, which replaces its owner's previous run. The run shown so far is parked, unless it is autoplay's.
    fn show(&mut self, next: OwnedRun) {
        let owner = next.owner();
        let last = core::mem::replace(&mut self.shown, next);
        if last.mode != Mode::Alive {
            let owner_index = last.owner() as usize;
            self.parked[owner_index] = Some(last);
        }
        let replaced = self.parked[owner as usize].take();
        self.keep_for_return(replaced);
    }

    /// Opens a run with these settings. With `has_traffic`, a client sends requests repeatedly, as in autoplay.
    fn begin(&mut self, (params, seed): (Params, u64), mode: Mode, has_traffic: bool) -> Option<OwnedRun> {
        let lesson = self.lesson?;
        let is_set_up = is_set_up(lesson, &params);
        let run = match has_traffic {
            true => living_run(lesson, params, seed, true)?,
            false => (lesson.open)(params, seed).ok()?,
        };
        self.effects.is_new = true;
        Some(OwnedRun { is_set_up, ..OwnedRun::new(run, mode) })
    }

    fn show_tab(&mut self, tab: &'static str) {
        self.tab = tab;
        let shown = &self.shown;
        // Somebody else's run follows the reader to any of the learner's tabs, and an interrupted story to *Play*.
        let takes_run_along = (shown.interrupted.is_some() && tab == PLAY_TAB) || !shown.own;
        // A stored run, or one that was shared at a card, has its own text in the story's tab.
        let has_own_text =
            shown.watched().is_some() || (shown.owner() == Owner::Learner && !shown.is_own() && shown.is_at_card());
        match (tab, shown.mode) {
            (READING_TAB | PRACTICE_TAB, _) => {}
            (STORY_TAB, _) if has_own_text => {}
            (STORY_TAB, _) => _ = self.switch_to(Owner::Story),
            (_, Mode::Story) if takes_run_along => self.take_over(),
            // The guard itself shows the playground. If it cannot, the next arms apply.
            _ if tab == PLAY_TAB && self.show_playground().is_some() => {}
            (_, Mode::Alive) => self.take_over(),
            _ => _ = self.switch_to(Owner::Learner),
        }
        // A run in which the story did some of the work cannot earn a task, so start a new one.
        let is_helped = tab == TASKS_TAB && self.shown.was_helped;
        if let Some((params, seed)) = self.settings.clone().filter(|_| is_helped) {
            self.restart(params, seed);
        }
    }

    /// Shows the story's or the learner's run, or else a new one with the present settings.
    fn switch_to(&mut self, owner: Owner) -> Option<()> {
        let settings = self.settings.clone().filter(|_| self.shown.owner() != owner)?;
        let has_same_settings = |parked: &mut OwnedRun| {
            let run = parked.session();
            run.is_some_and(|run| (run.params(), run.seed()) == (&settings.0, settings.1))
        };
        let next = match self.parked[owner as usize].take_if(has_same_settings) {
            Some(parked) => parked,
            None => {
                let mode = if owner == Owner::Story { Mode::Story } else { Mode::Free };
                let has_traffic = mode == Mode::Free && self.tab == PLAY_TAB;
                self.begin(settings, mode, has_traffic)?
            }
        };
        self.show(next);
        Some(())
    }

    /// Shows the playground, unless the learner has brought a run to the tab Play.
    fn show_playground(&mut self) -> Option<()> {
        if self.shown.owner() == Owner::Playground {
            return Some(());
        }
        if let Some(parked) = self.parked[Owner::Playground as usize].take_if(|_| !self.play_tab_has_own_run) {
            self.show(parked);
            return Some(());
        }
        // A run with these settings that the learner has worked on takes precedence over a new playground.
        let last = self.parked[Owner::Learner as usize].as_ref().unwrap_or(&self.shown);
        let has_same_settings = last.session()?.params() == &self.settings.as_ref()?.0;
        self.play_tab_has_own_run |= has_same_settings && last.owner() == Owner::Learner && last.has_progress();
        if self.play_tab_has_own_run { None } else { self.open_playground() }
    }

    fn open_playground(&mut self) -> Option<()> {
        let (player, run) = Player::start(&**self.shown.session()?, self.lesson?.open)?;
        let player = Some(Box::new(player));
        self.show(OwnedRun { player, ..OwnedRun::new(run, Mode::Free) });
        self.tab = PLAY_TAB;
        self.play_tab_has_own_run = false;
        self.effects.is_new = true;
        Some(())
    }

    /// The reader gets the run that is shown. The story keeps it as it was before their acts.
    fn take_over(&mut self) {
        let Some(step) = self.shown.session().map(|run| run.status().step) else {
            return;
        };
        match self.shown.mode {
            Mode::Alive => self.shown.authorship = Authorship::since(step),
            Mode::Story if self.shown.own => _ = self.copy_story(step),
            Mode::Story | Mode::Free => {}
        }
        self.give_to_learner();
    }

    /// Shows a copy of the story's run for the learner, and parks the original without the acts that
    /// interrupted it.
    fn copy_story(&mut self, step: u32) -> Option<()> {
        let story = &mut self.shown;
        let (run, first) = (Box::new(story.session()?.fork()), story.interrupted.unwrap_or(step));
        let copy = OwnedRun {
            authorship: Authorship::since(first),
            acts: story.acts.clone(),
            is_set_up: story.is_set_up,
            was_helped: story.has_foreign_work(),
            ..OwnedRun::new(run, Mode::Free)
        };
        story.undo_interruption();
        self.show(copy);
        self.effects.is_copy = true;
        Some(())
    }

    /// The very run that is shown becomes the learner's. If it was the story's, the story keeps a copy.
    fn give_to_learner(&mut self) {
        if self.shown.mode == Mode::Story {
            self.parked[Owner::Story as usize] = self.shown.copy_for_story();
            self.shown.was_helped = self.shown.has_foreign_work();
        }
        (self.shown.mode, self.shown.selected_card) = (Mode::Free, None);
        self.shown.resume_story();
        let replaced = self.parked[self.shown.owner() as usize].take();
        self.keep_for_return(replaced);
        self.go_to_learners_tab();
    }

    fn go_to_learners_tab(&mut self) {
        let is_playground = self.shown.owner() == Owner::Playground;
        if !is_learners_tab(self.tab) || is_playground {
            self.tab = PLAY_TAB;
        }
        if self.tab == PLAY_TAB {
            self.play_tab_has_own_run = !is_playground;
        }
    }

    /// Lets the coming act interrupt the story, or else takes the run over. Either way the act counts as the
    /// reader's.
    fn before_act(&mut self, has_card: bool) {
        let keeps_story = has_card && self.shown.mode == Mode::Story && !self.shown.is_started_by_run_button;
        if !keeps_story {
            self.take_over();
        }
        let shown = &mut self.shown;
        let Some(mut run) = shown.run.as_ref().map(|run| run.borrow_mut()) else {
            return;
        };
        if let Some(player) = &mut shown.player {
            player.before_act(&mut run);
        }
        let step = run.status().step;
        if keeps_story {
            shown.interrupted = Some(shown.interrupted.map_or(step, |first| first.min(step)));
        }
        shown.authorship.first_step = shown.authorship.first_step.min(step);
        shown.authorship.own_from = shown.authorship.own_from.min(step);
    }

    /// Under the tab Story, a run that was shared at a card becomes the story's.
    fn continue_story(&mut self) {
        if self.tab == STORY_TAB && self.shown.mode == Mode::Free {
            (self.shown.mode, self.parked[Owner::Story as usize]) = (Mode::Story, None);
        }
        self.shown.resume_story();
    }

    /// See [`Event::Adopt`].
    fn adopt(&mut self, story: Option<OwnedRun>) {
        self.give_to_learner();
        let shown = &mut self.shown;
        (shown.authorship, shown.player) = (Authorship::SHARED, None);
        shown.is_set_up = true;
        if let Some(story) = story {
            shown.was_helped = story.has_foreign_work();
            self.parked[Owner::Story as usize] = Some(story);
        }
    }

    /// Replaces the shown run with a new one. `None` if the lesson refuses the settings.
    fn restart(&mut self, params: Params, seed: u64) -> Option<()> {
        let run = self.shown.session()?;
        let is_same_run = (run.params(), run.seed()) == (&params, seed);
        // An identical run does not ask the same questions again.
        let questions = is_same_run.then(|| run.questions_met());
        drop(run);
        let mut settings = match self.shown.owner() {
            // The guard itself restarts the playground.
            Owner::Playground if is_same_run && self.open_playground().is_some() => return Some(()),
            Owner::Playground if self.shown.player.is_some() => self.outside_playground(&params, seed)?,
            _ => (params, seed),
        };
        // Only the very run of an old link keeps its edition.
        if !is_same_run {
            settings.0 = settings.0.corrected(self.lesson?.params);
        }
        let is_free = self.tab != STORY_TAB && self.shown.mode == Mode::Free;
        let is_other_story = self.settings.as_ref().is_some_and(|usual| usual.0 != settings.0);
        let mode = if is_free { Mode::Free } else { Mode::Story };
        let has_traffic = false;
        let next = self.begin(settings, mode, has_traffic)?;
        next.run.as_ref()?.borrow_mut().pass_questions(questions.unwrap_or_default());
        if !is_same_run {
            let is_reseeded_under_play = self.tab == PLAY_TAB && !is_other_story;
            self.play_tab_has_own_run = !has_playground(self.lesson?, &**next.session()?) || is_reseeded_under_play;
        }
        if !is_free {
            self.continue_story();
        }
        self.show(next);
        if is_other_story {
            // The parked playground belongs to the previous story.
            let last = self.parked[Owner::Playground as usize].take();
            self.keep_for_return(last);
            self.remember_settings();
            if self.tab == PLAY_TAB {
                self.show_playground();
            }
        }
        Some(())
    }

    /// The settings for a restart that leaves the playground. Only a newly chosen seed or story is taken from the
    /// arguments, since the rest are the playground's own.
    fn outside_playground(&self, params: &Params, seed: u64) -> Option<(Params, u64)> {
        let (lesson, (usual, usual_seed)) = (self.lesson?, self.settings.clone()?);
        if seed != PLAYGROUND_SEED {
            return Some((usual, seed));
        }
        Some((story_of(lesson, params)?, usual_seed))
    }

    fn return_to_left(&mut self) {
        let Some(left) = self.left.take() else { return };
        self.show(left);
        match self.shown.mode {
            Mode::Free if self.shown.was_helped => (self.tab, self.play_tab_has_own_run) = (PLAY_TAB, true),
            Mode::Free => self.go_to_learners_tab(),
            _ if is_learners_tab(self.tab) => self.tab = STORY_TAB,
            _ => {}
        }
    }
}

/// Whether these parameters are the reader's own choice: not those with which the lesson or one of its stories begins.
fn is_set_up(lesson: &Opening, params: &Params) -> bool {
    let defaults = Params::defaults(lesson.params);
    let stories = (lesson.tracks)().iter();
    let mut usual = stories.filter_map(|it| defaults.with_each(lesson.params, it.params).ok());
    *params != defaults && usual.all(|usual| usual != *params)
}

/// The initial parameters of the story that `params` belong to.
fn story_of(lesson: &Opening, params: &Params) -> Option<Params> {
    let story = super::stories::running(lesson, params)?;
    Params::defaults(lesson.params).with_each(lesson.params, story.params).ok()
}

/// Whether a run has the very settings of a story whose tab Play opens a playground.
fn has_playground(lesson: &Opening, run: &Session) -> bool {
    *run.params() == lesson.first_params() || Player::is_of_later_story(run) && !is_set_up(lesson, run.params())
}
