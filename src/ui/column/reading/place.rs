//! The reader's place on the page: the addresses of its parts, and coming back to where it was left.

use crate::ui::browser::settings::use_prefs;
use crate::ui::browser::{resume, site_url};
use crate::ui::model::route::{LessonRoute, READ, asked};
use crate::ui::stage::focus;
use gloo_events::EventListener;
use std::rc::Rc;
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

/// Gives a key of the page's address this value, or none. The rest stays, since it says whose run the lesson has.
fn set_in_address(key: &str, value: Option<&str>) {
    let hash = site_url::asked();
    let (path, query) = hash.split_once('?').unwrap_or((&hash, ""));
    let others = query.split('&').filter(|pair| !pair.is_empty() && pair.split('=').next() != Some(key));
    let own = value.map(|value| format!("{key}={value}"));
    let query = Vec::from_iter(own.as_deref().into_iter().chain(others)).join("&");
    site_url::replace(format!("{path}?{query}").trim_end_matches('?'));
}

/// Names the tab in the page's address for as long as it is open.
#[hook]
fn use_address(entry: Rc<String>, story: Option<&'static str>) {
    // A page that was made for one language has it only while its address has no route.
    let is_routeless = *use_memo((), |()| site_url::lang().is_some());
    let first = use_memo((), |()| story.map_or_else(|| "1".to_owned(), |name| format!("story.{name}")));
    let lang = use_prefs().lang();
    use_effect_with(is_routeless.then_some(lang), move |&lang| {
        lang.inspect(|lang| set_in_address("lang", Some(lang.tag())));
        if asked(&site_url::asked(), READ).is_none() {
            set_in_address(READ, Some(&first));
        }
        move || match lang {
            _ if resume::entry().as_ref() != Some(&entry) => {}
            Some(lang) => {
                site_url::replace("");
                site_url::turn(lang);
            }
            None => set_in_address(READ, None),
        }
    });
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
    use_address(entry.clone(), story);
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
