//! The first screen of the home page: a real run of the first challenge. The visitor loses the reply to a payment, and
//! sees the customer charged twice.
//!
//! The payment plays until its reply is half way back, and waits. Once the reply is dropped, the client times out and
//! retries. [`Phase`] tracks this. The lesson's usual picture is cut down to the client and the service.
//!
//! On the pre-rendered page, `xtask/early.js` answers from a recording of this run, and hands over by pressing the button.

use super::challenges::CHALLENGES_SLOT;
use crate::checks::Verdict;
use crate::i18n::Lang;
use crate::lessons::Opening;
use crate::scene::{Point, SceneMessage};
use crate::session::Session;
use crate::sim::{Input, Micros};
use crate::strings::HomeStrings;
use crate::ui::browser::animation::{Frames, Pace, STEPS_PER_FRAME, reduced_motion};
use crate::ui::browser::chunks::{Chunk, saves_data};
use crate::ui::browser::deferred::{Deferred, is_beginning};
use crate::ui::browser::focus::find;
use crate::ui::browser::site_url;
use crate::ui::browser::size::size_of_element;
use crate::ui::model::challenge::setup;
use crate::ui::model::route::challenge_hash;
use crate::ui::site::challenge_progress::{progress, record, set_repair_due};
use crate::ui::stage::pick::toggled;
use crate::ui::stage::terms::Named;
use crate::ui::stage::{Painter, Pick, Stage};
use crate::ui::widgets::icons::{Sign, icon};
use kit::board::{Card, Staging};
use std::rc::Rc;
use wasm_bindgen_futures::spawn_local;
use web_sys::HtmlElement;
use yew::prelude::*;

/// The property that a second charge breaks.
const PROPERTY: &str = "charged-once";
/// The facts that the client and the service show.
const WISH: &str = "wish";
const CHARGES: &str = "charges";
/// The playback speed, in thousandths of real time. At this speed no animation lasts over five seconds, so none needs a
/// pause button.
const SPEED_MILLI: u32 = 80;
/// Where the reply waits, in parts per million of its way.
const HALF_WAY: u32 = 500_000;
/// How long the run goes on after an act: enough for a timeout, the first backoff and a second attempt.
const AFTERMATH: Micros = Micros::from_ms(400);

/// The width of a node's plate in pixels, in the layouts for wide and for tall stages.
const WIDE_PLATE_PX: f64 = 176.0;
const TALL_PLATE_PX: f64 = 220.0;

/// The properties of [`Hero`].
#[derive(Properties)]
pub struct Props {
    /// The retry lesson.
    pub opening: &'static Opening,
    /// The language.
    pub lang: Lang,
}

/// Compares the lesson by address, since lessons are static.
impl PartialEq for Props {
    fn eq(&self, other: &Self) -> bool {
        std::ptr::eq(self.opening, other.opening) && self.lang == other.lang
    }
}

/// The messages of [`Hero`].
pub enum Msg {
    /// A frame, at this time in milliseconds.
    Frame(f64),
    /// Something on the stage was clicked.
    Pick(Pick),
    /// The button was pressed: it loses the reply, or begins again.
    Press,
    /// The reply was dropped on the pre-rendered page, which has since shown this much of the run.
    CatchUp(Micros),
    /// The link to the challenge was pressed.
    Leave,
    /// The code that writes links has been asked for, and has come or failed.
    OpenChallenge,
}

/// How far the visitor has come.
#[derive(Copy, Clone, PartialEq, Eq)]
enum Phase {
    Paying,
    /// The run stands with the reply half way, so that a finger or a keyboard can get it.
    ReplyPaused,
    ReplyLost,
    /// The visitor broke something other than the reply.
    OtherFault,
    ChargedTwice,
    NotChargedTwice,
}

impl Phase {
    fn is_playing(self) -> bool {
        matches!(self, Self::Paying | Self::ReplyLost | Self::OtherFault)
    }

    fn is_over(self) -> bool {
        matches!(self, Self::ChargedTwice | Self::NotChargedTwice)
    }

    fn can_lose_reply(self) -> bool {
        matches!(self, Self::Paying | Self::ReplyPaused)
    }
}

/// The stage and its caption.
pub struct Hero {
    run: Box<Session>,
    phase: Phase,
    /// How much longer the run plays, unless its phase ends earlier.
    time_left: Micros,
    staging: Rc<Staging>,
    painter: Painter,
    frames: Frames,
    pace: Pace,
    button: NodeRef,
    /// The size of the pre-rendered stage that this one replaces.
    first_size: Option<Point>,
}

impl Component for Hero {
    type Message = Msg;
    type Properties = Props;

    fn create(ctx: &Context<Self>) -> Self {
        let link = ctx.link().clone();
        let run = payment(ctx.props().opening);
        let mut hero = Self {
            run,
            phase: Phase::Paying,
            time_left: AFTERMATH,
            staging: Rc::default(),
            painter: Painter::default(),
            frames: Frames::new(move |frame_ms| link.send_message(Msg::Frame(frame_ms))),
            pace: Pace::default(),
            button: NodeRef::default(),
            first_size: None,
        };
        hero.start(Phase::Paying, ctx.props().lang);
        // The pre-rendered page already shows the waiting reply.
        if is_beginning() && site_url::is_prerendered() {
            hero.skip(ctx.props().lang);
            // The stage's own guess is three times as high, so the drawing would shrink until it is measured.
            hero.first_size = find(".hero .stage").as_ref().and_then(size_of_element);
        }
        hero
    }

    fn changed(&mut self, ctx: &Context<Self>, _: &Props) -> bool {
        self.refresh(ctx.props().lang);
        true
    }

    fn update(&mut self, ctx: &Context<Self>, msg: Msg) -> bool {
        let Props { opening, lang } = *ctx.props();
        match msg {
            Msg::Frame(_) if is_beginning() || !self.phase.is_playing() => return false,
            Msg::Frame(frame_ms) => {
                let due = self.pace.due(frame_ms, SPEED_MILLI);
                return self.play(due, lang);
            }
            Msg::Pick(pick) => self.pick(pick, lang),
            Msg::Press if self.phase.can_lose_reply() => self.lose_reply(lang),
            Msg::CatchUp(shown) => {
                self.lose_reply(lang);
                self.skip_to(self.run.status().now + shown, lang);
                // A press that has waited too may leave the page before it is rendered again.
                self.record_solution(opening);
            }
            Msg::Press if self.phase.is_over() => {
                self.run = payment(opening);
                // The messages of the new run have the ids of the old ones.
                self.painter = Painter::default();
                self.staging = Rc::default();
                self.start(Phase::Paying, lang);
            }
            Msg::Press => return false,
            Msg::Leave => ctx.link().send_future(async {
                // Without that code, the challenge opens at its start.
                let _ = Chunk::Links.fetch().await;
                Msg::OpenChallenge
            }),
            Msg::OpenChallenge => {
                let link = self.solution().and_then(|_| self.run.link().ok());
                site_url::go_to(&challenge_hash(&challenge_id(opening), link.as_deref()));
            }
        }
        true
    }

    fn rendered(&mut self, ctx: &Context<Self>, is_first: bool) {
        if is_first && !saves_data() {
            spawn_local(fetch_next_challenge());
        }
        self.record_solution(ctx.props().opening);
    }

    fn view(&self, ctx: &Context<Self>) -> Html {
        let lang = ctx.props().lang;
        // The waiting reply is highlighted (`Named`), to invite a click.
        let offered = self.reply().filter(|_| self.phase == Phase::ReplyPaused);
        let named = Named { messages: offered.iter().map(|reply| reply.id).collect(), ..Named::default() };
        let resting = (!self.phase.is_playing()).then(|| self.run.status().now);
        let is_broken = self.phase == Phase::ChargedTwice;
        html! {
            <figure class={classes!("glimpse", is_broken.then_some("glimpse--broken"))}>
                <div class="stage">
                    <Deferred><Stage staging={self.staging.clone()} {resting} {lang} painter={self.painter.clone()} {named} is_compact=true
                        first_size={self.first_size} on_pick={ctx.link().callback(Msg::Pick)} /></Deferred>
                </div>
                <figcaption>
                    <p role="status">{ caption(HomeStrings::of(lang), self.phase) }</p>
                    { self.buttons(ctx) }
                </figcaption>
            </figure>
        }
    }
}

impl Hero {
    /// Sets the run going. A reader who prefers reduced motion sees only where it stops.
    fn start(&mut self, phase: Phase, lang: Lang) {
        (self.phase, self.time_left) = (phase, AFTERMATH);
        self.refresh(lang);
        self.pace.stop();
        match reduced_motion() {
            true => self.skip(lang),
            false => self.frames.start(),
        }
    }

    /// Goes at once to where the run stops.
    fn skip(&mut self, lang: Lang) {
        self.skip_to(Micros(u64::MAX), lang);
    }

    /// Goes at once to this time, unless the run stops earlier.
    fn skip_to(&mut self, time: Micros, lang: Lang) {
        while self.phase.is_playing() && self.run.status().now < time {
            self.play(Micros::from_ms(1), lang);
        }
    }

    fn lose_reply(&mut self, lang: Lang) {
        self.skip(lang);
        if let Some(reply) = self.reply() {
            self.pick(Pick::Message(reply.id), lang);
        }
    }

    /// Advances the run. Returns whether to render again, which is not needed if messages have only moved.
    fn play(&mut self, time: Micros, lang: Lang) -> bool {
        let before = self.run.status();
        self.run.advance(before.now + time, STEPS_PER_FRAME);
        self.time_left = Micros(self.time_left.0.saturating_sub(time.0));
        let after = self.run.status();
        let has_stepped = after.step != before.step;
        match has_stepped {
            true => self.refresh(lang),
            false => self.painter.paint(after.now),
        }
        let reply_progress = self.reply().and_then(|reply| self.run.on_its_way(reply.id));
        self.phase = match self.phase {
            _ if has_stepped && is_charged_twice(&self.run) => Phase::ChargedTwice,
            Phase::Paying if reply_progress >= Some(HALF_WAY) => Phase::ReplyPaused,
            _ if self.time_left == Micros::ZERO => Phase::NotChargedTwice,
            _ => return has_stepped,
        };
        self.frames.stop();
        true
    }

    fn refresh(&mut self, lang: Lang) {
        let now = self.run.status().now;
        self.painter.set_now(now);
        // A lost reply stays to the end, since it is the cause of what follows.
        let mut staging = self.run.staging(AFTERMATH, None, lang);
        pare_down(&mut staging);
        if is_charged_twice(&self.run) {
            keep_only_lost(&mut staging);
        }
        if *self.staging == staging {
            self.painter.paint(now);
        } else {
            self.staging = Rc::new(staging);
        }
    }

    /// The number of moves, if the run has solved the challenge with its tools: a payment, and dropped messages.
    fn solution(&self) -> Option<usize> {
        let script = (self.phase == Phase::ChargedTwice).then(|| self.run.script().0)?;
        script.iter().all(|it| matches!(it.input, Input::Request(..) | Input::Message(..))).then_some(script.len())
    }

    fn record_solution(&self, opening: &Opening) {
        if let Some(moves) = self.solution() {
            let id = challenge_id(opening);
            if progress().moves(&id).is_none() {
                set_repair_due(true);
            }
            // The challenge's own page warns of refused storage.
            record(&id, moves);
        }
    }

    /// The reply that is on its way to the client.
    fn reply(&self) -> Option<&SceneMessage> {
        let mut messages = self.staging.scene.messages.iter();
        messages.find(|message| message.lost.is_none() && !self.staging.servers.contains(&message.to))
    }

    /// Breaks or repairs what was clicked.
    fn pick(&mut self, pick: Pick, lang: Lang) {
        // A finger that just misses the reply hits its link.
        let is_meant = |reply: &&SceneMessage| match pick {
            Pick::Message(id) => id == reply.id,
            Pick::Link(a, b) => [(a, b), (b, a)].contains(&(reply.from, reply.to)),
            Pick::Node(_) => false,
        };
        let (pick, phase) = match self.reply().filter(is_meant) {
            Some(reply) if self.phase.can_lose_reply() => (Pick::Message(reply.id), Phase::ReplyLost),
            _ => (pick, Phase::OtherFault),
        };
        for input in toggled(&self.staging.scene, pick) {
            // A message that has since been delivered can no longer be dropped.
            let _ = self.run.inject(input);
        }
        if let (Pick::Message(_), Some(button)) = (pick, self.button.cast::<HtmlElement>()) {
            // A lost message cannot keep the focus. If the browser refuses, Tab still leads here.
            let _ = button.focus();
        }
        // No later fault takes a charge back.
        match self.phase {
            Phase::ChargedTwice => self.refresh(lang),
            _ => self.start(phase, lang),
        }
    }

    /// One button loses the reply and later begins again, so that it keeps the focus.
    fn buttons(&self, ctx: &Context<Self>) -> Html {
        let (id, strings) = (challenge_id(ctx.props().opening), HomeStrings::of(ctx.props().lang));
        let leave = ctx.link().callback(|event: MouseEvent| {
            event.prevent_default();
            Msg::Leave
        });
        let press = ctx.link().callback(|event: MouseEvent| {
            let shown_ms = event.target_dyn_into::<HtmlElement>().and_then(|it| it.get_attribute("data-shown-ms"));
            let shown_ms = shown_ms.and_then(|ms| ms.parse::<u64>().ok());
            shown_ms.map_or(Msg::Press, |ms| Msg::CatchUp(Micros(ms * u64::from(SPEED_MILLI))))
        });
        let is_over = self.phase.is_over();
        let (class, sign, name) = match is_over {
            true => ("btn--quiet", Sign::Restart, strings.hero_again),
            false => ("hero__lose", Sign::Close, strings.hero_lose),
        };
        let is_waiting = !is_over && !self.phase.can_lose_reply();
        html! {
            <p class="hero__start">
                <button ref={&self.button} type="button" class={classes!("btn", class)} data-role="hero-button"
                    aria-disabled={is_waiting.then_some("true")} onclick={press}>
                    { icon(sign) }<span>{ name }</span>
                </button>
                if self.phase == Phase::ChargedTwice {
                    <a class="btn btn--primary" href={challenge_hash(&id, None)} data-role="hero-repair" onclick={leave}>
                        { strings.hero_fix }
                    </a>
                }
            </p>
        }
    }
}

/// Fetches what the page's main button leads to. A failure is ignored, since the challenge asks again.
async fn fetch_next_challenge() {
    let _ = Chunk::Challenges.fetch().await;
    if let Some(lesson) = CHALLENGES_SLOT.get().and_then(|challenges| (challenges.next_lesson)()) {
        Chunk::Lesson(lesson).ahead();
    }
}

/// A run of the first challenge in which the client has just sent a payment.
fn payment(opening: &Opening) -> Box<Session> {
    let open = || {
        let mut run = setup::open(opening, setup::FIRST_TASK, &[setup::FIRST_SETTINGS])?;
        run.set_questions(false);
        run.set_violation_stops(true);
        run.advance(opening.snapshot_at.0, STEPS_PER_FRAME);
        let pay = run.requests().into_iter().next()?;
        run.inject(Input::Request(pay.node, pay.request)).ok()?;
        Some(run)
    };
    open().expect("the retry lesson has the first challenge's task, and a client that pays")
}

fn challenge_id(opening: &Opening) -> String {
    format!("{}/{}", opening.about.id, setup::FIRST_TASK)
}

/// Leaves the client and the service, each with one fact. The other nodes are dots, and are drawn only while a message is on
/// its way to or from them.
fn pare_down(staging: &mut Staging) {
    // An empty card makes the stage draw as it does in a story, but without pins.
    staging.card = Some(Card::default());
    for plate in &mut staging.plates {
        plate.facts.retain(|fact| [WISH, CHARGES].contains(&fact.id));
        // Keeps only the number of charges. The style sheet enlarges it, and the caption says what it means.
        plate.facts.iter_mut().filter(|fact| fact.id == CHARGES).for_each(|fact| fact.value.truncate(1));
    }
    for zone in &mut staging.zones {
        let is_service = zone.nodes.iter().all(|node| staging.servers.contains(node));
        // Both plates are large on a wide stage, but only the service's is on a tall one.
        let layouts = [(&mut zone.wide, WIDE_PLATE_PX, true), (&mut zone.tall, TALL_PLATE_PX, is_service)];
        // The other nodes' zones are `aside`. Without a width, a node is drawn as a dot.
        let has_plates = !zone.aside;
        for (layout, width_px, is_large) in layouts {
            layout.width_px = if has_plates { width_px } else { 0.0 };
            layout.rows = if has_plates { 1 } else { 0 };
            layout.large = has_plates && is_large;
        }
    }
}

/// Hides all messages but the lost ones. The run stops just as the second reply is sent, which would be drawn beside
/// the lost reply without room for its label.
fn keep_only_lost(staging: &mut Staging) {
    // There is one capsule for each message, in the same order.
    let mut messages = staging.scene.messages.iter();
    staging.capsules.retain(|_| messages.next().is_some_and(|message| message.lost.is_some()));
    staging.scene.messages.retain(|message| message.lost.is_some());
}

fn is_charged_twice(run: &Session) -> bool {
    let mut properties = run.properties().into_iter();
    properties.any(|it| it.id == PROPERTY && matches!(it.verdict, Verdict::Violated(..)))
}

fn caption(strings: &HomeStrings, phase: Phase) -> Html {
    let words = match phase {
        // CSS chooses between "click" and "tap", so that the prerendered page is right on any device.
        Phase::ReplyPaused => {
            return html! {
                <><span class="hero__click">{ strings.hero_click }</span><span class="hero__tap">{ strings.hero_tap }</span></>
            };
        }
        Phase::Paying => strings.hero_paying,
        Phase::ReplyLost => strings.hero_lost,
        Phase::OtherFault => strings.hero_other,
        Phase::ChargedTwice => strings.hero_twice,
        Phase::NotChargedTwice => strings.hero_spared,
    };
    html! { { words } }
}
