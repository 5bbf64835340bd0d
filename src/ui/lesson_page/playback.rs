//! Playing a run: one frame after the other, and how often the page is drawn meanwhile.

use super::actions_chunk::ACTIONS_SLOT;
use super::{LessonPage, Mode, Msg};
use crate::session::Advance;
use crate::sim::Micros;
use crate::ui::model::run::RunCell;
use crate::ui::model::standstill::Motion;

use crate::ui::browser::deferred::is_beginning;

use crate::ui::browser::animation::{FRAME_MS_MAX, Frames, Pace, advance, reduced_motion};
use yew::prelude::*;

/// While a run plays, panels are brought up to date this often, in milliseconds; the stage always.
const PANELS_EVERY_MS: f64 = 100.0;

/// The interval between renders of the stage's structure during playback, in milliseconds: every other frame. The
/// frames in between only update the moving parts, at a fifth of the cost.
const STAGE_EVERY_MS: f64 = 30.0;

/// An autoplaying lesson restarts after this many consecutive panel refreshes with no message in flight.
const SILENT_MAX: u32 = 25;

/// Two minutes' worth of frames, which is more than any card or press takes.
const ANIMATION_FRAMES_MAX: u32 = 2_400;

/// How the run is played.
pub struct Playback {
    pub motion: Motion,
    pub frames: Frames,
    pub pace: Pace,
    /// Whether it plays at reading speed, and not at the steady `speed_milli`.
    pub is_reading: bool,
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
            is_reading: true,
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

    /// Plays at this steady speed, or else at reading speed.
    pub fn choose(&mut self, speed_milli: Option<u32>) {
        (self.is_reading, self.speed_milli) = (speed_milli.is_none(), speed_milli.unwrap_or(self.usual_milli));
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
        self.free.skip = None;
        self.playback.stop();
        self.refresh();
    }

    /// Stands still for now, if the run plays.
    pub(super) fn wait(&mut self) {
        if self.is_playing() {
            self.pause();
            self.playback.motion = Motion::Waits;
        }
    }

    /// One frame of play; true when something must be rendered.
    pub(super) fn frame(&mut self, ctx: &Context<Self>, frame_ms: f64) -> bool {
        let Some(run) = self.run.clone().filter(|_| self.is_playing() && !is_beginning()) else {
            return false;
        };
        let before = run.borrow().status().step;
        let has_ended = match ACTIONS_SLOT.get() {
            Some(actions) => (actions.frame)(self, ctx, &run, frame_ms),
            None => {
                let ended = self.steady_frame(&run, frame_ms, Micros::MAX);
                self.end_frame(ctx, &run, ended, None)
            }
        };
        if has_ended {
            return true;
        }
        let (after, playback) = (run.borrow().status(), &mut self.playback);
        if frame_ms - playback.shown_at_ms >= PANELS_EVERY_MS {
            playback.shown_at_ms = frame_ms;
            self.refresh();
            let is_silent = self.data.staging.scene.messages.is_empty();
            self.playback.silent = if is_silent { self.playback.silent + 1 } else { 0 };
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
    pub(super) fn steered_frame(&mut self, ctx: &Context<Self>, run: &RunCell, frame_ms: f64) -> bool {
        match (&self.story_state.drive, self.playback.until) {
            (Some(_), _) => self.driven(ctx, run, frame_ms),
            (None, Some(until)) => self.replayed(run, until, frame_ms),
            (None, None) => self.played(ctx, run, frame_ms),
        }
    }

    /// Computes the remaining frames without drawing them, so the run ends where watching would have taken it.
    pub(super) fn finish_animation(&mut self, ctx: &Context<Self>) {
        let Some(run) = self.run.clone() else { return };
        self.playback.pace.stop();
        for frame in 0..ANIMATION_FRAMES_MAX {
            if !self.situation().is_animated {
                break;
            }
            self.steered_frame(ctx, &run, f64::from(frame) * FRAME_MS_MAX);
        }
        self.playback.pace.stop();
        self.refresh();
    }

    /// One frame at a steady speed, up to a time at most.
    fn steady_frame(&mut self, run: &RunCell, frame_ms: f64, until: Micros) -> Advance {
        let before = run.borrow().status();
        let due = before.now + self.playback.pace.due(frame_ms, self.playback.speed_milli);
        // Where nothing is left to happen, a deadline comes at once.
        let is_idle = before.next_at.is_none() && until < Micros::MAX;
        advance(run.borrow_mut().as_mut(), if is_idle { until } else { due.min(until) })
    }

    /// One frame at the reader's own speed; true when play ended.
    fn played(&mut self, ctx: &Context<Self>, run: &RunCell, frame_ms: f64) -> bool {
        if let Some(has_ended) = self.skipping_frame(run) {
            return has_ended;
        }
        let now = run.borrow().status().now;
        let deadline = self.deadline_at(run.borrow().as_ref()).filter(|at| *at > now);
        let until = deadline.or(self.playground_due_at(run)).unwrap_or(Micros::MAX);
        let ended = self.paced_frame(ctx, run, frame_ms, until);
        let mut ended = ended.unwrap_or_else(|| self.steady_frame(run, frame_ms, until));
        if deadline.is_some() && self.late_property(run.borrow().as_ref()).is_some() {
            ended = Advance::Violation;
        }
        if ended == Advance::Question && self.is_free() {
            self.offer_question(&mut **run.borrow_mut());
            ended = Advance::Budget;
        }
        if ended == Advance::Reached && self.tick_playground() {
            return true;
        }
        self.end_frame(ctx, run, ended, deadline.or(self.playground_due_at(run)))
    }

    /// Stops play where a frame `ended` it, and says whether it did.
    fn end_frame(&mut self, ctx: &Context<Self>, run: &RunCell, ended: Advance, deadline: Option<Micros>) -> bool {
        let is_over = run.borrow().status().next_at.or(deadline).is_none() && ended == Advance::Reached;
        let is_spent = is_over || ended == Advance::Limit || self.playback.silent > SILENT_MAX;
        if self.modes.shown().mode == Mode::Alive && is_spent {
            self.live_again(ctx);
            return true;
        }
        let stops = is_over || matches!(ended, Advance::Question | Advance::Violation | Advance::Limit);
        if stops {
            self.pause();
            if let Some(actions) = ACTIONS_SLOT.get() {
                (actions.tell_end)(self, ended);
            }
        }
        stops
    }
}
