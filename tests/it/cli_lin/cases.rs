//! `netsplit lin` on the files in `cases/` and similar input: encodings, keys, timestamps and comments.
//!
//! The exit status is 0 if the history is linearizable, 1 if it is not, 2 if it is refused, and 3 if the search gave
//! up or nothing succeeded.

use super::{check, json, lin, refused, sequence};
use crate::common::cli::{assert_refused, program, run_with_stdin, text};
use std::path::PathBuf;

const BANK: [&str; 4] = ["--model", "bank", "--initial", "{0 10, 1 0}"];

/// The exit status for a case, and what is written to standard error.
fn case(name: &str, options: &[&str]) -> (Option<i32>, String) {
    let path = format!("{}/tests/it/cli_lin/cases/{name}", env!("CARGO_MANIFEST_DIR"));
    let output = lin(&[options, &[&path]].concat(), "");
    (output.status.code(), text(&output.stderr).to_owned())
}

#[test]
fn each_case_gets_its_result() {
    assert_eq!(case("bank.json", &BANK), (Some(0), String::new()));
    for (name, model, status, words) in [
        ("gbk.log", "kv", 0, ""),
        ("nothing-answered.edn", "counter", 3, "no operation succeeded"),
        ("keyed-set.edn", "set", 0, ""),
        ("elle-without-f.edn", "kv", 2, "Jepsen's Elle"),
        ("time-behind-index.edn", "register", 0, ""),
        ("call-return.json", "kv", 0, ""),
        ("comment-first.jsonl", "kv", 1, ""),
    ] {
        let (exit_code, stderr) = case(name, &["--model", model]);
        assert_eq!(exit_code, Some(status), "{name}: {stderr}");
        assert!(stderr.contains(words), "{name}: {stderr}");
        assert_eq!(stderr.is_empty(), words.is_empty(), "{name}: {stderr}");
    }
}

#[test]
fn an_account_is_one_however_it_is_written_and_needs_a_balance() {
    let (status, stderr) = case("bank.json", &["--model", "bank", "--initial", "{0 10}"]);
    assert_eq!(status, Some(2));
    assert!(stderr.contains("line 1: the account 1 has no initial balance"));
    let read = |read_value| sequence(&[("read", "nil", read_value)]);
    let status = |read_value| json("bank", &read(read_value), &["--initial", "{:a 1, \"7\" 2}"]).1;
    assert_eq!(status("{\"a\" 1, 7 2}"), Some(0));
    assert_eq!(status("{\"a\" 2, 7 1}"), Some(1));
    assert_eq!((status("3"), status("4")), (Some(0), Some(1)), "the total alone");
    let args = [&BANK[..], &["-"]].concat();
    for (read_value, words) in
        [("{0 10, 1 0, 2 0}", "line 2: the account 2 has no initial"), ("{0 10, \"0\" 0}", "twice")]
    {
        assert_refused(&lin(&args, &read(read_value)), &args, words);
    }
}

#[test]
fn only_operations_need_a_known_encoding() {
    let status = |name: &str, bytes: &[u8]| {
        let path = PathBuf::from(env!("CARGO_TARGET_TMPDIR")).join(name);
        std::fs::write(&path, bytes).expect("it can be written");
        let output = lin(&["--model", "register", &path.display().to_string()], "");
        output.status.code()
    };
    let stale = sequence(&[("write", "\"é\"", "nil"), ("read", "nil", "\"è\"")]);
    let latin: Vec<u8> = stale.chars().map(|letter| letter as u8).collect();
    assert_eq!(status("lin-values.log", &latin), Some(2));
    let reason = [stale.as_bytes(), b"1 :invoke :write 1\n1 :fail :write 1 \xb3\xac\xca\xb1"];
    assert_eq!(status("lin-reason.log", &reason.concat()), Some(1));
    for unit in [u16::to_le_bytes, u16::to_be_bytes] {
        let units = [0xfeff].into_iter().chain(stale.encode_utf16());
        let utf16: Vec<u8> = units.flat_map(unit).collect();
        assert_eq!(status("lin-utf16.log", &utf16), Some(1));
    }
}

#[test]
fn every_model_takes_keys_with_its_values() {
    for (model, change, value, query, answer) in [
        ("register", "write", "1", "read", "1"),
        ("set", "add", "1", "read", "#{1}"),
        ("counter", "add", "1", "read", "1"),
        ("queue", "enqueue", "1", "dequeue", "1"),
        ("unordered-queue", "enqueue", "1", "drain", "[1]"),
        ("lock", "acquire", "nil", "release", "nil"),
    ] {
        for key in [7, 8] {
            let changed = format!("[7 {value}]");
            let (asked, answer) = (format!("[{key} nil]"), format!("[{key} {answer}]"));
            let history = sequence(&[(change, &changed, &changed), (query, &asked, &answer)]);
            check(model, &history, key == 7);
        }
    }
    let mixed = sequence(&[("add", "1", "1"), ("read", "[7 nil]", "[7 #{1}]")]);
    refused("set", &mixed, "looks like [KEY VALUE]");
}

#[test]
fn records_are_ordered_by_their_times() {
    let history = |put: &str| {
        format!(
            "{{\"op\": \"get\", \"key\": 1, \"call\": 20, \"return\": 30, \"output\": \"\"}}\n\
             {{\"op\": \"Put\", \"key\": 1, \"value\": \"x\", \"call\": 10, {put}}}"
        )
    };
    check("kv", &history("\"return\": 19"), false);
    check("kv", &history("\"return_time\": 19.5"), false);
    check("kv", &history("\"end\": \"19\""), false);
    check("kv", &history("\"return\": 20"), true);
    check("kv", &history("\"return\": null"), true);
    check("kv", &history("\"return\": 19, \"type\": \"fail\""), true);
    check("kv", &history("\"return\": 19, \"type\": \"info\""), true);
    for (put, words) in [
        ("\"return\": 9", "line 2: the operation returns before"),
        ("\"return\": \"noon\"", "line 2: the record lacks its times"),
        ("\"return\": 19, \"error\": \"timeout\"", "reports an error"),
    ] {
        refused("kv", &history(put), words);
    }
    refused("register", "{:op 1 :call 1 :return 2}", "names no operation");
}

#[test]
fn remarks_around_a_history_leave_its_lines_as_they_are() {
    let json_events = r#"{"process": "0", "type": "invoke", "f": "read"}
        {"process": "0", "type": "ok", "f": "read", "value": 1}"#;
    let edn = "{:process 0 :type :invoke :f :read}\n{:process 0 :type :ok :f :read :value 1}";
    for events in [json_events, edn, "0 :invoke :read nil\n0 :ok :read 1"] {
        for remark in ["// run 1", "# run 1", "#run", "/* run 1 */", "```"] {
            let (value, _) = json("register", &format!("{remark}\n{events}\n{remark}\n"), &[]);
            assert_eq!(value["counterexample"]["line"], 3, "{remark} {events}");
        }
    }
    check("register", &json_events.replace('\n', "\n// later\n"), false);
    let titled = format!("Run 1\n{edn}");
    refused("register", &titled, "line 2: this looks like an event of EDN");
}

#[test]
fn standard_input_is_decoded_as_a_file_is() {
    let args = ["lin", "--model", "kv", "-"];
    let output = run_with_stdin(program().args(args), include_bytes!("cases/gbk.log"));
    assert_eq!((output.status.code(), text(&output.stderr)), (Some(0), ""));
}
