//! How `netsplit lin` treats unknown and ambiguous fields, its option `--field`, and the model `versioned-kv`.
//!
//! The exit status is 0 if the history is linearizable, 1 if it is not, 2 if it is refused, and 3 if the search gave
//! up.

use super::{lin, refused};
use crate::common::cli::{assert_refused, text};

const VALUE_AND_RESULT: &str = include_str!("cases/value-and-result.jsonl");
const TWO_PUTS: &str = include_str!("cases/two-puts-on-one-version.jsonl");

/// The exit status, and what is written to standard error.
fn status_and_stderr(model: &str, history: &str, fields: &str) -> (i32, String) {
    let output = lin(&["--model", model, "-", "--field", fields], history);
    (output.status.code().expect("it exits"), text(&output.stderr).to_owned())
}

/// Records of one client, one after another.
fn records(all: &[&str]) -> String {
    let record = |(at, rest)| format!("{{:call {at}0 :return {at}5 {rest}}}\n");
    (1..).zip(all).map(record).collect()
}

const PUT: &str = ":op :put :key 1 :value 7";
const GET: &str = ":op :get :key 1";

#[test]
fn a_field_that_contradicts_what_was_read_is_refused() {
    let put = ":op :put :key 1 :value \"red\"";
    for (second, why) in [
        (format!("{put} :status :ok :success false"), "but `success` is false"),
        (format!("{GET} :result 200 :body \"red\""), "could be in `result` or in `body`"),
        (format!("{GET} :result \"OK: found\" :blob \"red\""), "could be in `result` or in `blob`"),
        (format!("{GET} :result \"error: connection refused\""), "which nothing wrote"),
    ] {
        refused("kv", &records(&[put, &second]), why);
    }
    let unfinished = records(&[put]) + "{:call 20 :finish 25 :op :get :key 1 :output 8}";
    refused("kv", &unfinished, "`--field return=finish`");
    let remark = format!("{GET} :result \"red\" :body \"fine\"");
    assert_eq!(lin(&["--model", "kv", "-"], &records(&[put, &remark])).status.code(), Some(0));
}

#[test]
fn an_answer_that_could_be_in_two_fields_is_refused_until_one_is_named() {
    refused("kv", VALUE_AND_RESULT, "line 2: the operation's output could be in `result` or in `value`");
    assert_eq!(status_and_stderr("kv", VALUE_AND_RESULT, "output=value").0, 0);
    assert_eq!(status_and_stderr("kv", VALUE_AND_RESULT, "status=result"), (0, String::new()));
    assert_eq!(status_and_stderr("kv", VALUE_AND_RESULT, "output=result").0, 1);
}

#[test]
fn a_field_that_may_decide_the_verdict_is_refused_by_name() {
    refused("kv", TWO_PUTS, "line 1: `Input.Version` is not read");
    assert_eq!(status_and_stderr("kv", TWO_PUTS, "ignore=version"), (0, String::new()));
    for (put, get, name) in [
        ("", ":val 8", "`val`"),
        ("", ":gelesen 8", "`gelesen`"),
        ("", ":output nil :read_value 8", "`read_value`"),
        ("", ":output {:data 8}", "`output.data`"),
        ("", ":output 7 :result 8", "`result`"),
        ("", ":value nil :result \"ok\"", "`result`"),
        ("", ":result \"timeout\"", "`result`"),
        ("", ":output 7 :found false", "`found`"),
        ("", ":output 7 :start 3", "`start`"),
        (":expected 3", ":output 7", "`expected`"),
        (":ifMatch 0", ":output 7", "`ifMatch`"),
        (":ttl 5", ":output nil", "`ttl`"),
        (":timed_out true", ":output nil", "`timed_out`"),
        (":http_code 503", ":output nil", "`http_code`"),
        (":ausgang \"failed\"", ":output nil", "`ausgang`"),
        (":input {:mode 2}", ":output 7", "`input.mode`"),
        (":bucket 1", ":bucket 2 :output nil", "`bucket`"),
    ] {
        refused("kv", &records(&[&format!("{PUT} {put}"), &format!("{GET} {get}")]), name);
    }
    for (model, all, name) in [
        ("register", [":op :write :wert 1", ":op :read :output 1"], "`wert`"),
        ("register", [":op :write :value 1", ":op :read :output {:val 1}"], "output=output.NAME"),
        ("counter", [":op :increment :by 2", ":op :read :output 2"], "`by`"),
        ("lock", [":op :acquire :lock_id 1", ":op :acquire :lock_id 2"], "`lock_id`"),
        ("fenced-lock", [":op :acquire :token 1", ":op :release"], "`token`"),
    ] {
        refused(model, &records(&all), name);
    }
    refused("register", "{:op :read :call 1 :finish 2 :output 1}", "`finish`");
}

#[test]
fn other_fields_are_named_and_change_no_verdict() {
    for (more, name) in [
        (":node \"n1\"", "`node`"),
        (":colour \"red\"", "`colour`"),
        (":request_id 5 :level \"info\"", "`level`, `request_id`"),
        (":timeout 500", "`timeout`"),
        (":api_version 3", "`api_version`"),
        (":code 200", "`code`"),
        (":outcome \"ok\"", "`outcome`"),
    ] {
        for (read, status) in [(7, 0), (8, 1)] {
            let history =
                records(&[&format!("{GET} {more}"), &format!("{PUT} {more}"), &format!("{GET} :output {read} {more}")]);
            let (exit_code, stderr) = status_and_stderr("kv", &history, "");
            assert_eq!(exit_code, status, "{stderr}");
            assert!(stderr.contains(&format!("fields that are not read: {name}.")), "{stderr}");
        }
    }
    for get in
        [":output 7 :result \"ok\"", ":value \"\" :output 7", ":value 7 :result 7", ":output {:value 7 :version 1}"]
    {
        assert_eq!(status_and_stderr("kv", &records(&[PUT, &format!("{GET} {get}")]), "").0, 0, "{get}");
    }
    for open in [":node \"n1\"", ":return 2 :status :info :took 1"] {
        assert_eq!(
            status_and_stderr("kv", &format!("{{{PUT} :call 1 {open}}}"), "").0,
            3,
            "read, without a success: {open}"
        );
    }
    let written = records(&[":op :write :value \"ok\"", ":op :read :result \"ok\""]);
    assert_eq!(status_and_stderr("register", &written, ""), (0, String::new()));
}

#[test]
fn events_are_held_to_the_same_rules() {
    let history = |end: &str| format!("{{:process 0 :type :invoke :f :read}}\n{{:process 0 :type :ok :f :read {end}}}");
    for end in [":val 1", ":value nil :val 1"] {
        refused("register", &history(end), "`--field output=val`");
        assert_eq!(status_and_stderr("register", &history(end), "output=val").0, 1);
    }
    let (status, stderr) = status_and_stderr("register", &history(":value nil :node 1 :time 5 :error :absent"), "");
    assert!(status == 0 && stderr.contains("not read: `node`."), "{stderr}");
}

#[test]
fn every_field_can_be_named() {
    let history = r#"{"who": 1, "type": "put", "req": {"k": 1, "v": 7}, "t0": 1, "t1": 2, "how": "success"}
        {"who": 1, "type": "get", "req": {"k": 1}, "t0": 2, "t1": 3, "how": "ok", "got": READ}"#;
    let fields = "client=who, op=type, key=req.k, value=req.v, call=t0, return=t1, status=how, output=got, ignore=req";
    for (read, status) in [("7", 0), ("null", 1)] {
        assert_eq!(status_and_stderr("kv", &history.replace("READ", read), fields), (status, String::new()));
    }
    for (fields, words) in [
        ("answer=val", "the roles are client, op"),
        ("key=a,key=b", "two fields are named as `key`"),
        ("output=vall", "no operation has the field"),
        ("version=value", "only the model `versioned-kv`"),
    ] {
        let args = ["--model", "kv", "-", "--field", fields];
        assert_refused(&lin(&args, VALUE_AND_RESULT), &args, words);
    }
}

/// A history in the format of MIT 6.5840's tester. Each operation is (0 for get or 1 for put, value, version, error).
fn mit_history(all: &[(u8, &str, u8, &str)]) -> String {
    let record = |(at, &(op, value, version, err))| {
        // A get has its value and version in the output, and a put has them in the input.
        let mut sides =
            [r#""Value": "", "Version": 0"#.to_owned(), format!(r#""Value": "{value}", "Version": {version}"#)];
        sides.rotate_left(usize::from(op));
        let [input, output] = sides;
        format!(
            r#"{{"ClientId": 0, "Input": {{"Op": {op}, "Key": "k", {input}}}, "Call": {at}0, "Output": {{{output}, "Err": "{err}"}}, "Return": {at}5}}"#
        )
    };
    (1..).zip(all).map(record).collect()
}

#[test]
fn a_versioned_put_takes_effect_exactly_at_its_version() {
    assert_eq!(status_and_stderr("versioned-kv", TWO_PUTS, ""), (1, String::new()));
    let first = (1, "a", 0, "OK");
    for (all, status) in [
        ([(0, "", 0, "ErrNoKey"), first, (0, "a", 1, "OK")], 0),
        ([(1, "b", 1, "ErrNoKey"), first, (1, "b", 1, "OK")], 0),
        ([first, (1, "b", 0, "ErrVersion"), (0, "a", 1, "OK")], 0),
        ([first, (1, "b", 0, "ErrMaybe"), (0, "a", 1, "OK")], 0),
        ([first, (1, "b", 1, "ErrMaybe"), (0, "b", 2, "OK")], 0),
        ([first, (1, "b", 1, "ErrMaybe"), (0, "a", 1, "OK")], 1),
        ([first, (1, "b", 1, "ErrVersion"), (0, "a", 1, "OK")], 1),
        ([first, (1, "b", 5, "ErrNoKey"), (0, "a", 1, "OK")], 1),
        ([first, (1, "b", 1, "OK"), (0, "b", 1, "OK")], 1),
        ([first, (1, "b", 1, "OK"), (0, "", 0, "ErrNoKey")], 1),
    ] {
        assert_eq!(status_and_stderr("versioned-kv", &mit_history(&all), ""), (status, String::new()), "{all:?}");
    }
    refused("kv", &mit_history(&[(0, "", 0, "ErrNoKey")]), "`versioned-kv`");
    refused("versioned-kv", &mit_history(&[(1, "a", 0, "ErrWrongLeader")]), "reports an error");
    refused("versioned-kv", &records(&[PUT]), "the put has no version");
    let event = |kind, more| format!("{{:process 0 :type :{kind} :f :put :key 1 :value 7 :version 0 {more}}}");
    for (end, status) in [(":err \"ErrVersion\"", 0), ("", 1)] {
        let history = [event("invoke", ""), event("ok", ""), event("invoke", ""), event("ok", end)];
        assert_eq!(status_and_stderr("versioned-kv", &history.concat(), ""), (status, String::new()));
    }
}
