//! Verdicts in runs where a lost disk or an overwritten vote could mislead a monitor.

use crate::common::cli::{program, run_with_stdin, text};

/// What `netsplit run` prints for a script whose acts are separated by semicolons.
fn printed(args: &str, script: &str) -> String {
    let mut command = program();
    command.arg("run").args(args.split(' ')).args(["--script", "-"]);
    text(&run_with_stdin(&mut command, script.replace("; ", "\n").as_bytes()).stdout).to_owned()
}

#[test]
fn a_duel_after_a_choice_solves_its_task_only_in_the_first_edition() {
    let script = "0ms request P1 propose 1; 30ms request P2 propose 2; 40ms request P3 propose 3; 50ms request P4 propose 4; \
                  60ms request P5 propose 5; 2s end";
    for (edition, is_solved) in [(1, true), (2, false)] {
        let args = format!("paxos --param proposers=5 --param backoff_ms=0 --param edition={edition} --json");
        let json: serde_json::Value = serde_json::from_str(&printed(&args, script)).unwrap();
        let duel = json["tasks"].as_array().unwrap().iter().find(|task| task["id"] == "duel").unwrap();
        assert_eq!(!duel["solved"].is_null(), is_solved, "edition {edition}");
    }
}

/// A lesson with its options, a script, a word at the start of a line, and what that line says.
#[rustfmt::skip]
const VERDICTS: &[(&str, &str, &str, &str)] = &[
    ("transactions", "0ms request C1 move 10 1>2; 500ms crash C1; 600ms wipe C1; 700ms request C1 move 30 2>3; 3s end",
        "atomic", "belongs to an earlier transfer"),
    ("transactions", "0ms request C1 move 10 1>2; 500ms crash B3; 600ms wipe B3; 700ms request C1 move 30 1>2; 3s end",
        "atomic", "holding"),
    ("transactions --variant coordinator-no-log",
        "0ms latency all fixed 20ms; 0ms request C1 share 12 1; 65ms partition T | B1,B2,B3,C1; 100ms crash T; 150ms restart T; 150ms heal T-C1; 3s end",
        "atomic", "T decided twice"),
    ("dns-failover --variant old-verdict-wins --param checkers=1 --param ask_every_s=0", "25s crash H1; 26s wipe H1; 60s end",
        "newest-verdict", "holding"),
    ("locks", "10ms request W1 work; 2s latency W1>S fixed 11200ms; 2s request W1 work; 2.3s crash K; 2.4s wipe K; 13s request W2 work; 15s end",
        "late-write", "pending"),
    ("logs-and-clocks --variant vector-pruned",
        "0s disk B1 loses; 0s request B1 check; 10ms request B1 pay B2; 10ms request B3 pay B2; 100ms request B2 pay B1; 300ms end",
        "vector-exact", "cannot tell"),
    ("voting --param mode=byzantine --explain", "5ms cut G1>G2; 5ms cut G3>G2; 20ms request G1 attack; 2s end",
        "Now:", "with 2 of 4 generals"),
];

#[test]
fn a_verdict_names_what_has_happened() {
    for (args, script, property, expected) in VERDICTS {
        let all = printed(args, script);
        let line = all.lines().find(|line| line.split_whitespace().take(3).any(|word| word == *property));
        assert!(line.is_some_and(|line| line.contains(expected)), "{property}: {all}");
    }
}
