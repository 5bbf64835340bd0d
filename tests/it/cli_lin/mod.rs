//! `netsplit lin`, which checks a history for linearizability: its models, formats and refusals.
//!
//! Most histories are in the form of Jepsen's log, where a line is `PROCESS :TYPE :OPERATION VALUE`. The type is
//! `invoke`, `ok`, `fail` (no effect) or `info` (unknown outcome). The exit status is 0 if the history is linearizable,
//! 1 if it is not, 2 if it is refused, and 3 if the search gave up.

mod cases;
mod delete;
mod fields;
mod fuzz;
mod given;
mod known;
mod large;
mod left_out;
mod levels;
mod made;
mod records;
mod several;
mod shown;
mod timeouts;
mod touching;
mod untimed;
mod verdicts;

use crate::common::cli::{assert_refused, program, run_with_stdin, text};
use serde_json::Value;
use std::path::PathBuf;
use std::process::Output;

fn lin(args: &[&str], input: &str) -> Output {
    run_with_stdin(program().arg("lin").args(args), input.as_bytes())
}

/// Checks a history of standard input, and gives what is printed as JSON and the exit status.
#[track_caller]
fn json(model: &str, history: &str, more: &[&str]) -> (Value, Option<i32>) {
    let args = [&["--model", model, "-", "--json"], more].concat();
    let output = lin(&args, history);
    let has_success = history.contains(":ok") || history.contains("\"ok\"");
    let is_expected = |line: &str| !has_success && line.contains("no operation succeeded");
    let warned = text(&output.stderr);
    assert!(warned.lines().all(is_expected), "{args:?}: {warned}");
    let value = serde_json::from_slice(&output.stdout);
    (value.expect("standard output is JSON"), output.status.code())
}

/// Checks the verdict on a history that is written as in Jepsen's log.
#[track_caller]
fn check(model: &str, history: &str, is_linearizable: bool) {
    let (value, status) = json(model, history, &[]);
    let (verdict, expect) = if is_linearizable { ("linearizable", 0) } else { ("not-linearizable", 1) };
    assert_eq!(value["verdict"], verdict, "{model}: {history}");
    assert_eq!(status, Some(expect), "{model}: {history}");
    assert_eq!(value["witness"].is_array(), is_linearizable);
    assert_eq!(value["counterexample"].is_object(), !is_linearizable);
}

/// Checks the exit status of a history, and that a warning holds `expect`.
#[track_caller]
fn warned(model: &str, history: &str, status: i32, expect: &str) {
    let output = lin(&["--model", model, "-"], history);
    let warnings = text(&output.stderr);
    assert_eq!(output.status.code(), Some(status), "{history}: {warnings}");
    assert!(warnings.contains(expect), "{history}: {warnings}");
}

#[test]
fn every_model_is_there() {
    let read =
        |read_value: &str| format!("0 :invoke :write 1\n0 :ok :write 1\n1 :invoke :read nil\n1 :ok :read {read_value}");
    check("register", &read("1"), true);
    check("register", &read("nil"), false);
    let cas = |to: &str| {
        format!("{}\n1 :invoke :cas [1 2]\n1 :ok :cas [1 2]\n0 :invoke :read nil\n0 :ok :read {to}", read("1"))
    };
    check("cas-register", &cas("2"), true);
    check("cas-register", &cas("1"), false);
    let store = |read_value: &str| {
        format!(
            "0 :invoke :put [\"k\" \"a\"]\n0 :ok :put [\"k\" \"a\"]\n\
             0 :invoke :append [\"k\" \"b\"]\n0 :ok :append [\"k\" \"b\"]\n\
             1 :invoke :get [\"other\" nil]\n1 :ok :get [\"other\" \"\"]\n\
             1 :invoke :get [\"k\" nil]\n1 :ok :get [\"k\" {read_value}]"
        )
    };
    check("kv", &store("\"ab\""), true);
    check("kv", &store("\"ba\""), false);
    let lock = |who: &str| {
        format!(
            "0 :invoke :acquire nil\n0 :ok :acquire nil\n\
             {who} :invoke :release nil\n{who} :ok :release nil\n\
             1 :invoke :acquire nil\n1 :ok :acquire nil"
        )
    };
    check("lock", &lock("0"), true);
    check("lock", &lock("2"), false);
    let queue = |first: &str| {
        format!(
            "0 :invoke :enqueue 1\n0 :ok :enqueue 1\n0 :invoke :enqueue 2\n0 :ok :enqueue 2\n\
             1 :invoke :dequeue nil\n1 :ok :dequeue {first}"
        )
    };
    check("queue", &queue("1"), true);
    check("queue", &queue("2"), false);
    let counter = |count: &str| {
        format!(
            "0 :invoke :add 3\n0 :ok :add 3\n0 :invoke :increment nil\n0 :ok :increment nil\n\
             1 :invoke :decrement 2\n1 :ok :decrement 2\n1 :invoke :read nil\n1 :ok :read {count}"
        )
    };
    check("counter", &counter("2"), true);
    check("counter", &counter("3"), false);
}

/// A history in which one process does these operations in turn. Each is (name, argument, answer).
fn sequence(operations: &[(&str, &str, &str)]) -> String {
    let lines = |(f, asked, answer): &(&str, &str, &str)| format!("0 :invoke :{f} {asked}\n0 :ok :{f} {answer}\n");
    operations.iter().map(lines).collect()
}

#[test]
fn a_counter_that_is_read_as_nil_does_not_exist_yet() {
    check("counter", include_str!("cases/counter-read-as-nil.edn"), true);
    let add = |amount, end| format!("0 :invoke :add {amount}\n0 :{end} :add {amount}\n");
    let read = |count| format!("1 :invoke :read nil\n1 :ok :read {count}\n");
    check("counter", &(add(1, "ok") + &read("nil")), false);
    check("counter", &(add(1, "ok") + &add(-1, "ok") + &read("nil")), false);
    check("counter", &(add(1, "fail") + &read("nil") + &read("0")), true);
    check("counter", &(add(1, "info") + &read("nil") + &read("1")), true);
    check("counter", &(add(1, "info") + &read("1") + &read("nil")), false);
    let given = lin(&["--model", "counter", "-", "--initial", "0"], &read("nil"));
    assert_eq!(given.status.code(), Some(1));
}

#[test]
fn a_refusal_names_the_line_that_holds_the_answer() {
    refused("set", "0 :invoke :read nil\n0 :ok :read 7", "line 2: the set was read as");
    refused("lock", "0 :invoke :acquire nil\n0 :ok :acquire false", "line 2: the answer");
    let bank = "0 :invoke :read nil\n0 :ok :read [7]";
    let output = lin(&["--model", "bank", "-", "--initial", "{0 1}"], bank);
    assert!(String::from_utf8_lossy(&output.stderr).contains("line 2: `[7]`"));
}

#[test]
fn an_empty_text_is_as_good_as_none_in_a_store() {
    let nothing = ("append", "[\"a\" \"\"]", "[\"a\" \"\"]");
    let get = |read_value| ("get", "[\"a\" nil]", read_value);
    check("kv", &sequence(&[nothing, get("[\"a\" \"\"]")]), true);
    check("kv", &sequence(&[nothing, get("[\"a\" nil]")]), true);
    let cas = |answer| ("cas", "[\"a\" [\"\" \"y\"]]", answer);
    check("kv", &sequence(&[nothing, cas("[\"a\" false]")]), false);
    check("kv", &sequence(&[nothing, cas("[\"a\" true]")]), true);
    let put = ("put", "[\"a\" \"x\"]", "[\"a\" \"x\"]");
    check("kv", &sequence(&[put, nothing, get("[\"a\" \"x\"]")]), true);
    check("kv", &sequence(&[put, nothing, get("[\"a\" \"\"]")]), false);
}

#[test]
fn fail_did_not_happen_and_info_may_have() {
    let history = |end: &str, read_value: &str| {
        format!("0 :invoke :write 1\n0 {end} :write 1\n1 :invoke :read nil\n1 :ok :read {read_value}")
    };
    check("register", &history(":fail", "nil"), true);
    check("register", &history(":fail", "1"), false);
    check("register", &history(":info", "nil"), true);
    check("register", &history(":info", "1"), true);
    // An unanswered call counts as `info`, and a failed compare-and-set has no effect.
    check("register", "0 :invoke :write 1\n1 :invoke :read nil\n1 :ok :read 1", true);
    check("cas-register", "0 :invoke :cas [1 2]\n0 :fail :cas [1 2]\n0 :invoke :read nil\n0 :ok :read nil", true);
    check("cas-register", "0 :invoke :cas [1 2]\n0 :ok :cas [1 2]", false);
    check("cas-register", "0 :invoke :cas [1 2]\n0 :ok :cas false", true);
    check("queue", "0 :invoke :dequeue nil\n0 :fail :dequeue nil\n0 :invoke :enqueue 1\n0 :ok :enqueue 1", true);
    check("queue", "0 :invoke :dequeue nil\n0 :ok :dequeue nil", true);
}

/// The same history in each form, with a fault that was injected in between.
const FORMS: [&str; 4] = [
    "INFO  jepsen.core - Running\n\
     INFO  jepsen.util - 0\t:invoke\t:write\t7\n\
     INFO  jepsen.util - :nemesis\t:info\t:start\tnil\n\
     INFO  jepsen.util - 0\t:ok\t:write\t7\n",
    "{:process 0, :type :invoke, :f :write, :value 7, :index 0}\n\n\
     {:process :nemesis, :type :info, :f :start}\n\
     {:process 0, :type :ok, :f :write, :value 7}\n",
    "{\"process\": 0, \"type\": \"invoke\", \"f\": \"write\", \"value\": 7}\n\n\
     {\"process\": \"nemesis\", \"type\": \"info\", \"f\": \"start\"}\n\
     {\"process\": 0, \"type\": \"ok\", \"f\": \"write\", \"value\": 7}\n",
    "[{\"process\": 0, \"type\": \"invoke\", \"f\": \"write\", \"value\": 7},\n\n\n\
     {\"process\": 0, \"type\": \"ok\", \"f\": \"write\"}]",
];

#[test]
fn every_form_is_read() {
    for (form, lines) in FORMS.into_iter().zip([(2, 4), (1, 4), (1, 4), (1, 4)]) {
        let (value, status) = json("register", form, &[]);
        assert_eq!(status, Some(0), "{form}");
        assert_eq!((&value["operations"], &value["events"]), (&1.into(), &2.into()));
        let witness = &value["witness"][0];
        assert_eq!(witness["words"], "write 7", "{form}");
        assert_eq!(witness["called_line"], lines.0, "{form}");
        assert_eq!(witness["returned_line"], lines.1, "{form}");
    }
}

#[test]
fn a_counterexample_is_told_in_words() {
    let history = "0 :invoke :write 1\n0 :ok :write 1\n1 :invoke :write 2\n2 :invoke :read nil\n\
                   2 :ok :read 2\n2 :invoke :read nil\n2 :ok :read 1\n1 :ok :write 2\n";
    let output = lin(&["--model", "register", "-"], history);
    let printed = text(&output.stdout);
    assert_eq!(output.status.code(), Some(1));
    let expect = [
        "not linearizable  standard input, register",
        "Operations: 4 (0 with an unknown outcome).",
        "The first 6 of 8 events can be ordered. No order explains line 7, the end of “read -> 1” (process 2, lines 6-7).",
        "These operations cannot be ordered, with or without the others:\n  \
         lines 4-5  process 2  read -> 2\n  lines 6-7  process 2  read -> 1\n",
        "An order of the operations before the failure:\n  lines 1-2  process 0  write 1\n  \
         lines 3-8  process 1  write 2\n  lines 4-5  process 2  read -> 2\n",
    ];
    for words in expect {
        assert!(printed.contains(words), "{words}\nis not in\n{printed}");
    }
}

#[test]
fn a_store_fails_at_the_key_that_fails_first() {
    let line = |process, kind, f, key, value: &str| {
        format!("{{:process {process}, :type {kind}, :f {f}, :key {key}, :value {value}}}\n")
    };
    let history = [
        line(0, ":invoke", ":get", "\"a\"", "nil"),
        line(1, ":invoke", ":get", "\"b\"", "nil"),
        line(1, ":ok", ":get", "\"b\"", "\"x\""),
        line(0, ":ok", ":get", "\"a\"", "\"x\""),
    ];
    let (value, status) = json("kv", &history.concat(), &[]);
    assert_eq!(status, Some(1));
    let found = &value["counterexample"];
    assert_eq!((&found["events"], &found["line"]), (&2.into(), &3.into()));
    assert_eq!(found["stuck"]["key"], "\"b\"");
    assert_eq!((&found["longest"], &found["smallest"]), (&true.into(), &true.into()));
    assert_eq!(found["core"].as_array().map(Vec::len), Some(1));
}

#[test]
fn giving_up_has_a_status_of_its_own() {
    let mut history = String::new();
    for process in 0..10 {
        history += &format!("{process} :invoke :write {process}\n");
    }
    for process in 0..10 {
        history += &format!("{process} :ok :write {process}\n");
    }
    for process in 0..10 {
        history += &format!("{process} :invoke :read nil\n{process} :ok :read {process}\n");
    }
    let (value, status) = json("register", &history, &["--limit", "40"]);
    assert_eq!((&value["verdict"], status), (&"gave-up".into(), Some(3)));
    assert_eq!((&value["configurations"], &value["limit"]), (&40.into(), &40.into()));
    let output = lin(&["--model", "register", "-", "--limit", "40"], &history);
    assert_eq!(output.status.code(), Some(3));
    let printed = text(&output.stdout);
    assert!(printed.starts_with("gave up at 40 configurations  standard input"), "{printed}");
    assert!(printed.contains("not known whether"), "{printed}");
    check("register", &history, false);
}

/// Checks that a history is refused in one line that holds `expect`.
#[track_caller]
fn refused(model: &str, history: &str, expect: &str) {
    let args = ["--model", model, "-"];
    assert_refused(&lin(&args, history), &args, expect);
}

/// A history of one unanswered write.
const PENDING_WRITE: &str = "0 :invoke :write 1\n";

#[test]
fn what_is_no_history_is_refused_in_one_line() {
    refused("register", "", "contains no operation");
    refused("register", "[]", "contains no operation");
    refused("register", "hello\nworld\n", "contains no operation");
    refused("register", "\n0 :okay :read 1", "standard input, line 2: `okay` is not a type");
    refused("register", "{:process 0", "line 1: the text ends in the middle of a value");
    refused("register", "{\"process\": 0,\n \"type\" 1}", "line 2: this is not valid JSON");
}

#[test]
fn events_that_do_not_fit_together_are_refused_in_one_line() {
    let twice = format!("{PENDING_WRITE}0 :invoke :read nil");
    refused("register", &twice, "line 2: process 0 begins an operation before the one at line 1 has ended");
    let reused = format!("{PENDING_WRITE}0 :info :write 1\n0 :invoke :read nil");
    refused("register", &reused, "line 3: process 0 begins an operation after its last one ended in info at line 2");
    refused("register", "0 :ok :read 1", "line 1: process 0 gets an answer without having begun an operation");
    let other = format!("{PENDING_WRITE}0 :ok :read 1");
    refused("register", &other, "line 2: process 0 began write at line 1");
    let another = format!("{PENDING_WRITE}0 :ok :write 2");
    refused("register", &another, "line 2: `write` of 1 answers 2; write 1 or nothing");
    refused("register", "0 :invoke :wrote 1", "has no `wrote`; did you mean `write`?");
    refused("register", "0 :invoke :cas [1 2]", "use the model `cas-register`");
}

#[test]
fn what_a_model_does_not_take_is_refused_in_one_line() {
    refused("cas-register", "0 :invoke :cas 1", "write [FROM TO]");
    refused("kv", "0 :invoke :put 1", "the event has no key");
    refused("kv", "0 :invoke :append [\"k\" 1]", "only a string can be appended");
    refused("lock", "0 :invoke :hold nil", "it has acquire, release");
    refused("lock", "0 :invoke :acquire nil\n0 :ok :acquire false", "write fail");
    refused("queue", "0 :invoke :enqueue nil", "`enqueue` has no value; write one");
    refused("counter", "0 :invoke :add \"1\"", "write a whole number");
    refused(
        "counter",
        "0 :invoke :read nil\n0 :ok :read :none",
        "line 2: the counter was read as :none; write a whole number",
    );
}

#[test]
fn a_lock_takes_no_value() {
    refused(
        "lock",
        "0 :invoke :acquire \"a\"\n0 :ok :acquire \"a\"",
        "line 1: `acquire` has the value \"a\", but a lock takes none",
    );
    refused("lock", "0 :invoke :release [1 nil]", "which one as `key`");
    refused("lock", "0 :invoke :acquire nil\n0 :ok :acquire 7", "line 2: `acquire` of nil answers 7");
    check("lock", "0 :invoke :acquire nil\n0 :ok :acquire true", true);
}

#[test]
fn objects_by_key_are_not_taken_as_one() {
    let tuples = ["[1 2]", "[\"a\" nil]", "[\"a\" [1 2]]"];
    for model in ["register", "cas-register"] {
        for tuple in tuples {
            let expect = format!("line 1: {tuple} looks like [KEY VALUE]");
            refused(model, &format!("0 :invoke :write {tuple}"), &expect);
            let mixed = format!("0 :invoke :read {tuple}\n1 :invoke :write 1");
            refused(model, &mixed, &expect);
            let read = format!("0 :invoke :read nil\n0 :ok :read {tuple}");
            let expect = format!("line 2: {tuple} looks like [KEY VALUE]");
            refused(model, &read, &expect);
        }
    }
    refused("cas-register", "0 :invoke :cas [3 [1 2]]", "the model `kv`");
    refused("queue", "0 :invoke :enqueue [3 1]", "split the history");
    let mixed = "0 :invoke :dequeue [3 nil]\n1 :invoke :enqueue 1";
    refused("queue", mixed, "split the history");
    // With a key of its own, a pair is a value like any other.
    let event = |kind, f, value| format!("{{:process 0, :type {kind}, :f {f}, :key 0, :value {value}}}\n");
    let read = |read_value| {
        let asked = event(":invoke", ":write", "[1 2]") + &event(":ok", ":write", "[1 2]");
        asked + &event(":invoke", ":read", "nil") + &event(":ok", ":read", read_value)
    };
    check("register", &read("[1 2]"), true);
    check("register", &read("[1 3]"), false);
}

#[test]
fn a_number_that_is_too_large_is_refused_with_the_range() {
    let range = "from -9223372036854775808 to 9223372036854775807";
    let read = "0 :invoke :read nil\n0 :ok :read 18446744073709551614";
    refused("counter", read, range);
    refused("counter", "0 :invoke :add 9223372036854775808", range);
    refused("counter", "0 :invoke :decrement -9223372036854775808", "from -9223372036854775807 to 9223372036854775807");
}

#[test]
fn a_damaged_history_gets_no_verdict() {
    let (asked, answered) = ("0 :invoke :write 1", "0 :ok :write 1");
    let log = format!("hello\n{asked}\n{answered}\n1 :invoke :read nil\n");
    check("register", &format!("\u{feff}{asked}\n{answered}"), true);
    check("register", &format!("{log}1 :ok :read nil"), false);
    refused(
        "register",
        &format!("{log}1 ok :read nil"),
        "line 5: `1 ok` looks like an event whose colon is missing; write `1 :ok`",
    );
    refused(
        "register",
        &format!("{log}99999999999999999999 :ok :read nil"),
        "line 5: the process `99999999999999999999` is not a number from 0 to 9223372036854775807",
    );
    let event = "{:process 0, :type :invoke, :f :write, :value 1}";
    check("register", &format!("\u{feff}[{event} {}]", event.replace(":invoke", ":ok")), true);
    refused("register", &format!("[{event}\n"), "line 2: the list that begins at line 1 does not end");
    refused("register", &format!("[{event})"), "line 1: the list that begins at line 1 is closed by `)`; write `]`");
}

#[test]
fn bad_arguments_are_refused_in_one_line() {
    refused("regster", PENDING_WRITE, "register");
    let args = ["--model", "register", "no-such-file"];
    assert_refused(&lin(&args, ""), &args, "no-such-file cannot be read");
    let args = ["-"];
    assert_refused(&lin(&args, PENDING_WRITE), &args, "--model");
    let args = ["--model", "register", "-", "--limit", "0"];
    assert_refused(&lin(&args, PENDING_WRITE), &args, "--limit");
}

#[test]
fn what_is_not_utf8_is_refused_with_its_line() {
    let path = PathBuf::from(env!("CARGO_TARGET_TMPDIR")).join("lin-latin1.log");
    std::fs::write(&path, b"0 :invoke :write 1\n0 :ok :write \xe9\n").expect("it can be written");
    let path = path.display().to_string();
    let args = ["--model", "register", &path];
    assert_refused(&lin(&args, ""), &args, "lin-latin1.log, line 2: the operation holds U+FFFD");
}
