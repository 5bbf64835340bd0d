//! The state of a case's page, and what each press does.

use super::super::controller::HEADING;
use crate::lessons::Opening;
use crate::ui::browser::animation::reduced_motion;
use crate::ui::browser::deferred::{Slice, next_task};
use crate::ui::browser::focus::come_to;
use crate::ui::browser::settings::Prefs;
use crate::ui::browser::site_url;
use crate::ui::model::on_call::Case;
use crate::ui::model::on_call::address::{self, Address, Damage};
use crate::ui::model::on_call::cause::{Cause, Fault};
use crate::ui::model::on_call::night::{Draw, Night, Quiet};
use crate::ui::model::on_call::replay::Replay;
use crate::ui::model::on_call::run::Run;
use crate::ui::model::on_call::shift::{Panel, Press, Shift};
use crate::ui::site::challenge_progress::record;
use gloo_timers::callback::Timeout;
use std::rc::Rc;
use yew::prelude::*;

/// No further piece of work begins after this long, so that even a slow phone answers a press.
const SLICE_MS: f64 = 12.0;
/// After a remedy, the bars appear this far apart.
const BAR_REAL_MS: u32 = 220;

#[derive(Properties)]
pub struct Props {
    pub case: &'static Case,
    pub opening: &'static Opening,
    pub prefs: Prefs,
}

/// Only the settings change while the page is open.
impl PartialEq for Props {
    fn eq(&self, other: &Self) -> bool {
        self.prefs == other.prefs
    }
}

/// What the learner does.
#[derive(Clone)]
pub enum Command {
    Press(Press),
    Show(Panel),
    ChooseFault(&'static Fault),
    ChoosePlace(Option<Cause>),
    Hint,
    /// Shows the rehearsal of a guess in the place of the map.
    Watch(Cause),
}

pub enum Msg {
    Opened(Box<Shift>),
    Work,
    /// The night itself, and the link of its run.
    Revealed(Rc<Replay>, Option<String>),
    Command(Command),
}

#[derive(Copy, Clone, PartialEq)]
pub enum Hint {
    Question,
    Advice,
}

pub struct Controller {
    pub night: u32,
    /// `None` until the night has been played.
    pub shift: Option<Box<Shift>>,
    /// The two halves of the guess that she is making.
    pub fault: Option<&'static Fault>,
    pub guess: Option<Cause>,
    pub hint: Option<Hint>,
    pub next_hint: Hint,
    pub replay: Option<Rc<Replay>>,
    pub link: Option<String>,
    pub damage: Option<Damage>,
    pub is_unstored: bool,
    /// While the presses of the address are repeated. Anybody may have made those, so they solve nothing.
    is_restoring: bool,
    timer: Option<Timeout>,
    /// The selector of what gets the focus after the next render.
    focus: Option<&'static str>,
}

impl Component for Controller {
    type Message = Msg;
    type Properties = Props;

    fn create(ctx: &Context<Self>) -> Self {
        let &Props { case, opening, .. } = ctx.props();
        let Address { night, presses, damage } = Address::parse(&site_url::asked(), case);
        let night = night.unwrap_or_else(|| 1 + (js_sys::Math::random() * Draw::all(case).len() as f64) as u32);
        site_url::replace(&address::hash(case, night, &presses));
        ctx.link().send_future(open(case, Draw::of_night(case, night), opening, presses));
        Self {
            night,
            shift: None,
            fault: None,
            guess: None,
            hint: None,
            next_hint: Hint::Question,
            replay: None,
            link: None,
            damage,
            is_unstored: false,
            is_restoring: false,
            timer: None,
            focus: None,
        }
    }

    fn update(&mut self, ctx: &Context<Self>, msg: Msg) -> bool {
        match msg {
            Msg::Opened(shift) => {
                self.is_restoring = shift.is_busy();
                self.shift = Some(shift);
            }
            Msg::Work if self.shift.as_ref().is_some_and(|shift| !shift.inquiry.judge.is_ready()) => {
                // Browsers delay a nested timer by 4 ms, so the next turn is asked for first.
                self.timer = Some(work_after(0, ctx));
                return self.rehearse();
            }
            Msg::Work => self.work(ctx),
            Msg::Revealed(replay, link) => (self.replay, self.link) = (Some(replay), link),
            Msg::Command(command) => self.carry_out(command, ctx.props().case),
        }
        let Some(shift) = &self.shift else { return true };
        if !shift.is_busy() {
            site_url::replace(&address::hash(shift.case(), self.night, shift.presses()));
        }
        let delay_ms = if self.shows_bars_one_by_one() { BAR_REAL_MS } else { 0 };
        self.timer = shift.has_work().then(|| work_after(delay_ms, ctx));
        true
    }

    fn view(&self, ctx: &Context<Self>) -> Html {
        self.page(ctx)
    }

    fn rendered(&mut self, _: &Context<Self>, _: bool) {
        if let Some(selector) = self.focus.take() {
            come_to(selector);
        }
    }
}

fn work_after(delay_ms: u32, ctx: &Context<Controller>) -> Timeout {
    let scope = ctx.link().clone();
    Timeout::new(delay_ms, move || scope.send_message(Msg::Work))
}

/// Each stretch of a run gets a browser task of its own.
async fn open(case: &'static Case, draw: Draw, opening: &Opening, presses: Vec<Press>) -> Msg {
    next_task().await;
    let onset = Run::to_onset(case, draw.seed, opening);
    next_task().await;
    let quiet = Quiet::after(onset);
    next_task().await;
    let mut shift = Shift::begin(Night::play(quiet, draw));
    presses.into_iter().for_each(|press| shift.press(press));
    next_task().await;
    Msg::Opened(Box::new(shift))
}

/// The ending's text, its link and its stage each get a task too.
async fn reveal(replay: Replay) -> Msg {
    next_task().await;
    let link = replay.link();
    next_task().await;
    Msg::Revealed(Rc::new(replay), link)
}

impl Controller {
    fn shows_bars_one_by_one(&self) -> bool {
        !self.is_restoring && self.shift.as_ref().is_some_and(|shift| shift.is_testing_remedy()) && !reduced_motion()
    }

    /// Returns whether the judge has become ready.
    fn rehearse(&mut self) -> bool {
        let Some(shift) = &mut self.shift else { return false };
        let slice = Slice::of(SLICE_MS);
        while !shift.inquiry.judge.is_ready() && !slice.is_over() {
            shift.work();
        }
        shift.inquiry.judge.is_ready()
    }

    /// Carries out the next press, or plays the next bar after a remedy.
    fn work(&mut self, ctx: &Context<Self>) {
        let Some(shift) = self.shift.as_mut().filter(|shift| shift.is_busy()) else { return };
        let is_remedy = shift.recovery.is_some();
        shift.work();
        if let Some(score) = shift.score() {
            let Night { run, draw, .. } = &shift.night;
            ctx.link().send_future(reveal(Replay {
                run: run.fork(),
                cause: draw.cause,
                take: draw.take(),
                is_guess: false,
            }));
            self.is_unstored = !self.is_restoring && !record(&shift.case().listed.challenge_id(), score.ticks_missed());
        }
        if !self.is_restoring && (!is_remedy || shift.score().is_some()) {
            self.focus = Some(HEADING);
        }
        self.is_restoring &= shift.is_busy();
    }

    fn carry_out(&mut self, command: Command, case: &Case) {
        // A second press must not count while the first is still being judged.
        let Some(shift) = self.shift.as_mut().filter(|shift| !shift.is_busy()) else { return };
        (self.hint, self.damage) = (None, None);
        match command {
            Command::Press(press) => {
                self.replay = None;
                shift.press(press);
            }
            Command::Show(panel) => {
                self.replay = None;
                self.focus = Some(HEADING);
                shift.panel = panel;
            }
            Command::ChooseFault(fault) => {
                let causes = case.causes_of(fault);
                let is_at_same_place = |it: &&Cause| self.guess.is_some_and(|old| old.places().eq(it.places()));
                self.guess =
                    if let [only] = causes[..] { Some(only) } else { causes.iter().find(is_at_same_place).copied() };
                self.fault = Some(fault);
            }
            Command::ChoosePlace(guess) => self.guess = guess,
            Command::Hint => {
                self.hint = Some(core::mem::replace(&mut self.next_hint, Hint::Advice));
                self.focus = Some(".challenge__hint");
            }
            Command::Watch(cause) => {
                let run = shift.night.quiet.onset.fork().with(cause, 0);
                self.replay = Some(Rc::new(Replay { run, cause, take: 0, is_guess: true }));
            }
        }
    }
}
