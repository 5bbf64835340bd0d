//! What the page does just before and after it is printed.

use gloo_events::EventListener;
use std::cell::RefCell;
use std::rc::Rc;
use wasm_bindgen::JsCast;
use web_sys::Element;

/// Calls `on` with true when a print begins, and with false when it has ended; it may do each twice.
pub fn listen(on: Rc<dyn Fn(bool)>) -> Vec<EventListener> {
    let window = web_sys::window().expect("a page has a window");
    let events = [("beforeprint", true), ("afterprint", false)].map(|(name, is_printing)| {
        let on = on.clone();
        EventListener::new(&window, name, move |_| on(is_printing))
    });
    // Some browsers signal printing only through this media query.
    let media_query = window.match_media("print").ok().flatten();
    let change = media_query
        .map(|media_query| EventListener::new(&media_query.clone(), "change", move |_| on(media_query.matches())));
    events.into_iter().chain(change).collect()
}

/// Unfolds every answer within an element while it is printed.
pub fn unfold_answers(container: Element) -> Vec<EventListener> {
    let unfolded = RefCell::new(Vec::<Element>::new());
    listen(Rc::new(move |is_printing| {
        let mut unfolded = unfolded.borrow_mut();
        if let Some(folded) = container.query_selector_all("details:not([open])").ok().filter(|_| is_printing) {
            unfolded.extend((0..folded.length()).filter_map(|k| folded.item(k)?.dyn_into().ok()));
        }
        for answer in &*unfolded {
            // These calls fail only for an invalid attribute name.
            let _ = if is_printing { answer.set_attribute("open", "") } else { answer.remove_attribute("open") };
        }
        unfolded.retain(|_| is_printing);
    }))
}
