//! `netsplit check`: a student's Python as the node of an assignment, under random faults.

use super::args::CheckArgs;
use super::input::{self, one_line};
use super::interpreter::Interpreter;
use super::interrupt::Stop;
use super::output::{Colour, Output, padded, progress};
use super::run::page_link;
use super::words::{file_words, io_words, lang, say};
use super::{Failure, Outcome, json, select, steps, warn};
use crate::homework::code;
use crate::session::Session;
use crate::sim::{ENGINE_VERSION, digest_hex};
use serde_json::{Value, json};
use std::ops::Range;
use std::path::Path;
use workshop::{Assignment, Checker, LISTED, Report, SOURCE_BYTES_MAX, Trace, line_of};

/// Enough for the longest allowed program, in any encoding.
const FILE_BYTES_MAX: u64 = 1 << 20;

/// A check that has been made.
struct CheckResult<'a> {
    assignment: &'static Assignment,
    file: &'a Path,
    seeds: Range<u64>,
    report: Report,
    /// The failing run, played to its end; `None` if no run failed.
    run: Option<Box<Session>>,
    /// The trace of the failing run. If none failed and `--trace` is given, the trace of a run without faults.
    trace: Trace,
    is_traced: bool,
}

/// The end of the command's help.
pub(super) fn assignments() -> String {
    let width = LISTED.iter().map(|it| it.id.len()).max().unwrap_or(0);
    let mut text = say!("Assignments:", "编程作业：");
    for listed in &LISTED {
        text += &format!("\n  {:width$}  {}", listed.id, listed.title.get(lang()));
    }
    text + &say!(
        "\n\nExit status: 0 if no run failed, 1 if one did or a cost is above its limit, 2 for invalid usage or input.",
        "\n\n退出状态：0 表示没有运行失败，1 表示有运行失败或开销超过上限，2 表示用法或输入有误。"
    )
}

pub(super) fn check(args: &CheckArgs, site: Option<&[u8]>, output: &mut Output) -> Result<Outcome, Failure> {
    let assignment = assignment(&args.assignment)?;
    let Some(file) = &args.file else {
        output.text(assignment.starter)?;
        return Ok(Outcome::Held);
    };
    let (source, seeds) = (source(file)?, args.seeds.range());
    let interpreter = Interpreter::load(site).map_err(Failure::Input)?;
    let count = seeds.end - seeds.start;
    let bar = progress(assignment.id, count);
    let compile = |python: &_| workshop::Program::new(python, &source).ok();
    let done = interpreter.check(assignment, &compile, &seeds, &|_| bar.inc(1));
    bar.finish_and_clear();
    let (program, report) = done.ok_or_else(|| Failure::Input(code::unavailable(lang())))?;
    let failure = report.failure.as_ref();
    let run = failure.map(|failure| failure.scenario.play(assignment, &program));
    let mut trace = Trace::new(&program);
    if let Some(run) = &run {
        trace.follow(run);
    } else if args.trace {
        let fault_free = Checker::new(assignment, program.clone()).calm_scenario();
        trace.follow(&fault_free.play(assignment, &program));
    }
    let checked = CheckResult { run, trace, is_traced: args.trace, assignment, file, seeds, report };
    if checked.is_cut_short() {
        let (why, runs) = (Stop::Interrupted.words(), checked.report.runs);
        warn(&say!("{why} after {runs} of {count} runs", "{why}：共 {count} 次运行，完成了 {runs} 次"));
    }
    match args.json {
        true => output.json(&checked.json())?,
        false => checked.print(output)?,
    }
    Ok(match checked.run {
        Some(_) => Outcome::Violated,
        None => Outcome::Held,
    })
}

fn assignment(name: &str) -> Result<&'static Assignment, Failure> {
    Assignment::named(name).ok_or_else(|| {
        let hint = select::hint(name, &LISTED.each_ref().map(|it| it.id));
        Failure::Input(say!("there is no assignment `{name}`; {hint}", "没有 `{name}` 这个编程作业；{hint}"))
    })
}

fn source(path: &Path) -> Result<String, Failure> {
    let file = file_words(path);
    let bytes = input::bytes(path, FILE_BYTES_MAX).map_err(|error| {
        let error = io_words(&error);
        Failure::Input(say!("{file} cannot be read: {error}; check the path", "无法读取 {file}：{error}；请检查路径"))
    })?;
    if bytes.len() as u64 > FILE_BYTES_MAX {
        return Err(Failure::Input(say!(
            "{file} is too large; a program has at most {SOURCE_BYTES_MAX} bytes",
            "{file} 太大；程序最多 {SOURCE_BYTES_MAX} 字节"
        )));
    }
    code::source(&bytes).map_err(|error| {
        let why = error.words(lang());
        Failure::Input(say!("{file}: {why}", "{file}：{why}"))
    })
}

impl CheckResult<'_> {
    fn is_cut_short(&self) -> bool {
        self.run.is_none() && self.report.runs < self.seeds.end - self.seeds.start
    }

    fn print(&self, output: &mut Output) -> Result<(), Failure> {
        let (assignment, report) = (self.assignment, &self.report);
        let conditions = code::conditions(&self.seeds, lang());
        output.line(&format!("{}  {conditions}", assignment.id))?;
        if self.is_traced {
            output.line(&match self.run {
                Some(_) => say!("the failing run:", "失败的运行："),
                None => say!("a run without faults:", "一次无故障的运行："),
            })?;
            steps::print_all(&self.trace, output)?;
        }
        // After a failure, the other properties were not tried to the end.
        for (id, name, _) in assignment.properties().filter(|_| self.run.is_none()) {
            let word = output.paint(&padded(&say!("holding", "成立"), 9), Colour::Good);
            output.line(&format!("{word}  {id}  {}", name.get(lang())))?;
        }
        for (cost, measured) in assignment.costs.iter().zip(&report.costs) {
            let (word, label) = (padded(&say!("cost", "开销"), 9), cost.label(assignment));
            let (label, reference, limit) = (label.get(lang()), cost.reference, cost.limit);
            output.line(&say!(
                "{word}  {label}: {measured} (reference {reference}, limit {limit})",
                "{word}  {label}：{measured}（参考解答 {reference}，上限 {limit}）"
            ))?;
        }
        let mut colour = Colour::Good;
        if let Some((failure, run)) = report.failure.as_ref().zip(self.run.as_deref()) {
            self.print_failure(failure, run, output)?;
            colour = Colour::Bad;
        }
        let verdict = output.paint(&report.verdict(lang()), colour);
        Ok(output.line(&verdict)?)
    }

    fn print_failure(&self, failure: &workshop::Failure, run: &Session, output: &mut Output) -> Result<(), Failure> {
        let word = output.paint(&padded(&say!("violated", "被违反"), 9), Colour::Bad);
        let (id, name) = (&failure.property, failure.name.get(lang()));
        output.line(&format!("{word}  {id}  {name}"))?;
        // Editors can jump to `FILE:LINE:`.
        let location = line_of(&failure.why).map(|line| format!("{}:{line}: ", file_words(self.file)));
        let why = location.unwrap_or_default() + failure.why.get(lang());
        output.line(&one_line(&why))?;
        steps::print_sides(&self.trace, self.is_traced, output)?;
        let seed = failure.scenario.seed;
        output.line(&say!("the run that shows it, with seed {seed}:", "出现失败的运行，种子 {seed}："))?;
        for line in json::script(run).lines() {
            output.line(&format!("  {line}"))?;
        }
        let digest = digest_hex(run.digest());
        output.line(&say!("digest {digest}", "摘要 {digest}"))?;
        Ok(output.line(&link(run).unwrap_or_else(|| {
            say!("(the program and its run are too long for a link)", "（程序和这次运行太长，放不进链接）")
        }))?)
    }

    fn json(&self) -> Value {
        let (assignment, report) = (self.assignment, &self.report);
        let held = (!self.is_cut_short()).then_some(self.run.is_none());
        let properties = assignment.properties().map(|(id, _, claim)| {
            let verdict = match &report.failure {
                None => "holding",
                Some(failure) if failure.property == id => "violated",
                Some(_) => "unknown",
            };
            json!({ "id": id, "claim": claim.get(lang()), "verdict": verdict })
        });
        let costs = assignment.costs.iter().zip(&report.costs);
        let costs = costs.map(|(cost, measured)| {
            json!({
                "id": cost.id(),
                "label": cost.label(assignment).get(lang()),
                "value": measured,
                "reference": cost.reference,
                "limit": cost.limit,
            })
        });
        let failure = report.failure.as_ref().zip(self.run.as_deref());
        let failure = failure.map(|(failure, run)| {
            json!({
                "property": failure.property,
                "why": failure.why.get(lang()),
                "line": line_of(&failure.why),
                "seed": failure.scenario.seed,
                "script": json::script(run).lines().collect::<Vec<_>>(),
                "digest": digest_hex(run.digest()),
                "link": link(run),
                "sides": steps::sides_json(&self.trace),
            })
        });
        json!({
            "engine": ENGINE_VERSION,
            "language": code::language(),
            "assignment": assignment.id,
            "from": self.seeds.start,
            "to": self.seeds.end,
            "runs": report.runs,
            "held": held,
            "stopped": self.is_cut_short().then_some(Stop::Interrupted.name()),
            "words": report.verdict(lang()),
            "properties": properties.collect::<Vec<_>>(),
            "costs": costs.collect::<Vec<_>>(),
            "failure": failure,
            "trace": self.is_traced.then(|| steps::all_json(&self.trace)),
        })
    }
}

fn link(run: &Session) -> Option<String> {
    Some(page_link(workshop::ID, &run.link().ok()?))
}
