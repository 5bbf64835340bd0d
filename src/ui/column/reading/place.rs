//! The reader's place on the page: the addresses of its parts, and coming back to where it was left.

use crate::ui::browser::{resume, site_url};
use crate::ui::column::tab_address::{set_in_address, use_tab_address};
use crate::ui::model::route::{LessonRoute, READ, asked};
use crate::ui::stage::focus;
use gloo_events::EventListener;
use web_sys::Element;
use yew::prelude::*;

/// The id of the element of the part with this name.
pub fn id(anchor: &str) -> String {
    format!("read-{anchor}")
}

pub fn element(anchor: &str) -> Option<Element> {
    web_sys::window()?.document()?.get_element_by_id(&id(anchor))
}

/// The address that opens the page at that part.
pub fn address(route: &LessonRoute, anchor: &str) -> String {
    route.hash_with(&format!("{READ}={anchor}"))
}

fn show(anchor: &str) {
    if let Some(part) = element(anchor) {
        focus(&part);
        part.scroll_into_view();
    }
}

/// Scrolls to a part. Following its address would open the lesson anew.
pub fn go(anchor: &str) -> Callback<MouseEvent> {
    let anchor = anchor.to_owned();
    Callback::from(move |event: MouseEvent| {
        if !(event.ctrl_key() || event.meta_key() || event.shift_key()) {
            event.prevent_default();
            set_in_address(READ, Some(&anchor));
            show(&anchor);
        }
    })
}

/// Once the page is whole, scrolls to where it was left or to the part that the address names. Keeps the place from then on.
#[hook]
pub fn use_place(is_whole: bool, story: Option<&'static str>) {
    let entry = use_memo((), |()| resume::entry().unwrap_or_default());
    let left_at = *use_memo((), |()| resume::read_at(&entry));
    use_effect_with(entry.clone(), move |entry| {
        let entry = entry.clone();
        resume::set_read_at(&entry, left_at.or(Some(0)));
        // In the same entry of the history, the reader has chosen another tab.
        move || _ = (resume::entry().as_ref() == Some(&entry)).then(|| resume::set_read_at(&entry, None))
    });
    use_tab_address(READ, story.map_or_else(|| "1".to_owned(), |name| format!("story.{name}")));
    use_effect_with(is_whole, move |is_whole| {
        let window = web_sys::window().filter(|_| *is_whole);
        let listener = window.and_then(|window| {
            let page = window.document()?.document_element()?;
            match left_at {
                Some(top) => page.set_scroll_top(top),
                None => asked(&site_url::asked(), READ).map_or((), show),
            }
            Some(EventListener::new(&window, "scroll", move |_| resume::set_read_at(&entry, Some(page.scroll_top()))))
        });
        move || drop(listener)
    });
}
