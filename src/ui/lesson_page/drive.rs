//! The page while the story drives the run: what *Continue* does, and when it stops.

use super::overlay::TOOLS_SLOT;
use super::update::fetch;
use super::{Ask, LessonPage, Mode};
use crate::session::{Drive, Driven};
use crate::sim::Micros;
use crate::ui::browser::chunks::Chunk;
use crate::ui::column::MEASURE_TAB;
use crate::ui::column::story::Way;
use crate::ui::model::act::Act;
use crate::ui::model::modes::{Event, PLAY_TAB, STORY_TAB};
use crate::ui::model::onward::{Question, Situation};
use crate::ui::model::run::RunCell;
use crate::ui::model::standstill::Motion;
use crate::ui::widgets::notices::Tone;
use yew::prelude::Context;

/// The most steps that are looked through for the next event worth seeing.
const LOOK_AHEAD: u32 = 20_000;

/// The question of the moment.
const QUESTION: &str = ".predict";

/// The selector for the button that continues, with or without a story.
const ONWARD: &str = ".story__onward, .transport__play";

/// The summary of a finished story, or the main button where no summary is shown.
const END: &str = ".story__end, .story__onward, .transport__play";

impl LessonPage {
    /// How the run goes on, for the story.
    pub(super) fn way(&self) -> Way {
        let is_idle = self.data.status.as_ref().is_some_and(|status| status.next_at.is_none());
        match &self.story_state.drive {
            _ if self.modes.shown().mode == Mode::Alive => Way::Alive,
            Some(drive) if self.is_playing() => Way::Driven(drive.haste()),
            _ if self.is_playing() => Way::Plays,
            _ if self.is_asked() => Way::Asks(self.story_state.question_seen),
            _ => match &self.story_state.stuck {
                Some(repairs) => Way::Stuck(!repairs.is_empty()),
                None if is_idle && self.situation().is_played_by_hand() && self.modes.shown().turned.is_none() => {
                    Way::Played
                }
                None => Way::Stands,
            },
        }
    }

    pub(super) fn situation(&self) -> Situation {
        let (shown, story) = (self.modes.shown(), &self.story_state);
        let is_pressed = shown.player.as_ref().is_some_and(|player| player.is_under_way());
        Situation {
            slide: self.panes.slide,
            is_animated: self.is_playing() && (story.drive.is_some() || self.playback.until.is_some() || is_pressed),
            has_note: self.said().is_some(),
            mode: shown.mode,
            question: match &self.data.prediction {
                None => Question::None,
                Some(question) if question.answer.is_some() => Question::Answered,
                Some(_) if story.question_seen => Question::Open,
                Some(_) => Question::Unseen,
            },
            is_story_tab: self.modes.tab() == STORY_TAB,
            is_presenting: self.panes.presenter,
            is_playing: self.is_playing(),
            is_played: shown.is_played,
            is_driven: story.drive.is_some(),
            is_replay: story.contrast.is_some(),
            is_playground: shown.player.is_some() && self.free.playground.is_some(),
            is_at_summary: shown.turned == Some(self.data.story.len()),
            has_more: !self.is_over() || self.data.violation.is_none() && shown.turned.is_none(),
        }
    }

    /// Whether a question waits for its answer.
    fn is_asked(&self) -> bool {
        let question = self.data.prediction.as_ref();
        question.is_some_and(|question| question.answer.is_none())
    }

    /// The place of the card that the run stands at, to the step and the microsecond.
    pub(super) fn card_here(&self) -> Option<usize> {
        let status = self.data.status.as_ref().filter(|_| !self.is_playing())?;
        let is_told = self.modes.shown().mode != Mode::Alive && self.story_state.contrast.is_none();
        let is_told = is_told
            && !(self.is_free() && self.is_own())
            && self.modes.shown().player.is_none()
            && self.watched().is_none()
            && self.said().is_none();
        // A run opens after all that happens at time zero, which may be a few steps past its first card.
        let is_at_start = status.now == Micros::ZERO && self.modes.shown().interrupted.is_none();
        let is_here = |(step, at): (u32, Micros)| at == status.now && (step == status.step || is_at_start);
        let is_here = |card: &crate::session::StoryView| is_told && card.reached.is_some_and(is_here);
        self.data.story.iter().rposition(is_here)
    }

    /// The place of the card that the story is on its way to, unless a question holds it back.
    pub(super) fn card_coming(&self) -> Option<usize> {
        let drive = self.story_state.drive.as_ref();
        drive.filter(|drive| !drive.asks() && self.data.prediction.is_none())?.step()
    }

    /// The place of the card whose numbers are on the stage. They are there only while the card can be read.
    pub(super) fn card_on_stage(&self) -> Option<usize> {
        let is_covered = self.modes.tab() != STORY_TAB || self.panes.inside || self.data.violation.is_some();
        let card = match self.story_state.drive {
            Some(_) => self.card_coming(),
            None => self.card_here(),
        };
        card.filter(|card| !is_covered && self.modes.shown().turned.is_none_or(|turned| turned == *card))
    }

    /// Puts the question that waits in the card's place.
    pub(super) fn show_question(&mut self) {
        (self.story_state.question_seen, self.panes.inside) = (true, false);
        self.attention.come = Some(QUESTION);
    }

    pub(super) fn ask(&mut self, ctx: &Context<Self>, ask: Ask) {
        if matches!(ask, Ask::Turn(_) | Ask::Again) {
            self.forget_news();
            fetch(ctx, Chunk::Links);
        }
        match ask {
            Ask::Tab(MEASURE_TAB) => {
                self.panes.measured += 1;
                self.panes.inside = true;
                self.attention.come = Some("#tab-measure");
            }
            Ask::Tab(tab) => self.show_tab(tab),
            Ask::Turn(card) => {
                self.show_tab(STORY_TAB);
                self.end_opening(&Act::Continue);
                match self.data.story.get(card).and_then(|step| step.reached) {
                    Some((step, _)) => self.go_to_card(step),
                    None => self.act(ctx, Act::Pause),
                }
                self.modes.turn_to(Some(card));
            }
            Ask::Again => {
                self.go_to_card(self.step_before().unwrap_or(0));
                self.drive_on();
            }
            Ask::Without => _ = self.replay_without(),
        }
        if matches!(ask, Ask::Tab(tab) if tab != PLAY_TAB) {
            self.want_words(ctx);
        }
        self.refresh();
    }

    /// Advances the story to its next step.
    pub(super) fn continue_story(&mut self, ctx: &Context<Self>) {
        self.carry_out(ctx, self.situation().in_story());
    }

    pub(super) fn drive_on(&mut self) {
        self.panes.tray = false;
        self.end_contrast();
        let Some(run) = self.run.clone() else { return };
        if self.data.prediction.is_some() {
            // The question has the focus and is about to disappear.
            self.attention.come = Some(ONWARD);
        }

        self.modes.step(Event::Continue);
        run.borrow_mut().pass_question();
        let run = run.borrow();
        // Only the drive itself knows what it has already done.
        let goes_on = |drive: &Drive| !drive.is_to_event() && !drive.is_there(&**run);
        let under_way = self.story_state.drive.take().filter(goes_on);
        self.story_state.drive = under_way.or_else(|| Drive::begin(&**run));
        drop(run);
        self.story_state.stuck = None;
        self.modes.turn_to(self.story_state.drive.is_none().then_some(self.data.story.len()));
        // A reader who continues here no longer needs the previous run.
        self.news.notices.retain(|notice| notice.offer.is_none());
        self.refresh();
        if self.story_state.drive.is_some() {
            self.play();
        } else {
            self.attention.come = Some(END);
        }
    }

    /// Marks the story as stuck. Its repairs are known once the tools have loaded.
    pub(super) fn find_repairs(&mut self) {
        let both = TOOLS_SLOT.get().zip(self.run.as_ref());
        let repairs = both.map(|(tools, run)| (tools.repairs)(&**run.borrow()));
        self.story_state.stuck = Some(repairs.unwrap_or_default());
    }

    /// Repairs the faults that block the story, then continues it.
    pub(super) fn repair(&mut self, ctx: &Context<Self>) {
        let repairs = self.story_state.stuck.take().unwrap_or_default();
        self.inject(&repairs);
        self.continue_story(ctx);
    }

    /// Plays to the next interesting event. If called again on the way, jumps straight to it.
    pub(super) fn next_event(&mut self) {
        let Some(run) = self.run.clone() else { return };
        let is_on_the_way = self.is_playing() && self.story_state.drive.as_ref().is_some_and(Drive::is_to_event);
        self.leave_drive();
        run.borrow_mut().pass_question();
        if is_on_the_way {
            run.borrow_mut().next_interesting(LOOK_AHEAD);
            self.pause();
            return;
        }
        self.story_state.drive = Drive::to_event(&**run.borrow());
        if self.story_state.drive.is_some() {
            self.playback.pace.stop();
            self.play();
        } else {
            self.pause();
            self.tell_standing();
        }
    }

    /// Tells the reader why the run is not advancing.
    pub(super) fn tell_standing(&mut self) {
        let strings = self.prefs.strings();
        let words = match &self.data.status {
            Some(status) if status.at_limit => strings.at_limit,
            Some(status) if status.next_at.is_none() => strings.nothing_left,
            _ => strings.actions().nothing_interesting,
        };
        self.notify(Tone::Info, words.to_owned());
    }

    /// Goes on after a question: with the story, if that is where the reader is.
    pub(super) fn pass_question(&mut self, ctx: &Context<Self>) {
        if let Some(run) = &self.run {
            run.borrow_mut().pass_question();
        }
        // The focused element disappears with the question.
        self.attention.come = Some(ONWARD);
        if !self.situation().is_played_by_hand() {
            self.continue_story(ctx);
        } else {
            self.refresh();
            self.play();
        }
    }

    /// Moves the focus on, since the focused element disappears with the violation card.
    pub(super) fn leave_violation(&mut self) {
        if self.data.violation.is_some() {
            self.attention.come = Some(ONWARD);
        }
    }

    /// Goes back to the card before the one that is shown.
    pub(super) fn story_back(&mut self) {
        match self.step_before() {
            Some(step) => self.go_to_card(step),
            None => _ = self.before_story(),
        }
    }

    /// The step of the run at the card before the one that is shown.
    fn step_before(&self) -> Option<u32> {
        let mut reached = self.data.story.iter().filter_map(|step| step.reached).rev();
        let is_beyond = self.modes.shown().turned == Some(self.data.story.len());
        let has_left = is_beyond || self.story_state.drive.is_some() || self.story_state.question_seen;
        Some(reached.nth(usize::from(!has_left))?.0)
    }

    fn go_to_card(&mut self, step: u32) {
        self.modes.resume_story();
        self.end_opening(&Act::Seek(step));
        self.move_to(Act::Seek(step));
        self.story_state.question_seen = false;
    }

    /// Whether the story has come to its end.
    pub(super) fn is_over(&self) -> bool {
        let last = self.data.story.last();
        last.is_none_or(|step| step.reached.is_some())
    }

    /// The story drives no more.
    pub(super) fn leave_drive(&mut self) {
        (self.story_state.drive, self.story_state.stuck) = (None, None);
    }

    /// Handles an intervention in the world: the story's lookahead may no longer hold, and a question may come up.
    pub(super) fn world_changed(&mut self) {
        self.story_state.stuck = None;
        if let Some(drive) = &mut self.story_state.drive {
            drive.look_again();
        }
        let waits = !self.is_free() && self.run.as_ref().is_some_and(|run| run.borrow().question_waits());
        // A menu that was opened while the run played would let it go on once it is closed.
        if waits && self.playback.motion != Motion::Stands {
            self.pause();
            self.tell_question();
        }
        self.modes.turn_to(None);
        let broken = self.run.as_ref().is_some_and(|run| run.borrow().just_broken().is_some());
        if broken && self.stops_at_violations() {
            self.pause();
            self.announce_violation();
        }
    }

    /// Announces the property that has just been violated. The stage shows it too.
    pub(super) fn announce_violation(&mut self) {
        if let Some(violation) = &self.data.violation {
            self.news.live = violation.sentence.clone();
            self.attention.come = Some(".climax");
            self.panes.banner = false;
        }
    }

    /// A second of real time back, as time goes by on this page.
    pub(super) fn second_back(&mut self, ctx: &Context<Self>) {
        let Some(status) = self.data.status.clone() else {
            return;
        };
        let second = Micros(u64::from(self.playback.speed_milli) * 1_000);
        let at = Micros(status.now.0.saturating_sub(second.0));
        self.act(ctx, Act::SeekTime(at));
    }

    /// One frame of the drive; true when it ended.
    pub(super) fn driven(&mut self, ctx: &Context<Self>, run: &RunCell, frame_ms: f64) -> bool {
        let real_us = self.playback.pace.real_us(frame_ms);
        let Some(drive) = &mut self.story_state.drive else {
            return true;
        };
        let driven = drive.frame(&mut **run.borrow_mut(), real_us);
        if driven == Driven::Going {
            return false;
        }
        if drive.is_there(&**run.borrow()) {
            self.story_state.drive = None;
        }
        self.pause();
        match driven {
            Driven::Going | Driven::Arrived => {}
            Driven::Question if self.is_free() => {}
            Driven::Question => self.tell_question(),
            Driven::Violation => self.announce_violation(),
            Driven::Stuck => {
                self.leave_drive();
                self.find_repairs();
                fetch(ctx, Chunk::Tools);
            }
            Driven::Limit => {
                self.leave_drive();
                self.notify(Tone::Info, self.prefs.strings().at_limit.to_owned());
            }
        }
        true
    }
}
