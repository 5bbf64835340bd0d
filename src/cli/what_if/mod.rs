//! `netsplit what-if`: prints a table of options against incidents. Its figures and words are those of the page.

mod json;
mod report;

use super::json::param;
use super::lessons::param_line;
use super::output::{Output, progress};
use super::run::page_link;
use super::value::within;
use super::words::{lang, say};
use super::{Failure, Outcome, select, warn};
use crate::homework::query::unstuck;
use crate::lessons;
use crate::sim::ENGINE_VERSION;
use crate::what_if::listing::ADDRESS;
use crate::what_if::{Place, QUESTIONS, Question, Reading, Results, Table, Trial, question, shown};
use rayon::prelude::*;
use serde_json::{Value, json};

// The doc comments are the English `--help`; the Chinese is in `help.rs`.
#[derive(clap::Args, Debug)]
pub(super) struct WhatIfArgs {
    /// The question, or the address of a table on the page. Without it, all questions are listed, with their numbers
    /// and the settings of their rows.
    #[arg(value_name = "QUESTION|ADDRESS")]
    question: Option<String>,
    /// One of the question's numbers. Can be given several times.
    #[arg(long = "param", value_name = "KEY=VALUE", requires = "question")]
    params: Vec<String>,
    /// A row's settings, separated by commas, as in `300,3,200`. Those left out at the end have their defaults. Can be
    /// given up to six times. These rows replace the table's own.
    #[arg(long = "row", value_name = "SETTINGS", requires = "question")]
    rows: Vec<String>,
    /// The seed of each cell's first run; its other runs take the next seeds. By default that of the address, or 1.
    #[arg(long, value_name = "N", requires = "question", value_parser = within::<u32>(0..=u64::from(u32::MAX)))]
    seed: Option<u32>,
    /// Also try one incident in about seven sizes, and say where each row breaks.
    #[arg(long, requires = "question", conflicts_with = "csv")]
    sweep: bool,
    /// Print CSV: a line for each run, with its figures and its link.
    #[arg(long, requires = "question", conflicts_with = "json")]
    csv: bool,
    /// Print JSON.
    #[arg(long)]
    json: bool,
}

pub(super) fn what_if(args: &WhatIfArgs, output: &mut Output) -> Result<Outcome, Failure> {
    let Some(asked) = &args.question else {
        list(args, output)?;
        return Ok(Outcome::Held);
    };
    let mut results = Results::new(with_options(table_of(asked)?, args)?);
    if args.sweep && results.table().question.sweep.is_none() {
        let id = results.table().question.listed.id;
        return Err(Failure::Input(say!(
            "`{id}` has no incident to sweep; leave out `--sweep`",
            "`{id}` 没有可以改变规模的事故；请去掉 `--sweep`"
        )));
    }
    while let wanted @ [_, ..] = &results.wanted()[..] {
        run_all(&mut results, wanted);
    }
    if args.sweep {
        let points = results.lacking(&results.table().points());
        run_all(&mut results, &points);
    }
    if args.csv {
        output.text(&results.csv(&link, lang()))?;
    } else if args.json {
        output.json(&json::results(&results, args.sweep))?;
    } else {
        report::print(&results, args.sweep, output)?;
    }
    let table = results.table();
    let unmeasured = table.places().filter(|place| results.cell(*place).unmeasured.is_some()).count();
    if unmeasured == 0 {
        return Ok(Outcome::Held);
    }
    let all = table.places().count();
    output.flush()?;
    warn(&say!(
        "{unmeasured} of {all} cells could not be measured; the output says why",
        "{all} 格中有 {unmeasured} 格无法测量；原因见输出"
    ));
    let is_contradictory = table.rows.iter().any(|row| (table.question.objection)(&table.numbers, row).is_some());
    Ok(if is_contradictory { Outcome::Incomplete } else { Outcome::Undecided })
}

/// The table of a question's name, or of an address with or without the site before it.
fn table_of(asked: &str) -> Result<Table, Failure> {
    let route = asked.trim().split_once(ADDRESS).map(|(_, route)| route);
    let text = route.unwrap_or(asked.trim());
    let (id, query) = text.split_once('?').unwrap_or((text, ""));
    let id = id.trim_matches('/');
    // The address of the page itself shows the first question.
    let found = match route {
        Some(_) if id.is_empty() => Some(QUESTIONS[0]),
        Some(_) => question(unstuck(id)),
        None => question(id),
    };
    let Some(found) = found else {
        let ids: Vec<&str> = QUESTIONS.iter().map(|question| question.listed.id).collect();
        let hint = select::hint(id, &ids);
        return Err(Failure::Input(say!("there is no question `{id}`; {hint}", "没有 `{id}` 这个问题；{hint}")));
    };
    accepted(Table::read(found, query))
}

/// A page goes on with a default where something is wrong. A script would not notice that, so the command stops.
fn accepted(reading: Reading) -> Result<Table, Failure> {
    match reading.complaints.first() {
        Some(complaint) => Err(Failure::Input(complaint.wrong.get(lang()).to_owned())),
        None => Ok(reading.table),
    }
}

fn with_options(mut table: Table, args: &WhatIfArgs) -> Result<Table, Failure> {
    let question = table.question;
    for pair in &args.params {
        let Some((key, value)) = pair.split_once('=').map(|(key, value)| (key.trim(), value)) else {
            return Err(Failure::Input(say!(
                "`{pair}` has no value; write `--param KEY=VALUE`",
                "`{pair}` 没有值；请写成 `--param 键=值`"
            )));
        };
        if question.options.iter().any(|spec| spec.key == key) {
            let syntax = row_syntax(question);
            return Err(Failure::Input(say!(
                "`{key}` is a setting of each row; write the rows as `--row {syntax}`",
                "`{key}` 是每一行各自的设置；请按 `--row {syntax}` 写出各行"
            )));
        }
        let Some(spec) = question.numbers.iter().find(|spec| spec.key == key) else {
            let (id, keys) = (question.listed.id, Vec::from_iter(question.numbers.iter().map(|spec| spec.key)));
            let hint = select::hint(key, &keys);
            return Err(Failure::Input(say!(
                "`{id}` has no number `{key}`; {hint}",
                "`{id}` 没有 `{key}` 这一项；{hint}"
            )));
        };
        table.numbers.read(spec, value).map_err(|wrong| Failure::Input(wrong.get(lang()).to_owned()))?;
    }
    if !args.rows.is_empty() {
        let pairs = args.rows.iter().map(|row| ("row".to_owned(), row.clone()));
        table.rows = accepted(Table::read_pairs(question, pairs))?.rows;
    }
    table.seed = args.seed.map_or(table.seed, u64::from);
    Ok(table)
}

/// Runs the cells on all cores. Within a cell the trials go in order, so none follows one that was not measured.
fn run_all(results: &mut Results, wanted: &[(Place, u8)]) {
    let (table, places): (_, Vec<Place>) = (results.table(), kit::distinct(wanted.iter().map(|(place, _)| *place)));
    let bar = progress(table.question.listed.id, places.len() as u64);
    let run_cell = |place: &Place| {
        let mut outcomes = Vec::new();
        for trial in 0..table.question.trials {
            outcomes.push(table.run(*place, trial, &|id| lessons::find(id).map(|entry| entry.opening)));
            if outcomes.last().is_some_and(Result::is_err) {
                break;
            }
        }
        bar.inc(1);
        outcomes
    };
    let cells: Vec<_> = places.par_iter().map(run_cell).collect();
    bar.finish_and_clear();
    for (place, outcomes) in places.into_iter().zip(cells) {
        for (outcome, trial) in outcomes.into_iter().zip(0..) {
            results.take(place, trial, outcome);
        }
    }
}

fn link(trial: &Trial) -> String {
    page_link(&trial.lesson, &trial.link)
}

fn row_syntax(question: &Question) -> String {
    question.options.iter().map(|spec| spec.key).collect::<Vec<_>>().join(",")
}

fn list(args: &WhatIfArgs, output: &mut Output) -> Result<(), Failure> {
    if args.json {
        let question_json = |question: &&Question| {
            json!({
                "question": question.listed.id,
                "title": question.listed.title.get(lang()),
                "params": question.numbers.iter().map(|spec| param(&shown(spec))).collect::<Value>(),
                "settings": question.options.iter().map(|spec| param(&shown(spec))).collect::<Value>(),
                "rows": question.rows,
            })
        };
        let all: Value = QUESTIONS.iter().map(question_json).collect();
        return Ok(output.json(&json!({ "engine": ENGINE_VERSION, "questions": all }))?);
    }
    for question in QUESTIONS {
        output.line(&format!("{}  {}", question.listed.id, question.listed.title.get(lang())))?;
        for spec in question.numbers {
            output.line(&format!("    --param {}", param_line(&shown(spec))))?;
        }
        output.line(&format!("    --row {}", row_syntax(question)))?;
        for spec in question.options {
            output.line(&format!("        {}", param_line(&shown(spec))))?;
        }
        let rows = question.rows.join(" --row ");
        output.line(&say!("        by default: --row {rows}", "        默认：--row {rows}"))?;
    }
    Ok(())
}
