//! The web worker that checks a history. Its results are bounded in size, however long the history is.

use super::levels::Levels;
use crate::checks::linearizable::{Bound, LIMIT_DEFAULT, Limits, Report, Verdict};
use crate::histories::{
    Fields, LISTED_MAX, Marks, Object, Passage, Reading, Recording, Refusal, Wrong, clipped, legible, verdict_name,
};
use crate::i18n::{Lang, Text, fill};
use crate::strings::HistoryStrings;
use js_sys::Date;
use serde::{Deserialize, Serialize};
use std::cell::{Cell, OnceCell};

/// The most memory for a search, in millions of bytes.
const MB_MAX: u64 = 200;
/// The longest paragraph, in characters.
const CHARS_MAX: usize = 600;
/// The interval between two [`News::Alive`] messages.
const HEARTBEAT_MS: f64 = 200.0;

/// Sends encoded [`News`] to the page.
pub type Post = fn(Vec<u8>);

/// A message from the thread.
#[derive(Serialize, Deserialize)]
pub enum News {
    /// The search goes on.
    Alive,
    /// The history is not linearizable. The explanation follows.
    Fails,
    /// The result in English and in Chinese, so that a change of language needs no second search.
    Done(Box<[Finding; 2]>),
}

/// The result of a check, in one language.
#[derive(Default, Serialize, Deserialize)]
pub struct Finding {
    /// Warnings, and the reason for a refusal.
    pub problems: Vec<String>,
    /// `None` when the history was refused.
    pub verdict: Option<String>,
    /// The strongest weaker level, for a history that is not linearizable.
    pub level: String,
    pub summary: String,
    pub svg: String,
    pub passages: Vec<Paragraph>,
    /// The verdicts on weaker levels, each with its paragraphs.
    pub weaker: Vec<(String, Vec<Paragraph>)>,
}

/// A paragraph with the rows of its table.
pub type Paragraph = (String, Vec<[String; 3]>);

/// Reads a history as the form gives it: a blank initial value is none. `options` is the name of the model, and on a
/// second line which field is which.
pub fn read(text: &str, options: &str, initial: &str, warn: &mut dyn FnMut(Wrong)) -> Result<Recording, Problem> {
    with_reading(options, initial, |how| Recording::read_as(text, how, warn))
}

fn with_reading<T>(
    options: &str,
    initial: &str,
    read: impl FnOnce(&Reading<'_>) -> Result<T, Refusal>,
) -> Result<T, Problem> {
    let (_, fields) = options.split_once('\n').unwrap_or_default();
    let model = named_model(options);
    let how = Reading {
        model,
        initial: Some(initial).filter(|it| !it.trim().is_empty()),
        fields: &Fields::parse(fields).map_err(Problem::Fields)?,
        needs_times: !model.has_weaker_levels(),
        split_by: None,
    };
    read(&how).map_err(Problem::History)
}

/// The model that the options name.
fn named_model(options: &str) -> Object {
    let is_named = |it: &Object| Some(it.name()) == options.lines().next();
    Object::ALL.into_iter().find(is_named).unwrap_or(Object::ALL[0])
}

/// A warning, or the reason for a refusal.
pub enum Problem {
    History(Refusal),
    Fields(Text),
}

/// Checks a history and posts the news.
pub fn check(text: &str, options: &str, initial: &str, post: Post) {
    let send = |news: News| postcard::to_vec(&news).map_or((), post);
    let mut problems = Vec::new();
    let history = read(text, options, initial, &mut |warning| problems.push(Problem::History(warning.into())));
    let began_ms = Date::now();
    let last_heartbeat_ms = Cell::new(began_ms);
    // The search polls this deadline check, so it sends the heartbeats. It never expires: *Stop* ends the worker
    // instead.
    let is_late = || {
        if Date::now() - last_heartbeat_ms.get() >= HEARTBEAT_MS {
            last_heartbeat_ms.set(Date::now());
            send(News::Alive);
        }
        false
    };
    let limits = Limits { bytes: MB_MAX * 1_000_000, is_late: &is_late, ..Limits::of(LIMIT_DEFAULT) };
    let findings = history.and_then(|history| {
        if !history.has_success() {
            let undecided = |lang| Some(HistoryStrings::of(lang).undecided.to_owned());
            return Ok(Lang::ALL.map(|lang| Finding { verdict: undecided(lang), ..Finding::default() }));
        }
        let scopes = OnceCell::new();
        let on_failure = || {
            let check = || with_reading(options, initial, |how| Ok(history.check_scopes(text, how, &limits)?));
            if scopes.get_or_init(check).is_ok() {
                send(News::Fails);
            }
        };
        let report = (!history.is_untimed).then(|| history.check(&Limits { on_failure: &on_failure, ..limits }));
        scopes.into_inner().transpose()?;
        let seconds = (Date::now() - began_ms) / 1_000.0;
        let levels = Levels::of(&history, report.as_ref().map(|it| &it.verdict), &limits);
        let found = |lang| report.as_ref().map_or_else(|| untimed(lang), |it| finding(&history, it, seconds, lang));
        Ok(Lang::ALL.map(|lang| levels.added_to(found(lang), lang)))
    });
    let mut findings = findings.unwrap_or_else(|refusal| {
        problems.push(refusal);
        Default::default()
    });
    for (finding, lang) in findings.iter_mut().zip(Lang::ALL) {
        finding.problems = problems.iter().map(|it| problem(it, lang)).collect();
    }
    send(News::Done(Box::new(findings)));
}

pub fn problem(problem: &Problem, lang: Lang) -> String {
    let strings = HistoryStrings::of(lang);
    let words = match problem {
        Problem::Fields(why) => fill(strings.at_fields, &[why.get(lang)]),
        Problem::History(Refusal::Empty) => strings.empty.to_owned(),
        Problem::History(Refusal::History(Wrong { line, why })) => {
            fill(strings.at_line, &[&line.to_string(), why.get(lang)])
        }
        Problem::History(Refusal::Initial(why)) => fill(strings.at_initial, &[why.get(lang)]),
    };
    legible(&clipped(&words, CHARS_MAX))
}

/// What can be said of linearizability if only each client's order is known.
fn untimed(lang: Lang) -> Finding {
    let strings = HistoryStrings::of(lang);
    Finding { verdict: Some(strings.undecided.to_owned()), summary: strings.untimed.to_owned(), ..Finding::default() }
}

fn finding(history: &Recording, report: &Report, seconds: f64, lang: Lang) -> Finding {
    let (strings, verdict) = (HistoryStrings::of(lang), &report.verdict);
    let note = |words, number: u64| (fill(words, &[&number.to_string()]), Vec::new());
    let mut passages = match verdict {
        Verdict::GaveUp(Bound::Memory) => vec![note(strings.at_memory, MB_MAX)],
        Verdict::GaveUp(_) => vec![note(strings.at_limit, LIMIT_DEFAULT)],
        _ => Vec::new(),
    };
    let explained = history.explain(verdict, &|value| fill(strings.set_initial, &[value]), lang);
    passages.extend(paragraphs(history, explained, lang));
    Finding {
        verdict: Some(verdict_name(verdict, lang).to_owned()),
        summary: history.summary(report, seconds, lang),
        svg: history.svg(Marks::Verdict(verdict), lang),
        passages,
        ..Finding::default()
    }
}

pub fn paragraphs(history: &Recording, passages: Vec<Passage<'_>>, lang: Lang) -> Vec<Paragraph> {
    let cells = |index: &usize| {
        let row = history.row(*index, lang);
        [row.label(), row.client(lang), row.span(lang)]
    };
    let mut all = Vec::new();
    for passage in passages {
        let rows = passage.places.iter().take(LISTED_MAX).map(cells).collect();
        all.push((clipped(&passage.words, CHARS_MAX), rows));
        let more = passage.places.len().saturating_sub(LISTED_MAX);
        if more > 0 {
            let words = fill(HistoryStrings::of(lang).more, &[&more.to_string()]);
            all.push((words, Vec::new()));
        }
    }
    all
}
