//! The lesson page's keyboard shortcuts: playback, panels, the stage's tools, and the options of a question.
//! The site's `Shell` handles `?`.

use crate::ui::browser::focus::BY_POINTER;
use crate::ui::browser::keyboard::is_typing;
use crate::ui::browser::keyboard::key_name;
use crate::ui::model::command::Command;
use crate::ui::model::stage_tool::StageTool;
use gloo_events::EventListener;
use gloo_events::EventListenerOptions;
use wasm_bindgen::JsCast;
use web_sys::{Element, KeyboardEvent};
use yew::prelude::Callback;

/// Listens for the page's shortcuts until it is dropped.
pub struct Listener {
    _keys: EventListener,
    _pointer: EventListener,
}

/// Starts listening for the page's keyboard shortcuts and emits their commands.
pub fn listen(on_key: Callback<Command>) -> Option<Listener> {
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
        if is_typing(event) || is_handled_by_control(event) {
            return;
        }
        let key = key_name(event);
        if let Some(command) = command_for_key(&key) {
            event.prevent_default();
            on_key.emit(command);
        }
    });
    Some(Listener { _keys: listener, _pointer: pointer })
}

fn command_for_key(key: &str) -> Option<Command> {
    Some(match key {
        " " => Command::ContinueOrTogglePlay,
        "PageDown" => Command::Continue,
        "PageUp" => Command::Back,
        "ArrowLeft" => Command::StepBack,
        "ArrowRight" => Command::Step,
        "." => Command::GoToNextEvent,
        "p" => Command::TogglePresenter,
        "i" => Command::ToggleInspector,
        "q" => Command::ShowQrCode,
        "m" => Command::OpenQuiz,
        "t" => Command::ToggleTray,
        "u" => Command::Undo,
        key => match *key.as_bytes() {
            [letter @ b'a'..=b'f'] => Command::Answer((letter - b'a').into()),
            [number @ b'1'..=b'6'] => Command::Answer((number - b'1').into()),
            _ => Command::ToggleTool(StageTool::ALL.into_iter().find(|(_, shortcut)| *shortcut == key)?.0),
        },
    })
}

/// Whether the focused control handles this key itself.
fn is_handled_by_control(event: &KeyboardEvent) -> bool {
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
