//! How the page handles actions from its components.

use super::inside::INSIDE_SLOT;
use super::opening::any_seed;
use super::{COACHED, LessonPage, Msg, Open};
use crate::i18n::fill;
use crate::session::Params;
use crate::sim::{Input, RecordId};
use crate::strings::values::input_error;
use crate::ui::browser::animation::{SPEED_MILLI_MAX, SPEED_MILLI_MIN};
use crate::ui::browser::chunks::Chunk;
use crate::ui::browser::storage;
use crate::ui::model::act::{Act, Thing};
use crate::ui::model::modes::{Event, PLAY_TAB, READING_TAB, STORY_TAB, TASKS_TAB};
use crate::ui::model::onward::Next;
use crate::ui::model::standstill::Motion;
use crate::ui::widgets::notices::Tone;

use wasm_bindgen_futures::spawn_local;
use yew::prelude::*;

/// An index that matches no option of any question, used when the reader just wants to see the answer.
pub(super) const NO_OPTION: usize = usize::MAX;

impl LessonPage {
    /// Handles the messages that wait for the chunk `actions`.
    pub(super) fn answer(&mut self, ctx: &Context<Self>, msg: Msg) {
        match msg {
            Msg::Act(act) => self.act(ctx, act),
            Msg::Play(act) => self.play_act(ctx, act),
            Msg::Open(open) => self.open(open),
            Msg::Ask(ask) => self.ask(ctx, ask),
            Msg::Request(input) => self.request_and_play(ctx, input),
            Msg::Side(side) => self.choose_partition(|draft, _| draft.side = side),
            Msg::NoMoreWords => {
                self.reading.more_words = false;
                self.notify(Tone::Bad, self.prefs.strings().actions().more_words_missing.to_owned());
            }
            _ => {}
        }
    }

    pub(super) fn act(&mut self, ctx: &Context<Self>, act: Act) {
        if !matches!(act, Act::Notice(_) | Act::Warn(_) | Act::CloseMenus | Act::MoreWords) {
            self.forget_news();
            // The bar's menus act on a run that the tab Reading hides.
            if self.modes.tab() == READING_TAB && !matches!(act, Act::Share | Act::Questions(_) | Act::Stops(_)) {
                self.show_tab(if self.is_free() { PLAY_TAB } else { STORY_TAB });
            }
        }
        // These need the stage that a slide covers.
        if matches!(act, Act::Step | Act::StepBack | Act::Inside | Act::Story) {
            self.panes.slide = None;
        }
        // The run is worth keeping from here on.
        fetch(ctx, Chunk::Links);
        if self.end_opening(&act) {
            return;
        }
        let Some(next) = self.situation().decide(&act) else {
            return self.perform(ctx, act);
        };
        if matches!(act, Act::GoOn | Act::Onward) && !self.is_playing() {
            self.leave_violation();
        }
        self.carry_out(ctx, next);
    }

    pub(super) fn carry_out(&mut self, ctx: &Context<Self>, next: Next) {
        match next {
            Next::FinishAnimation => self.finish_animation(ctx),
            Next::LeaveSlide => self.panes.slide = None,
            Next::StoryBefore => _ = self.previous_story(),
            Next::Stay => {}
            Next::ReplayShared => self.replay(ctx),
            Next::EndReplay => _ = self.end_contrast(),
            Next::PlaygroundOnward => _ = self.playground_onward(ctx),
            Next::PlaygroundBack => _ = self.playground_back(),
            Next::AfterSummary => self.after_summary(),
            Next::BackToStory => self.back_to_story(),
            Next::CardBefore => self.story_back(),
            Next::ShowQuestion => self.show_question(),
            Next::RevealAnswer => self.move_to(Act::Answer(NO_OPTION)),
            Next::PassQuestion => self.pass_question(ctx),
            Next::Drive => self.drive_on(),
            Next::Play => self.play(),
            Next::PlayByHand => {
                self.modes.play_by_hand();
                self.play();
            }
            Next::Pause => self.pause(),
        }
    }

    fn perform(&mut self, ctx: &Context<Self>, act: Act) {
        match act {
            Act::Step if self.step_playground().is_some() => {}
            // Only a run that plays does what the presses have planned.
            Act::NextInteresting if self.free.due_at.is_some() => self.play(),
            Act::Answer(option) if self.data.prediction.is_none() && self.answer_guess(option) => {
                self.attention.focus = Some(".predict__go")
            }
            Act::PassQuestion if self.data.prediction.is_none() && self.free.guess.take().is_some() => {
                self.attention.focus = Some("#panel-play")
            }
            Act::Answer(option) if !self.can_answer(option) => {}
            // A frame has room for the stage alone.
            Act::Presenter | Act::Inside if ctx.props().route.embed => {}
            Act::NextInteresting => self.next_event(),

            Act::SecondBack => self.second_back(ctx),

            Act::Repair => self.repair(ctx),
            Act::PassQuestion => self.pass_question(ctx),
            Act::Pause => self.pause(),
            Act::Speed(milli) => self.playback.choose(Some(milli.clamp(SPEED_MILLI_MIN, SPEED_MILLI_MAX))),
            Act::Inject(inputs) => self.inject_own(ctx, &inputs),
            other => self.perform_on_page(ctx, other),
        }
    }

    /// The acts that open something, or begin another run.
    fn perform_on_page(&mut self, ctx: &Context<Self>, act: Act) {
        match act {
            Act::Why(id) => self.ask_why(id),
            Act::WhyNot => self.why(None),
            Act::Menu(Thing::Node(id)) if self.is_choosing_partition() => {
                self.choose_partition(|draft, nodes| draft.toggle(id, nodes))
            }
            Act::Menu(thing) => match self.option_of(thing) {
                Some(option) => self.move_to(Act::Answer(option)),
                None => self.use_tool(ctx, thing),
            },
            Act::CloseMenus => self.close(),
            Act::Restart { params, seed } => self.restart(params, seed),
            Act::Rerun => self.restart_same(None),
            Act::NewSeed => self.restart_same(Some(any_seed())),
            Act::Return => {
                self.news.notices.retain(|notice| notice.offer.is_none());
                let task = self.left_task.take();
                self.change(Event::Return);
                self.set_task(task);
                self.refresh();
            }
            Act::Replay => self.replay(ctx),
            Act::Share => self.share(false),
            Act::Code => self.share(true),
            Act::HandIn(task) => self.open(Open::HandIn(task)),
            Act::Quiz => {
                self.want_words(ctx);
                self.open(Open::Quiz);
            }
            Act::Presenter => self.present(!self.panes.presenter),
            Act::Story => self.panes.story = !self.panes.story,
            Act::Inside => self.look_inside(!self.panes.inside),
            Act::MoreWords => self.want_words(ctx),
            Act::Notice(text) => self.notify(Tone::Good, text),
            // Only the inspector asks for this.
            Act::Adopt(address) => INSIDE_SLOT.get().map_or((), |it| (it.adopt)(self, &address)),
            Act::Warn(text) => self.notify(Tone::Bad, text.to_owned()),
            moved => self.move_to(moved),
        }
    }

    /// Does what the reader asks of the world, in a run that is theirs from now on unless they follow the story.
    fn inject_own(&mut self, ctx: &Context<Self>, inputs: &[Input]) {
        self.end_contrast();
        let (was_free, motion) = (self.is_free(), self.playback.motion);
        let is_held = self.panes.tray && self.data.status.as_ref().is_some_and(|it| motion.is_held_after_act(it));
        // Whoever acts on this run has stayed with it.
        self.news.notices.retain(|notice| notice.offer.is_none());
        let has_card = ctx.props().host.is_none() && !ctx.props().route.embed;
        self.change(Event::Act { has_card });
        // The story's next acts would be told as the reader's, so they wait for Continue.
        self.leave_drive();
        self.end_coaching();
        let Some(run) = self.run.clone() else { return };
        let first = Self::before_inputs(&**run.borrow(), inputs);
        (self.free.guess, self.free.skip_to, self.free.skip, self.free.has_hint) = (None, None, None, false);
        self.free.skipped.clear();
        self.free.clock.caught();
        self.free.has_caught = matches!(inputs, [Input::Message(..), ..]);
        // What had the focus may be gone with the fault that it stood for, or with the story's buttons.
        if crate::ui::browser::focus::is_on_page(
            ".message :focus-visible, .remedy:focus-visible, [data-role=repair]:focus-visible",
        ) || was_free != self.is_free()
            && crate::ui::browser::focus::is_on_page(".aside :focus, .lesson__controls :focus")
        {
            self.attention.focus = Some("[data-role=act], .story__onward");
        }
        if is_held {
            self.hold();
        }
        self.inject(&first.into_iter().chain(inputs.iter().cloned()).collect::<Vec<_>>());
        if !self.panes.tray && self.modes.tab() == TASKS_TAB && matches!(inputs, [Input::Request(..)]) {
            self.play_on();
        }
    }

    pub(super) fn end_coaching(&mut self) {
        if core::mem::take(&mut self.panes.coach) {
            // Where nothing is kept, the hint comes again on the next visit.
            let _ = storage::set(COACHED, "1");
        }
    }

    /// Makes a request, and lets the reader see what comes of it.
    pub(super) fn request_and_play(&mut self, ctx: &Context<Self>, request: Input) {
        self.act(ctx, Act::Inject(vec![request]));
        self.play_on();
    }

    fn play_on(&mut self) {
        if !self.is_playing() && self.data.violation.is_none() && self.data.prediction.is_none() {
            self.play();
        }
    }

    /// The option of the open question that is this node: "Which server?" is answered by pressing the server.
    fn option_of(&self, thing: Thing) -> Option<usize> {
        let Thing::Node(id) = thing else { return None };
        let question = self.data.prediction.as_ref();
        let question = question.filter(|question| self.story_state.question_seen && question.answer.is_none())?;
        let (_, name) = self.data.named.get(id.index())?;
        question.options.iter().position(|option| option.get(self.lang()) == name)
    }

    /// Works out again what had to do without a chunk: the words for events, and the repairs of a stuck story.
    pub(super) fn catch_up(&mut self) {
        if let Some(asked) = self.panes.why.last().filter(|row| row.words.is_empty()) {
            self.why(Some(asked.id));
        }
        if self.story_state.stuck.as_ref().is_some_and(Vec::is_empty) {
            self.find_repairs();
        }
        self.refresh();
    }

    /// Shows the causes of an event.
    fn ask_why(&mut self, id: RecordId) {
        self.why(Some(id));
        self.panes.inside = true;
        self.attention.come = Some(".why");
        self.refresh_stage();
    }

    /// Fetches the words outside of the story.
    pub(super) fn want_words(&mut self, ctx: &Context<Self>) {
        self.reading.more_words = true;
        self.fetch_more_words(ctx);
    }

    /// Whether the question of this moment waits for an answer and has that option.
    fn can_answer(&self, option: usize) -> bool {
        let question = self.data.prediction.as_ref();
        question.is_some_and(|question| {
            question.answer.is_none() && (option == NO_OPTION || option < question.options.len())
        })
    }

    /// Handles actions that change the run's position or its saved state. Those that move it pause it first.
    pub(super) fn move_to(&mut self, act: Act) {
        let Some(run) = self.run.clone() else { return };
        if !matches!(act, Act::Questions(_) | Act::Stops(_) | Act::NameBranch(..)) {
            self.playback.stop();
            self.modes.turn_to(None);
        }
        if !matches!(act, Act::Questions(_) | Act::Stops(_) | Act::NameBranch(..) | Act::Answer(_)) {
            self.leave_drive();
            (self.playback.until, self.free.skip_to, self.free.skip) = (None, None, None);
        }
        let mut stands = false;
        {
            let mut run = run.borrow_mut();
            match act {
                Act::Step => stands = !run.step(),
                Act::StepBack => {
                    run.step_back();
                }
                Act::Seek(step) => run.seek(step),
                Act::SeekTime(at) => run.seek_time(at),
                Act::Answer(option) => {
                    run.answer(option);
                    self.story_state.question_seen = true;
                    self.attention.come = Some(".predict [role=status]");
                    self.attention.focus = Some(".predict__go");
                }
                Act::Questions(on) => {
                    run.set_questions(on && self.modes.shown().player.is_none());
                    self.story_state.questions = on;
                }
                Act::Stops(on) => {
                    self.story_state.stops = on;
                    run.set_violation_stops(self.stops_at_violations());
                }
                Act::Branch(id) => {
                    run.switch_branch(id);
                }
                Act::NameBranch(id, name) => run.name_branch(id, &name),
                _ => {}
            }
        }
        self.refresh();
        if stands {
            self.tell_standing();
        }
    }

    /// Injects inputs into the world. Reports a rejection only if every input was rejected.
    pub(super) fn inject(&mut self, inputs: &[Input]) {
        self.forget_news();
        self.playback.until = None;
        let Some(run) = self.run.clone() else { return };
        let branches = run.borrow().branches().len();
        let refused = self.modes.inject(inputs);
        let branched = run.borrow().branches().len() > branches;
        if refused.len() < inputs.len() {
            // The sharer's note described only the sharer's actions.
            self.source.said = None;
            if matches!((self.playback.motion, self.panes.tray), (Motion::Rests, _) | (Motion::Held, false)) {
                self.playback.motion = Motion::Waits;
            }
            self.source.deadline.take_if(|_| !branched);
        }
        self.world_changed();
        let strings = self.prefs.strings();
        if refused.len() == inputs.len()
            && let Some(error) = refused.first()
        {
            self.notify(Tone::Info, input_error(strings, *error).to_owned());
        }
        self.close();
        self.refresh();
        if branched {
            self.tell_branch();
        }
    }

    /// Tells the reader which branch the run is now on.
    pub(super) fn tell_branch(&mut self) {
        let current = self.data.branches.iter().find(|branch| branch.current);
        let name = crate::ui::stage::timeline::branches::branch_name(self.prefs.strings(), current);
        self.notify(Tone::Info, fill(crate::ui::stage::menus::words::BRANCHED.get(self.lang()), &[&name]));
    }

    pub(super) fn restart_same(&mut self, seed: Option<u64>) {
        self.end_contrast();
        let Some(run) = self.run.clone() else { return };
        let (params, old) = (run.borrow().params().clone(), run.borrow().seed());
        self.restart(params, seed.unwrap_or(old));
    }

    fn restart(&mut self, params: Params, seed: u64) {
        self.change(Event::Restart(params, seed));
        self.refresh();
    }
}

/// Fetches a chunk that is missing, and then has the page catch up.
pub(super) fn fetch(ctx: &Context<LessonPage>, chunk: Chunk) {
    if chunk.is_here() {
        return;
    }
    let page = ctx.link().clone();
    spawn_local(async move {
        if chunk.fetch().await.is_ok() {
            page.send_message(Msg::Here);
        }
    });
}
