//! `netsplit fuzz --lasting-faults`, and the lessons' declarations for it.

use super::{assert_line_refused, link_of, run_line};
use crate::common::cli::text;
use netsplit::lessons::{self, Entry};
use serde_json::Value;

#[test]
fn every_lesson_declares_each_kind_of_lasting_fault_or_gives_a_reason() {
    let mut missing = Vec::new();
    // A lesson that was written for an earlier release declares nothing.
    let declares = |entry: &&Entry| entry.searches.lasting.faults(&entry.first_params()).is_some();
    assert!(lessons::all().iter().filter(declares).count() >= 31);
    for entry in lessons::all().iter().filter(declares) {
        for (nth, params) in entry.fuzzed().iter().enumerate() {
            let faults = entry.searches.lasting.faults(params);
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

/// Edition 3 lets a worker that hears nothing keep the lock.
#[test]
fn a_starved_client_is_found_only_if_the_fault_lasts_and_the_shrunk_run_keeps_that_fault() {
    let json = |line: &str| {
        let output = run_line(&format!("{line} --json"), "");
        (serde_json::from_slice::<Value>(&output.stdout).unwrap(), output.status.code())
    };
    assert_eq!(json("fuzz locks --param edition=3 --seeds 0..64").1, Some(0));
    let (found, status) = json("fuzz locks --param edition=3 --seeds 0..64 --lasting-faults --minimise");
    let small = &found["lessons"][0]["violations"][0]["small"];
    assert_eq!((small["property"].as_str(), status), (Some("each-request"), Some(1)));
    assert!(small["acts"].as_u64() <= Some(4) && small["script"].to_string().contains("cut K>W1"), "{small}");
    let (run, _) = json(&format!("run locks --link {}", link_of(small)));
    assert_eq!(run["step"], small["step"]);
}

#[test]
fn a_broken_variant_is_caught() {
    let output = run_line("fuzz raft --variant no-up-to-date-check --seeds 0..500 --lasting-faults", "");
    assert!(text(&output.stdout).contains("\nviolated  raft no-up-to-date-check"), "{}", text(&output.stdout));
}

/// Proposers that never back off may duel, so the lesson demands no progress of them.
#[test]
fn runs_in_which_no_progress_is_demanded_are_counted() {
    let output = run_line("fuzz paxos --param backoff_ms=0 --seeds 0..8 --lasting-faults", "");
    let printed = text(&output.stdout);
    assert!(
        printed.contains("each-request  in 8 of 8 runs") && printed.contains("where they were claimed"),
        "{printed}"
    );
}
