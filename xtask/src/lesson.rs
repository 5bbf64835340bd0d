//! `new-lesson`: a small whole lesson to start from, listed and tested like any other.

use std::fs;
use std::path::Path;

use crate::chunks::told;
use crate::plan;
use crate::run;
use crate::setup;
use crate::tree::Tree;

/// A file of the template, relative to the lesson's folder.
macro_rules! template {
    ($($file:literal),* $(,)?) => {
        [$(($file, include_str!(concat!("../template/", $file)))),*]
    };
}

/// The files created in the lesson's folder.
const FILES: [(&str, &str); 20] = template![
    "src/lib.rs",
    "src/protocol/mod.rs",
    "tests/lesson/main.rs",
    "src/setup.rs",
    "src/view.rs",
    "src/words.rs",
    "src/properties.rs",
    "src/story.rs",
    "defined.en.txt",
    "defined.zh-CN.txt",
    "glossary.txt",
    "en.md",
    "zh-CN.md",
    "scripts/crash.txt",
    "scripts/lost.txt",
    "scripts/passed-over.txt",
    "scripts/passed-over.tempting.txt",
    "scripts/taken-twice.txt",
    "scripts/taken-twice.tempting.txt",
    "scripts/variant.takes-all.txt",
];
/// Its `Cargo.toml`. Under that name, cargo would take the template for a package.
const OWN_MANIFEST: &str = include_str!("../template/manifest.toml");
/// The lists that a lesson is in.
pub const MANIFEST: &str = "Cargo.toml";
pub const LESSONS: &str = "src/lessons/mod.rs";
/// The tests that record a lesson's runs, in order: the second reads the output of the first.
const RECORDING: [&str; 3] = [
    "tasks::the_links_of_stored_runs_are_those_in_the_file",
    "replay::its_runs_are_the_same_on_every_target",
    "measure::experiments_give_the_numbers_that_are_recorded",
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
    fn of(id: &str) -> Self {
        let capital = |word: &str| word[..1].to_uppercase() + &word[1..];
        Self {
            id: id.to_owned(),
            snake: id.replace('-', "_"),
            pascal: id.split('-').map(capital).collect(),
            title: capital(&id.replace('-', " ")),
        }
    }

    fn filled(&self, template: &str) -> String {
        template
            .replace("__id__", &self.id)
            .replace("__name__", &self.snake)
            .replace("__Name__", &self.pascal)
            .replace("__Title__", &self.title)
    }
}

/// The title of a new lesson.
pub fn title(id: &str) -> String {
    Names::of(id).title
}

/// Writes the lesson, lists it, and has the tests record its runs.
pub fn write(tree: &Tree, id: &str) -> Result<(), String> {
    if plan::is_reserved(id) {
        return Err(format!(
            "`{id}` names a part of the page: choose another name; nothing was written"
        ));
    }
    let names = Names::of(id);
    let (folder, package) = (tree.path("lessons").join(id), format!("lesson-{id}"));
    let manifest = depending(&tree.read(MANIFEST)?, id)?;
    let lessons = in_table(&tree.read(LESSONS)?, &names)?;
    if folder.exists()
        || tree
            .path(&format!("crates/engine/src/protocols/{}.rs", names.snake))
            .exists()
    {
        return Err(format!(
            "there is a lesson or a protocol `{id}` already; nothing was written"
        ));
    }
    for (file, template) in FILES.into_iter().chain([(MANIFEST, OWN_MANIFEST)]) {
        put(&folder.join(file), &names.filled(template))?;
    }
    put(&tree.path(MANIFEST), &manifest)?;
    put(&tree.path(LESSONS), &lessons)?;
    // The formatting depends on the names that were substituted.
    if let Some(words) = setup::rustfmt(tree) {
        run::stream(
            tree.command("cargo")
                .args(words)
                .args(["--package", &package]),
        )?;
    }
    run::announce(
        &format!("The lesson {id}"),
        "the tests record its runs, so that they can tell when one changes",
    );
    for test in RECORDING {
        let mut cargo = tree.command("cargo");
        cargo.args(["test", "--quiet", "--package", &package, "--test", "lesson"]);
        run::stream(
            cargo
                .args(["--", "--exact", test])
                .env("NETSPLIT_WRITE", "1"),
        )?;
    }
    run::say(&format!(
        "The lesson is in lessons/{id}/: make it yours. `trunk serve` shows it, and `cargo test -p {package}` tests it."
    ));
    Ok(())
}

/// The top `Cargo.toml` with one more lesson among its dependencies, in its place.
fn depending(manifest: &str, id: &str) -> Result<String, String> {
    let line = format!("lesson-{id}.path = \"lessons/{id}\"");
    let mut lines: Vec<&str> = manifest.lines().collect();
    let is_lesson = |line: &&str| line.starts_with("lesson-");
    let first = lines.iter().position(is_lesson);
    let first = first.ok_or("Cargo.toml has no list of lessons to add the lesson to")?;
    let before = lines[first..]
        .iter()
        .take_while(|other| is_lesson(other) && **other < &*line);
    lines.insert(first + before.count(), &line);
    Ok(lines.join("\n") + "\n")
}

/// The list of lessons with one more, the last.
fn in_table(source: &str, names: &Names) -> Result<String, String> {
    let problem = "there is no list `lessons! {` to add the lesson to";
    let from = source.find("\nlessons! {").ok_or(problem)?;
    let end = source[from..].find("\n}").ok_or(problem)? + from;
    let line = format!("\n    {0}, {0}_lab: lesson_{0};", names.snake);
    Ok(format!("{}{line}{}", &source[..end], &source[end..]))
}

fn put(path: &Path, text: &str) -> Result<(), String> {
    if let Some(folder) = path.parent() {
        fs::create_dir_all(folder).map_err(|error| told(folder, &error))?;
    }
    fs::write(path, text).map_err(|error| told(path, &error))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_lesson_cannot_be_named_as_a_part_of_the_page() {
        let nowhere = std::env::temp_dir().join("netsplit-no-checkout");
        let tree = Tree::find().unwrap().copy(nowhere.clone(), nowhere);
        for name in ["workshop", "home"] {
            let problem = write(&tree, name).expect_err(name);
            assert!(problem.contains("a part of the page"), "{problem}");
        }
    }

    #[test]
    fn a_name_is_told_in_every_form() {
        let names = Names::of("primary-backup");
        let all = names.filled("__id__ __name__ __Name__ __Title__");
        assert_eq!(
            all,
            "primary-backup primary_backup PrimaryBackup Primary backup"
        );
    }

    #[test]
    fn a_dependency_is_listed_in_its_place() {
        let line = |id: &str| format!("lesson-{id}.path = \"lessons/{id}\"\n");
        let manifest = |lines: String| format!("[dependencies]\nkit = 1\n{lines}libm = 1\n");
        let with = |id| depending(&manifest(line("raft")), id).unwrap();
        assert_eq!(with("paxos"), manifest(line("paxos") + &line("raft")));
        assert_eq!(with("zab"), manifest(line("raft") + &line("zab")));
        assert!(depending("[dependencies]\n", "zab").is_err());
    }

    #[test]
    fn a_lesson_is_the_last_of_the_table() {
        let source =
            "macro x { }\nlessons! {\n    raft, raft_lab: lesson_raft;\n}\n\nfn f() {\n}\n";
        let expect = "raft_lab: lesson_raft;\n    a_b, a_b_lab: lesson_a_b;\n}\n\nfn f";
        let table = in_table(source, &Names::of("a-b")).unwrap();
        assert!(table.contains(expect), "{table}");
        assert!(in_table("fn f() {}", &Names::of("a-b")).is_err());
    }
}
