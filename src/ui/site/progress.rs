//! The tasks that were solved in this browser: keeping them, and showing that they are.

use super::map::LAST_COURSE;
use crate::homework::course::Part;
use crate::homework::query::value;
use crate::homework::{Solved, known, read_kept, write_kept};
use crate::i18n::Lang;
use crate::session::TaskView;
use crate::sim::ENGINE_VERSION;
use crate::strings::{StorageStrings, Strings};
use crate::ui::browser::{enrolment, site_url, storage};
use crate::ui::model::route::LessonRoute;
use crate::ui::widgets::icons::{Sign, icon};
use yew::prelude::*;

/// Where a lesson's solved tasks are stored.
pub fn key(lesson: &str) -> String {
    format!("solved.{lesson}{}", enrolment::scope())
}

/// The tasks of a lesson that were ever solved in this browser.
pub fn solved_before(lesson: &str) -> Vec<Solved> {
    read_kept(&storage::get(&key(lesson)).unwrap_or_default())
}

/// Saves a lesson's solved tasks. Returns false if the browser refuses.
pub fn keep(lesson: &str, solved: &[Solved]) -> bool {
    if !solved.is_empty() {
        storage::ask_to_persist();
    }
    storage::set(&key(lesson), &write_kept(solved))
}

/// Adds the tasks that this run solves to the stored ones, each with the run's link. Returns the ids of the newly
/// solved tasks, and false if the browser refused to save.
pub fn keep_solved(lesson: &str, tasks: &[TaskView], link: &Callback<(), Option<String>>) -> (Vec<&'static str>, bool) {
    let key = key(lesson);
    let mut stored = storage::get(&key).unwrap_or_default();
    let (mut new, old_len) = (Vec::new(), stored.len());
    for task in tasks.iter().filter(|task| task.solved.is_some()) {
        let stored_link = known(&stored, task.id);
        // A stored link stays, unless it is missing or from a later engine, whose runs cannot be played here.
        if stored_link.is_some_and(is_readable) {
            continue;
        }
        let is_new = stored_link.is_none();
        let link = link.emit(()).unwrap_or_default();
        if is_new {
            new.push(task.id);
        } else if link.is_empty() {
            continue;
        }
        // Entries are `task=link`, separated by spaces. A task's first link counts, so a replacement goes in front.
        stored = if is_new {
            stored + " " + task.id + "=" + &link
        } else {
            String::new() + task.id + "=" + &link + " " + &stored
        };
    }
    if !new.is_empty() {
        storage::ask_to_persist();
    }
    (new, stored.len() == old_len || storage::set(&key, &stored))
}

/// Says that the browser may delete solved tasks, and how to keep them.
pub fn may_go(lang: Lang) -> Html {
    let is_stored_locally = site_url::packed_course().is_none();
    html! { if is_stored_locally { <p class="quiet" data-role="may-go">{ StorageStrings::of(lang).tasks_may_go }</p> } }
}

/// In another site's frame, warns that work may be lost, and offers a tab. Browsers give such a frame a storage of its
/// own, which Safari deletes when it quits. A package keeps its work in the LMS.
pub(in crate::ui) fn frame_warning(class: &'static str, lang: Lang) -> Html {
    let Some(href) = site_url::framed_address() else {
        return Html::default();
    };
    let strings = StorageStrings::of(lang);
    html! {
        <div {class} data-role="framed">
            <p>{ strings.framed }{ " " }<a {href} target="_blank" rel="noopener">{ strings.framed_leave }</a></p>
        </div>
    }
}

/// Outside a course, offers to enter the one that was opened last, if that sets this task with own seeds.
pub(in crate::ui) fn course_offer(lesson: &str, task: &str, lang: Lang) -> Option<Html> {
    let query = storage::get(LAST_COURSE).filter(|_| enrolment::course().is_none())?;
    value(&query, "own")?;
    Part::of(&query, lesson).filter(|part| part.has_task(task))?;
    let route = LessonRoute { task: Some(task.to_owned()), course: Some(query), ..LessonRoute::start(lesson) };
    let strings = Strings::of(lang).more();
    Some(html! {
        <p class="notice" data-role="course-offer">{ strings.outside_course }{ " " }<a href={route.hash()}>{ strings.enter_course }</a></p>
    })
}

fn is_readable(link: &str) -> bool {
    let version = link.split_once('.').map(|(version, _)| version.parse());
    matches!(version, Some(Ok(1..=ENGINE_VERSION)))
}

/// Whether a task is solved, as a light with its word.
pub fn light(strings: &Strings, solved: bool) -> Html {
    let (sign, word) = match solved {
        true => (Sign::Holds, strings.more().task_solved),
        false => (Sign::Pending, strings.more().task_open),
    };
    html! { <span class="task__light">{ icon(sign) }{ word }</span> }
}
