//! The transport controls: play, pause, step forwards and back, speed, restart, and the run's position.

use crate::i18n::{Lang, fill};
use crate::session::Status;
use crate::strings::{PlayStrings, Strings};
use crate::ui::browser::animation::{SPEED_MILLI_MAX, slider_to_speed, speed_to_slider, speed_words};
use crate::ui::browser::focus::{leave_after_pointer, leave_list_after_pointer};
use crate::ui::browser::settings::use_prefs;
use crate::ui::model::command::Command;
use crate::ui::widgets::icons::{Sign, icon};
use web_sys::{HtmlInputElement, HtmlSelectElement};
use yew::prelude::*;

/// Disables a button without giving a reason.
const NO_REASON: &str = "";
const NO_HOTKEY: &str = "";
/// The fast presets, as multiples of the lesson's default speed.
const FAST_FACTOR: u32 = 8;
const FASTEST_FACTOR: u32 = 100;

/// Why a run cannot go on.
fn end_reason(strings: &Strings, status: &Status) -> Option<&'static str> {
    match status.next_at {
        _ if status.at_limit => Some(strings.at_limit),
        None => Some(strings.nothing_left),
        Some(_) => None,
    }
}

/// The button that plays and pauses.
pub fn play_button(strings: &Strings, status: &Status, playing: bool, on: &Callback<Command>) -> Html {
    let (sign, name) = if playing { (Sign::Pause, strings.pause) } else { (Sign::Play, strings.play) };
    let disabled_reason = end_reason(strings, status).filter(|_| !playing);
    let button =
        icon_button(sign, (name, strings.key_space), (Command::TogglePlay, disabled_reason), "transport__play", on);
    html! { <span onclick={leave_after_pointer}>{ button }</span> }
}

/// How fast a run is played, in thousandths of real time.
#[derive(Copy, Clone)]
pub(in crate::ui) struct Speeds {
    /// The steady speed that was chosen; `None` at reading speed, which slows down for each message.
    pub chosen_milli: Option<u32>,
    /// The lesson's default speed.
    pub usual_milli: u32,
}

/// The step buttons and the clock. `reason` says why the run is paused, and replaces the step number. `skip` replaces
/// the button that goes to the next event.
pub(in crate::ui) fn steps(
    lang: Lang,
    status: &Status,
    reason: Option<&'static str>,
    skip: Option<Html>,
    on: &Callback<Command>,
) -> Html {
    let strings = Strings::of(lang);
    let end_reason = end_reason(strings, status);
    let at_start = (status.step == 0).then_some(NO_REASON);
    // Show the total only if there are steps ahead: the run keeps growing for as long as it is played.
    let step_template = if status.step < status.steps_known { strings.step_of } else { strings.actions().step_at };
    let button = |sign, name, hotkey, command, disabled_reason, class| {
        icon_button(sign, (name, hotkey), (command, disabled_reason), class, on)
    };
    html! {
        <div class="transport" role="group" aria-label={strings.actions().transport} onclick={leave_after_pointer}>
            <div class="transport__buttons">
                { button(Sign::StepBack, strings.actions().step_back, "←", Command::StepBack, at_start, "btn--quiet") }
                { button(Sign::Step, strings.actions().step, "→", Command::Step, end_reason, "btn--quiet") }
                { skip.unwrap_or_else(|| button(Sign::Next, strings.actions().next_interesting, ".", Command::GoToNextEvent, end_reason, "btn--quiet")) }
            </div>
            <p class="transport__clock">
                <span data-role="now">{ status.now.to_string() }</span>
                if let Some(reason) = reason {
                    <span class="transport__reason" data-role="reason">{ reason }</span>
                } else {
                    <span class="transport__step" title={strings.actions().step_meaning}>
                        { fill(step_template, &[&status.step.to_string(), &status.steps_known.to_string()]) }
                    </span>
                }
            </p>
        </div>
    }
}

/// The controls in the top bar's menu: the speed slider and the restart buttons.
pub(in crate::ui) fn transport_more(strings: &Strings, speeds: Speeds, on: &Callback<Command>) -> Html {
    let button =
        |sign, name, command| icon_button(sign, (name, NO_HOTKEY), (command, None), "btn--quiet transport__named", on);
    html! {
        <div class="transport-more">
            <div data-stays=""><Speed speed_milli={speeds.chosen_milli.unwrap_or(speeds.usual_milli)} {on} /></div>
            { button(Sign::Restart, strings.actions().restart, Command::Restart) }
            { button(Sign::Seed, strings.actions().new_seed, Command::RestartWithNewSeed) }
        </div>
    }
}

/// One button, with its label, shortcut, action and any reason it is disabled. A disabled button stays in the tab
/// order, so that focus is not lost when a run ends; if it is pressed anyway, the page explains why it has no effect.
fn icon_button(
    sign: Sign,
    (name, hotkey): (&'static str, &'static str),
    (command, disabled_reason): (Command, Option<&'static str>),
    class: &'static str,
    on: &Callback<Command>,
) -> Html {
    let on = on.clone();
    let onclick = move |_: MouseEvent| on.emit(command.clone());
    let title = match disabled_reason {
        Some(why) if !why.is_empty() => why.to_owned(),
        _ if hotkey.is_empty() => name.to_owned(),
        _ => format!("{name} ({hotkey})"),
    };
    html! {
        <button type="button" class={classes!("btn", "btn--icon", class)} {title}
            aria-label={name} aria-description={disabled_reason} aria-disabled={disabled_reason.map(|_| "true")} {onclick}>
            { icon(sign) }<span class="transport__name">{ name }</span>
        </button>
    }
}

/// A selector of three preset speeds.
pub(in crate::ui) fn paces(lang: Lang, speeds: Speeds, on: &Callback<Command>) -> Html {
    let (strings, names) = (Strings::of(lang), PlayStrings::of(lang));
    let times = |factor: u32, limit| Some((speeds.usual_milli * factor).min(limit));
    let paces = [
        (names.reading, None),
        (names.fast, times(FAST_FACTOR, SPEED_MILLI_MAX / 2)),
        (names.fastest, times(FASTEST_FACTOR, SPEED_MILLI_MAX)),
    ];
    let choose = on.reform(move |event: Event| {
        let field = event.target_dyn_into::<HtmlSelectElement>();
        if let Some(field) = &field {
            leave_list_after_pointer(field);
        }
        let position = field.map_or(0, |field| field.selected_index().max(0) as usize);
        paces.get(position).and_then(|(_, milli)| *milli).map_or(Command::UseReadingSpeed, Command::SetSpeed)
    });
    let is_preset = paces.iter().any(|(_, milli)| *milli == speeds.chosen_milli);
    html! {
        <select class="transport__pace" aria-label={strings.actions().speed} onchange={choose}>
            { for paces.into_iter().map(|(name, milli)| html! {
                <option selected={milli == speeds.chosen_milli}>{ name }</option>
            }) }
            if !is_preset {
                <option selected=true disabled=true>{ strings.actions().speed_own }</option>
            }
        </select>
    }
}

#[derive(Properties, PartialEq)]
struct SpeedProps {
    speed_milli: u32,
    on: Callback<Command>,
}

/// The speed on a log scale.
#[component]
fn Speed(props: &SpeedProps) -> Html {
    let strings = use_prefs().strings();
    let words = speed_words(props.speed_milli);
    let spoken = fill(strings.actions().speed_times, &[&words]);
    let on_input = props.on.reform(|event: InputEvent| {
        let position = event.target_dyn_into::<HtmlInputElement>().map_or(0.0, |field| field.value_as_number());
        Command::SetSpeed(slider_to_speed(position as u32))
    });
    html! {
        <label class="transport__speed" title={spoken.clone()}>
            <span>{ strings.actions().speed }</span>
            <input type="range" min="0" max={speed_to_slider(SPEED_MILLI_MAX).to_string()} step="5"
                value={speed_to_slider(props.speed_milli).to_string()} aria-valuetext={spoken}
                oninput={on_input} />
            <output>{ format!("{words}/s") }</output>
        </label>
    }
}
