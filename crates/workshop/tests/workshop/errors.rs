//! A program that raises an error or exceeds a limit violates the property `runs`. The message has the line and a hint.

use crate::common::*;
use engine::sim::{Input, NodeFault, NodeId};
use netsplit_workshop::line_of;

/// A program, the line that its error message must name, and a part of that message.
type Case<'a> = (&'a str, Option<u32>, &'a str);

/// Asserts that each program fails as expected. Returns all the English messages, joined.
fn assert_fail(cases: &[Case<'_>]) -> String {
    let mut all = String::new();
    for (source, line, expected) in cases {
        let run = play("exactly-once", source, &[], 2_000);
        let (property, why) = violation(&run).expect(source);
        assert_eq!((property, line_of(&why)), ("runs", *line), "{source:.80}: {why:?}");
        assert!(why.en.contains(expected), "{source:.80}: {}", why.en);
        assert!(!why.zh.is_ascii(), "{source:.80}");
        all += &why.en;
    }
    all
}

#[test]
fn runaways_are_stopped() {
    let brackets = format!("x = {}{}", "(".repeat(10_000), ")".repeat(10_000));
    assert_fail(&[
        ("def on_start():\n while True: pass", Some(2), "did not end"),
        ("while True:\n try:\n  while True: pass\n except: pass", None, "did not end"),
        ("def on_start():\n x = max(range(2000000000))", Some(2), "did not end"),
        ("a = [1]\nwhile True: a = a + a", Some(2), "MemoryError"),
        ("a = 3\nwhile True: a = a * a", Some(2), "did not end"),
        ("for i in range(50000): x = [i, i, i]", None, "MemoryError"),
        ("def f():\n f()\nf()", Some(2), "nested too deeply"),
        ("a = []\nfor i in range(5000): a = [a]\nprint(a)", Some(3), "nested too deeply"),
        (&brackets, Some(1), "nested too deeply"),
        (&format!("x = 1{}", "+1".repeat(19_000)), Some(1), "nested too deeply"),
        (&format!("x = 1{} +", "+1".repeat(19_000)), Some(1), "SyntaxError"),
        (&format!("x = {}1", "-".repeat(30_000)), Some(1), "nested too deeply"),
    ]);
}

#[test]
#[rustfmt::skip]
fn nothing_outside_is_reached() {
    assert_fail(&[
        ("import js\njs.alert(1)", Some(1), "no browser"),
        ("import time\ntime.time()", Some(2), "no real clock"),
        ("import time\ntime.sleep(1)", Some(2), "no real clock"),
        ("open('notes.txt')", Some(1), "no files"),
        ("import os\nos.listdir()", Some(2), "no files"),
        ("import uctypes\nfor at in range(0, 1 << 20, 4096): uctypes.bytearray_at(at, 4096)[:] = bytes(4096)", None, "broke down"),
        ("import uctypes\nuctypes.bytearray_at(1 << 28, 1)[0] = 1", None, "broke down"),
    ]);
}

#[test]
#[rustfmt::skip]
fn floods_are_stopped() {
    assert_fail(&[
        ("while True: print('waiting')", Some(1), "did not end"),
        ("for i in range(501): print(i)", None, "more than 500 things"),
        ("import _runtime\n_runtime.out.write(b'p' * 100001)", None, "more than 100 KB"),
        ("for i in range(201): set_timer(str(i), 5)", None, "More than 200 timers"),
        ("set_timer('x' * 61, 5)", None, "more than 60 characters"),
        ("def on_request(req): reply(req, 'x' * 4000)", None, "more than 4000 bytes"),
    ]);
}

#[test]
fn a_storm_of_messages_is_stopped() {
    let source = "def on_message(src, msg):\n for i in range(400): send(1, 'a')\nsend(1, 'a')";
    assert_fail(&[(source, None, "too much work")]);
}

#[test]
fn timers_that_keep_time_from_passing_are_stopped() {
    let source = "def on_timer(name): set_timer(name, 0)\non_timer('a')";
    assert_fail(&[(source, None, "too much work")]);
}

#[test]
fn calls_are_checked() {
    assert_fail(&[
        ("send(1, 'a', x=1e999)", None, "send(\"a\", …) was given something that is not JSON"),
        ("announce('can_commit', txn=1, yes=True)", None, "cannot announce"),
        ("announce('a', x=float('nan'))", None, "announce(\"a\", …) was given"),
        ("def on_request(req): reply(req, 1e999)", None, "reply(…) was given something"),
        ("reply({'client': 9, 'number': 1})", None, "that no client made"),
    ]);
    for (source, expected) in [
        ("send(2, 'a')", "there is no node 2"),
        ("send(1, {})", "is a str"),
        ("reply(1)", "is the request"),
        ("set_timer(100, 'a')", "a name and a number"),
        ("cancel_timer(1)", "is a str"),
    ] {
        assert_fail(&[(source, Some(1), expected)]);
    }
}

#[rustfmt::skip]
const COMMON_MISTAKES: &[Case<'static>] = &[
    ("x = 1\n  y = 2", Some(2), "by four spaces"),
    ("def on_start(): # a\n\nx = 1", Some(3), "must be indented"),
    ("if me == 1\n    pass", Some(1), "needs a colon"),
    ("set_timer((1, 2), 5)", Some(1), "Write it as a text"),
    ("send('1', 'a')", Some(1), "Use int()"),
    ("if me = 1: pass", Some(1), "Compare with =="),
    ("send(1, 'a', x={1})", Some(1), "travel as JSON"),
    ("send(1, 'a', x={(1, 2): 3})", Some(1), "list of pairs"),
    ("d = {1: 1}\nfor k in d:\n    del d[k]", Some(2), "Loop over a copy"),
    ("x = [*nodes,\n  1]\nmatch x:\n    case [a, b]: a.b; x = 1", Some(4), "no attribute 'b'"),
    ("x = (1\n", Some(1), "brackets and quotes"),
    ("print（1）", Some(1), "full-width"),
    ("if me == 1：\n    pass", Some(1), "full-width"),
    ("disk['total'] = 0", Some(1), "are not dicts"),
    ("disk['total']", Some(1), "are not dicts"),
    ("node['total'] = 0", Some(1), "are not dicts"),
    ("node['total']", Some(1), "are not dicts"),
    ("disk.total", Some(1), "on_first_start()"),
    ("node.total", Some(1), "A crash empties node"),
    ("def on_request(req): req.amount", Some(1), "is a dict"),
    ("{'1': 2}[1]", Some(1), "every key arrives as a str"),
    ("n = 0\ndef on_start():\n    n += 1", Some(3), "outlasts a handler"),
    ("range(3).index(1)", Some(1), "If CPython has this"),
    ("','.join([1])", Some(1), "A str is needed"),
    ("import decimal", Some(1), "only part of"),
    ("", None, "The handlers are"),
    ("def on_request(src, req): pass", None, "The handlers are"),
    ("x = true", Some(1), "True, False and None"),
    ("{}.get(1) + 1", Some(1), "is None"),
    ("[1, 2] < (1, 3)", Some(1), "Use lists on both sides"),
    ("{[1, 2]}", Some(1), "member of a set"),
    ("class A(metaclass=int): pass", Some(1), "unlike CPython, this Python lacks metaclasses"),
    ("send(1, 'ask', 3)", Some(1), "fields need names"),
    ("def f(a, b, c, d, e, g, h, i, j, k, l, m, n, o):\n return [a, b, c, d, e, g, h, i, j, k, l, m, f(*range(14))]\nf(*range(14))", Some(2), "Use a loop"),
    ("bytes(1 << 20)", Some(1), "about 600 KB"),
    ("open('notes.txt')", Some(1), "Use disk"),
];

#[test]
fn every_hint_is_reached() {
    let acts = [NodeFault::Crash, NodeFault::Restart].map(|fault| (1, Input::node(NodeId(0), fault)));
    let run = play("exactly-once", "disk.f = [iter(())]", &acts, 2);
    let shown = assert_fail(COMMON_MISTAKES) + &violation(&run).unwrap().1.en;
    let source = include_str!("../../src/error.rs");
    let (_, hints) = source.split_once("static HINTS").unwrap();
    for hint in hints.split("Text::new(").skip(1) {
        let (english, _) = hint.trim_start()[1..].split_once(".\",").unwrap();
        assert!(shown.contains(&english.replace('\\', "")), "{english}");
    }
}

#[test]
fn what_was_printed_before_an_error_is_shown_and_nothing_is_sent() {
    let run = play("exactly-once", "print('before')\nsend(1, 'a')\n1 / 0", &[], 100);
    assert_eq!(printed(&run), ["before"]);
    let why = violation(&run).unwrap().1;
    assert_eq!(why.en, "S1, line 3: ZeroDivisionError: divide by zero");
    assert!(!look_at(&run).contains("sends"));
}

#[test]
fn a_misspelt_handler_is_named_and_a_helper_is_not() {
    assert_fail(&[("x = 1\ndef on_strat(): pass", Some(2), "Did you mean on_start?")]);
    for source in [
        "def on_store(): pass\non_store()",
        "def on_store(): pass\nglobals()['on_' + 'store']()",
        "def on_start(): pass\ndef on_strat(): pass",
    ] {
        assert!(violation(&play("exactly-once", source, &[], 0)).is_none(), "{source}");
    }
}

#[test]
fn an_invisible_character_is_named_in_place_of_a_hint() {
    let messages = assert_fail(&[
        (
            "disk.total = 0\ndisk.total\u{200b} += 1",
            Some(2),
            "<U+200B>. Line 2 has an invisible character, U+200B, in column 11.",
        ),
        ("x = '\u{200b}'\ndisk.to\u{ad}tal = 0\ndisk.total += 1", Some(2), "Line 2 has an invisible character, U+00AD"),
        ("x = 1\n\u{feff}\ny = 2", Some(2), "U+FEFF, in column 1."),
        ("if me:\n\u{3000}x = 1", Some(2), "U+3000"),
        ("x = '#\\'' + \u{2003}'a'", Some(1), "U+2003"),
        ("x = 1\u{1b}", Some(1), "U+001B"),
        ("def on_request(req): req['amount\u{2060}']", Some(1), "U+2060, in column 33."),
        ("def on_start\u{200e}(): pass", Some(1), "U+200E"),
    ]);
    for hint in ["first value", "lacks this key", "brackets", "full-width"] {
        assert!(!messages.contains(hint), "{messages}");
    }
    assert_fail(&[("x = 'a\u{200b}'\ndisk.total", Some(2), "in on_first_start(). Line 1 has")]);
}

#[test]
fn an_invisible_character_that_changes_nothing_is_not_named() {
    let harmless = "# a\u{200b}\n'''it's\n\u{200b}'''\nx = '\u{26a0}\u{fe0f} a\u{3000}b'\n\tx = 1";
    let messages = assert_fail(&[(harmless, Some(5), "by four spaces")]);
    assert!(!messages.contains("invisible"), "{messages}");
}

#[test]
fn an_invisible_character_is_named_once_with_any_failure_and_fails_nothing_itself() {
    let why = |body: &str| {
        let source = format!("def on_first_start(): disk.n = 0\ndef on_request(req):\n {body}");
        let failure = checker("exactly-once", &source).calm().unwrap().failure;
        failure.map(|failure| failure.why.en)
    };
    for body in ["disk.n\u{200b} = disk.n + req['amount']; reply(req, disk.n)", "disk.n\u{200b} += 1"] {
        let why = why(body).unwrap();
        assert_eq!(why.matches("Line 3 has an invisible").count(), 1, "{why}");
    }
    let body = "disk.n += req['amount']; a = '\u{200b}'; reply(req, disk.n)";
    assert_eq!(why(body), None);
}

#[test]
fn a_handler_that_is_a_coroutine_or_a_generator_is_refused_with_its_line() {
    for (source, expect) in [
        ("import uuid\nasync def on_request(req):\n reply(req, 1)", Some(2)),
        ("def on_timer(name):\n if name:\n  x = yield 5", Some(3)),
        ("def on_start():\n yield from []", Some(2)),
        ("def on_start():\n def ids():\n  yield 1\n print('async, yield')", None),
        ("def drive(f):\n return lambda: list(f())\n@drive\ndef on_start():\n yield", None),
    ] {
        let why = checker("unique-ids", source).calm().unwrap().failure.unwrap().why;
        assert_eq!(netsplit_workshop::line_of(&why), expect, "{source}");
        assert_eq!(why.en.contains("async"), expect.is_some(), "{source}");
    }
}
