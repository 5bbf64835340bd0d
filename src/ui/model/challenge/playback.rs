//! Shows in real time a stretch of a run that has already been computed.

use super::Round;
use super::events::{self, Kind};
use crate::session::Session;
use crate::sim::Micros;
use std::collections::VecDeque;

/// In a whole run, how long the way to each event is shown, unless the run would then take longer than the limit.
const EVENT_MS: f64 = 600.0;
const RUN_MS_MAX: f64 = 7_000.0;

/// A part of a playback, at a steady speed.
#[derive(Copy, Clone)]
pub struct Leg {
    pub until: Micros,
    pub real_ms: f64,
}

pub struct Playback {
    /// A copy of the run, at the moment that is shown.
    pub run: Box<Session>,
    pub legs: VecDeque<Leg>,
    /// It takes no step beyond this one, even if more are due at the same time.
    pub last_step: u32,
}

impl Playback {
    /// Shows a run from a time up to where it stands.
    pub fn of_run(run: &Session, from: Micros, round: &Round) -> Self {
        let (end, mut shown) = (run.status(), Box::new(run.fork()));
        shown.seek_time(from);
        let has_few_events = round.pace.step.is_none();
        let events = events::since(run, shown.status().step, &round.picture).into_iter();
        let mut stops = Vec::from_iter(events.filter(|it| has_few_events && it.kind != Kind::Sending).map(|it| it.at));
        stops.push(end.now);
        stops.dedup();
        let real_ms = if has_few_events { EVENT_MS.min(RUN_MS_MAX / stops.len() as f64) } else { RUN_MS_MAX };
        Self { run: shown, legs: stops.into_iter().map(|until| Leg { until, real_ms }).collect(), last_step: end.step }
    }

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
