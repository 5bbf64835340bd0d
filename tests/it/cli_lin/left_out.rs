//! No operation is left out without a word: named clients are checked, and all else is counted, warned of or refused.

use super::{check, json, lin, refused, sequence, warned};
use crate::common::cli::text;
use netsplit::histories::{LinModel, Recording};
use netsplit::i18n::Lang;

const WRITE: &str = "0 :invoke :write 1\n0 :ok :write 1\n";

/// Process 0 writes 1, and then `reader` reads `value`, in each form of events and records.
fn forms(reader: &str, value: u8) -> [String; 5] {
    let events = [("0", "invoke", "write", 1), ("0", "ok", "write", 1), (reader, "invoke", "read", 0)];
    let events = events.into_iter().chain([(reader, "ok", "read", value)]);
    let mut forms: [String; 5] = Default::default();
    for (process, kind, f, value) in events {
        forms[0] += &format!("{process} :{kind} :{f} {value}\n");
        forms[1] += &format!("INFO  jepsen.util - {process}\t:{kind}\t:{f}\t{value}\n");
        forms[2] += &format!("[{process} :{kind} :{f} {value}]\n");
        forms[3] += &format!("{{:process {process} :type :{kind} :f :{f} :value {value}}}\n");
    }
    forms[4] = format!(
        "{{:client 0 :op :write :value 1 :call 1 :return 2}}\n{{:client {reader} :op :read :value {value} :call 3 :return 4}}"
    );
    forms
}

#[test]
fn a_named_client_is_checked_in_every_form() {
    for reader in [":auditor", "\"auditor\"", "auditor"] {
        for fresh in forms(reader, 1) {
            check("register", &fresh, true);
        }
        for stale in forms(reader, 2) {
            let (report, status) = json("register", &stale, &[]);
            assert_eq!(status, Some(1), "{stale}");
            assert_eq!(report["counterexample"]["stuck"]["process"], "auditor", "{stale}");
        }
    }
    check("register", "[:ann :invoke :read nil]\n[:ann :ok :read 1]", false);
    let events = r#"{"client": "ann", "type": "invoke", "op": "read"}
        {"client": "ann", "type": "ok", "op": "read", "value": 1}"#;
    check("register", events, false);
}

#[test]
fn a_client_is_called_by_its_name() {
    let stale = lin(&["--model", "register", "-"], &forms(":auditor", 2)[0]);
    assert!(text(&stale.stdout).contains("lines 3-4  process auditor  read"), "{}", text(&stale.stdout));
    refused("register", ":ann :ok :read 1", "process ann gets an answer");
    refused("register", ":ann :invoke :read nil\n:ann :invoke :read nil", "process ann begins");
    let both = ":ann :invoke :acquire nil\n:ann :ok :acquire nil\n:bob :invoke :acquire nil\n:bob :ok :acquire nil";
    let history = Recording::read(both, LinModel::Lock, None, &mut drop).expect("it is valid");
    let objection = history.objection(&[0], 1, Lang::En).unwrap_or_default();
    assert!(objection.contains("process ann holds the lock"), "{objection}");
}

#[test]
fn a_named_client_keeps_its_name_after_an_unknown_outcome() {
    let read = |value| format!(":ann :invoke :read nil\n:ann :ok :read {value}\n");
    let lost = ":ann :invoke :write 1\n:ann :info :write 1\n";
    check("register", &format!("{lost}{}{}", read("nil"), read("1")), true);
    check("register", &format!("{lost}{}{}", read("1"), read("nil")), false);
}

#[test]
fn faults_and_failures_are_counted() {
    let others = ":nemesis :info :remove #<Node n1>\n:chaos :info :kill\n0 :info :crash nil\n";
    let history = format!("{WRITE}{others}1 :invoke :write 2\n1 :fail :write 2");
    let (report, _) = json("register", &history, &[]);
    assert_eq!(["operations", "failed", "ignored"].map(|count| report[count].as_u64()), [1, 1, 3].map(Some));
    let output = lin(&["--model", "register", "-"], &history);
    let summary = "Failed, and so left out: 1. Other entries left out, such as faults: 3.";
    assert!(text(&output.stdout).contains(summary), "{}", text(&output.stdout));
}

#[test]
fn what_may_be_an_operation_is_warned_of() {
    for (lines, warning) in [
        (":auditor :invoke :raed nil\n:auditor :ok :raed 2", "process `auditor` does nothing"),
        (":nemesis :invoke :read nil\n:nemesis :ok :read 2", "process `nemesis` stands for"),
        ("1 :info :write 2", "this operation ends in info without having begun"),
        ("12:00:01 :ann :invoke :read nil", "this looks like an event, but its layout"),
        ("ann invoke read nil", "this looks like an event, but its layout"),
        (":ann :okay :read 2", "this looks like an event, but its layout"),
        ("1,invoke,read,", "this looks like an event, but its layout"),
        ("12:00:01 [1 :invoke :read nil]", "this looks like an event, but its layout"),
        ("12:00:01 {:process 1 :type :invoke :f :read}", "this looks like an event written as a map"),
        (r#"{"client": 1, "op": "read", "call": 3, "return": 4}"#, "this looks like an event written as a map"),
        ("1 :invoke :read nil 1 :ok :read 2", "what follows the value is not read"),
        (":nemesis :info :start nil 1 :invoke :read nil", "what follows the value is not read"),
        ("1 :invoke :write :x 2", "what follows the value is not read"),
    ] {
        warned("register", &format!("{WRITE}{lines}"), 0, &format!("line 3: {warning}"));
    }
    warned("register", "[0 :invoke :read nil 0 :ok :read 2]", 3, "what follows the value is not read");
    warned("register", &forms(":nemesis", 2)[4], 0, "line 2: process `nemesis` stands for");
    check("register", &format!("{WRITE}INFO read the settings\n :type :ok,\n:by-f {{:read {{:ok-count 1}}}}"), true);
}

#[test]
fn what_hides_operations_is_refused() {
    refused("register", ":ann :invoke :raed nil\n:ann :ok :raed 2", "has no `raed`");
    refused("register", "process,type,f,value\n0,invoke,read,", "line 2: this looks like an event, but only");
    refused("register", &sequence(&[("drain", "nil", "[]")]), "has no `drain`");
    let event = r#"{"process": 0, "type": "invoke", "f": "read"}"#;
    for hidden in [format!("/* a */ {event} /* b */"), format!("```{event}")] {
        refused("register", &format!("{event}\n{hidden}"), "line 2: this is not valid JSON");
    }
}

#[test]
fn a_drain_leaves_the_queue_empty() {
    let history = |left| sequence(&[("enqueue", "1", "1"), ("enqueue", "2", "2"), ("drain", "nil", left)]);
    for model in ["queue", "unordered-queue"] {
        check(model, &history("[1 2]"), true);
        check(model, &history("[1]"), false);
        check(model, &history("[]"), false);
    }
    let unknown = format!("1 :invoke :dequeue nil\n{}", history("[1]"));
    warned("unordered-queue", &unknown, 0, "confirmed values that this `drain` lacks: 1, such as 2");
}
