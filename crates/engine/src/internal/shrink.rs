//! Shrinks a failing script, so that a reader can understand it: fewer acts, shorter pauses, rounder numbers. Each
//! candidate is run, and kept only if the same property is violated again.
//!
//! Acts are removed by delta debugging: large groups first, then smaller ones, down to single acts (Zeller
//! and Hildebrandt, "Simplifying and Isolating Failure-Inducing Input", 2002).

use super::attempt::{Attempt, Broken, Origin, quiet_from};
use crate::checks::Kind;
use crate::explore::{Act, Planned};
use crate::sim::{Input, LinkChange, LinkTo, Micros, NodeFault};
use std::rc::Rc;

/// The units to which times and delays are rounded, coarsest first.
const ROUND_UNITS_US: [u64; 3] = [100_000, 10_000, 1_000];
/// A pause is not shortened by less than this.
const SHORTENING_MIN_US: u64 = 1_000;

/// The budget of runs, and the caller that follows the progress.
pub struct Effort<'a> {
    /// How many runs were made.
    pub runs: u32,
    runs_max: u32,
    /// Receives the number of acts left; returns false to stop.
    on_progress: Box<dyn FnMut(u32, usize) -> bool + 'a>,
}

impl<'a> Effort<'a> {
    /// A budget of so many runs.
    pub fn new(runs_max: u32, on_progress: impl FnMut(u32, usize) -> bool + 'a) -> Self {
        Self { runs: 0, runs_max, on_progress: Box::new(on_progress) }
    }

    /// Takes one run from the budget; false when the budget is spent.
    fn spend(&mut self, acts: usize) -> bool {
        if self.runs < self.runs_max && (self.on_progress)(self.runs, acts) {
            self.runs += 1;
            true
        } else {
            // After a stop the caller is not asked again.
            self.runs_max = self.runs;
            false
        }
    }

    /// Whether no run is left.
    pub fn is_spent(&self) -> bool {
        self.runs >= self.runs_max
    }
}

/// What every candidate script is tested against: a starting point, and the property that must fail.
#[derive(Clone)]
#[allow(missing_docs)]
pub struct Case {
    /// The moment from which acts are tried.
    pub origin: Rc<dyn Origin>,
    /// The virtual time of `origin`.
    pub from: Micros,
    /// A baseline that is expected to make progress. If it misses an *eventually* under the same acts too, the
    /// candidate does not count as failing.
    pub control: Option<Rc<dyn Origin>>,
    /// The time after the last fault within which an *eventually* must be witnessed.
    pub quiet_for: Micros,
    pub property: &'static str,
}

impl Case {
    /// Whether these acts break the property.
    fn breaks(&self, acts: &[Planned], until: Micros) -> Option<(Attempt, Broken)> {
        let tried = |origin: &Rc<dyn Origin>| origin.attempt(acts, until, Some(self.property));
        let attempt = tried(&self.origin);
        let broke = attempt.broke.clone()?;
        // An *eventually* is a failure of the algorithm only if all faults have ended, the time sufficed, and
        // the control run witnesses it.
        let counts = broke.kind != Kind::Eventually
            || attempt.is_calm
                && quiet_from(&mut acts.iter().map(|act| (act.at, &act.input))) + self.quiet_for <= until
                && self.control.as_ref().is_none_or(|control| tried(control).broke.is_none());
        counts.then_some((attempt, broke))
    }
}

fn planned(acts: &[Act]) -> Vec<Planned> {
    let planned = |act: &Act| Planned::once(act.at, act.input.clone());
    acts.iter().map(planned).collect()
}

/// A failure that is being shrunk.
#[allow(missing_docs)]
pub struct Shrinker<'w, 'e> {
    case: Case,
    /// The smallest failing run so far.
    pub attempt: Attempt,
    /// Its violation.
    pub broke: Broken,
    pub acts: Vec<Planned>,
    /// What is left to spend.
    pub effort: &'w mut Effort<'e>,
}

impl<'w, 'e> Shrinker<'w, 'e> {
    /// `None` if the same acts at the same times do not violate the property again.
    pub fn new(case: Case, acts: &[Act], until: Micros, effort: &'w mut Effort<'e>) -> Option<Self> {
        if !effort.spend(acts.len()) {
            return None;
        }
        let (attempt, broke) = case.breaks(&planned(acts), until)?;
        let acts = planned(&attempt.acts);
        Some(Self { case, attempt, broke, acts, effort })
    }

    /// Tries these acts in another case, and goes on there if they violate the property too.
    pub fn moves_to(&mut self, case: Case, acts: Vec<Planned>) -> bool {
        let before = core::mem::replace(&mut self.case, case);
        let is_taken = self.try_candidate(acts, self.broke.at);
        if !is_taken {
            self.case = before;
        }
        is_taken
    }

    /// Brings the acts closer together, rounds their numbers, and removes those that are then not needed.
    pub fn tidy(&mut self) {
        self.shorten_pauses();
        self.round();
        self.round_amounts();
        self.leave_out();
    }

    /// Runs a candidate, and keeps it if it violates the property too.
    fn try_candidate(&mut self, acts: Vec<Planned>, until: Micros) -> bool {
        if !self.effort.spend(self.acts.len()) {
            return false;
        }
        let Some((attempt, broke)) = self.case.breaks(&acts, until) else {
            return false;
        };
        self.acts = planned(&attempt.acts);
        (self.attempt, self.broke) = (attempt, broke);
        true
    }

    /// Whether an act must be kept: without a control run, user requests are needed to detect a lack of progress.
    fn must_keep(&self, act: &Planned) -> bool {
        let is_request = matches!(act.input, Input::Request(..));
        self.broke.kind == Kind::Eventually && self.case.control.is_none() && is_request
    }

    /// Removes every act that the failure does not need.
    pub fn leave_out(&mut self) {
        let mut size = self.acts.len().div_ceil(2).max(1);
        loop {
            let mut from = 0;
            let mut is_smaller = false;
            while from < self.acts.len() && !self.effort.is_spent() {
                let range = from..self.acts.len().min(from + size);
                let remaining = (0..).zip(&self.acts);
                let remaining = remaining.filter(|(index, act)| !range.contains(index) || self.must_keep(act));
                let remaining: Vec<Planned> = remaining.map(|(_, act)| act.clone()).collect();
                let is_new = remaining.len() < self.acts.len();
                if is_new && self.try_candidate(remaining, self.broke.at) {
                    is_smaller = true;
                } else {
                    from += size;
                }
            }
            if self.effort.is_spent() || (size == 1 && !is_smaller) {
                break;
            }
            size = size.div_ceil(2).max(1);
        }
        self.leave_out_pairs();
    }

    /// Removes a fault together with the act that ends it; that act cannot be removed on its own.
    fn leave_out_pairs(&mut self) {
        let mut index = 0;
        while index < self.acts.len() && !self.effort.is_spent() {
            let undo = self.acts[index].input.undo();
            let pair = undo.and_then(|undo| {
                let mut later = self.acts[index..].iter();
                later.position(|act| act.input == undo)
            });
            let Some(after) = pair.filter(|after| *after > 0) else {
                index += 1;
                continue;
            };
            let mut acts = self.acts.clone();
            acts.remove(index + after);
            acts.remove(index);
            if !self.try_candidate(acts, self.broke.at) {
                index += 1;
            }
        }
    }

    /// Shortens the pause before each act, which moves all later acts too.
    fn shorten_pauses(&mut self) {
        /// The largest number of times that a pause is halved.
        const HALVINGS: u32 = 5;
        let mut index = 0;
        while index < self.acts.len() && !self.effort.is_spent() {
            for _ in 0..HALVINGS {
                let before = self.before(index);
                let Some(act) = self.acts.get(index) else {
                    break;
                };
                let half = Micros((act.at - before).0 / 2);
                let mut acts = self.acts.clone();
                for act in &mut acts[index..] {
                    act.at = act.at - half;
                }
                let until = match self.broke.kind {
                    Kind::Eventually => self.broke.at - half,
                    Kind::Always | Kind::Sometimes => self.broke.at,
                };
                if half.0 < SHORTENING_MIN_US || !self.try_candidate(acts, until) {
                    break;
                }
            }
            index += 1;
        }
    }

    /// When the act before this one was done.
    fn before(&self, index: usize) -> Micros {
        let before = index.checked_sub(1).and_then(|index| self.acts.get(index));
        before.map_or(self.case.from, |act| act.at)
    }

    /// Rounds the probabilities and delays of faults of links and slow nodes.
    fn round_amounts(&mut self) {
        for index in 0..self.acts.len() {
            let rounder = self.acts.get(index).map(|act| rounder(&act.input));
            for input in rounder.into_iter().flatten() {
                let mut acts = self.acts.clone();
                acts[index].input = input;
                if self.try_candidate(acts, self.broke.at) {
                    break;
                }
            }
        }
    }

    /// Moves acts to rounder times.
    fn round(&mut self) {
        let mut index = 0;
        while index < self.acts.len() && !self.effort.is_spent() {
            for unit in ROUND_UNITS_US {
                let at = self.acts[index].at;
                if at.0.is_multiple_of(unit) {
                    break;
                }
                let after = self.acts.get(index + 1).map_or(Micros::MAX, |act| act.at);
                let down = Micros(at.0 - at.0 % unit);
                let up = Micros(down.0 + unit);
                let fits = |at: &Micros| (self.before(index)..=after).contains(at);
                let rounder: Vec<Micros> = [down, up].into_iter().filter(fits).collect();
                let taken = rounder.into_iter().any(|at| {
                    let mut acts = self.acts.clone();
                    acts[index].at = at;
                    self.try_candidate(acts, self.broke.at)
                });
                if taken || index >= self.acts.len() {
                    break;
                }
            }
            index += 1;
        }
    }
}

/// The same input with rounder numbers, the roundest first.
fn rounder(input: &Input) -> Vec<Input> {
    let percents = |ppm: u32, change: fn(u32) -> LinkChange, links: LinkTo| -> Vec<Input> {
        // Zero would end the fault, which is another act.
        let round = [1_000_000, 500_000, 100_000, 10_000].map(|unit| ppm.div_ceil(unit) * unit);
        let other = round.into_iter().filter(|round| *round != ppm && ppm > 0);
        other.map(|ppm| Input::Link(links, change(ppm))).collect()
    };
    match *input {
        Input::Link(links, LinkChange::Loss(ppm)) => percents(ppm, LinkChange::Loss, links),
        Input::Link(links, LinkChange::Duplication(ppm)) => percents(ppm, LinkChange::Duplication, links),
        Input::Link(links, LinkChange::Reordering(ppm)) => percents(ppm, LinkChange::Reordering, links),
        Input::Node(target, NodeFault::Slow(delay)) if delay > Micros::ZERO => {
            let round = ROUND_UNITS_US.map(|unit| Micros(delay.0.div_ceil(unit) * unit));
            let other = round.into_iter().filter(|round| *round != delay);
            other.map(|delay| Input::Node(target, NodeFault::Slow(delay))).collect()
        }
        _ => Vec::new(),
    }
}
