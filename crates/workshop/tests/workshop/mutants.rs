//! Generates the mutants of a Python program for mutation testing, by textual changes that know no algorithm.

use std::collections::BTreeSet;

/// This and `SECOND` replace `min(` or `max(` by a function that always returns the same argument.
const FIRST: &str = "(lambda a, b: a)(";
const SECOND: &str = "(lambda a, b: b)(";
/// Pieces of code, each with its replacements.
#[rustfmt::skip]
const SWAPS: &[(&str, &[&str])] = &[
    (" < ", &[" <= "]), (" <= ", &[" < "]), (" > ", &[" >= "]), (" >= ", &[" > "]),
    (" != ", &[" < ", " > "]), (" == ", &[" <= ", " >= "]),
    (" + 1", &[""]), (" - 1", &[""]), ("[-1]", &["[0]"]),
    ("min(", &["max(", FIRST, SECOND]), ("max(", &["min(", FIRST, SECOND]),
    // An answer that arrives twice counts twice.
    (".add(src)", &[".add(randint(9, 10**9))"]),
];

pub struct Mutant {
    /// The changed line, with its number.
    pub name: String,
    pub source: String,
}

pub fn mutants(source: &str) -> Vec<Mutant> {
    let lines = Vec::from_iter(source.lines());
    let mut all = forgetful(source);
    for (at, line) in lines.iter().enumerate() {
        let (indent, code) = line.split_at(line.len() - line.trim_start().len());
        for changed in changes(code).iter().filter(|_| !indent.is_empty()) {
            let new = format!("{indent}{changed}");
            all.push(Mutant {
                name: format!("{}: {changed}", at + 1),
                source: [&lines[..at], &[&new], &lines[at + 1..]].concat().join("\n"),
            });
        }
    }
    all
}

/// The mutations of one line: a swap, a changed condition, the statement removed, or one of several targets unassigned.
fn changes(code: &str) -> BTreeSet<String> {
    let mut all = BTreeSet::new();
    for (old, replacements) in SWAPS {
        let places = code.match_indices(old).map(|(at, _)| (&code[..at], &code[at + old.len()..]));
        // Skip comparisons with strings: `kind <= "vote"` is no realistic mistake.
        for (before, after) in places.filter(|(_, after)| !after.starts_with('"')) {
            all.extend(replacements.iter().map(|new| format!("{before}{new}{after}")));
        }
    }
    match code.strip_suffix(':').map(|head| head.split_once(' ')) {
        Some(Some((word @ ("if" | "elif"), test))) => {
            all.extend(conditions(test).iter().map(|test| format!("{word} {test}:")))
        }
        Some(_) => {}
        None => {
            all.insert(format!("pass  # {code}"));
            let targets = code.rsplit_once(" = ").map_or("", |it| it.0);
            let targets = Vec::from_iter(targets.split(" = ").flat_map(|it| it.split(", ")));
            all.extend(targets.iter().filter(|_| targets.len() > 1).map(|it| code.replacen(it, "_", 1)));
        }
    }
    all
}

/// A condition that always or never holds, or lacks one of its parts.
fn conditions(test: &str) -> Vec<String> {
    let mut all = vec!["True".to_owned(), "False".to_owned()];
    for operator in [" and ", " or "].into_iter().filter(|it| test.contains(it)) {
        let parts = Vec::from_iter(test.split(operator));
        all.extend((0..parts.len()).map(|at| [&parts[..at], &parts[at + 1..]].concat().join(operator)));
    }
    all
}

/// For each variable on the disk, the program that forgets it in a crash.
fn forgetful(source: &str) -> Vec<Mutant> {
    let names =
        source.split("disk.").skip(1).filter_map(|it| it.split(|it: char| !it.is_alphabetic() && it != '_').next());
    let names = BTreeSet::from_iter(names);
    let forget = |name: &&str| {
        let kept: String = names.iter().filter(|it| *it != name).map(|it| format!("disk.{it}, ")).collect();
        let start = format!("def on_start():\n    kept = {kept}\n    on_first_start()\n    {kept} = kept");
        Mutant { name: format!("forgets disk.{name}"), source: source.replace("def on_start():", &start) }
    };
    names.iter().map(forget).collect()
}
