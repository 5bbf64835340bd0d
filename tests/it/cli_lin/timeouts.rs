//! Long histories in which every tenth operation times out.
//!
//! The exit status is 0 if the history is linearizable, 1 if it is not, 2 if it is refused, and 3 if the search gave
//! up.

use super::json;
use std::collections::{BTreeSet, VecDeque};

/// An operation's name, and its value if it takes one.
type Call = (&'static str, Option<u32>);

fn edn_value(value: Option<u32>) -> String {
    value.map_or_else(|| "nil".to_owned(), |value| value.to_string())
}

/// A log of 910 calls, five at a time, that take effect in the reverse order. 91 time out, and half of those take no
/// effect. `serve` gives an answer, where there is one.
fn log(call: impl Fn(u32) -> Call, mut serve: impl FnMut(Call) -> Option<String>) -> String {
    let mut log = String::new();
    for first in (0..910).step_by(5) {
        for process in first..first + 5 {
            let (f, value) = call(process);
            log += &format!("{process} :invoke :{f} {}\n", edn_value(value));
        }
        for process in (first..first + 5).rev() {
            let (f, value) = call(process);
            let is_lost = process % 20 == 1;
            let answer = if is_lost { None } else { serve((f, value)) };
            log += &match process % 10 {
                1 => format!("{process} :info :{f} nil\n"),
                _ => format!("{process} :ok :{f} {}\n", answer.unwrap_or_else(|| edn_value(value))),
            };
        }
    }
    log
}

/// One more operation, which overlaps no answered one.
fn final_operation(f: &str, answer: &str) -> String {
    format!("999 :invoke :{f} nil\n999 :ok :{f} {answer}\n")
}

/// The exit status of a check that may explore only a few configurations for each operation.
fn status(model: &str, history: &str, more: &[&str]) -> Option<i32> {
    json(model, history, &[&["--limit", "20000"], more].concat()).1
}

/// The history of a set, whose final read lacks the element `lost`.
fn set(call: fn(u32) -> Call, lost: Option<u32>) -> String {
    let listed = |set: &BTreeSet<u32>| format!("{:?}", Vec::from_iter(set));
    let mut set = BTreeSet::new();
    let history = log(call, |call| {
        match call {
            ("add", Some(value)) => set.insert(value),
            (_, Some(value)) => set.remove(&value),
            (_, None) => return Some(listed(&set)),
        };
        None
    });
    set.retain(|value| Some(*value) != lost);
    history + &final_operation("read", &listed(&set))
}

#[test]
fn a_set_that_only_grows_needs_no_search_and_a_lost_add_is_explained_by_two() {
    let only_adds: fn(u32) -> Call = |nth| ("add", Some(nth));
    let with_reads: fn(u32) -> Call = |nth| if nth % 7 == 6 { ("read", None) } else { ("add", Some(nth)) };
    for call in [only_adds, with_reads] {
        let (value, exit_code) = json("set", &set(call, None), &[]);
        assert_eq!((exit_code, &value["configurations"]), (Some(0), &0.into()));
        let history = set(call, Some(400));
        assert_eq!(status("set", &history, &["--no-why"]), Some(1));
        let (value, exit_code) = json("set", &history, &[]);
        let found = &value["counterexample"];
        assert_eq!((exit_code, &value["configurations"]), (Some(1), &0.into()));
        assert_eq!(found["line"], 1_822);
        assert_eq!(found["core"].as_array().map(Vec::len), Some(2));
        assert_eq!([&found["longest"], &found["smallest"]], [true, true]);
    }
}

#[test]
fn a_set_with_removes_keeps_the_search_small() {
    let call: fn(u32) -> Call = |nth| match nth % 7 {
        6 => ("read", None),
        5 => ("remove", Some(nth - 5)),
        _ => ("add", Some(nth)),
    };
    assert_eq!(status("set", &set(call, None), &[]), Some(0));
    assert_eq!(status("set", &set(call, Some(400)), &["--no-why"]), Some(1));
}

#[test]
fn a_counter_with_several_amounts_keeps_the_search_small() {
    let mut sum = 0_u32;
    let history = log(
        |nth| ("add", Some(1 + nth % 7)),
        |(_, amount)| {
            sum += amount?;
            None
        },
    );
    assert_eq!(status("counter", &(history + &final_operation("read", &sum.to_string())), &[]), Some(0));
}

#[test]
fn queues_keep_the_search_small() {
    for (model, has_dequeues) in [("queue", true), ("queue", false), ("unordered-queue", false)] {
        let mut queue: VecDeque<u32> = VecDeque::new();
        let mut history = log(
            |nth| if has_dequeues && nth % 3 == 2 { ("dequeue", None) } else { ("enqueue", Some(nth)) },
            |(_, value)| {
                queue.extend(value);
                value.is_none().then(|| edn_value(queue.pop_front()))
            },
        );
        history.extend(queue.iter().map(|value| final_operation("dequeue", &value.to_string())));
        assert_eq!(status(model, &(history + &final_operation("dequeue", "nil")), &[]), Some(0), "{model}");
    }
}

#[test]
fn a_semaphore_keeps_the_search_small() {
    let lost: String = (0..91).map(|process| format!("{process} :invoke :acquire nil\n")).collect();
    let history = lost + &final_operation("acquire", "nil") + &final_operation("release", "nil");
    assert_eq!(status("semaphore", &history, &["--initial", "10"]), Some(0));
}
