//! Browser storage. If storage is full, blocked or unavailable, values are kept for the lifetime of the page on the
//! global object, where the lab can also find them.
//!
//! It is for settings and progress. What a user writes belongs in [`super::documents`].
//!
//! It uses `web_sys`, because gloo-storage panics where storage is forbidden.

use gloo_events::EventListener;
use js_sys::{Function, Object, Promise, Reflect, global};
use wasm_bindgen::{JsCast, JsValue};
use wasm_bindgen_futures::{JsFuture, spawn_local};
use yew::prelude::*;

pub(super) fn storage() -> Option<web_sys::Storage> {
    let window = web_sys::window()?;
    if super::site_url::packed_course().is_none() {
        return window.local_storage().ok().flatten();
    }
    // In a SCORM package, the parent frame provides a storage that saves to the LMS: see static/scorm/launch.js.
    let stored = Reflect::get(&window.parent().ok()??.into(), &"netsplitStorage".into()).ok()?;
    stored.is_truthy().then(|| stored.unchecked_into())
}

/// Re-renders a component when another browser tab changes the storage.
#[hook]
pub fn use_other_tabs() {
    let rerender = use_force_update();
    use_effect_with((), move |()| {
        let window = web_sys::window().expect("a page has a window");
        let listener = EventListener::new(&window, "storage", move |_| rerender.force_update());
        move || drop(listener)
    });
}

pub(super) fn full_key(key: &str) -> String {
    format!("netsplit.{key}")
}

/// The value stored under a key, if any.
pub fn get(key: &str) -> Option<String> {
    let key = full_key(key);
    let in_memory = Reflect::get(&global(), &JsValue::from(&*key)).ok()?.as_string();
    in_memory.or_else(|| storage()?.get_item(&key).ok().flatten())
}

/// Keeps a value. False when the browser refuses: it then lasts as long as the page.
pub fn set(key: &str, value: &str) -> bool {
    let key = full_key(key);
    let stored = storage().is_some_and(|storage| storage.set_item(&key, value).is_ok());
    let in_memory = if stored { JsValue::UNDEFINED } else { value.into() };
    // Setting a property of the global object cannot fail.
    let _ = Reflect::set(&global(), &key.into(), &in_memory);
    stored
}

/// Removes every value unless its key `stays`: from local storage, from the in-memory fallback, and from session
/// storage, from which Back would restore runs (see `resume`).
pub(in crate::ui) fn remove_all_but(stays: fn(&str) -> bool) {
    let prefix = full_key("");
    let should_remove = |key: &str| key.strip_prefix(prefix.as_str()).is_some_and(|key| !stays(key));
    let session_storage = web_sys::window().and_then(|window| window.session_storage().ok().flatten());
    for storage in [storage(), session_storage].into_iter().flatten() {
        let count = storage.length().unwrap_or(0);
        let keys: Vec<String> = (0..count).filter_map(|at| storage.key(at).ok()?).collect();
        for key in keys.iter().filter(|key| should_remove(key)) {
            // Removing is refused only where nothing could be stored.
            let _ = storage.remove_item(key);
        }
    }
    let page = global();
    for key in Object::keys(&page).iter().filter(|key| key.as_string().is_some_and(|key| should_remove(&key))) {
        let _ = Reflect::set(&page, &key, &JsValue::UNDEFINED);
    }
}

/// Asks the browser not to delete the storage by itself, where that shows no prompt. It may refuse.
pub(in crate::ui) fn ask_to_persist() {
    let ask = || {
        let navigator = web_sys::window()?.navigator();
        // Chromium and WebKit, whose user agents contain this word, decide silently. Firefox would show a prompt.
        navigator.user_agent().ok()?.contains("AppleWebKit").then_some(())?;
        // Pages that are not served securely have no storage manager.
        let manager = Reflect::get(&navigator, &"storage".into()).ok()?;
        let persist = Reflect::get(&manager, &"persist".into()).ok()?;
        let asked = persist.dyn_ref::<Function>()?.call0(&manager).ok()?;
        Some(JsFuture::from(asked.unchecked_into::<Promise>()))
    };
    if let Some(answer) = ask() {
        spawn_local(async {
            let _ = answer.await;
        });
    }
}
