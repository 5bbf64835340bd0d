//! Histories on which a guess would give a false verdict.

use super::lin;
use crate::common::cli::text;

/// The exit status, and all that is printed.
fn checked(model: &str, history: &str, more: &[&str]) -> (i32, String) {
    let output = lin(&[&["--model", model, "-"], more].concat(), history);
    (output.status.code().unwrap(), [text(&output.stdout), text(&output.stderr)].concat())
}

/// Each operation has a process of its own, and ends before the next begins.
fn in_turn(operations: &[(&str, &str, &str)]) -> String {
    let events = |(process, (f, value, end)): (usize, &(&str, &str, &str))| {
        let given = if *f == "enqueue" { value } else { "nil" };
        format!("[{process} :invoke :{f} {given}]\n[{process} :{end} :{f} {value}]\n")
    };
    operations.iter().enumerate().map(events).collect()
}

#[test]
fn a_drain_may_lack_as_many_values_as_dequeues_are_unknown() {
    const UNKNOWN: (&str, &str, &str) = ("dequeue", "nil", "info");
    let status = |middle: &[(&str, &str, &str)], drained, after: &[(&str, &str, &str)]| {
        let first = [("enqueue", "1", "ok"), ("enqueue", "2", "ok"), ("enqueue", "3", "info")];
        checked("unordered-queue", &in_turn(&[&first, middle, &[("drain", drained, "ok")], after].concat()), &[]).0
    };
    assert_eq!(["[1 2]", "[2 3 1]", "[2]", "[3]"].map(|drained| status(&[], drained, &[])), [0, 0, 1, 1]);
    assert_eq!(["[2]", "[3]"].map(|drained| status(&[UNKNOWN], drained, &[])), [0, 1]);
    assert_eq!(status(&[UNKNOWN, UNKNOWN], "[]", &[]), 0);
    assert_eq!(status(&[("dequeue", "1", "ok")], "[2]", &[]), 0);
    assert_eq!(status(&[("enqueue", "2", "ok")], "[1 2]", &[]), 1, "one of two copies is lost");
    assert_eq!(status(&[], "[2]", &[UNKNOWN]), 1, "that dequeue began too late");
    let lost = in_turn(&[("enqueue", "1", "ok"), ("enqueue", "2", "info"), ("drain", "[]", "ok")]);
    assert!(checked("unordered-queue", &lost, &[]).1.contains("drain, which lacks 1"));
}

#[test]
fn a_history_without_a_success_has_no_verdict_at_any_level() {
    let history = in_turn(&[("read", "nil", "fail"), ("read", "nil", "info")]);
    for level in ["linearizable", "sequential", "causal"] {
        let (status, printed) = checked("register", &history, &["--consistency", level]);
        assert!(status == 3 && printed.starts_with("no verdict"), "{printed}");
    }
    assert!(checked("register", &history, &["--json"]).1.contains("no-success"));
}

#[test]
fn pairs_hold_keys_although_every_read_failed() {
    let history = "[0 :invoke :read [7 nil]] [0 :fail :read [7 nil]] [1 :invoke :write [7 2]] [1 :ok :write [7 2]]
        [1 :invoke :cas [7 [2 5]]] [1 :ok :cas [7 [2 5]]]";
    assert_eq!([history, &history.replace("[2 5]", "[3 5]")].map(|it| checked("cas-register", it, &[]).0), [0, 1]);
}

fn numbered(records: &[(u32, &str, &str)]) -> String {
    let record = |(nth, (op, given, answer)): (usize, &(u32, &str, &str))| {
        let times = format!(r#""Call":{nth}0,"Return":{nth}5"#);
        format!(
            r#"{{"ClientId":0,"Input":{{"Op":{op},"Key":"k","Value":"{given}"}},"Output":{{"Value":"{answer}"}},{times}}}"#
        )
    };
    (1..).zip(records).map(record).collect::<Vec<_>>().join("\n")
}

#[test]
fn a_numbering_that_the_file_contradicts_is_refused_until_it_is_named() {
    let deleted = numbered(&[(1, "tea", ""), (2, "", ""), (0, "", "tea")]);
    let (status, printed) = checked("kv", &deleted, &[]);
    assert!(status == 2 && printed.contains("line 2") && printed.contains("--field 2=delete"), "{printed}");
    assert_eq!(["2=delete", "2=append"].map(|it| checked("kv", &deleted, &["--field", it]).0), [1, 0]);
    let swapped = numbered(&[(0, "tea", ""), (1, "", "tea")]);
    assert!(checked("kv", &swapped, &[]).1.contains("--field 0=put,1=get"));
    assert_eq!(checked("kv", &swapped, &["--field", "0=put,1=get"]).0, 0);
    assert_eq!(checked("kv", &numbered(&[(1, "a", ""), (2, "", ""), (2, "b", ""), (0, "ab", "ab")]), &[]).0, 0);
}

#[test]
fn an_unknown_field_is_refused_only_if_it_decides_the_verdict() {
    let records = |realms: [&str; 3], read: &str| {
        let rest =
            [r#""op":"put","value":"a""#, r#""op":"put","value":"b""#, &format!(r#""op":"get","output":"{read}""#)];
        let record = |nth: usize| {
            let (realm, rest, at) = (realms[nth], rest[nth], 10 * nth);
            format!(r#"{{"client":1,"key":"k","zork":"{realm}",{rest},"call":{at},"return":{}}}"#, at + 5)
        };
        [0, 1, 2].map(record).join("\n")
    };
    let decided = records(["x", "y", "x"], "a");
    let (status, printed) = checked("kv", &decided, &[]);
    assert!(status == 2 && printed.contains("--field ignore=zork") && !printed.starts_with("not"), "{printed}");
    assert_eq!(checked("kv", &decided, &["--field", "ignore=zork"]).0, 1);
    assert_eq!(checked("kv", &records(["x", "y", "x"], "b"), &[]).0, 0);
    assert_eq!(checked("kv", &records(["x", "y", "y"], "a"), &[]).0, 1);
    let events =
        "{:process 0 :type :invoke :f :write :value 1 :zork 1} {:process 0 :type :ok :f :write :value 1 :zork 1}
        {:process 0 :type :invoke :f :read :value nil :zork 2} {:process 0 :type :ok :f :read :value nil :zork 2}";
    assert_eq!(checked("register", events, &[]).0, 2);
}
