//! Which repetitions `--all` runs in full. Every test of a feature runs each time, but the same checks for lesson after
//! lesson take turns. `tests/e2e/runner/turns.mjs` reads the choice.

use std::env;
use std::fs;

use sha2::{Digest, Sha256};

use super::Depth;
use crate::chunks::io_error;
use crate::run;
use crate::tree::Tree;

/// The variable that names what is tested in full, in the place of the checkout's choice.
pub const VARIABLE: &str = "NETSPLIT_IN_FULL";
/// Its value for everything.
const EVERYTHING: &str = "all";

/// The lesson that is always tested in full.
const ALWAYS: &str = "raft";
/// How many of the other lessons are.
const LESSONS_CHOSEN: usize = 3;
/// A lesson counts as changed if one of so many latest commits changed it.
const COMMITS_RECENT: &str = "20";

/// The long sweeps of `tests/it`.
pub const INTEGRATION: &str = "it";
/// The long sweeps of the workshop's assignments.
pub const WORKSHOP: &str = "workshop";
/// The long sweeps of the other crates, such as those of the page's model and of grading.
pub const CRATES: &str = "crates";
/// Besides the lessons, one of these has its turn. `browsers` stands for the repetitions in Firefox and WebKit, and
/// `screens` for those on a further screen, language or theme.
const PARTS: [&str; 5] = [INTEGRATION, WORKSHOP, CRATES, "browsers", "screens"];

/// The lessons and parts that are tested in full.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Turn {
    Everything,
    Only(Vec<String>),
}

impl Turn {
    /// What the variable names, or else what the checkout chooses for `--all`. Without a commit, it is everything.
    pub fn find(tree: &Tree, depth: Depth) -> Result<Self, String> {
        let lessons = lessons(tree)?;
        if let Ok(names) = env::var(VARIABLE) {
            return Self::named(&names, &lessons);
        }
        if depth != Depth::Strict {
            return Ok(Self::Everything);
        }
        // The hash of the files, so that rewording a commit's message draws the same lessons again.
        let Some(files) = run::ask(tree.command("git").args(["rev-parse", "HEAD^{tree}"])) else {
            return Ok(Self::Everything);
        };
        let log = ["log", "--name-only", "--relative", "--format=%x00", "--max-count", COMMITS_RECENT];
        let log = run::ask(tree.command("git").args(log)).unwrap_or_default();
        Ok(Self::drawn(files.trim(), &log, &lessons))
    }

    /// Only this lesson.
    pub fn of_lesson(tree: &Tree, id: &str) -> Result<Self, String> {
        if !lessons(tree)?.iter().any(|lesson| lesson == id) {
            return Err(format!("there is no lesson `{id}`: write the name of a folder in lessons/"));
        }
        Ok(Self::Only(vec![id.to_owned()]))
    }

    /// The lessons that were changed last come first, and `hash` orders the rest. `log` has the paths that each recent
    /// commit changed, newest first, with a zero byte between commits.
    fn drawn(hash: &str, log: &str, lessons: &[String]) -> Self {
        let age = |name: &str| {
            let source = format!("lessons/{name}/src/");
            let has_changed = |paths: &str| paths.lines().any(|path| path.starts_with(&source));
            log.split('\0').position(has_changed).unwrap_or(usize::MAX)
        };
        let draw = |mut names: Vec<&str>, count| {
            names.sort_by_cached_key(|name| (age(name), Sha256::digest(format!("{hash} {name}")).to_vec()));
            names.truncate(count);
            names.sort_unstable();
            Vec::from_iter(names.into_iter().map(str::to_owned))
        };
        let others = lessons.iter().map(String::as_str).filter(|name| *name != ALWAYS);
        Self::Only([vec![ALWAYS.to_owned()], draw(others.collect(), LESSONS_CHOSEN), draw(PARTS.into(), 1)].concat())
    }

    fn named(names: &str, lessons: &[String]) -> Result<Self, String> {
        let mut chosen = vec![ALWAYS.to_owned()];
        for name in names.split(',').map(str::trim).filter(|name| !name.is_empty() && *name != ALWAYS) {
            if name != EVERYTHING && !PARTS.contains(&name) && !lessons.iter().any(|lesson| lesson == name) {
                let others = PARTS.join(", ");
                return Err(format!("{VARIABLE} names `{name}`, which is no lesson, nor {others} or {EVERYTHING}"));
            }
            chosen.push(name.to_owned());
        }
        Ok(if chosen.iter().any(|name| name == EVERYTHING) { Self::Everything } else { Self::Only(chosen) })
    }

    /// Whether this lesson or part is tested in full.
    pub fn has(&self, name: &str) -> bool {
        match self {
            Self::Everything => true,
            Self::Only(names) => names.iter().any(|it| it == name),
        }
    }

    /// The value of [`VARIABLE`] that gives this turn.
    pub fn value(&self) -> String {
        match self {
            Self::Everything => EVERYTHING.to_owned(),
            Self::Only(names) => names.join(","),
        }
    }

    /// The line that names what is tested in full, unless everything is.
    pub fn line(&self) -> Option<String> {
        let line =
            format!("Tested in full: {VARIABLE}={}. `cargo xtask sweep` tests everything in full.", self.value());
        (*self != Self::Everything).then_some(line)
    }
}

/// The lessons' ids, which are the names of their folders.
fn lessons(tree: &Tree) -> Result<Vec<String>, String> {
    let folder = tree.path("lessons");
    let entries = fs::read_dir(&folder).map_err(|error| io_error(&folder, &error))?;
    let crates = entries.flatten().filter(|entry| entry.path().join("Cargo.toml").is_file());
    Ok(crates.map(|entry| entry.file_name().to_string_lossy().into_owned()).collect())
}

#[cfg(test)]
mod tests {
    use super::*;

    fn all_lessons() -> Vec<String> {
        lessons(&Tree::find().unwrap()).unwrap()
    }

    #[test]
    fn every_lesson_and_part_gets_its_share_of_turns() {
        const COMMITS: usize = 1_500;
        let lessons = all_lessons();
        let turns = Vec::from_iter((0..COMMITS).map(|commit| Turn::drawn(&format!("{commit:040x}"), "", &lessons)));
        let count = |name: &str| turns.iter().filter(|turn| turn.has(name)).count();
        assert!(lessons.len() >= 30 && count(ALWAYS) == COMMITS);
        let fair = COMMITS * LESSONS_CHOSEN / (lessons.len() - 1);
        for lesson in lessons.iter().filter(|it| *it != ALWAYS) {
            assert!(count(lesson).abs_diff(fair) < fair / 3, "{lesson} has {} turns, not {fair}", count(lesson));
        }
        assert!(PARTS.iter().all(|part| count(part) > COMMITS / PARTS.len() * 3 / 4));
        for turn in &turns {
            assert_eq!(lessons.iter().filter(|it| turn.has(it)).count(), 1 + LESSONS_CHOSEN);
            assert_eq!(PARTS.iter().filter(|it| turn.has(it)).count(), 1);
        }
    }

    #[test]
    fn a_commit_always_chooses_the_same_and_the_variable_repeats_its_choice() {
        let mut lessons = all_lessons();
        let turn = Turn::drawn("30e4cccf", "", &lessons);
        lessons.reverse();
        assert_eq!(Turn::drawn("30e4cccf", "", &lessons), turn);
        assert!(turn.line().unwrap().contains(&format!("{VARIABLE}={}", turn.value())));
        assert_eq!(Turn::named(&turn.value(), &lessons), Ok(turn));
    }

    #[test]
    fn the_lessons_whose_source_was_changed_last_come_first() {
        let commit =
            |lessons: &[&str]| String::from_iter(lessons.iter().map(|it| format!("lessons/{it}/src/lib.rs\n")));
        let log = [commit(&["paxos", "raft"]), "lessons/hdfs/en.md".into(), commit(&["cache", "retry"])];
        let log = log.join("\0") + "\0" + &commit(&["voting"]);
        for hash in ["1", "2", "3"] {
            let turn = Turn::drawn(hash, &log, &all_lessons()).value();
            assert!(turn.starts_with("raft,cache,paxos,retry,"), "{turn}");
        }
    }

    #[test]
    fn one_lesson_is_tested_in_full_only_if_it_exists() {
        let turn = |id| Turn::of_lesson(&Tree::find().unwrap(), id).map(|turn| turn.value());
        assert_eq!(turn("paxos"), Ok("paxos".into()));
        assert!(turn("it").is_err_and(|problem| problem.contains("no lesson `it`")));
    }

    #[test]
    fn the_variable_names_lessons_parts_or_all_and_nothing_else() {
        let named = |names| Turn::named(names, &all_lessons()).map(|turn| turn.value());
        assert_eq!(named("paxos, workshop,"), Ok("raft,paxos,workshop".into()));
        assert_eq!(named("paxos,all"), Ok("all".into()));
        assert!(named("paxos,rft").is_err_and(|problem| problem.contains("`rft`")));
        assert!(all_lessons().iter().all(|it| !PARTS.contains(&it.as_str()) && it != EVERYTHING));
    }
}
