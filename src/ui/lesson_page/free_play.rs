//! The learner's run: its tools, what the last act caused, and the questions that are offered. Part of the chunk
//! `actions`.

use super::task::Skip;
use super::update::fetch;
use super::{LessonPage, Msg, Open};
use crate::i18n::Lang;
use crate::scene::Vital;
use crate::session::{Advance, PredictionView, Session, short};
use crate::sim::{Input, MessageFault, MessageId, Micros};
use crate::strings::PlayStrings;
use crate::ui::browser::animation::advance;
use crate::ui::browser::chunks::Chunk;
use crate::ui::browser::deferred::Slice;
use crate::ui::model::act::{Act, Thing};
use crate::ui::model::free_play_act::{Awaited, PlayAct};
use crate::ui::model::modes::{Authorship, Event, PLAY_TAB, STORY_TAB};
use crate::ui::model::run::RunCell;
use crate::ui::model::stage_tool::{DELAY, StageTool};
use crate::ui::model::standstill::Motion;
use crate::ui::stage::pick::toggled;
use gloo_timers::callback::Timeout;
use kit::board::{Flag, FlagKind, Marks, Remedy, Staging};
use kit::session::playground::{Player, PlaygroundView, PromiseView, promise};
use kit::session::{Narration, Playable, ReadingClock, Report, Viewing, remedies};
use std::cell::OnceCell;
use std::rc::Rc;
use yew::prelude::*;

/// The narration works so long at a time, in milliseconds: half a frame.
const NARRATION_SLICE_MS: f64 = 8.0;
/// A message that was awaited is struck when it is so far on its way that it can be seen, in parts per million.
const AWAITED_PPM: u32 = 200_000;

/// The state of free play.
#[derive(Default)]
pub struct FreePlay {
    pub tool: StageTool,
    /// True from the choice of a tool to the next act.
    pub has_hint: bool,
    /// True if the last act struck a message. The others then stop waiting halfway, so that its consequences come.
    pub has_caught: bool,
    pub report: Option<Rc<Report>>,
    pub promise: Option<PromiseView>,
    pub playground: Option<PlaygroundView>,
    /// When the playground has something to do.
    pub due_at: Option<Micros>,
    /// Whether the clicker has shown both of its sides, and come back to the one with the safeguard.
    pub has_compared: bool,
    pub marks: Rc<Marks>,
    pub flags: Rc<Vec<Flag>>,
    /// A question that came up, and a copy of the run at its moment, which gives the answer.
    pub guess: Option<(PredictionView, Box<dyn Session>)>,
    pub clock: ReadingClock,
    /// The time to which the run hurries, for a task that lacks nothing else.
    pub skip_to: Option<Micros>,
    pub skip: Option<Skip>,
    /// The step and the time at which each skip since the last act began.
    pub skipped: Vec<(u32, Micros)>,
    narration: Option<Narration>,
    /// Set while the narration has more to do.
    next_slice: Option<Timeout>,
    /// A fault that waits for its message, and the last message that was sent before.
    armed: Option<(Awaited, Option<MessageId>)>,
}

impl FreePlay {
    /// Forgets all about the run. The tool stays chosen.
    pub fn reset(&mut self) {
        *self = Self { tool: self.tool, ..Self::default() };
    }
}

impl LessonPage {
    pub(super) fn play_act(&mut self, ctx: &Context<Self>, act: PlayAct) {
        self.panes.slide = None;
        self.forget_news();
        fetch(ctx, Chunk::Links);
        match act {
            PlayAct::ReadingSpeed => self.playback.choose(None),
            PlayAct::SkipTo(at) => self.skip_to(at),
            PlayAct::Skip => self.skip(ctx),
            PlayAct::StartTask(task) => {
                self.want_words(ctx);
                self.start_task(task);
            }
            PlayAct::Tray => self.toggle_tray(),
            PlayAct::Await(awaited) => self.await_message(awaited),
            PlayAct::PartitionOptions(options) => self.choose_partition(|draft, _| draft.options = options),
            PlayAct::Tool(tool) if tool == self.tool_in_hand() => self.choose_tool(StageTool::Look),
            PlayAct::Tool(tool) => self.choose_tool(tool),
            PlayAct::Undo => self.undo_skip().unwrap_or_else(|| self.undo()),
            PlayAct::UndoLoss(task) => self.undo_loss(task),
            PlayAct::AddToStory => {
                self.wait();
                (self.panes.open, self.panes.is_adding) = (None, true);
            }
            PlayAct::Wait => self.wait(),
            PlayAct::Logs(is_open) => {
                self.panes.logs = Some(is_open);
                self.refresh_stage();
            }
            PlayAct::Playground => self.open_playground(),
            PlayAct::Suggest(place) => self.suggest(place),
            PlayAct::Side(side) => self.switch_side(side),
        }
    }

    pub(super) fn skip_to(&mut self, at: Micros) {
        (self.free.skip_to, self.free.skip) = (Some(at), None);
        self.play();
    }

    fn skip(&mut self, ctx: &Context<Self>) {
        let unsettled = self.free.playground.as_ref().filter(|view| !view.is_settled);
        if self.data.status.as_ref().is_some_and(|status| status.at_limit) {
            self.tell_end(Advance::Limit);
        } else if self.free.armed.is_some() {
            // A skip would pass the message that is awaited.
            self.play();
        } else if let Some(horizon) = unsettled.and_then(|view| view.horizon) {
            self.skip_to(horizon);
        } else if self.skip_in_task().is_none() {
            match self.free.report.as_ref().and_then(|report| report.next_at) {
                Some(consequence) => self.skip_to(consequence),
                None => self.act(ctx, Act::NextInteresting),
            }
            // There was nothing to skip to, which is no wish to stop.
            if self.playback.motion == Motion::Stands {
                self.playback.motion = Motion::Rests;
            }
        }
    }

    fn take_over(&mut self) {
        self.end_contrast();
        if !self.is_free() {
            self.change(Event::TakeOver);
        }
    }

    fn choose_tool(&mut self, tool: StageTool) {
        self.take_over();
        (self.free.tool, self.free.has_hint, self.free.has_caught) = (tool, true, false);
        self.close();
        // As under a menu, the moment stays until the act. The other tools need messages to come.
        if matches!(tool, StageTool::Crash | StageTool::Cut) {
            self.wait();
        }
        self.refresh();
    }

    /// Waits for the next message on a link. Asked for a second time, it stops waiting.
    fn await_message(&mut self, awaited: Awaited) {
        self.take_over();
        let is_armed = self.free.armed.is_some_and(|(armed, _)| armed == awaited);
        let last = self.data.staging.scene.messages.iter().map(|message| message.id).max();
        self.free.armed = (!is_armed).then_some((awaited, last));
        self.close();
        self.refresh();
    }

    /// The tool that a press uses now.
    pub(super) fn tool_in_hand(&self) -> StageTool {
        if self.is_free() { self.free.tool } else { StageTool::Look }
    }

    /// Uses the tool on a thing, or else opens the thing's menu.
    pub(super) fn use_tool(&mut self, ctx: &Context<Self>, thing: Thing) {
        let (tool, staging) = (self.tool_in_hand(), self.data.staging.clone());
        let messages = &staging.scene.messages;
        match (tool, tool.fault(), thing) {
            (StageTool::Crash, _, Thing::Node(_)) | (StageTool::Cut, _, Thing::Link(..)) => {
                self.act(ctx, Act::Inject(toggled(&staging.scene, thing)));
            }
            (_, Some(fault), Thing::Message(id)) => self.act(ctx, Act::Inject(vec![Input::Message(id, fault)])),
            (_, Some(fault), Thing::Link(from, to)) => {
                self.await_message(Awaited { from, to, is_one_way: false, fault })
            }
            // It has arrived since it was pressed.
            (.., Thing::Message(id)) if messages.iter().all(|message| message.id != id) => {}
            _ => self.open(Open::Menu(thing)),
        }
    }

    /// The inputs that come before the reader's own: their first request ends those that the page makes by itself.
    pub(super) fn before_inputs(run: &dyn Session, inputs: &[Input]) -> Option<Input> {
        let script = run.script().0;
        let since_stop = script.iter().rev().take_while(|entry| entry.input != Input::StopSchedules);
        let mut schedules = since_stop.filter_map(|entry| match &entry.input {
            Input::Every(schedule) => Some(matches!(schedule.input, Input::Request(..))),
            _ => None,
        });
        // Stopping would end the reader's own schedules too.
        let are_requests = schedules.next() == Some(true) && schedules.all(|is_request| is_request);
        let is_asked = inputs.iter().any(|input| matches!(input, Input::Request(..)) && run.check(input).is_ok());
        (are_requests && is_asked).then_some(Input::StopSchedules)
    }

    /// Takes the reader's last act back. The run waits there for another.
    pub(super) fn undo(&mut self) {
        let in_playground = self.with_player(Player::undo).is_some();
        match self.free.report.as_ref().filter(|report| report.is_own) {
            _ if in_playground => {}
            Some(report) => self.modes.take_back(report.last.0, report.last.1),
            None => return,
        }
        self.free.reset();
        self.source.begun += 1;
        self.why(None);
        self.pause();
        match in_playground {
            true => self.play_or_rest(),
            // The moment matters, so a menu or a tool must not let it pass.
            false => self.playback.motion = Motion::Rests,
        }
        if self.free.report.is_none() {
            self.attention.focus = Some(".story__onward, #panel-play, .task--asked");
        }
    }

    /// One frame at reading speed, or of skipping ahead; `None` at any other speed.
    pub(super) fn paced_frame(
        &mut self,
        ctx: &Context<Self>,
        run: &RunCell,
        frame_ms: f64,
        until: Micros,
    ) -> Option<Advance> {
        self.strike_awaited(ctx, run);
        let mut run = run.borrow_mut();
        if let Some(at) = self.free.skip_to {
            // A goal is met by the first step after its time.
            let end = run.status().next_at.map_or(at, |next| next.max(at));
            let ended = advance(&mut **run, end.min(until));
            let is_there = run.status().now > at || run.status().next_at.is_none();
            self.free
                .skip_to
                .take_if(|_| is_there || !matches!(ended, Advance::Reached | Advance::Budget | Advance::Question));
            return Some(ended);
        }
        if !self.playback.is_reading {
            return None;
        }
        let (frame_s, was_waiting) = (self.playback.pace.real_us(frame_ms) as f64 / 1e6, self.free.clock.is_waiting());
        let is_catching = self.tool_in_hand().fault().is_some() && self.free.armed.is_none() && !self.free.has_caught;
        let player = self.modes.shown().player.as_ref().filter(|_| !is_catching);
        // A press takes the same time on every screen, however long the links are.
        let length_px = |from, to| match player {
            Some(player) if player.is_under_way() => 0.0,
            _ => self.painter.length(from, to),
        };
        let viewing = Viewing { is_catching, until, length_px: &length_px, advance };
        let haste = player.map_or(1.0, |player| player.haste(&**run));
        let ended = self.free.clock.frame(&mut **run, frame_s * haste, &viewing);
        self.playback.stale |= was_waiting != self.free.clock.is_waiting();
        Some(ended)
    }

    fn strike_awaited(&mut self, ctx: &Context<Self>, run: &RunCell) -> Option<()> {
        let (Awaited { from, to, is_one_way, fault }, last) = self.free.armed?;
        let least = if self.playback.is_reading { AWAITED_PPM } else { 0 };
        let mut messages = self.data.staging.scene.messages.iter();
        let next = messages.find(|message| {
            let way = (message.from, message.to);
            let is_there = (way == (from, to) || !is_one_way && way == (to, from)) && Some(message.id) > last;
            is_there && run.borrow().on_its_way(message.id).is_some_and(|ppm| ppm >= least)
        })?;
        let input = Input::Message(next.id, fault);
        self.free.armed = None;
        self.act(ctx, Act::Inject(vec![input]));
        Some(())
    }

    /// In the learner's run a question halts nothing: it is set aside, to be answered at any time.
    pub(super) fn offer_question(&mut self, run: &mut dyn Session) {
        if let Some(question) = run.prediction() {
            self.free.guess = run.fork().filter(|_| self.story_state.questions).map(|copy| (question, copy));
            run.pass_question();
        }
    }

    /// An open question goes once the column tells what came after it, which may be its answer.
    fn drop_spoiled_guess(&mut self) {
        let last = self.free.report.as_ref().and_then(|it| it.consequences.last());
        self.free.guess.take_if(|(question, copy)| {
            question.answer.is_none()
                && last.is_some_and(|told| told.at > copy.status().now)
                && !crate::ui::browser::focus::is_on_page(".guess[open]")
        });
    }

    /// Answers the question that was set aside. Returns whether there is one that has this option.
    pub(super) fn answer_guess(&mut self, option: usize) -> bool {
        let is_open =
            |(question, _): &&mut (PredictionView, _)| question.answer.is_none() && option < question.options.len();
        let guess = self.free.guess.as_mut().filter(is_open);
        guess.map(|(question, copy)| question.answer = copy.answer(option)).is_some()
    }

    /// Lets the narration and the other side of a playground work for a moment, and again soon unless it is done. Returns whether it is.
    pub(super) fn narrate(&mut self) -> bool {
        let Some(run) = self.run.as_ref().map(|run| run.borrow()) else {
            return true;
        };
        let slice = Slice::of(NARRATION_SLICE_MS);
        let (now, is_over) = (run.status().now, || slice.is_over());
        let (narration, player) = (self.free.narration.as_mut(), self.modes.player_mut());
        let is_done =
            player.is_none_or(|it| it.work(&**run, &is_over)) && narration.is_none_or(|it| it.work(now, &is_over));
        let again = self.links.page.clone();
        self.free.next_slice = (!is_done).then(|| Timeout::new(0, move || again.send_message(Msg::Narrate)));
        is_done
    }

    /// Whose acts are told. In the story, a card that is about this very moment tells it better.
    fn told_acts(&self) -> Option<Authorship> {
        match self.is_free() {
            true => Some(self.modes.shown().authorship),
            false => self
                .modes
                .shown()
                .interrupted
                .filter(|_| self.card_here().is_none() && self.story_state.contrast.is_none())
                .map(Authorship::since),
        }
    }

    /// Brings up to date what is said of the last act.
    pub(super) fn refresh_free_play(&mut self, run: &dyn Session) {
        let (lang, authorship) = (self.lang(), self.told_acts());
        let explained = self.modes.player_mut().and_then(|player| {
            player.update(run);
            player.explanation(run, lang)
        });
        let (known, narrated) = (self.free.narration.take(), authorship.filter(|_| explained.is_none()));
        self.free.narration = narrated.and_then(|it| Narration::of(run, it.first_step, known));
        self.narrate();
        let both = self.free.narration.as_ref().zip(authorship);
        let report = both.map(|(narration, it)| narration.report(run, it.first_step, it.own_from, lang));
        let (report, spoken) = (report.or(explained), self.spoken_outcomes());
        let player = self.modes.shown().player.as_deref();
        self.free.playground = player.map(|player| player.view(run, lang));
        self.free.due_at = player.and_then(|player| player.next_at(run));
        self.free.promise = report.as_ref().and_then(|_| promise(run, player, lang));
        if let Some(promise) = &mut self.free.promise
            && let Some(exception) = self.data.properties.iter().find_map(|it| run.exception(it.id))
        {
            promise.words.extend([" ", exception.get(lang)]);
        }
        let outcomes = self.spoken_outcomes();
        if self.free.report.as_deref() != report.as_ref() || outcomes != spoken {
            let told = report.as_ref().map(|report| news(report, self.free.report.as_deref(), lang));
            self.news.live = (told.unwrap_or_default() + &outcomes.unwrap_or_default()).into();
            self.free.report = report.map(Rc::new);
            self.drop_spoiled_guess();
        }
        self.refresh_marks(run);
    }

    /// The repairs that the stage offers. A playground offers none against its own start or suggestions.
    fn remedies(&self, run: &dyn Session) -> Vec<Remedy> {
        let mut all = remedies(run, &self.data.staging, self.lang());
        if let Some(player) = &self.modes.shown().player {
            all.retain(|remedy| !self.is_guided() && !player.undoes_start(remedy));
        }
        all
    }

    /// Brings up to date what is marked on the stage and in the strip.
    fn refresh_marks(&mut self, run: &dyn Session) {
        let (lang, is_free) = (self.lang(), self.is_free());
        let (report, strings) = (self.free.report.as_deref(), PlayStrings::of(lang));
        let has_column = self.modes.tab() == if is_free { PLAY_TAB } else { STORY_TAB };
        // A sharer's note takes the place of the sentences.
        let is_read = (has_column && !self.panes.inside || self.panes.presenter) && self.said().is_none();
        let told = report.iter().filter(|_| is_read).flat_map(|report| &report.consequences);
        let awaited = |fault| match fault {
            MessageFault::Delay(_) => strings.delay_next,
            MessageFault::Duplicate => strings.copy_next,
            _ => strings.drop_next,
        };
        let armed = self.free.armed.map(|(it, _)| (it.from, it.to, it.fault));
        let armed = armed.or_else(|| self.free.playground.as_ref()?.awaited);
        let marks = Marks {
            pins: told.map(|told| told.node).collect(),
            remedies: if is_free { self.remedies(run) } else { Vec::new() },
            armed: armed.filter(|_| is_free).map(|(from, to, fault)| (from, to, awaited(fault))),
        };
        super::view_data::keep(&mut self.free.marks, marks);
        let flags = report.iter().flat_map(|report| &report.flags);
        let flags = flags.filter(|flag| is_read || flag.kind != FlagKind::Pin);
        super::view_data::keep(&mut self.free.flags, flags.cloned().collect());
        if let Some(report) = report {
            let nodes = &self.data.staging.scene.nodes;
            let down = nodes.iter().filter(|node| node.vital == Vital::Down).map(|node| node.id);
            let told = report.consequences.iter().filter_map(|told| told.node);
            let crowned = nodes.iter().filter(|node| node.glance.crowned).map(|node| node.id);
            let actors = report
                .touched
                .iter()
                .copied()
                .chain(told)
                .chain(crowned)
                .chain(down)
                .chain(nodes.iter().map(|node| node.id));
            super::view_data::keep(&mut self.data.actors, actors.collect());
        }
    }
}

/// Marks the messages that were delayed, each with the sum of its delays.
pub(super) fn mark_delays(run: &dyn Session, staging: &mut Staging) {
    let (script, messages) = (OnceCell::new(), staging.scene.messages.iter());
    // Only these can have been delayed, so the script is seldom read.
    for message in messages.filter(|message| message.leg.from_ppm > 0 || message.leg.whole() >= DELAY) {
        let script = script.get_or_init(|| run.script().0);
        let delays = script.iter().filter_map(|entry| match entry.input {
            Input::Message(id, MessageFault::Delay(by)) if id == message.id => Some(by),
            _ => None,
        });
        staging.delayed.extend(delays.reduce(|sum, by| sum + by).map(|sum| (message.id, format!("+{}", short(sum)))));
    }
}

/// What a screen reader is told: all of a report, since announcements that follow one another quickly are merged.
fn news(report: &Report, before: Option<&Report>, lang: Lang) -> String {
    let is_new = before.is_none_or(|before| (before.step, &before.title) != (report.step, &report.title));
    let told = report.consequences.iter().map(|told| told.sentence.as_str());
    let title = (!report.title.is_empty() && (is_new || report.consequences.len() < 2))
        .then(|| report.title.clone() + lang.pick(".", "。"));
    let all = title.as_deref().into_iter().chain(told).chain(report.ending.as_deref());
    all.chain(report.conclusion.as_deref()).chain(report.request.as_deref()).collect::<Vec<_>>().join(" ")
}
