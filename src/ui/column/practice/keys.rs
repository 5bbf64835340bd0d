//! The keys of the tab *Practice*. A clicker sends Page Down and Page Up, or the arrows.

use crate::ui::browser::focus::{find, is_on_page};
use crate::ui::browser::keyboard::{is_typing, key_name};
use crate::ui::model::command::Command;
use crate::ui::model::practice::round::Press;
use gloo_events::{EventListener, EventListenerOptions};
use wasm_bindgen::JsCast;
use web_sys::HtmlElement;
use yew::prelude::*;

pub fn listen(on_press: Callback<Press>, on_command: Callback<Command>, is_presenting: bool) -> Option<EventListener> {
    let (window, options) = (web_sys::window()?, EventListenerOptions::enable_prevent_default());
    Some(EventListener::new_with_options(&window, "keydown", options, move |event| {
        let Some(event) = event.dyn_ref::<KeyboardEvent>().filter(|it| !is_typing(it) && !it.repeat()) else { return };
        let key = key_name(event);
        // Outside presenter mode, no key checks an answer or begins a round.
        let may_go_on = is_presenting || is_on_page(".practice__feedback");
        let is_on_control = is_on_page(":is(a, button, summary):focus");
        match &*key {
            // Screen readers use letters with Shift to move backwards. Some layouts need Shift for a digit.
            _ if event.shift_key() && event.key().parse::<u8>().is_err() => return,
            "PageDown" | "ArrowDown" if is_presenting => on_press.emit(Press::Forward),
            "PageUp" | "ArrowUp" if is_presenting => on_press.emit(Press::Back),
            " " if is_presenting && !is_on_control => on_press.emit(Press::Forward),
            "Enter" if may_go_on && !is_on_control => on_press.emit(Press::Forward),
            "ArrowRight" if may_go_on => on_press.emit(Press::Forward),
            "ArrowLeft" => on_press.emit(Press::Back),
            "p" => on_command.emit(Command::TogglePresenter),
            "q" => on_command.emit(Command::ShowQrCode),
            _ => {
                let Some(option) = option_with_key(&key) else { return };
                // The focus makes a screen reader say which option was chosen.
                let _ = option.focus();
                option.click();
            }
        }
        event.prevent_default();
    }))
}

/// The option that has this letter or digit, if the focus is among the options.
fn option_with_key(key: &str) -> Option<HtmlElement> {
    let key = key.parse::<char>().ok().filter(char::is_ascii_alphanumeric)?.to_ascii_uppercase();
    find(&format!(".practice__options:focus-within [aria-keyshortcuts~='{key}']"))?.dyn_into().ok()
}

/// Leaves out the second half of a double press, which would skip a reason or reveal the next question.
/// `static/practice.css` ignores the pointer for a moment after each change, and the keys follow that.
pub fn without_double_presses(on_press: Callback<Press>) -> Callback<Press> {
    let is_paused = || {
        let style = web_sys::window()?.get_computed_style(&find(".practice, .practice-summary")?).ok()??;
        Some(style.get_property_value("pointer-events").ok()? == "none")
    };
    Callback::from(move |press| {
        if press != Press::Forward || is_paused() != Some(true) {
            on_press.emit(press);
        }
    })
}
