//! Checks the repository's conventions that the compiler cannot: layering, determinism, sizes, and text in both
//! languages. Each rule is a pure function from paths and texts to breaches, with a test that shows that it can fail.
#![cfg(not(target_arch = "wasm32"))]

mod browser_tests;
mod determinism;
mod layers;
mod leftovers;
mod lessons;
mod names;
mod page;
mod pictures;
mod session;
mod size;
mod skips;
mod source;
mod storage;
mod styles;
mod terms;
mod test_programs;
mod text;

use source::Source;
use std::fmt;
use std::fs;
use std::path::Path;

/// One place where a rule is broken.
#[derive(Clone, Debug, PartialEq, Eq)]
struct Breach {
    path: String,
    line: usize,
    /// What was found.
    found: String,
    /// The rule, and why there is one.
    rule: &'static str,
}

impl fmt::Display for Breach {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let Self { path, line, found, rule } = self;
        write!(f, "{path}:{line}: {found}: {rule}")
    }
}

/// Everything that is wrong with one file.
fn breaches(path: &str, text: &str) -> Vec<Breach> {
    let mut all = leftovers::in_any_file(path, text);
    if path.ends_with(".md") {
        all.extend(text::in_prose(path, text));
    }
    if pictures::is_picture(path) {
        all.extend(pictures::breaches(path, text));
    }
    if path.ends_with(".css") {
        all.extend(styles::breaches(path, text));
    }
    if path.ends_with(".rs") {
        let source = Source::new(path, text);
        all.extend(layers::breaches(&source));
        all.extend(determinism::breaches(&source));
        all.extend(leftovers::in_code(&source));
        all.extend(size::breaches(&source));
        all.extend(skips::in_code(&source));
        all.extend(storage::in_code(&source));
        all.extend(text::in_code(&source));
        all.extend(lessons::in_code(&source));
    }
    all
}

/// Generated folders, which are skipped.
const GENERATED: [&str; 6] = ["target", "dist", "dist-dev", "node_modules", "test-results", ".git"];
/// Lock files, which are skipped.
const LOCKS: [&str; 2] = ["Cargo.lock", "package-lock.json"];

/// Adds every text file below `folder` to `files`, as (path from `root`, text).
fn collect_files(folder: &Path, root: &Path, files: &mut Vec<(String, String)>) {
    let entries = fs::read_dir(folder).expect("the house can be read");
    let mut paths: Vec<_> = entries.map(|entry| entry.expect("it can be read").path()).collect();
    paths.sort();
    for path in paths {
        let name = path.file_name().and_then(|name| name.to_str()).unwrap_or_default();
        if GENERATED.contains(&name) || LOCKS.contains(&name) {
            continue;
        }
        if path.is_dir() {
            collect_files(&path, root, files);
        } else if let Ok(text) = fs::read_to_string(&path) {
            let inside = path.strip_prefix(root).expect("it is below the root");
            files.push((inside.to_string_lossy().replace('\\', "/"), text));
        }
    }
}

#[test]
fn the_house_is_tidy() {
    let root = Path::new(env!("CARGO_MANIFEST_DIR"));
    let mut files = Vec::new();
    collect_files(root, root, &mut files);
    assert!(files.len() > 50, "the house was looked at");
    let mut all: Vec<Breach> = files.iter().flat_map(|(path, text)| breaches(path, text)).collect();
    all.extend(browser_tests::breaches(&files));
    all.extend(lessons::breaches(&files));
    all.extend(page::breaches(&files));
    all.extend(terms::breaches(&files));
    all.extend(test_programs::breaches(&files));
    let paths: Vec<&str> = files.iter().map(|(path, _)| path.as_str()).collect();
    all.extend(names::breaches(&paths));
    all.extend(session::breaches(&paths));
    let report: Vec<String> = all.iter().map(Breach::to_string).collect();
    assert!(report.is_empty(), "{} breaches:\n{}", report.len(), report.join("\n"));
}

#[test]
fn a_breach_says_where_what_and_why() {
    let [breach] = &breaches("src/sim/x.rs", "\nuse std::time::Instant;\n")[..] else {
        panic!("one breach");
    };
    assert_eq!((breach.path.as_str(), breach.line), ("src/sim/x.rs", 2));
    let report = breach.to_string();
    assert!(report.starts_with("src/sim/x.rs:2: `Instant`: "), "{report}");
    assert!(report.contains("replay"), "{report}");
}
