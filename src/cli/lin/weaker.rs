//! `netsplit lin --consistency sequential` and `causal`.

use super::super::args::LinArgs;
use super::super::output::{Colour, Output};
use super::super::words::lang;
use super::super::{Failure, Outcome, warn};
use super::report::{Checked, headline, initial_advice};
use super::{Finding, at_line, within_limits};
use crate::checks::consistency::{Anomaly, Report, Verdict};
use crate::checks::linearizable::{self, Bound, Limits};
use crate::histories::{Recording, Weaker, Wrong};
use serde_json::{Value, json};
use std::path::Path;
use std::time::Instant;

/// The budget of the first, short search, in configurations per operation.
const FIRST_SEARCH: u64 = 4;
/// With more clients there is no such search, since each configuration takes time and memory for each of them.
const FIRST_SEARCH_CLIENTS_MAX: usize = 32;

pub(super) fn lin(
    level: Weaker,
    args: &LinArgs,
    (history, file): (&Recording, &Path),
    output: &mut Output,
) -> Result<Finding, Failure> {
    let began = Instant::now();
    let report = within_limits(args, &|| (), |limits| check(level, history, limits));
    let Report { verdict, explored } = report.map_err(|it| Failure::Input(at_line(file, it)))?;
    let checked = Checked { file, args, history, explored, seconds: began.elapsed().as_secs_f64() };
    let (holds, outcome) = match verdict {
        Verdict::Holds(_) => (Ok(true), Outcome::Held),
        Verdict::Violated(..) => (Ok(false), Outcome::Violated),
        Verdict::GaveUp(bound) => (Err(bound), Outcome::Undecided),
    };
    let mut json = None;
    if args.json {
        json = Some(with_proof(checked.json_without_proof(holds), level, &verdict, &checked));
    } else if args.svg {
        output.line(&history.svg_weaker(level, &verdict, lang()))?;
        if let Err(bound) = holds {
            warn(&checked.undecided(bound));
        }
    } else if let Err(bound) = holds {
        checked.print_undecided(bound, output)?;
    } else {
        let name = level.verdict_name(&verdict, lang()).unwrap_or_default();
        let colour = if holds == Ok(true) { Colour::Good } else { Colour::Bad };
        output.line(&headline(&output.paint(&name.to_lowercase(), colour), file, args))?;
        let proof = history.explain_weaker((level, &verdict), &initial_advice, lang());
        checked.print_proof(&proof, output)?;
    }
    Ok(Finding { outcome, json })
}

/// Checks in up to three stages: a short search at `level`, a search for a linearization, and the full search at
/// `level`. A linearizable history is also sequentially consistent, and its times make the order far easier to find.
fn check(level: Weaker, history: &Recording, limits: &Limits<'_>) -> Result<Report, Wrong> {
    let per_operation = if history.clients() > FIRST_SEARCH_CLIENTS_MAX { 0 } else { FIRST_SEARCH };
    let short =
        Limits { configurations: limits.configurations.min(per_operation * history.operations() as u64), ..*limits };
    let first = history.check_weaker(level, &short)?;
    if first.verdict != Verdict::GaveUp(Bound::Configurations) {
        return Ok(first);
    }
    let linearizable::Report { verdict, explored } = history.check(&Limits { effort: 0, ..*limits });
    match verdict {
        linearizable::Verdict::Linearizable(order) => Ok(Report { verdict: Verdict::Holds(order), explored }),
        _ => history.check_weaker(level, limits),
    }
}

fn with_proof(mut value: Value, level: Weaker, verdict: &Verdict, checked: &Checked<'_>) -> Value {
    match verdict {
        Verdict::Holds(order) if level == Weaker::Sequential => {
            value["witness"] = checked.json_calls(order);
        }
        Verdict::Violated(anomaly, core) => {
            let (anomaly, smallest) = match anomaly {
                Anomaly::Unwritten => ("unwritten", None),
                Anomaly::Cycle => ("cycle", None),
                Anomaly::Missed => ("missed", None),
                Anomaly::Overwritten(_) => ("overwritten", None),
                Anomaly::NoOrder { is_smallest } => ("no-order", Some(is_smallest)),
            };
            let core = checked.json_calls(core);
            value["counterexample"] = json!({"anomaly": anomaly, "core": core, "smallest": smallest});
        }
        Verdict::Holds(_) | Verdict::GaveUp(_) => {}
    }
    value
}
