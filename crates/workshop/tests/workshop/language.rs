//! What a program can rely on: the API, its disk, and what `docs/python.md` says.

use crate::common::*;
use engine::sim::{DiskFault, Input, NodeFault, NodeId};
use netsplit_workshop::{SOURCE_BYTES_MAX, SourceError, clean_source};

const GUIDE: &str = include_str!("../../../../docs/python.md");
const SILENT: &str = "\ndef on_request(req): pass";

fn at_server(ms: u64, fault: NodeFault) -> (u64, Input) {
    (ms, Input::node(NodeId(0), fault))
}

/// What a program prints at the only server.
fn output(source: &str, acts: &[(u64, Input)]) -> Vec<String> {
    let run = play("exactly-once", &format!("{source}{SILENT}"), acts, 100);
    assert_eq!(violation(&*run), None, "{source}");
    printed(&*run)
}

#[test]
fn the_stub_has_the_names_of_the_prelude() {
    let stub = include_str!("../../../python/netsplit.pyi");
    let name = |line: &'static str| {
        let (name, _) = line.trim_start_matches("def ").split_once([':', '('])?;
        let is_name = name.chars().all(|it| it.is_alphabetic() || it == '_');
        is_name.then_some(name)
    };
    let mut names: Vec<_> = stub.lines().filter_map(name).chain(["print"]).collect();
    names.sort_unstable();
    let source =
        "import netsplit\nprint(*[name for name in sorted(dir(netsplit)) if name[0] != '_'])";
    assert_eq!(output(source, &[]), [names.join(" ")]);
    for name in names
        .iter()
        .filter(|name| name.starts_with(char::is_lowercase))
    {
        assert!(GUIDE.contains(&format!("`{name}")), "{name}");
    }
}

#[test]
fn the_import_and_annotations_do_no_harm() {
    let source = "from netsplit import *\nseen: list[Message] = []\n\
        def on_start() -> Request | None:\n print(me, nodes, peers, seen, now())";
    assert_eq!(output(source, &[]), ["1 (1,) () [] 0"]);
}

#[test]
fn a_timer_replaces_one_of_its_name_and_can_be_cancelled() {
    let source = "set_timer('a', 5)\nset_timer('a', 20.5)\nset_timer('b', 5)\ncancel_timer('b')\n\
        def on_timer(name): print(name, now())";
    assert_eq!(output(source, &[]), ["a 20"]);
}

#[test]
fn a_message_travels_as_json() {
    let source = "send(me, 'a', x=(1, '二'), y={3: None})\n\
        def on_message(src, msg): print(src, msg['type'], msg['x'] == [1, '二'], msg['y'])";
    assert_eq!(output(source, &[]), ["1 a True {'3': None}"]);
}

#[test]
fn the_disk_survives_a_crash_and_nothing_else_does() {
    let source = r#"
DATA = [None, True, -2**70, 0.1, float("inf"), "二'\0", b"\xff", (1,), set(), frozenset([1]), {(1, 2): {3}}]
lives = []
def on_first_start():
    disk.data, disk.starts = DATA, 0
    set_timer("lost", 50)
def on_start():
    disk.starts += 1
    lives.append(1)
    print(disk.starts, disk.data == DATA, hasattr(node, "x"), len(lives))
    node.x = 1"#;
    let faults = [
        NodeFault::Crash,
        NodeFault::Restart,
        NodeFault::Crash,
        NodeFault::RestartWiped,
    ];
    let mut acts: Vec<_> = (1..).zip(faults).map(|it| at_server(it.0, it.1)).collect();
    acts.push(at_server(5, NodeFault::Crash));
    let starts = ["1 True False 1", "2 True False 1", "1 True False 1"];
    assert_eq!(output(source, &acts), starts);
}

/// Changes `node` at 10 ms, and `disk` at 20 ms.
const WRITER: &str = r#"
def on_first_start():
    disk.x = "old"
    set_timer("node", 10)
    set_timer("disk", 20)
def on_start():
    print("starts with", disk.x)
def on_timer(name):
    setattr(node if name == "node" else disk, "x", "new")
    print(name)"#;

#[test]
fn a_lying_disk_forgets_in_a_crash() {
    let acts = [
        at_server(5, NodeFault::Disk(DiskFault::Lies)),
        at_server(30, NodeFault::Crash),
        at_server(40, NodeFault::Restart),
    ];
    let old = "starts with old";
    assert_eq!(output(WRITER, &acts), [old, "node", "disk", old]);
    assert_eq!(output(WRITER, &acts[1..])[3], "starts with new");
}

#[test]
fn a_disk_tears_at_the_next_change_of_disk_and_not_of_node() {
    let acts = [
        at_server(5, NodeFault::Disk(DiskFault::Tears)),
        at_server(40, NodeFault::Restart),
    ];
    let old = "starts with old";
    assert_eq!(output(WRITER, &acts), [old, "node", old]);
}

#[test]
fn a_disk_that_waits_to_tear_does_not_use_up_the_run() {
    let source = "def on_timer(name): set_timer(name, 1)\non_timer('a')";
    let acts = [at_server(1, NodeFault::Disk(DiskFault::Tears))];
    let run = play("exactly-once", &format!("{source}{SILENT}"), &acts, 250);
    assert_eq!(run.status().now.as_ms(), 250);
}

#[test]
fn a_disk_cannot_lose_one_write() {
    let run = play("exactly-once", SILENT, &[], 1);
    let (_, loses) = at_server(1, NodeFault::Disk(DiskFault::Loses));
    assert!(run.check(&loses).is_err());
}

#[test]
fn a_source_is_cleaned_or_refused() {
    assert_eq!(clean_source("\u{feff}a\r\n\u{a0}b\r").unwrap(), "a\n b\n");
    assert_eq!(clean_source("a\0"), Err(SourceError::NotText));
    let long = "#".repeat(SOURCE_BYTES_MAX + 1);
    assert_eq!(clean_source(&long), Err(SourceError::TooLong(long.len())));
}

#[test]
fn the_first_program_of_the_guide_fails_as_it_says() {
    let (_, rest) = GUIDE.split_once("```python\n").unwrap();
    let (source, _) = rest.split_once("```").unwrap();
    let property = checker("exactly-once", source).violated(0).unwrap();
    assert_eq!(property, Some("linearizable"));
}

#[test]
#[rustfmt::skip]
fn the_differences_from_cpython_are_those_of_the_guide() {
    for (code, result) in [
        ("print(sorted(range(8), key=lambda n: n % 2)[:4] == [0, 2, 4, 6])", "False"),
        ("print(list({3, 2, 1, 5, 100}) == [1, 2, 3, 100, 5])", "False"),
        ("print(list({'b': 1, 'a': 2, 'z': 3}), list(dict(b=1, a=2, c=3, z=4)) == list('bacz'))", "['b', 'a', 'z'] False"),
        ("d = {1: 1}\nfor k in d: d[2] = 1\nd[[3]] = 1\nprint(len(d))", "3"),
        ("print(isinstance(True, int))", "False"),
        ("import random, math, json, heapq, itertools, functools, copy, re\nprint('there')", "there"),
        ("from collections import defaultdict, namedtuple, deque\nprint(len(deque([1], 9)))", "1"),
        ("import dataclasses", "ImportError"),
        ("import typing", "ImportError"),
        ("import enum", "ImportError"),
        ("import bisect", "ImportError"),
        ("from collections import Counter", "ImportError"),
        ("from random import shuffle", "ImportError"),
        ("from random import sample", "ImportError"),
        ("from collections import deque\ndeque()", "TypeError"),
        ("{1: 2}.keys() & {1}", "TypeError"),
        ("'abc'[::-1]", "NotImplementedError"),
        ("(1, 2)[::-1]", "NotImplementedError"),
        ("list(reversed({1: 2}))", "KeyError"),
    ] {
        let source = format!("try:\n exec({code:?})\nexcept Exception as error:\n print(type(error).__name__)");
        assert_eq!(output(&source, &[]), [result], "{code}");
    }
}
