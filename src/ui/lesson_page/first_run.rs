//! Chooses the page's first run, from its address and from what the browser has saved.
//! `entry` is the id of the page's entry in the browser's history, under which a run is saved (`resume::kept`).
//! `props.opened` is a run that the parent component supplies, such as a stored run.

use super::actions_chunk::ACTIONS_SLOT;
use super::{Props, prepared};
use crate::session::LinkError;
use crate::ui::browser::chunks::opening as loaded_lesson;
use crate::ui::browser::site_url::asked as address;
use crate::ui::browser::{enrolment, resume};
use crate::ui::model::command::Command;
use crate::ui::model::modes::{Arrival, Modes, READING_TAB};
use crate::ui::model::player::LessonModel;
use crate::ui::model::player::arrival::{names_only_lesson, new_run};
use crate::ui::model::route::{CARD, LessonRoute, asked as query_value, asks_playground};
use crate::ui::model::run::{FIRST_SEED, RunCell, cell};

/// Whether the lesson at `route` starts running without input. `from_start` is the setting that turns this off.
/// It is also off for a student whose course gives them seeds of their own (`enrolment::own`).
pub fn autoplays(route: &LessonRoute, from_start: bool) -> bool {
    !from_start && names_only_lesson(route, &address()) && enrolment::own().is_none()
}

/// Whether the chunk `links` must load before the page opens. It is needed to decode a run's link, and when the URL
/// names a story's card, because the steps before that card may include a partition to draw.
pub fn needs_links(route: &LessonRoute) -> bool {
    route.brings_run() || resume::is_kept() || query_value(&address(), CARD).is_some()
}

/// Opens the autoplay run, unless another run was saved or requested. Other runs need the chunk `actions`.
pub fn choose(props: &Props, entry: Option<&str>, from_start: bool) -> Result<Modes, LinkError> {
    let is_new = props.opened.is_none() && entry.and_then(resume::kept).is_none();
    let lesson = loaded_lesson(&props.route.id);
    match lesson.filter(|_| is_new && autoplays(&props.route, from_start)).and_then(prepared::take_autoplay_run) {
        Some(run) => Ok(Modes::autoplay(lesson, Some(cell(run)))),
        None => (ACTIONS_SLOT.get().ok_or(LinkError::Refused)?.open)(props, entry),
    }
}

/// Opens the first available of: the run saved for `entry`, `props.opened`, and the run that the URL describes.
pub fn open(props: &Props, entry: Option<&str>) -> Result<Modes, LinkError> {
    let saved_run = entry.and_then(resume::kept).and_then(|saved| open_link(props, &saved.link).ok());
    let restored_entry = if saved_run.is_some() { entry } else { None };
    let run = match saved_run.or(props.opened.as_ref().map(|opened| opened.0.clone())) {
        Some(run) => run,
        None => open_address(props)?,
    };
    run.borrow_mut().set_violation_stops(true);
    let arrival = Arrival {
        route: &with_saved_task(&props.route, restored_entry),
        asks_playground: asks_playground(&address()),
        saved_owner: restored_entry.and_then(resume::saved_owner),
        seed: enrolment::seed(FIRST_SEED),
    };
    Ok(Modes::arrive(loaded_lesson(&props.route.id), run, &arrival))
}

fn open_address(props: &Props) -> Result<RunCell, LinkError> {
    let route = &props.route;
    let begin = |lesson| new_run(lesson, route, &address(), enrolment::seed(FIRST_SEED));
    let run = match &route.run {
        Some(link) => open_link(props, link)?,
        None => cell(loaded_lesson(&route.id).and_then(begin).ok_or(LinkError::Refused)?),
    };
    // An iframe has no room for questions.
    run.borrow_mut().set_questions(!route.embed);
    Ok(run)
}

/// Replays a link, unless that was done beforehand.
fn open_link(props: &Props, link: &str) -> Result<RunCell, LinkError> {
    match &props.replayed {
        Some((replayed, run)) if replayed == link => Ok(run.0.clone()),
        _ => (loaded_lesson(&props.route.id).ok_or(LinkError::Refused)?.open_link)(link).map(cell),
    }
}

/// Returns `route`, with its task replaced by the one saved for `entry`, if any.
fn with_saved_task(route: &LessonRoute, entry: Option<&str>) -> LessonRoute {
    LessonRoute { task: entry.and_then(resume::task).or(route.task.clone()), ..route.clone() }
}

/// Calls [`LessonModel::arrive`], and returns to the tab *Reading* if the page was left there.
pub fn arrive(model: &mut LessonModel, route: &LessonRoute, entry: Option<&str>) {
    model.arrive(&with_saved_task(route, entry), &address(), resume::is_kept());
    if entry.and_then(resume::reading_scroll).is_some() {
        model.command(Command::ShowTab(READING_TAB));
    }
}
