//! The student's page of a course: the lessons that a teacher chose, limited to the parts chosen from each. Most
//! submodules make up the teacher's page (`teach`), where courses are edited and graded.

mod brief_editor;
mod course_link;
mod edited_course;
mod editor;
mod fields;
mod graded_course;
mod lecture;
mod lesson_choice;
mod lesson_editor;
mod my_courses;
mod own_stories;
mod quick_quiz;
mod quiz_editor;
mod quizzes;
mod student_id;
pub(super) mod teach;
mod workload;

use super::homework::assignments;
use super::homework::quizzes::{row as quiz_row, task as quiz_task};
use super::homework::storage::adopt_earlier_progress;
use super::homework::task_row::{TaskContext, task_row};
use super::homework::{briefs, storage};
use super::lesson_prose::{Words, use_words};
use crate::homework::course::{Chosen, Trouble};
use crate::homework::syllabus::Syllabus;
use crate::i18n::{Lang, fill};
use crate::lessons::{self, Entry};
use crate::strings::{LabStrings, StorageStrings, Strings};
use crate::ui::browser::chunks;
use crate::ui::browser::documents::documents;
use crate::ui::browser::storage::use_other_tabs;
use crate::ui::browser::{enrolment, site_url};
use crate::ui::model::lecture::{COURSE, Lecture};
use crate::ui::model::my_courses::links::SavedLinks;
use crate::ui::model::route::{LessonRoute, Page};
use crate::ui::model::stories::is_offered;
use crate::ui::site::hand_in::{HandIn, Run, instructions};
use crate::ui::site::map::{minutes, page_link};
use crate::ui::site::progress::solved_before;
use crate::ui::site::story_progress::{Resume, progress};
use crate::ui::site::tile;
use student_id::Identity;
use yew::prelude::*;

/// The properties of [`CoursePage`].
#[derive(PartialEq, Properties)]
pub struct Props {
    /// The query of the address.
    pub query: AttrValue,
    /// The reader's language.
    pub lang: Lang,
}

/// The page.
#[component]
pub fn CoursePage(props: &Props) -> Html {
    let lang = props.lang;
    let course = Syllabus::read(&props.query);
    let included = course.iter().flat_map(|it| &it.course.lessons);
    let included = included.filter_map(|chosen| chunks::entry(&chosen.lesson));
    let words = use_words(included.map(|entry| entry.about.id).collect(), true, lang);
    use_other_tabs();
    let draw = use_force_update();
    let on_id = Callback::from(move |()| draw.force_update());
    let handed_in = use_state(|| None::<Vec<Run>>);
    let set = {
        let handed_in = handed_in.setter();
        Callback::from(move |runs| handed_in.set(runs))
    };
    use_effect_with((props.query.clone(), course.is_ok()), |(query, is_course)| match is_course {
        true => {
            storage::set_course(query);
            // This page's address is the course's link, so opening it counts as handing the course out.
            SavedLinks::courses(documents()).finalize_draft(query);
        }
        false if query.is_empty() => open_last_course(),
        false => {}
    });
    match course {
        Ok(course) => html! {
            <>
                { course_page(lang, &course, &words, &set.reform(Some), on_id) }
                if let Some(runs) = &*handed_in {
                    <HandIn runs={runs.clone()} on_close={set.reform(|()| None)} />
                }
            </>
        },
        Err(_) if props.query.is_empty() => no_course_page(lang),
        Err(trouble) => error_page(lang, trouble),
    }
}

/// Goes on to the course that was opened last, if there is one.
fn open_last_course() {
    let query = storage::course();
    if let Some(window) = web_sys::window().filter(|_| !query.is_empty()) {
        let address = course_link::course_hash(&query);
        // Refused only while the page is being left anyway.
        let _ = window.location().replace(&address);
    }
}

/// The message shown if no course has been opened yet.
fn no_course_page(lang: Lang) -> Html {
    let strings = Strings::of(lang);
    html! {
        <>
            <h1>{ strings.course }</h1>
            <p>{ LabStrings::of(lang).course_none }</p>
            <p class="beside__row">
                <a class="btn btn--primary" href="#/">{ strings.to_home }</a>
                { page_link(strings, Page::Teach, "") }
            </p>
        </>
    }
}

/// The error page for an invalid course link: what is wrong and what to do.
fn error_page(lang: Lang, trouble: Trouble) -> Html {
    let (strings, lab) = (Strings::of(lang), LabStrings::of(lang));
    let words = match trouble {
        Trouble::Damaged => lab.course_damaged,
        Trouble::Newer => lab.course_newer,
    };
    html! {
        <>
            <h1>{ strings.course }</h1>
            <p class="notice notice--bad" role="alert">{ words }</p>
            <p><a class="btn btn--primary" href="#/">{ strings.to_home }</a></p>
        </>
    }
}

fn course_page(
    lang: Lang,
    syllabus: &Syllabus,
    words: &Words,
    on_hand_in: &Callback<Vec<Run>>,
    on_id: Callback<()>,
) -> Html {
    let (strings, lab) = (Strings::of(lang), LabStrings::of(lang));
    let (query, course) = (syllabus.query(), &syllabus.course);
    let title = match &*course.title {
        "" => strings.course,
        title => title,
    };
    let lacking = crate::quizzes::lacking(syllabus, chunks::entry);
    adopt_earlier_progress(syllabus);
    let rules = syllabus.rules(chunks::entry, &[]);
    let is_solved =
        |task: &String| task.split_once('/').is_some_and(|(id, task)| solved_before(id).iter().any(|it| it.id == task));
    // A SCORM package reports the score itself, so there is nothing to hand in.
    let has_solved =
        site_url::packed_course().is_none() && rules.tasks.iter().chain(rules.earlier_tasks.keys()).any(is_solved);
    let hand_in = has_solved
        .then(|| html! { <a class="btn btn--primary" href={format!("#/tasks?{query}")}>{ lab.course_hand_in }</a> });
    if let Some(address) = site_url::framed_address() {
        return framed_page(title, address, hand_in, lang);
    }
    let entries = course.lessons.iter().filter_map(|chosen| {
        let entry = chunks::entry(&chosen.lesson)?;
        Some(lesson(chosen, entry, syllabus, words, (lang, on_hand_in)))
    });
    html! {
        <>
            <h1>{ title.to_owned() }</h1>
            { instructions(strings, &query) }
            if !lacking.is_empty() {
                <p class="notice notice--bad" role="alert" data-role="lacking">
                    { fill(lab.course_lacks, &[&lacking.join(lab.comma)]) }
                </p>
            }
            { words.notice() }
            if syllabus.key.is_some() { <Identity {lang} {on_id} /> }
            if syllabus.key.is_none() || enrolment::id().is_some() {
                if let Some(hand_in) = hand_in { <p>{ hand_in }</p> }
                { own_stories::in_course(syllabus, lang) }
                if !course.lessons.is_empty() {
                    <Resume {lang} course={query.clone()} progress={progress()} on_change={Callback::noop()} />
                    <ol class="beside__list">{ for entries }</ol>
                }
                { assignments::in_course(syllabus, on_hand_in, lang) }
                <p class="beside__row">
                    { page_link(strings, Page::Tasks, &format!("?{query}")) }
                    if site_url::packed_course().is_none() {
                        // The teacher's pages lead to the guides, which have the solutions.
                        if SavedLinks::courses(documents()).all().any(|link| link.query == query) {
                            <a class="btn btn--quiet" href={format!("#/teach?{query}")}>{ lab.course_change }</a>
                        }
                        { present_link(syllabus, "btn btn--quiet", lang) }
                    }
                </p>
            }
        </>
    }
}

/// A course in another site's frame. Browsers give that a storage of its own, which Safari deletes when it quits, so only
/// what is already there can be handed in.
fn framed_page(title: &str, address: String, hand_in: Option<Html>, lang: Lang) -> Html {
    let words = StorageStrings::of(lang);
    html! {
        <>
            <h1>{ title.to_owned() }</h1>
            <p>{ words.framed }</p>
            <p class="beside__row" data-role="framed">
                <a class="btn btn--primary" href={address} target="_blank" rel="noopener">{ words.framed_leave }</a>
                { hand_in }
            </p>
        </>
    }
}

/// The link that presents a course's stories, if it has any.
fn present_link(syllabus: &Syllabus, class: &'static str, lang: Lang) -> Option<Html> {
    let address = Lecture::named(COURSE, "", Some(&syllabus.query())).address(0, false)?;
    Some(html! { <a {class} href={address}>{ LabStrings::of(lang).course_present }</a> })
}

/// Links to the lesson's stories that the course includes, and their total minutes. A lesson that has only a quiz gets
/// no links, and the quiz's minutes.
fn stories(entry: &Entry, syllabus: &Syllabus, route: &LessonRoute, lang: Lang) -> (Html, u16) {
    let (about, lab) = (entry.about, LabStrings::of(lang));
    let all = lessons::stories(about.id).iter().enumerate();
    let offered: Vec<_> = all.filter(|(_, story)| is_offered(syllabus, about.id, story.name)).collect();
    if offered.is_empty() && syllabus.quiz_of(about.id).is_some() {
        return (Html::default(), workload::QUIZ_MINUTES);
    }
    let later = offered.iter().zip(1..).skip(1).map(|((index, story), number): (_, u32)| {
        let words = fill(lab.course_story, &[&number.to_string(), lessons::story_title(about, *index, lang)]);
        html! { <a class="btn" href={route.story_hash(story.name)}>{ words }</a> }
    });
    let links = html! {
        <p class="beside__row">
            <a class="btn btn--primary" href={route.hash()}
                aria-label={format!("{}: {}", lab.course_open, about.title.get(lang))}>{ lab.course_open }</a>
            { for later }
        </p>
    };
    let sum = offered.iter().map(|(_, story)| u16::from(story.minutes)).sum();
    (links, if offered.is_empty() { about.minutes } else { sum })
}

fn lesson(
    chosen: &Chosen,
    entry: &Entry,
    syllabus: &Syllabus,
    words: &Words,
    (lang, on_hand_in): (Lang, &Callback<Vec<Run>>),
) -> Html {
    let (lab, id, query) = (LabStrings::of(lang), entry.about.id, &syllabus.query());
    let tasks = (entry.tasks)().into_iter().filter(|task| chosen.has_task(task));
    let names = entry.variants().filter(|variant| chosen.has_variant(variant.name));
    let names: Vec<&str> = names.map(|variant| variant.label.get(lang)).collect();
    let solved = solved_before(id);
    let context =
        TaskContext { lesson: id, prose: words.of(id), solved: &solved, course: Some(query), on_hand_in, lang };
    let route = LessonRoute { course: Some(query.to_owned()), ..LessonRoute::start(id) };
    let briefs = syllabus.briefs_of(id).iter().map(|brief| briefs::row(&context, brief));
    let quiz = quiz_task(syllabus, id).map(|task| quiz_row(&context, &task));
    let (links, length) = stories(entry, syllabus, &route, lang);
    html! {
        <li key={id} class="beside__lesson" data-lesson={id}>
            <div class="beside__cover">
                <h2>{ entry.about.title.get(lang) }<small class="quiet">{ minutes(length, lang) }</small></h2>
                <p>{ lessons::summary(entry.about, lang) }</p>
                { tile::picture(lessons::tile_picture(id), lang) }
            </div>
            { links }
            <ol class="beside__list">{ for tasks.map(|task| task_row(&context, task)).chain(briefs).chain(quiz) }</ol>
            if !names.is_empty() {
                <details>
                    <summary>{ lab.course_optional }</summary>
                    <p>{ lab.course_variants_note }</p>
                    <p data-role="variants">{ fill(lab.course_variants, &[&names.join(lab.comma)]) }</p>
                </details>
            }
        </li>
    }
}
