//! Playing a run: one frame after the other, and how often the page is drawn meanwhile.

use super::{LessonPage, Mode, Msg, RunCell};
use crate::session::Advance;
use crate::sim::Micros;
use crate::ui::act::Thing;
use crate::ui::chunks;
use crate::ui::deferred::is_beginning;
use crate::ui::panels::story_column::TASKS_TAB;
use crate::ui::play::{Frames, Pace, advance, reduced_motion};
use yew::prelude::*;

/// While a run plays, panels are brought up to date this often, in milliseconds; the stage always.
const PANELS_EVERY_MS: f64 = 100.0;

/// The interval between renders of the stage's structure during playback, in milliseconds: every other frame. The
/// frames in between only update the moving parts, at a fifth of the cost.
const STAGE_EVERY_MS: f64 = 30.0;

/// An autoplaying lesson restarts after this many consecutive panel refreshes with no message in flight.
const SILENT_MAX: u32 = 25;

/// How many times slower time goes while the reader aims at a message.
const AIMING: u32 = 5;

/// Whether the run moves.
#[derive(Copy, Clone, PartialEq, Eq)]
pub enum Motion {
    Stands,
    Plays,
    /// It stands while something is open over the page, and then plays on.
    Waits,
}

/// How the run is played.
pub struct Playback {
    pub motion: Motion,
    pub frames: Frames,
    pub pace: Pace,
    pub speed_milli: u32,
    /// The speed that the lesson begins with.
    pub usual_milli: u32,
    /// The moment up to which the run is being played again: its step and its time.
    pub until: Option<(u32, Micros)>,
    /// True where less motion is wished for.
    pub still: bool,
    /// True when a step was taken that the stage does not show yet.
    pub stale: bool,
    /// How often in a row the panels found nothing on its way.
    pub silent: u32,
    shown_at_ms: f64,
    staged_at_ms: f64,
}

impl Playback {
    pub fn new(ctx: &Context<LessonPage>, speed_milli: u32) -> Self {
        let link = ctx.link().clone();
        Self {
            motion: Motion::Stands,
            frames: Frames::new(move |frame_ms| link.send_message(Msg::Frame(frame_ms))),
            pace: Pace::default(),
            speed_milli,
            usual_milli: speed_milli,
            until: None,
            still: reduced_motion(),
            stale: false,
            silent: 0,
            shown_at_ms: 0.0,
            staged_at_ms: 0.0,
        }
    }

    pub fn stop(&mut self) {
        self.motion = Motion::Stands;
        self.frames.stop();
    }
}

impl LessonPage {
    pub(super) fn is_playing(&self) -> bool {
        self.playback.motion == Motion::Plays
    }

    pub(super) fn play(&mut self) {
        if self.run.is_some() && !self.is_playing() {
            let playback = &mut self.playback;
            playback.motion = Motion::Plays;
            playback.still = reduced_motion();
            playback.pace.stop();
            playback.frames.start();
            self.refresh_stage();
        }
    }

    pub(super) fn pause(&mut self) {
        self.playback.stop();
        self.refresh();
    }

    /// One frame of play; true when something must be rendered.
    pub(super) fn frame(&mut self, ctx: &Context<Self>, frame_ms: f64) -> bool {
        let Some(run) = self
            .run
            .clone()
            .filter(|_| self.is_playing() && !is_beginning())
        else {
            return false;
        };
        let before = run.borrow().status().step;
        let has_ended = match chunks::actions() {
            Some(actions) => (actions.frame)(self, ctx, &run, frame_ms),
            None => self.played(ctx, &run, frame_ms),
        };
        if has_ended {
            return true;
        }
        let (after, playback) = (run.borrow().status(), &mut self.playback);
        if frame_ms - playback.shown_at_ms >= PANELS_EVERY_MS {
            playback.shown_at_ms = frame_ms;
            self.refresh();
            let is_silent = self.shown.staging.scene.messages.is_empty();
            self.playback.silent = if is_silent {
                self.playback.silent + 1
            } else {
                0
            };
            return true;
        }
        playback.stale |= after.step != before;
        if playback.stale && frame_ms - playback.staged_at_ms >= STAGE_EVERY_MS {
            playback.staged_at_ms = frame_ms;
            self.refresh_stage();
            return true;
        }
        if !playback.still {
            self.painter.paint(after.now);
        }
        false
    }

    /// One frame of a run that the story or a replay may steer; true when play ended.
    pub(super) fn steered_frame(
        &mut self,
        ctx: &Context<Self>,
        run: &RunCell,
        frame_ms: f64,
    ) -> bool {
        match (&self.story_state.drive, self.playback.until) {
            (Some(_), _) => self.driven(ctx, run, frame_ms),
            (None, Some(until)) => self.replayed(run, until, frame_ms),
            (None, None) => self.played(ctx, run, frame_ms),
        }
    }

    /// The speed of play. A task may need a message to be caught, so there the pointer on the stage slows it down.
    fn speed_now(&self) -> u32 {
        let is_task = self.panes.tab == TASKS_TAB && self.hover.is_on_stage;
        let is_aiming = matches!(self.hover.pointed, Some(Thing::Message(_)))
            || is_task && !self.shown.staging.scene.messages.is_empty();
        match is_aiming && self.playback.speed_milli <= self.playback.usual_milli {
            true => self.playback.speed_milli.div_ceil(AIMING),
            false => self.playback.speed_milli,
        }
    }

    /// One frame at the reader's own speed; true when play ended.
    fn played(&mut self, ctx: &Context<Self>, run: &RunCell, frame_ms: f64) -> bool {
        let (before, speed_milli) = (run.borrow().status(), self.speed_now());
        let due = before.now + self.playback.pace.due(frame_ms, speed_milli);
        let deadline = self.deadline_at(run.borrow().as_ref());
        let deadline = deadline.filter(|at| *at > before.now);
        let until = deadline.filter(|at| before.next_at.is_none() || *at < due);
        let mut ended = advance(run.borrow_mut().as_mut(), until.unwrap_or(due));
        if deadline.is_some() && self.late_property(run.borrow().as_ref()).is_some() {
            ended = Advance::Violation;
        }
        let is_over =
            run.borrow().status().next_at.or(deadline).is_none() && ended == Advance::Reached;
        let is_spent = is_over || ended == Advance::Limit || self.playback.silent > SILENT_MAX;
        if self.story_state.mode == Mode::Alive && is_spent {
            self.live_again(ctx);
            return true;
        }
        let stops = is_over
            || matches!(
                ended,
                Advance::Question | Advance::Violation | Advance::Limit
            );
        if stops {
            self.pause();
            if let Some(actions) = chunks::actions() {
                (actions.tell_end)(self, ended);
            }
        }
        stops
    }
}
