//! Builds the initial [`Modes`] of a lesson's page: who owns its first run, and which tab is open.
//!
//! The run is new, *shared* (`run=` in the URL), *stored* with the lesson (`show=`), or *restored* after a reload. A
//! run's link does not say who acted in it, so a restored page also gets `Arrival::saved_owner`.

use super::given::Given;
use super::owned::{Authorship, NEVER, OwnedRun, Owner};
use super::{BUILD_TAB, Event, Mode, Modes, PLAY_TAB, STORY_TAB, TASKS_TAB, has_playground, is_set_up, story_of};
use crate::lessons::Opening;
use crate::session::asked_rule;
use crate::ui::model::route::LessonRoute;
use crate::ui::model::run::RunCell;
use kit::session::playground::Player;

/// How a page was opened, if it does not autoplay.
pub struct Arrival<'a> {
    pub route: &'a LessonRoute,
    /// Whether the address asks for the playground.
    pub asks_playground: bool,
    /// After a reload or Back, what [`Modes::saved_owner`] returned when the page was left.
    pub saved_owner: Option<(bool, Option<u32>)>,
    /// The seed for the reader's new runs.
    pub seed: u64,
}

impl Modes {
    /// Starts in autoplay.
    pub fn autoplay(lesson: Option<&'static Opening>, run: Option<RunCell>) -> Self {
        let mut modes = Self { lesson, tab: STORY_TAB, ..Self::default() };
        (modes.shown.run, modes.shown.mode, modes.shown.own) = (run, Mode::Alive, true);
        modes.remember_settings();
        modes
    }

    /// Starts with a run that the URL names, or that was restored after a reload.
    pub fn arrive(lesson: Option<&'static Opening>, run: RunCell, arrival: &Arrival) -> Self {
        let route = arrival.route;
        let (was_own, free_play_start) = arrival.saved_owner.unwrap_or_default();
        let mut modes = Self::autoplay(lesson, Some(run.clone()));
        let shown = &mut modes.shown;

        // Tasks that somebody else's run has already solved will earn nothing.
        shown.given = Given::of(route.brings_run().then_some(&run), route.show.is_some());
        shown.own = was_own || !route.brings_run();
        shown.stored = route.show.clone();
        let run = run.borrow();
        if let Some(lesson) = lesson {
            // `player` is set only if this is a playground's run.
            shown.player = Player::resume(&**run, lesson.open).map(Box::new);
            shown.is_set_up = shown.player.is_none() && is_set_up(lesson, run.params());
            // A playground's run leaves `settings` empty, so take those of the story that it belongs to.
            let story = story_of(lesson, run.params()).filter(|_| Player::is_of_later_story(&**run));
            modes.settings.get_or_insert((story.unwrap_or(lesson.first_params()), arrival.seed));
            modes.play_tab_has_own_run = shown.player.is_none() && !has_playground(lesson, &**run);
        }

        modes.tab = first_tab(shown, arrival).unwrap_or(STORY_TAB);
        shown.mode = if shown.own && modes.tab == STORY_TAB { Mode::Story } else { Mode::Free };

        // Decide which of the run's acts are the reader's.
        shown.authorship = match shown.own {
            true => Authorship::since(free_play_start.unwrap_or(0)),
            false => Authorship::SHARED,
        };
        if let Some(player) = &shown.player {
            shown.authorship.first_step = player.first_step();
        } else if let Some(first_own_step) = free_play_start {
            // Free play was restored: recover the reader's acts, and whether the story had done some of the work.
            shown.acts = run.script().0;
            shown.acts.retain(|act| act.step >= first_own_step);
            shown.was_helped = first_own_step < NEVER && shown.has_foreign_work_by(first_own_step);
            if shown.was_helped {
                modes.tab = PLAY_TAB;
            }
        } else if !shown.own && shown.stored.is_none() && shown.is_at_card() {
            // The run was shared at a card, so the story can continue from there.
            modes.parked[Owner::Story as usize] = shown.copy_for_story();
        }

        // If the learner's run opens under *Play*, it keeps that tab in place of the playground.
        modes.play_tab_has_own_run |= modes.tab == PLAY_TAB && shown.owner() == Owner::Learner;
        if arrival.asks_playground && arrival.saved_owner.is_none() && !route.brings_run() {
            modes.step(Event::Playground);
        }
        modes
    }

    /// What to save for a reload: whether the run is the reader's own and, in free play, the step at which their acts
    /// begin. During *Replay without …* it describes the story's run.
    pub fn saved_owner(&self) -> (bool, Option<u32>) {
        let run = self.story_behind_replay.as_ref().unwrap_or(&self.shown);
        let is_free = run.is_own() && run.mode == Mode::Free;
        (run.is_own(), is_free.then_some(run.authorship.own_from))
    }
}

/// The tab to open; `None` means the story's. A task, a rule that the learner builds, and free play each have their
/// tab. A stored run, or one that was shared at a card, has its text in the story's tab.
fn first_tab(shown: &OwnedRun, arrival: &Arrival) -> Option<&'static str> {
    let (run, route) = (shown.session()?, arrival.route);
    let (was_own, free_play_start) = arrival.saved_owner.unwrap_or_default();
    let is_shared_free_play = route.run.is_some() && !run.script().0.is_empty() && !shown.is_at_card();
    let is_restored_free_play = free_play_start.is_some();
    let is_restored_story = was_own && !is_restored_free_play;
    let is_playground = shown.player.is_some();
    match route.task.as_deref() {
        _ if is_playground => Some(PLAY_TAB),
        _ if is_restored_story => None,
        None if route.show.is_some() && !is_restored_free_play => None,
        None if run.params().built(run.param_specs()).is_some() => Some(BUILD_TAB),
        None => (is_restored_free_play || is_shared_free_play).then_some(PLAY_TAB),
        Some(task) if asked_rule(task).is_some() => Some(BUILD_TAB),
        Some(_) => Some(TASKS_TAB),
    }
}
