//! A table and its sweep as JSON.

use super::link;
use crate::cli::words::lang;
use crate::sim::ENGINE_VERSION;
use crate::what_if::{Fate, Figures, Place, Results, Safest, Size, Trial, Values, word};
use serde_json::{Value, json};

pub(super) fn results(results: &Results, with_sweep: bool) -> Value {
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
            "sweep": with_sweep.then(|| sweep_json(results, row)),
        })
    };
    json!({
        "engine": ENGINE_VERSION,
        "question": table.question.listed.id,
        "params": values_json(&table.numbers),
        "seed": table.seed,
        "remark": table.remark(lang()),
        "verdict": verdict,
        "words": results.sentence(lang()).map(|sentence| sentence.whole(lang())),
        "assumptions": table.question.assumptions.iter().map(|text| text.get(lang())).collect::<Value>(),
        "note": results.caveat(lang()),
        "page": table.hash(None),
        "rows": table.rows.iter().enumerate().map(row_json).collect::<Value>(),
    })
}

fn sweep_json(results: &Results, row: usize) -> Value {
    let table = results.table();
    let point =
        |size: &Size| json!({ "size": size.ms, "cell": cell_json(results, Place { row, incident: size.column }) });
    json!({
        "param": table.question.sweep.as_ref().map(|sweep| sweep.key),
        "words": results.reach(row, lang()),
        "points": table.sizes().iter().map(point).collect::<Value>(),
    })
}

fn values_json(values: &Values) -> Value {
    values.iter().map(|(spec, value)| (spec.key, word(spec, value))).collect()
}

fn cell_json(results: &Results, place: Place) -> Value {
    let (table, cell) = (results.table(), results.cell(place));
    let incident = table.incident(place);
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
        "title": table.title(place, lang()),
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
