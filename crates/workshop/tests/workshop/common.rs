use netsplit_workshop::{Assignment, Checker, Program};
use python::{Module, Python};
use std::path::{Path, PathBuf};
use std::sync::LazyLock;

fn path(relative: &str) -> PathBuf {
    Path::new(env!("CARGO_MANIFEST_DIR")).join(relative)
}

static MODULE: LazyLock<Module> = LazyLock::new(|| {
    let bytes = std::fs::read(path("../..").join(Module::PATH));
    let bytes = bytes.expect("the interpreter is missing: run `cargo xtask workshop`");
    Module::new(&bytes).expect("the interpreter is out of date: run `cargo xtask workshop`")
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

/// A typical mistake, as edits of the reference solution.
pub struct Wrong {
    pub name: String,
    /// What it violates in that run.
    pub property: String,
    /// The seed of a run that shows it; none for the run without faults.
    pub seed: Option<u64>,
    pub source: String,
}

/// Reads `wrong.txt`: after `## NAME PROPERTY SEED`, lines with `-` are replaced by the following lines with `+`.
pub fn wrong_ones(id: &str) -> Vec<Wrong> {
    let text = solution(id, "wrong.txt");
    let wrong = |block: &str| {
        let mut lines = block.lines().peekable();
        let head: Vec<_> = lines.next().unwrap().split(' ').collect();
        let mut source = solution(id, "reference.py");
        while lines.peek().is_some() {
            let [old, new] = ['-', '+'].map(|sign| {
                let run = std::iter::from_fn(|| lines.next_if(|line| line.starts_with(sign)));
                run.map(|line| &line[1..]).collect::<Vec<_>>().join("\n")
            });
            assert!(
                !old.is_empty() && source.contains(&old),
                "{id} {}: {old}",
                head[0]
            );
            source = source.replace(&old, &new);
        }
        Wrong {
            name: head[0].to_owned(),
            property: head[1].to_owned(),
            seed: head[2].parse().ok(),
            source,
        }
    };
    text.split("## ").skip(1).map(wrong).collect()
}
