//! Compares a playground's two sides, with the safeguard and without it, at the same virtual time. The hidden side
//! replays the learner's acts to keep up. The *horizon* is the time by which the last act should have had its effects.
//! From then on the outcomes are final, if looking ahead finds that they stay.

use super::acts::Acts;
use super::other_side::OtherSide;
use super::outcomes::outcomes;
use super::settling::{OutcomesAhead, Settling, Verdicts};
use super::setup::{Setup, Side};
use crate::session::lesson::playground::Outcome;
use crate::session::narration::report::titles;
use crate::session::run::session::Session;
use crate::session::world::state::State;
use core::cell::OnceCell;
use engine::i18n::{Lang, Text, say};
use engine::sim::{Micros, RecordId};

/// Computing an outcome scans the whole trace, and the page does that several times a second. So after the horizon,
/// comparing stops once either side has this many records.
const RECORDS_MAX: u32 = 50_000;

/// The hidden side, and its latest comparison with the shown one. It is made anew when the acts change.
pub(super) struct Comparison {
    pub other: OtherSide,
    /// The side that replays the acts, and the titles of those that have no counterpart there.
    pub missing: (Side, Vec<Text>),
    pub snapshot: Option<Snapshot>,
    settling: Option<Settling>,
}

/// The states of both sides when they were last compared.
pub(super) struct Snapshot {
    pub at: Micros,
    /// Whether `at` is behind the run's time, because of `RECORDS_MAX`.
    pub is_at_limit: bool,
    states: [State; 2],
    /// The lesson's outcomes of both sides, in each language that was asked for.
    outcomes: [OnceCell<[Outcome; 2]>; 2],
}

impl Comparison {
    /// For a `run` that is shown, and is on this `side`.
    pub fn new(setup: &Setup, side: Side, run: &Session, acts: &Acts) -> Self {
        Self {
            other: OtherSide::new(setup, side, run, acts),
            missing: (side.other(), Vec::new()),
            snapshot: None,
            settling: None,
        }
    }

    /// The time at which to compare: the present, capped at the later of the horizon and the time of `RECORDS_MAX`.
    pub fn due_at(&self, run: &Session, horizon: Micros) -> Micros {
        let limit = |run: &Session| run.trace().head(RecordId(RECORDS_MAX)).map_or(Micros::MAX, |record| record.at);
        let first_limit = limit(run).min(limit(&self.other.run));
        run.now.min(horizon.max(first_limit))
    }

    /// Plays the other side up to a time. An act whose message has not come by the `horizon` is left out. Returns false
    /// if it was `time_to_stop` first.
    pub fn play(
        &mut self,
        setup: &Setup,
        run: &Session,
        [until, horizon]: [Micros; 2],
        time_to_stop: &dyn Fn() -> bool,
    ) -> bool {
        if !self.other.work(setup, until.min(horizon), time_to_stop) {
            return false;
        }
        // The `mirror` replays the acts. Before the horizon, only refused acts are missing, since an awaited
        // message may still come.
        let mirror = &mut self.other.mirror;
        let missing = if until < horizon { mirror.take_refused() } else { mirror.take_missing() };
        self.missing.1.extend(titles(run, &missing));
        self.other.work(setup, until, time_to_stop)
    }

    /// Takes both states at the moment that is due. The other side must have been played up to it.
    pub fn compare(&mut self, setup: &Setup, (side, run): (Side, &Session), horizon: Micros) {
        let at = self.due_at(run, horizon).min(self.other.run.now);
        let script = &run.branch().script;
        // The reader may have gone back to just before an act, which the other side then has not had either.
        let is_before_act = script.0.get(script.count_before(run.state.at.steps)).is_some_and(|next| next.at == at);
        let runs = self.runs(side, run);
        let last_included = at - Micros(u64::from(is_before_act));
        let steps = Side::BOTH.map(|each| {
            let is_present_state = each == side && at == run.now;
            let steps = if is_present_state { run.state.at.steps } else { runs[each].steps_at(last_included) };
            let steps_of_start = setup.starts[each].state.at.steps;
            steps.max(steps_of_start)
        });
        let is_current = |snapshot: &Snapshot| snapshot.states.each_ref().map(|state| state.at.steps) == steps;
        let is_at_limit = at < run.now;
        if !self.snapshot.as_ref().is_some_and(is_current) {
            let states = Side::BOTH.map(|it| runs[it].state_after(steps[it]));
            self.snapshot = Some(Snapshot { at, is_at_limit, states, outcomes: Default::default() });
        } else if let Some(snapshot) = &mut self.snapshot {
            (snapshot.at, snapshot.is_at_limit) = (at, is_at_limit);
        }
    }

    /// Plays copies of both sides on from the last comparison, until that is done or it is `time_to_stop`. Returns whether
    /// it is done.
    pub(crate) fn look_ahead(
        &mut self,
        setup: &Setup,
        (side, run, acts): (Side, &Session, &Acts),
        horizon: Micros,
        time_to_stop: &dyn Fn() -> bool,
    ) -> bool {
        let Some(snapshot) = self.snapshot.as_ref().filter(|it| !it.is_at_limit) else { return true };
        let at = snapshot.at.max(horizon);
        let settling = self.settling.take().filter(|it| !it.is_outdated(at)).unwrap_or_else(|| {
            let catching_up = self.other.mirror.has_acts().then(|| OtherSide::new(setup, side, run, acts));
            Settling::new(
                self.runs(side, run),
                at,
                catching_up.map(|other| (side.other(), other)),
                !acts.are_as_suggested(),
            )
        });
        self.settling.insert(settling).work(setup, at, time_to_stop)
    }

    /// What becomes of the outcomes that were last compared. `None` until that is known.
    pub fn ahead(&self, setup: &Setup, (side, run): (Side, &Session), horizon: Micros) -> Option<OutcomesAhead> {
        let (Snapshot { at, states, .. }, runs) = (self.snapshot.as_ref()?, self.runs(side, run));
        let settling = self.settling.as_ref().filter(|it| !it.is_outdated(horizon.max(*at)))?;
        let (sides, outcomes) =
            (Side::BOTH.map(|it| (runs[it], &states[it])), self.lessons_outcomes(setup, (side, run), Lang::En)?);
        settling.ahead(&Verdicts::new(setup, sides, outcomes, settling.has_own_acts), *at, horizon)
    }

    fn lessons_outcomes(&self, setup: &Setup, (side, run): (Side, &Session), lang: Lang) -> Option<&[Outcome; 2]> {
        let (snapshot, runs) = (self.snapshot.as_ref()?, self.runs(side, run));
        let read = || outcomes(setup, Side::BOTH.map(|it| (runs[it], &snapshot.states[it])), lang);
        Some(snapshot.outcomes[usize::from(lang == Lang::Zh)].get_or_init(read))
    }

    fn runs<'a>(&'a self, side: Side, run: &'a Session) -> [&'a Session; 2] {
        Side::BOTH.map(|it| if it == side { run } else { &self.other.run })
    }

    /// The outcomes of both sides. Until `is_settled`, an outcome is neutral unless its side has violated a property.
    pub fn outcomes(
        &self,
        setup: &Setup,
        (side, run): (Side, &Session),
        is_settled: bool,
        lang: Lang,
    ) -> Option<[Outcome; 2]> {
        let (snapshot, both) = (self.snapshot.as_ref()?, self.lessons_outcomes(setup, (side, run), lang)?);
        Some(Side::BOTH.map(|it| {
            let outcome = both[it].clone();
            let is_broken = snapshot.states[it].at.violations > 0;
            if is_settled || is_broken && outcome.is_good == Some(false) {
                outcome
            } else if is_broken {
                Outcome::new(false, say!(lang, "{}; a guarantee is broken", "{}；保证已被打破", outcome.words))
            } else {
                Outcome::neutral(outcome.words)
            }
        }))
    }
}
