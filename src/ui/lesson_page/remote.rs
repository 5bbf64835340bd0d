//! The keys that a presenter's remote may send: Page Down and Page Up, the arrows, and `.` or B for a blank screen.

use crate::ui::browser::focus::BY_POINTER;
use crate::ui::browser::keyboard::{is_typing, key_name};
use crate::ui::browser::settings::use_prefs;
use crate::ui::browser::sheet::Sheet;
use crate::ui::model::command::Command;
use gloo_events::{EventListener, EventListenerOptions, EventListenerPhase};
use wasm_bindgen::JsCast;
use web_sys::{Element, KeyboardEvent};
use yew::prelude::*;

const STYLE: &str = include_str!("../../../static/blank.css");

/// The properties of [`Remote`].
#[derive(Properties, PartialEq)]
pub struct Props {
    /// Receives the navigation commands, and `Command::Pause` when the screen is blanked. Without it, the remote only
    /// blanks the screen.
    #[prop_or_default]
    pub on: Option<Callback<Command>>,
}

/// Handles the remote's keys. While the screen is blank, the next key or click only restores the page.
#[component]
pub fn Remote(props: &Props) -> Html {
    let (prefs, is_blank) = (use_prefs(), use_state(|| false));
    let (set, on) = (is_blank.setter(), props.on.clone());
    use_effect_with((*is_blank, prefs.settings.keys), move |&(is_blank, has_shortcuts)| {
        let listen = |kind: &'static str, toggles_blank: fn(&Event, bool) -> bool| {
            let (set, on) = (set.clone(), on.clone());
            let capture_options = EventListenerOptions { phase: EventListenerPhase::Capture, passive: false };
            let window = web_sys::window().filter(|_| has_shortcuts)?;
            Some(EventListener::new_with_options(&window, kind, capture_options, move |event| {
                if toggles_blank(event, is_blank) {
                    event.prevent_default();
                    event.stop_immediate_propagation();
                    if event.dyn_ref().is_some_and(KeyboardEvent::repeat) {
                        return;
                    }
                    set.set(!is_blank);
                    if let Some(on) = on.as_ref().filter(|_| !is_blank) {
                        on.emit(Command::Pause);
                    }
                } else if let Some((on, command)) = on.as_ref().zip(event.dyn_ref().and_then(navigation)) {
                    event.prevent_default();
                    event.stop_immediate_propagation();
                    on.emit(command);
                }
            }))
        };
        let listeners = [listen("keydown", key_toggles_blank), listen("click", |_, is_blank| is_blank)];
        move || drop(listeners)
    });
    html! {
        <div role="status">
            <Sheet css={STYLE} />
            if *is_blank { <div class="hall__blank" data-role="blank"><p class="unseen">{ prefs.strings().more().blank }</p></div> }
        </div>
    }
}

/// Maps a navigation key to its command. A control focused by keyboard handles the arrow keys itself. One focused by
/// a click does not (except a menu), because otherwise the remote would stop working after the click.
fn navigation(event: &KeyboardEvent) -> Option<Command> {
    let target = event.target_dyn_into::<Element>();
    let is_within = |selector| target.as_ref().is_some_and(|it| matches!(it.closest(selector), Ok(Some(_))));
    let control_needs_arrows = is_within(if BY_POINTER.get() {
        ".menu"
    } else {
        ".menu, .tray, .stage, .tools, .lesson__inspector, input, [role=slider], [role=tab], [role=radio]"
    });
    match &*event.key() {
        _ if event.shift_key() || is_typing(event) => None,
        "PageDown" | "PageUp" if is_within(".menu") => Some(Command::CloseOverlay),
        "PageDown" => Some(Command::Continue),
        "PageUp" => Some(Command::Back),
        _ if control_needs_arrows => None,
        "ArrowRight" | "ArrowDown" => Some(Command::Continue),
        "ArrowLeft" | "ArrowUp" => Some(Command::Back),
        _ => None,
    }
}

fn key_toggles_blank(event: &Event, is_blank: bool) -> bool {
    let has_no_modifier = |key: &&KeyboardEvent| !(key.ctrl_key() || key.alt_key() || key.meta_key());
    let Some(key) = event.dyn_ref().filter(has_no_modifier).map(key_name) else {
        return false;
    };
    let fields = "input:not([type=range], [type=checkbox], [type=radio]), textarea, [contenteditable]";
    let target = event.target_dyn_into::<Element>();
    let is_typing = target.is_some_and(|target| target.matches(fields).unwrap_or_default());
    match is_blank {
        true => key != "Shift",
        false => matches!(&*key, "." | "b") && !is_typing,
    }
}
