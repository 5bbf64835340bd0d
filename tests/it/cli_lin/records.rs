//! Records as programs write them: with ISO times, with the operation as `type`, or inside an object.

use super::{check, json, refused, warned};

/// A write that returns at one time, and a read that is called at another and finds nothing. That is linearizable unless
/// the write returned first.
fn write_and_empty_read(returned: &str, called: &str) -> String {
    format!(
        r#"{{"op": "write", "value": 1, "call": "{returned}", "return": "{returned}"}}
        {{"op": "read", "output": null, "call": "{called}", "return": "{called}"}}"#
    )
}

#[test]
fn iso_times_are_compared_as_instants() {
    for (earlier, later) in [
        ("2026-03-01T12:00:00Z", "2026-03-01T12:00:00.000000001Z"),
        ("2026-03-01T12:00:00.25Z", "2026-03-01T12:00:00.3Z"),
        ("2026-03-01T19:59:00+08:00", "2026-03-01T12:00:00Z"),
        ("2026-03-01T00:30:00+0100", "2026-02-28T19:00:00-05:00"),
        ("2025-12-31 23:59:59,999", "2026-01-01 00:00:00"),
    ] {
        check("register", &write_and_empty_read(earlier, later), false);
        check("register", &write_and_empty_read(later, earlier), true);
    }
}

#[test]
fn times_that_cannot_be_compared_are_refused() {
    let noon = "2026-03-01T12:00:00Z";
    for other in ["1772366400", "2026-03-01T12:00:00"] {
        refused("register", &write_and_empty_read(noon, other), "cannot be compared with those before it");
    }
    for other in ["2026-02-30T12:00:00Z", "2026-03-01", "01/03/2026 12:00", "2026-03-01T12:00:00[Asia/Tokyo]"] {
        refused("register", &write_and_empty_read(noon, other), &format!("\"{other}\" is not one"));
    }
}

#[test]
fn events_whose_iso_times_are_out_of_order_are_warned_of() {
    let event = |kind, time| format!("{{:process 0 :type :{kind} :f :read :time #inst \"2026-03-01T{time}Z\"}}\n");
    let history = event("invoke", "12:00:01") + &event("ok", "12:00:00");
    warned("register", &history, 0, "line 2: its index or time is smaller");
}

#[test]
fn the_type_of_a_record_is_its_operation_or_its_outcome() {
    let history = |put: &str, read: &str| {
        format!(
            r#"[{{{put}, "key": "a", "value": "x", "client_id": 1, "start_time": 10, "end_time": 20}},
            {{"type": "GET", "key": "a", "value": "{read}", "client_id": 2, "start_time": 30, "end_time": 40}}]"#
        )
    };
    check("kv", &history(r#""type": "PUT""#, "x"), true);
    check("kv", &history(r#""type": "PUT""#, ""), false);
    check("kv", &history(r#""type": "PUT", "status": "fail""#, ""), true);
    check("kv", &history(r#""type": "info", "op": "put""#, ""), true);
    refused("kv", &history(r#""type": "STORE""#, "x"), "the record names no operation");
}

const STALE: &str = r#"[
    {"client": 0, "op": "write", "value": 1, "call": 0, "return": 5},
    {"client": 1, "op": "read", "output": 2, "call": 6, "return": 9}]"#;

#[test]
fn a_list_inside_an_object_is_read_with_its_lines() {
    let edn =
        "{:run 4 :history [\n{:process 0 :type :invoke :f :read}\n{:process 0 :type :ok :f :read :value 2}] :z 1}";
    for history in [format!(r#"{{"run": 4, "operations": {STALE}, "z": 1}}"#), edn.to_owned()] {
        warned("register", &history, 1, "these fields beside it are not: `run`, `z`");
        let (report, _) = json("register", &history, &["--field", "ignore=run,ignore=z"]);
        assert_eq!(report["counterexample"]["line"], 3, "{history}");
    }
    check("register", r#"{"op": "write", "value": [{"a": 1}], "call": 0, "return": 5}"#, true);
}

#[test]
fn no_list_is_chosen_among_several() {
    let two = format!(r#"{{"faults": [{{"kill": 1}}], "operations": {STALE}}}"#);
    refused("register", &two, "several lists may hold operations: `faults`, `operations`");
    assert_eq!(json("register", &two, &["--field", "ignore=faults"]).1, Some(1));
    refused("register", &two.replace("faults", "operations"), "several lists");
    let one = format!(r#"{{"operations": {STALE}}}"#);
    refused("register", &one.repeat(2), "`operations` holds a list");
    refused("register", &format!(r#"{{"data": {one}}}"#), "neither an event");
}
