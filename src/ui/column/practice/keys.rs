//! The keys of the tab *Practice*. A clicker sends Page Down and Page Up, or the arrows.

use crate::ui::browser::focus::is_on_page;
use crate::ui::browser::keyboard::{is_typing, key_name};
use crate::ui::model::command::Command;
use crate::ui::model::practice::round::Press;
use gloo_events::{EventListener, EventListenerOptions};
use wasm_bindgen::JsCast;
use yew::prelude::*;

pub fn listen(on_press: Callback<Press>, on_command: Callback<Command>) -> Option<EventListener> {
    let (window, options) = (web_sys::window()?, EventListenerOptions::enable_prevent_default());
    Some(EventListener::new_with_options(&window, "keydown", options, move |event| {
        let Some(event) = event.dyn_ref::<KeyboardEvent>().filter(|it| !is_typing(it) && !it.repeat()) else { return };
        let is_presenting = is_on_page(".presenter");
        // Outside presenter mode, a key that scrolls must not give a question away.
        let may_go_on = is_presenting || is_on_page(".practice__next:not([aria-disabled=true])");
        match key_name(event).as_bytes() {
            [digit @ b'0'..=b'9'] => on_press.emit(Press::Digit(digit - b'0')),
            // A clicker's button for a blank screen sends this letter.
            b"b" if is_presenting => return,
            b"ArrowDown" if is_presenting => on_press.emit(Press::Forward),
            b"ArrowUp" if is_presenting => on_press.emit(Press::Back),
            [letter @ b'a'..=b'f'] => on_press.emit(Press::Option((letter - b'a').into())),
            b"PageDown" | b"ArrowRight" if may_go_on => on_press.emit(Press::Forward),
            b"Enter" | b" " if may_go_on && !is_on_page(":is(a, button, summary):focus") => {
                on_press.emit(Press::Forward)
            }
            b"PageUp" | b"ArrowLeft" => on_press.emit(Press::Back),
            b"p" => on_command.emit(Command::TogglePresenter),
            b"q" => on_command.emit(Command::ShowQrCode),
            _ => return,
        }
        event.prevent_default();
    }))
}
