//! `netsplit explore`: every schedule of a lesson or a model within bounds, nearest first.

mod lesson;
mod model;

use super::args::ExploreArgs;
use super::interrupt::{Deadline, Stop};
use super::json::kind_name;
use super::output::{Colour, Output, counter};
use super::run::property_head;
use super::words::say;
use super::{Failure, Outcome, interrupt};
use crate::checks::Kind;
use crate::explore::{Bounds, Expanded, Progress, Stopped};
use crate::sim::ENGINE_VERSION;
use rayon::prelude::*;
use serde_json::{Value, json};
use std::time::Instant;

/// The prefix of a model's name.
const MODEL: &str = "model:";

/// The result of a search of any kind.
struct Report {
    /// JSON fields that describe the search: the lesson or model, its parameters, and other options.
    head: Value,
    stopped: Stopped,
    progress: Progress,
    seconds: f64,
    properties: Vec<PropertyResult>,
}

/// What the search found out about one property.
struct PropertyResult {
    id: &'static str,
    kind: Kind,
    find: Option<Finding>,
    /// Whether some path broke an assumption of the property, which promises nothing on that path.
    is_unclaimed: bool,
    in_fact: Option<InFact>,
}

/// What becomes of a property on the paths on which it is not claimed.
enum InFact {
    Kept,
    /// With the shortest such path.
    Broken(Finding),
    /// Its monitors cannot tell, or a limit stopped the search.
    Unknown,
}

/// The shortest path to a violation or witness of a property.
struct Finding {
    actions: u32,
    /// One line each: the actions of a model, the script of a run.
    lines: Vec<String>,
    /// Further details, as JSON fields.
    details: Value,
    /// Those details as text for the terminal.
    words: Option<String>,
    link: Option<String>,
}

pub(super) fn explore(args: &ExploreArgs, output: &mut Output) -> Result<Outcome, Failure> {
    let report = match args.what.strip_prefix(MODEL) {
        Some(name) => model::search(name, args)?,
        None => lesson::search(args)?,
    };
    if args.json {
        output.json(&report.json())?;
    } else {
        report.print(args, output)?;
    }
    Ok(match report.violated() {
        Some(_) => Outcome::Violated,
        None if report.is_exhaustive() => Outcome::Held,
        None => Outcome::Undecided,
    })
}

/// Shows the progress of a search, and enforces its time limit.
struct Tracker {
    start: Instant,
    deadline: Deadline,
    bar: indicatif::ProgressBar,
}

impl Tracker {
    fn start(args: &ExploreArgs) -> Self {
        Self {
            start: Instant::now(),
            deadline: Deadline::after(args.max_seconds),
            bar: counter(&args.what, &say!("states", "状态")),
        }
    }

    fn on_progress(&self, progress: &Progress) -> Option<Stopped> {
        self.bar.set_position(progress.distinct);
        self.deadline.stop().map(|_| Stopped::Time)
    }

    fn seconds(&self) -> f64 {
        self.bar.finish_and_clear();
        self.start.elapsed().as_secs_f64()
    }
}

/// Does jobs on all cores.
fn on_all_cores(jobs: usize, job: &(dyn Fn(usize) -> Expanded + Sync)) -> Vec<Expanded> {
    (0..jobs).into_par_iter().map(job).collect()
}

fn bounds(args: &ExploreArgs, states_max: Option<u64>) -> Bounds {
    let all = Bounds::default();
    Bounds {
        states_max: args.max_states.or(states_max).unwrap_or(all.states_max),
        bytes_max: args.max_mb.saturating_mul(1_000_000),
        symmetry: args.symmetry,
        keep_going: args.keep_going,
    }
}

fn stopped_name(stopped: Stopped) -> &'static str {
    match stopped {
        Stopped::Complete => "complete",
        Stopped::Violated => "violated",
        Stopped::States => "states",
        Stopped::Bytes => "bytes",
        Stopped::Time if interrupt::is_asked() => Stop::Interrupted.name(),
        Stopped::Time => Stop::Time.name(),
    }
}

impl Report {
    /// Whether every state was visited, so that anything not found does not exist.
    fn is_exhaustive(&self) -> bool {
        matches!(self.stopped, Stopped::Complete)
    }

    /// The *always* property that was violated in the fewest actions.
    fn violated(&self) -> Option<&PropertyResult> {
        let always = |result: &&PropertyResult| result.kind == Kind::Always;
        let nearest = |result: &&PropertyResult| result.find.as_ref().map(|find| find.actions);
        let broken = self.properties.iter().filter(always);
        broken.filter(|result| result.find.is_some()).min_by_key(nearest)
    }

    fn json(&self) -> Value {
        let violated = self.violated();
        let find = violated.and_then(|result| result.find.as_ref());
        let mut value = json!({
            "engine": ENGINE_VERSION,
            "distinct": self.progress.distinct,
            "generated": self.progress.generated,
            "depth": self.progress.depth,
            "seconds": self.seconds,
            "bytes": self.progress.bytes,
            "stopped": stopped_name(self.stopped),
            "property": violated.map(|result| result.id),
            "link": find.and_then(|find| find.link.as_ref()),
            "properties": self.properties.iter().map(|result| result.json(self.is_exhaustive())).collect::<Vec<_>>(),
        });
        merge(&mut value, &self.head);
        value
    }

    fn print(&self, args: &ExploreArgs, output: &mut Output) -> Result<(), Failure> {
        for result in &self.properties {
            result.print(self.is_exhaustive(), output)?;
        }
        let Progress { distinct, generated, depth, bytes, .. } = self.progress;
        let (name, seconds) = (&args.what, self.seconds);
        let why = match self.stopped {
            Stopped::Complete => say!("every state was visited", "已遍历所有状态"),
            Stopped::Violated => say!("stopped at the first violation", "遇到第一个违反后停止"),
            Stopped::States => {
                say!("stopped at the limit on states (--max-states)", "因达到状态数上限而停止（--max-states）")
            }
            Stopped::Bytes => say!("stopped at the limit on memory (--max-mb)", "因达到内存上限而停止（--max-mb）"),
            Stopped::Time if interrupt::is_asked() => Stop::Interrupted.words(),
            Stopped::Time => Stop::Time.words(),
        };
        Ok(output.line(&say!(
            "{name}: {distinct} distinct states, {generated} generated, depth {depth}, \
             {seconds:.2} s, {bytes} bytes; {why}",
            "{name}：{distinct} 个不同状态，共生成 {generated} 个，深度 {depth}，{seconds:.2} s，\
             {bytes} 字节；{why}"
        ))?)
    }
}

impl PropertyResult {
    fn verdict(&self, is_exhaustive: bool) -> (&'static str, Colour) {
        match (self.kind, self.find.is_some()) {
            (Kind::Always, true) => ("violated", Colour::Bad),
            (Kind::Always, false) if !is_exhaustive => ("unknown", Colour::Dim),
            (Kind::Always, false) if self.is_unclaimed => ("unclaimed", Colour::Dim),
            (Kind::Always, false) => ("holding", Colour::Good),
            (_, true) => ("witnessed", Colour::Good),
            (_, false) => ("pending", Colour::Dim),
        }
    }

    fn json(&self, is_exhaustive: bool) -> Value {
        let mut value = json!({
            "id": self.id,
            "kind": kind_name(self.kind),
            "verdict": self.verdict(is_exhaustive).0,
        });
        if let Some(find) = &self.find {
            merge(&mut value, &find.json());
        }
        if let Some(InFact::Broken(find)) = &self.in_fact {
            value["broken_in_fact"] = find.json();
        }
        value
    }

    fn print(&self, is_exhaustive: bool, output: &mut Output) -> Result<(), Failure> {
        let (word, colour) = self.verdict(is_exhaustive);
        let head = property_head(word, colour, self.kind, output);
        let mut line = format!("{head}  {}", self.id);
        let Some(find) = &self.find else {
            if self.is_unclaimed {
                line += &say!(
                    "  not claimed on some paths, because an assumption is broken there",
                    "  在一些路径上不作保证，因为那里的假设不再成立"
                );
            }
            output.line(&line)?;
            return match &self.in_fact {
                Some(InFact::Unknown) => Ok(output.line(&say!(
                    "  whether it is in fact broken there is not known",
                    "  无法确定它在那里是否确实被打破"
                ))?),
                Some(InFact::Broken(find)) => find.print(say!("  in fact broken", "  确实被打破"), self.kind, output),
                Some(InFact::Kept) | None => Ok(()),
            };
        };
        find.print(line, self.kind, output)
    }
}

impl Finding {
    fn json(&self) -> Value {
        let mut value = json!({ "actions": self.actions, "path": self.lines, "link": self.link });
        merge(&mut value, &self.details);
        value
    }

    /// Completes the line that begins with `head`. The path follows for a property of the kind *always*.
    fn print(&self, head: String, kind: Kind, output: &mut Output) -> Result<(), Failure> {
        let actions = self.actions;
        let mut line = head + &say!("  {actions} actions", "  {actions} 个动作");
        if let Some(words) = &self.words {
            line += &format!("  {words}");
        }
        output.line(&line)?;
        if kind == Kind::Always {
            for line in &self.lines {
                output.line(&format!("    {line}"))?;
            }
        }
        if let Some(link) = &self.link {
            output.line(link)?;
        }
        Ok(())
    }
}

/// Adds the fields of one object to another.
fn merge(value: &mut Value, details: &Value) {
    for (key, field) in details.as_object().into_iter().flatten() {
        value[key] = field.clone();
    }
}
