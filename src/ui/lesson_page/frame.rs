//! A run embedded in a frame on another site: the stage, its buttons, a caption, and a link to the same moment on this
//! site. Part of the tools chunk.

use super::LessonPage;
use super::presenter::STYLE;
use crate::sim::digest_hex;
use crate::ui::browser::sheet::Sheet;
use crate::ui::column::story::Way;
use crate::ui::model::act::Act;
use crate::ui::model::route::LessonRoute;
use crate::ui::widgets::icons::{Sign, icon};
use crate::ui::widgets::notices::notices;
use gloo_events::EventListener;
use js_sys::{Object, Reflect};
use wasm_bindgen::JsValue;
use web_sys::{Element, Window};
use yew::prelude::*;

/// The height of the stage as a part of its width, and in pixels at least.
const STAGE_SHAPE: f64 = 0.49;
const STAGE_HEIGHT_MIN: f64 = 412.0;

impl LessonPage {
    /// Draws it.
    pub(super) fn frame_of_another(&self) -> Html {
        let Some(status) = &self.data.status else {
            return Html::default();
        };
        html! {
            <>
                <Sheet css={STYLE} />
                { self.unseen_title() }
                <section class="frame" aria-label={self.prefs.strings().stage_name}
                    data-role="run" data-step={status.step.to_string()} data-now-us={status.now.0.to_string()}
                    data-digest={self.data.digest.map(digest_hex)} data-playing={self.is_playing().to_string()}>
                    { self.broken_on_purpose() }
                    <div class="lesson__stage">{ self.tool_bar() }{ self.stage() }{ self.main_picture() }</div>
                    { notices(self.prefs.strings(), &self.news.notices, &self.links.dismiss) }
                </section>
                <div class="frame__bar">
                    <div class="frame__buttons">{ self.one_button() }if self.is_free() { { self.tray_button() } }</div>
                    <div class="frame__caption" tabindex="0">{ self.frame_caption() }</div>
                    { self.way_here() }
                </div>
                { self.opened() }
                <Height />
            </>
        }
    }

    /// The button that continues the lesson's story or the shared run.
    fn one_button(&self) -> Html {
        let strings = self.prefs.strings();
        let status = self.data.status.as_ref();
        let is_over = status.is_none_or(|status| status.at_limit || status.next_at.is_none());
        let (act, sign, name) = match self.way() {
            Way::Plays | Way::Driven(_) => (Act::Pause, Sign::Pause, strings.pause),
            _ if self.is_free() && self.is_own() => (Act::TogglePlay, Sign::Play, strings.play),
            _ if self.is_own() && !self.is_over() && self.story_state.stuck.is_none() => {
                (Act::Continue, Sign::Play, strings.play)
            }
            _ if self.is_own() => (Act::Rerun, Sign::Restart, strings.actions().restart),
            _ if is_over => (Act::Replay, Sign::Restart, strings.actions().link_play),
            _ => (Act::TogglePlay, Sign::Play, strings.play),
        };
        let press = self.links.act.reform(move |_: MouseEvent| act.clone());
        html! {
            <button type="button" class="btn btn--icon btn--primary transport__play" aria-label={name} title={name}
                onclick={press}>{ icon(sign) }</button>
        }
    }

    /// The violated property, or else the sharer's note or the story's text.
    fn frame_caption(&self) -> Html {
        match &self.data.violation {
            Some(violation) => html! {
                <span class="frame__broken" role="status"><strong>{ &violation.name }</strong>{ " " }{ &violation.sentence }</span>
            },
            None => self.line(),
        }
    }

    /// A link to the same moment on a full page. Moving to the link pauses the run, so that the URL matches what the
    /// reader sees.
    fn way_here(&self) -> Html {
        let words = self.prefs.strings().more().open_here;
        let run = self.run.as_ref().map(|run| run.borrow());
        let lesson = run.as_ref().map_or("", |run| run.about().id);
        let link = run.as_ref().filter(|_| !self.is_playing());
        let address = match link.and_then(|run| run.link().ok()) {
            Some(link) => self.address(lesson, link, false),
            None => LessonRoute::start(lesson).hash().into(),
        };
        let pause = &self.links.act;
        html! {
            <a class="frame__open" href={address} target="_blank" rel="noopener" title={words}
                onpointerdown={pause.reform(|_: PointerEvent| Act::Pause)}
                onfocus={pause.reform(|_: FocusEvent| Act::Pause)}>{ words }{ icon(Sign::Onward) }</a>
        }
    }
}

/// Tells the parent page how tall the frame should be for its width, initially and on every change.
#[component]
fn Height() -> Html {
    use_effect_with((), |()| {
        let listener = web_sys::window().map(|window| {
            let tell = move |window: &Window| tell_height(window).unwrap_or_default();
            tell(&window);
            let of = window.clone();
            EventListener::new(&window, "resize", move |_| tell(&of))
        });
        move || drop(listener)
    });
    Html::default()
}

/// Posts `{ netsplit: { height } }`, in pixels, and `{ subject: "lti.frameResize", height }`, which Canvas obeys.
fn tell_height(window: &Window) -> Option<()> {
    let document = window.document()?;
    let size = |selector: &str| {
        let found: Option<Element> = document.query_selector(selector).ok()?;
        Some(found?.get_bounding_client_rect())
    };
    let (page, stage) = (size(".lesson--embed")?, size(".stage")?);
    let beside = page.height() - stage.height();
    let height = libm::ceil(beside + f64::max(stage.width() * STAGE_SHAPE, STAGE_HEIGHT_MIN));
    let (told, message) = (Object::new(), Object::new());
    Reflect::set(&told, &"height".into(), &JsValue::from(height)).ok()?;
    Reflect::set(&message, &"netsplit".into(), &told).ok()?;
    // The messages are safe to disclose to any parent page.
    let parent = window.parent().ok()??;
    parent.post_message(&message, "*").ok()?;
    Reflect::set(&told, &"subject".into(), &"lti.frameResize".into()).ok()?;
    parent.post_message(&told, "*").ok()
}
