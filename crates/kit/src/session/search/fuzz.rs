//! One run of a lesson under a random plan of faults.

use super::moment::LessonSpec;
use super::shrink::{CONTINUATION, Shrunk, WHOLE_RUN, shrink};
use super::start::{NOT_BOOTED, Start};
use crate::session::api::limits::LinkError;
use crate::session::lesson::params::{ParamError, Params};
use crate::session::lesson::traits::Taught;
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

/// Runs a lesson under the random plan for `seed`: acts of every kind, then a quiet period. An *eventually* that is
/// not satisfied by the end of that period counts as violated.
pub fn fuzz<L: Taught>(params: &Params, seed: u64) -> Result<FuzzOutcome, ParamError> {
    fuzz_disks::<L>(params, seed, &[])
}

/// Like [`fuzz`], with these kinds of disk fault added to the plan.
pub fn fuzz_disks<L: Taught>(params: &Params, seed: u64, faults: &[DiskFault]) -> Result<FuzzOutcome, ParamError> {
    Start::new(LessonSpec::of::<L>(), params, seed, NOT_BOOTED).map(|start| fuzz_from(&start, faults))
}

fn fuzz_from(start: &Start, faults: &[DiskFault]) -> FuzzOutcome {
    outcome(start, start.search(start.seed, faults, None).0)
}

/// Like [`fuzz_disks`]. If the plan violates nothing, a guided search follows: it goes on from saved worlds, and aims
/// faults at events.
pub fn fuzz_guided<L: Taught>(params: &Params, seed: u64, faults: &[DiskFault]) -> Result<FuzzOutcome, ParamError> {
    Start::new(LessonSpec::of::<L>(), params, seed, NOT_BOOTED).map(|start| fuzz_guided_from(&start, faults))
}

fn fuzz_guided_from(start: &Start, faults: &[DiskFault]) -> FuzzOutcome {
    let (attempt, steps) = start.search(start.seed, faults, Some(&mut start.guided(start.seed)));
    FuzzOutcome { steps, ..outcome(start, attempt) }
}

pub(super) fn outcome(start: &Start, attempt: Attempt) -> FuzzOutcome {
    let broke = attempt.broke.clone();
    FuzzOutcome {
        seed: start.seed,
        steps: attempt.steps,
        violation: broke.map(|broke| violation(start, &attempt, broke)),
        acts: attempt.acts,
        until: attempt.until,
        unclaimed: attempt.unclaimed,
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

/// Shrinks the violation that the random faults of `seed` cause, within `runs_max` runs; `None` if they cause none. The
/// disk faults are those of [`fuzz_disks`].
pub fn minimise<L: Taught>(
    params: &Params,
    seed: u64,
    faults: &[DiskFault],
    runs_max: u32,
) -> Result<Option<Minimised>, ParamError> {
    let start = Start::new(LessonSpec::of::<L>(), params, seed, NOT_BOOTED)?;
    Ok(minimise_from(start, faults, runs_max))
}

fn minimise_from(start: Start, faults: &[DiskFault], runs_max: u32) -> Option<Minimised> {
    let (attempt, _) = start.search(start.seed, faults, None);
    minimised(start, attempt, runs_max)
}

/// Like [`minimise`], for the violation that [`fuzz_guided`] finds. It first searches on for a shorter run.
pub fn minimise_guided<L: Taught>(
    params: &Params,
    seed: u64,
    faults: &[DiskFault],
    runs_max: u32,
) -> Result<Option<Minimised>, ParamError> {
    let start = Start::new(LessonSpec::of::<L>(), params, seed, NOT_BOOTED)?;
    Ok(minimise_guided_from(start, faults, runs_max))
}

fn minimise_guided_from(start: Start, faults: &[DiskFault], runs_max: u32) -> Option<Minimised> {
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

/// Plays a run again, to see whether a property that it did not claim was in fact broken. If so, returns the run up to
/// there, shrunk within `runs_max` runs.
pub fn broken_in_fact<L: Taught>(
    params: &Params,
    run: &FuzzOutcome,
    property: &str,
    runs_max: u32,
) -> Option<Minimised> {
    broken_in_fact_from(Start::new(LessonSpec::of::<L>(), params, run.seed, NOT_BOOTED).ok()?, run, property, runs_max)
}

fn broken_in_fact_from(start: Start, run: &FuzzOutcome, property: &str, runs_max: u32) -> Option<Minimised> {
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
