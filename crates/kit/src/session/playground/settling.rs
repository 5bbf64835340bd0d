//! Finds when a playground's outcomes settle, by playing copies of both sides on and reading them at regular times.
//!
//! A *verdict* leaves out an outcome's counts (see `Outcome::keyed`). The outcomes are *settled* if both verdicts
//! stay the same for a span (see `run::future`).

use super::other_side::OtherSide;
use super::outcomes::{answers, outcomes};
use super::setup::{Setup, Side};
use crate::session::lesson::playground::Outcome;
use crate::session::run::future::{Future, Halt};
use crate::session::run::session::Session;
use crate::session::world::state::State;
use engine::i18n::Lang;
use engine::sim::Micros;

const READINGS_PER_ROUND: u64 = 2;
/// Under random loss, a lucky attempt may succeed only after many that failed, so an outcome has to last longer.
const SPANS_UNDER_LOSS: u64 = 5;

/// What becomes of a playground's outcomes, unless the learner acts again.
#[derive(Copy, Clone, PartialEq, Eq, Debug)]
pub enum OutcomesAhead {
    /// They are final from this time on.
    Settle {
        /// It is not in the future if they are final already.
        at: Micros,
        /// If they are then what they are now, apart from counts: for how long that is known.
        unchanged_for: Option<Micros>,
    },
    /// They do not settle within this time.
    KeepChanging(Micros),
}

#[derive(PartialEq)]
pub(super) struct Verdicts {
    outcomes: [(u64, Option<bool>); 2],
    /// After acts of the learner's own, what the clients have been told. The end of a request is part of the ending.
    answers: Vec<(Micros, Option<String>)>,
}

impl Verdicts {
    /// The outcomes are in English. Each side is a run, and a state that it has been in.
    pub fn new(setup: &Setup, sides: [(&Session, &State); 2], outcomes: &[Outcome; 2], has_own_acts: bool) -> Self {
        let told = Side::BOTH.into_iter().filter(|_| has_own_acts);
        let answers = told.flat_map(|side| answers(setup, side, sides[side], Lang::En)).collect();
        Self { outcomes: outcomes.each_ref().map(Outcome::verdict), answers }
    }
}

pub(super) struct Settling {
    /// The time of the first reading, which is no earlier than the horizon.
    from: Micros,
    futures: [Future; 2],
    /// A side that has yet to repeat the learner's acts. Its run then takes the place of that side's future.
    catching_up: Option<(Side, OtherSide)>,
    readings: Vec<(Micros, Verdicts)>,
    is_exhausted: bool,
    pub has_own_acts: bool,
}

impl Settling {
    pub fn new(runs: [&Session; 2], from: Micros, catching_up: Option<(Side, OtherSide)>, has_own_acts: bool) -> Self {
        let futures = runs.map(|run| Future::of_branch(run, from));
        Self { from, futures, catching_up, readings: Vec::new(), is_exhausted: false, has_own_acts }
    }

    /// Whether it has to begin again in order to judge the time `at`.
    pub fn is_outdated(&self, at: Micros) -> bool {
        let reached = self.readings.last().map_or(self.from, |(at, _)| *at);
        let lasts_for = match self.is_exhausted {
            true => Micros((reached - self.from).0 / 3).max(self.futures[0].run.pace()),
            false => reached - self.from + self.span(),
        };
        !(self.from..=self.from + lasts_for).contains(&at)
    }

    fn span(&self) -> Micros {
        let run = &self.futures[0].run;
        Micros(run.span().0 * if run.has_lossy_link() { SPANS_UNDER_LOSS } else { 1 })
    }

    /// Reads on to two spans after the time `at`, until that is done or it is `time_to_stop`. Returns whether it is done.
    pub fn work(&mut self, setup: &Setup, at: Micros, time_to_stop: &dyn Fn() -> bool) -> bool {
        if self.catching_up.as_mut().is_some_and(|(_, other)| !other.work(setup, self.from, time_to_stop)) {
            return false;
        }
        if let Some((side, other)) = self.catching_up.take() {
            self.futures[side as usize] = Future::new(other.run);
        }
        while !self.is_exhausted && !self.has_read(at + self.span() + self.span()) {
            // The times are multiples of `every`, so that they do not depend on when the reading began.
            let every = (self.futures[0].run.round().0 / READINGS_PER_ROUND).max(1);
            let next = self.readings.last().map_or(self.from, |(last, _)| Micros((last.0 / every + 1) * every));
            for future in &mut self.futures {
                match future.play_until(next, time_to_stop, &mut |_| {}) {
                    Halt::Interrupted => return false,
                    halt => self.is_exhausted |= halt == Halt::Exhausted,
                }
            }
            if !self.is_exhausted {
                let sides = self.futures.each_ref().map(|it| (&it.run, &it.run.state));
                self.readings
                    .push((next, Verdicts::new(setup, sides, &outcomes(setup, sides, Lang::En), self.has_own_acts)));
            }
        }
        true
    }

    fn has_read(&self, until: Micros) -> bool {
        self.readings.last().is_some_and(|(at, _)| *at >= until)
    }

    /// Whether every reading in the span after the time `at` has these verdicts. `None` until that is known.
    fn stay(&self, verdicts: &Verdicts, at: Micros) -> Option<bool> {
        let until = at + self.span();
        let mut within = self.readings.iter().filter(|(read_at, _)| at < *read_at && *read_at <= until);
        let has_changed = within.any(|(_, other)| other != verdicts);
        (has_changed || self.is_exhausted || self.has_read(until)).then_some(!has_changed)
    }

    /// What becomes of the verdicts that are `present` at the time `now`. `None` until that is known.
    pub fn ahead(&self, present: &Verdicts, now: Micros, horizon: Micros) -> Option<OutcomesAhead> {
        let (from, span) = (now.max(horizon), self.span());
        if now >= horizon && self.stay(present, now)? {
            return Some(OutcomesAhead::Settle { at: now, unchanged_for: Some(span) });
        }
        for (at, verdicts) in self.readings.iter().filter(|(at, _)| now < *at && *at <= from + span) {
            if self.stay(verdicts, *at)? {
                return Some(OutcomesAhead::Settle { at: *at, unchanged_for: (verdicts == present).then_some(span) });
            }
        }
        match self.readings.is_empty() {
            // The copies came to their limit before the horizon.
            true => self.is_exhausted.then_some(OutcomesAhead::Settle { at: horizon, unchanged_for: None }),
            false => Some(OutcomesAhead::KeepChanging(span)),
        }
    }
}
