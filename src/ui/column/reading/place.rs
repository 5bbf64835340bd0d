//! Navigation within the tab *Reading*: links to its sections (anchors), and saving and restoring the scroll position.

use crate::ui::browser::focus::focus;
use crate::ui::browser::{resume, site_url};
use crate::ui::column::tab_address::{set_in_address, use_tab_address};
use crate::ui::model::route::{ANY_STORY, LessonRoute, READ, asked};
use gloo_events::EventListener;
use web_sys::Element;
use yew::prelude::*;

/// The value of `READ` in a URL that opens the tab at no particular section.
const NO_SECTION: &str = "1";

/// The id of the element of the part with this name.
pub fn id(anchor: &str) -> String {
    format!("read-{anchor}")
}

pub fn element(anchor: &str) -> Option<Element> {
    let document = web_sys::window()?.document()?;
    document.get_element_by_id(&id(anchor)).or_else(|| {
        // A summary that only other settings reach is not on this page, but its card is.
        let card = anchor.strip_prefix(ANY_STORY).or(anchor.strip_prefix("end."))?;
        document.query_selector(&format!(".reader__card[data-card='{card}']")).ok()?
    })
}

/// The address that opens the page at that part.
pub fn address(route: &LessonRoute, anchor: &str) -> String {
    route.hash_with(&format!("{READ}={anchor}"))
}

fn scroll_to(anchor: &str) {
    if let Some(part) = element(anchor) {
        focus(&part);
        part.scroll_into_view();
    }
}

/// A click handler that scrolls to a section. Following the link normally would reload the lesson.
pub fn go(anchor: &str) -> Callback<MouseEvent> {
    let anchor = anchor.to_owned();
    Callback::from(move |event: MouseEvent| {
        if !(event.ctrl_key() || event.meta_key() || event.shift_key()) {
            event.prevent_default();
            set_in_address(READ, Some(&anchor));
            scroll_to(&anchor);
        }
    })
}

/// Once the page has loaded, scrolls to the saved position, or else to the section that the URL names. From then on it
/// saves the position under the current entry of the browser's history (`resume::set_reading_scroll`).
#[hook]
pub fn use_place(is_loaded: bool, story: Option<&'static str>) {
    let entry = use_memo((), |()| resume::entry().unwrap_or_default());
    let saved_scroll_top = *use_memo((), |()| resume::reading_scroll(&entry));
    use_effect_with(entry.clone(), move |entry| {
        let entry = entry.clone();
        // Any saved position, even 0, makes a reload return to this tab.
        resume::set_reading_scroll(&entry, saved_scroll_top.or(Some(0)));
        // If the history entry is unchanged on unmount, the reader switched tabs, so the position is forgotten.
        move || {
            if resume::entry().as_ref() == Some(&entry) {
                resume::set_reading_scroll(&entry, None);
            }
        }
    });
    use_tab_address(READ, story.map_or_else(|| NO_SECTION.to_owned(), |name| format!("story.{name}")));
    use_effect_with(is_loaded, move |is_loaded| {
        let window = web_sys::window().filter(|_| *is_loaded);
        let listener = window.and_then(|window| {
            let page = window.document()?.document_element()?;
            match saved_scroll_top {
                Some(top) => page.set_scroll_top(top),
                None => {
                    let hash = site_url::asked();
                    if let Some(anchor) = asked(&hash, READ) {
                        scroll_to(anchor);
                    }
                }
            }
            Some(EventListener::new(&window, "scroll", move |_| {
                resume::set_reading_scroll(&entry, Some(page.scroll_top()))
            }))
        });
        move || drop(listener)
    });
}
