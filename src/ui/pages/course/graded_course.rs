//! The view *Grade*, with its choice of the course: one of *My courses*, or a pasted link. The marks depend on it.

use super::edited_course::EditedCourse;
use super::my_courses::summary::{details, status};
use super::teach::{self, asked_query, head};
use crate::homework::syllabus::Syllabus;
use crate::i18n::{Lang, say};
use crate::strings::{CourseStrings, LabStrings, StoryStrings};
use crate::ui::browser::chunks::{self, Chunk, use_chunks};
use crate::ui::browser::documents::documents;
use crate::ui::browser::site_url;
use crate::ui::browser::storage::use_other_tabs;
use crate::ui::model::my_courses::document::Kind;
use crate::ui::model::my_courses::links::SavedLinks;
use crate::ui::model::my_courses::{Item, MyCourses, distinct_names};
use crate::ui::model::teach::{View, names_course};
use crate::ui::pages::class::CLASS_SLOT;
use crate::ui::pages::homework::storage;
use crate::ui::site::manual::manual_link;
use std::cell::RefCell;
use web_sys::{HtmlInputElement, HtmlSelectElement};
use yew::prelude::*;

thread_local! {
    /// The query of the course that was graded last, or empty if the teacher chose to grade without one. The hand-ins
    /// are kept while the teacher visits another view, so their course must be kept too.
    static LAST_GRADED: RefCell<Option<String>> = const { RefCell::new(None) };
}

/// The course of the address, or else the one graded last, or else the only one that was handed out.
fn initial_query(lang: Lang) -> String {
    let only_handed_out = || {
        let mut courses = MyCourses::new(documents(), lang).items(Kind::Course);
        courses.retain(|course| !course.is_draft);
        courses.pop().filter(|_| courses.is_empty()).map(|course| course.text)
    };
    let in_address = Some(asked_query()).filter(|it| names_course(it));
    in_address.or_else(|| LAST_GRADED.with_borrow(Option::clone)).or_else(only_handed_out).unwrap_or_default()
}

#[component]
pub fn Grade(props: &teach::Props) -> Html {
    let (lang, lab) = (props.lang, LabStrings::of(props.lang));
    use_other_tabs();
    let query = use_state(|| initial_query(lang));
    use_effect_with((*query).clone(), |query| {
        site_url::replace(&View::Grade.address(query));
        if !query.is_empty() {
            LAST_GRADED.set(Some(query.clone()));
        }
    });
    let course = EditedCourse::read(&query);
    let open = Callback::from(move |chosen: String| {
        LAST_GRADED.set(Some(chosen.clone()));
        query.set(chosen);
    });
    let placeholder = use_chunks(&[Chunk::Class]);
    html! {
        <>
            { head(lab.grade_title, manual_link("grading.html#grade-the-hand-ins", lab.manual_grading, lang)) }
            <div class="beside__result">
                { chooser(&course, &open, lang) }
                { placeholder.or_else(|| Some((CLASS_SLOT.get()?.grading)(&course.syllabus, &open, lang))) }
            </div>
        </>
    }
}

#[derive(PartialEq, Properties)]
struct Props {
    courses: Vec<Item>,
    /// The query of the chosen course.
    chosen: String,
    open: Callback<String>,
    lang: Lang,
}

#[component]
fn SavedCourseSelect(Props { courses, chosen, open, lang }: &Props) -> Html {
    let strings = CourseStrings::of(*lang);
    let select = use_node_ref();
    let index = courses.iter().position(|course| course.text == *chosen).map_or(0, |index| index + 1);
    // Once the user has chosen, the browser ignores the attribute `selected`.
    let element = select.clone();
    use_effect(move || element.cast::<HtmlSelectElement>().map_or((), |it| it.set_selected_index(index as i32)));
    let onchange = open.reform(|event: Event| event.target_unchecked_into::<HtmlSelectElement>().value());
    let option = |(course, name): (&Item, String)| {
        let status = status(course, MyCourses::new(documents(), *lang).dates(course), *lang);
        html! { <option value={course.text.clone()}>{ [name, status, details(course, *lang)].join(" · ") }</option> }
    };
    html! {
        <label class="field">
            <span>{ strings.to_grade }</span>
            <select ref={select} {onchange} data-role="graded-course">
                <option value="">{ strings.choose }</option>
                { for courses.iter().zip(distinct_names(courses, *lang)).map(option) }
            </select>
        </label>
    }
}

fn chooser(course: &EditedCourse, open: &Callback<String>, lang: Lang) -> Html {
    let lab = LabStrings::of(lang);
    let syllabus = &course.syllabus;
    let courses = MyCourses::new(documents(), lang).items(Kind::Course);
    let last = Syllabus::read(&storage::course()).ok().filter(|_| syllabus.is_empty());
    let take_last = last.map(|last| open.reform(move |_: MouseEvent| last.query()));
    let open_pasted = open.clone();
    let pasted = move |event: InputEvent| {
        let Some(input) = event.target_dyn_into::<HtmlInputElement>() else {
            return;
        };
        let read = Syllabus::of_link(&input.value());
        input.set_custom_validity(if read.is_ok() || input.value().is_empty() { "" } else { lab.course_damaged });
        input.report_validity();
        if let Ok(read) = read {
            SavedLinks::courses(documents()).save_final(&read.query());
            open_pasted.emit(read.query());
        }
    };
    let count = syllabus.rules(chunks::entry, &[]).tasks.len();
    let title = Some(&*syllabus.course.title).filter(|it| !it.is_empty()).unwrap_or(StoryStrings::of(lang).untitled);
    let help = match syllabus.is_empty() {
        true => say!(
            lang,
            "Without a course, every task that is handed in counts, and seeds are not checked.",
            "不指定课程时，提交的每个任务都计分，也不核对种子。"
        ),
        false => say!(
            lang,
            "The marks are for the course “{title}”. Its tasks: {count}.",
            "成绩按课程“{title}”计算，共 {count} 个任务。"
        ),
    };
    html! {
        <div class="beside__list">
            <div class="teach__graded">
                if !courses.is_empty() { <SavedCourseSelect {courses} chosen={syllabus.query()} {open} {lang} /> }
                <label class="field">
                    <span>{ lang.pick("To grade a course that you made earlier, paste its link", "要批改以前制作的课程，请粘贴它的链接") }</span>
                    <input autocomplete="off" spellcheck="false" oninput={pasted} aria-describedby="help-earlier" data-role="earlier" />
                </label>
            </div>
            <p id="help-earlier" class="field__help" role="status">{ help }</p>
            // Always one child, or Yew would build the field above anew when a pasted link brings a warning.
            <>{ course.warning(lang) }</>
            if let Some(onclick) = take_last { <button type="button" class="btn" {onclick}>{ lab.teach_last_course }</button> }
        </div>
    }
}
