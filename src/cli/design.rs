//! `netsplit design`: the scorecard of a design.
//!
//! A design is a set of `Choices` for a web shop, which cost coins. A `Level`, or a client's *brief*, sets the budget
//! and the incidents to survive. The scorecard has one `Cell` of results for each incident.

use super::args::DesignArgs;
use super::output::{Colour, Output, padded};
use super::run::page_link;
use super::words::{lang, say};
use super::{Failure, Outcome, json, select};
use crate::lessons::design::OPENING;
use crate::lessons::design::scorecard::{Address, Cause, Cell, Choice, Choices, Incident, Level, SEED};
use crate::session::Params;
use crate::sim::digest_hex;
use rayon::prelude::*;
use serde_json::{Value, json};

/// The width of the column of incidents.
const NAME_WIDTH: usize = 10;

/// The result of running the design through one incident.
struct IncidentResult {
    incident: Incident,
    cell: Cell,
    digest: u64,
    /// The address of the run at its verdict.
    link: String,
}

/// The choices, for the end of `--help`.
pub(super) fn choices() -> String {
    let line = |choice: Choice| {
        let (param, level) = (choice.param(), choice.level());
        let value = |value: u8| {
            let price = Choices::default().with(choice, value).price(choice);
            format!("{} ({price})", param.word(value.into()))
        };
        format!("\n  {:<9} {level}  {}", param.key, Vec::from_iter(choice.values().map(value)).join(", "))
    };
    let heading = say!(
        "The choices, each with its first level, its values and their prices. A standby costs as much as the database.\n`standby=raft` adds two copies. It and `zones=3` are only for briefs.",
        "各个选项，以及它从哪一关起可选、可取的值和价格。备库的价格与数据库相同。\n`standby=raft` 增加两份副本；它和 `zones=3` 只能用于委托。"
    );
    heading + &String::from_iter(Choice::all().map(line))
}

pub(super) fn design(args: &DesignArgs, output: &mut Output) -> Result<Outcome, Failure> {
    let level = args.brief.as_ref().map_or_else(|| Level::parse(args.level.trim()), |id| Level::parse_brief(id.trim()));
    let level = level.map_err(|why| Failure::Input(why.get(lang()).to_owned()))?;
    let choices = parse_choices(&args.params)?;
    if let Some(why) = level.refusal(choices) {
        return Err(Failure::Input(why.get(lang()).to_owned()));
    }
    let cells: Vec<IncidentResult> =
        level.incidents().par_iter().map(|incident| run_incident(level, choices, *incident)).collect();
    let is_won = level.affords(choices) && cells.iter().all(|it| it.cell.reason.is_none());
    match args.json {
        true => output.json(&scorecard_json(level, choices, is_won, &cells))?,
        false => print(level, choices, &cells, output)?,
    }
    Ok(if is_won { Outcome::Held } else { Outcome::Violated })
}

/// Parses the `--param` pairs. Only the design's choices, which come first among the lesson's parameters, are allowed.
fn parse_choices(pairs: &[String]) -> Result<Choices, Failure> {
    let specs = &OPENING.params[..Choice::all().count()];
    let params = select::with_all(("design", specs), Params::defaults(specs), pairs)?;
    Ok(Choices::of(&params))
}

fn run_incident(level: Level, choices: Choices, incident: Incident) -> IncidentResult {
    let trial = level.trial(choices, incident, SEED);
    let cell = trial.cell();
    let run = trial.session(&OPENING, cell.request).expect("an incident strikes only nodes that the design has");
    let link = page_link(OPENING.about.id, &run.link().expect("an incident has a few acts"));
    IncidentResult { incident, cell, digest: run.digest(), link }
}

fn print(level: Level, choices: Choices, cells: &[IncidentResult], output: &mut Output) -> Result<(), Failure> {
    if let Some(brief) = level.brief() {
        output.line(&(brief.targets.words(lang()) + "\n"))?;
    }
    for IncidentResult { incident, cell, link, .. } in cells {
        let verdict = match cell.reason {
            None => output.paint(&say!("passed", "通过"), Colour::Good),
            Some(_) => output.paint(&say!("FAILED", "失败"), Colour::Bad),
        };
        let (pages, orders, Cell { lost, twice, order_ms, .. }) = (cell.pages.percent(), cell.orders.percent(), cell);
        let mut figures = say!(
            "pages {pages} %, orders {orders} %, lost {lost}, charged twice {twice}, {order_ms} ms an order",
            "页面 {pages}%，订单 {orders}%，丢失 {lost} 笔，重复扣款 {twice} 笔，每笔订单 {order_ms} ms"
        );
        if level.brief().is_some() {
            figures +=
                &say!(", 95 % within {} ms, unpaid {}", "，95% 在 {} ms 内，未付款 {} 笔", cell.slow_ms, cell.unpaid);
        }
        output.line(&format!("{}{verdict}  {figures}", padded(incident.name(lang()), NAME_WIDTH)))?;
        let remark = incident.remark(choices, lang()).map(str::to_owned);
        let lines = [
            remark,
            cell.explanation(choices, lang()),
            cell.charged_failures(lang()),
            Some(output.paint(link, Colour::Dim)),
        ];
        for line in lines.into_iter().flatten() {
            output.line(&format!("{}{line}", padded("", NAME_WIDTH)))?;
        }
    }
    let (passed, all, coins) =
        (cells.iter().filter(|it| it.cell.reason.is_none()).count(), cells.len(), choices.coins());
    let spent = match level.budget() {
        Some(budget) => say!("{coins} of {budget} coins", "花费 {coins} 枚金币，预算 {budget} 枚"),
        None => say!("{coins} coins", "花费 {coins} 枚金币"),
    };
    let verdict = match (passed == all, level.affords(choices)) {
        (true, true) if level.brief().is_some() => say!("The brief is met.", "委托完成。"),
        (_, true) if level.brief().is_some() => say!("The brief is not met.", "没有完成委托。"),
        (_, false) if level.brief().is_some() => {
            say!("The brief is not met: the design is over the budget.", "没有完成委托：设计超出了预算。")
        }
        (true, true) => say!("The level is won.", "过关。"),
        (_, false) => say!("The level is not won: the design is over the budget.", "没有过关：设计超出了预算。"),
        (false, true) => say!("The level is not won.", "没有过关。"),
    };
    output.line(&say!(
        "\n{passed} of {all} passed, with {spent}. {verdict}",
        "\n{all} 项中通过 {passed} 项，{spent}。{verdict}"
    ))?;
    for IncidentResult { incident, cell, .. } in cells.iter().filter(|_| passed == all && level.affords(choices)) {
        if let Some(failures) = cell.charged_failures(lang()) {
            output.line(&say!(
                "What it gives up in {}: {failures}",
                "它在“{}”中的代价：{failures}",
                incident.name(lang())
            ))?;
        }
    }
    Ok(output.line(&Address::of(level, choices).hash(None))?)
}

fn scorecard_json(level: Level, choices: Choices, is_won: bool, cells: &[IncidentResult]) -> Value {
    let address = Address::of(level, choices);
    let cell = |IncidentResult { incident, cell, digest, link }: &IncidentResult| {
        let cause = |it: &Cause| json!({ "target": it.target, "reason": it.reason, "why": cell.explanation_of(*it, choices, lang()) });
        json!({
            "incident": incident.id(),
            "passed": cell.reason.is_none(),
            "reason": cell.reason,
            "why": cell.explanation(choices, lang()),
            "causes": cell.causes.iter().map(cause).collect::<Value>(),
            "remark": incident.remark(choices, lang()),
            "pages_percent": cell.pages.percent(),
            "orders_percent": cell.orders.percent(),
            "lost": cell.lost,
            "charged_twice": cell.twice,
            "order_ms": cell.order_ms,
            "slow_ms": cell.slow_ms,
            "unpaid": cell.unpaid,
            "failed_but_charged": cell.failed_but_charged,
            "digest": digest_hex(*digest),
            "link": link,
            "page": Address { cell: Some(*incident), is_watched: true, ..address }.hash(None),
        })
    };
    json!({
        "level": level.brief().is_none().then(|| level.number()),
        "brief": level.brief().map(|_| level.name()),
        "design": json::params(&OPENING.params[..Choice::all().count()], &choices.params()),
        "coins": choices.coins(),
        "budget": level.budget(),
        "won": is_won,
        "page": address.hash(None),
        "cells": cells.iter().map(cell).collect::<Value>(),
    })
}
