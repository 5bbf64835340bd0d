//! `netsplit fuzz`: one run a seed, under random faults.

mod args;
mod tolerance;

pub(super) use args::FuzzArgs;

use super::interrupt::{Deadline, Stop};
use super::output::{Colour, Output, progress};
use super::run::page_link;
use super::value::Seeds;
use super::words::{lang, say};
use super::{Failure, Outcome, json, select, warn};
use crate::lessons::{self, Entry};
use crate::session::words::print_span;
use crate::session::{Breakage, FuzzOutcome, FuzzViolation, Minimised, ParamError, Params};
use crate::sim::ENGINE_VERSION;
use rayon::prelude::*;
use serde_json::{Value, json};
use std::collections::BTreeMap;

/// Seeds run in blocks of this size, so that the first finding is the same on every machine.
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
    let mut found =
        JobResult { job, runs: 0, steps: 0, violations: Vec::new(), unclaimed: BTreeMap::new(), stopped: None };
    'seeds: for start in (from..to).step_by(BLOCK) {
        if let Some(stop) = deadline.stop() {
            found.stopped = Some(stop);
            let (why, runs) = (stop.words(), found.runs);
            warn(&say!("{why} after {runs} of {} runs", "{why}：共 {} 次运行，完成了 {runs} 次", to - from));
            break;
        }
        let end = to.min(start.saturating_add(BLOCK as u64));
        let run = |seed| play(&found.job, seed, args).inspect(|_| bar.inc(1));
        let block: Result<Vec<FuzzOutcome>, _> = (start..end).into_par_iter().map(run).collect();
        for outcome in block.map_err(|error| select::refused(&error))? {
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
    lessons::late_search(job.entry.about).settings(&job.params, &kept, seed)
}

fn play(job: &Job, seed: u64, args: &FuzzArgs) -> Result<FuzzOutcome, ParamError> {
    if args.late_messages {
        lessons::late_search(job.entry.about).run(&params_of(job, seed, args), seed)
    } else if args.lasting_faults {
        lessons::lasting_search(job.entry.about).run(&job.params, seed)
    } else if args.guided {
        (job.entry.fuzz_guided)(&job.params, seed, &args.disk_faults)
    } else {
        (job.entry.fuzz_disks)(&job.params, seed, &args.disk_faults)
    }
}

fn minimised(entry: &Entry, params: &Params, seed: u64, args: &FuzzArgs) -> Result<Option<Minimised>, Failure> {
    if !args.minimise {
        return Ok(None);
    }
    let shrunk = if args.late_messages {
        lessons::late_search(entry.about).minimise(params, seed, SHRINK_MAX)
    } else if args.lasting_faults {
        lessons::lasting_search(entry.about).minimise(params, seed, SHRINK_MAX)
    } else if args.guided {
        (entry.minimise_guided)(params, seed, &args.disk_faults, SHRINK_MAX)
    } else {
        (entry.minimise)(params, seed, &args.disk_faults, SHRINK_MAX)
    };
    shrunk.map_err(|error| select::refused(&error))
}

fn report(found: &JobResult, output: &mut Output) -> Result<(), Failure> {
    let (id, variant) = (found.job.entry.about.id, found.job.variant.as_ref());
    let chosen = select::words(found.job.entry.params, &found.job.params);
    let name = variant.map_or_else(|| id.to_owned() + &chosen, |v| format!("{id} {}", v.variant));
    for broken in &found.violations {
        let violation = &broken.violation;
        let mut name = name.clone();
        if broken.params != found.job.params {
            name = id.to_owned() + &select::words(found.job.entry.params, &broken.params);
        }
        let word = output.paint(&say!("violated", "被违反"), Colour::Bad);
        let at = print_span(violation.at);
        let (property, step) = (violation.property, violation.step);
        let (seed, acts) = (broken.seed, violation.acts);
        let why = violation.why.get(lang());
        output.line(&say!(
            "{word}  {name} seed {seed}  {property}  step {step}, at {at}, {acts} acts: {why}",
            "{word}  {name} 种子 {seed}  {property}  第 {step} 步，于 {at}，{acts} 个操作：{why}"
        ))?;
        output.line(&link_line(id, violation))?;
        if let Some(shrunk) = &broken.shrunk {
            report_shrunk(found.job.entry, shrunk, output)?;
        }
    }
    let verdict = match (found.violations.len(), variant) {
        (0, _) if found.stopped.is_some() => say!("no violation so far", "目前尚未发现违反"),
        (0, Some(_)) => output.paint(&say!("not found", "没有找到"), Colour::Bad),
        (0, None) if !found.unclaimed.is_empty() => {
            say!("all properties held where they were claimed", "所有性质在其保证的范围内都成立")
        }
        (0, None) => output.paint(&say!("all properties held", "所有性质都成立"), Colour::Good),
        (1, Some(variant)) => {
            let (run, max) = (found.violations[0].seed + 1, variant.runs_max);
            say!("found in run {run} of at most {max}", "第 {run} 次运行时找到（上限 {max} 次）")
        }
        (1, None) => say!("1 violation", "1 处违反"),
        (count, _) => say!("{count} violations", "{count} 处违反"),
    };
    let (runs, steps) = (found.runs, found.steps);
    let runs = match runs {
        1 => say!("1 run", "运行 1 次"),
        _ => say!("{runs} runs", "运行 {runs} 次"),
    };
    report_unclaimed(found, &name, output)?;
    Ok(output.line(&say!("{name}: {runs}, {steps} steps, {verdict}", "{name}：{runs}，共 {steps} 步，{verdict}"))?)
}

fn report_unclaimed(found: &JobResult, name: &str, output: &mut Output) -> Result<(), Failure> {
    for (property, count) in &found.unclaimed {
        let (word, runs) = (say!("unclaimed", "不作保证"), found.runs);
        let word = output.paint(&word, Colour::Dim);
        output.line(&say!(
            "{word}  {name}  {property}  in {count} of {runs} runs, because an assumption was broken",
            "{word}  {name}  {property}  {runs} 次运行中有 {count} 次，因为假设不再成立"
        ))?;
    }
    Ok(())
}

fn link_line(id: &str, violation: &FuzzViolation) -> String {
    match &violation.link {
        Ok(link) => page_link(id, link),
        Err(_) => say!(
            "(the run is too long for a link; use the seed to find it again)",
            "（这次运行太长，放不进链接；用这个种子可以再次找到它）"
        ),
    }
}

fn report_shrunk(entry: &Entry, shrunk: &Minimised, output: &mut Output) -> Result<(), Failure> {
    let violation = &shrunk.violation;
    let chosen = select::words(entry.params, &shrunk.params);
    let (runs, seed) = (shrunk.runs, shrunk.seed);
    let (acts, step, at) = (violation.acts, violation.step, print_span(violation.at));
    output.line(&say!(
        "shrunk in {runs} runs: {acts} acts, step {step}, at {at}, seed {seed}{chosen}",
        "尝试 {runs} 次后精简为：{acts} 个操作，第 {step} 步，于 {at}，种子 {seed}{chosen}"
    ))?;
    for line in script_of(entry, shrunk) {
        output.line(&format!("  {line}"))?;
    }
    Ok(output.line(&link_line(entry.about.id, violation))?)
}

/// The lines of the script that plays a run again.
fn script_of(entry: &Entry, shrunk: &Minimised) -> Vec<String> {
    let link = shrunk.violation.link.as_deref().unwrap_or_default();
    let session = (entry.open_link)(link).ok();
    let script = session.map(|session| json::script(session.as_ref()));
    script.iter().flat_map(|script| script.lines()).map(str::to_owned).collect()
}

fn found_json(found: &JobResult) -> Value {
    let entry = found.job.entry;
    let broken = |broken: &FailingSeed| {
        let mut value = violation_json(entry, &broken.violation);
        value["seed"] = json!(broken.seed);
        value["params"] = json::params(entry.params, &broken.params);
        value["small"] = broken.shrunk.as_ref().map_or(Value::Null, |shrunk| {
            let mut value = violation_json(entry, &shrunk.violation);
            value["seed"] = json!(shrunk.seed);
            value["runs"] = json!(shrunk.runs);
            value["params"] = json::params(entry.params, &shrunk.params);
            value["script"] = json!(script_of(entry, shrunk));
            value
        });
        value
    };
    json!({
        "lesson": entry.about.id,
        "params": json::params(entry.params, &found.job.params),
        "variant": found.job.variant.as_ref().map(|variant| variant.variant),
        "runs_max": found.job.variant.as_ref().map(|variant| variant.runs_max),
        "from": found.job.seeds.from,
        "to": found.job.seeds.to,
        "runs": found.runs,
        "steps": found.steps,
        "unclaimed": found.unclaimed,
        "violations": found.violations.iter().map(broken).collect::<Vec<_>>(),
    })
}

fn violation_json(entry: &Entry, violation: &FuzzViolation) -> Value {
    let link = violation.link.as_ref().ok();
    json!({
        "property": violation.property,
        "step": violation.step,
        "at_us": violation.at.0,
        "acts": violation.acts,
        "why": violation.why.get(lang()),
        "link": link.map(|link| page_link(entry.about.id, link)),
    })
}
