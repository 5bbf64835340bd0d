//! Runs the snippets of `tests/corpus/` here. They must give what CPython 3.11 gives, or raise an error.
//!
//! Blank lines part a file's blocks. A block has statements, and snippets `? EXPRESSION`. `NETSPLIT_CORPUS=STEM` runs
//! one file. Later versions of CPython give other results, so those of 3.11 are recorded in `tests/cpython.txt`.
//! `NETSPLIT_WRITE=1` adds those of changed blocks, and writes the manual's table of the snippets that raise only here.
#![cfg(not(target_arch = "wasm32"))]

use netsplit_python::{Call, Module, Op, Python};
use std::collections::BTreeMap;
use std::io::Write;
use std::path::{Path, PathBuf};
use std::process::{Command, Stdio};
use std::{env, fs};

/// The file of the silent differences that are known.
const UNMENDED: &str = "unmended";
const FUEL: u32 = 100_000_000;
/// Begins every program. A snippet prints `= VALUE`, or `! CLASS: MESSAGE` if it raises. The class is the first in this
/// list that matches, since our Python has fewer classes of exceptions.
const HEAD: &str = "import json
def _failed(error):
    for kind in (NotImplementedError, KeyError, IndexError, TypeError, ValueError, AttributeError, NameError, ImportError,
            ZeroDivisionError, ArithmeticError, StopIteration, RuntimeError, AssertionError, Exception):
        if issubclass(type(error), kind):
            return print('! ' + kind.__name__ + ': ' + repr(str(error)))
";
/// Runs each program of its input, and ends the output of each with a line `.`.
const IN_CPYTHON: &str = "import json, sys
for program in json.load(sys.stdin):
    try:
        exec(compile(program, 'node.py', 'exec'), {'__name__': '__main__'})
    except Exception as error:
        print('!! ' + type(error).__name__ + ': ' + repr(str(error)))
    print('.')
";

struct Block {
    file: String,
    snippets: Vec<String>,
    program: String,
}

fn path(relative: &str) -> PathBuf {
    Path::new(env!("CARGO_MANIFEST_DIR")).join(relative)
}

fn blocks() -> Vec<Block> {
    let mut files: Vec<_> = fs::read_dir(path("tests/corpus")).unwrap().map(|it| it.unwrap().path()).collect();
    files.sort();
    let mut all = Vec::new();
    for path in files {
        let file = path.file_stem().unwrap().to_str().unwrap().to_owned();
        if env::var("NETSPLIT_CORPUS").is_ok_and(|only| only != file) {
            continue;
        }
        for text in fs::read_to_string(&path).unwrap().split("\n\n") {
            let (mut snippets, mut program) = (Vec::new(), HEAD.to_owned());
            for line in text.lines() {
                program += &match line.strip_prefix("? ") {
                    Some(code) => {
                        snippets.push(code.to_owned());
                        format!("try: print('= ' + repr(({code})))\nexcept Exception as _error: _failed(_error)\n")
                    }
                    None => format!("{line}\n"),
                };
            }
            let file = file.clone();
            all.extend((!snippets.is_empty()).then_some(Block { file, snippets, program }));
        }
    }
    all
}

/// One result for each snippet. An error outside any snippet, marked `!!`, is the result of all later snippets.
fn results<'a>(lines: impl Iterator<Item = &'a str>, block: &Block) -> Vec<String> {
    let is_result = |line: &&str| ["= ", "! ", "!! "].iter().any(|it| line.starts_with(it));
    let mut all: Vec<_> = lines.filter(is_result).map(str::to_owned).collect();
    let last = all.last().filter(|it| it.starts_with("!!")).cloned();
    all.resize(block.snippets.len(), last.unwrap_or("!! no result".to_owned()));
    all
}

/// What CPython 3.11 gives. In the record, each block's results follow its file and the hash of its program.
fn recorded_cpython_results(blocks: &[Block]) -> Vec<Vec<String>> {
    let name =
        |block: &Block| format!("{} {:016x}", block.file, xxhash_rust::xxh64::xxh64(block.program.as_bytes(), 0));
    let file = path("tests/cpython.txt");
    let record = fs::read_to_string(&file).unwrap_or_default();
    let parts = record.split("\n\n").map(|part| part.lines().map(str::to_owned));
    let mut known: BTreeMap<String, Vec<String>> =
        parts.filter_map(|mut it| Some((it.next()?, it.collect()))).collect();
    let new: Vec<&Block> = blocks.iter().filter(|block| !known.contains_key(&name(block))).collect();
    if let Some(Block { file, .. }) = new.first() {
        assert!(
            env::var_os("NETSPLIT_WRITE").is_some(),
            "{file} has changed: NETSPLIT_WRITE=1 runs it in CPython 3.11"
        );
        known.extend(new.iter().map(|block| name(block)).zip(in_cpython(&new)));
    }
    if env::var_os("NETSPLIT_WRITE").is_some() && env::var_os("NETSPLIT_CORPUS").is_none() {
        let part = |block| format!("{}\n{}\n", name(block), known[&name(block)].join("\n"));
        fs::write(file, blocks.iter().map(part).collect::<Vec<_>>().join("\n")).unwrap();
    }
    blocks.iter().map(|block| known[&name(block)].clone()).collect()
}

fn in_cpython(blocks: &[&Block]) -> Vec<Vec<String>> {
    let is_right = |name: &&str| {
        let version = Command::new(name).arg("--version").output();
        version.is_ok_and(|it| it.stdout.starts_with(b"Python 3.11."))
    };
    let name = ["python3.11", "python3", "python"].into_iter().find(is_right).expect("CPython 3.11 is needed");
    let mut command = Command::new(name);
    command.args(["-X", "utf8", "-W", "ignore", "-c", IN_CPYTHON]);
    let mut child = command.stdin(Stdio::piped()).stdout(Stdio::piped()).stderr(Stdio::null()).spawn().unwrap();
    let programs: Vec<_> = blocks.iter().map(|block| &block.program).collect();
    child.stdin.take().unwrap().write_all(&serde_json::to_vec(&programs).unwrap()).unwrap();
    let output = String::from_utf8(child.wait_with_output().unwrap().stdout).unwrap();
    let mut lines = output.lines();
    blocks.iter().map(|block| results(lines.by_ref().take_while(|it| *it != "."), block)).collect()
}

fn in_sandbox(python: &Python, block: &Block) -> Vec<String> {
    let mut python = python.clone();
    let mut done = python.call(Call::new(Op::Compile, &block.program), FUEL);
    if done.text.is_empty() {
        let mut boot = Call::new(Op::Boot, "");
        // A cluster of one server (times 256), of which this is number 1.
        (boot.number, boot.seed) = (256 + 1, 1);
        done = python.call(boot, FUEL);
    }
    // The output's records begin with `p` for a printed line, and `e` for a traceback.
    let line = |record: &str| match record.split_at_checked(1)? {
        ("p", text) => Some(text.to_owned()),
        ("e", traceback) => Some(format!("!! {}", traceback.trim().lines().rev().collect::<Vec<_>>().join(" <"))),
        _ => None,
    };
    let lines: Vec<_> = done.text.split('\0').filter_map(line).collect();
    results(lines.iter().map(String::as_str), block)
}

fn exception_class(result: &str) -> &str {
    result.trim_start_matches(['!', ' ']).split(':').next().unwrap()
}

#[derive(PartialEq, Debug)]
enum Outcome {
    Agrees,
    /// Our Python raises an error that CPython does not.
    Raises,
    /// Our Python differs from CPython without raising an error.
    Silent,
}

fn outcome(theirs: &str, ours: &str) -> Outcome {
    match (theirs.starts_with('!'), ours.starts_with('!')) {
        (true, true) if exception_class(theirs) == exception_class(ours) => Outcome::Agrees,
        (_, true) => Outcome::Raises,
        _ if theirs == ours => Outcome::Agrees,
        _ => Outcome::Silent,
    }
}

fn interpreters() -> [Python; 2] {
    let runtime = Module::new(testkit::interpreter()).expect("run `cargo xtask workshop`").runtime();
    [Python::start, Python::start_released].map(|start| start(&runtime).unwrap())
}

#[test]
fn what_differs_from_cpython_raises_an_error() {
    let (blocks, [python, _]) = (blocks(), interpreters());
    let (mut count, mut silent, mut raising, mut known) = (0, 0, Vec::new(), String::new());
    for (block, theirs) in blocks.iter().zip(recorded_cpython_results(&blocks)) {
        for ((code, theirs), ours) in block.snippets.iter().zip(theirs).zip(in_sandbox(&python, block)) {
            count += 1;
            let is_reached = !theirs.starts_with("!!") && !ours.starts_with("!!");
            let (file, outcome) = (&block.file, outcome(&theirs, &ours));
            if outcome != Outcome::Agrees {
                println!("{outcome:?} in {file}: {code}\n    CPython {theirs}\n    here    {ours}");
            }
            assert!(is_reached || block.snippets.len() == 1, "{file}: a statement before {code} fails");
            match outcome {
                Outcome::Agrees => {}
                Outcome::Raises => raising.push((block, code, ours)),
                Outcome::Silent if file == UNMENDED => {
                    let theirs = theirs.strip_prefix("= ").unwrap_or(exception_class(&theirs));
                    known += &format!("| `{code}` | `{theirs}` | `{}` |\n", &ours[2..]);
                }
                Outcome::Silent => silent += 1,
            }
        }
    }
    let agreeing = count - raising.len() - known.lines().count() - silent;
    println!("{agreeing} of {count} snippets agree");
    assert_eq!(silent, 0, "snippets differ silently");
    if env::var_os("NETSPLIT_CORPUS").is_none() {
        assert!(agreeing * 100 >= count * 95 && count > 0);
        compare_with_manual(&format!(
            "Of {count} snippets, {agreeing} give CPython's result.\n\n## Another value\n\n\
             | Example | CPython | Here |\n| --- | --- | --- |\n{known}\n## An error\n\n{}",
            table(&raising)
        ));
    }
}

/// A row for each kind of error, with the first snippet that raises it.
fn table(raising: &[(&Block, &String, String)]) -> String {
    let mut text = "| About | Example | Error |\n| --- | --- | --- |\n".to_owned();
    for (block, code, ours) in raising {
        // The words of an exception are its repr, or are followed by a traceback.
        let (_, message) = ours.split(" <").next().unwrap().split_once(": ").unwrap_or_default();
        let message = match ours.starts_with("!!") {
            true => message,
            false => &message[1..message.len() - 1],
        };
        let error = match message.strip_prefix("unlike CPython, this Python ") {
            Some(lack) => format!(" | `{}` |\n", lack.replace('|', "\\|")),
            None => format!(" | `{}: {}` |\n", exception_class(ours), message.replace('|', "\\|")),
        };
        if !text.contains(&error) {
            text += &format!("| {} | `{}`{error}", block.file.replace('_', " "), code.replace('|', "\\|"));
        }
    }
    text
}

fn compare_with_manual(table: &str) {
    const MARK: &str = "<!-- crates/python/tests/corpus.rs writes the rest. -->\n\n";
    let path = path("../../docs/python-differences.md");
    let manual = fs::read_to_string(&path).unwrap();
    let (head, recorded) = manual.split_once(MARK).unwrap();
    match env::var_os("NETSPLIT_WRITE") {
        Some(_) => fs::write(path, [head, MARK, table].concat()).unwrap(),
        None => assert_eq!(recorded, table, "NETSPLIT_WRITE=1 writes the table"),
    }
}

#[test]
fn the_released_language_shows_that_a_silent_difference_is_found() {
    let program = format!("{HEAD}print('= ' + repr({{1: 1}}.keys() == {{1}}))");
    let (file, snippets) = (String::new(), vec![String::new()]);
    let block = Block { file, snippets, program };
    let outcomes = interpreters().map(|python| outcome("= True", &in_sandbox(&python, &block)[0]));
    assert_eq!(outcomes, [Outcome::Agrees, Outcome::Silent]);
}
