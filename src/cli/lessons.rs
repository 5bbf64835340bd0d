//! `netsplit lessons`: lists the lessons available to run.

use super::args::LessonsArgs;
use super::offers::{self, Offer, Verb};
use super::output::{Colour, Output};
use super::select::with_unit;
use super::words::{lang, say};
use super::{Failure, Outcome, json, variants};
use crate::lessons::{self, Entry, SEED};
use crate::session::{Param, ParamKind, Params, Part, Rule, rules};
use crate::sim::{ENGINE_VERSION, Micros};
use crate::strings::HomeStrings;
use crate::strings::values;
use serde_json::{Value, json};

pub(super) fn list(args: &LessonsArgs, output: &mut Output) -> Result<Outcome, Failure> {
    if args.json {
        let lesson = |entry| lesson_json(entry, args.variants);
        let lessons: Vec<Value> = lessons::all().iter().map(lesson).collect();
        output.json(&json!({ "engine": ENGINE_VERSION, "lessons": lessons }))?;
        return Ok(Outcome::Held);
    }
    for entry in lessons::all() {
        let about = entry.about;
        let (stage, _) = values::stage(HomeStrings::of(lang()), about.stage);
        let stage = output.paint(stage, Colour::Dim);
        let (title, summary) = (about.title.get(lang()), lessons::summary(about, lang()));
        output.line(&format!("{}  {title}  [{stage}]", about.id))?;
        output.line(&format!("    {summary}"))?;
        if args.variants {
            variants::print(entry, output)?;
            continue;
        }
        for spec in entry.params {
            output.line(&format!("    {}", param_line(spec)))?;
        }
        print_offers(entry, Verb::Request, &say!("requests", "请求"), output)?;
        print_offers(entry, Verb::Lie, &say!("lies", "说谎方式"), output)?;
    }
    Ok(Outcome::Held)
}

/// Prints a lesson's example requests or lies, grouped by the options that they need.
fn print_offers(entry: &Entry, verb: Verb, title: &str, output: &mut Output) -> Result<(), Failure> {
    let offers = offers::of_lesson(entry, verb);
    if offers.is_empty() {
        output.line(&say!("    {title}: none", "    {title}：无"))?;
    }
    for (options, acts) in offers::by_options(&offers) {
        output.line(&match options {
            "" => say!("    {title}:", "    {title}："),
            _ => say!("    {title} with {options}:", "    加上 {options} 时的{title}："),
        })?;
        for act in acts {
            output.line(&format!("        {act}"))?;
        }
    }
    Ok(())
}

fn offers_json(entry: &Entry, verb: Verb) -> Value {
    let offer = |offer: &Offer| json!({ "act": offer.act, "params": json::params(entry.params, &offer.params) });
    offers::of_lesson(entry, verb).iter().map(offer).collect()
}

fn lesson_json(entry: &Entry, has_variants: bool) -> Value {
    let about = entry.about;
    let mut value = json!({
        "id": about.id,
        "stage": json::stage_name(about.stage),
        "title": about.title.get(lang()),
        "summary": lessons::summary(about, lang()),
        "minutes": about.minutes,
        "params": entry.params.iter().map(json::param).collect::<Vec<_>>(),
        "requests": offers_json(entry, Verb::Request),
        "lies": offers_json(entry, Verb::Lie),
        "stories": stories_json(entry),
        "rules": rules(entry.params).iter().map(rule_json).collect::<Value>(),
    });
    if has_variants {
        value["variants"] = variants::json(entry);
    }
    value
}

/// One story for each track. A lesson without tracks has one story.
fn stories_json(entry: &Entry) -> Value {
    let story = |settings: &[(&str, i64)]| {
        let params = Params::defaults(entry.params).with_each(entry.params, settings);
        let run = params.and_then(|params| (entry.open)(params, SEED));
        let run = run.expect("a track has settings that its lesson allows");
        let cards: Vec<&str> = run.story().iter().map(|card| card.id).collect();
        let zones = run.staging(Micros::ZERO, None, lang()).zones;
        json!({ "cards": cards, "zones": !zones.is_empty() })
    };
    match (entry.tracks)() {
        [] => json!([story(&[])]),
        tracks => tracks.iter().map(|track| story(track.params)).collect(),
    }
}

fn rule_json(rule: &Rule) -> Value {
    let needed = rule.lines.iter().filter(|line| line.part == Part::Needed);
    let needed: Vec<&str> = needed.map(|line| line.id).collect();
    json!({ "id": rule.id, "needed": needed })
}

/// Lists the lines from which a learner can assemble a rule of the protocol, as in `vote: once, disk`.
fn lines_of(rule: &Rule) -> String {
    let lines: Vec<&str> = rule.lines.iter().map(|line| line.id).collect();
    format!("{}: {}", rule.id, lines.join(", "))
}

/// Describes a parameter as `key=default  (values): help`.
pub(super) fn param_line(spec: &Param) -> String {
    let default = spec.word(spec.default);
    let values = match &spec.kind {
        ParamKind::Choice(choices) => choices.iter().map(|choice| choice.name).collect::<Vec<_>>().join(", "),
        ParamKind::Range(low, high, unit) => {
            let high = with_unit(*high, unit);
            say!("{low} to {high}", "{low} 到 {high}")
        }
        ParamKind::Flag => "on, off".to_owned(),
        ParamKind::Rule(rules) => rules.iter().map(lines_of).collect::<Vec<_>>().join("; "),
        ParamKind::Span(low, high, unit) => {
            let high = with_unit(*high, unit);
            say!("LOW-HIGH from {low} to {high}", "下限-上限，在 {low} 到 {high} 之间")
        }
    };
    let (key, help) = (spec.key, spec.help.get(lang()));
    say!("{key}={default}  ({values}): {help}", "{key}={default}  可取 {values}：{help}")
}
