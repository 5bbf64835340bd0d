//! The dock: the row of buttons below the timeline. Menus and captions reuse some of its buttons.

use super::View;
use crate::checks::Verdict;
use crate::i18n::Text;
use crate::sim::Input;
use crate::strings::PlayStrings;
use crate::ui::browser::chunks::Chunk;
use crate::ui::model::command::Command;
use crate::ui::model::modes::{Mode, TASKS_TAB};
use crate::ui::model::player::playground::WITHOUT_SAFEGUARD;
use crate::ui::model::player::{PageKind, cards};
use crate::ui::stage::transport::{self, Speeds, play_button};
use crate::ui::widgets::icons::{Sign, icon};
use yew::prelude::*;

static AGAIN: Text = Text::new("Show again", "重放");
static SHOW_CONTROLS: Text = Text::new("Show controls", "显示控件");
static TRAY: Text = Text::new("Faults and requests", "故障与请求");

pub fn dock(view: &View) -> Html {
    let player = view.player;
    // When no event is scheduled, the request button is highlighted as the next thing to do.
    let is_idle = player.is_free() && view.explanation.playground().is_none() && view.snapshot.status.next_at.is_none();
    // The tab *Tasks* has no request button, because a task may need a different request than the main one.
    let shows_request_button =
        !(player.is_guided() || player.overlays().is_tray_open() || player.modes().tab() == TASKS_TAB);
    html! {
        <div class="lesson__controls" onpointerenter={|_| Chunk::Tools.ahead()} onfocusin={|_| Chunk::Tools.ahead()}>
            { tray_button(view) }
            { view.late(|views| views.story_buttons) }
            { play_button(view.strings, &player.status_with_plans(), player.clock().is_running(), &view.on.command) }
            { view.late(|views| views.clock_controls) }
            <span class="lesson__gap" />
            if shows_request_button {
                { request_button(view, if is_idle { "btn btn--primary" } else { "btn" }, Some("request")) }
            }
            { view.late(|views| views.undo_and_restart) }
            { inspector_button(view, "btn", Some("inside")) }
        </div>
    }
}

pub fn tray_button(view: &View) -> Html {
    html! {
        <button type="button" class="btn" data-role="act" aria-keyshortcuts="t" onclick={view.send(Command::ToggleTray)}
            aria-expanded={view.player.overlays().is_tray_open().to_string()}>
            { icon(Sign::Fault) }<span>{ TRAY.get(view.lang) }</span>
        </button>
    }
}

/// *Show again*, and *Show controls* while the story hides the other controls.
pub fn story_buttons(view: &View) -> Html {
    html! {
        <>
            { again_button(view).unwrap_or_default() }
            if view.player.page() == PageKind::Lesson && cards::hides_controls(view.player) {
                <button type="button" class="btn" data-role="take-over" onclick={view.send(Command::ShowControls)}>
                    { icon(Sign::Fault) }<span>{ SHOW_CONTROLS.get(view.lang) }</span>
                </button>
            }
        </>
    }
}

fn again_button(view: &View) -> Option<Html> {
    (view.player.modes().shown().mode == Mode::Story && view.player.replay_without().is_none()).then(|| {
        html! {
            <button type="button" class="btn" data-role="again" onclick={view.send(Command::ReplayCard)}>
                { icon(Sign::Restart) }<span>{ AGAIN.get(view.lang) }</span>
            </button>
        }
    })
}

/// Whether the dock shows *Skip*, *Undo* and *Start again* instead of the speed selector.
/// False while presenter mode shows a caption, which has its own buttons.
fn has_free_play_buttons(view: &View) -> bool {
    view.player.is_free() && view.player.page() == PageKind::Lesson && !view.player.panels().has_caption()
}

pub fn clock_controls(view: &View) -> Html {
    if !has_free_play_buttons(view) {
        return html! { <>{ steps_and_time(view, None) }{ speed_select(view) }</> };
    }
    let strings = PlayStrings::of(view.lang);
    let title = if view.snapshot.status.at_limit { view.strings.at_limit } else { strings.skip_hint };
    let skip_button = html! {
        <button type="button" class="btn btn--quiet" data-role="skip" {title} onclick={view.send(Command::Skip)}>
            { icon(Sign::Next) }<span>{ strings.skip }</span>
        </button>
    };
    steps_and_time(view, Some(skip_button))
}

pub fn steps_and_time(view: &View, skip_button: Option<Html>) -> Html {
    transport::steps(view.lang, &view.snapshot.status, view.player.pause_reason(), skip_button, &view.on.command)
}

pub(super) fn speeds(view: &View) -> Speeds {
    let clock = view.player.clock();
    Speeds {
        chosen_milli: (!clock.is_at_reading_speed()).then(|| clock.speed_milli()),
        usual_milli: clock.usual_milli(),
    }
}

pub fn speed_select(view: &View) -> Html {
    transport::paces(view.lang, speeds(view), &view.on.command)
}

pub fn undo_and_restart(view: &View) -> Option<Html> {
    has_free_play_buttons(view).then(|| html! { <>{ undo_button(view) }{ restart_button(view) }</> })
}

pub fn undo_button(view: &View) -> Html {
    html! {
        <button type="button" class="btn" data-role="undo" aria-keyshortcuts="u" onclick={view.send(Command::Undo)}
            aria-disabled={(!view.player.can_undo()).to_string()}>
            { icon(Sign::Undo) }<span>{ PlayStrings::of(view.lang).undo }</span>
        </button>
    }
}

pub fn restart_button(view: &View) -> Html {
    let playground = view.explanation.playground();
    let is_finished = playground.is_some_and(|it| it.next.is_none() && it.is_settled && it.side == WITHOUT_SAFEGUARD);
    let class = classes!("btn", is_finished.then_some("btn--primary"));
    let onclick = if playground.is_some() { view.send(Command::OpenPlayground) } else { view.send(Command::Restart) };
    let title = PlayStrings::of(view.lang).start_again;
    html! {
        <button type="button" {class} data-role="start-again" {title} {onclick}>{ icon(Sign::Restart) }<span>{ title }</span></button>
    }
}

/// A button that sends the lesson's main request. `None` if no request is possible.
pub fn request_button(view: &View, class: &'static str, role: Option<&'static str>) -> Option<Html> {
    let request = view.snapshot.main_request.as_ref()?;
    let input = Input::Request(request.node, request.request.clone());
    Some(html! {
        <button type="button" {class} data-role={role} onclick={view.on.command.reform(move |_| Command::SendRequest(input.clone()))}>
            { icon(Sign::Onward) }<span class="request">{ request.label.get(view.lang) }</span>
        </button>
    })
}

/// A button that toggles the inspector. While the inspector is closed, it shows the number of violated properties.
pub fn inspector_button(view: &View, class: &'static str, role: Option<&'static str>) -> Html {
    let is_open = view.player.panels().has_inspector();
    let violated = view.snapshot.properties.iter().filter(|it| matches!(it.verdict, Verdict::Violated(..))).count();
    html! {
        <button type="button" {class} data-role={role} aria-expanded={is_open.to_string()} onclick={view.send(Command::ToggleInspector)}
            onpointerenter={|_| Chunk::Panels.ahead()} onfocus={|_| Chunk::Panels.ahead()}>
            { icon(Sign::Inside) }<span>{ view.strings.inspector_open }</span>
            if !is_open && violated > 0 { <span class="tabs__alarm">{ violated }</span> }
        </button>
    }
}
