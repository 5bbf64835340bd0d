//! The workshop, where a student writes the node in Python. It is a chunk of its own, and its address is that of a lesson.

mod api;
mod brief;
mod controller;
mod debugger;
mod editor;
mod following;
mod list;
mod run_stage;
mod verdict;
mod view;
mod work;
mod worker_pool;

use crate::i18n::{Lang, Text};
use crate::session::LinkError;
use crate::strings::Strings;
use crate::strings::values::link_error;
use crate::ui::browser::chunks::Slot;
use crate::ui::browser::settings::use_prefs;
use crate::ui::browser::sheet::Sheet;
use crate::ui::lab::worker::{Post, Working};
use crate::ui::model::route::LessonRoute;
use crate::ui::site::shell::Shell;
use std::rc::Rc;
use wasm_bindgen_futures::spawn_local;
use workshop::{Assignment, CodeLink};
use yew::prelude::*;

const STYLE: &str = include_str!("../../../../static/workshop.css");

static TITLE: Text = Text::new("Workshop", "编程工坊");

/// The exports of the chunk.
pub struct WorkshopParts {
    /// Draws the page at an address.
    pub page: fn(LessonRoute) -> Html,
    /// Carries out an order in a thread.
    pub work: fn(Vec<u8>, Post) -> Working,
}

/// Filled by the chunk `workshop`.
pub(in crate::ui) static WORKSHOP_SLOT: Slot<WorkshopParts> = Slot::new();

/// The chunk.
pub static WORKSHOP: WorkshopParts = WorkshopParts {
    page: |route| html! { <><Sheet css={STYLE} /><Workshop {route} /></> },
    work: |order, post| Box::pin(work::in_thread(order, post)),
};

#[derive(PartialEq, Properties)]
struct Props {
    route: LessonRoute,
}

#[component]
fn Workshop(props: &Props) -> Html {
    let prefs = use_prefs();
    let (lang, route) = (prefs.lang(), props.route.clone());
    let link = use_memo((), |()| route.run.as_deref().map(|link| CodeLink::read(link).map(Rc::new)));
    let (assignment, link) = match &*link {
        Some(Ok(link)) => (Some(link.assignment), Some(link.clone())),
        _ if route.run.is_none() => (route.task.as_deref().and_then(Assignment::named), None),
        other => {
            let words = match other {
                Some(Err(error)) if *error != LinkError::TooLong => link_error(Strings::of(lang), error),
                _ => Strings::of(lang).actions().link_longer.to_owned(),
            };
            name_page(None, lang);
            return html! { <Shell class="page">{ list::list(lang, &route, Some(words)) }</Shell> };
        }
    };
    name_page(assignment, lang);
    match assignment {
        Some(assignment) => html! { <controller::Controller {assignment} {link} {route} {lang} /> },
        None => {
            let unknown = lang.pick("There is no assignment of that name.", "没有这个名称的作业。");
            let problem = route.task.as_ref().map(|_| unknown.to_owned());
            html! { <Shell class="page">{ list::list(lang, &route, problem) }</Shell> }
        }
    }
}

/// Sets the document's title, after the app has set its own.
fn name_page(assignment: Option<&Assignment>, lang: Lang) {
    let own = assignment.map_or(String::new(), |it| format!("{} · ", it.listed().title.get(lang)));
    let title = format!("{own}{} · {}", TITLE.get(lang), Strings::of(lang).site_name);
    spawn_local(async move {
        crate::ui::browser::deferred::next_task().await;
        if let Some(document) = web_sys::window().and_then(|window| window.document()) {
            document.set_title(&title);
        }
    });
}

/// The address of an assignment, or of their list, within the course that the page is of.
fn address(route: &LessonRoute, assignment: Option<&str>) -> String {
    let (task, course) = (assignment.map(str::to_owned), route.course.clone());
    LessonRoute { task, course, ..LessonRoute::start(workshop::ID) }.hash()
}

/// A text in which code stands between backticks.
fn with_code(text: &'static str) -> Html {
    let part = |(place, part): (usize, &'static str)| match place % 2 {
        0 => html! { { part } },
        _ => html! { <code translate="no">{ part }</code> },
    };
    text.split('`').enumerate().map(part).collect()
}
