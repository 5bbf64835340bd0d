//! Homework: every lesson's tasks, which are solved, and how to hand them in.

pub(super) mod assignments;
pub(super) mod briefs;
mod import_export;
pub(super) mod quizzes;
pub(super) mod storage;
pub(super) mod task_row;

use super::fold::Fold;
use super::lesson_prose::{Words, use_words};
use crate::homework::Solved;
use crate::homework::briefs::SetBrief;
use crate::homework::course::Chosen;
use crate::homework::file::{self, Homework};
use crate::homework::syllabus::Syllabus;
use crate::i18n::{Lang, fill};
use crate::lessons::Entry;
use crate::strings::{LabStrings, MoreStrings, Strings};
use crate::ui::browser::chunks;
use crate::ui::browser::site_url;
use crate::ui::browser::storage::use_other_tabs;
use crate::ui::model::route::{LessonRoute, Page};
use crate::ui::site::hand_in::{HandIn, Run, instructions, kept_runs, name_field, signed_name};
use crate::ui::site::map::{has_course, page_link};
use crate::ui::site::progress::{frame_warning, may_go};
use import_export::Transfer;
use task_row::{TaskContext, task_row};
use yew::prelude::*;

/// The properties of [`Tasks`].
#[derive(PartialEq, Properties)]
pub struct Props {
    /// The course whose tasks are shown, as the query of its address; empty for all there are.
    pub query: AttrValue,
    /// The reader's language.
    pub lang: Lang,
}

/// The page.
#[component]
pub fn Tasks(props: &Props) -> Html {
    let lang = props.lang;
    let (strings, lab) = (Strings::of(lang), LabStrings::of(lang));
    let course = Syllabus::read(&props.query).ok();
    let shown = shown(course.as_ref());
    let words = use_words(shown.iter().map(|it| it.entry.about.id).collect(), true, lang);
    use_other_tabs();
    let handed_in = use_state(|| None::<Vec<Run>>);
    let on_hand_in = {
        let handed_in = handed_in.setter();
        Callback::from(move |runs| handed_in.set(Some(runs)))
    };
    let kept = use_state(storage::is_kept);
    let draw = use_force_update();
    let changed = {
        let (kept, update) = (kept.setter(), draw.clone());
        Callback::from(move |()| {
            kept.set(storage::is_kept());
            update.force_update();
        })
    };
    let close = {
        let handed_in = handed_in.setter();
        // Closing renders the page again, which shows a name that was changed in the dialog.
        Callback::from(move |()| handed_in.set(None))
    };
    let homework = storage::homework();
    let signed = Homework { name: signed_name(), ..homework.clone() };
    let runs = runs(&shown, course.as_ref(), &homework);
    // A SCORM package keeps the homework in the learning platform.
    let is_stored_locally = site_url::packed_course().is_none();
    html! {
        <>
            <h1>{ strings.homework }</h1>
            if let Some(course) = &course {
                <p>{ page_link(strings, Page::Course, &format!("?{}", course.query())) }</p>
            } else if has_course() {
                <p>{ page_link(strings, Page::Course, "") }</p>
            }
            { instructions(strings, &props.query) }
            if is_stored_locally { <p>{ lab.tasks_intro }</p> }
            { frame_warning("notice", lang) }
            { may_go(lang) }
            if !*kept {
                <p class="notice notice--bad" role="alert" data-role="unkept">{ strings.actions().unkept }</p>
            }
            { words.notice() }
            { name_field(strings, "help-name", &homework.name, &changed) }
            <div class="beside__row">
                <button type="button" class="btn btn--primary" data-role="hand-in-all" disabled={runs.is_empty()}
                    onclick={on_hand_in.reform(move |_: MouseEvent| runs.clone())}>{ lab.hand_in_all }</button>
            </div>
            if is_stored_locally { <Transfer text={file::write(&signed)} {lang} on_change={&changed} /> }
            <div>
                <>{ for shown.iter().map(|shown| lesson(lang, shown, &homework, &words, &on_hand_in)) }</>
                { assignments::fold(course.as_ref(), &on_hand_in, lang) }
            </div>
            if let Some(runs) = &*handed_in {
                <HandIn runs={runs.clone()} on_close={close} />
            }
        </>
    }
}

/// The runs that solved the tasks that are shown, the best attempts at failed quizzes, and the programs that passed.
fn runs(shown: &[ShownLesson], course: Option<&Syllabus>, homework: &Homework) -> Vec<Run> {
    let runs = |id, tasks: &[&str]| kept_runs(id, solved_of(id, homework), |it| tasks.contains(&it));
    let set: Vec<&str> = assignments::set_by(course).iter().map(|it| it.id).collect();
    let of_lessons = shown.iter().flat_map(|it| runs(it.entry.about.id, &it.ids()));
    let failed =
        shown.iter().flat_map(|it| it.quizzes.iter().flat_map(|task| quizzes::failed_run(it.entry.about.id, task)));
    of_lessons.chain(failed).chain(runs(workshop::ID, &set)).collect()
}

/// A lesson's solved tasks.
fn solved_of<'a>(id: &str, homework: &'a Homework) -> &'a [Solved] {
    let mut known = homework.lessons.iter().filter(|(lesson, _)| lesson == id);
    known.next().map_or(&[], |(_, solved)| solved)
}

/// A lesson, and which of its tasks are shown.
struct ShownLesson {
    entry: &'static Entry,
    tasks: Vec<&'static str>,
    briefs: Vec<SetBrief>,
    /// The ids of its quizzes.
    quizzes: Vec<String>,
    /// The query of the course that it is taken in.
    course: Option<String>,
    /// Whether the page shows no other lesson.
    is_alone: bool,
}

impl ShownLesson {
    fn ids(&self) -> Vec<&str> {
        let briefs = self.briefs.iter().map(|it| &*it.task);
        self.tasks.iter().copied().chain(briefs).chain(self.quizzes.iter().map(String::as_str)).collect()
    }
}

/// The lessons of a course with the tasks that it has of each; without a course, all there are.
fn shown(course: Option<&Syllabus>) -> Vec<ShownLesson> {
    let Some(syllabus) = course else {
        let all = chunks::entries().map(|entry| ShownLesson {
            entry,
            tasks: (entry.tasks)(),
            briefs: briefs::won(entry.about.id),
            quizzes: quizzes::passed(entry.about.id),
            course: None,
            is_alone: false,
        });
        return all.collect();
    };
    let (query, course) = (syllabus.query(), &syllabus.course);
    let shown_lesson = |chosen: &Chosen| {
        let entry = chunks::entry(&chosen.lesson)?;
        let mut tasks = (entry.tasks)();
        tasks.retain(|task| chosen.has_task(task));
        Some(ShownLesson {
            entry,
            tasks,
            briefs: syllabus.briefs_of(&chosen.lesson).to_vec(),
            quizzes: Vec::from_iter(quizzes::task(syllabus, &chosen.lesson)),
            course: Some(query.clone()),
            is_alone: course.lessons.len() == 1,
        })
    };
    course.lessons.iter().filter_map(shown_lesson).collect()
}

fn lesson(
    lang: Lang,
    shown: &ShownLesson,
    homework: &Homework,
    words: &Words,
    on_hand_in: &Callback<Vec<Run>>,
) -> Html {
    let ShownLesson { entry, course, is_alone, .. } = shown;
    let tasks = shown.ids();
    let id = entry.about.id;
    let solved = solved_of(id, homework);
    let count = tasks.iter().filter(|task| solved.iter().any(|one| one.id == **task)).count();
    let is_under_way = (1..tasks.len()).contains(&count);
    let count = [count, tasks.len()].map(|count| count.to_string());
    let count = fill(MoreStrings::of(lang).tasks_count, &count.each_ref().map(|count| &**count));
    let context = TaskContext { lesson: id, prose: words.of(id), solved, course: course.as_deref(), on_hand_in, lang };
    let route = LessonRoute { course: course.clone(), ..LessonRoute::start(id) };
    let fold = Fold { about: entry.about, route, count, is_open: *is_alone || is_under_way };
    let rows = shown
        .tasks
        .iter()
        .map(|task| task_row(&context, task))
        .chain(shown.briefs.iter().map(|it| briefs::row(&context, it)));
    let rows = rows.chain(shown.quizzes.iter().map(|task| quizzes::row(&context, task)));
    fold.around(html! { <ol class="beside__list">{ for rows }</ol> }, lang)
}
