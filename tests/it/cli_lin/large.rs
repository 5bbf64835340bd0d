//! Long histories, long searches and their interruption.
//!
//! A *configuration* is one state of the search, and the *core* is a set of operations that cannot be ordered. The exit
//! status is 0 if the history is linearizable, 1 if it is not, 2 if it is refused, and 3 if the search gave up.

use super::{json, lin, made};
use crate::common::cli::{assert_refused, text};

/// A history whose line 58 dequeues a value that was never enqueued. It also fails earlier, but finding that takes too
/// long.
fn hard_to_explain() -> String {
    made::hard_queue() + "0 :invoke :dequeue nil\n0 :ok :dequeue 77\n"
}

#[test]
fn one_stale_read_among_ten_thousand_operations_is_explained_by_two() {
    let (value, status) = json("register", &made::stale_read(10_000), &[]);
    let found = &value["counterexample"];
    assert_eq!(status, Some(1));
    assert_eq!(found["line"], 10_002);
    assert_eq!(found["core"].as_array().map(Vec::len), Some(2));
    assert_eq!([&found["longest"], &found["smallest"]], [true, true]);
}

#[test]
fn unknown_outcomes_keep_the_search_small() {
    for pct in [1, 5] {
        let history = made::register(10_000, pct);
        let (value, status) = json("register", &history, &["--limit", "200000"]);
        assert_eq!(status, Some(0), "{pct} %");
        assert!(value["pending"].as_u64() > Some(u64::from(pct) * 70));
    }
    let (value, status) = json("register", &made::unwritten_read(), &[]);
    assert_eq!((status, &value["configurations"]), (Some(1), &0.into()));
}

#[test]
fn appends_of_fifty_clients_keep_the_search_small_whatever_the_keys_are_called() {
    let names: [fn(u32) -> u32; 3] = [|key| key, |key| 9 - key, |key| key * 7 % 10];
    for (stale, status, explored_max) in [(u32::MAX, 0, 60_000), (1_000, 1, 2_000)] {
        let results = names.map(|name| {
            let (value, exit_code) = json("kv", &made::store(2_000, stale, name), &[]);
            let (explored, found) = (value["configurations"].as_u64(), &value["counterexample"]);
            assert_eq!(exit_code, Some(status));
            assert!(explored < Some(explored_max), "{explored:?}");
            assert!(found.is_null() || [&found["longest"], &found["smallest"]] == [true, true]);
            (explored, found["line"].as_u64())
        });
        assert_eq!(results, [results[0]; 3]);
    }
}

#[test]
fn a_hopeless_key_does_not_hold_up_one_that_fails_nor_get_called_fine() {
    let keyed = |log: String, key: u32| -> String {
        let event = |line: &str| {
            let (event, value) = line.rsplit_once(' ').expect("it has a value");
            format!("{event} [{key} {value}]\n")
        };
        log.lines().map(event).collect()
    };
    let failing = "0 :invoke :dequeue nil\n0 :ok :dequeue 77\n".to_owned();
    let history = keyed(made::hard_queue(), 0) + &keyed(failing, 1);
    let (value, status) = json("queue", &history, &["--max-mb", "1"]);
    assert_eq!(status, Some(1));
    assert!(value["configurations"].as_u64() < Some(200));
    assert_eq!(value["counterexample"]["longest"], false);
    // Several hopeless keys are searched side by side, and each to its limit.
    let history: String = (0..3).map(|key| keyed(made::hard_queue(), key)).collect();
    let (value, status) = json("queue", &history, &["--limit", "30000"]);
    assert_eq!((status, &value["configurations"]), (Some(3), &90_000.into()));
}

#[test]
fn a_long_queue_needs_few_configurations() {
    let (_, status) = json("queue", &made::long_queue(5_000), &["--limit", "30000"]);
    assert_eq!(status, Some(0));
}

#[test]
fn the_states_of_a_set_share_their_memory() {
    // A read that spans the adds keeps them from being taken for granted, and a remove calls for a search.
    let add = |value| format!("0 :invoke :add {value}\n0 :ok :add {value}\n");
    let adds: String = (0..20_000).map(add).collect();
    let history = format!("1 :invoke :read nil\n{adds}1 :ok :read [0 1 2]\n1 :invoke :remove 0\n1 :ok :remove 0");
    assert_eq!(json("set", &history, &["--max-mb", "20"]).1, Some(0));
}

#[test]
fn a_configuration_of_a_queue_counts_about_a_hundred_bytes() {
    let (value, _) = json("queue", &made::hard_queue(), &["--max-mb", "5"]);
    let each = 5_000_000 / value["configurations"].as_u64().expect("it is a number");
    assert!((100..130).contains(&each), "{each} bytes");
}

#[test]
fn an_unproven_prefix_is_not_claimed() {
    let output = lin(&["--model", "queue", "-", "--max-mb", "1"], &hard_to_explain());
    let printed = text(&output.stdout);
    assert_eq!(output.status.code(), Some(1));
    let honest = "up to line 58 cannot be ordered. The history may fail earlier";
    assert!(printed.contains(honest), "{printed}");
    assert!(!printed.contains("can be ordered"), "{printed}");
}

#[test]
fn a_history_over_the_size_limit_is_refused() {
    let args = ["--model", "register", "-"];
    let output = lin(&args, &" ".repeat((64 << 20) + 1));
    assert_refused(&output, &args, "larger than 64 MiB");
    assert_refused(&output, &args, "or check only its beginning");
}

#[cfg(unix)]
mod signals {
    use super::*;
    use std::io::{BufRead, BufReader, Write};
    use std::process::{Child, Command, Stdio};

    /// Starts a check. The padding overfills the pipe, so the program is reading by the time this returns.
    fn started(history: &str, more: &[&str]) -> Child {
        let mut program = crate::common::cli::program();
        program.args(["lin", "--model", "queue", "-"]).args(more);
        let child = program.stdin(Stdio::piped()).stdout(Stdio::piped()).spawn();
        let mut child = child.expect("the program starts");
        let mut input = child.stdin.take().expect("it is piped");
        write!(input, "{history}{}", " ".repeat(1 << 18)).expect("the program reads");
        child
    }

    fn interrupt(child: &Child) {
        let kill = format!("kill -INT {}", child.id());
        let status = Command::new("sh").args(["-c", &kill]).status();
        assert!(status.expect("there is a shell").success());
    }

    #[test]
    fn an_interruption_blames_no_option() {
        for more in [&[][..], &["--json"]] {
            let child = started(&made::hard_queue(), more);
            interrupt(&child);
            let output = child.wait_with_output().expect("the program ends");
            let printed = text(&output.stdout);
            assert_eq!(output.status.code(), Some(130));
            assert!(printed.contains("interrupted"), "{printed}");
            assert!(!printed.contains("max-seconds"), "{printed}");
        }
    }

    #[test]
    fn the_verdict_arrives_while_the_explanation_is_sought() {
        // The effort spent on an explanation grows with the length of the history.
        let tail = "0 :invoke :enqueue 5\n0 :ok :enqueue 5\n".repeat(50_000);
        let mut child = started(&(hard_to_explain() + &tail), &[]);
        let mut lines = BufReader::new(child.stdout.take().expect("it is piped")).lines();
        let first = lines.next().and_then(Result::ok).unwrap_or_default();
        interrupt(&child);
        let rest: String = lines.map_while(Result::ok).collect();
        assert_eq!(child.wait().expect("the program ends").code(), Some(130));
        assert_eq!(first, "not linearizable  standard input, queue");
        // An undisturbed search finds the smallest core.
        assert!(rest.contains("A smaller set may exist"), "{rest}");
    }
}
