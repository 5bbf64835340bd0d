//! `netsplit lin` on realistic input: layouts of logs, spellings of values, initial values, further models, and limits.
//!
//! The exit status is 0 if the history is linearizable, 1 if it is not, 2 if it is refused, and 3 if the search gave
//! up.

use super::{check, json, lin, refused, sequence};
use crate::common::cli::{assert_refused, text};
use std::path::PathBuf;

/// One write, one read that overlaps nothing, and a fault, in every layout that Jepsen's log has had.
#[test]
fn every_layout_of_the_log_is_read() {
    let events = [":invoke\t:write\t3", ":ok\t:write\t3", ":invoke\t:read\tnil", ":ok\t:read\tWAS"];
    let layouts = [
        "INFO  jepsen.util - ",
        "INFO [2017-03-30 15:28:17,423] jepsen worker 0 - jepsen.util ",
        "2022-01-01 00:00:00,000{GMT}\tINFO\t[jepsen worker 0] jepsen.util: ",
        "2026-07-30 07:24:27,601{GMT}\tINFO\t[jepsen worker 0] jepsen.print: ",
        "",
    ];
    for layout in layouts {
        let fault = format!("{layout}:nemesis\t:info\t:start\tnil\n");
        let line = |event: &&str| format!("{layout}0\t{event}\n");
        let log = fault + &events.iter().map(line).collect::<String>();
        check("register", &log.replace("WAS", "3"), true);
        check("register", &log.replace("WAS", "nil"), false);
    }
    // Vectors, as Knossos writes them.
    let tuples = |read_value| {
        format!("[0 :invoke :write 3]\n[0 :ok :write 3]\n[1 :invoke :read nil]\n[1 :ok :read {read_value}]")
    };
    check("register", &tuples("3"), true);
    check("register", &tuples("4"), false);
    check("register", &format!("[{}]", tuples("4")), false);
}

#[test]
fn no_event_is_lost_without_a_word() {
    let log = "0 :invoke :write 1\n0 :ok :write 1\n0 :invoke :read nil\n0 :ok :read 2\n";
    check("register", log, false);
    check("register", &log.replace('\n', "\r"), false);
    check("register", &log.replace('\n', "\r\n"), false);
    // A logger's name inside a value is not taken for the line's prefix.
    let quoted = log.replace('1', "\"jepsen.util: 1\"").replace("2\n", "\"jepsen.util: 2\"\n");
    check("register", &quoted, false);
    // Two layouts in one file.
    let mixed = log.replacen("0 :invoke :read", "INFO [x] jepsen worker 0 - jepsen.util 0 :invoke :read", 1);
    check("register", &mixed, false);
    refused(
        "register",
        &log.replacen("0 :ok :read", "worker said 0 :ok :read", 1),
        "line 4: `0 :ok` looks like an event, but its prefix is not recognised",
    );
    let output = lin(&["--model", "register", "-"], &format!("{log}{{:process 1 :type :ok}}\n"));
    assert_eq!(output.status.code(), Some(1));
    assert!(text(&output.stderr).contains("line 5: this looks like an event written as a map"));
}

#[test]
fn values_are_equal_however_they_are_written() {
    let history = |written: &str, read: &str| {
        format!("0 :invoke :write {written}\n0 :ok :write {written}\n0 :invoke :read nil\n0 :ok :read {read}")
    };
    for (written, read, is_equal) in [
        ("{:a 1 :b 2}", "{:b 2, :a 1}", true),
        ("{:a 1 :b 2}", "{:b 1, :a 2}", false),
        ("#{1 2 3}", "#{3 1 2}", true),
        ("#{1 2 3}", "#{3 1}", false),
        ("[1 2 3]", "[3 1 2]", false),
        ("1.50", "1.5", true),
        ("1.5", "1.6", false),
        ("1.0", "1", false),
        ("0.12345678901234567891", "0.12345678901234567892", false),
    ] {
        check("register", &history(written, read), is_equal);
    }
    // JSON knows one kind of number.
    let json = |read| {
        let event =
            |kind, f, value| format!("{{\"process\": 0, \"type\": \"{kind}\", \"f\": \"{f}\", \"value\": {value}}}\n");
        let write = event("invoke", "write", "1") + &event("ok", "write", "1");
        write + &event("invoke", "read", "null") + &event("ok", "read", read)
    };
    check("register", &json("1.0"), true);
    check("register", &json("1.5"), false);
}

#[test]
fn an_object_can_hold_something_at_first() {
    let read = "1 :invoke :read nil\n1 :ok :read 0";
    check("register", read, false);
    let printed = lin(&["--model", "register", "-"], read);
    let words =
        "No operation wrote 0 before this read ended. If the value was there from the start, write `--initial '0'`.";
    assert!(text(&printed.stdout).contains(words), "{}", text(&printed.stdout));
    let status = |model, initial, history: &str| json(model, history, &["--initial", initial]).1;
    assert_eq!(status("register", "0", read), Some(0));
    assert_eq!(status("register", "1", read), Some(1));
    assert_eq!(status("counter", "-3", &read.replace("read 0", "read -3")), Some(0));
    assert_eq!(status("kv", "\"x\"", "1 :invoke :get [7 nil]\n1 :ok :get [7 \"x\"]"), Some(0));
    let args = ["--model", "lock", "-", "--initial", "0"];
    assert_refused(&lin(&args, "0 :invoke :acquire nil"), &args, "the model lock begins empty");
    let args = ["--model", "counter", "-", "--initial", "x"];
    assert_refused(&lin(&args, read), &args, "`x` cannot be the initial value of a counter");
    let args = ["--model", "register", "-", "--initial", "1 2"];
    assert_refused(&lin(&args, read), &args, "`1 2` is not a value");
}

#[test]
fn an_end_that_nobody_asked_for_and_lines_out_of_order_are_said_and_no_more() {
    let crash = "0 :invoke :write 1\n0 :ok :write 1\n0 :info :crash nil\n1 :invoke :read nil\n1 :ok :read 1";
    check("register", crash, true);
    check("register", "0 :info :crash nil\n0 :invoke :read nil\n0 :ok :read nil", true);
    let event = |kind, time| format!("{{:process 0, :type {kind}, :f :read, :value nil, :time {time}}}\n");
    let output = lin(&["--model", "register", "-"], &(event(":invoke", 20) + &event(":ok", 10)));
    assert_eq!(output.status.code(), Some(0));
    let words = "standard input, line 2: its index or time is smaller";
    assert!(text(&output.stderr).contains(words), "{}", text(&output.stderr));
    let faults_alone = lin(&["--model", "register", "-"], "INFO  jepsen.util - :nemesis :info :start nil");
    assert_eq!(faults_alone.status.code(), Some(3));
}

#[test]
fn the_other_models_are_there() {
    let lock = "0 :invoke :acquire nil\n0 :ok :acquire nil\n";
    check("lock", &lock.repeat(2), false);
    check("reentrant-lock", &lock.repeat(2), true);
    let other = lock.replace('0', "1");
    check("reentrant-lock", &format!("{lock}{other}"), false);
    let semaphore = format!("{lock}{other}");
    assert_eq!(json("semaphore", &semaphore, &["--initial", "2"]).1, Some(0));
    assert_eq!(json("semaphore", &semaphore, &[]).1, Some(1));
    let fenced = |first, second| {
        format!(
            "0 :invoke :acquire nil\n0 :ok :acquire {first}\n0 :invoke :release nil\n0 :ok :release nil\n\
             1 :invoke :acquire nil\n1 :ok :acquire {second}"
        )
    };
    check("fenced-lock", &fenced(1, 2), true);
    check("fenced-lock", &fenced(2, 2), false);
    let enqueued: String = (1..4).map(|n| format!("0 :invoke :enqueue {n}\n0 :ok :enqueue {n}\n")).collect();
    let taken = format!("{enqueued}1 :invoke :dequeue nil\n1 :ok :dequeue 3\n1 :invoke :drain nil\n1 :ok :drain ");
    check("unordered-queue", &format!("{taken}[2 1]"), true);
    check("unordered-queue", &format!("{taken}[2 3]"), false);
    check("queue", &format!("{enqueued}1 :invoke :drain nil\n1 :ok :drain [1 2 3]"), true);
    let nothing = "\n1 :invoke :dequeue nil\n1 :ok :dequeue nil";
    check("unordered-queue", &format!("{taken}[2 1]{nothing}"), true);
    check("unordered-queue", &format!("{taken}[2]{nothing}"), false);
    let set = |read_value| {
        sequence(&[("add", "1", "1"), ("add", "2", "2"), ("remove", "1", "1"), ("read", "nil", read_value)])
    };
    check("set", &set("[2]"), true);
    check("set", &set("#{1 2}"), false);
    let bank = |read_value| sequence(&[("transfer", "{:from 0 :to 1 :amount 5}", "nil"), ("read", "nil", read_value)]);
    let first = ["--initial", "{0 10, 1 0}"];
    assert_eq!(json("bank", &bank("{0 5, 1 5}"), &first).1, Some(0));
    assert_eq!(json("bank", &bank("{0 10, 1 5}"), &first).1, Some(1));
    refused("kv", "0 :invoke :txn [[:r 1 nil]]", "which cannot be checked here");
    refused("kv", "0 :invoke :kv/read 1", "the model kv has no `kv/read`");
    check("kv", "0 :invoke :cas [\"k\" 1 2]\n0 :ok :cas false", true);
}

/// An answer that no order could produce is found without a search.
#[test]
fn what_is_certain_at_sight_needs_no_search() {
    let (value, status) = json("counter", &super::made::impossible_sum(), &[]);
    assert_eq!((status, &value["configurations"]), (Some(1), &0.into()));
    let (value, status) = json("queue", &super::made::dequeued_twice(), &[]);
    assert_eq!((status, &value["configurations"]), (Some(1), &0.into()));
    assert_eq!(value["counterexample"]["core"].as_array().map(Vec::len), Some(2));
}

#[test]
fn a_search_ends_at_each_of_its_bounds() {
    let history = super::made::hard_queue();
    for (option, bound) in [("--max-seconds", "0"), ("--max-mb", "1"), ("--limit", "1000")] {
        let (value, status) = json("queue", &history, &[option, bound]);
        assert_eq!((status, &value["verdict"]), (Some(3), &"gave-up".into()), "{option}");
        assert_eq!(value["bound"], option[2..], "{option}");
        let printed = lin(&["--model", "queue", "-", option, bound], &history);
        let words = format!("A larger `{option}` searches further.");
        assert!(text(&printed.stdout).contains(&words), "{}", text(&printed.stdout));
    }
}

#[test]
fn the_verdict_can_be_had_alone() {
    let history = "1 :invoke :read nil\n1 :ok :read 7";
    let output = lin(&["--model", "register", "-", "--no-why"], history);
    assert_eq!(output.status.code(), Some(1));
    assert_eq!(text(&output.stdout).lines().count(), 2);
}

#[test]
fn what_is_packed_is_said_to_be() {
    let path = PathBuf::from(env!("CARGO_TARGET_TMPDIR")).join("lin-packed.gz");
    std::fs::write(&path, b"\x1f\x8b\x08\0rest").expect("it can be written");
    let path = path.display().to_string();
    let args = ["--model", "register", &path];
    assert_refused(&lin(&args, ""), &args, "is a gzip file, not text; unpack it with gunzip first");
}
