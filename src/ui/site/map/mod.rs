//! The site's navigation: the map of lessons, and the links to the other pages.

mod lesson_tile;
mod paths;
mod search;
pub(in crate::ui) mod topics;

pub(in crate::ui) use lesson_tile::lesson_tile;
pub(in crate::ui) use search::Search;

use super::progress::{may_go, solved_before};
use super::story_progress::progress;
use crate::i18n::{Lang, fill};
use crate::lessons::{self, FAMOUS};
use crate::session::Stage;
use crate::strings::values;
use crate::strings::{HomeStrings, Strings};
use crate::ui::browser::deferred::{Deferred, is_beginning, next_task};
use crate::ui::browser::enrolment;
use crate::ui::browser::site_url;
use crate::ui::browser::storage;
use crate::ui::model::paths::PATHS;
use crate::ui::model::route::{CHALLENGES, DESIGN, LessonRoute, Page};
use crate::ui::model::story_progress::StoryProgress;
use crate::what_if::listing;
use gloo_events::EventListener;
use std::cell::Cell;
use wasm_bindgen_futures::spawn_local;
use web_sys::Element;
use yew::prelude::*;

thread_local! {
    /// The index in `PATHS` of the learning path that was chosen last, for a reader who returns from one of its
    /// lessons.
    static CHOSEN_PATH: Cell<Option<usize>> = const { Cell::new(None) };
}

/// The stored run of the famous failure that is featured on the map.
const FEATURED_FAILURE: &str = "variant.acts-in-doubt";

/// The address of the famous failures.
pub(in crate::ui) const FAMOUS_ADDRESS: &str = "#/broken/famous";
/// The address of the home page at its map. Without the `#` it is the map's id, so that the browser goes there by
/// itself when the address does not change.
pub(in crate::ui) const MAP_ADDRESS: &str = "#/?lessons";
/// The key under which the course that was opened last is stored.
pub(in crate::ui) const LAST_COURSE: &str = "course";

/// The properties of [`LessonMap`].
#[derive(PartialEq, Properties)]
pub struct Props {
    /// The reader's language.
    pub lang: Lang,
    /// The stories that were read.
    #[prop_or_else(progress)]
    pub(in crate::ui) progress: StoryProgress,
}

/// The lesson map. It groups the lessons by `Stage`, which here is a phase in dealing with a fault, and not the
/// drawing.
#[component]
pub fn LessonMap(props: &Props) -> Html {
    let (lang, strings) = (props.lang, HomeStrings::of(props.lang));
    let path = use_state(|| CHOSEN_PATH.get());
    let choose = {
        let path = path.setter();
        Callback::from(move |chosen| {
            CHOSEN_PATH.set(chosen);
            path.set(chosen);
        })
    };
    let section = use_node_ref();
    use_effect_with(section.clone(), |section| {
        let section = section.clone();
        let show = move || {
            if let Some(map) = section.cast::<Element>()
                && site_url::asked() == MAP_ADDRESS
            {
                map.scroll_into_view();
            }
        };
        let show_at_start = show.clone();
        spawn_local(async move {
            // A page that is still being built is not in the document, and cannot scroll.
            while is_beginning() {
                next_task().await;
            }
            show_at_start();
        });
        let window = web_sys::window().expect("a page has a window");
        let listener = EventListener::new(&window, "hashchange", move |_| show());
        move || drop(listener)
    });
    html! {
        <section ref={section} id={&MAP_ADDRESS[1..]} class="home__map" aria-labelledby="map-title">
            <div class="home__head">
                <h2 id="map-title">{ strings.no_stage_title }</h2>
                { paths::chooser(*path, &choose, lang) }
            </div>
            if let Some(index) = *path {
                { paths::lessons(&PATHS[index], &props.progress, lang) }
            } else {
                <div class="map">{ for Stage::ALL.map(|stage| stage_row(stage, &props.progress, lang)) }</div>
            }
            if has_solved() { { may_go(lang) } }
        </section>
    }
}

fn has_solved() -> bool {
    let mut abouts = lessons::abouts().iter();
    abouts.any(|about| !solved_before(about.id).is_empty())
}

/// Whether the reader has opened a teacher's course.
pub(in crate::ui) fn has_course() -> bool {
    storage::get(LAST_COURSE).is_some_and(|query| !query.is_empty())
}

/// The name of a page beside the lessons.
pub const fn page_name(strings: &Strings, page: Page) -> &'static str {
    match page {
        Page::Tasks => strings.homework,
        Page::Teach => strings.for_teachers,
        Page::Guide => strings.guides,
        Page::Course => strings.course,
        Page::Broken => strings.broken,
        Page::Compare => strings.compare,
        Page::History => strings.history_check,
        Page::About => strings.about,
    }
}

/// A link to a page that is not a lesson; `rest` follows its name in the address.
pub fn page_link(strings: &Strings, page: Page, rest: &str) -> Html {
    let address = format!("#/{}{rest}", page.name());
    html! { <a class="btn btn--quiet" href={address}>{ page_name(strings, page) }</a> }
}

/// The entries of the bar. The other pages are reached from these.
pub fn page_links(strings: &Strings) -> Html {
    let entries = [
        (MAP_ADDRESS, strings.bar_lessons),
        (CHALLENGES, strings.bar_challenges),
        ("#/design", strings.bar_design),
        (listing::ADDRESS, strings.bar_lab),
        ("#/teach", strings.bar_teach),
    ];
    // A course with its own seeds keeps its solved tasks apart from all others.
    let homework = enrolment::course().map_or("#/tasks".to_owned(), |course| ["#/tasks?", &course].concat());
    let work = (has_solved() || has_course()).then_some((&*homework, strings.bar_work));
    let link = |(address, name): (&str, &'static str)| {
        html! { <a class="btn btn--quiet" href={address.to_owned()}>{ name }</a> }
    };
    html! { <>{ for entries.into_iter().chain(work).map(link) }</> }
}

/// A stage with its lessons. *Design a system* has a place of its own above the map.
fn stage_row(stage: Stage, progress: &StoryProgress, lang: Lang) -> Html {
    let (name, note) = values::stage(HomeStrings::of(lang), stage);
    let in_stage = lessons::abouts().iter().filter(|about| about.stage == stage && about.id != DESIGN);
    html! {
        <div class="map__stage">
            <div><h3>{ name }</h3>{ " " }<p class="quiet">{ note }</p></div>
            <Deferred><ul>
                { for in_stage.map(|about| lesson_tile(about, progress, lang)) }
                // This row has room for the featured failure.
                if stage == Stage::Locate { <li class="map__aside">{ failure(lang) }</li> }
            </ul></Deferred>
        </div>
    }
}

fn failure(lang: Lang) -> Option<Html> {
    let (famous, strings) = (FAMOUS.iter().find(|it| it.show == FEATURED_FAILURE)?, HomeStrings::of(lang));
    Some(html! {
        <a class="map__failure" href={LessonRoute::stored(famous.lesson, famous.show).hash()}>
            <small>{ strings.failure_real }</small>
            <strong>{ famous.title.get(lang) }</strong>
            <span>{ famous.words.get(lang) }</span>
            <b>{ strings.failure_play }</b>
        </a>
    })
}

/// Formats a duration, such as "11 min".
pub(in crate::ui) fn minutes(count: u16, lang: Lang) -> String {
    fill(Strings::of(lang).minutes, &[&count.to_string()])
}
