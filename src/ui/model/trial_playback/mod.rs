//! Plays one trial of *What if* from its link.
//!
//! A message takes milliseconds and an outage seconds, so no steady speed shows both. Time goes slowly while a message
//! other than a heartbeat is on its way, and quickly otherwise.

mod sites;
#[cfg(all(test, not(feature = "split")))]
mod tests;

use crate::i18n::Lang;
use crate::lessons::Opening;
use crate::session::Session;
use crate::sim::Micros;
use crate::what_if::Plan;
use kit::board::Staging;
use std::rc::Rc;

/// How long the whole run would take at the quick speed, in real milliseconds.
const QUICK_RUN_MS: f64 = 25_000.0;
/// The quick speed of a short run, in virtual microseconds for each real millisecond.
const QUICK_SPEED_MIN: f64 = 100.0;
/// The least real time for which the system is shown before the incident, and for which a message is.
const LEAD_IN_MS: f64 = 1_500.0;
const FLIGHT_MS: f64 = 500.0;
/// About how long a lost message stays, in real time.
const LINGER_MS: f64 = 600.0;
/// With so many nodes, messages are mere dots, and are not waited for.
const CROWD: usize = 20;
/// Limits on the work of one frame. A run that needs more plays more slowly.
const MOMENTS_PER_FRAME: usize = 100;
const STEPS_PER_MOMENT: u32 = 100;

/// A trial's run, at the moment that is shown.
pub struct Playback {
    run: Box<Session>,
    plan: Rc<Plan>,
    is_loaded: bool,
    is_crowd: bool,
    /// The virtual time for which a lost message stays.
    linger: Micros,
}

impl Playback {
    /// Reads the link. [`Playback::load`] then runs it.
    pub fn new(opening: &Opening, link: &str, plan: Rc<Plan>) -> Self {
        let mut run = (opening.load_link)(link).expect("a trial's link was written by this very program");
        run.set_questions(false);
        Self { is_crowd: run.nodes().len() >= CROWD, run, plan, is_loaded: false, linger: Micros::ZERO }
    }

    /// Whether the whole run is known. Until then, only [`Playback::load`] may move it.
    pub fn is_loaded(&self) -> bool {
        self.is_loaded
    }

    /// Runs the link on until the time is up. After its last step, it goes back to just before the incident.
    pub fn load(&mut self, is_time_up: &dyn Fn() -> bool) {
        while self.run.replay().is_some() {
            if is_time_up() {
                return;
            }
        }
        self.is_loaded = true;
        self.seek(self.plan.watch_from);
    }

    /// The time that is shown.
    pub fn now(&self) -> Micros {
        if self.is_loaded { self.run.status().now } else { self.plan.watch_from }
    }

    pub fn is_over(&self) -> bool {
        self.is_loaded && self.now() >= self.plan.end()
    }

    pub fn seek(&mut self, at: Micros) {
        if self.is_loaded {
            self.run.seek_time(at);
            self.linger = Micros::ZERO;
        }
    }

    /// Plays a frame that lasts so long in real time.
    pub fn play(&mut self, frame_ms: f64) {
        let (before, mut left_ms) = (self.now(), frame_ms);
        // Any step may send a message, which is to be seen from its start. So the speed is chosen anew after each.
        for _ in 0..MOMENTS_PER_FRAME {
            let (status, us_per_ms) = (self.run.status(), self.speed());
            let frame_end = (status.now + Micros((left_ms * us_per_ms).ceil() as u64)).min(self.plan.end());
            let until = status.next_at.map_or(frame_end, |at| at.min(frame_end));
            self.run.advance(until, STEPS_PER_MOMENT);
            if until == frame_end {
                break;
            }
            left_ms -= until.since(status.now).0 as f64 / us_per_ms;
        }
        // This tends to the virtual time that went by in the last `LINGER_MS`, whatever the speeds were.
        let kept = self.linger.0 as f64 * (1.0 - frame_ms / LINGER_MS);
        self.linger = Micros(kept as u64) + self.now().since(before);
    }

    /// Virtual microseconds for each real millisecond.
    fn speed(&self) -> f64 {
        let speed_of = |span: Micros, real_ms: f64| span.0 as f64 / real_ms;
        let Plan { watch_from, from, .. } = *self.plan;
        let mut speed = speed_of(self.plan.end().since(watch_from), QUICK_RUN_MS).max(QUICK_SPEED_MIN);
        if self.now() < from {
            speed = speed.min(speed_of(from.since(watch_from), LEAD_IN_MS));
        }
        match self.run.shortest_way() {
            Some(way) if !self.is_crowd => speed.min(speed_of(way, FLIGHT_MS)),
            _ => speed,
        }
    }

    /// What the stage shows.
    pub fn staging(&self, lang: Lang) -> Staging {
        let mut staging = self.run.staging(self.linger, None, lang);
        // As in a lesson's opening, this leaves out the nodes that take no part, such as retry's unused backup.
        staging.is_opening = true;
        if !self.plan.sites.is_empty() {
            sites::arrange(&mut staging, &self.plan.sites, lang);
        }
        staging
    }
}
