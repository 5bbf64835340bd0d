//! `new-lesson`: a copy of the template under another name, listed and tested like any other lesson.
//!
//! The template is a member of the workspace, so it is linted and tested as it stands. Only its name changes here.

use std::collections::BTreeMap;
use std::env::consts::EXE_SUFFIX;
use std::fs;
use std::path::Path;
use std::process::Command;

use crate::chunks::io_error;
use crate::plan;
use crate::run;
use crate::setup::{self, Need, browser};
use crate::site;
use crate::tree::Tree;

/// The template's folder. It is outside `lessons/`, so the site leaves it out.
const TEMPLATE: &str = "xtask/template";
/// Its name. With two words, each form of [`Names`] is a different text.
const TEMPLATE_ID: &str = "my-protocol";

/// The lists that a lesson is in.
const MANIFEST: &str = "Cargo.toml";
const LESSONS: &str = "src/lessons/mod.rs";
const PRACTICE: &str = "src/lessons/practice.rs";

/// The file of a lesson's practice questions, and the test that writes it. The lesson includes that file at compile
/// time, so a new lesson starts with an empty one.
const POOLS: (&str, &str) = ("recorded/practice.txt", "practice::no_answer_can_be_guessed");

/// What a checkout needs to build the site and to run the end-to-end tests.
#[rustfmt::skip]
const SOURCES: [&str; 19] = [
    ".cargo", "Cargo.lock", "Cargo.toml", "Trunk.toml", "benches", "build.rs", "crates", "docs", "examples", "index.html",
    "lessons", "package-lock.json", "package.json", "patches", "press", "src", "static", "tests", "xtask",
];

/// A lesson's recorded results, each with the test that writes it. The second test reads the first file. They are not
/// copied from the template, because recorded links contain the lesson's name.
#[rustfmt::skip]
const RECORDS: [(&str, &str); 4] = [
    ("runs.txt", "tasks::the_links_of_stored_runs_are_those_in_the_file"),
    ("digests.txt", "replay::its_runs_are_the_same_on_every_target"),
    ("measured.txt", "measure::experiments_give_the_numbers_that_are_recorded"),
    ("playground.txt", "playground::every_order_of_presses_is_told_as_recorded"),
];

/// The names of a lesson.
struct Names {
    /// In addresses: `primary-backup`.
    id: String,
    /// In code: `primary_backup`.
    snake: String,
    /// Of types: `PrimaryBackup`.
    pascal: String,
    /// For readers: `Primary backup`.
    title: String,
}

impl Names {
    fn from_id(id: &str) -> Self {
        let capital = |word: &str| word[..1].to_uppercase() + &word[1..];
        Self {
            id: id.to_owned(),
            snake: id.replace('-', "_"),
            pascal: id.split('-').map(capital).collect(),
            title: capital(&id.replace('-', " ")),
        }
    }

    /// Replaces each form of the template's name in `text` with this lesson's.
    fn renamed(&self, text: &str) -> String {
        let template = Self::from_id(TEMPLATE_ID);
        text.replace(&template.id, &self.id)
            .replace(&template.snake, &self.snake)
            .replace(&template.pascal, &self.pascal)
            .replace(&template.title, &self.title)
    }
}

/// Writes the lesson, lists it, and has the tests record its runs.
pub fn write(tree: &Tree, id: &str) -> Result<(), String> {
    add(tree, id)?;
    let package = format!("lesson-{id}");
    // The formatting depends on the names that were substituted.
    if setup::has_rustfmt(tree) {
        run::stream(tree.command("cargo").args(["fmt", "--package", &package]))?;
    }
    record(tree, id)?;
    run::say(&format!(
        "The lesson is in lessons/{id}/: make it yours. `trunk serve` shows it, and `cargo test -p {package}` tests it."
    ));
    Ok(())
}

/// Has the tests of a lesson write its records anew.
pub fn record(tree: &Tree, id: &str) -> Result<(), String> {
    if !tree.path(&format!("lessons/{id}/Cargo.toml")).exists() {
        return Err(format!("there is no lesson `{id}`: write the name of a folder in lessons/"));
    }
    run::announce(&format!("The lesson {id}"), "the tests record its runs, so that they can tell when one changes");
    let package = format!("lesson-{id}");
    let has_practice = tree.path(&format!("lessons/{id}/{}", POOLS.0)).exists();
    for (file, test) in RECORDS.into_iter().chain(has_practice.then_some(POOLS)) {
        let mut cargo = tree.command("cargo");
        cargo.args(["test", "--quiet", "--package", &package, "--test", "lesson"]);
        run::stream(cargo.args(["--", "--exact", test]).env("NETSPLIT_WRITE", "1"))?;
        // Cargo also succeeds when no test has that name.
        tree.read(&format!("lessons/{id}/{file}")).or_else(|_| tree.read(&format!("lessons/{id}/recorded/{file}")))?;
    }
    Ok(())
}

/// Writes the lesson's files, and its lines in the lists.
fn add(tree: &Tree, id: &str) -> Result<(), String> {
    let files = files(tree, id).map_err(|problem| format!("{problem}; nothing was written"))?;
    files.iter().try_for_each(|(file, text)| write_file(&tree.path(file), text))
}

/// Makes a new lesson in a copy of the checkout, builds that site, and plays the lesson in a browser.
pub fn sweep(tree: &Tree) -> Result<(), String> {
    const ID: &str = "two-words";
    setup::ready(tree, &[Need::Wasm, Need::Npm, Need::Chrome, Need::Trunk, Need::Bindgen])?;
    run::announce("A new lesson", "it is made, built and played in a copy of this checkout");
    // The copy is inside this checkout, so that Node finds `node_modules`. Its build folder is kept between runs.
    let [top, compiled] = ["checkout", "target"].map(|name| tree.path("target/xtask/new-lesson").join(name));
    let _ = fs::remove_dir_all(&top);
    copy(tree, &top, &SOURCES)?;
    let dist = compiled.join("site");
    fs::create_dir_all(&dist).map_err(|error| io_error(&dist, &error))?;
    let run_in_copy = |mut command: Command, arguments: &[&str]| {
        command.current_dir(&top).env("CARGO_TARGET_DIR", &compiled).env("NETSPLIT_DIST", &dist);
        command.env("NETSPLIT_CLI", compiled.join(format!("debug/netsplit{EXE_SUFFIX}")));
        run::stream(command.args(arguments))
    };
    // Only the page needs to be fast, and optimising takes most of a build's time.
    let unoptimised = || {
        let mut cargo = tree.command("cargo");
        cargo.env("CARGO_PROFILE_DEV_OPT_LEVEL", "0");
        cargo
    };
    run_in_copy(unoptimised(), &["xtask", "new-lesson", ID])?;
    run_in_copy(unoptimised(), &["build", "--bin", "netsplit"])?;
    run_in_copy(tree.command("trunk"), &["build", "--dist", &dist.to_string_lossy()])?;
    run_in_copy(browser::node(tree), &["tests/e2e/run.mjs", "--lesson", ID])
}

/// Copies these files and folders of a checkout to another top folder.
fn copy(tree: &Tree, top: &Path, paths: &[&str]) -> Result<(), String> {
    for path in paths {
        let files = match tree.path(path).is_dir() {
            true => site::files_below(&tree.path(path), &format!("{path}/"))?,
            false => vec![(*path).to_owned()],
        };
        for file in files {
            let to = top.join(&file);
            let copied = fs::create_dir_all(to.parent().unwrap_or(top)).and_then(|()| fs::copy(tree.path(&file), &to));
            copied.map_err(|error| io_error(&to, &error))?;
        }
    }
    Ok(())
}

/// The text of every file that a new lesson adds or changes, by its path in the checkout.
fn files(tree: &Tree, id: &str) -> Result<BTreeMap<String, String>, String> {
    let names = Names::from_id(id);
    if plan::is_reserved(id) || names.snake.ends_with(plan::PRACTICE_OF) {
        return Err(format!("`{id}` names a part of the page: choose another name"));
    }
    if id == TEMPLATE_ID {
        return Err(format!("`{id}` names the template: choose another name"));
    }
    let protocol = format!("crates/engine/src/protocols/{}.rs", names.snake);
    if tree.path("lessons").join(id).exists() || tree.path(&protocol).exists() {
        return Err(format!("there is a lesson or a protocol `{id}` already"));
    }
    let mut files = BTreeMap::new();
    for file in template_files(tree, "")? {
        let text = tree.read(&format!("{TEMPLATE}/{file}"))?;
        files.insert(format!("lessons/{id}/{file}"), names.renamed(&text));
    }
    files.insert(MANIFEST.to_owned(), with_dependency(&tree.read(MANIFEST)?, id)?);
    files.insert(format!("lessons/{id}/{}", POOLS.0), String::new());
    for (file, list, row) in [
        (LESSONS, "lessons!", format!("{0}, {0}_lab: lesson_{0};", names.snake)),
        (PRACTICE, "practice!", format!("{0}_practice: lesson_{0};", names.snake)),
    ] {
        let listed = with_last_row(&tree.read(file)?, &format!("{list} {{"), &row);
        files.insert(
            file.to_owned(),
            listed.ok_or_else(|| format!("{file} has no list `{list}` to add the lesson to"))?,
        );
    }
    Ok(files)
}

/// The files below a folder of the template, relative to the template, without records and hidden files.
fn template_files(tree: &Tree, folder: &str) -> Result<Vec<String>, String> {
    let path = tree.path(TEMPLATE).join(folder);
    let mut files = Vec::new();
    for entry in fs::read_dir(&path).map_err(|error| io_error(&path, &error))? {
        let entry = entry.map_err(|error| io_error(&path, &error))?;
        let name = entry.file_name().to_string_lossy().into_owned();
        if name.starts_with('.') || name == "recorded" {
            continue;
        }
        match entry.path().is_dir() {
            true => files.extend(template_files(tree, &format!("{folder}{name}/"))?),
            false => files.push(format!("{folder}{name}")),
        }
    }
    Ok(files)
}

/// The source with one more row at the end of a list, which is closed by the first line that is not indented.
fn with_last_row(source: &str, opening: &str, row: &str) -> Option<String> {
    let from = source.find(&format!("\n{opening}"))?;
    let ends = ["\n}", "\n]"].into_iter();
    let end = from + ends.filter_map(|end| source[from..].find(end)).min()?;
    Some(format!("{}\n    {row}{}", &source[..end], &source[end..]))
}

/// The top `Cargo.toml` with one more lesson among its dependencies, in its place.
fn with_dependency(manifest: &str, id: &str) -> Result<String, String> {
    let line = format!("lesson-{id}.path = \"lessons/{id}\"");
    let mut lines: Vec<&str> = manifest.lines().collect();
    let is_lesson = |line: &&str| line.starts_with("lesson-");
    let first = lines.iter().position(is_lesson);
    let first = first.ok_or("Cargo.toml has no list of lessons to add the lesson to")?;
    let before = lines[first..].iter().take_while(|other| is_lesson(other) && **other < &*line);
    lines.insert(first + before.count(), &line);
    Ok(lines.join("\n") + "\n")
}

fn write_file(path: &Path, text: &str) -> Result<(), String> {
    if let Some(folder) = path.parent() {
        fs::create_dir_all(folder).map_err(|error| io_error(folder, &error))?;
    }
    fs::write(path, text).map_err(|error| io_error(path, &error))
}

#[cfg(test)]
mod tests {
    use super::*;

    /// This checkout, and what a lesson `two-words` would write in it.
    fn planned() -> (Tree, BTreeMap<String, String>) {
        let tree = Tree::find().unwrap();
        let files = files(&tree, "two-words").unwrap();
        (tree, files)
    }

    #[test]
    fn lessons_are_added_to_a_copy_of_the_files_and_a_second_try_changes_nothing() {
        let top = std::env::temp_dir().join(format!("netsplit-new-lesson-{}", std::process::id()));
        let lists = [MANIFEST, LESSONS, PRACTICE];
        copy(&Tree::find().unwrap(), &top, &[&lists[..], &[TEMPLATE]].concat()).unwrap();
        let tree = Tree::at(&top);
        let read = || lists.map(|list| tree.read(list).unwrap());
        for id in ["two-words", "another"] {
            add(&tree, id).unwrap();
            let manifest = tree.read(&format!("lessons/{id}/Cargo.toml")).unwrap();
            assert!(manifest.contains(&format!("name = \"lesson-{id}\"")), "{manifest}");
        }
        let before = read();
        assert!(before.iter().all(|list| list.contains("another") && list.replace('_', "-").contains("two-words")));
        assert!(add(&tree, "another").unwrap_err().ends_with("nothing was written"));
        assert_eq!(read(), before);
        fs::remove_dir_all(&top).unwrap();
    }

    #[test]
    fn reserved_and_taken_names_are_refused() {
        let tree = Tree::find().unwrap();
        for (name, why) in [
            ("workshop", "a part of the page"),
            ("home", "a part of the page"),
            (TEMPLATE_ID, "the template"),
            ("raft", "already"),
            ("served", "already"),
        ] {
            let problem = files(&tree, name).expect_err(name);
            assert!(problem.contains(why), "{problem}");
        }
    }

    #[test]
    fn a_name_is_changed_in_every_form() {
        let all = Names::from_id("primary-backup").renamed("my-protocol my_protocol MyProtocol My protocol");
        assert_eq!(all, "primary-backup primary_backup PrimaryBackup Primary backup");
    }

    #[test]
    fn the_copy_is_whole_and_has_no_trace_of_the_templates_name() {
        let (tree, files) = planned();
        for file in ["Cargo.toml", "zh-CN.md", "src/story/copy.rs", "src/protocol/mod.rs", "tests/lesson/main.rs"] {
            assert!(files.contains_key(&format!("lessons/two-words/{file}")), "{file}");
        }
        for (record, _) in RECORDS {
            assert!(tree.path(TEMPLATE).join("recorded").join(record).exists(), "{record}");
            assert!(!files.contains_key(&format!("lessons/two-words/recorded/{record}")), "{record}");
        }
        for (path, text) in files.iter().filter(|(path, _)| path.starts_with("lessons/")) {
            let letters = format!("{path}{text}").to_lowercase().replace(['-', '_', ' '], "");
            assert!(!letters.contains("myprotocol"), "{path}");
        }
    }

    #[test]
    fn each_list_gains_its_line_and_nothing_else_changes() {
        let (tree, files) = planned();
        let mut added = Vec::new();
        for (path, text) in files.iter().filter(|(path, _)| !path.starts_with("lessons/two-words/")) {
            let is_new = |line: &&str| line.contains("two-words") || line.contains("two_words");
            let (new, old): (Vec<_>, Vec<_>) = text.split_inclusive('\n').partition(is_new);
            assert_eq!(old.concat(), tree.read(path).unwrap(), "{path}");
            added.extend(new.iter().map(|line| format!("{path}: {}", line.trim())));
        }
        let expect = [
            r#"Cargo.toml: lesson-two-words.path = "lessons/two-words""#,
            r#"src/lessons/mod.rs: two_words, two_words_lab: lesson_two_words;"#,
            r#"src/lessons/practice.rs: two_words_practice: lesson_two_words;"#,
        ];
        assert_eq!(added, expect);
    }

    #[test]
    fn a_lesson_that_is_not_there_is_not_recorded() {
        let problem = record(&Tree::find().unwrap(), "zab").unwrap_err();
        assert!(problem.starts_with("there is no lesson `zab`"), "{problem}");
    }

    #[test]
    fn the_recording_tests_exist() {
        let suites = include_str!("../../crates/testkit/src/suites/mod.rs");
        for (_, test) in RECORDS {
            assert!(suites.contains(test.split_once("::").unwrap().1), "{test}");
        }
    }

    #[test]
    fn a_dependency_is_listed_in_its_place() {
        let line = |id: &str| format!("lesson-{id}.path = \"lessons/{id}\"\n");
        let manifest = |lines: String| format!("[dependencies]\nkit = 1\n{lines}libm = 1\n");
        let with = |id| with_dependency(&manifest(line("raft")), id).unwrap();
        assert_eq!(with("paxos"), manifest(line("paxos") + &line("raft")));
        assert_eq!(with("zab"), manifest(line("raft") + &line("zab")));
        assert!(with_dependency("[dependencies]\n", "zab").is_err());
    }

    #[test]
    fn a_row_is_the_last_of_its_list() {
        let check = |source, expect: Option<&str>| {
            assert_eq!(with_last_row(source, "list", "b;").as_deref(), expect);
        };
        check("x {\n}\nlist {\n    a;\n}\n[\n]", Some("x {\n}\nlist {\n    a;\n    b;\n}\n[\n]"));
        check("\nlist [\n];\n{\n}", Some("\nlist [\n    b;\n];\n{\n}"));
        check("fn f() {\n}", None);
    }
}
