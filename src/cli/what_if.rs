//! `netsplit what-if`: prints a table of options against incidents. Its figures and words are those of the page.

use super::lessons::param_line;
use super::output::{Colour, Output, padded, progress};
use super::run::page_link;
use super::value::within;
use super::words::{lang, say};
use super::{Failure, Outcome, json, select, warn};
use crate::homework::query::unstuck;
use crate::lessons;
use crate::session::Params;
use crate::sim::ENGINE_VERSION;
use crate::what_if::listing::ADDRESS;
use crate::what_if::{
    Fate, Figures, Place, QUESTIONS, Question, Reading, Results, Safest, Table, Tone, Trial, Values, question,
};
use rayon::prelude::*;
use serde_json::{Value, json};
use unicode_width::UnicodeWidthStr;

/// Headings are wrapped at about this width, so that most tables fit a terminal.
const HEADING_WIDTH: usize = 20;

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
    let results = run_all(with_options(table_of(asked)?, args)?);
    if args.csv {
        output.text(&results.csv(&link, lang()))?;
    } else if args.json {
        output.json(&results_json(&results))?;
    } else {
        report(&results, output)?;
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
    let (id, specs) = (question.listed.id, question.numbers);
    let mut keys = args.params.iter().filter_map(|pair| pair.split('=').next());
    if let Some(key) = keys.find(|key| question.options.iter().any(|spec| spec.key == key.trim())) {
        let syntax = row_syntax(question);
        return Err(Failure::Input(say!(
            "`{key}` is a setting of each row; write the rows as `--row {syntax}`",
            "`{key}` 是每一行各自的设置；请按 `--row {syntax}` 写出各行"
        )));
    }
    let so_far: Vec<(&str, i64)> = table.numbers.iter().map(|(spec, value)| (spec.key, value)).collect();
    let so_far = Params::defaults(specs).with_each(specs, &so_far).expect("the table's numbers were checked");
    let params = select::with_all((id, specs), so_far, &args.params)?;
    for spec in specs {
        table.numbers.set(spec.key, params.get(specs, spec.key));
    }
    if !args.rows.is_empty() {
        let pairs = args.rows.iter().map(|row| ("row".to_owned(), row.clone()));
        table.rows = accepted(Table::read_pairs(question, pairs))?.rows;
    }
    table.seed = args.seed.map_or(table.seed, u64::from);
    Ok(table)
}

/// Runs the cells on all cores. Within a cell the trials go in order, so none follows one that was not measured.
fn run_all(table: Table) -> Results {
    let places: Vec<Place> = table.places().collect();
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
    let mut results = Results::new(table);
    for (place, outcomes) in places.into_iter().zip(cells) {
        for (outcome, trial) in outcomes.into_iter().zip(0..) {
            results.take(place, trial, outcome);
        }
    }
    results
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
                "params": question.numbers.iter().map(json::param).collect::<Value>(),
                "settings": question.options.iter().map(json::param).collect::<Value>(),
                "rows": question.rows,
            })
        };
        let all: Value = QUESTIONS.iter().map(question_json).collect();
        return Ok(output.json(&json!({ "engine": ENGINE_VERSION, "questions": all }))?);
    }
    for question in QUESTIONS {
        output.line(&format!("{}  {}", question.listed.id, question.listed.title.get(lang())))?;
        for spec in question.numbers {
            output.line(&format!("    --param {}", param_line(spec)))?;
        }
        output.line(&format!("    --row {}", row_syntax(question)))?;
        for spec in question.options {
            output.line(&format!("        {}", param_line(spec)))?;
        }
        let rows = question.rows.join(" --row ");
        output.line(&say!("        by default: --row {rows}", "        默认：--row {rows}"))?;
    }
    Ok(())
}

fn report(results: &Results, output: &mut Output) -> Result<(), Failure> {
    let table = results.table();
    let question = table.question;
    output.line(question.listed.title.get(lang()))?;
    output.line(&table.filled(&question.sentence, lang()))?;
    if let Some(sentence) = results.sentence(lang()) {
        output.line(&format!("\n{}", sentence.whole(lang())))?;
    }
    print_table(results, output)?;
    let reasons = table.places().filter_map(|place| results.cell(place).unmeasured.as_ref());
    for reason in kit::distinct(reasons.map(|reason| reason.0.get(lang()))) {
        output.line(&say!("Not measured: {reason}", "未测量：{reason}"))?;
    }
    output.line(&results.caveat(lang()))?;
    let numbers: Vec<String> =
        table.numbers.iter().map(|(spec, value)| format!("{}={}", spec.key, spec.word(value))).collect();
    let (numbers, syntax) = (numbers.join(", "), row_syntax(question));
    for line in [
        say!("Change a number with --param: {numbers}", "用 --param 修改数值：{numbers}"),
        say!("Give your own rows with --row {syntax}", "用 --row {syntax} 写出自己的各行"),
    ] {
        output.line(&output.paint(&line, Colour::Dim))?;
    }
    Ok(output.line(&table.hash(None))?)
}

/// A heading or a cell, as lines of text.
struct Block {
    lines: Vec<String>,
    colour: Option<Colour>,
}

impl Block {
    fn heading(text: &str) -> Self {
        let mut lines = vec![String::new()];
        for word in text.split_inclusive([' ', '，', '：']) {
            let line = lines.last_mut().expect("there is a first line");
            let precedes_unit = line.trim_end().ends_with(|letter: char| letter.is_ascii_digit());
            if line.is_empty() || precedes_unit || line.width() + word.trim_end().width() <= HEADING_WIDTH {
                line.push_str(word);
            } else {
                lines.push(word.to_owned());
            }
        }
        Self { lines: lines.iter().map(|line| line.trim_end().to_owned()).collect(), colour: None }
    }

    fn cell(results: &Results, place: Place) -> Self {
        let face = results.face(place, lang()).expect("every cell has been run");
        let (sign, colour) = match face.tone {
            Tone::Good => ("✓ ", Some(Colour::Good)),
            Tone::Warning => ("! ", Some(Colour::Warning)),
            Tone::Bad => ("✗ ", Some(Colour::Bad)),
            Tone::Plain => ("", None),
        };
        Self {
            lines: vec![format!("{sign}{}", face.large), face.small.unwrap_or_default(), face.cost.unwrap_or_default()],
            colour,
        }
    }
}

fn print_table(results: &Results, output: &mut Output) -> Result<(), Failure> {
    let table = results.table();
    let incidents = table.question.incidents;
    let headings = [&table.question.corner].into_iter().chain(incidents.iter().map(|incident| &incident.title));
    let mut rows: Vec<Vec<Block>> = vec![headings.map(|text| Block::heading(&table.filled(text, lang()))).collect()];
    for row in 0..table.rows.len() {
        let name = table.name(row, lang());
        let mut blocks = vec![Block { lines: vec![name.title, name.detail], colour: None }];
        blocks.extend((0..incidents.len()).map(|incident| Block::cell(results, Place { row, incident })));
        rows.push(blocks);
    }
    let width = |column: usize| rows.iter().flat_map(|row| &row[column].lines).map(|line| line.width()).max();
    let widths: Vec<usize> = (0..=incidents.len()).filter_map(width).collect();
    for row in &rows {
        output.line("")?;
        for index in 0..row.iter().map(|block| block.lines.len()).max().unwrap_or(0) {
            let mut line = String::new();
            for (block, width) in row.iter().zip(&widths) {
                let text = padded(block.lines.get(index).map_or("", String::as_str), width + 3);
                line += &match block.colour {
                    Some(colour) if index == 0 => output.paint(&text, colour),
                    _ => text,
                };
            }
            if !line.trim().is_empty() {
                output.line(line.trim_end())?;
            }
        }
    }
    Ok(output.line("")?)
}

fn results_json(results: &Results) -> Value {
    let table = results.table();
    let (verdict, safest) = match results.safest().expect("every cell has been run") {
        Safest::Unranked => ("unranked", Vec::new()),
        Safest::Unknown => ("unknown", Vec::new()),
        Safest::NoRow(_) => ("none", Vec::new()),
        Safest::TradeOff(edges) if edges.iter().all(|edge| edge.is_clear) => ("trade-off", Vec::new()),
        Safest::TradeOff(_) | Safest::Close(_) => ("close", Vec::new()),
        Safest::Rows(rows) => ("safest", rows),
    };
    let row_json = |(row, settings): (usize, &Values)| {
        let cells = table.places().filter(|place| place.row == row).map(|place| cell_json(results, place));
        json!({
            "row": settings.row_text(),
            "settings": values_json(settings),
            "label": table.name(row, lang()).phrase,
            "safest": safest.contains(&row),
            "cells": cells.collect::<Value>(),
        })
    };
    json!({
        "engine": ENGINE_VERSION,
        "question": table.question.listed.id,
        "params": values_json(&table.numbers),
        "seed": table.seed,
        "verdict": verdict,
        "words": results.sentence(lang()).map(|sentence| sentence.whole(lang())),
        "assumptions": table.question.assumptions.iter().map(|text| text.get(lang())).collect::<Value>(),
        "note": results.caveat(lang()),
        "page": table.hash(None),
        "rows": table.rows.iter().enumerate().map(row_json).collect::<Value>(),
    })
}

fn values_json(values: &Values) -> Value {
    values.iter().map(|(spec, value)| (spec.key, spec.word(value))).collect()
}

fn cell_json(results: &Results, place: Place) -> Value {
    let (table, cell) = (results.table(), results.cell(place));
    let incident = &table.question.incidents[place.incident];
    let trial_json = |trial: &Trial| {
        json!({
            "seed": table.case(place, trial.number).seed,
            "figures": figures_json(&Figures::of([trial])),
            "steps": trial.steps,
            "link": link(trial),
        })
    };
    let is_measured = cell.unmeasured.is_none();
    let theory = if is_measured { table.theory(place) } else { None };
    json!({
        "incident": incident.trouble.id(),
        "title": table.filled(&incident.title, lang()),
        "figures": is_measured.then(|| figures_json(&Figures::of(&cell.trials))),
        "why": cell.unmeasured.as_ref().map(|reason| reason.0.get(lang())),
        "theory": theory.map(|theory| theory.value),
        "page": table.hash(Some(place)),
        "trials": cell.trials.iter().map(trial_json).collect::<Value>(),
    })
}

fn figures_json(figures: &Figures) -> Value {
    if let Some(keys) = figures.keys {
        return json!({ "ratio": keys.value() });
    }
    json!({
        "due": figures.requests.len(),
        "served": figures.count(Fate::Served),
        "failed": figures.count(Fate::Failed),
        "old": figures.count(Fate::Old),
        "lost": figures.count(Fate::Lost),
        "median_us": figures.median().map(|time| time.0),
        "p99_us": figures.slow().map(|time| time.0),
        "longest_us": figures.longest().map(|time| time.0),
        "messages": figures.messages,
        "load": figures.load(),
        "needless_elections": figures.elections,
    })
}
