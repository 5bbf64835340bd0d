//! Carries out what [`Modes`](crate::ui::model::modes::Modes) decides. Part of the chunk `actions`.

use super::{LessonPage, Links, Mode};
use crate::ui::model::act::Act;
use crate::ui::model::modes::{Event, PLAY_TAB, READING_TAB, TASKS_TAB};
use crate::ui::model::standstill::Motion;
use crate::ui::widgets::notices::Tone;
use std::rc::Rc;
use yew::prelude::*;

impl LessonPage {
    /// Passes an event on, and shows the run that comes of it.
    pub(super) fn change(&mut self, event: Event) {
        self.end_contrast();
        let (was, restarts) = (self.modes.shown().mode, matches!(event, Event::Restart(..)));
        // A reader who has pressed Run and then Stop wants it to stand.
        let goes_on = !self.modes.shown().is_played || self.playback.motion != Motion::Stands;
        let effects = self.modes.step(event);
        let [before, after] = [&self.run, &self.modes.shown().run].map(|run| run.as_ref().map(Rc::as_ptr));
        if before != after {
            self.take_up();
        } else if was == Mode::Alive {
            self.keep_moments();
        }
        if before != after || was != self.modes.shown().mode {
            // A question that was on the screen is only offered from here on.
            self.story_state.question_seen = false;
            self.leave_drive();
            self.set_stops();
        }
        let moves = effects.is_new && !self.playback.still;
        match self.modes.tab() {
            _ if self.modes.shown().player.is_some() && before != after => self.enter_playground(),
            PLAY_TAB if moves => self.play(),
            // Some tasks begin with an act at the very start.
            TASKS_TAB if moves && restarts => self.playback.motion = Motion::Rests,
            _ if effects.is_copy && goes_on => self.playback.motion = Motion::Waits,
            _ => {}
        }
        let strings = self.prefs.strings().actions();
        if effects.offers_return {
            self.left_task = self.task.clone();
            let back = self.links.act.reform(|_: MouseEvent| Act::Return);
            self.offer(strings.run_left, (strings.run_return, back));
        }
        if effects.is_refused {
            self.notify(Tone::Bad, strings.link_refused.to_owned());
        }
    }

    /// Shows a tab, with the run that belongs to it.
    pub(super) fn show_tab(&mut self, tab: &'static str) {
        self.panes.inside = false;
        self.panes.tray &= tab == self.modes.tab();
        if tab == READING_TAB {
            self.before_reading();
        }
        self.change(Event::Tab(tab));
        self.listen();
    }

    /// That tab takes the stage's place, so nothing plays or is presented meanwhile.
    fn before_reading(&mut self) {
        // A run that plays by itself is not kept, so a reload would not come back here.
        if self.modes.shown().mode == Mode::Alive {
            self.restart_same(None);
        }
        if self.panes.presenter {
            self.present(false);
        }
        self.pause();
    }

    /// Tells the run where to stop. A playground plays through to its outcomes.
    pub(super) fn set_stops(&self) {
        if let Some(mut run) = self.run.as_ref().map(|run| run.borrow_mut()) {
            run.set_questions(self.story_state.questions && self.modes.shown().player.is_none());
            run.set_violation_stops(self.stops_at_violations());
        }
    }

    pub(super) fn stops_at_violations(&self) -> bool {
        self.story_state.stops && self.modes.shown().player.is_none()
    }

    /// Puts the run that is to be shown on the stage, where it stands still.
    pub(super) fn stage_run(&mut self) {
        self.run = self.modes.shown().run.clone();
        self.source.begun += 1;
        self.links = Links::new(&self.links.page, self.run.clone(), self.lang());
        self.why(None);
        self.playback.stop();
    }

    pub(super) fn take_up(&mut self) {
        self.stage_run();
        (self.source.deadline, self.source.said, self.playback.until) = (None, None, None);
        self.keep_moments();
        (self.panes.banner, self.panes.open) = (false, None);
        self.free.reset();
    }
}
