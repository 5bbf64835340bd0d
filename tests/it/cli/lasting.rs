//! `netsplit fuzz --lasting-faults`, and the lessons' declarations for it.

use super::{assert_line_refused, run_line};
use crate::common::cli::text;
use netsplit::lessons;

#[test]
fn every_lesson_declares_each_kind_of_lasting_fault_or_gives_a_reason() {
    let mut missing = Vec::new();
    for entry in lessons::all() {
        for (nth, params) in entry.fuzzed().iter().enumerate() {
            let faults = lessons::lasting_search(entry.about).faults(params);
            let faults = faults.unwrap_or_else(|| panic!("{} declares nothing", entry.about.id));
            let unexplained = faults.not_survived().into_iter().filter(|(_, reason)| reason.is_none());
            missing.extend(unexplained.map(|(kind, _)| format!("{} in its setting {nth}: {kind:?}", entry.about.id)));
        }
    }
    assert_eq!(missing, [""; 0]);
}

#[test]
fn one_lesson_says_what_is_tried_and_what_is_not() {
    let output = run_line("fuzz raft --seeds 0..4 --lasting-faults", "");
    let printed = text(&output.stdout);
    assert!(printed.starts_with("tried  at most 2 of S1,S2,S3,S4,S5: down"), "{printed}");
    assert!(printed.contains("\nnot tried  a direction that stays cut, because "), "{printed}");
    assert_eq!(output.status.code(), Some(0), "{printed}");
    assert_line_refused("fuzz raft --seeds 0..4 --lasting-faults --late-messages", "", "--late-messages");
}
