//! What a keyboard event means for the page's shortcuts.

use crate::ui::model::key_name::on_any_layout;
use wasm_bindgen::JsCast;
use web_sys::KeyboardEvent;

/// The name of the key that was pressed: see [`on_any_layout`].
pub fn key_name(event: &KeyboardEvent) -> String {
    on_any_layout(event.key(), &event.code(), event.shift_key())
}

/// True when a key is meant for something else than a shortcut: a field being typed in, an open
/// dialog, or a combination that belongs to the browser.
pub fn is_typing(event: &KeyboardEvent) -> bool {
    if event.ctrl_key() || event.alt_key() || event.meta_key() || event.default_prevented() {
        return true;
    }
    let target = event.target().and_then(|target| target.dyn_into().ok());
    target.is_some_and(|target: web_sys::Element| {
        // Nothing is typed into a slider or a box to tick: letters stay shortcuts there.
        let elsewhere = "input:not([type=range], [type=checkbox], [type=radio]), select, \
                         textarea, dialog, [contenteditable]";
        target.closest(elsewhere).ok().flatten().is_some()
    })
}
