//! `netsplit what-if`. How cells are counted has its own tests; these are about the command.

use super::{assert_args_refused, json, netsplit};
use crate::common::cli::{program, run_with_stdin, text};
use netsplit::what_if::{QUESTIONS, Table, question};
use serde_json::Value;
use std::collections::BTreeMap;
use unicode_width::UnicodeWidthStr;

/// One worker makes the runs short.
const SMALL: &str = "#/what-if/retry?workers=1&row=300,1";

fn printed(args: &[&str]) -> String {
    let output = netsplit(&[&["what-if"], args].concat());
    assert_eq!((output.status.code(), text(&output.stderr)), (Some(0), ""), "{args:?}");
    text(&output.stdout).to_owned()
}

#[test]
fn the_list_says_what_each_question_takes() {
    let list = printed(&[]);
    assert!(list.starts_with("retry  Which retry policy?\n    --param call_ms=80  (1 to 5000 ms)"), "{list}");
    assert!(
        list.contains("\n    --row timeout_ms,attempts,backoff_ms,budget,hedge_ms,breaker\n        timeout_ms=1000"),
        "{list}"
    );
    assert!(list.contains("--param loss=5  (0 to 50 %)"), "{list}");
    let (listed, _) = json(&["what-if"]);
    assert_eq!(listed["questions"].as_array().map(Vec::len), Some(QUESTIONS.len()));
    assert_eq!(listed["questions"][0]["settings"][1]["key"], "attempts");
}

#[test]
fn the_link_of_each_line_replays_to_the_figures_of_that_line() {
    let table = Table::read(question("retry").expect("it is listed"), "workers=1&row=300,1").table;
    let csv = printed(&[SMALL, "--csv"]);
    let lines: Result<Vec<BTreeMap<String, String>>, _> =
        csv::Reader::from_reader(csv.as_bytes()).deserialize().collect();
    let lines = lines.expect("it is CSV");
    assert_eq!(lines.len(), 15);
    let mut failed = 0;
    for (place, line) in table.places().zip(lines.iter().step_by(5)) {
        let (run, _) = json(&["run", "retry", "--link", &line["link"], "--history"]);
        let plan = table.plan(place, 0);
        let time = |request: &Value, key: &str| request[key].as_u64().unwrap_or(u64::MAX);
        let is_due = |request: &&Value| (plan.from.0..plan.until.0).contains(&time(request, "invoked_us"));
        let due: Vec<&Value> = run["history"].as_array().expect("an array").iter().filter(is_due).collect();
        let is_served = |request: &&&Value| {
            let reply = request["reply"].as_str().unwrap_or_default();
            let is_in_time = time(request, "ended_us") - time(request, "invoked_us") <= 2_000_000;
            is_in_time && (reply.starts_with("charged") || reply.starts_with("price"))
        };
        let served = due.iter().filter(is_served).count();
        assert_eq!((&line["due"], &line["served"]), (&due.len().to_string(), &served.to_string()), "{place:?}");
        failed += due.len() - served;
    }
    assert!(failed > 0, "the runs have failures to tell apart");
}

#[test]
fn options_a_copied_address_and_one_core_give_the_same_table() {
    let (table, status) = json(&["what-if", "retry", "--param", "workers=1", "--row", "300,1", "--seed", "7"]);
    assert_eq!((table["page"].as_str(), status), (Some("#/what-if/retry?workers=1&row=300,1,200,0&seed=7"), Some(0)));
    assert_eq!(table["rows"][0]["cells"][2]["trials"][4]["seed"], 11);
    let copied = "https://teach.example/net/?a=b#/what-if/retry?workers=1&row=300%2C1&seed=7&cell=1.2&lang=zh-CN";
    let output = run_with_stdin(program().env("RAYON_NUM_THREADS", "1").args(["what-if", copied, "--json"]), b"");
    assert_eq!(serde_json::from_slice::<Value>(&output.stdout).expect("it is JSON"), table);
    let other = "#/what-if/retry?workers=2&row=5,5&seed=3";
    assert_eq!(
        json(&["what-if", other, "--param", "wait_ms=2s", "--param", "workers=1", "--row", "300,1", "--seed", "7"]).0,
        table
    );
}

#[test]
fn the_signs_stand_under_their_headings_in_both_languages() {
    for (lang, heading, caveat) in [("en", "Normal day", "small model"), ("zh-CN", "平常", "小模型")] {
        let report = printed(&[SMALL, "--lang", lang]);
        let column = |marks: &[&str]| {
            let start = |line: &str| marks.iter().filter_map(|mark| line.find(mark)).min();
            report.lines().find_map(|line| Some(line[..start(line)?].width())).expect("the table has it")
        };
        assert_eq!(column(&["✓ ", "! ", "✗ "]), column(&[heading]), "{report}");
        assert!(report.contains(caveat) && report.ends_with("\n#/what-if/retry?workers=1&row=300,1,200,0\n"));
    }
}

#[test]
fn a_cell_that_was_not_measured_says_why_and_changes_the_exit_status() {
    let check = |numbers: &str, status: i32, why: &str| {
        let output = netsplit(&["what-if", &format!("{SMALL}&{numbers}")]);
        assert_eq!(output.status.code(), Some(status), "{numbers}");
        assert!(text(&output.stdout).contains(&format!("\nNot measured: {why}")), "{}", text(&output.stdout));
        assert!(text(&output.stderr).contains("cells could not be measured"), "{numbers}");
    };
    check("slow_ms=10", 2, "A slow call cannot be faster");
    check("workers=64&call_ms=1&slow_ms=1&freeze_ms=30000&row=5,10,1", 3, "A run would");
}

#[test]
fn a_sweep_is_printed_with_a_sentence_for_each_row() {
    let (table, _) = json(&["what-if", SMALL, "--sweep"]);
    let (row, report) = (&table["rows"][0], printed(&[SMALL, "--sweep"]));
    assert_eq!(
        (&row["sweep"]["points"][2]["size"], &row["sweep"]["points"][2]["cell"]),
        (&1000.into(), &row["cells"][2])
    );
    assert!(
        report.contains(row["sweep"]["words"].as_str().expect("a sentence")) && report.contains("1.5 s"),
        "{report}"
    );
}

#[test]
fn bad_input_is_named_and_never_replaced() {
    let check = |line: &str, expect: &str| {
        assert_args_refused(&[vec!["what-if"], line.split(' ').collect()].concat(), expect);
    };
    check("retyr", "there is no question `retyr`; did you mean `retry`?");
    check("#/what-if/retry?queue=99999", "(queue) takes a whole number from 0 to 10000, and not “99999”");
    check("retry --param qeue=20", "did you mean `queue`?");
    check("retry --param queue=-1", "(queue) takes a whole number");
    check(
        "retry --param attempts=2",
        "write the rows as `--row timeout_ms,attempts,backoff_ms,budget,hedge_ms,breaker`",
    );
    check("retry --row 300,many", "(attempts) takes a whole number");
    check(&format!("retry{}", " --row 300".repeat(7)), "at most 6 rows");
    check("hashing --sweep", "has no incident to sweep");
    check("--csv", "QUESTION");
}
