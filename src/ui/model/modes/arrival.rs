//! Builds the initial [`Modes`] of a lesson's page: who owns its first run, and which tab is open.
//!
//! The run is new, *shared* (`run=` in the URL), *stored* with the lesson (`show=`), or *restored* after a reload. A
//! run's link does not say who acted in it, so a restored page also gets `Arrival::saved_owner`.

use super::given::Given;
use super::owned::{Authorship, NEVER, OwnedRun, Owner};
use super::saved_owner::SavedOwner;
use super::{BUILD_TAB, Event, Mode, Modes, PLAY_TAB, STORY_TAB, TASKS_TAB, has_playground, is_set_up, story_of};
use crate::lessons::Opening;
use crate::session::script::Entry;
use crate::session::{Session, asked_rule};
use crate::ui::model::route::LessonRoute;
use crate::ui::model::run::RunCell;
use kit::session::playground::Player;

/// How a page was opened, if it does not autoplay.
pub struct Arrival<'a> {
    pub route: &'a LessonRoute,
    /// Whether the address asks for the playground.
    pub asks_playground: bool,
    /// After a reload or Back, what [`Modes::saved_owner`] returned when the page was left.
    pub saved_owner: Option<SavedOwner>,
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
        let saved_owner = arrival.saved_owner.unwrap_or_default();
        let mut modes = Self::autoplay(lesson, Some(run.clone()));
        let shown = &mut modes.shown;

        // Tasks that somebody else's run has already solved will earn nothing.
        shown.given = Given::of(route.brings_run().then_some(&run), route.show.is_some());
        shown.own = saved_owner != SavedOwner::Shared || !route.brings_run();
        shown.stored = route.show.clone();
        let run = run.borrow();
        if let Some(lesson) = lesson {
            // `player` is set only if this is a playground's run.
            shown.player = Player::resume(&run, lesson.open).map(Box::new);
            shown.is_set_up = shown.player.is_none() && is_set_up(lesson, run.params());
            // A playground's run leaves `settings` empty, so take those of the story that it belongs to.
            let story = story_of(lesson, run.params()).filter(|_| Player::is_of_later_story(&run));
            modes.settings.get_or_insert((story.unwrap_or(lesson.first_params()), arrival.seed));
            modes.play_tab_has_own_run = shown.player.is_none() && !has_playground(lesson, &run);
        }

        modes.tab = first_tab(shown, arrival).unwrap_or(STORY_TAB);
        shown.mode = if shown.own && modes.tab == STORY_TAB { Mode::Story } else { Mode::Free };

        // Decide which of the run's acts are the reader's.
        shown.authorship = match saved_owner {
            SavedOwner::FreePlay { first_step } => Authorship::since(first_step),
            _ if shown.own => Authorship::since(0),
            _ => Authorship::SHARED,
        };
        if let Some(player) = &shown.player {
            shown.authorship.first_step = player.first_step();
        } else if let SavedOwner::InterruptedStory { first_step } = saved_owner {
            shown.acts = inputs_since(&run, first_step);
            // There is no act if the run was rewound to before the interruption.
            shown.interrupted = shown.acts.first().map(|act| act.step);
        } else if let SavedOwner::FreePlay { first_step } = saved_owner {
            shown.acts = inputs_since(&run, first_step);
            shown.was_helped = first_step < NEVER && shown.has_foreign_work_by(first_step);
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

    /// What to save for a reload. During *Replay without …* it describes the story's run.
    pub fn saved_owner(&self) -> SavedOwner {
        let run = self.story_behind_replay.as_ref().unwrap_or(&self.shown);
        match (run.mode, run.interrupted) {
            _ if !run.is_own() => SavedOwner::Shared,
            (Mode::Free, _) if run.was_helped => {
                SavedOwner::FreePlay { first_step: run.authorship.own_from.max(step_after_foreign_inputs(run)) }
            }
            (Mode::Free, _) => SavedOwner::FreePlay { first_step: run.authorship.own_from },
            (_, Some(first_step)) if first_step >= step_after_foreign_inputs(run) => {
                SavedOwner::InterruptedStory { first_step }
            }
            _ => SavedOwner::Story,
        }
    }
}

/// The step after the last input that is not the reader's. It lies beyond their first act if they have switched to a
/// branch with the story's inputs, which a reload must not turn into theirs.
fn step_after_foreign_inputs(run: &OwnedRun) -> u32 {
    let inputs = run.session().map(|session| session.script().0).unwrap_or_default();
    inputs.iter().rfind(|input| !run.acts.contains(input)).map_or(0, |input| input.step + 1)
}

fn inputs_since(run: &Session, first_step: u32) -> Vec<Entry> {
    let mut inputs = run.script().0;
    inputs.retain(|input| input.step >= first_step);
    inputs
}

/// The tab to open; `None` means the story's. A task, a rule that the learner builds, and free play each have their
/// tab. A stored run, or one that was shared at a card, has its text in the story's tab.
fn first_tab(shown: &OwnedRun, arrival: &Arrival) -> Option<&'static str> {
    let (run, route) = (shown.session()?, arrival.route);
    let saved_owner = arrival.saved_owner.unwrap_or_default();
    let is_shared_free_play = route.run.is_some() && !run.script().0.is_empty() && !shown.is_at_card();
    let is_restored_free_play = matches!(saved_owner, SavedOwner::FreePlay { .. });
    let is_restored_story = matches!(saved_owner, SavedOwner::Story | SavedOwner::InterruptedStory { .. });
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
