//! One run of a lesson under a random plan of faults.

use super::shrink::{CONTINUATION, Shrunk, WHOLE_RUN, shrink};
use super::start::Start;
use crate::session::api::limits::LinkError;
use crate::session::lesson::params::Params;
use engine::explore::{Act, Planned};
use engine::i18n::Text;
use engine::internal::attempt::{Attempt, Broken};
use engine::internal::shrink::Effort;
use engine::sim::{DiskFault, Micros};

/// The result of a run under random faults.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct FuzzOutcome {
    /// The seed of the run and of its faults.
    pub seed: u64,
    /// How many steps it took.
    pub steps: u32,
    /// Its faults and requests.
    pub acts: Vec<Act>,
    /// The time up to which it was to run.
    pub until: Micros,
    /// The first property that was violated, at which the run stopped.
    pub violation: Option<FuzzViolation>,
    /// The properties that were not claimed at its end, because its faults broke their assumptions.
    pub unclaimed: Vec<&'static str>,
    /// How much it tried of what its search is for: the faults of a usual run, the steps from saved worlds, the messages
    /// that were held across a restart, or the requests and promises that were judged under lasting faults.
    pub reached: u64,
}

/// A property that random faults violated.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct FuzzViolation {
    /// The name of the property.
    pub property: &'static str,
    /// How many steps had been taken when it was.
    pub step: u32,
    /// When.
    pub at: Micros,
    /// How, in words.
    pub why: Text,
    /// How many acts the run has.
    pub acts: usize,
    /// The run up to there as the value of `run=` in a page address.
    pub link: Result<String, LinkError>,
}

pub(super) fn usual(start: &Start, faults: &[DiskFault]) -> FuzzOutcome {
    let (attempt, _) = start.search(start.seed, faults, None);
    let reached = attempt.acts.iter().filter(|act| act.input.is_fault()).count();
    outcome(start, attempt, reached as u64)
}

pub(super) fn guided(start: &Start, faults: &[DiskFault]) -> FuzzOutcome {
    let mut guided = start.guided(start.seed);
    let (attempt, steps) = start.search(start.seed, faults, Some(&mut guided));
    FuzzOutcome { steps, ..outcome(start, attempt, guided.steps()) }
}

pub(super) fn outcome(start: &Start, attempt: Attempt, reached: u64) -> FuzzOutcome {
    let broke = attempt.broke.clone();
    FuzzOutcome {
        seed: start.seed,
        steps: attempt.steps,
        violation: broke.map(|broke| violation(start, &attempt, broke)),
        acts: attempt.acts,
        until: attempt.until,
        unclaimed: attempt.unclaimed,
        reached,
    }
}

pub(super) fn violation(start: &Start, attempt: &Attempt, broke: Broken) -> FuzzViolation {
    FuzzViolation {
        link: start.shared(&attempt.acts, attempt.steps, broke.at).encode(),
        acts: attempt.acts.len(),
        property: broke.property,
        step: broke.step,
        at: broke.at,
        why: broke.why,
    }
}

/// The result of shrinking a seed's violation.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Minimised {
    /// The run that is left.
    pub violation: FuzzViolation,
    /// Its parameters: it may have fewer nodes.
    pub params: Params,
    /// Its seed: with other nodes, another may be needed.
    pub seed: u64,
    /// How many runs it took.
    pub runs: u32,
}

pub(super) fn minimise_usual(start: Start, faults: &[DiskFault], runs_max: u32) -> Option<Minimised> {
    let (attempt, _) = start.search(start.seed, faults, None);
    minimised(start, attempt, runs_max)
}

/// It first searches on for a shorter run.
pub(super) fn minimise_guided(start: Start, faults: &[DiskFault], runs_max: u32) -> Option<Minimised> {
    let (mut guided, mut runs) = (start.guided(start.seed), 0);
    let (attempt, _) = start.search(start.seed, faults, Some(&mut guided));
    let shortest = guided.shortest(attempt, runs_max, &mut |runs_so_far, _| {
        runs = runs_so_far;
        true
    });
    minimised(start, shortest, runs_max).map(|small| Minimised { runs: runs + small.runs, ..small })
}

pub(super) fn minimised(start: Start, attempt: Attempt, runs_max: u32) -> Option<Minimised> {
    let mut effort = Effort::new(runs_max, |_, _| true);
    let Shrunk { start, attempt, broke } = shrink(start, &attempt.acts, &attempt.broke?, WHOLE_RUN, &mut effort)?;
    Some(Minimised {
        violation: violation(&start, &attempt, broke),
        params: start.params,
        seed: start.seed,
        runs: effort.runs,
    })
}

pub(super) fn broken_in_fact(start: Start, run: &FuzzOutcome, property: &str, runs_max: u32) -> Option<Minimised> {
    let start = Start { moment: start.moment.in_fact(Some(property))?, ..start };
    let acts = Vec::from_iter(run.acts.iter().map(|act| Planned::once(act.at, act.input.clone())));
    let attempt = start.moment.attempt(&acts, run.until, None);
    let broke = attempt.broke.clone()?;
    let mut effort = Effort::new(runs_max, |_, _| true);
    let violation = match shrink(start.clone(), &attempt.acts, &broke, CONTINUATION, &mut effort) {
        Some(small) => violation(&start, &small.attempt, small.broke),
        None => violation(&start, &attempt, broke),
    };
    Some(Minimised { violation, params: start.params, seed: start.seed, runs: effort.runs })
}
