//! Golden files with the trace of each recorded run, which show where a run first differs when its digest changes.
//!
//! A file holds the script, a line of dashes, the first records as text, and a checksum for each block of later
//! records.

use super::suite::{Case, SUITE};
use netsplit::i18n::Lang;
use netsplit::session::Session;
use std::collections::BTreeSet;
use std::fs;
use std::path::PathBuf;
use xxhash_rust::xxh64::xxh64;

/// How many records a file has as text. The files together must stay below 300 KB.
const TEXT_RECORDS: usize = 40;
/// How many records share a checksum.
const BLOCK_RECORDS: usize = 64;

fn folder() -> PathBuf {
    PathBuf::from(env!("CARGO_MANIFEST_DIR")).join("tests/it/replay/traces")
}

/// The name of the file of a run, without the colon that Windows refuses.
fn file_name(case: &Case) -> String {
    let letters = case.name.chars().filter(|letter| !matches!(letter, ',' | ':'));
    let name: String = letters.map(|letter| if letter == ' ' { '-' } else { letter }).collect();
    format!("{}-{name}.txt", case.lesson)
}

/// The file of a run that has been played to its end.
fn golden_text(case: &Case, session: &Session) -> String {
    let mut trace = String::new();
    let printed = session.print_trace(&mut trace, Lang::En);
    printed.expect("a string takes what is printed");
    format_golden(case.script, &trace)
}

fn format_golden(script: &str, trace: &str) -> String {
    let mut all = format!("{script}\n----\n");
    let lines: Vec<&str> = trace.lines().collect();
    for line in lines.iter().take(TEXT_RECORDS) {
        all += line;
        all.push('\n');
    }
    let rest = lines.get(TEXT_RECORDS..).unwrap_or_default();
    for (number, block) in (0..).zip(rest.chunks(BLOCK_RECORDS)) {
        let from = TEXT_RECORDS + number * BLOCK_RECORDS;
        let sum = xxh64(block.join("\n").as_bytes(), 0) >> 32;
        all += &format!("#{from} to #{}: {sum:08x}\n", from + block.len() - 1);
    }
    all
}

/// The first line in which two golden files differ, if any.
fn difference(recorded: &str, current: &str) -> Option<String> {
    let longer = recorded.lines().count().max(current.lines().count());
    let line = |text: &str, number: usize| text.lines().nth(number).unwrap_or("the end").to_owned();
    let pair = |number| (number, line(recorded, number), line(current, number));
    let (number, was, is) = (0..longer).map(pair).find(|(_, was, is)| was != is)?;
    Some(format!("line {}\n    was: {was}\n    is:  {is}\n", number + 1))
}

/// Where a run first differs from its golden file, for the message about a changed digest.
pub fn first_difference(case: &Case, session: &Session) -> String {
    let name = file_name(case);
    let recorded = fs::read_to_string(folder().join(&name)).unwrap_or_default();
    match difference(&recorded, &golden_text(case, session)) {
        Some(message) => format!("  first in tests/it/replay/traces/{name}, {message}"),
        None => "  in something that words do not tell\n".to_owned(),
    }
}

#[test]
fn what_is_kept_of_each_run_is_what_happens() {
    let mut wrong = String::new();
    let mut size = 0;
    for case in SUITE {
        let (name, session) = (file_name(case), super::run(case));
        let current = golden_text(case, &session);
        size += current.len();
        if std::env::var_os("NETSPLIT_WRITE").is_some() {
            fs::create_dir_all(folder()).expect("the folder can be made");
            fs::write(folder().join(name), current).expect("the file can be written");
            continue;
        }
        let recorded = fs::read_to_string(folder().join(&name)).unwrap_or_default();
        if let Some(message) = difference(&recorded, &current) {
            wrong += &format!("{name}: {message}");
        }
    }
    assert!(
        wrong.is_empty(),
        "runs or their words changed; if that is meant, \
         `NETSPLIT_WRITE=1 cargo test --test it replay::` writes them down:\n{wrong}"
    );
    assert!(size < 300_000, "{size} bytes");
}

#[test]
fn each_run_has_a_file_and_each_file_a_run() {
    let names: BTreeSet<String> = SUITE.iter().map(file_name).collect();
    assert_eq!(names.len(), SUITE.len(), "names tell runs apart");
    let files = fs::read_dir(folder()).expect("the traces are there");
    let files = files.map(|file| file.expect("it can be read").file_name());
    let files: BTreeSet<String> = files.map(|name| name.to_string_lossy().into_owned()).collect();
    assert_eq!(files, names);
}

/// A made-up trace, in which the record at index `changed` has another text.
fn trace(records: usize, changed: Option<usize>) -> String {
    let line = |number| match changed == Some(number) {
        true => format!("#{number} @{number} 0.001 s  another thing\n"),
        false => format!("#{number} @{number} 0.001 s  a thing\n"),
    };
    (0..records).map(line).collect()
}

#[test]
fn one_changed_record_is_reported_with_its_line() {
    let recorded = format_golden("1s crash S1\n2s end", &trace(200, None));
    assert_eq!(difference(&recorded, &recorded.clone()), None);
    let check = |changed, expect: &[&str]| {
        let current = format_golden("1s crash S1\n2s end", &trace(200, Some(changed)));
        let message = difference(&recorded, &current).expect("one record changed");
        for part in expect {
            assert!(message.contains(part), "{message} lacks {part}");
        }
    };
    check(7, &["line 11\n", "was: #7 @7 0.001 s  a thing\n", "is:  #7 @7 0.001 s  another thing\n"]);
    check(150, &["line 45\n", "was: #104 to #167: ", "is:  #104 to #167: "]);
    let shorter = format_golden("1s crash S1\n2s end", &trace(30, None));
    let message = difference(&recorded, &shorter).expect("it ends earlier");
    assert!(message.contains("was: #30 @30") && message.contains("is:  the end"), "{message}");
    let script = format_golden("1s crash S2\n2s end", &trace(200, None));
    let message = difference(&recorded, &script).expect("another script");
    assert!(message.starts_with("line 1\n    was: 1s crash S1\n"), "{message}");
}

#[test]
fn a_digest_that_moved_says_where() {
    let case = &SUITE[0];
    let other = Case { seed: case.seed + 1, ..*case };
    let message = first_difference(case, &super::run(&other));
    assert!(message.contains("traces/raft-three-servers-no-faults.txt, line "), "{message}");
    assert!(message.contains("    is:  #"), "{message}");
    let same = first_difference(case, &super::run(case));
    assert_eq!(same, "  in something that words do not tell\n");
}
