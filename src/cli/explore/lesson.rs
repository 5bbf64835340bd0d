//! `netsplit explore LESSON`: runs the lesson's real protocol under every schedule, within budgets of faults.

use super::{Failure, Finding, InFact, PropertyResult, Report, Tracker, bounds, on_all_cores};
use crate::checks::Kind;
use crate::cli::args::ExploreArgs;
use crate::cli::run::page_link;
use crate::cli::words::{lang, say};
use crate::cli::{json, select};
use crate::explore::{Budgets, Progress, Stopped};
use crate::lessons::Entry;
use crate::session::words::print_span;
use crate::session::{ExploreAsk, ExploreFind, Params};
use serde_json::json;

/// The default limit on stored states.
const STATES_MAX: u64 = 1_000_000;
/// The default budget for each kind of event.
const BUDGETS: Budgets = Budgets { drops: 0, duplicates: 0, crashes: 0, timers: 2, requests: 1, lies: 0, disks: 0 };
const SEED: u64 = 1;

/// Searches a lesson.
pub(super) fn search(args: &ExploreArgs) -> Result<Report, Failure> {
    let entry = select::lesson(&args.what)?;
    refuse_model_options(args)?;
    let params = select::params(entry, &args.choices)?;
    select::warn_of_old_edition(entry, &params);
    refuse_impossible_faults(entry, &params, args)?;
    let seed = args.seed.unwrap_or(SEED);
    let request = ExploreAsk {
        seed,
        budgets: Budgets {
            drops: args.drops.unwrap_or(BUDGETS.drops),
            duplicates: args.duplicates.unwrap_or(BUDGETS.duplicates),
            crashes: args.crashes.unwrap_or(BUDGETS.crashes),
            timers: args.timers.unwrap_or(BUDGETS.timers),
            requests: args.requests.unwrap_or(BUDGETS.requests),
            lies: args.lies.unwrap_or(BUDGETS.lies),
            disks: args.disks.unwrap_or(BUDGETS.disks),
        },
        bounds: bounds(args, Some(STATES_MAX)),
        property: property(entry, &params, args)?,
    };
    let tracker = Tracker::start(args);
    let outcome = (entry.explore)(&params, &request, &mut |progress| tracker.on_progress(progress), &on_all_cores);
    let outcome = outcome.map_err(|error| select::refused(&error))?;
    let result = |(id, kind, find): (&'static str, Kind, Option<ExploreFind>)| {
        let is_unclaimed = outcome.unclaimed.contains(&id);
        let in_fact = (is_unclaimed && find.is_none()).then(|| in_fact(entry, &params, &request, id, &tracker));
        PropertyResult { id, kind, find: find.map(|find| to_finding(entry, &find)), is_unclaimed, in_fact }
    };
    let properties = outcome.properties.into_iter().map(result).collect();
    let seconds = tracker.seconds();
    let budgets = request.budgets;
    let head = json!({
        "lesson": entry.about.id,
        "params": json::params(entry.params, &params),
        "seed": seed,
        "budgets": {
            "drops": budgets.drops,
            "duplicates": budgets.duplicates,
            "crashes": budgets.crashes,
            "timers": budgets.timers,
            "requests": budgets.requests,
            "lies": budgets.lies,
            "disks": budgets.disks,
        },
    });
    Ok(Report { head, stopped: outcome.stopped, progress: outcome.progress, seconds, properties })
}

/// Whether an unclaimed property is in fact broken. It takes a second search, since watching for that would give the
/// first more states.
fn in_fact(entry: &Entry, params: &Params, request: &ExploreAsk, id: &str, tracker: &Tracker) -> InFact {
    let request = ExploreAsk { property: Some(id.to_owned()), ..request.clone() };
    let look = &mut |progress: &Progress| tracker.on_progress(progress);
    let Some(outcome) = (entry.explore_in_fact)(params, &request, look, &on_all_cores) else {
        return InFact::Unknown;
    };
    match outcome.properties.into_iter().find_map(|(_, _, find)| find) {
        Some(find) => InFact::Broken(to_finding(entry, &find)),
        None if outcome.stopped == Stopped::Complete => InFact::Kept,
        None => InFact::Unknown,
    }
}

/// Validates `--property`, if it is given. The search cannot check *eventually* properties.
fn property(entry: &Entry, params: &Params, args: &ExploreArgs) -> Result<Option<String>, Failure> {
    let Some(name) = &args.property else {
        return Ok(None);
    };
    let session = (entry.open)(params.clone(), SEED).map_err(|error| select::refused(&error))?;
    let properties = session.properties().into_iter();
    let known = properties.filter(|property| property.kind != Kind::Eventually);
    let ids: Vec<&str> = known.map(|property| property.id).collect();
    if ids.contains(&name.as_str()) {
        return Ok(Some(name.clone()));
    }
    let (id, hint) = (entry.about.id, select::hint(name, &ids));
    Err(Failure::Input(say!(
        "`{id}` has no property `{name}` that `explore` can check; {hint}",
        "`{id}` 没有 `{name}` 这条关于状态的性质；{hint}"
    )))
}

fn refuse_model_options(args: &ExploreArgs) -> Result<(), Failure> {
    let model_options = [
        ("--n", args.n.is_some()),
        ("--acceptors", args.acceptors.is_some()),
        ("--values", args.values.is_some()),
        ("--ballots", args.ballots.is_some()),
    ];
    match model_options.iter().find(|(_, given)| *given) {
        Some((option, _)) => {
            let what = &args.what;
            Err(Failure::Input(say!(
                "`{option}` is for models, and `{what}` is a lesson; leave it out",
                "`{option}` 只用于模型，而 `{what}` 是一课；请去掉它"
            )))
        }
        None => Ok(()),
    }
}

/// Refuses a budget for a fault that cannot happen in this lesson.
fn refuse_impossible_faults(entry: &Entry, params: &Params, args: &ExploreArgs) -> Result<(), Failure> {
    let run = (entry.open)(params.clone(), SEED).map_err(|error| select::refused(&error))?;
    let id = entry.about.id;
    let can_lie = run.nodes().iter().any(|node| !run.lies(node.0).is_empty());
    if args.lies > Some(0) && !can_lie {
        return Err(Failure::Input(say!(
            "no node of `{id}` can lie; leave out `--lies`",
            "`{id}` 中没有会说谎的节点；请去掉 `--lies`"
        )));
    }
    if args.disks > Some(0) && !entry.has_disks {
        return Err(select::no_disks(id, "--disks"));
    }
    Ok(())
}

fn to_finding(entry: &Entry, find: &ExploreFind) -> Finding {
    let why = find.why.get(lang());
    let (inputs, step, at) = (find.inputs, find.steps, print_span(find.at));
    let link = find.link.as_ref().ok();
    // A run that is too long for a link is too long to be read.
    let script = link.and_then(|link| {
        let session = (entry.open_link)(link).ok()?;
        Some(json::script(session.as_ref()))
    });
    Finding {
        actions: find.actions,
        lines: script.iter().flat_map(|script| script.lines()).map(str::to_owned).collect(),
        details: json!({
            "inputs": find.inputs,
            "step": find.steps,
            "at_us": find.at.0,
            "why": why,
        }),
        words: Some(say!(
            "{inputs} inputs, step {step}, at {at}: {why}",
            "{inputs} 个输入，第 {step} 步，于 {at}：{why}"
        )),
        link: link.map(|link| page_link(entry.about.id, link)),
    }
}
