//! Prints the results of `netsplit fuzz`, as text or as JSON.

use super::{FailingSeed, JobResult};
use crate::cli::output::{Colour, Output};
use crate::cli::run::page_link;
use crate::cli::words::{lang, say};
use crate::cli::{Failure, json, select};
use crate::lessons::Entry;
use crate::session::words::print_span;
use crate::session::{FuzzViolation, Minimised};
use serde_json::{Value, json};

pub(super) fn report(found: &JobResult, output: &mut Output) -> Result<(), Failure> {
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
        (0, None) if !found.broken_in_fact.is_empty() => say!(
            "all properties held where they were claimed, but not everywhere else",
            "所有性质在其保证的范围内都成立，但在范围之外有的被打破了"
        ),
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
        if let Some(broken) = found.broken_in_fact.iter().find(|it| it.violation.property == *property) {
            report_broken_in_fact(found.job.entry, broken, output)?;
        }
    }
    Ok(())
}

fn report_broken_in_fact(entry: &Entry, broken: &Minimised, output: &mut Output) -> Result<(), Failure> {
    let (seed, at, why) = (broken.seed, print_span(broken.violation.at), broken.violation.why.get(lang()));
    output.line(&say!("  in fact broken  seed {seed}, at {at}: {why}", "  确实被打破  种子 {seed}，于 {at}：{why}"))?;
    if broken.runs > 0 {
        return report_shrunk(entry, broken, output);
    }
    Ok(output.line(&link_line(entry.about.id, &broken.violation))?)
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

pub(super) fn found_json(found: &JobResult) -> Value {
    let entry = found.job.entry;
    let broken = |broken: &FailingSeed| {
        let mut value = violation_json(entry, &broken.violation);
        value["seed"] = json!(broken.seed);
        value["params"] = json::params(entry.params, &broken.params);
        value["small"] = broken.shrunk.as_ref().map_or(Value::Null, |shrunk| shrunk_json(entry, shrunk));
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
        "broken_in_fact": Vec::from_iter(found.broken_in_fact.iter().map(|it| shrunk_json(entry, it))),
        "violations": found.violations.iter().map(broken).collect::<Vec<_>>(),
    })
}

fn shrunk_json(entry: &Entry, shrunk: &Minimised) -> Value {
    let mut value = violation_json(entry, &shrunk.violation);
    value["seed"] = json!(shrunk.seed);
    value["runs"] = json!(shrunk.runs);
    value["params"] = json::params(entry.params, &shrunk.params);
    value["script"] = json!(script_of(entry, shrunk));
    value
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
