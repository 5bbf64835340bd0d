//! `netsplit lin` with several files. Each is a history of its own, and one that is refused does not stop the others.

use super::super::args::LinArgs;
use super::super::output::{Colour, Output};
use super::super::words::say;
use super::super::{Failure, Outcome, warn};
use super::report::{headline, json_name};
use super::{Finding, check_file};
use crate::histories::Fields;
use serde_json::json;
use std::io;
use std::path::Path;

pub(super) fn lin(args: &LinArgs, fields: &Fields, output: &mut Output) -> Result<Outcome, Failure> {
    check_usage(args)?;
    let mut outcomes = Vec::new();
    let mut results = Vec::new();
    for file in &args.files {
        let finding = match check_file(file, args, fields, output) {
            Err(Failure::Input(why)) => refused(file, &why, args, output)?,
            other => other?,
        };
        outcomes.push(finding.outcome);
        match finding.json {
            Some(result) => results.push(result),
            None => output.line("")?,
        }
        // The next file's warnings must not overtake this verdict.
        output.flush()?;
    }
    if args.json {
        output.json(&json!({"files": results}))?;
    } else {
        output.line(&tally(&outcomes, args))?;
    }
    let gravest_first = [Outcome::Incomplete, Outcome::Violated, Outcome::Undecided];
    Ok(gravest_first.into_iter().find(|outcome| outcomes.contains(outcome)).unwrap_or(Outcome::Held))
}

fn check_usage(args: &LinArgs) -> Result<(), Failure> {
    if args.svg {
        return Err(Failure::Input(say!(
            "`--svg` draws one history; give one file",
            "`--svg` 只能画一段历史；请只给出一个文件"
        )));
    }
    if args.files.iter().filter(|file| file.as_os_str() == "-").count() > 1 {
        return Err(Failure::Input(say!(
            "standard input can be read only once; write one `-`",
            "标准输入只能读取一次；请只写一个 `-`"
        )));
    }
    Ok(())
}

/// Reports a file that cannot be checked.
fn refused(file: &Path, why: &str, args: &LinArgs, output: &mut Output) -> io::Result<Finding> {
    warn(why);
    let mut result = None;
    if args.json {
        result = Some(json!({
            "file": json_name(file),
            "model": args.model.name(),
            "consistency": args.consistency.id(),
            "verdict": "refused",
            "why": why,
        }));
    } else {
        let verdict = output.paint(&say!("refused", "无法检查"), Colour::Bad);
        output.line(&headline(&verdict, file, args))?;
    }
    Ok(Finding { outcome: Outcome::Incomplete, json: result })
}

fn tally(outcomes: &[Outcome], args: &LinArgs) -> String {
    let count = |outcome: Outcome| outcomes.iter().filter(|it| **it == outcome).count();
    let (all, level) = (outcomes.len(), args.consistency.words());
    let (held, violated) = (count(Outcome::Held), count(Outcome::Violated));
    let (undecided, refused) = (count(Outcome::Undecided), count(Outcome::Incomplete));
    say!(
        "{all} files: {held} {level}, {violated} not, {undecided} undecided, {refused} refused.",
        "共 {all} 个文件：{held} 个{level}，{violated} 个不{level}，{undecided} 个尚无结论，{refused} 个无法检查。"
    )
}
