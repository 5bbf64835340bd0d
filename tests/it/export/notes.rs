//! The names and values of notes, on which programs rely. Each lesson lists them in its `notes.txt`.

use super::stored::for_each_run;
use netsplit::i18n::Lang;
use netsplit::session::export::{Format, export, note_values};
use netsplit::sim::RecordId;
use serde_json::{Value, json};
use std::collections::{BTreeMap, BTreeSet};

/// The lines of every `notes.txt` of release 0.1.3, and of the lessons that later releases added, each after its
/// lesson. No command rewrites them.
const RELEASED: &str = concat!(
    include_str!("../released/notes-ecbe544f.txt"),
    include_str!("../released/notes-883e767d.txt"),
    include_str!("../released/notes-0.1.6.txt"),
    include_str!("../released/notes-0.1.9.txt"),
    include_str!("../released/notes-0.2.0.txt")
);

/// The path to each field of a value.
fn paths(value: &Value, path: &str, all: &mut BTreeSet<String>) {
    match value {
        Value::Object(fields) => fields.iter().for_each(|(name, it)| paths(it, &format!("{path}.{name}"), all)),
        Value::Array(items) => items.iter().for_each(|it| paths(it, &format!("{path}[]"), all)),
        _ => _ = all.insert(path.to_owned()),
    }
}

/// `NETSPLIT_WRITE=1` adds new names and fields, and removes none.
#[test]
fn every_note_of_the_stored_runs_keeps_its_name_and_its_fields() {
    let mut lessons = BTreeMap::<&str, BTreeMap<String, BTreeSet<String>>>::new();
    for_each_run(|entry, run, _| {
        let notes = lessons.entry(entry.about.id).or_default();
        for (name, values) in (0..run.record_count()).filter_map(|id| note_values(run, RecordId(id))) {
            paths(&serde_json::from_str(&values).expect(&values), "", notes.entry(name).or_default());
        }
    });
    for (id, notes) in lessons {
        let path = crate::common::record_path(id, "notes.txt");
        let recorded = std::fs::read_to_string(&path).unwrap_or_default();
        let released = RELEASED.lines().filter_map(|line| line.strip_prefix(id)?.strip_prefix(' '));
        for line in recorded.lines().chain(released) {
            let mut words = line.split(' ');
            let fields = words.next().and_then(|name| notes.get(name));
            assert!(fields.is_some_and(|all| words.all(|it| all.contains(it))), "{id} has lost: {line}");
        }
        let lines = notes.into_iter().map(|(name, fields)| fields.iter().fold(name, |line, it| line + " " + it) + "\n");
        let found: String = lines.collect();
        assert!(
            ![" .0", " .1", " .2", " .3"].iter().any(|it| found.contains(it)),
            "{id}: name these in NOTE_FIELDS:\n{found}"
        );
        match std::env::var_os("NETSPLIT_WRITE") {
            Some(_) => std::fs::write(path, found).unwrap(),
            // A new lesson has no record until it is released.
            None if recorded.is_empty() => {
                assert!(RELEASED.lines().all(|line| line.split(' ').next() != Some(id)), "{id}")
            }
            None => assert_eq!(found, recorded, "{id}: NETSPLIT_WRITE=1 adds them"),
        }
    }
}

#[test]
fn they_are_in_the_export_in_any_language() {
    for lang in Lang::ALL {
        let rows: Vec<Value> = serde_json::from_str(&export(&super::run(), Format::Json, lang)).unwrap();
        let first = |name: &str| rows.iter().find(|row| row["note"] == name).expect(name);
        let leader = &first("became-leader")["node"];
        assert_eq!(first("vote-granted")["values"], json!({ "term": 1, "to": leader }));
        assert!(rows.iter().all(|row| row["note"].is_string() == (row["kind"] == "note")));
    }
}
