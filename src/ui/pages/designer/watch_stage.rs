//! Replays a finished run of a design, beside a commentary on one of its requests. The learner may add faults.
//!
//! The commentary is a list of sentences, each tied to a step. Playback hurries between them and pauses at the last.
//! The original run is the main branch. An act of the learner forks another branch, which has no commentary, and pauses
//! at the original's end so that the same span of time can be judged.

use crate::i18n::{Lang, Text};
use crate::lessons::design::scorecard::Sentence;
use crate::scene::Lamp;
use crate::session::Advance;
use crate::session::script::Script;
use crate::sim::Micros;
use crate::ui::browser::animation::reduced_motion;
use crate::ui::browser::chunks;
use crate::ui::browser::focus::{bring as scroll_into_view, find};
use crate::ui::lesson_page::driver::{Driver, Msg};
use crate::ui::lesson_page::views::{View, dock, inspector, layout, play_panel, stage};
use crate::ui::model::command::Command;
use crate::ui::model::modes::Modes;
use crate::ui::model::player::{PageKind, RunPlayer};
use crate::ui::model::route::DESIGN;
use crate::ui::model::run::OpenedRun;
use crate::ui::widgets::icons::{Sign, icon};
use std::rc::Rc;
use yew::prelude::*;

/// Playback is not sped up within this time of a sentence of the commentary.
const SENTENCE_MARGIN: Micros = Micros::from_ms(250);
/// The most virtual time that a frame skips while no labelled message is in flight.
const SKIP_PER_FRAME: Micros = Micros::from_ms(25);

const MAIN_BRANCH: usize = 0;

static LEGEND: Text = Text::new(
    "Grey dots are other messages, and each brick is a request in a queue. A busy worker has the colour of the part that it waits for. Press a part, a link or a message to add faults of your own.",
    "灰点是别的消息，每块砖是一个排队的请求。忙碌的工作线程，颜色与它在等的部件相同。按下部件、链路或消息，还可以自己加入故障。",
);

/// Draws a chart of the whole run, given the present time and a way to seek.
type Overview = Callback<(Lang, Micros, Callback<Micros>), Html>;

#[derive(Properties, PartialEq, Clone)]
pub struct Props {
    /// The run, at its end.
    pub run: OpenedRun,
    /// The step from which it is played.
    pub start: u32,
    pub heading: Text,
    pub sentences: Rc<[Sentence]>,
    /// Takes the place of the timeline.
    pub overview: Option<Overview>,
    /// Verdicts that take the place of the lesson's on the stage. They light up after the last sentence.
    pub lamps: Option<Callback<Lang, Vec<Lamp>>>,
    pub on_ownership: Callback<Ownership>,
}

/// Whose run is on the stage.
#[derive(Clone, Copy, PartialEq)]
pub enum Ownership {
    /// The one that the commentary is about.
    Original,
    /// One with the learner's acts.
    Own,
    /// The learner's, paused at this step and not before the original's end, so that it can be judged.
    OwnEnded(u32),
}

pub struct WatchStage {
    player: RunPlayer,
    driver: Driver,
    original_script: Script,
    original_end: Micros,
    ownership: Ownership,
    /// How many of the sentences have happened.
    sentences_past: usize,
    /// True from a start until the run has paused at the last sentence.
    pauses_at_last_sentence: bool,
}

impl Component for WatchStage {
    type Message = Msg;
    type Properties = Props;

    fn create(ctx: &Context<Self>) -> Self {
        let run = &ctx.props().run.0;
        let driver = Driver::new(ctx.link());
        let modes = Modes::watching(chunks::opening(DESIGN), run.clone());
        let mut stage = Self {
            player: RunPlayer::new(modes, PageKind::Other, driver.lang(), driver.platform()),
            driver,
            original_script: run.borrow().script(),
            original_end: run.borrow().status().now,
            ownership: Ownership::Original,
            sentences_past: 0,
            pauses_at_last_sentence: false,
        };
        let (asks_questions, stops_at_violations) = (false, false);
        stage.player.set_interruptions(asks_questions, stops_at_violations);
        Component::update(&mut stage, ctx, Msg::Command(Command::ReplaySharedRun));
        stage
    }

    fn update(&mut self, ctx: &Context<Self>, msg: Msg) -> bool {
        let Props { start, sentences, on_ownership, .. } = ctx.props();
        let revision = self.player.snapshot().revision;
        let was_before_end = self.now() < self.original_end;
        if matches!(msg, Msg::Frame(_)) && self.pauses_at_last_sentence && self.is_on_main_branch() {
            self.hurry_between(sentences);
        }
        let mut must_render = false;
        match msg {
            // The buttons *Watch again* and *To the verdict* send these two commands.
            Msg::Command(Command::ReplaySharedRun) => self.play_from(*start),
            Msg::Command(Command::SeekTime(Micros::END)) => self.go_to_verdict(),
            other => must_render = self.driver.update(&mut self.player, other),
        }
        if self.is_on_main_branch() {
            self.follow(sentences);
        }
        let has_just_ended = was_before_end && self.now() >= self.original_end;
        if has_just_ended && self.player.clock().is_running() {
            // Seeking also pauses the clock.
            self.command(Command::SeekTime(self.original_end));
        }
        if self.ownership != self.current_ownership() {
            self.ownership = self.current_ownership();
            on_ownership.emit(self.ownership);
        }
        must_render || self.player.snapshot().revision != revision
    }

    fn view(&self, ctx: &Context<Self>) -> Html {
        let props = ctx.props();
        let view = &mut self.driver.view(&self.player);
        let past = &props.sentences[..self.sentences_past];
        if self.is_on_main_branch() && view.explanation.report().is_none() {
            Rc::make_mut(&mut view.stage_marks).pins = past.iter().map(|sentence| Some(sentence.node)).collect();
        }
        if let Some(lamps) = props.lamps.as_ref().filter(|_| self.ownership == Ownership::Original) {
            let is_past_last_sentence =
                props.sentences.last().is_some_and(|last| last.step <= view.snapshot.status.step);
            let shown = &mut Rc::make_mut(&mut view.staging).lamps;
            *shown = lamps.emit(view.lang);
            if !is_past_last_sentence {
                shown.iter_mut().for_each(|lamp| lamp.is_lit = None);
            }
        }
        let overview = props.overview.as_ref().filter(|_| self.is_on_main_branch() && self.now() <= self.original_end);
        let overview =
            overview.map(|draw| draw.emit((view.lang, self.now(), view.on.command.reform(Command::SeekTime))));
        html! {
            <>
                <div class="watching__column" tabindex="-1">
                    if let Some(account) = play_panel::consequences(view) {
                        <div class="play">{ play_panel::outcome(view) }{ account }{ play_panel::undo_and_repair(view) }</div>
                    } else if self.is_on_main_branch() {
                        { commentary(view, props, past.len()) }
                    }
                </div>
                { buttons(view) }
                if let Some(inspector) = inspector::inspector(view) { <div class="lesson__over">{ inspector }</div> }
                { stage::with_tools(view, stage::stage(view)) }
                if let Some(overview) = overview { <div class="lesson__strip">{ overview }</div> } else { { layout::strip(view) } }
                { dock::dock(view) }{ layout::overlays(view) }
            </>
        }
    }

    fn rendered(&mut self, _: &Context<Self>, _: bool) {
        self.driver.move_focus();
    }
}

impl WatchStage {
    fn now(&self) -> Micros {
        self.player.run().borrow().status().now
    }

    fn is_on_main_branch(&self) -> bool {
        self.player.run_id().branch == MAIN_BRANCH
    }

    fn current_ownership(&self) -> Ownership {
        let run = self.player.run().borrow();
        let has_only_original_inputs = self.original_script.0.starts_with(&run.script().0);
        if has_only_original_inputs {
            Ownership::Original
        } else if self.now() < self.original_end || self.player.clock().is_running() {
            Ownership::Own
        } else {
            Ownership::OwnEnded(run.status().step)
        }
    }

    fn command(&mut self, command: Command) {
        self.driver.command(&mut self.player, command);
    }

    fn play_from(&mut self, step: u32) {
        self.command(Command::ShowBranch(MAIN_BRANCH));
        self.command(Command::SeekStep(step));
        self.pauses_at_last_sentence = true;
        if !reduced_motion() {
            self.command(Command::Resume);
        }
    }

    /// Goes to the time at which the original was judged. The learner's own run has to be played there first.
    fn go_to_verdict(&mut self) {
        if self.ownership == Ownership::Original {
            self.command(Command::ShowBranch(MAIN_BRANCH));
            return self.command(Command::SeekTime(self.original_end));
        }
        let ended = self.player.run().borrow_mut().advance(self.original_end, u32::MAX);
        self.command(Command::SeekTime(self.now()));
        if ended == Advance::Limit {
            self.player.stop(ended);
        }
    }

    /// Skips ahead between sentences. A request can wait for seconds, which at reading speed would take half a minute.
    fn hurry_between(&self, sentences: &[Sentence]) {
        let now = self.now();
        let is_between_sentences =
            sentences.iter().all(|sentence| sentence.at + SENTENCE_MARGIN < now || now + SENTENCE_MARGIN < sentence.at);
        let mut may_skip =
            is_between_sentences && self.player.clock().is_at_reading_speed() && self.player.clock().is_running();
        let mut run = self.player.run().borrow_mut();
        // `shortest_way` is `None` while no message is in flight, apart from held and background ones.
        while may_skip
            && run.shortest_way().is_none()
            && run.status().next_at.is_some_and(|at| at < now + SKIP_PER_FRAME)
        {
            may_skip = run.step();
        }
    }

    /// Pauses at the last sentence, and scrolls the latest one into view.
    fn follow(&mut self, sentences: &[Sentence]) {
        let step = self.player.run().borrow().status().step;
        if let Some(last) = sentences.last().filter(|last| self.pauses_at_last_sentence && last.step <= step) {
            self.pauses_at_last_sentence = false;
            if self.player.clock().is_running() {
                self.command(Command::SeekStep(last.step));
            }
        }
        let past = sentences.iter().take_while(|sentence| sentence.step <= step).count();
        if self.sentences_past != past {
            self.sentences_past = past;
            find(&format!("[data-role=account] > :nth-child({})", past.max(1))).inspect(scroll_into_view);
        }
    }
}

fn commentary(view: &View, props: &Props, sentences_past: usize) -> Html {
    let items = (1..).zip(&*props.sentences).map(|(number, sentence): (usize, _)| html! {
        <li>
            <button type="button" class={classes!("told", (number > sentences_past).then_some("told--ahead"))}
                aria-current={(number == sentences_past).then_some("step")} onclick={view.send(Command::SeekStep(sentence.step))}>
                <b>{ number }</b>
                <span>{ sentence.words.get(view.lang) }{ " " }<small>{ sentence.at.to_string() }</small></span>
            </button>
        </li>
    });
    html! {
        <>
            <h2>{ props.heading.get(view.lang) }</h2>
            <ol data-role="account">{ for items }</ol>
            <p class="quiet">{ LEGEND.get(view.lang) }</p>
        </>
    }
}

fn buttons(view: &View) -> Html {
    html! {
        <div class="watching__buttons">
            <button type="button" class="btn" data-role="watch-again" onclick={view.send(Command::ReplaySharedRun)}>
                { icon(Sign::Restart) }{ view.lang.pick("Watch again", "重放") }
            </button>
            <button type="button" class="btn" data-role="to-verdict" onclick={view.send(Command::SeekTime(Micros::END))}>
                { icon(Sign::Next) }{ view.lang.pick("To the verdict", "跳到结局") }
            </button>
            <button type="button" class="btn btn--icon" aria-label={view.strings.share} title={view.strings.share}
                onclick={view.send(Command::Share)}>{ icon(Sign::Share) }</button>
        </div>
    }
}
