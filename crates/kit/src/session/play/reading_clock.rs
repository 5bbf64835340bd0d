//! Plays a run at reading speed: slowly while a labelled message is in flight, and quickly while nothing moves. In
//! *catching* mode, messages also pause halfway, so that the learner can click one. None of this changes the run.
//!
//! Names that end in `_s` are real seconds, and those in `_us` are virtual microseconds. The *followed* messages are
//! those that the learner should be able to read: normally all but the periodic ones, such as heartbeats.

use crate::session::api::views::Advance;
use crate::session::run::session::Session;
use crate::session::world::world_view::Flight;
use engine::sim::{MessageId, Micros, NodeId};
use std::collections::VecDeque;

/// A labelled message takes at least this long, in seconds of real time, and goes no faster than this.
const FLIGHT_MIN_S: f64 = 1.25;
const SPEED_MAX_PX_PER_S: f64 = 330.0;
/// A stretch in which nothing moves takes about this long, and each further event in it this long.
const SILENCE_S: f64 = 1.2;
const SILENT_EVENT_S: f64 = 0.05;
/// The speed of periodic traffic, as a multiple of the lesson's usual speed. Beside labelled messages it may be double.
const PERIODIC_SPEED: f64 = 2.0;
/// With more labelled messages than this, or this many nodes, the run is a flood: it plays at the usual, steady speed.
const FLOOD: usize = 20;
/// How long messages wait halfway to be caught, and how long after one was.
const WAIT_S: f64 = 3.0;
const WAIT_AFTER_CATCH_S: f64 = 1.0;
/// Messages past this fraction of their way when a pause begins get no pause of their own.
const SHARED_WAIT_FRACTION: f64 = 0.15;
/// How long a lost message stays.
const LINGER_S: f64 = 1.1;
/// The speed is chosen anew after each event, but at most so often in a frame.
const ROUNDS_MAX: usize = 12;

/// A message that resumes near its receiver still gets this fraction of the time of a whole flight.
const FRACTION_LEFT_MIN: f64 = 0.1;

/// How a run is watched.
pub struct Viewing<'a> {
    /// Whether messages wait halfway to be caught.
    pub is_catching: bool,
    /// The run goes no further.
    pub until: Micros,
    /// The length of the way between two nodes, in pixels.
    pub length_px: &'a dyn Fn(NodeId, NodeId) -> f64,
    /// Runs on to a time, as far as one frame allows.
    pub advance: fn(&mut Session, Micros) -> Advance,
}

/// The display's clock at reading speed.
#[derive(Default)]
pub struct ReadingClock {
    /// Virtual time that earlier frames did not use, in microseconds.
    carry_us: f64,
    /// For how long nothing has moved.
    still_s: f64,
    /// How much longer messages wait.
    wait_s: f64,
    /// The messages that have had their pause.
    waited: Vec<MessageId>,
    real_s: f64,
    /// The real and the virtual time of the latest frames.
    frames: VecDeque<(f64, Micros)>,
}

impl ReadingClock {
    /// Plays one frame of this length.
    pub fn frame(&mut self, run: &mut Session, frame_s: f64, viewing: &Viewing) -> Advance {
        self.real_s += frame_s;
        self.wait_s = if viewing.is_catching { (self.wait_s - frame_s).max(0.0) } else { 0.0 };
        let was_moved_by_others = self.linger(run.status().now).is_none();
        if was_moved_by_others {
            self.frames.clear();
            self.waited.clear();
        }
        let (mut left_s, mut outcome) = (frame_s, Advance::Reached);
        // Each round chooses a speed, and advances to the next event or to the end of the frame.
        for round in 1..=ROUNDS_MAX {
            let (us_per_s, is_flood) = self.speed(run, viewing);
            if self.is_waiting() || left_s <= 0.0 || outcome != Advance::Reached {
                break;
            }
            let (status, budget_us) = (run.status(), self.carry_us + us_per_s * left_s);
            let frame_end = (status.now + Micros(budget_us as u64)).min(viewing.until);
            // The next event may send a message, which must be seen from its start.
            let next_event_at = status.next_at.filter(|at| *at < frame_end && !is_flood && round < ROUNDS_MAX);
            let used_s = next_event_at.map_or(left_s, |at| (at - status.now).0 as f64 / us_per_s);
            self.carry_us = if next_event_at.is_some() { 0.0 } else { budget_us.fract() };
            (left_s, self.still_s) = (left_s - used_s, self.still_s + used_s);
            outcome = (viewing.advance)(run, next_event_at.unwrap_or(frame_end));
        }
        self.frames.push_back((self.real_s, run.status().now));
        while self.frames.front().is_some_and(|(real_s, _)| *real_s < self.real_s - LINGER_S) {
            self.frames.pop_front();
        }
        outcome
    }

    /// Whether messages wait halfway now.
    pub fn is_waiting(&self) -> bool {
        self.wait_s > 0.0
    }

    /// A message was caught: the others wait a moment longer, and then its consequences can come.
    pub fn caught(&mut self) {
        self.wait_s = self.wait_s.min(WAIT_AFTER_CATCH_S);
    }

    /// The virtual time for which a lost message stays visible: as much as passed in the last `LINGER_S`. It is `None`
    /// unless this clock brought the run to the time `now`.
    pub fn linger(&self, now: Micros) -> Option<Micros> {
        self.frames.back().filter(|(_, last)| *last == now)?;
        let (_, oldest) = self.frames.front()?;
        Some(now - *oldest)
    }

    /// Virtual microseconds for each real second, and whether that is a flood's steady speed.
    fn speed(&mut self, run: &Session, viewing: &Viewing) -> (f64, bool) {
        // `speed_milli` is in virtual milliseconds for each real second.
        let usual_speed = f64::from(run.speed_milli()) * 1_000.0;
        let mut moving = run.state.world.flights();
        moving.retain(|flight| !flight.held && flight.from != flight.to && flight.leg.until_at > run.now);
        let mut followed: Vec<&Flight> =
            moving.iter().filter(|flight| !run.is_periodic(flight.sent, flight.id)).take(FLOOD + 1).collect();
        if followed.len() > FLOOD || usize::from(run.state.world.node_count()) >= FLOOD {
            return (usual_speed, true);
        }
        if moving.is_empty() {
            // Crosses the gap to the next event in what remains of `SILENCE_S`.
            let gap = run.next_at().unwrap_or(viewing.until).min(viewing.until) - run.now;
            let is_end = run.next_at().is_none() && viewing.until == Micros::MAX;
            let skipping_speed =
                if is_end { 0.0 } else { gap.0 as f64 / (SILENCE_S - self.still_s).max(SILENT_EVENT_S) };
            return (skipping_speed.max(usual_speed * PERIODIC_SPEED), false);
        }
        self.still_s = 0.0;
        let speed_max = match followed.len() {
            0 => usual_speed * PERIODIC_SPEED,
            count if count < moving.len() => usual_speed * PERIODIC_SPEED * 2.0,
            _ => f64::MAX,
        };
        if viewing.is_catching {
            if followed.is_empty() {
                followed.extend(&moving);
            }
            self.wait_halfway(&followed, run.now);
        }
        // The speed at which one message is just readable. The slowest of these applies.
        let readable_speed = |flight: &&Flight| {
            let whole_flight_s = ((viewing.length_px)(flight.from, flight.to) / SPEED_MAX_PX_PER_S).max(FLIGHT_MIN_S);
            let fraction_left = (1.0 - f64::from(flight.leg.from_ppm) / 1e6).max(FRACTION_LEFT_MIN);
            (flight.leg.until_at - flight.leg.from_at).0 as f64 / (whole_flight_s * fraction_left)
        };
        (followed.iter().map(readable_speed).fold(speed_max, f64::min), false)
    }

    /// Starts a pause if a message that has not had one is past the middle of its flight.
    fn wait_halfway(&mut self, followed: &[&Flight], now: Micros) {
        let has_passed = |flight: &Flight, fraction: f64| {
            f64::from(flight.at_ppm(now)) >= fraction * f64::from(flight.leg.until_ppm)
        };
        if followed.iter().any(|flight| has_passed(flight, 0.5) && !self.waited.contains(&flight.id)) {
            self.wait_s = WAIT_S;
            self.waited = followed
                .iter()
                .filter(|flight| has_passed(flight, SHARED_WAIT_FRACTION))
                .map(|flight| flight.id)
                .collect();
        }
    }
}
