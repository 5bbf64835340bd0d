//! The wide view: the inspector takes the room of the stage, which steps aside. Where the inspector has the whole
//! width anyway, the style sheet hides the button.

use crate::i18n::Lang;
use crate::strings::DiagramStrings;
use gloo_events::{EventListener, EventListenerOptions};
use wasm_bindgen::JsCast;
use web_sys::KeyboardEvent;
use yew::prelude::*;

/// The selector for overlays that handle Escape themselves.
const OVERLAYS: &str = "dialog[open], .menu, .dropdown__panel:not([hidden])";

/// Whether the view is wide, and the button that changes it. Escape goes back.
#[hook]
pub fn use_wide(lang: Lang, measure_requests: usize) -> (bool, Html) {
    let wide = use_state(|| false);
    // Widen the view whenever the reader opens the measurements, because plots need the space.
    let opener = wide.setter();
    use_effect_with(measure_requests, move |measure_requests| _ = (*measure_requests > 0).then(|| opener.set(true)));
    {
        let setter = wide.setter();
        use_effect_with(*wide, move |is_wide| {
            let listener = is_wide.then(|| escape(move || setter.set(false))).flatten();
            move || drop(listener)
        });
    }
    let strings = DiagramStrings::of(lang);
    let (is_wide, setter) = (*wide, wide.setter());
    let label = if is_wide { strings.wide_off } else { strings.wide_on };
    let button = html! {
        <button type="button" class="btn btn--small wide" data-role="wide"
            onclick={move |_: MouseEvent| setter.set(!is_wide)}>{ label }</button>
    };
    (is_wide, button)
}

/// Listens for Escape, catching it before it closes any overlay.
fn escape(leave: impl Fn() + 'static) -> Option<EventListener> {
    let window = web_sys::window()?;
    let document = window.document()?;
    let options = EventListenerOptions::run_in_capture_phase();
    Some(EventListener::new_with_options(&window, "keydown", options, move |event| {
        let is_escape = event.dyn_ref::<KeyboardEvent>().is_some_and(|event| event.key() == "Escape");
        if is_escape && matches!(document.query_selector(OVERLAYS), Ok(None)) {
            leave();
        }
    }))
}
