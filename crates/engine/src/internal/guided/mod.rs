//! The guided search for a violation of safety. It knows nothing of any protocol.
//!
//! A bug such as Raft's figure 8 needs several rare events in a row, which a random plan must all get right at once. This
//! search saves each world that looks new (`archive`), and plays a short stretch from a little used one (`branching`),
//! with faults that are aimed at events (`strike`). What it finds is an ordinary list of acts.
//!
//! Random plans are better on some bugs, and only they judge progress. So each seed plays its plan first, and the guided
//! search follows with a budget in proportion to that plan's steps.

mod archive;
mod branch;
mod branching;
mod run;
mod shape;
mod strike;

pub use branch::{Branch, Particulars, root};

use super::attempt::{Attempt, Origin};
use super::shrink::{Case, Effort, Shrinker};
use crate::checks::Kind;
use crate::explore::Planned;
use crate::explore::random::Setting;
use crate::sim::Micros;
use branching::{Branching, Find};
use std::rc::Rc;

/// One seed in this many has a long search. It is prime, so that workers that take every nth seed share these evenly.
const LONG_EVERY: u64 = 17;
/// The budgets of a long and of a short search, in quarters of the steps of the seed's plan.
const LONG_QUARTERS: u64 = 72;
const SHORT_QUARTERS: u64 = 1;
/// The most steps of one search, and those of the search for a shorter run.
const STEPS_MAX: u64 = 200_000;
/// The search for a shorter run asks its caller whether to go on after so many steps.
const SLICE_STEPS: u64 = 10_000;
/// No shorter run is sought than one with this many acts.
const FEW_ACTS: usize = 5;
/// So many of the shortest runs are shrunk, since it is hard to tell which shrinks best.
const CANDIDATES: usize = 3;
/// A script with fewer acts gets this many paces more to violate its property.
const PATIENCE_PACES: u64 = 3;

/// The guided search of one seed, from one moment.
pub struct Guided {
    origin: Rc<dyn Origin>,
    from: Micros,
    pace: Micros,
    seed: u64,
    branching: Branching,
}

impl Guided {
    /// `origin` and `root` are the same moment, whose acts begin at the time `from`. The setting gives the nodes and the
    /// pace.
    pub fn new(origin: Rc<dyn Origin>, root: Box<dyn Branch>, from: Micros, setting: &Setting, seed: u64) -> Self {
        Self { origin, from, pace: setting.pace, seed, branching: Branching::new(root, from, setting, seed) }
    }

    /// The steps that it has taken.
    pub fn steps(&self) -> u64 {
        self.branching.steps
    }

    /// Looks for a failing run, after the seed's plan has taken so many steps without one.
    pub fn search(&mut self, plan_steps: u32) -> Option<Attempt> {
        let quarters = if self.seed.is_multiple_of(LONG_EVERY) { LONG_QUARTERS } else { SHORT_QUARTERS };
        let find = self.branching.search_until((u64::from(plan_steps) * quarters / 4).min(STEPS_MAX))?;
        Some(self.replay(&find))
    }

    /// Searches on for a run that violates the same *always* with fewer acts, and returns the shortest. Each script is
    /// shrunk within `runs_max` runs. `goes_on` is told the runs so far and the fewest acts, and can end the search.
    pub fn shortest(&mut self, failed: Attempt, runs_max: u32, goes_on: &mut dyn FnMut(u32, usize) -> bool) -> Attempt {
        let Some(property) = failed.broke.as_ref().filter(|it| it.kind == Kind::Always).map(|it| it.property) else {
            return failed;
        };
        self.branching.acts_max = failed.acts.len();
        let mut runs = 0;
        let mut best = self.shrunk(failed, runs_max, &mut runs, goes_on);
        let (end, mut finds) = (self.branching.work + STEPS_MAX, Vec::new());
        while best.acts.len() > FEW_ACTS && self.branching.work < end && goes_on(runs, best.acts.len()) {
            if let Some(find) = self.branching.search_until(self.branching.work + SLICE_STEPS)
                && find.property == property
                && find.acts.len() < self.branching.acts_max
            {
                self.branching.acts_max = find.acts.len();
                finds.push(find);
            }
        }
        for attempt in finds.iter().rev().take(CANDIDATES).map(|find| self.replay(find)) {
            let fewest = best.acts.len();
            let shrunk = self.shrunk(attempt, runs_max, &mut runs, &mut |runs, acts| goes_on(runs, acts.min(fewest)));
            if shrunk.acts.len() < fewest {
                best = shrunk;
            }
        }
        best
    }

    /// The result is the ordinary replay of the acts.
    fn replay(&self, find: &Find) -> Attempt {
        let attempt = self.origin.attempt(&find.acts, find.at, Some(find.property));
        assert!(
            attempt.broke.is_some(),
            "a violation of `{}` did not come again when its acts were replayed, so a handler or monitor is not deterministic",
            find.property
        );
        attempt
    }

    fn shrunk(
        &self,
        failed: Attempt,
        runs_max: u32,
        runs: &mut u32,
        goes_on: &mut dyn FnMut(u32, usize) -> bool,
    ) -> Attempt {
        let Some(broke) = &failed.broke else { return failed };
        let origin = Rc::new(Patient { origin: self.origin.clone(), more: Micros(self.pace.0 * PATIENCE_PACES) });
        let case = Case { origin, from: self.from, control: None, quiet_for: Micros::ZERO, property: broke.property };
        let runs_before = *runs;
        let mut effort = Effort::new(runs_max, |runs, acts| goes_on(runs_before + runs, acts));
        let Some(mut shrinker) = Shrinker::new(case, &failed.acts, broke.at, &mut effort) else { return failed };
        shrinker.leave_out();
        shrinker.tidy();
        let shrunk = shrinker.attempt;
        *runs += effort.runs;
        shrunk
    }
}

/// Plays each script for longer than it is asked to.
struct Patient {
    origin: Rc<dyn Origin>,
    more: Micros,
}

impl Origin for Patient {
    fn attempt(&self, acts: &[Planned], until: Micros, only: Option<&str>) -> Attempt {
        self.origin.attempt(acts, until + self.more, only)
    }
}
