//! Helpers that compile and play programs, and that load the solutions and their deliberately wrong versions.

use engine::checks::Verdict;
use engine::i18n::{Lang, Text};
use engine::sim::{Input, Micros};
use kit::session::Session;
use netsplit_workshop::{Assignment, Checker, PRINTED, Program, Scenario};
use python::{Module, Python};
use std::path::{Path, PathBuf};
use std::sync::LazyLock;

pub fn path(relative: &str) -> PathBuf {
    Path::new(env!("CARGO_MANIFEST_DIR")).join(relative)
}

static MODULE: LazyLock<Module> = LazyLock::new(|| {
    Module::new(testkit::interpreter()).expect("the interpreter is out of date: run `cargo xtask workshop`")
});

thread_local! {
    static PYTHON: Python = Python::start(&MODULE.runtime()).unwrap();
}

pub fn program(source: &str) -> Program {
    PYTHON.with(|python| Program::new(python, source)).unwrap()
}

pub fn assignment(id: &str) -> &'static Assignment {
    Assignment::named(id).unwrap()
}

pub fn checker(id: &str, source: &str) -> Checker {
    Checker::new(assignment(id), program(source))
}

pub fn solution(id: &str, file: &str) -> String {
    std::fs::read_to_string(path(&format!("tests/solutions/{id}/{file}"))).unwrap()
}

pub fn is_set(variable: &str) -> bool {
    std::env::var_os(variable).is_some()
}

/// Whether this is the exhaustive test run, `cargo xtask sweep`.
pub fn is_sweep() -> bool {
    is_set("NETSPLIT_SWEEP")
}

/// A run with busy clients, up to a time or to its first violation. Times are in milliseconds.
pub fn play(id: &str, source: &str, acts: &[(u64, Input)], until_ms: u64) -> Box<Session> {
    let mut scenario = Scenario::fresh(1);
    let timed = |(ms, input): &(u64, Input)| (Micros::from_ms(*ms), input.clone());
    scenario.acts = acts.iter().map(timed).collect();
    scenario.until = Micros::from_ms(until_ms);
    scenario.play(assignment(id), &program(source))
}

/// The first of the properties that is violated, and why.
pub fn violation(run: &Session) -> Option<(&'static str, Text)> {
    let mut properties = run.properties().into_iter();
    properties.find_map(|property| match property.verdict {
        Verdict::Violated(_, why) => Some((property.id, why)),
        _ => None,
    })
}

/// What the nodes have printed, in order.
pub fn printed(run: &Session) -> Vec<String> {
    let rows = run.events(None, 10_000, None, &[], Lang::En);
    let texts = rows.iter().filter_map(|row| row.words.split_once(PRINTED));
    texts.rev().map(|(_, text)| text.to_owned()).collect()
}

/// All that the page would show of this moment.
pub fn look_at(run: &Session) -> String {
    let mut shown = String::new();
    for lang in [Lang::En, Lang::Zh] {
        let staging = run.staging(Micros::from_ms(100), None, lang);
        let staging = (staging.scene, staging.plates, staging.capsules);
        let events = run.events(None, 20, None, &[], lang);
        let rest = (run.views(lang), run.handler(lang), run.history(20, lang));
        shown += &format!("{staging:?}{events:?}{rest:?}");
    }
    shown
}

/// A typical mistake, as edits of the reference solution.
pub struct Wrong {
    pub name: String,
    /// The id of the property that it violates.
    pub property: String,
    /// The seed of a run that shows it; none for a cost.
    pub seed: Option<u64>,
    pub source: String,
}

/// Reads `wrong.txt`, whose headings are `## NAME PROPERTY SEED`.
pub fn wrong_ones(id: &str) -> Vec<Wrong> {
    let wrong = |(heading, source): (String, String)| {
        let head: Vec<_> = heading.split(' ').collect();
        Wrong { name: head[0].to_owned(), property: head[1].to_owned(), seed: head[2].parse().ok(), source }
    };
    apply_edits(&solution(id, "reference.py"), &solution(id, "wrong.txt")).into_iter().map(wrong).collect()
}

/// The name and source of each program in `tests/cases/`. Near copies share a folder, as `edits.txt` of its `base.py`.
pub fn case_sources() -> Vec<(String, String)> {
    let read = |file: &Path| std::fs::read_to_string(file).unwrap();
    let mut all = Vec::new();
    for entry in std::fs::read_dir(path("tests/cases")).unwrap() {
        let entry = entry.unwrap().path();
        if entry.is_dir() {
            all.extend(apply_edits(&read(&entry.join("base.py")), &read(&entry.join("edits.txt"))));
        } else if !entry.ends_with("expected.tsv") {
            all.push((entry.file_name().unwrap().to_str().unwrap().to_owned(), read(&entry)));
        }
    }
    all
}

pub fn case_source(name: &str) -> String {
    case_sources().into_iter().find(|it| it.0 == name).expect(name).1
}

/// Each `## HEADING` of `edits`, with the program that its lines make of `base`. In their order, lines with `-` are
/// replaced by the following lines with `+`. Panics unless the text to replace occurs exactly once.
pub fn apply_edits(base: &str, edits: &str) -> Vec<(String, String)> {
    let apply = |block: &str| {
        let mut lines = block.lines().peekable();
        let heading = lines.next().unwrap();
        let mut source = base.to_owned();
        while lines.peek().is_some() {
            let [old, new] = ['-', '+'].map(|sign| {
                let run = std::iter::from_fn(|| lines.next_if(|line| line.starts_with(sign)));
                run.map(|line| &line[1..]).collect::<Vec<_>>().join("\n")
            });
            assert!(!old.is_empty(), "{heading}: an edit must begin with `-` and the text to replace");
            let count = source.matches(&old).count();
            assert_eq!(count, 1, "{heading}: `{old}` occurs {count} times");
            source = source.replace(&old, &new);
        }
        (heading.to_owned(), source)
    };
    edits.split("## ").skip(1).map(apply).collect()
}
