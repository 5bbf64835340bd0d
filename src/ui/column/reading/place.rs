//! The reader's place on the page: the addresses of its parts, and coming back to where it was left.

use crate::ui::browser::{resume, site_url};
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

/// Makes the page's address name this part, or none. The rest stays, since it says whose run the lesson has.
fn set_address(anchor: Option<&str>) {
    let hash = site_url::asked();
    let (path, query) = hash.split_once('?').unwrap_or((&hash, ""));
    let others = query.split('&').filter(|pair| !pair.is_empty() && pair.split('=').next() != Some(READ));
    // A page that was made for one language has it only while its address has no route.
    let own = [anchor.map(|it| format!("{READ}={it}")), site_url::lang().map(|it| format!("lang={}", it.tag()))];
    let query = Vec::from_iter(own.iter().flatten().map(String::as_str).chain(others)).join("&");
    site_url::replace(format!("{path}?{query}").trim_end_matches('?'));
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
            set_address(Some(&anchor));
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
        let is_routeless = site_url::lang().is_some();
        if asked(&site_url::asked(), READ).is_none() {
            set_address(Some(&story.map_or_else(|| "1".to_owned(), |name| format!("story.{name}"))));
        }
        // In the same entry of the history, the reader has chosen another tab.
        move || {
            if resume::entry().as_ref() == Some(&entry) {
                resume::set_read_at(&entry, None);
                if is_routeless { site_url::replace("") } else { set_address(None) }
            }
        }
    });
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
