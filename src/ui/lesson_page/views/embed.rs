//! A lesson in an iframe on another site: the stage, two buttons, a caption, and a link to the same moment on this site.
//! Part of the chunk `tools`.

use super::{View, dialogs, dock, presenter, stage, strip, warnings};
use crate::ui::browser::focus::find;
use crate::ui::browser::sheet::Sheet;
use crate::ui::model::command::Command;
use crate::ui::model::player::cards;
use crate::ui::model::player::clock::Target;
use crate::ui::model::route::LessonRoute;
use crate::ui::widgets::icons::{Sign, icon};
use gloo_events::EventListener;
use js_sys::{Object, Reflect};
use yew::prelude::*;

/// The stage's height divided by its width.
const STAGE_ASPECT: f64 = 0.49;
const STAGE_HEIGHT_MIN_PX: f64 = 412.0;

pub fn embedded_lesson(view: &View) -> Html {
    let stage = html! {
        <>
            { warnings::changed_protocol(view) }
            <div class="lesson__stage">{ stage::tool_bar(view) }{ stage::stage(view) }{ strip::large_figure(view).unwrap_or_default() }{ stage::foot(view) }</div>
            { warnings::notices(view) }
        </>
    };
    let violation = view.snapshot.violation.as_ref().map(|it| {
        html! {
            <span class="frame__broken" role="status"><strong>{ &it.headline }</strong>{ " " }{ &it.sentence }</span>
        }
    });
    html! {
        <>
            <Sheet css={presenter::STYLE} />
            <h1 class="unseen">{ view.lesson_title() }</h1>
            { stage::landmark(view, "frame", stage) }
            <div class="frame__bar">
                <div class="frame__buttons">{ main_button(view) }if view.player.is_free() { { dock::tray_button(view) } }</div>
                <div class="frame__caption" tabindex="0">{ violation.or_else(|| presenter::caption(view)) }</div>
                { link_to_full_page(view) }
            </div>
            { dialogs::tray_and_dialog(view) }
            <HeightReporter />
        </>
    }
}

/// The play/pause button, which becomes a restart button when the story or a shared run has ended.
fn main_button(view: &View) -> Html {
    let View { player, strings, .. } = view;
    let is_own = player.modes().shown().is_own();
    let is_story = is_own && !player.is_free();
    let has_run_ended = view.snapshot.status.at_limit || view.snapshot.status.next_at.is_none();
    let has_story_ended =
        cards::has_reached_last(player) || matches!(player.clock().target(), Some(Target::BlockedCard));
    let (command, sign, label) = if player.clock().is_running() {
        (Command::Pause, Sign::Pause, strings.pause)
    } else if is_story && has_story_ended {
        (Command::Restart, Sign::Restart, strings.actions().restart)
    } else if !is_own && has_run_ended {
        (Command::ReplaySharedRun, Sign::Restart, strings.actions().link_play)
    } else {
        (if is_story { Command::Continue } else { Command::TogglePlay }, Sign::Play, strings.play)
    };
    html! {
        <button type="button" class="btn btn--icon btn--primary transport__play" aria-label={label} title={label}
            onclick={view.send(command)}>{ icon(sign) }</button>
    }
}

/// A link to the full lesson page. Focusing or pressing it pauses the run, so that its URL opens the moment shown.
fn link_to_full_page(view: &View) -> Html {
    let moment = if view.player.clock().is_running() { None } else { dialogs::shared_moment(view).address.ok() };
    let href = moment.unwrap_or_else(|| LessonRoute::start(view.player.run().borrow().about().id).hash().into());
    let title = view.strings.more().open_here;
    html! {
        <a class="frame__open" {href} target="_blank" rel="noopener" {title} onfocus={view.on.command.reform(|_| Command::Pause)}
            onpointerdown={view.on.command.reform(|_| Command::Pause)}>{ title }{ icon(Sign::Onward) }</a>
    }
}

/// Tells the parent page how tall the iframe should be for its width, initially and on every change.
#[component]
fn HeightReporter() -> Html {
    use_effect_with((), |()| {
        post_height();
        let listener = web_sys::window().map(|window| EventListener::new(&window, "resize", |_| _ = post_height()));
        move || drop(listener)
    });
    Html::default()
}

/// Posts the height in pixels as `{ netsplit: { height } }`, and as an `lti.frameResize` message for the Canvas LMS.
fn post_height() -> Option<()> {
    let page = find(".lesson--embed")?.get_bounding_client_rect();
    let stage = find(".stage")?.get_bounding_client_rect();
    let height = page.height() - stage.height() + f64::max(stage.width() * STAGE_ASPECT, STAGE_HEIGHT_MIN_PX);
    let size = Object::new();
    Reflect::set(&size, &"height".into(), &libm::ceil(height).into()).ok()?;
    let message = Object::new();
    Reflect::set(&message, &"netsplit".into(), &size).ok()?;
    // The messages are safe to disclose to any parent page.
    let parent = web_sys::window()?.parent().ok()??;
    parent.post_message(&message, "*").ok()?;
    Reflect::set(&size, &"subject".into(), &"lti.frameResize".into()).ok()?;
    parent.post_message(&size, "*").ok()
}
