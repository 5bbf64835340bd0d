//! Samples that a run takes of its world for the chart under the stage: taken at regular intervals, and stored only
//! when they change. A chart therefore reads no records, and a rewound run shows the same values as before.
//!
//! A *tick* is a sampling time: tick n is at n times the interval `every`.

use crate::scene::Stretch;
use engine::sim::{Micros, Protocol, World};

/// Metrics of a world; the lesson defines their meaning.
pub type Sample = [u32; 3];

/// How often a lesson's metrics are sampled, and how.
pub struct Sampling<P: Protocol> {
    /// How far apart in time.
    pub every: Micros,
    /// Takes a sample of a world.
    pub read: fn(&World<P>) -> Sample,
}

/// A line of a chart has about so many points at most.
const POINTS_MAX: u64 = 200;

/// The samples stored along one branch.
#[derive(Clone, Default, Debug)]
pub(crate) struct Samples {
    /// Each sample that differs from the previous one, with the first tick at which it holds.
    kept: Vec<(u64, Sample)>,
    /// The first tick that has not been sampled.
    next: u64,
}

/// The first tick at or after `at`; ticks occur at regular intervals from time zero.
fn tick_from(at: Micros, every: Micros) -> u64 {
    at.0.div_ceil(every.0.max(1))
}

impl Samples {
    /// Called before a step at the time `until`. Records the present sample for all unsampled ticks before that time.
    pub fn offer(&mut self, until: Micros, every: Micros, read: impl FnOnce() -> Sample) {
        let end = tick_from(until, every);
        if end <= self.next {
            return;
        }
        let sample = read();
        if self.kept.last().is_none_or(|(_, last)| *last != sample) {
            self.kept.push((self.next, sample));
        }
        self.next = end;
    }

    /// The samples for the ticks before `at`, for a branch that starts there.
    pub fn before(&self, at: Micros, every: Micros) -> Self {
        let next = self.next.min(tick_from(at, every));
        let count = self.kept.partition_point(|(tick, _)| *tick < next);
        Self { kept: self.kept[..count].to_vec(), next }
    }
}

/// The samples of a run up to the time that is shown.
pub struct Past<'a> {
    pub(crate) samples: &'a Samples,
    pub(crate) every: Micros,
    /// The sample of the current world, and the time since which that world has been unchanged.
    pub(crate) here: (Sample, Micros),
    /// The history strip's time range, if the chart is drawn above the strip and shares its axis.
    pub(crate) window: Option<Stretch>,
    /// The moment that is shown.
    pub now: Micros,
}

impl Past<'_> {
    /// The present sample.
    pub fn here(&self) -> Sample {
        self.here.0
    }

    /// The sample at the last tick at or before `at`, or the present sample if no step has come after `at`.
    pub fn at(&self, at: Micros) -> Sample {
        let (present, unchanged_since) = self.here;
        if at >= unchanged_since {
            return present;
        }
        let tick = at.0 / self.every.0.max(1);
        self.before(tick + 1).next().unwrap_or_default()
    }

    /// The points of a line whose `height` from 0 to 1 is a function of time. They lie on the time axis of the history
    /// strip, and end at the present. Without a strip, the axis is the last `span`.
    pub fn points(&self, span: Micros, height: &dyn Fn(Micros) -> f64) -> Vec<(f64, f64)> {
        let Stretch { from, span } = self.window.unwrap_or(Stretch { from: self.now - span, span });
        let (until, tick_us) = (self.now.min(from + span), self.every.0.max(1));
        // A long axis skips ticks. The points stay at fixed times, so that the line does not flicker as the axis moves.
        let ticks_per_point = (span.0 / tick_us / POINTS_MAX + 1).next_power_of_two();
        let spacing_us = tick_us * ticks_per_point;
        let inner_times = (from.0 / spacing_us + 1..until.0.div_ceil(spacing_us)).map(|nth| Micros(nth * spacing_us));
        let times = [from.min(until)].into_iter().chain(inner_times).chain([until]);
        times.map(|at| ((at - from).0 as f64 / span.0.max(1) as f64, height(at))).collect()
    }

    /// The earlier samples, newest first, without consecutive repeats.
    pub fn changes(&self) -> impl Iterator<Item = Sample> {
        self.before(tick_from(self.here.1, self.every))
    }

    /// The samples stored before a tick, newest first.
    fn before(&self, tick: u64) -> impl Iterator<Item = Sample> {
        let kept = &self.samples.kept;
        let count = kept.partition_point(|(from, _)| *from < tick);
        kept[..count].iter().rev().map(|(_, sample)| *sample)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    const EVERY: Micros = Micros(10);

    /// A world whose number grows by one with each step, at these times.
    fn kept(steps: &[u64]) -> Samples {
        let mut samples = Samples::default();
        for (count, at) in (0..).zip(steps) {
            samples.offer(Micros(*at), EVERY, || [count, 0, 0]);
        }
        samples
    }

    fn past(samples: &Samples, count: u32, since: u64) -> Past<'_> {
        Past { samples, every: EVERY, here: ([count, 0, 0], Micros(since)), window: None, now: Micros(since + 5) }
    }

    #[test]
    fn a_tick_shows_the_world_after_all_that_came_before_it() {
        let samples = kept(&[3, 7, 10, 25, 25, 61]);
        let past = past(&samples, 6, 61);
        let read = |at: u64| past.at(Micros(at))[0];
        assert_eq!([0, 9, 10, 19, 20].map(read), [0, 0, 3, 3, 3]);
        assert_eq!([30, 60, 61, 70].map(read), [5, 5, 6, 6]);
    }

    #[test]
    fn what_does_not_change_is_kept_once() {
        let mut samples = Samples::default();
        for at in 1..1_000 {
            samples.offer(Micros(at * 10), EVERY, || [u32::from(at > 500), 0, 0]);
        }
        assert_eq!(samples.kept.len(), 2);
    }

    #[test]
    fn a_rewound_run_shows_what_it_showed() {
        let steps = [3, 7, 10, 25, 25, 61];
        let all = kept(&steps);
        for count in 1..steps.len() {
            let first = kept(&steps[..count]);
            let since = steps[count - 1];
            let count = u32::try_from(count).unwrap();
            let (then, again) = (past(&first, count, since), past(&all, count, since));
            for at in 0..since + 5 {
                assert_eq!(then.at(Micros(at)), again.at(Micros(at)), "{count} at {at}");
            }
            assert!(then.changes().eq(again.changes()), "{count}");
        }
    }

    #[test]
    fn a_branch_takes_what_came_before_it() {
        let grown = kept(&[3, 7, 10, 25, 61]).before(Micros(20), EVERY);
        assert_eq!((grown.kept.len(), grown.next), (2, 2));
        let mut grown = grown;
        grown.offer(Micros(40), EVERY, || [9, 0, 0]);
        let past = past(&grown, 10, 40);
        assert_eq!([0, 10, 20, 39].map(|at| past.at(Micros(at))[0]), [0, 3, 9, 9]);
    }
}
