//! Runs that could mislead a monitor, such as one in which a wiped node uses the number of a request again.
//!
//! A row of `corrected/expected.txt` has the lesson with its settings, a script in that folder, a property, its verdict, and
//! optionally a part of its explanation.

use crate::common::cli::{program, run_with_stdin, text};
use serde_json::Value;
use std::process::Output;

fn run(lesson: &str, script: &str, options: &[&str]) -> Output {
    let mut words = lesson.split(' ');
    let mut command = program();
    command.arg("run").args(words.next()).args(words.flat_map(|setting| ["--param", setting]));
    run_with_stdin(command.args(["--script", "-"]).args(options), script.as_bytes())
}

#[test]
fn each_has_its_true_verdict_and_sentence() {
    let mut wrong = Vec::new();
    for row in include_str!("corrected/expected.txt").lines() {
        let [lesson, file, property, verdict, ref words @ ..] = Vec::from_iter(row.split(" | "))[..] else {
            panic!("{row}")
        };
        let script = std::fs::read_to_string(format!("tests/it/verdicts/corrected/{file}")).expect(row);
        let report: Value = serde_json::from_slice(&run(lesson, &script, &["--json"]).stdout).expect(row);
        let found = report["properties"].as_array().unwrap().iter().find(|it| it["id"] == property).expect(row);
        if found["verdict"] != verdict || !found["why"].as_str().unwrap_or_default().contains(&words.concat()) {
            wrong.push(format!("{row}\n  {} {}", found["verdict"], found["why"]));
        }
    }
    assert!(wrong.is_empty(), "{}", wrong.join("\n"));
}

#[test]
fn a_refused_statement_is_exported_as_a_failure_and_a_sum_with_its_result() {
    let script = "1s request C1 get x\n2s request C2 add x 10\n3s request C2 commit\n4s request C1 put x 70\n5s end";
    let output = run("isolation idle_ms=0", script, &["--export", "edn"]);
    for line in [":type :ok, :f :add, :value \"60\"", ":type :fail, :f :write, :value [\"x\" 70]"] {
        assert!(text(&output.stdout).contains(line), "{line}\n{}", text(&output.stdout));
    }
}

#[test]
fn a_request_that_is_not_taken_gets_a_warning_with_its_line() {
    let times = |count, act: &str| format!("0s request {act}\n").repeat(count);
    for (lesson, script, line) in [
        ("isolation", times(5, "C2 get x"), 5),
        ("message-log", times(9, "P send"), 9),
        ("raft", times(34, "C1 put x 1"), 34),
        ("retry", times(1, "S pay 5"), 1),
        ("locks", times(2, "W1 work"), 2),
        ("counters", times(1, "R1 add 1"), 1),
    ] {
        let output = run(lesson, &(script + "1ms end"), &[]);
        let warnings = Vec::from_iter(text(&output.stderr).lines());
        assert!(
            matches!(warnings[..], [one] if one.contains(&format!("line {line}: the request was not taken"))),
            "{lesson}: {warnings:?}"
        );
    }
}
