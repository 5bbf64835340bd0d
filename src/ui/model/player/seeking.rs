//! Moves within a run: by a step, to a moment, to the next interesting event, or through a replay.

use super::clock::{Resume, Target};
use super::outbox::NoticeKind;
use super::{RunPlayer, armed, playground};
use crate::session::{Drive, Session};
use crate::sim::Micros;
use std::cell::RefMut;

/// The most steps that are searched for the next interesting event.
const LOOK_AHEAD_STEPS: u32 = 20_000;

/// The default limit on a replay's duration, in seconds of real time.
const REPLAY_SECONDS_MAX: u64 = 8;

/// Pauses and forgets the clock's target, so that the caller can move the run elsewhere.
pub fn pause_for_seek(player: &mut RunPlayer) -> RefMut<'_, Box<Session>> {
    player.clock.pause(Resume::Manually);
    player.clock.clear_target();
    player.modes.select_card(None);
    player.run.borrow_mut()
}

/// Takes one step: an armed fault whose message is in flight, the playground's next planned act if that comes first,
/// or else the run's next event.
pub fn step(player: &mut RunPlayer) {
    if armed::trigger(player, 0) {
        return player.clock.pause(Resume::Manually);
    }
    let next_at = player.run.borrow().status().next_at;
    if let Some(planned_at) = playground::planned_at(player).filter(|at| next_at.is_none_or(|next| next > *at)) {
        player.run.borrow_mut().advance(planned_at, 1);
        player.clock.pause(Resume::Manually);
        return playground::perform_planned_act(player);
    }
    let has_moved = pause_for_seek(player).step();
    if !has_moved {
        explain_standstill(player);
    }
}

/// Shows another branch. The skips that *Undo* would return to were made on the previous one.
pub fn switch_branch(player: &mut RunPlayer, id: usize) {
    pause_for_seek(player).switch_branch(id);
    player.sandbox.forget_skips();
}

/// Rewinds by the virtual time that one real second covers at the current speed.
pub fn go_back_a_second(player: &mut RunPlayer) {
    let second_us = u64::from(player.clock.speed_milli()) * 1_000;
    let at = Micros(player.snapshot.status.now.0.saturating_sub(second_us));
    pause_for_seek(player).seek_time(at);
}

/// Plays to the next interesting event. If the run is already playing towards it, jumps there at once.
pub fn go_to_next_event(player: &mut RunPlayer) {
    // A `Drive` would not perform the acts that a playground has planned, or an armed fault, so play normally instead.
    if playground::planned_at(player).is_some() || player.sandbox.armed_fault().is_some() {
        return player.clock.run();
    }
    let is_on_the_way = player.clock.is_running() && player.clock.drive().is_some_and(Drive::is_to_event);
    player.clock.end_drive();
    player.clock.pause(Resume::Manually);
    player.run.borrow_mut().pass_question();
    if is_on_the_way {
        player.run.borrow_mut().next_interesting(LOOK_AHEAD_STEPS);
        return;
    }
    let drive = Drive::to_event(&player.run.borrow());
    match drive {
        Some(drive) => player.clock.run_to(Target::Drive(drive)),
        None => explain_standstill(player),
    }
}

/// Says why the run cannot move on.
pub fn explain_standstill(player: &mut RunPlayer) {
    let strings = player.strings();
    let last_request = player.run.borrow().history(1, player.lang).pop();
    let text = match player.run.borrow().status() {
        status if status.at_limit => strings.at_limit,
        status if status.next_at.is_none() => strings.nothing_left,
        _ if last_request.is_some_and(|it| it.ended.is_none()) => strings.actions().request_open,
        _ => strings.actions().nothing_interesting,
    };
    player.outbox.notify(NoticeKind::Info, text);
}

/// Plays somebody else's run from its start to the moment that they shared.
pub fn replay_shared_run(player: &mut RunPlayer) {
    player.origin.close_banner();
    pause_for_seek(player).seek(0);
    match player.origin.shared_moment() {
        Some((step, at)) => player.clock.run_to(Target::ReplayEnd(step, at)),
        None => player.clock.run(),
    }
}

impl RunPlayer {
    /// Plays up to this step and time, at `min_speed_milli` (1000 is real time) or faster. With `None`, the speed is
    /// chosen so that the replay takes at most [`REPLAY_SECONDS_MAX`].
    pub fn replay_to(&mut self, step: u32, at: Micros, min_speed_milli: Option<u32>) {
        let span = at - self.run.borrow().status().now;
        self.clock.speed_up_replay(min_speed_milli.unwrap_or((span.0 / REPLAY_SECONDS_MAX / 1_000) as u32));
        self.clock.run_to(Target::ReplayEnd(step, at));
    }
}
