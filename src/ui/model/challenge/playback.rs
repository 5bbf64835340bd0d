//! Shows in real time a stretch of a run that has already been computed.

use crate::session::Session;
use crate::sim::Micros;
use std::collections::VecDeque;

/// A part of a playback, at a steady speed.
#[derive(Copy, Clone)]
pub struct Leg {
    pub until: Micros,
    pub real_ms: f64,
}

pub struct Playback {
    /// A copy of the run, at the moment that is shown.
    pub run: Box<dyn Session>,
    pub legs: VecDeque<Leg>,
    /// It takes no step beyond this one, even if more are due at the same time.
    pub last_step: u32,
}

impl Playback {
    /// Plays a frame of this length. Returns false once the playback is over.
    pub fn frame(&mut self, frame_ms: f64) -> bool {
        let Some(leg) = self.legs.front_mut() else { return false };
        let status = self.run.status();
        let share = (frame_ms / leg.real_ms).min(1.0);
        let span = Micros((leg.until.since(status.now).0 as f64 * share) as u64);
        self.run.advance(status.now + span, self.last_step.saturating_sub(status.step));
        leg.real_ms -= frame_ms;
        if leg.real_ms <= 0.0 {
            self.legs.pop_front();
        }
        !self.legs.is_empty()
    }
}
