//! Initialises a lesson's page from its URL: which run is shown, and which panels are open. `address` is the part of
//! the URL from `#` on, `route` is its parsed form, and `asked` reads one of its parameters.

use super::origin::Origin;
use super::outbox::NoticeKind;
use super::presenter::Presenter;
use super::{LessonModel, PageKind, Platform, RunPlayer, playground, switching};
use crate::homework::course::Part;
use crate::i18n::{Lang, fill};
use crate::lessons::{Opening, practice, stories};
use crate::session::{Params, Session, asked_rule};
use crate::ui::model::command::Command;
use crate::ui::model::modes::{MEASURE_TAB, Modes, PRACTICE_TAB, READING_TAB};
use crate::ui::model::route::{
    CARD, FOUND, LessonRoute, MEASURE, PRACTICE, READ, WATCH, asked, asked_story, asks_playground, asks_unprotected,
};
use crate::ui::model::stories::task_params;
use crate::ui::model::walk::{place_of, walk_to};
use std::rc::Rc;

/// Whether an address names only the lesson, and no run, task or place in it. Only then may the lesson autoplay.
pub fn names_only_lesson(route: &LessonRoute, address: &str) -> bool {
    let names_place =
        asks_playground(address) || [CARD, READ, PRACTICE, MEASURE].iter().any(|key| asked(address, key).is_some());
    !(names_place || route.brings_run() || route.embed || route.task.is_some() || story_index(route, address).is_some())
}

/// The parts of the lesson that the course in the address includes.
fn course(route: &LessonRoute) -> Option<Part> {
    Part::of(route.course.as_ref()?, &route.id)
}

/// The index of the story that the address names, or else of the course's first story. `None` means the default story.
fn story_index(route: &LessonRoute, address: &str) -> Option<usize> {
    let stories = stories(&route.id);
    let named = stories.iter().position(|story| Some(story.name) == asked_story(address));
    let first_of_course =
        course(route).and_then(|course| stories.iter().position(|story| course.has_story(story.name)));
    named.or(first_of_course.filter(|index| *index > 0))
}

/// A new run for the story or the task that the address names, played up to the card that it names.
pub fn new_run(lesson: &Opening, route: &LessonRoute, address: &str, seed: u64) -> Option<Box<Session>> {
    let defaults = Params::defaults(lesson.params);
    let params = match story_index(route, address).and_then(|index| (lesson.tracks)().get(index)) {
        Some(story) => defaults.with_each(lesson.params, story.params).unwrap_or(defaults),
        // An iframe cannot switch stories, so it shows the full system, and not the first story's simpler one.
        None if route.embed && !asks_playground(address) => defaults,
        None => lesson.first_params(),
    };
    let mut run = (lesson.open)(params, seed).ok()?;
    // Ignore a task in which the learner builds a rule, because its parameters would give away the solution.
    let task_id = route.task.as_deref().filter(|id| asked_rule(id).is_none());
    let task = run.tasks().into_iter().find(|task| Some(task.id) == task_id);
    if let Some(params) = task.and_then(|task| task_params(lesson, task.params)) {
        run = (lesson.open)(params, seed).ok()?;
    }
    if let Some(card) = asked(address, CARD) {
        walk_to(&mut run, card);
    }
    Some(run)
}

impl LessonModel {
    /// Creates the model. Unless the run is autoplaying, the caller must then call [`Self::arrive`].
    pub fn new(modes: Modes, route: &LessonRoute, address: &str, lang: Lang, platform: Platform) -> Self {
        let page = if route.embed { PageKind::Embedded } else { PageKind::Lesson };
        let mut player = RunPlayer::new(modes, page, lang, platform);
        player.course = course(route).map(Rc::new);
        player.questions.enable(!route.embed && route.show.is_none());
        if player.modes.is_autoplay() && !(player.platform.prefers_reduced_motion)() {
            player.clock.run();
        }
        Self { player, presenter: Presenter::new(route, address) }
    }

    /// Applies the rest of the address, such as a task, a lecture or a tab. If the page `is_restored`, as after a
    /// reload, the address's card, lecture and tab are ignored, so that the learner continues where they left off.
    pub fn arrive(&mut self, route: &LessonRoute, address: &str, is_restored: bool) {
        let player = &mut self.player;
        if !player.modes.shown().own {
            player.origin = Origin::of(route, asked(address, FOUND).is_some(), &player.run.borrow());
            // A run that was shared at a question opens with that question.
            player.questions.show(true);
        }
        if let Some(task) = &route.task {
            player.sandbox.start_task(task);
        }
        if player.modes.playground().is_some() {
            switching::apply_interruptions(player);
            playground::enter(player);
        } else if route.task.is_none() && !player.modes.is_autoplay() {
            // The inspector would cover the explanation of a found run.
            player.panels.show_inspector((player.platform.prefers_inspector)() && !player.origin.is_found());
        }
        if route.show.is_some() {
            player.request_all_prose();
        }
        // The tab *Practice* is in the address for as long as it is open, so this holds after a reload too.
        if asked(address, PRACTICE).is_some() && !route.embed {
            if practice::IDS.contains(&&*route.id) {
                return self.command(Command::ShowTab(PRACTICE_TAB));
            }
            player.outbox.notify(NoticeKind::Info, player.strings().actions().no_practice);
        }
        if is_restored {
            return;
        }
        if asks_unprotected(address) && !route.brings_run() {
            player.refresh();
            playground::show_side(player, playground::WITHOUT_SAFEGUARD);
        }
        if route.show.is_some() && asked(address, WATCH).is_some() && !(player.platform.prefers_reduced_motion)() {
            return self.command(Command::ReplaySharedRun);
        }
        if let Some(card) = asked(address, CARD).filter(|card| place_of(&player.run.borrow(), card).is_none()) {
            player.outbox.notify(NoticeKind::Info, &fill(player.strings().actions().card_unknown, &[card]));
        }
        if !route.embed {
            self.presenter.join_lecture(player, address);
            if asked(address, READ).is_some() {
                self.command(Command::ShowTab(READING_TAB));
            } else if asked(address, MEASURE).is_some() {
                self.command(Command::ShowTab(MEASURE_TAB));
            }
        }
    }
}
