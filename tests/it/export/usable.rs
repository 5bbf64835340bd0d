//! Exports meet the needs of the tools that read them, and the command line warns when one is empty or too long.

use super::played;
use crate::common::cli::{assert_refused, program, run_with_stdin, text};
use netsplit::i18n::Lang;
use netsplit::lessons;
use netsplit::session::export::{Format, MERMAID_TEXT_MAX, export};
use serde_json::Value;
use std::collections::BTreeSet;
use std::process::Output;

fn run_line(line: &str, input: &str) -> Output {
    run_with_stdin(program().args(line.split(' ')), input.as_bytes())
}

/// Standard output and standard error.
fn stdout_and_stderr(line: &str, input: &str) -> (String, String) {
    let output = run_line(line, input);
    assert_ne!(output.status.code(), Some(2), "{line}: {output:?}");
    (text(&output.stdout).into(), text(&output.stderr).into())
}

/// The last text between backticks that begins like this.
fn quoted<'a>(message: &'a str, start: &str) -> Option<&'a str> {
    message.rsplit('`').find(|part| part.starts_with(start))
}

#[test]
fn one_key_is_exported_as_a_single_register() {
    let script = "1s request C1 put x 1\n2s request C1 put y 2\n3s request C1 get x";
    let (history, _) = stdout_and_stderr("run raft --script - --export edn --key x", script);
    assert_eq!(history.lines().count(), 4, "{history}");
    assert!(history.contains(":ok, :f :read, :value 1,"), "{history}");
    for (options, expect) in [
        ("--export edn --key nobody", "write one of x, y"),
        ("--export csv --key x", "`--export edn`"),
        ("--key x", "--export"),
    ] {
        let line = format!("run raft --script - {options}");
        assert_refused(&run_line(&line, script), &[&line], expect);
    }
}

#[test]
fn overlapping_calls_of_a_client_have_processes_of_their_own() {
    let script = "100ms request C1 pay 5\n101ms request C1 pay 5\n3s request C1 pay 5\n5s end";
    let history = export(&played("retry", script), Format::Edn, Lang::En);
    let calls = history.lines().filter(|line| line.contains(":invoke"));
    let processes: Vec<_> = calls.map(|line| line[1..].split(',').next()).collect();
    assert_ne!(processes[0], processes[1], "{history}");
    assert!(processes[..2].contains(&processes[2]), "{history}");
}

#[test]
fn labels_lose_only_what_the_diagram_shows() {
    let script = "1s partition S1,S2 | S3,S4,S5\n1s request C1 put x 1\n2s end";
    let run = played("raft", script);
    let english = export(&run, Format::Mermaid, Lang::En);
    assert!(english.contains(": partition: S1 S2 | S3 S4 S5\n"));
    assert!(english.contains("Note over C1: C1 asks: write x = 1\n"));
    let chinese = export(&run, Format::Mermaid, Lang::Zh);
    assert!(!chinese.contains("发送：") && !chinese.contains("S5: S5："));
}

#[test]
fn a_diagram_too_long_for_mermaid_comes_with_a_time_that_fits() {
    for lang in ["en", "zh-CN"] {
        let line = format!("run hdfs --lang {lang} --export mermaid");
        let (diagram, warning) = stdout_and_stderr(&format!("{line} --until 10s"), "");
        assert!(diagram.starts_with("sequenceDiagram\n    %% Mermaid"));
        let until = quoted(&warning, "--until").expect("a time");
        let (diagram, warning) = stdout_and_stderr(&format!("{line} {until}"), "");
        let size = diagram.encode_utf16().count();
        assert!((MERMAID_TEXT_MAX * 9 / 10..=MERMAID_TEXT_MAX).contains(&size));
        assert_eq!(warning, "");
    }
}

#[test]
fn every_row_of_the_table_ends_alike() {
    let (table, _) = stdout_and_stderr("run raft --until 1s --export csv", "");
    assert!(table.starts_with("record,"));
    assert!(table.split_inclusive('\n').all(|row| row.ends_with("\r\n")));
}

#[test]
fn an_empty_export_comes_with_a_line_that_fills_it() {
    for entry in lessons::all() {
        for format in ["otlp", "edn"] {
            let line = format!("run {} --until 1s --export {format}", entry.about.id);
            let (file, warning) = stdout_and_stderr(&line, "");
            let is_empty = file.matches("spanId").count() < 2 && !file.contains(":invoke");
            assert_eq!(is_empty, !warning.is_empty(), "{line}: {warning}");
            match quoted(&warning, "0s ") {
                Some(act) => assert_eq!(stdout_and_stderr(&format!("{line} --script -"), act).1, "", "{line}"),
                None => assert!(!is_empty || format == "edn", "{line}: {warning}"),
            }
        }
    }
}

#[test]
fn spans_have_kinds_and_their_services_have_names() {
    let check = |lesson, script, lang, expect: &str| {
        let file = export(&played(lesson, script), Format::Otlp, lang);
        let file: Value = serde_json::from_str(&file).expect("JSON");
        let service_and_kind = |it: &Value| {
            let service = it["resource"]["attributes"][0]["value"]["stringValue"].as_str();
            let kind = &it["scopeSpans"][0]["spans"][0]["kind"];
            format!("{} {kind}", service.expect("a name"))
        };
        let spans = file["resourceSpans"].as_array().expect("a list").iter();
        let all = Vec::from_iter(spans.map(service_and_kind).collect::<BTreeSet<_>>());
        assert_eq!(all.join(", "), expect);
    };
    let order = "Database D 2, Front F 2, Front F 3, Orders O 2, Orders O 3, Orders O 4, Stock S 2, Stock S 3, \
        Worker W 5";
    check("tracing", "0s request U order\n2s end", Lang::En, order);
    let pay = "0s request C1 pay 5\n2s end";
    check("retry", pay, Lang::Zh, "客户端 C1 1, 客户端 C1 3");
}

#[test]
fn the_numbers_in_a_trace_are_those_that_acts_on_messages_take() {
    let begin = "0s request C1 share 12 1\n";
    let run = |options: &str, acts: &str| {
        let line = format!("run transactions --script - {options}");
        stdout_and_stderr(&line, &format!("{begin}{acts}")).0
    };
    let events: Vec<Value> = serde_json::from_str(&run("--export json", "")).expect("JSON");
    let report: Value = serde_json::from_str(&run("--trace --json", "")).expect("JSON");
    for (record, line) in run("--trace", "").lines().take(events.len()).enumerate() {
        let number = &events[record]["message"];
        assert_eq!(number.is_u64(), events[record]["kind"] == "message");
        assert_eq!(number.is_u64(), line.contains(&format!("[message {number}]")));
        assert_eq!(*number, report["trace"][record]["message"]);
    }
    let sent = events.iter().find(|it| it["message"] == 3).expect("a send");
    let at = format!("{}us", sent["time_us"]);
    for acts in ["delay 3 1ms", "duplicate 3", "deliver 3", &format!("hold 3\n{at} release 3")] {
        run("--trace", &format!("{at} {acts}"));
    }
    let trace = run("--trace", &format!("{at} drop 3"));
    let lost = trace.lines().find(|line| line.contains("lost from"));
    let expect = format!("[message 3]  <- #{}", sent["record"]);
    assert!(lost.is_some_and(|line| line.ends_with(&expect)), "{trace}");
}
