//! Causal and sequential consistency of histories without times, which give only each client's order.
//!
//! The exit status is 0 if the history is consistent, and 1 if it is not.

use super::{assert_refused, json, lin};

const ANSWERS_ONLY: &str = include_str!("untimed/answers-only.edn");
const UNTIMED: &str = include_str!("untimed/untimed.jsonl");

fn status(model: &str, history: &str, level: &str, more: &[&str]) -> Option<i32> {
    lin(&[&["--model", model, "-", "--consistency", level], more].concat(), history).status.code()
}

#[test]
fn read_init_is_a_read() {
    let history = include_str!("untimed/read-init.edn");
    let (report, status) = json("register", history, &["--consistency", "causal", "--initial", "0"]);
    assert_eq!((report["counterexample"]["anomaly"].as_str(), status), (Some("overwritten"), Some(1)));
}

#[test]
fn a_history_without_invocations_or_times_is_judged_by_each_clients_order() {
    for level in ["causal", "sequential"] {
        assert_eq!(status("register", ANSWERS_ONLY, level, &[]), Some(1));
        assert_eq!(status("register", &ANSWERS_ONLY.replace(":door nil", ":door 5"), level, &[]), Some(0));
    }
    assert_eq!(["causal", "sequential"].map(|level| status("kv", UNTIMED, level, &[])), [Some(0), Some(1)]);
    let unanswered = UNTIMED.replacen(r#", "output": """#, "", 1);
    assert_eq!(status("kv", &unanswered, "sequential", &[]), Some(0));
}

#[test]
fn the_order_of_lines_is_not_taken_for_that_of_time() {
    for (model, history, why) in [("register", ANSWERS_ONLY, "no invocations at all"), ("kv", UNTIMED, "has no times")]
    {
        let args = ["--model", model, "-"];
        assert_refused(&lin(&args, history), &args, why);
    }
    let (args, timed) =
        (["--model", "kv", "-", "--consistency", "causal"], r#"{"client":3,"op":"get","call":1,"return":2}"#);
    assert_refused(&lin(&args, &format!("{UNTIMED}\n{timed}")), &args, "the first has none");
}

/// A vector clock for each operation would take 80 MB, and so would the configurations of a search.
#[test]
fn many_clients_fit_into_little_memory() {
    let operation = |nth: u32| {
        let (f, value) = if nth.is_multiple_of(2) { ("write", nth + 1) } else { ("read", nth) };
        format!("{{:process {}, :type :ok, :f :{f}, :value [{} {value}]}}\n", nth * 7 % 2_000, nth / 2 % 20)
    };
    let history: String = (0..10_000).map(operation).collect();
    // Process 1986 made the last write to key 19, and now misses it.
    let stale = format!("{history}{{:process 1986, :type :ok, :f :read, :value [19 nil]}}");
    for level in ["causal", "sequential"] {
        assert_eq!([&history, &stale].map(|it| status("register", it, level, &["--max-mb", "10"])), [Some(0), Some(1)]);
    }
}
