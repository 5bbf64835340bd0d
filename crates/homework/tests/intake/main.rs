//! The readers of hand-ins, on classes that are made up for each seed.
#![cfg(not(target_arch = "wasm32"))]

mod accounting;
mod bounds;
mod fuzz;
mod gradebooks;
mod samples;

use engine::i18n::Lang;
use netsplit_homework::intake::{Intake, Pile, TaskName};

/// What was read of a file, or why it was refused.
fn read(name: &str, bytes: &[u8]) -> Result<Pile, String> {
    let tasks = [TaskName::new("raft", "two-terms", Vec::new())];
    let mut intake = Intake::new(&tasks, Lang::En);
    intake.add(name, bytes)?;
    Ok(intake.finish())
}

#[test]
fn an_exported_file_that_cannot_be_read_says_what_to_ask_for() {
    let export = r#"{"netsplit": "homework", "version": 1, "name": "Ada", "solved": {"raft": {"two-terms": null}}}"#;
    for (text, expect) in [
        (r#"{"steps": []}"#, "it is JSON, but no homework"),
        (&export.replace(r#""version": 1"#, r#""version": 2"#), "newer version"),
        (&export[..60], "it is damaged"),
        (export, "no row has a link to a run"),
    ] {
        let mut intake = Intake::new(&[], Lang::En);
        intake.add("a.json", text.as_bytes()).unwrap();
        let notes = intake.finish().notes;
        assert!(notes.iter().any(|note| note.words.contains(expect)), "{text}: {notes:?}");
    }
}
