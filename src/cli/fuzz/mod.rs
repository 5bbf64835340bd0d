//! `netsplit fuzz`: one run a seed, under random faults.

mod args;
mod report;
mod tolerance;

pub(super) use args::FuzzArgs;

use super::interrupt::{Deadline, Stop};
use super::output::{Output, progress};
use super::value::Seeds;
use super::words::say;
use super::{Failure, Outcome, select, warn};
use crate::lessons::{self, Entry};
use crate::session::{Breakage, FuzzOutcome, FuzzViolation, Minimised, ParamError, Params};
use crate::sim::ENGINE_VERSION;
use rayon::prelude::*;
use report::{found_json, report};
use serde_json::json;
use std::collections::{BTreeMap, BTreeSet};
use std::ops::Range;
use std::sync::atomic::{AtomicU64, Ordering};

/// Seeds run in blocks of this size. The time limit is checked between them.
const BLOCK: usize = 64;
/// How many runs are spent on making one violation small.
const SHRINK_MAX: u32 = 5_000;
/// The word for every lesson, and for every variant.
const ALL: &str = "all";

/// One lesson with one set of parameters, to be run on a range of seeds.
struct Job {
    entry: &'static Entry,
    /// The variant that is to be found, when one was named.
    variant: Option<Breakage>,
    params: Params,
    seeds: Seeds,
}

/// The results of one job's seeds.
struct JobResult {
    job: Job,
    runs: u64,
    steps: u64,
    violations: Vec<FailingSeed>,
    /// For each property, the number of runs that broke one of its assumptions, so that it promised nothing.
    unclaimed: BTreeMap<&'static str, u64>,
    /// For some of those, the first run in which it was in fact broken.
    broken_in_fact: Vec<Minimised>,
    stopped: Option<Stop>,
}

/// A seed that violates a property, and the smallest run that was made of it.
struct FailingSeed {
    seed: u64,
    /// The job's parameters, or with late messages those that the seed has drawn.
    params: Params,
    violation: FuzzViolation,
    shrunk: Option<Minimised>,
}

pub(super) fn fuzz(args: &FuzzArgs, output: &mut Output) -> Result<Outcome, Failure> {
    // Every choice is checked before the first run begins.
    let jobs = jobs(args)?;
    let mut all = Vec::new();
    let deadline = Deadline::after(args.max_seconds);
    let mut stopped = None;
    for job in jobs {
        if stopped.is_some() {
            break;
        }
        if args.lasting_faults && !args.json && args.lesson != ALL {
            for line in tolerance::lines(job.entry, &job.params) {
                output.line(&line)?;
            }
        }
        let found = search(job, args, &deadline)?;
        stopped = found.stopped;
        if !args.json {
            report(&found, output)?;
        }
        all.push(found);
    }
    let held = all.iter().all(|found| found.violations.is_empty());
    // With `--variant all`, success means that every broken variant was caught.
    let is_success = if wants_all_variants(args) {
        all.iter().all(|found| !found.violations.is_empty() || found.stopped.is_some())
    } else {
        held
    };
    if args.json {
        output.json(&json!({
            "engine": ENGINE_VERSION,
            "held": (!held || stopped.is_none()).then_some(held),
            "stopped": stopped.map(Stop::name),
            "lessons": all.iter().map(found_json).collect::<Vec<_>>(),
        }))?;
    }
    Ok(match (is_success, stopped) {
        (false, _) => Outcome::Violated,
        (true, Some(_)) => Outcome::Undecided,
        (true, None) => Outcome::Held,
    })
}

fn wants_all_variants(args: &FuzzArgs) -> bool {
    args.choices.variant.as_deref() == Some(ALL)
}

fn jobs(args: &FuzzArgs) -> Result<Vec<Job>, Failure> {
    let mut entries: Vec<&'static Entry> =
        if args.lesson == ALL { lessons::all().iter().collect() } else { vec![select::lesson(&args.lesson)?] };
    // Keep the lessons that have the named variant. If none has it, parsing the parameters refuses it later.
    let named = args.choices.variant.as_deref();
    let has_variant = |entry: &&'static Entry| (entry.breakages)().iter().any(|b| Some(b.variant) == named);
    if entries.iter().any(has_variant) {
        entries.retain(has_variant);
    } else if let Some(name) = named {
        select::check_spelling(&entries, name)?;
    }
    if !args.disk_faults.is_empty() {
        let first = entries[0].about.id;
        entries.retain(|entry| entry.has_disks);
        if entries.is_empty() {
            return Err(select::no_disks(first, "--disk-faults"));
        }
    }
    let mut jobs = Vec::new();
    for entry in entries {
        if wants_all_variants(args) {
            for breakage in (entry.breakages)().iter().copied() {
                jobs.push(variant_job(entry, breakage, args)?);
            }
        } else {
            let mut known = (entry.breakages)().iter().copied();
            match known.find(|b| Some(b.variant) == named) {
                Some(breakage) => jobs.push(variant_job(entry, breakage, args)?),
                None => jobs.extend(correct_protocol_jobs(entry, args)?),
            }
        }
    }
    // The options give every job the same edition.
    if let Some(job) = jobs.first() {
        select::warn_of_old_edition(job.entry, &job.params);
    }
    Ok(jobs)
}

/// The search for a variant: over the seeds declared to expose it, unless others are given.
fn variant_job(entry: &'static Entry, variant: Breakage, args: &FuzzArgs) -> Result<Job, Failure> {
    let declared = Seeds { from: 0, to: variant.runs_max.into() };
    Ok(Job {
        entry,
        params: select::params_from(entry, &variant, &args.choices)?,
        seeds: args.seeds.unwrap_or(declared),
        variant: Some(variant),
    })
}

/// The jobs for the correct protocol. `fuzz all` has one for each algorithm, story and set of safe options.
fn correct_protocol_jobs(entry: &'static Entry, args: &FuzzArgs) -> Result<Vec<Job>, Failure> {
    let all = if args.lesson == ALL {
        select::fuzzed(entry, &args.choices)?
    } else {
        vec![select::params(entry, &args.choices)?]
    };
    let seeds = args.seeds.ok_or_else(|| {
        Failure::Input(say!(
            "write which seeds to run, as in `--seeds 0..1000`",
            "请写明运行哪些种子，例如 `--seeds 0..1000`"
        ))
    })?;
    let job = |params| Job { entry, variant: None, params, seeds };
    Ok(all.into_iter().map(job).collect())
}

fn search(job: Job, args: &FuzzArgs, deadline: &Deadline) -> Result<JobResult, Failure> {
    let Seeds { from, to } = job.seeds;
    let bar = progress(job.entry.about.id, to - from);
    let mut found = JobResult {
        job,
        runs: 0,
        steps: 0,
        violations: Vec::new(),
        unclaimed: BTreeMap::new(),
        broken_in_fact: Vec::new(),
        stopped: None,
    };
    'seeds: for start in (from..to).step_by(BLOCK) {
        if let Some(stop) = deadline.stop() {
            found.stopped = Some(stop);
            let (why, runs) = (stop.words(), found.runs);
            warn(&say!("{why} after {runs} of {} runs", "{why}：共 {} 次运行，完成了 {runs} 次", to - from));
            break;
        }
        let end = to.min(start.saturating_add(BLOCK as u64));
        let block = play(&found.job, start..end, args, &|| bar.inc(1)).map_err(|error| select::refused(&error))?;
        find_broken_in_fact(&mut found, &block, args);
        for outcome in block {
            found.runs += 1;
            found.steps += u64::from(outcome.steps);
            for property in outcome.unclaimed {
                *found.unclaimed.entry(property).or_default() += 1;
            }
            if let Some(violation) = outcome.violation {
                let seed = outcome.seed;
                let params = params_of(&found.job, seed, args);
                let shrunk = minimised(found.job.entry, &params, seed, args)?;
                found.violations.push(FailingSeed { seed, params, violation, shrunk });
                if !args.keep_going {
                    break 'seeds;
                }
            }
        }
    }
    bar.finish_and_clear();
    Ok(found)
}

/// Adds the first of these runs that in fact broke an unclaimed property, for each property that has no such run yet.
fn find_broken_in_fact(found: &mut JobResult, block: &[FuzzOutcome], args: &FuzzArgs) {
    let job = &found.job;
    let replay = |run: &FuzzOutcome, property, runs_max| {
        job.entry.searches.broken_in_fact(&params_of(job, run.seed, args), run, property, runs_max)
    };
    for property in BTreeSet::from_iter(block.iter().flat_map(|run| run.unclaimed.iter().copied())) {
        if found.broken_in_fact.iter().any(|known| known.violation.property == property) {
            continue;
        }
        let breaks = |run: &&FuzzOutcome| run.unclaimed.contains(&property) && replay(run, property, 0).is_some();
        if let Some(run) = block.par_iter().find_first(breaks) {
            found.broken_in_fact.extend(replay(run, property, if args.minimise { SHRINK_MAX } else { 0 }));
        }
    }
}

/// The parameters of a seed. Late messages come with drawn values for all that neither the user nor the variant has set.
fn params_of(job: &Job, seed: u64, args: &FuzzArgs) -> Params {
    if !args.late_messages {
        return job.params.clone();
    }
    let pairs = args.choices.params.iter();
    let mut kept = Vec::from_iter(pairs.filter_map(|pair| Some(pair.split_once('=')?.0.trim())));
    if args.choices.nodes.is_some() {
        kept.push("nodes");
    }
    kept.extend(job.variant.iter().flat_map(|variant| variant.params).map(|(key, _)| *key));
    job.entry.searches.late.settings(&job.params, &kept, seed)
}

/// The runs of these seeds, in order. Unless all are wanted, they end with the first violation, and no later seed is
/// begun once that is known. So the result is the same on every machine.
fn play(
    job: &Job,
    seeds: Range<u64>,
    args: &FuzzArgs,
    on_run: &(dyn Fn() + Sync),
) -> Result<Vec<FuzzOutcome>, ParamError> {
    let (search, last_wanted) = (args.search(), AtomicU64::new(u64::MAX));
    let is_wanted = |seed: &u64| *seed <= last_wanted.load(Ordering::Relaxed);
    let run = |seed| {
        let outcome = job.entry.searches.run(&search, &params_of(job, seed, args), seed)?;
        if outcome.violation.is_some() && !args.keep_going {
            last_wanted.fetch_min(seed, Ordering::Relaxed);
        }
        on_run();
        Ok(outcome)
    };
    let mut runs: Vec<FuzzOutcome> = seeds.take_while(is_wanted).par_bridge().map(run).collect::<Result<_, _>>()?;
    runs.retain(|run| is_wanted(&run.seed));
    runs.sort_by_key(|run| run.seed);
    Ok(runs)
}

fn minimised(entry: &Entry, params: &Params, seed: u64, args: &FuzzArgs) -> Result<Option<Minimised>, Failure> {
    if !args.minimise {
        return Ok(None);
    }
    entry.searches.minimise(&args.search(), params, seed, SHRINK_MAX).map_err(|error| select::refused(&error))
}
