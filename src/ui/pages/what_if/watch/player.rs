//! The stage on which a trial plays, and its controls. The run is the one that was counted, so nothing on the stage can
//! be pressed.

use crate::i18n::Lang;
use crate::sim::Micros;
use crate::ui::browser::animation::{Frames, Pace, reduced_motion};
use crate::ui::browser::chunks;
use crate::ui::browser::deferred::{Slice, next_task};
use crate::ui::model::trial_playback::Playback;
use crate::ui::stage::{Painter, Stage};
use crate::ui::widgets::icons::{Sign, icon};
use crate::what_if::Plan;
use kit::board::Staging;
use std::rc::Rc;
use web_sys::HtmlInputElement;
use yew::prelude::*;

/// How long a task may spend on loading the run.
const LOAD_SLICE_MS: f64 = 20.0;
/// The number of intervals on the slider.
const SLIDER_STEPS: u64 = 200;

/// The properties of [`Player`]. Another run needs another key.
#[derive(Properties, PartialEq)]
pub struct Props {
    pub link: AttrValue,
    pub plan: Rc<Plan>,
    pub lang: Lang,
}

pub enum Msg {
    /// Load more of the run, or show it once it is loaded.
    Load,
    /// A frame, at this time in milliseconds.
    Frame(f64),
    /// Play, or pause.
    Play(bool),
    /// Play from just before the incident.
    Again,
    /// Pause at this position of the slider.
    Seek(u64),
}

pub struct Player {
    playback: Playback,
    is_playing: bool,
    /// `None` until the run is loaded.
    staging: Option<Rc<Staging>>,
    painter: Painter,
    frames: Frames,
    pace: Pace,
}

impl Component for Player {
    type Message = Msg;
    type Properties = Props;

    fn create(ctx: &Context<Self>) -> Self {
        let (Props { link, plan, .. }, scope) = (ctx.props(), ctx.link().clone());
        let opening = chunks::opening(plan.lesson).expect("the page has fetched its question's lessons");
        load_soon(ctx);
        Self {
            playback: Playback::new(opening, link, plan.clone()),
            is_playing: !reduced_motion(),
            staging: None,
            painter: Painter::default(),
            frames: Frames::new(move |frame_ms| scope.send_message(Msg::Frame(frame_ms))),
            pace: Pace::default(),
        }
    }

    fn changed(&mut self, ctx: &Context<Self>, _: &Props) -> bool {
        self.draw(ctx.props().lang);
        true
    }

    fn update(&mut self, ctx: &Context<Self>, msg: Msg) -> bool {
        let Props { plan, lang, .. } = ctx.props();
        match msg {
            // Each slice, the first scene and the first layout get a task of their own.
            Msg::Load if self.staging.is_none() => {
                if self.playback.is_loaded() {
                    self.draw(*lang);
                } else {
                    let slice = Slice::of(LOAD_SLICE_MS);
                    self.playback.load(&|| slice.is_over());
                }
                load_soon(ctx);
                return false;
            }
            Msg::Load => {}
            Msg::Frame(frame_ms) => {
                self.playback.play(self.pace.real_us(frame_ms) as f64 / 1e3);
                self.is_playing &= !self.playback.is_over();
            }
            Msg::Play(is_playing) if !is_playing || !self.playback.is_over() => self.is_playing = is_playing,
            Msg::Play(_) | Msg::Again => {
                self.playback.seek(plan.watch_from);
                self.is_playing = true;
            }
            Msg::Seek(position) => {
                self.playback.seek(plan.watch_from + Micros(length(plan) * position / SLIDER_STEPS));
                self.is_playing = false;
            }
        }
        if self.is_playing && self.playback.is_loaded() {
            self.frames.start();
        } else {
            self.frames.stop();
            self.pace.stop();
        }
        self.draw(*lang);
        true
    }

    fn view(&self, ctx: &Context<Self>) -> Html {
        let Props { plan, lang, .. } = ctx.props();
        let stage = self.staging.clone().map(|staging| {
            html! { <Stage {staging} lang={*lang} painter={self.painter.clone()} on_pick={Callback::noop()} /> }
        });
        html! {
            <>
                <div class={classes!("stage", (!plan.sites.is_empty()).then_some("trial__sites"))} translate="no" inert=true>
                    { stage }
                </div>
                <ul class="unseen" aria-label={lang.pick("The nodes at this moment", "此刻的各个节点")}>
                    { for self.staging.iter().flat_map(|staging| in_words(staging)) }
                </ul>
                { self.controls(ctx) }
            </>
        }
    }
}

impl Player {
    fn draw(&mut self, lang: Lang) {
        if !self.playback.is_loaded() {
            return;
        }
        let (now, staging) = (self.playback.now(), self.playback.staging(lang));
        if self.staging.as_deref() == Some(&staging) {
            self.painter.paint(now);
        } else {
            self.painter.set_now(now);
            self.staging = Some(Rc::new(staging));
        }
    }

    fn controls(&self, ctx: &Context<Self>) -> Html {
        let (Props { plan, lang, .. }, scope) = (ctx.props(), ctx.link());
        let (is_playing, now) = (self.is_playing, self.playback.now());
        let (sign, name) = if is_playing {
            (Sign::Pause, lang.pick("Pause", "暂停"))
        } else {
            (Sign::Play, lang.pick("Play", "播放"))
        };
        let again = lang.pick("Watch again", "重放");
        let position = (now.since(plan.watch_from).0 * SLIDER_STEPS + length(plan) / 2) / length(plan);
        let seek = scope.batch_callback(|event: InputEvent| {
            event.target_dyn_into::<HtmlInputElement>()?.value().parse().ok().map(Msg::Seek)
        });
        html! {
            <div class="trial__controls" data-role="trial" data-now-us={now.0.to_string()} data-playing={is_playing.to_string()}>
                <button type="button" class="btn btn--primary btn--icon" aria-label={name} title={name}
                    onclick={scope.callback(move |_| Msg::Play(!is_playing))}>{ icon(sign) }</button>
                <button type="button" class="btn btn--icon" aria-label={again} title={again}
                    onclick={scope.callback(|_| Msg::Again)}>{ icon(Sign::Restart) }</button>
                // A screen reader would speak each new value of a slider that has the focus, so that pauses the run.
                <input type="range" max={SLIDER_STEPS.to_string()} value={position.to_string()}
                    aria-label={lang.pick("Simulated time", "模拟时间")} aria-valuetext={now.to_string()}
                    oninput={seek} onfocus={scope.callback(|_| Msg::Play(false))} />
                <span aria-hidden="true">{ now.to_string() }</span>
            </div>
        }
    }
}

fn load_soon(ctx: &Context<Player>) {
    ctx.link().send_future(async {
        next_task().await;
        Msg::Load
    });
}

/// The virtual microseconds that are played. It is never zero, so that it can divide.
fn length(plan: &Plan) -> u64 {
    plan.end().since(plan.watch_from).0.max(1)
}

/// What a screen reader gets in place of the drawing: each node that is drawn, with its site.
fn in_words(staging: &Staging) -> Vec<Html> {
    let drawn = staging.introduced();
    let nodes = staging.scene.nodes.iter().filter(|node| drawn.as_ref().is_none_or(|drawn| drawn.contains(&node.id)));
    let items = nodes.map(|node| {
        let zone = staging.zones.iter().find(|zone| !zone.caption.is_empty() && zone.nodes.contains(&node.id));
        html! { <li>{ zone.map(|zone| format!("{} · ", zone.caption)) }{ node.words.clone() }</li> }
    });
    items.collect()
}
