//! The stage that adds a lesson: runs `new-lesson` in a copy of the checkout, then checks for everything that a
//! lesson must have.

use std::collections::BTreeMap;
use std::fs;
use std::path::{Path, PathBuf};

use super::report::Outcome;
use super::{Depth, browser, lints, tally};
use crate::chunks::told;
use crate::lesson::{self, LESSONS, MANIFEST};
use crate::run;
use crate::tree::Tree;
use crate::workshop;

/// The lesson that is added.
const NAME: &str = "scratch-lesson";
/// Where the copy is, and the site that is built from it.
const COPY: &str = "target/xtask/scratch";
const DIST: &str = "target/xtask/scratch-site";
/// Where it is compiled.
const TARGET: &str = "target/xtask/scratch-target";
/// The parts of a checkout that are generated rather than written by hand.
const MADE: [&str; 5] = [".git", "dist", "node_modules", "target", "test-results"];
/// The lessons that stay in the copy: those that the top crate and its tests name, and their prerequisites. Each is
/// compiled again, natively and for wasm.
const KEPT: [&str; 4] = ["consistent-hashing", "heartbeat", "raft", "retry"];

/// Disables optimisation where compiling takes longer than running.
const QUICKLY: &str = "\n[profile.dev.package.netsplit]\nopt-level = 0\nincremental = false\n";

/// Adds a lesson to a copy, and sees it in the suites, on the command line and on the map.
pub fn check(tree: &Tree, depth: Depth) -> Outcome {
    let copy = match with_new_lesson(tree) {
        Ok(copy) => copy,
        Err(problem) => return Err(problem).into(),
    };
    let package = format!("lesson-{NAME}");
    let tested = |targets: &[&str]| {
        tally::of(
            copy.command("cargo")
                .args(["test", "--no-fail-fast"])
                .args(targets),
        )
    };
    lints::clippy(&copy, depth, &["--package", &package, "--all-targets"])
        .and_then(|| tested(&["--package", &package]))
        .and_then(|| tested(&["--package", "netsplit", "--test", "tidy"]))
        .and_then(|| listed(&copy).into())
        .and_then(|| browser::on_trunks_build(&copy, &tree.path(DIST), &format!("{NAME}:")))
}

fn with_new_lesson(tree: &Tree) -> Result<Tree, String> {
    let copy = copied(tree)?;
    let before = texts(&copy)?;
    lesson::write(&copy, NAME)?;
    touched(&before, &texts(&copy)?)?;
    Ok(copy)
}

/// A copy of this checkout's source files.
fn copied(tree: &Tree) -> Result<Tree, String> {
    let top = tree.path(COPY);
    if top.exists() {
        fs::remove_dir_all(&top).map_err(|error| told(&top, &error))?;
    }
    for file in files(&tree.path(""))? {
        let (from, to) = (tree.path("").join(&file), top.join(&file));
        if let Some(folder) = to.parent() {
            fs::create_dir_all(folder).map_err(|error| told(folder, &error))?;
        }
        fs::copy(&from, &to).map_err(|error| told(&from, &error))?;
    }
    let manifest = top.join("Cargo.toml");
    let text = fs::read_to_string(&manifest).map_err(|error| told(&manifest, &error))?;
    let version = env!("CARGO_PKG_VERSION");
    let text = text.replacen(
        &format!("\"{version}\""),
        &format!("\"{version}+scratch\""),
        1,
    );
    fs::write(&manifest, text + QUICKLY).map_err(|error| told(&manifest, &error))?;
    let copy = tree.copy(top, tree.path(TARGET));
    thin_out(&copy)?;
    workshop::share(tree, &copy)?;
    run::stream(
        copy.command("cargo")
            .args(["update", "--workspace", "--quiet"]),
    )?;
    Ok(copy)
}

/// Removes all lessons but [`KEPT`] from the copy.
fn thin_out(copy: &Tree) -> Result<(), String> {
    let folder = copy.path("lessons");
    for lesson in fs::read_dir(&folder)
        .map_err(|error| told(&folder, &error))?
        .flatten()
    {
        let (id, path) = (
            lesson.file_name().to_string_lossy().into_owned(),
            lesson.path(),
        );
        if KEPT.contains(&&*id) {
            continue;
        }
        fs::remove_dir_all(&path).map_err(|error| told(&path, &error))?;
        let ends = [
            format!("\"lessons/{id}\"\n"),
            format!(" lesson_{};\n", id.replace('-', "_")),
        ];
        for (list, end) in [MANIFEST, LESSONS].into_iter().zip(ends) {
            let (text, path) = (copy.read(list)?, copy.path(list));
            let rest: String = text
                .split_inclusive('\n')
                .filter(|line| !line.ends_with(&end))
                .collect();
            fs::write(&path, rest).map_err(|error| told(&path, &error))?;
        }
    }
    Ok(())
}

/// The files below a folder which are written and not made, relative to it.
fn files(top: &Path) -> Result<Vec<PathBuf>, String> {
    let mut files = Vec::new();
    let mut folders = vec![PathBuf::new()];
    while let Some(folder) = folders.pop() {
        let whole = top.join(&folder);
        let entries = fs::read_dir(&whole).map_err(|error| told(&whole, &error))?;
        for entry in entries {
            let entry = entry.map_err(|error| told(&whole, &error))?;
            let path = folder.join(entry.file_name());
            let is_made = MADE.iter().any(|made| path == Path::new(made));
            match entry.file_type() {
                Ok(kind) if kind.is_dir() && !is_made => folders.push(path),
                Ok(kind) if kind.is_file() && !is_made => files.push(path),
                _ => {}
            }
        }
    }
    Ok(files)
}

/// The source files of a checkout.
type Texts = BTreeMap<PathBuf, Vec<u8>>;

fn texts(tree: &Tree) -> Result<Texts, String> {
    let top = tree.path("");
    let read = |file: PathBuf| {
        let bytes = fs::read(top.join(&file)).map_err(|error| told(&file, &error))?;
        Ok((file, bytes))
    };
    files(&top)?.into_iter().map(read).collect()
}

/// Fails unless the only changes are the lesson's new files and one line in each list.
fn touched(before: &Texts, after: &Texts) -> Result<(), String> {
    for (file, lines) in changes(before, after) {
        let is = |name: &str| file == Path::new(name);
        let allowed = match lines {
            None => file.starts_with(format!("lessons/{NAME}")),
            // Cargo writes the lock file.
            Some(more) => is("Cargo.lock") || (more == 1 && (is(MANIFEST) || is(LESSONS))),
        };
        if !allowed {
            return Err(format!("`new-lesson` changed {}", file.display()));
        }
    }
    Ok(())
}

/// The files that are new, and those that differ with how many lines they have more.
fn changes(before: &Texts, after: &Texts) -> Vec<(PathBuf, Option<usize>)> {
    let lines = |bytes: &[u8]| bytes.iter().filter(|byte| **byte == b'\n').count();
    let of = |(file, now): (&PathBuf, &Vec<u8>)| match before.get(file) {
        None => Some((file.clone(), None)),
        Some(then) if then == now => None,
        Some(then) => Some((file.clone(), Some(lines(now).saturating_sub(lines(then))))),
    };
    after.iter().filter_map(of).collect()
}

/// An error unless the command line lists the lesson in both languages.
fn listed(copy: &Tree) -> Result<(), String> {
    let title = lesson::title(NAME);
    for lang in ["en", "zh-CN"] {
        let mut cargo = copy.command("cargo");
        cargo.args([
            "run", "--quiet", "--bin", "netsplit", "--", "--lang", lang, "lessons",
        ]);
        let listed = run::ask(&mut cargo).unwrap_or_default();
        let start = format!("{NAME}  {title}  ");
        if !listed.lines().any(|line| line.starts_with(&start)) {
            return Err(format!(
                "`netsplit --lang {lang} lessons` does not list {NAME}"
            ));
        }
    }
    Ok(())
}

#[cfg(test)]
mod tests {
    use super::*;

    fn tree(files: &[(&str, &str)]) -> Texts {
        let file = |(name, text): &(&str, &str)| (PathBuf::from(name), text.as_bytes().to_vec());
        files.iter().map(file).collect()
    }

    #[test]
    fn what_changed_is_told_with_its_lines() {
        let before = tree(&[("same", "a\n"), ("list", "a\nb\n"), ("other", "a\n")]);
        let after = tree(&[
            ("same", "a\n"),
            ("list", "a\nc\nb\n"),
            ("other", "b\n"),
            ("new", ""),
        ]);
        let expect = [("list", Some(1)), ("new", None), ("other", Some(0))];
        let expect = expect.map(|(name, lines)| (PathBuf::from(name), lines));
        assert_eq!(changes(&before, &after), expect);
    }

    #[test]
    fn only_the_lesson_and_its_lists_may_change() {
        let before = tree(&[(LESSONS, "a\n"), (MANIFEST, "a\n"), ("README.md", "a\n")]);
        let with = |file: (&str, &str)| {
            let mut after = before.clone();
            after.extend(tree(&[(LESSONS, "a\nb\n"), (MANIFEST, "a\nb\n"), file]));
            touched(&before, &after)
        };
        assert_eq!(with(("lessons/scratch-lesson/src/lib.rs", "")), Ok(()));
        for file in [
            ("README.md", "b\n"),
            ("tests/new.rs", ""),
            (MANIFEST, "a\nb\nc\n"),
        ] {
            let problem = with(file).expect_err(file.0);
            assert!(problem.contains(file.0), "{problem}");
        }
    }
}
