//! `netsplit compare`: runs side by side, with the costs and benefits of each.

use super::args::CompareArgs;
use super::output::{Colour, Output, aligned_right, padded};
use super::run::{page_link, refuse_code};
use super::words::{lang, say};
use super::{Failure, Outcome, select, warn};
use crate::lessons::{self, COMPARISONS, Compared, Opening, longest_unserved};
use crate::session::words::{Limit, link_value, link_words, print_span};
use crate::session::{LinkError, Session, SideBySide, Tally, lesson_of};
use crate::sim::ENGINE_VERSION;
use serde_json::{Value, json};
use unicode_width::UnicodeWidthStr;

pub(super) fn compare(args: &CompareArgs, output: &mut Output) -> Result<Outcome, Failure> {
    let (names, compared) = match &args.what[..] {
        [] => {
            list(args, output)?;
            return Ok(Outcome::Held);
        }
        [name] => known(name)?,
        links => of_links(links)?,
    };
    let mut runs = compared.begin(args.seed.unwrap_or(compared.seed));
    runs.advance(args.until, u32::MAX);
    for (name, (run, _)) in names.iter().zip(runs.sides()) {
        for warning in run.old_rules_warnings(lang()) {
            warn(&say!("{name}: {warning}", "{name}：{warning}"));
        }
    }
    if args.json {
        output.json(&report_json(&names, &runs))?;
    } else {
        report(&names, &runs, output)?;
    }
    let Some(limit) = runs.sides().find_map(|(run, _)| Limit::of(&run.status())) else {
        return Ok(Outcome::Held);
    };
    let (now, limit) = (print_span(runs.now()), limit.words(lang()));
    warn(&say!(
        "the runs ended at {now}, when one of them reached {limit}; write an earlier `--until`",
        "有一次运行达到了{limit}，所有运行都在 {now} 结束；请用 `--until` 写一个更早的时刻"
    ));
    Ok(Outcome::Undecided)
}

fn opening(id: &str) -> Option<&'static Opening> {
    lessons::find(id).map(|entry| entry.opening)
}

/// One of the site's own comparisons, with the names of its runs.
fn known(name: &str) -> Result<(Vec<String>, Compared), Failure> {
    let found = COMPARISONS.iter().find(|comparison| comparison.id == name);
    let Some(comparison) = found else {
        let names: Vec<&str> = COMPARISONS.iter().map(|comparison| comparison.id).collect();
        let hint = select::hint(name, &names);
        return Err(Failure::Input(say!(
            "there is no comparison `{name}`; {hint}, or give the links of several runs",
            "没有 `{name}` 这个比较；{hint}，或者给出几次运行的链接"
        )));
    };
    let names = comparison.sides.iter();
    let names = names.map(|side| side.name.get(lang()).to_owned());
    let compared = Compared::known(comparison, &opening).expect("tests hold the settings");
    Ok((names.collect(), compared))
}

/// A comparison of the runs behind these links, named by what differs.
fn of_links(links: &[String]) -> Result<(Vec<String>, Compared), Failure> {
    let refused = |error: &LinkError| Failure::Input(link_words(error, None, lang()));
    let mut runs = Vec::new();
    for link in links.iter().map(|link| link_value(link)) {
        refuse_code(link)?;
        let lesson = lesson_of(link).map_err(|error| refused(&error))?;
        runs.push((select::lesson(&lesson)?.opening, link));
    }
    let compared = Compared::of_links(runs).map_err(|error| refused(&error))?;
    Ok((compared.names(lang()), compared))
}

fn list(args: &CompareArgs, output: &mut Output) -> Result<(), Failure> {
    if args.json {
        let comparison = |comparison: &lessons::Comparison| json!({ "comparison": comparison.id, "title": comparison.title.get(lang()) });
        let all: Vec<Value> = COMPARISONS.iter().map(comparison).collect();
        return Ok(output.json(&json!({ "engine": ENGINE_VERSION, "comparisons": all }))?);
    }
    for comparison in &COMPARISONS {
        output.line(&format!("{}  {}", comparison.id, comparison.title.get(lang())))?;
        let happens = output.paint(comparison.happens.get(lang()), Colour::Dim);
        output.line(&format!("    {happens}"))?;
    }
    Ok(())
}

fn report(names: &[String], runs: &SideBySide, output: &mut Output) -> Result<(), Failure> {
    let mut rows = vec![[
        String::new(),
        say!("messages", "消息数"),
        say!("bytes", "字节数"),
        say!("answers", "答复数"),
        say!("longest without an answer", "最长多久没有答复"),
        say!("served", "成功"),
        say!("failed", "失败"),
        say!("fallbacks", "改用备用"),
        say!("pending", "未结束"),
        say!("longest with none served", "最长多久没有请求成功"),
    ]];
    for (name, (run, tally)) in names.iter().zip(runs.sides()) {
        rows.push([
            name.clone(),
            tally.messages.to_string(),
            tally.bytes.to_string(),
            tally.answers.to_string(),
            print_span(tally.silence(run.status().now)),
            tally.served.to_string(),
            tally.failed.to_string(),
            tally.fallbacks.to_string(),
            tally.pending.to_string(),
            longest_unserved(run, tally).map_or_else(|| "-".to_owned(), print_span),
        ]);
    }
    let width = |column: usize| rows.iter().map(|row| row[column].width()).max();
    let widths: Vec<usize> = (0..rows[0].len()).filter_map(width).collect();
    for row in &rows {
        let mut line = padded(&row[0], widths[0]);
        for (cell, width) in row.iter().zip(&widths).skip(1) {
            line += &format!("  {}", aligned_right(cell, *width));
        }
        output.line(line.trim_end())?;
    }
    for (run, _) in runs.sides() {
        if let Ok(link) = run.link() {
            output.line(&page_link(run.about().id, &link))?;
        }
    }
    Ok(())
}

fn report_json(names: &[String], runs: &SideBySide) -> Value {
    let side = |(name, (run, tally)): (&String, (&Session, &Tally))| {
        json!({
            "name": name,
            "lesson": run.about().id,
            "messages": tally.messages,
            "bytes": tally.bytes,
            "answers": tally.answers,
            "silence_us": tally.silence(run.status().now).0,
            "served": tally.served,
            "failed": tally.failed,
            "fallbacks": tally.fallbacks,
            "pending": tally.pending,
            "unserved_us": longest_unserved(run, tally).map(|time| time.0),
            "link": run.link().ok(),
        })
    };
    let sides: Vec<Value> = names.iter().zip(runs.sides()).map(side).collect();
    json!({ "engine": ENGINE_VERSION, "runs": sides })
}
