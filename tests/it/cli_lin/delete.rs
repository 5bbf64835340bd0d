//! `delete`, which leaves a key without a value.

use super::{check, json, refused, sequence};

#[test]
fn a_deleted_value_is_gone() {
    for (asked, answer) in [("[:k nil]", "[:k nil]"), ("[:k nil]", "nil"), (":k", ":k"), (":k", "true")] {
        let history =
            |read| sequence(&[("put", "[:k 1]", "[:k 1]"), ("delete", asked, answer), ("get", "[:k nil]", read)]);
        check("kv", &history("[:k nil]"), true);
        check("kv", &history("[:k 1]"), false);
    }
    for model in ["register", "cas-register"] {
        let history = |read| sequence(&[("write", "1", "1"), ("del", "nil", "nil"), ("read", "nil", read)]);
        check(model, &history("nil"), true);
        check(model, &history("1"), false);
    }
    let set = |read| sequence(&[("add", "1", "1"), ("delete", "1", "1"), ("read", "nil", read)]);
    check("set", &set("[]"), true);
    check("set", &set("[1]"), false);
}

/// A put, a delete with these further fields, and a get that answers `read`.
fn records(more: &str, read: &str) -> String {
    format!(
        r#"{{"client": 1, "op": "put", "key": "a", "value": "x", "call": 1, "return": 2}}
        {{"client": 1, "op": "DELETE", "key": "a", "call": 3, "return": 4 {more}}}
        {{"client": 1, "op": "get", "key": "a", "output": {read}, "call": 5, "return": 6}}"#
    )
}

#[test]
fn a_delete_is_a_write_at_every_level() {
    for more in ["", r#", "value": "", "output": "OK""#] {
        check("kv", &records(more, "null"), true);
        check("kv", &records(more, "\"x\""), false);
    }
    for level in ["sequential", "causal"] {
        assert_eq!(json("kv", &records("", "\"x\""), &["--consistency", level]).1, Some(1), "{level}");
    }
    assert_eq!(json("kv", &records("", "null"), &["--consistency", "sequential"]).1, Some(0));
}

#[test]
fn a_delete_with_a_value_or_an_answer_is_refused() {
    refused("kv", &records(r#", "value": "x""#, "null"), "line 2: `delete` has the value \"x\"");
    for answer in ["0", "1", "false", "\"x\""] {
        let history = records(&format!(r#", "result": {answer}"#), "null");
        refused("kv", &history, "line 2: `delete` answers");
        assert_eq!(json("kv", &history, &["--field", "ignore=result"]).1, Some(0));
    }
}
