//! The non-lesson pages: homework, a teacher's course and guides, and the broken variants. Their CSS loads with them,
//! so that it does not delay a first visit.

mod about;
mod broken_variants;
pub(super) mod challenges;
pub(super) mod class;
mod compare;
mod course;
pub(super) mod designer;
mod famous_failures;
mod fold;
mod guides;
pub(super) mod hero;
mod history;
pub(super) mod home;
mod homework;
mod lab_tabs;
mod lesson_prose;
mod loader;
pub(super) mod my_story;
mod text_file;
pub(super) mod what_if;
pub(super) mod workshop;

pub use broken_variants::{Breaks, Case, case};
pub use loader::{PageLoader, Props};

use crate::i18n::Lang;
use crate::strings::Strings;
use crate::ui::browser::chunks;
use crate::ui::browser::chunks::Slot;
use crate::ui::browser::sheet::{DEFERRED_STYLE, Sheet};
use crate::ui::browser::site_url;
use crate::ui::model::route::{LessonRoute, Page};
use crate::ui::site::map::FAMOUS_ADDRESS;
use crate::ui::site::tile;
use yew::prelude::*;

const STYLE: &str = include_str!("../../../static/pages.css");

/// The pages of this chunk that have the tabs of the bar's *Lab*.
const LAB: [Page; 3] = [Page::Broken, Page::Compare, Page::History];

/// The exports of the pages chunk.
pub struct Pages {
    /// The chunk's CSS.
    pub style: &'static str,
    /// Renders a page; the string is the rest of its URL.
    pub page: fn(Page, &str, Lang) -> Html,
    /// Checks a history in a thread, given its text, its model and its initial value.
    pub check: fn(&str, &str, &str, history::Post),
}

/// Filled by the chunk `pages`.
pub(in crate::ui) static PAGES_SLOT: Slot<Pages> = Slot::new();

/// The chunk of the pages.
pub static PAGES: Pages = Pages { style: DEFERRED_STYLE, page: render_page, check: history::check };

/// A non-lesson page; `detail` is the rest of its URL.
fn render_page(page: Page, detail: &str, lang: Lang) -> Html {
    let content = match page {
        Page::Tasks => html! { <homework::Tasks {lang} query={detail.to_owned()} /> },
        Page::Teach => html! { <course::teach::Teach {lang} /> },
        Page::Course => html! { <course::CoursePage {lang} query={detail.to_owned()} /> },
        Page::Guide if detail.is_empty() => guides::guides(lang),
        Page::Guide => match chunks::entry(detail.strip_suffix(guides::worksheet::END).unwrap_or(detail)) {
            Some(entry) if detail.ends_with(guides::worksheet::END) => {
                html! { <guides::worksheet::Worksheet lesson={entry.about.id} {lang} /> }
            }
            Some(entry) => html! { <guides::Guide lesson={entry.about.id} {lang} /> },
            None => nothing_here(lang),
        },
        Page::Compare => html! { <compare::ComparePage {lang} detail={detail.to_owned()} /> },
        Page::History => html! { <history::HistoryPage {lang} /> },
        Page::About => about::about(lang),
        Page::Broken => {
            let (lesson, variant) = detail.split_once('/').unwrap_or((detail, ""));
            let variant = variant.to_owned();
            match chunks::entry(lesson) {
                Some(entry) => {
                    html! { <broken_variants::Broken lesson={entry.about.id} {variant} {lang} /> }
                }
                None if detail == famous_failures::NAME => famous_failures::famous(lang),
                None if detail.is_empty() => {
                    html! { <broken_variants::Broken lesson="" {variant} {lang} /> }
                }
                None => nothing_here(lang),
            }
        }
    };
    let address =
        if detail == famous_failures::NAME { FAMOUS_ADDRESS.to_owned() } else { format!("#/{}", page.name()) };
    html! {
        <div class="beside" data-page={page.name()}>
            { tile::sheet() }
            <Sheet css={STYLE} />
            if LAB.contains(&page) { { lab_tabs::lab_tabs(&address, lang) } }
            { content }
        </div>
    }
}

/// The message shown for a lesson that does not exist.
fn nothing_here(lang: Lang) -> Html {
    let strings = Strings::of(lang);
    html! {
        <>
            <h1>{ strings.not_found_title }</h1>
            <p>{ strings.not_found }</p>
            <p><a class="btn btn--primary" href="#/">{ strings.to_home }</a></p>
        </>
    }
}

/// The whole address of a lesson's page, as it can be copied or printed.
fn address(route: &LessonRoute) -> String {
    site_url::site() + &route.hash()
}
