//! Helpers for testing the pages other than lessons: homework, courses, guides and grading.

use super::{Mounted, document, reset_settings};
use netsplit::i18n::Lang;
use netsplit::lessons;
use netsplit::session::Params;
use netsplit::ui::browser::prose::Prose;
use netsplit::ui::browser::{storage, texts};
use netsplit::ui::model::route::Page;
use netsplit::ui::pages::{PageLoader, Props};
use std::time::Duration;
use web_sys::Element;

/// Waits for the browser's queued tasks, then lets Yew render.
pub async fn wait_ms(ms: u32) {
    yew::platform::time::sleep(Duration::from_millis(ms.into())).await;
    yew::scheduler::flush().await;
}

/// The links of the top bar, for a reader who has solved nothing.
pub const PAGES: [&str; 5] = ["#/?lessons", "#/challenges", "#/design", "#/what-if", "#/teach"];

/// Resets the settings and the solved tasks, and loads every lesson's prose.
pub fn reset_site() {
    reset_settings();
    // `storage::set` also replaces the values that an earlier test left in memory.
    storage::set("name", "");
    storage::set("course", "");
    for entry in lessons::all() {
        storage::set(&format!("solved.{}", entry.about.id), "");
        for lang in Lang::ALL {
            texts::remember(entry.about.id, lang, Prose(super::words::of(entry.about.id, lang)));
        }
    }
}

/// Goes to an address.
pub fn hash(hash: &str) {
    let location = document().location().expect("a location");
    location.set_hash(hash).expect("a hash");
}

pub fn props(page: Page, detail: &'static str, lang: Lang) -> Props {
    yew::props!(Props { page, lang, detail })
}

pub async fn page(page: Page, detail: &'static str) -> Mounted<PageLoader> {
    Mounted::<PageLoader>::with(props(page, detail, Lang::En)).await
}

/// The page for teachers at an address. It is mounted after the `hashchange`, which would mount its view anew.
pub async fn teach_at(address: &str) -> Mounted<PageLoader> {
    hash(address);
    wait_ms(20).await;
    page(Page::Teach, "").await
}

/// A run of a lesson as the value of `run=`.
pub fn link(lesson: &str) -> String {
    let entry = lessons::find(lesson).expect("the lesson is there");
    let run = (entry.open)(Params::defaults(entry.params), 5).expect("it opens");
    run.link().expect("it fits into a link")
}

pub fn href(element: &Element) -> String {
    element.get_attribute("href").unwrap_or_default()
}
