//! The keys of the lesson page: space, page up and down, left, right, `.`, `i`, `p`, `q`, `m`, `t` and `u`, those of the tools,
//! and the letters or numbers of a question's options. (`?` is the shell's.)

use crate::ui::browser::focus::BY_POINTER;
use crate::ui::browser::keyboard::is_typing;
use crate::ui::browser::keyboard::key_name;
use crate::ui::model::act::Act;
use crate::ui::model::free_play_act::PlayAct;
use crate::ui::model::stage_tool::StageTool;
use gloo_events::EventListener;
use gloo_events::EventListenerOptions;
use wasm_bindgen::JsCast;
use web_sys::{Element, KeyboardEvent};
use yew::prelude::Callback;

/// Listens for the page's keys for as long as it is kept.
pub struct Listener {
    _keys: EventListener,
    _pointer: EventListener,
}

/// Starts listening for the page's keyboard shortcuts and emits their actions.
pub fn listen(on_key: Callback<Act>) -> Option<Listener> {
    listen_with_tools(on_key, Callback::noop())
}

/// The same with the keys of free play.
pub(in crate::ui) fn listen_with_tools(on_key: Callback<Act>, on_play: Callback<PlayAct>) -> Option<Listener> {
    let window = web_sys::window()?;
    let pointer =
        EventListener::new_with_options(&window, "pointerdown", EventListenerOptions::run_in_capture_phase(), |_| {
            BY_POINTER.set(true);
        });
    let options = EventListenerOptions::enable_prevent_default();
    let listener = EventListener::new_with_options(&window, "keydown", options, move |event| {
        let Some(event) = event.dyn_ref::<KeyboardEvent>() else {
            return;
        };
        if event.key() == "Tab" {
            BY_POINTER.set(false);
        }
        if is_typing(event) || is_taken(event) {
            return;
        }
        let key = key_name(event);
        if let Some(act) = meaning(&key) {
            event.prevent_default();
            on_key.emit(act);
        } else if let Some(act) = meaning_in_play(&key) {
            event.prevent_default();
            on_play.emit(act);
        }
    });
    Some(Listener { _keys: listener, _pointer: pointer })
}

fn meaning(key: &str) -> Option<Act> {
    Some(match key {
        " " => Act::Onward,
        "PageDown" => Act::Continue,
        "PageUp" => Act::StoryBack,
        "ArrowLeft" => Act::StepBack,
        "ArrowRight" => Act::Step,
        "." => Act::NextInteresting,
        "p" => Act::Presenter,
        "i" => Act::Inside,
        "q" => Act::Code,
        "m" => Act::Quiz,
        key => match *key.as_bytes() {
            [letter @ b'a'..=b'f'] => Act::Answer((letter - b'a').into()),
            [number @ b'1'..=b'6'] => Act::Answer((number - b'1').into()),
            _ => return None,
        },
    })
}

fn meaning_in_play(key: &str) -> Option<PlayAct> {
    match key {
        "t" => Some(PlayAct::Tray),
        "u" => Some(PlayAct::Undo),
        _ => StageTool::ALL.into_iter().find(|(_, own)| *own == key).map(|(tool, _)| PlayAct::Tool(tool)),
    }
}

/// True when the focused control has a use of its own for the key.
fn is_taken(event: &KeyboardEvent) -> bool {
    let target = event.target().and_then(|target| target.dyn_into::<Element>().ok());
    let within = |selector| {
        let found = target.as_ref().and_then(|target| target.closest(selector).ok());
        found.flatten().is_some()
    };
    match event.key().as_str() {
        // A control pressed with a pointer keeps focus but lets the page handle the key.
        " " => within("button, a, summary, input, [role=tab], .menu") && !BY_POINTER.get(),
        "ArrowLeft" | "ArrowRight" => within("input, [role=slider], [role=tab], [role=radio], .menu"),
        _ => within(".menu"),
    }
}
