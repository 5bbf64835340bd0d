//! Animation frames: how far each one moves the run, when the run pauses by itself, and how often the page is redrawn.
//!
//! A frame's work depends on the clock's [`Target`]. A *drive* plays to the story's next card or the next interesting
//! event, a *replay* to a known step, and a *skip* fast-forwards. Without a target the run plays at a steady speed, or
//! at *reading speed*, which slows down for each message. An *armed* fault waits for the next message on a link.
//!
//! Some steps are passed as function pointers, so that autoplay does not pull the full versions into the first
//! download.

use super::clock::{Resume, Target};
use super::outbox::{Effect, Focus, NoticeKind};
use super::{RunPlayer, armed, cards, playground, skip, story, switching};
use crate::session::{Advance, Driven};
use crate::sim::Micros;
use crate::ui::model::modes::{PLAY_TAB, TASKS_TAB};
use crate::ui::model::pace::FRAME_MS_MAX;
use kit::session::Viewing;

/// How often the whole page is rendered while the run plays.
const PAGE_EVERY_MS: f64 = 100.0;
/// How often the stage may be rendered. Frames in between only move its parts, at a fifth of the cost.
const STAGE_EVERY_MS: f64 = 30.0;
/// Autoplay restarts after this many consecutive renders of the page with no message on the stage.
const SILENT_RENDERS_MAX: u32 = 25;
/// Two minutes' worth of frames, which is more than any card or suggestion takes.
const ANIMATION_FRAMES_MAX: u32 = 2_400;
/// How far a message travels at reading speed before an armed fault hits it, so that the learner sees it first. The
/// unit is millionths of the link's length.
const VISIBLE_PROGRESS_PPM: u32 = 200_000;

/// How much of the snapshot has to be computed again after a frame.
#[derive(Copy, Clone, PartialEq, Eq)]
enum Redraw {
    Nothing,
    Stage,
    Page,
}

#[derive(Default)]
pub struct RedrawTimer {
    page_at_ms: f64,
    stage_at_ms: f64,
    silent_renders: u32,
}

impl RunPlayer {
    /// Plays the animation frame with this time stamp. Returns whether the snapshot has changed.
    pub fn frame(&mut self, frame_ms: f64) -> bool {
        self.announcer.frame_ms = frame_ms;
        let redraw = play_frame(self, frame_ms, advance);
        match redraw {
            Redraw::Nothing => {}
            Redraw::Stage => self.refresh_stage(),
            Redraw::Page => self.refresh(),
        }
        redraw != Redraw::Nothing
    }

    /// A reduced [`Self::frame`] that supports only autoplay at a steady speed, to keep the first download small.
    pub fn autoplay_frame(&mut self, frame_ms: f64) -> bool {
        let redraw = play_frame(self, frame_ms, |player, frame_ms| {
            let ended = advance_steadily(player, frame_ms, Micros::MAX, advance_plainly);
            let has_deadline_or_plan = false;
            end_frame(player, ended, has_deadline_or_plan, |player, _| player.clock.pause(Resume::Manually));
        });
        match redraw {
            Redraw::Nothing => {}
            Redraw::Stage => self.refresh_autoplay_stage(),
            Redraw::Page => self.refresh_autoplay(),
        }
        redraw != Redraw::Nothing
    }

    /// Pauses because the run cannot or should not go on, and tells the learner why.
    pub fn stop(&mut self, cause: Advance) {
        self.clock.pause(Resume::Manually);
        self.refresh();
        let expects_acts = self.is_free() && [PLAY_TAB, TASKS_TAB].contains(&self.modes.tab());
        match cause {
            Advance::Question => {
                // If the run is paused at a card, the question stays hidden so that the learner reads the card first.
                if cards::paused_at(self).is_none() {
                    story::show_question(self);
                } else {
                    self.outbox.announce(self.strings().actions().question_waits);
                }
            }
            Advance::Violation => {
                let Some(violation) = &self.snapshot.violation else { return };
                self.outbox.announce(&violation.sentence);
                self.outbox.focus(Focus::Violation);
                self.origin.close_banner();
            }
            Advance::Limit => self.outbox.notify(NoticeKind::Info, self.strings().at_limit),
            _ if expects_acts => self.clock.pause(Resume::OnCloseOrAct),
            _ => self.outbox.notify(NoticeKind::Info, self.strings().nothing_left),
        }
    }
}

/// Moves a playing run with `advance`, and decides how much to redraw.
fn play_frame(player: &mut RunPlayer, frame_ms: f64, advance: fn(&mut RunPlayer, f64)) -> Redraw {
    if !player.clock.is_running() {
        return Redraw::Nothing;
    }
    if !player.snapshot.staging.scene.messages.is_empty() {
        player.redraws.silent_renders = 0;
    }
    // These change if `advance` restarts autoplay, or refreshes the snapshot itself.
    let versions = |player: &RunPlayer| (player.autoplay_round, player.snapshot.revision);
    let versions_before = versions(player);
    let were_messages_held = player.clock.holds_messages();
    advance(player, frame_ms);
    let has_stepped = player.run.borrow().status().step != player.snapshot.status.step;
    let has_changed = versions(player) != versions_before;
    let timer = &mut player.redraws;
    if !player.clock.is_running() || has_changed {
        Redraw::Page
    } else if frame_ms - timer.page_at_ms >= PAGE_EVERY_MS {
        timer.page_at_ms = frame_ms;
        timer.silent_renders += 1;
        Redraw::Page
    } else if has_stepped && frame_ms - timer.stage_at_ms >= STAGE_EVERY_MS {
        timer.stage_at_ms = frame_ms;
        Redraw::Stage
    } else if were_messages_held != player.clock.holds_messages() {
        Redraw::Stage
    } else {
        Redraw::Nothing
    }
}

/// Plays an animation's remaining frames without drawing them. The run ends in the same state as if they were drawn.
pub fn finish_animation(player: &mut RunPlayer) {
    player.clock.forget_last_frame();
    for frame in 0..ANIMATION_FRAMES_MAX {
        if !player.is_animating() {
            break;
        }
        advance(player, f64::from(frame) * FRAME_MS_MAX);
    }
    player.clock.forget_last_frame();
}

fn advance(player: &mut RunPlayer, frame_ms: f64) {
    // Only free playback looks for the message that an armed fault waits for.
    if player.sandbox.armed_fault().is_some() {
        player.clock.clear_target();
    }
    match player.clock.target() {
        Some(Target::Drive(_)) => advance_drive(player, frame_ms),
        Some(&Target::ReplayEnd(step, at)) => advance_replay(player, frame_ms, step, at),
        Some(Target::TaskChange(skip)) => skip::task_frame(player, &skip.clone()),
        Some(Target::Time(_) | Target::BlockedCard) | None => advance_freely(player, frame_ms),
    }
}

fn advance_drive(player: &mut RunPlayer, frame_ms: f64) {
    let driven = player.clock.drive_frame(&mut player.run.borrow_mut(), frame_ms);
    match driven {
        Driven::Going => {}
        Driven::Question if !player.is_free() => player.stop(Advance::Question),
        Driven::Arrived | Driven::Question => player.clock.pause(Resume::Manually),
        Driven::Violation => player.stop(Advance::Violation),
        Driven::Limit => player.stop(Advance::Limit),
        Driven::Stuck => {
            player.clock.pause(Resume::Manually);
            player.outbox.emit(Effect::FetchRepairs);
        }
    }
}

/// Plays one frame of a replay, which skips questions and never goes past `end_step`.
fn advance_replay(player: &mut RunPlayer, frame_ms: f64, end_step: u32, end_at: Micros) {
    let mut run = player.run.borrow_mut();
    let until = (run.status().now + player.clock.steady_frame(frame_ms)).min(end_at);
    let ended = (player.platform.advance)(&mut run, until);
    let status = run.status();
    let has_arrived = match ended {
        Advance::Reached => status.now >= end_at,
        Advance::Question => status.step >= end_step,
        _ => status.step > end_step,
    };
    if status.step > end_step {
        run.seek(end_step);
    } else if ended == Advance::Question && !has_arrived {
        run.pass_question();
    }
    drop(run);
    if has_arrived {
        player.clock.clear_target();
        player.clock.pause(Resume::Manually);
    } else if matches!(ended, Advance::Violation | Advance::Limit) {
        player.stop(ended);
    }
}

/// Plays at the learner's speed, but not past a property's deadline or an act that the playground has planned.
fn advance_freely(player: &mut RunPlayer, frame_ms: f64) {
    let now = player.run.borrow().status().now;
    let deadline = player.origin.deadline_at(&player.run.borrow());
    let deadline = deadline.filter(|at| player.stops_at_violations && *at > now);
    let until = deadline.or(playground::planned_at(player)).unwrap_or(Micros::MAX);
    let min_progress_ppm = if player.clock.is_at_reading_speed() { VISIBLE_PROGRESS_PPM } else { 0 };
    armed::trigger(player, min_progress_ppm);
    let ended = match player.clock.target() {
        Some(&Target::Time(at)) => advance_skip(player, at, until),
        _ if player.clock.is_at_reading_speed() => advance_at_reading_speed(player, frame_ms, until),
        _ => advance_steadily(player, frame_ms, until, armed::advance),
    };
    if deadline.is_some() && player.origin.overdue_property(&player.run.borrow()).is_some() {
        return player.stop(Advance::Violation);
    }
    match ended {
        Advance::Question if player.is_free() => return player.questions.make_optional(&mut player.run.borrow_mut()),
        Advance::Reached => playground::perform_planned_act(player),
        _ => {}
    }
    let has_deadline_or_plan = deadline.or(playground::planned_at(player)).is_some();
    if player.clock.is_running() {
        end_frame(player, ended, has_deadline_or_plan, RunPlayer::stop);
    }
}

/// Calls `stop` at a question, at a violation, or when the run is over (idle or at its limit). Autoplay restarts
/// instead when its run is over, or has shown no message for a while.
fn end_frame(player: &mut RunPlayer, ended: Advance, has_deadline_or_plan: bool, stop: fn(&mut RunPlayer, Advance)) {
    let is_idle = ended == Advance::Reached && !has_deadline_or_plan && player.run.borrow().status().next_at.is_none();
    let is_over = is_idle || ended == Advance::Limit;
    if player.modes.is_autoplay() && (is_over || player.redraws.silent_renders > SILENT_RENDERS_MAX) {
        player.redraws.silent_renders = 0;
        switching::restart_autoplay(player);
    } else if is_over || matches!(ended, Advance::Question | Advance::Violation) {
        stop(player, ended);
    }
}

/// Skips to the first step after the time `at`, since a task's goal is checked only at steps.
fn advance_skip(player: &mut RunPlayer, at: Micros, until: Micros) -> Advance {
    let mut run = player.run.borrow_mut();
    let end = run.status().next_at.map_or(at, |next| next.max(at));
    let ended = (player.platform.advance)(&mut run, end.min(until));
    let has_arrived = run.status().now > at || run.status().next_at.is_none();
    if has_arrived || !matches!(ended, Advance::Reached | Advance::Budget | Advance::Question) {
        player.clock.end_skip();
    }
    ended
}

fn advance_at_reading_speed(player: &mut RunPlayer, frame_ms: f64, until: Micros) -> Advance {
    let until = armed::safe_until(player).min(until);
    let mut run = player.run.borrow_mut();
    let is_catching = player.is_free() && player.sandbox.is_aiming_at_message();
    let playground = player.modes.playground().filter(|_| !is_catching);
    // Ignore the links' drawn lengths while a playground's suggestion plays, so it takes equally long on every screen.
    let is_suggestion = playground.is_some_and(|playground| playground.is_under_way());
    let length_px = |from, to| if is_suggestion { 0.0 } else { (player.platform.link_length_px)(from, to) };
    let viewing = Viewing { is_catching, until, length_px: &length_px, advance: player.platform.advance };
    let speed_factor = playground.map_or(1.0, |playground| playground.haste(&run));
    player.clock.reading_frame(&mut run, frame_ms, speed_factor, &viewing)
}

/// Autoplay has no armed fault, and the first download is spared that code.
fn advance_plainly(player: &mut RunPlayer, end: Micros) -> Advance {
    (player.platform.advance)(&mut player.run.borrow_mut(), end)
}

fn advance_steadily(
    player: &mut RunPlayer,
    frame_ms: f64,
    until: Micros,
    advance: fn(&mut RunPlayer, Micros) -> Advance,
) -> Advance {
    let status = player.run.borrow().status();
    let due = status.now + player.clock.steady_frame(frame_ms);
    // If no event is pending, jump straight to `until`.
    let is_idle = status.next_at.is_none() && until < Micros::MAX;
    advance(player, if is_idle { until } else { due.min(until) })
}
