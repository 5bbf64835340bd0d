//! What `netsplit lin` prints.

use super::super::args::LinArgs;
use super::super::interrupt;
use super::super::output::{Colour, Output, padded};
use super::Consistency;
use crate::checks::linearizable::{Bound, Verdict};
use crate::cli::words::{lang, say};
use crate::histories::{LISTED_MAX, Marks, Passage, Recording};
use serde_json::{Value, json};
use std::io;
use std::path::Path;
use unicode_width::UnicodeWidthStr;

/// A history that was checked.
pub(super) struct Checked<'a> {
    pub file: &'a Path,
    pub args: &'a LinArgs,
    pub history: &'a Recording,
    /// The configurations that the check explored.
    pub explored: u64,
    /// How long the check took.
    pub seconds: f64,
}

/// Prints a negative verdict at once, because its explanation can take much longer.
pub(super) fn print_failure(file: &Path, args: &LinArgs, output: &mut Output) -> io::Result<()> {
    let verdict = output.paint(&say!("not linearizable", "不可线性化"), Colour::Bad);
    output.line(&headline(&verdict, file, args))?;
    output.flush()
}

pub(super) fn headline(verdict: &str, file: &Path, args: &LinArgs) -> String {
    let (file, model) = (super::name(file), args.model.name());
    say!("{verdict}  {file}, {model}", "{verdict}  {file}，{model}")
}

impl Checked<'_> {
    /// Prints everything but the line of [`print_failure`].
    pub fn print(&self, verdict: &Verdict, output: &mut Output) -> io::Result<()> {
        match verdict {
            Verdict::Linearizable(_) => {
                let verdict = output.paint(&say!("linearizable", "可线性化"), Colour::Good);
                output.line(&headline(&verdict, self.file, self.args))?;
            }
            Verdict::Not(_) => {}
            Verdict::GaveUp(bound) => return self.print_undecided(*bound, output),
        }
        self.print_proof(&self.history.explain(verdict, &initial_advice, lang()), output)
    }

    pub fn print_undecided(&self, bound: Bound, output: &mut Output) -> io::Result<()> {
        output.line(&headline(&gave_up(bound, self.args), self.file, self.args))?;
        self.print_proof(&[], output)?;
        output.line(&self.undecided(bound))
    }

    /// Reports a history in which nothing succeeded. With `--json`, it returns the result instead.
    pub fn report_no_success(&self, output: &mut Output) -> io::Result<Option<Value>> {
        if self.args.json {
            let mut value = self.json_without_proof(Ok(true));
            value["verdict"] = "no-success".into();
            return Ok(Some(value));
        }
        if self.args.svg {
            output.line(&self.history.svg(Marks::Verdict(&Verdict::Linearizable(Vec::new())), lang()))?;
        } else {
            output.line(&headline(&say!("no verdict", "没有结论"), self.file, self.args))?;
            output.line(&self.history.size(self.seconds, lang()))?;
        }
        Ok(None)
    }

    /// Prints the summary, and the proof unless the options decline it.
    pub fn print_proof(&self, proof: &[Passage<'_>], output: &mut Output) -> io::Result<()> {
        output.line(&match self.args.consistency {
            Consistency::Causal => self.history.size(self.seconds, lang()),
            _ => self.history.cost(self.explored, self.seconds, lang()),
        })?;
        for passage in proof.iter().filter(|_| !self.args.no_why) {
            output.line("")?;
            output.line(&passage.words)?;
            self.print_calls(passage.places, output)?;
        }
        Ok(())
    }

    /// Says why there is no verdict.
    pub fn undecided(&self, bound: Bound) -> String {
        let level = self.args.consistency.words();
        match option(bound) {
            Some(option) => say!(
                "It is not known whether the history is {level}. A larger `--{option}` searches further.",
                "是否{level}尚不清楚；把 `--{option}` 写大一些可以继续检查。"
            ),
            None => say!(
                "The search was interrupted, so it is not known whether the history is {level}.",
                "搜索已中断，是否{level}尚不清楚。"
            ),
        }
    }

    /// Prints a table of operations. `places` are their indices in the history.
    fn print_calls(&self, places: &[usize], output: &mut Output) -> io::Result<()> {
        let row = |index: &usize| self.history.row(*index, lang());
        let listed: Vec<_> = places.iter().take(LISTED_MAX).map(row).collect();
        let widest = listed.iter().map(|row| row.span(lang()).width()).max();
        let keys = listed.iter().filter_map(|row| row.key.as_deref());
        let key_widest = keys.map(UnicodeWidthStr::width).max();
        for row in &listed {
            let key = row.key.as_deref().unwrap_or_default();
            let key = padded(key, key_widest.map_or(0, |width| width + 2));
            let lines = padded(&row.span(lang()), widest.unwrap_or(0));
            let (client, words) = (row.client(lang()), &row.words);
            output.line(&format!("  {lines}  {client}  {key}{words}"))?;
        }
        let more = places.len() - listed.len();
        if more > 0 {
            output
                .line(&say!("  ... and {more} more; `--json` prints all", "  ……还有 {more} 个；`--json` 会全部输出"))?;
        }
        Ok(())
    }

    /// The JSON fields that all consistency levels share: see `cli/json.rs`. `holds` is the verdict, or the limit that
    /// stopped the search.
    pub fn json_without_proof(&self, holds: Result<bool, Bound>) -> Value {
        let level = self.args.consistency.id();
        json!({
            "file": json_name(self.file),
            "model": self.args.model.name(),
            "consistency": level,
            "verdict": match holds {
                Ok(true) => level.to_owned(),
                Ok(false) => format!("not-{level}"),
                Err(_) => "gave-up".to_owned(),
            },
            "events": self.history.events(),
            "operations": self.history.operations(),
            "pending": self.history.pending(),
            "failed": self.history.failed(),
            "ignored": self.history.ignored(),
            "configurations": self.explored,
            "limit": self.args.limit,
            "bound": holds.err().map(|bound| option(bound).unwrap_or("interrupted")),
            "seconds": self.seconds,
            "witness": null,
            "counterexample": null,
        })
    }

    pub fn json(&self, verdict: &Verdict) -> Value {
        let mut value = self.json_without_proof(match verdict {
            Verdict::GaveUp(bound) => Err(*bound),
            _ => Ok(matches!(verdict, Verdict::Linearizable(_))),
        });
        match verdict {
            Verdict::Linearizable(order) => value["witness"] = self.json_calls(order),
            Verdict::Not(found) => {
                let (before, line) = self.history.prefix(found);
                value["counterexample"] = json!({
                    "events": before,
                    "line": line,
                    "longest": found.is_longest,
                    "stuck": self.json_call(found.stuck),
                    "order": self.json_calls(&found.order),
                    "core": self.json_calls(&found.core),
                    "smallest": found.is_smallest,
                });
            }
            Verdict::GaveUp(_) => {}
        }
        value
    }

    pub fn json_calls(&self, places: &[usize]) -> Value {
        places.iter().map(|index| self.json_call(*index)).collect()
    }

    fn json_call(&self, index: usize) -> Value {
        let row = self.history.row(index, lang());
        let process = match &row.client_name {
            Some(name) => json!(name),
            None => json!(row.process),
        };
        json!({
            "process": process,
            "key": row.key,
            "words": row.words,
            "called_line": row.called_line,
            "returned_line": row.returned_line,
        })
    }
}

impl Consistency {
    /// Its name in JSON.
    pub(super) fn id(self) -> &'static str {
        match self {
            Self::Linearizable => "linearizable",
            Self::Sequential => "sequential",
            Self::Causal => "causal",
        }
    }

    /// What a history is that meets it.
    pub(super) fn words(self) -> String {
        match self {
            Self::Linearizable => say!("linearizable", "可线性化"),
            Self::Sequential => say!("sequentially consistent", "满足顺序一致性"),
            Self::Causal => say!("causally consistent", "满足因果一致性"),
        }
    }
}

/// A file's name for scripts, which is the same in every language.
pub(super) fn json_name(file: &Path) -> String {
    if file == Path::new("-") { "standard input".to_owned() } else { file.display().to_string() }
}

/// The option that set a bound; `None` when Ctrl-C ended the search.
fn option(bound: Bound) -> Option<&'static str> {
    match bound {
        Bound::Configurations => Some("limit"),
        Bound::Memory => Some("max-mb"),
        Bound::Time if interrupt::is_asked() => None,
        Bound::Time => Some("max-seconds"),
    }
}

pub(super) fn initial_advice(value: &str) -> String {
    say!("write `--initial '{value}'`", "请写 `--initial '{value}'`")
}

/// At which bound the search ended.
fn gave_up(bound: Bound, args: &LinArgs) -> String {
    let (limit, mb) = (args.limit, args.max_mb);
    match bound {
        Bound::Configurations => say!("gave up at {limit} configurations", "检查了 {limit} 个中间状态后放弃"),
        Bound::Memory => say!("gave up at {mb} MB", "用了 {mb} MB 内存后放弃"),
        Bound::Time if interrupt::is_asked() => say!("interrupted", "中断"),
        Bound::Time => {
            let seconds = args.max_seconds.unwrap_or_default();
            say!("gave up after {seconds} s", "检查了 {seconds} 秒后放弃")
        }
    }
}
