//! `netsplit lin`: whether recorded histories meet a consistency model, and why.

mod report;
mod several;
mod weaker;

use super::args::LinArgs;
use super::input::{self, Advice};
use super::output::Output;
use super::words::{file_words, lang, say};
use super::{Failure, Outcome, interrupt, warn};
use crate::checks::linearizable::{Limits, Verdict};
use crate::histories::{Fields, LinModel, Marks, Object, Reading, Recording, Refusal, Weaker, Wrong, legible};
use clap::ValueEnum;
use clap::builder::PossibleValue;
use report::Checked;
use serde_json::Value;
use std::cell::{OnceCell, RefCell};
use std::path::Path;
use std::time::Instant;

/// The largest history, in bytes.
const FILE_MAX: u64 = 64 << 20;

/// The values of `--consistency`.
#[derive(Copy, Clone, Debug, ValueEnum)]
pub(super) enum Consistency {
    Linearizable,
    Sequential,
    Causal,
}

impl ValueEnum for LinModel {
    fn value_variants<'a>() -> &'a [Self] {
        &Self::ALL
    }

    fn to_possible_value(&self) -> Option<PossibleValue> {
        Object::Of(*self).to_possible_value()
    }
}

impl ValueEnum for Object {
    fn value_variants<'a>() -> &'a [Self] {
        &Self::ALL
    }

    fn to_possible_value(&self) -> Option<PossibleValue> {
        Some(PossibleValue::new(self.name()).help(self.about().get(lang()).to_owned()))
    }
}

/// What the check of one file gave.
struct Finding {
    outcome: Outcome,
    /// With `--json`, the result. Any other form of it has been printed.
    json: Option<Value>,
}

pub(super) fn lin(args: &LinArgs, output: &mut Output) -> Result<Outcome, Failure> {
    let fields = Fields::parse(&args.field.join(","));
    let fields = fields.map_err(|why| Failure::Input(format!("--field: {}", why.get(lang()))))?;
    let [path] = &args.files[..] else {
        return several::lin(args, &fields, output);
    };
    let finding = check_file(path, args, &fields, output)?;
    if let Some(json) = &finding.json {
        output.json(json)?;
    }
    Ok(finding.outcome)
}

fn check_file(path: &Path, args: &LinArgs, fields: &Fields, output: &mut Output) -> Result<Finding, Failure> {
    let text = load(path)?;
    let options = Reading {
        model: args.model,
        initial: args.initial.as_deref(),
        fields,
        needs_times: matches!(args.consistency, Consistency::Linearizable),
        split_by: None,
    };
    let history = read(path, &text, &options)?;
    if !history.has_success() {
        let checked = Checked { file: path, args, history: &history, explored: 0, seconds: 0.0 };
        return Ok(Finding { outcome: Outcome::Undecided, json: checked.report_no_success(output)? });
    }
    let check_scopes = || within_limits(args, &|| (), |limits| history.check_scopes(&text, &options, limits));
    match args.consistency {
        Consistency::Linearizable => linearizable(args, (&history, path), &check_scopes, output),
        Consistency::Sequential => weaker::lin(Weaker::Sequential, args, (&history, path), output),
        Consistency::Causal => weaker::lin(Weaker::Causal, args, (&history, path), output),
    }
}

fn linearizable(
    args: &LinArgs,
    (history, file): (&Recording, &Path),
    check_scopes: &dyn Fn() -> Result<(), Wrong>,
    output: &mut Output,
) -> Result<Finding, Failure> {
    let began = Instant::now();
    // A negative verdict is printed from within the check, before the slower search for its explanation.
    let shared_output = RefCell::new(&mut *output);
    let printed = RefCell::new(Ok(()));
    let scopes = OnceCell::new();
    let on_failure = || {
        if scopes.get_or_init(check_scopes).is_ok() && !args.json && !args.svg {
            *printed.borrow_mut() = report::print_failure(file, args, &mut shared_output.borrow_mut());
        }
    };
    let report = within_limits(args, &on_failure, |limits| history.check(limits));
    printed.into_inner()?;
    if let Some(Err(wrong)) = scopes.into_inner() {
        return Err(Failure::Input(at_line(file, wrong)));
    }
    let checked = Checked { file, args, history, explored: report.explored, seconds: began.elapsed().as_secs_f64() };
    let mut json = None;
    if args.json {
        json = Some(checked.json(&report.verdict));
    } else if args.svg {
        output.line(&history.svg(Marks::Verdict(&report.verdict), lang()))?;
        if let Verdict::GaveUp(bound) = report.verdict {
            warn(&checked.undecided(bound));
        }
    } else {
        checked.print(&report.verdict, output)?;
    }
    let outcome = match report.verdict {
        Verdict::Linearizable(_) => Outcome::Held,
        Verdict::Not(_) => Outcome::Violated,
        Verdict::GaveUp(_) => Outcome::Undecided,
    };
    Ok(Finding { outcome, json })
}

/// Checks a history within the bounds that the options set.
fn within_limits<T>(args: &LinArgs, on_failure: &dyn Fn(), check: impl FnOnce(&Limits<'_>) -> T) -> T {
    let deadline = interrupt::Deadline::after(args.max_seconds);
    let is_late = || deadline.stop().is_some();
    let mut limits = Limits {
        bytes: args.max_mb.saturating_mul(1_000_000),
        is_late: &is_late,
        on_failure,
        ..Limits::of(args.limit)
    };
    if args.no_why {
        limits.effort = 0;
    }
    check(&limits)
}

/// A file's name for people.
fn name(file: &Path) -> String {
    legible(&file_words(file))
}

fn at_line(file: &Path, Wrong { line, why }: Wrong) -> String {
    let (file, why) = (name(file), why.get(lang()));
    say!("{file}, line {line}: {why}", "{file}，第 {line} 行：{why}")
}

/// Reads the history and prints its warnings.
fn read(file: &Path, text: &str, options: &Reading<'_>) -> Result<Recording, Failure> {
    let at = |wrong| at_line(file, wrong);
    let read = Recording::read_as(text, options, &mut |warning| warn(&at(warning)));
    read.map_err(|refusal| {
        Failure::Input(match refusal {
            Refusal::History(wrong) => at(wrong),
            Refusal::Initial(why) => format!("--initial: {}", why.get(lang())),
            Refusal::Empty => no_operation(&name(file)),
        })
    })
}

fn no_operation(file: &str) -> String {
    say!(
        "{file} contains no operation of a client; write a history as Jepsen's log, EDN or JSON, as `netsplit lin --help` shows",
        "{file}：其中没有客户端的操作；请把历史写成 Jepsen 的日志、EDN 或 JSON，格式见 `netsplit lin --help`"
    )
}

fn load(path: &Path) -> Result<String, Failure> {
    let advice = Advice {
        unreadable: say!(
            "write the path of a history, or `-` for standard input",
            "请写历史文件的路径，或用 `-` 表示标准输入"
        ),
        too_large: say!(
            "split it by key if it has several keys, or check only its beginning",
            "如果其中有多个键，请按键拆分，否则请只检查开头的一段"
        ),
    };
    input::text_without_guess(path, FILE_MAX, &advice)
}
