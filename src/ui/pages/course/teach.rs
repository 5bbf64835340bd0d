//! The page for teachers: the view that the address asks for, and the navigation between the views.

use super::editor::Editor;
use super::graded_course::Grade;
use super::lecture::lecture;
use super::my_courses::CourseList;
use super::quizzes::{ExamView, quizzes};
use crate::i18n::Lang;
use crate::strings::{CourseStrings, LabStrings, Strings};
use crate::ui::browser::focus::focus_on;
use crate::ui::browser::sheet::Sheet;
use crate::ui::browser::site_url;
use crate::ui::model::teach::View;
use crate::ui::pages::nothing_here;
use crate::ui::site::manual::manual_link;
use gloo_events::EventListener;
use yew::prelude::*;

const STYLE: &str = include_str!("../../../../static/teach.css");

/// The properties of the page, and of its views.
#[derive(PartialEq, Properties)]
pub struct Props {
    pub lang: Lang,
}

#[component]
pub fn Teach(props: &Props) -> Html {
    let lang = props.lang;
    let visit = use_visit();
    let Some((view, _)) = View::at(&site_url::asked()) else { return nothing_here(lang) };
    let content = match view {
        View::Lecture => lecture(lang),
        View::Courses => html! { <CourseList {lang} /> },
        View::Editor => html! { <Editor {lang} /> },
        View::Quizzes => quizzes(lang),
        View::Exam => html! { <ExamView {lang} /> },
        View::Grade => html! { <Grade {lang} /> },
    };
    html! {
        <div class="teach">
            <Sheet css={STYLE} />
            if View::LISTED.contains(&view) { { navigation(view, lang) } }
            <><div key={visit} class="teach__view">{ content }</div></>
        </div>
    }
}

/// Counts the addresses that the teacher has gone to. A view reads its address once and then rewrites it, so each visit
/// mounts it anew.
#[hook]
fn use_visit() -> usize {
    let visit = use_state(|| 0);
    use_effect_with((*visit, visit.setter()), |(visit, set)| {
        if *visit > 0 {
            focus_on(".teach h1");
        }
        let (next, set) = (visit + 1, set.clone());
        let window = web_sys::window().expect("a page has a window");
        let listener = EventListener::new(&window, "hashchange", move |_| set.set(next));
        move || drop(listener)
    });
    *visit
}

/// The query of the present address.
pub fn asked_query() -> String {
    View::at(&site_url::asked()).map_or_else(String::new, |(_, query)| query.to_owned())
}

fn navigation(here: View, lang: Lang) -> Html {
    let strings = CourseStrings::of(lang);
    let names = [strings.lecture, strings.name, strings.quizzes, strings.grade];
    let link = |(view, name): (View, &'static str)| {
        html! { <a href={view.address("")} aria-current={(view == here).then_some("page")}>{ name }</a> }
    };
    html! {
        <nav class="teach__nav beside__screen" aria-label={Strings::of(lang).for_teachers}>
            { for View::LISTED.into_iter().zip(names).map(link) }
            { manual_link("teaching.html", LabStrings::of(lang).manual, lang) }
        </nav>
    }
}

/// A view's heading, with its buttons.
pub fn head(title: &'static str, buttons: Html) -> Html {
    html! { <div class="teach__head"><h1 tabindex="-1">{ title }</h1>{ buttons }</div> }
}

/// A card for one thing that a teacher can do.
pub fn way(title: &'static str, note: &'static str, controls: Html) -> Html {
    html! { <li><h2>{ title }</h2><p>{ note }</p>{ controls }</li> }
}
