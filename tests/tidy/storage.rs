//! What a user writes is in the store of documents, which has a bin and retries refused writes.

use super::Breach;
use super::source::Source;

/// The files that write to the browser's storage by themselves, each with what it keeps. None of that is a user's text.
const WRITERS: [(&str, &str); 17] = [
    ("browser/documents.rs", "the store itself"),
    ("browser/enrolment.rs", "the student's ID"),
    ("browser/resume.rs", "a tab's run, for a reload"),
    ("browser/settings.rs", "settings"),
    ("browser/storage.rs", "`set` itself"),
    ("lesson_page/effects.rs", "which panels are open"),
    ("pages/designer/brief_form.rs", "a tab's copy of its unfinished brief, for a reload"),
    ("pages/designer/kept.rs", "a tab's *Undo*"),
    ("pages/homework/storage.rs", "the last course"),
    ("pages/workshop/controller.rs", "a setting"),
    ("site/challenge_progress.rs", "solved challenges"),
    ("site/hand_in.rs", "the student's name"),
    ("site/passed.rs", "links of programs that passed"),
    ("site/practice_progress.rs", "the best score, and a tab's round"),
    ("site/progress.rs", "solved tasks"),
    ("site/quiz_progress.rs", "the latest attempt at a quiz"),
    ("site/story_progress.rs", "stories that were read"),
];

const DIRECT: &str = "keep a user's text through `documents()`, so that it is not lost; \
    list a file that keeps only settings or progress in WRITERS";

pub fn in_code(source: &Source) -> Vec<Breach> {
    let is_other = |file: &str| WRITERS.iter().all(|(writer, _)| *writer != file);
    if !source.path.strip_prefix("src/ui/").is_some_and(is_other) {
        return Vec::new();
    }
    let is_write = |&(at, word): &(usize, &str)| {
        let (before, after) = (&source.code[..at], &source.code[at + word.len()..]);
        let statement = before.rsplit(';').next().unwrap_or(before);
        let is_imported = statement.contains("storage::{") && !after.starts_with('(');
        word == "set_item" || word == "set" && (before.ends_with("storage::") || is_imported)
    };
    let breach = |(at, word)| Breach {
        path: source.path.to_owned(),
        line: source.line(at),
        found: format!("`{word}`"),
        rule: DIRECT,
    };
    source.words().filter(is_write).map(breach).collect()
}

#[test]
fn a_direct_write_is_caught_however_it_is_written() {
    let check = |file: &str, text, expect: &[_]| super::source::check(in_code, &format!("src/ui/{file}"), text, expect);
    check("pages/a.rs", "fn a() { storage::set(key, text); }", &[(1, "set", DIRECT)]);
    check("pages/a.rs", "use crate::ui::browser::storage::{get, set};", &[(1, "set", DIRECT)]);
    check("pages/a.rs", "fn a() { local.set_item(key, text); }", &[(1, "set_item", DIRECT)]);
    check("pages/a.rs", "use a::storage::{self};\nfn a() { storage::get(key); state.set(1); }", &[]);
    check("browser/settings.rs", "fn a() { storage::set(key, text); }", &[]);
}
