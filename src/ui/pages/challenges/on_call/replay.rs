//! Replays a night on the real stage, with the places of its fault marked.

use super::super::controller::LINGER;
use super::super::view::{REFERENCE_SIZE, button};
use crate::i18n::{Lang, say};
use crate::session::Session;
use crate::sim::Micros;
use crate::ui::browser::animation::{FRAME_MS_MAX, Frames, reduced_motion};
use crate::ui::model::challenge::names::PlainNames;
use crate::ui::model::challenge::playback::Playback;
use crate::ui::model::challenge::program::Program;
use crate::ui::model::on_call::card::seconds;
use crate::ui::model::on_call::replay::Replay;
use crate::ui::stage::terms::Named;
use crate::ui::stage::{Painter, Stage};
use kit::board::Staging;
use std::rc::Rc;
use yew::prelude::*;

#[derive(Properties)]
pub struct Props {
    pub replay: Rc<Replay>,
    pub lang: Lang,
}

impl PartialEq for Props {
    fn eq(&self, other: &Self) -> bool {
        Rc::ptr_eq(&self.replay, &other.replay) && self.lang == other.lang
    }
}

pub enum Msg {
    /// A frame, at this time in milliseconds.
    Frame(f64),
    PlayOrPause,
}

pub struct ReplayStage {
    /// `None` once it has come to the alert.
    playback: Option<Playback>,
    is_playing: bool,
    staging: Rc<Staging>,
    named: Named,
    painter: Painter,
    frames: Frames,
    last_frame_ms: Option<f64>,
}

impl Component for ReplayStage {
    type Message = Msg;
    type Properties = Props;

    fn create(ctx: &Context<Self>) -> Self {
        let scope = ctx.link().clone();
        let mut stage = Self {
            playback: None,
            is_playing: false,
            staging: Rc::default(),
            named: Named::default(),
            painter: Painter::default(),
            frames: Frames::new(move |frame_ms| scope.send_message(Msg::Frame(frame_ms))),
            last_frame_ms: None,
        };
        stage.set_playing(!reduced_motion(), ctx.props());
        stage
    }

    fn changed(&mut self, ctx: &Context<Self>, before: &Props) -> bool {
        let is_same_run = Rc::ptr_eq(&ctx.props().replay, &before.replay);
        self.playback.take_if(|_| !is_same_run);
        self.set_playing(self.is_playing || !is_same_run, ctx.props());
        true
    }

    fn update(&mut self, ctx: &Context<Self>, msg: Msg) -> bool {
        let Msg::Frame(frame_ms) = msg else {
            self.set_playing(!self.is_playing, ctx.props());
            return true;
        };
        let Some(playback) = &mut self.playback else { return false };
        let elapsed_ms = self.last_frame_ms.replace(frame_ms).map_or(0.0, |last| (frame_ms - last).min(FRAME_MS_MAX));
        let step = playback.run.status().step;
        if !playback.frame(elapsed_ms) {
            self.playback = None;
            self.set_playing(false, ctx.props());
        } else if playback.run.status().step == step {
            self.painter.paint(playback.run.status().now);
            return false;
        } else {
            self.draw(ctx.props());
        }
        true
    }

    fn view(&self, ctx: &Context<Self>) -> Html {
        let Props { replay, lang } = ctx.props();
        let (lang, now) = (*lang, self.shown(replay).status().now);
        let names = PlainNames::of(&replay.run.session, &replay.picture(), lang);
        let (at, fault) = (seconds(now.as_ms()), names.apply(&replay.cause.statement(lang)));
        let title = if replay.is_guess {
            say!(lang, "If your guess were right, {at}", "假如你猜对了，{at}")
        } else {
            say!(lang, "Replay without a remedy, {at}", "重放（未采取对策），{at}")
        };
        let has_begun = now >= replay.fault_at();
        let state = if has_begun { fault } else { say!(lang, "All is still well", "目前一切正常") };
        let label = if self.is_playing { lang.pick("Pause", "暂停") } else { lang.pick("Play", "播放") };
        html! {
            <>
                <p class="night__replay" data-role="replay" data-playing={self.is_playing.to_string()}>
                    <span>{ title }</span>
                    <b data-alert={has_begun.then_some("")}>{ state }</b>
                    { button("play", "btn btn--link", label.into(), Some(ctx.link().callback(|_| Msg::PlayOrPause))) }
                </p>
                <div class="stage stage--harmed" translate="no">
                    <Stage staging={self.staging.clone()} resting={(!self.is_playing).then_some(now)} {lang} painter={self.painter.clone()}
                        named={self.named.clone()} reference_size={REFERENCE_SIZE} on_pick={Callback::noop()} />
                </div>
            </>
        }
    }
}

impl ReplayStage {
    fn shown<'a>(&'a self, replay: &'a Replay) -> &'a Session {
        self.playback.as_ref().map_or(&replay.run.session, |playback| &playback.run)
    }

    fn set_playing(&mut self, is_playing: bool, props: &Props) {
        self.is_playing = is_playing;
        self.last_frame_ms = None;
        if is_playing && self.playback.is_none() {
            self.playback = Some(props.replay.playback());
            self.painter = Painter::default();
        }
        if is_playing {
            self.frames.start()
        } else {
            self.frames.stop()
        }
        self.draw(props);
    }

    fn draw(&mut self, Props { replay, lang }: &Props) {
        let run = self.shown(replay);
        let linger = if self.is_playing { LINGER } else { Micros::ZERO };
        let drawing = replay.picture().draw(run, &Program::none(&replay.run.case.picture), linger, *lang);
        let now = run.status().now;
        let is_marked = |id| now >= replay.fault_at() && replay.cause.places().any(|place| replay.run.id(place) == id);
        let nodes = drawing.staging.scene.nodes.iter().zip(&drawing.nodes);
        self.named.nodes = nodes.filter(|(_, id)| is_marked(**id)).map(|(node, _)| node.id).collect();
        self.painter.set_now(now);
        self.staging = Rc::new(drawing.staging);
    }
}
