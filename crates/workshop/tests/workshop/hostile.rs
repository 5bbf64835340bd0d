//! Whatever a program does or outputs, the host does not panic, and shows only a bounded text without control
//! characters.

use crate::common::*;
use engine::sim::{Input, Micros, NodeFault, NodeId};
use kit::session::Session;
use proptest::prelude::*;
use proptest::sample::select;
use proptest::test_runner::{Config, RngAlgorithm, TestRng, TestRunner};

/// Defines `forge`, which bypasses the API and writes raw records into a handler's output. A record is the byte 0, a
/// letter (`s` send, `r` reply, `a` announce, `e` error, …), and fields that are separated by the byte 1.
const FORGE: &str = "import _runtime\ndef forge(text): _runtime.out.write(text)\n";

fn assert_is_shown_safely(run: &Session) {
    let shown = look_at(run);
    assert!(shown.len() < 300_000, "{} bytes", shown.len());
    // As `Debug` writes them.
    for control in ["\\0", "\\u{1}", "\\u{1b}", "\\u{202e}"] {
        assert!(!shown.contains(control), "{control} in {shown}");
    }
}

#[test]
fn forged_effects_are_refused() {
    for (record, words) in [
        (r"\0s0\1a\1{}", "damaged"),
        (r"\0s2\1a\1{}", "damaged"),
        (r"\0s99999\1a\1{}", "damaged"),
        (r"\0s1\1a\1{", "not JSON"),
        (r"\0r0\1", "no client made"),
        (r"\0r3\0011\0011", "no client made"),
        (r"\0d{}", "damaged"),
        (r"\0?", "damaged"),
        (r#"\0e  File "node.py", line 4000000000\nOops"#, "Oops"),
    ] {
        let run = play("exactly-once", &format!("{FORGE}forge('{record}')"), &[], 10);
        let (property, why) = violation(&run).expect(record);
        assert!(property == "runs" && why.en.contains(words), "{record}: {why:?}");
    }
}

#[test]
fn a_hostile_look_changes_nothing() {
    for code in [
        "def show():\n while True: pass",
        "def show(): return 1 / 0",
        "def show(): return {'facts': 3}",
        "def show():\n send(1, 'a')\n disk.total = 99\n return {}",
        "def show(): return {'role': '\\x1b\\u202e' * 9999, 'facts': {n: 'x' * 999 for n in range(99)}, 'strip': range(999)}",
        "class A:\n def __repr__(self):\n  while True: pass\nnode.a = A()",
        "class A:\n def __repr__(self): return '\\0s1\\1a\\1{}\\0N' * 999\nnode.a = A()",
    ] {
        let source = format!("{}\n{code}", assignment("exactly-once").starter);
        let mut looked_at = play("exactly-once", &source, &[], 50);
        assert_is_shown_safely(&looked_at);
        looked_at.advance(Micros::from_ms(150), 1_000);
        assert_eq!(violation(&looked_at), None, "{code}");
        assert_eq!(looked_at.digest(), play("exactly-once", &source, &[], 150).digest(), "{code}");
    }
}

/// Plays each program through a crash, past any violation, and looks at it.
fn try_programs(sources: impl Strategy<Value = String>) {
    let cases = match (is_set("NETSPLIT_SWEEP"), is_set("NETSPLIT_ALL")) {
        (true, _) => 2_000,
        (false, true) => 80,
        (false, false) => 25,
    };
    let config = Config { cases, failure_persistence: None, max_shrink_iters: 50, ..Config::default() };
    let ids = ["exactly-once", "unique-ids", "counter", "election", "commit", "paxos", "raft"];
    let random = TestRng::deterministic_rng(RngAlgorithm::ChaCha);
    let all = (select(ids.to_vec()), sources);
    let result = TestRunner::new_with_rng(config, random).run(&all, |(id, source)| {
        let mut run = play(id, &source, &[], 0);
        run.set_violation_stops(false);
        for (ms, fault) in [(50, NodeFault::Crash), (60, NodeFault::Restart)] {
            run.advance(Micros::from_ms(ms), 25);
            run.inject(Input::node(NodeId(0), fault)).unwrap();
        }
        run.advance(Micros::from_ms(120), 15);
        assert_is_shown_safely(&run);
        Ok(())
    });
    result.unwrap();
}

#[test]
fn generated_programs_do_no_harm() {
    let atom = select(vec![
        "0",
        "1",
        "-1",
        "me",
        "2**63",
        "-2**63",
        "10**30",
        "1e308",
        "float('nan')",
        "None",
        "True",
        "''",
        "'leader'",
        r"'\0s1\1'",
        r"'\x1b\u202e二'",
        "'x' * 5000",
        "b'a'",
        "node",
        "now()",
        "randint(1, 3)",
        "peers",
        "x",
    ]);
    let value = atom.prop_map(String::from).prop_recursive(2, 4, 2, |inner| {
        let forms = select(vec!["[A, B]", "{A: B}", "(A, B)", "(A or B)", "str(A)", "{'client': A, 'number': B}"]);
        (forms, inner.clone(), inner).prop_map(|(form, a, b)| form.replace('A', &a).replace('B', &b))
    });
    let forms = select(vec![
        "send(1, 'a', x=A)",
        "send(A, B)",
        "send(me, str(A), x=B)",
        "reply(x, A)",
        "reply(A, B)",
        "print(A, B)",
        "set_timer(str(A), 9)",
        "set_timer('a', A)",
        "cancel_timer(A)",
        "node.role = A",
        "disk.x = A",
        "node.x = A",
        "announce('leader', term=A)",
        "announce('applied', index=A, request=B)",
        "announce('decided', txn=A, commit=B)",
        "can_commit(A)",
        "raise Exception(A)",
        "return {'role': A, 'facts': {A: B}, 'strip': [B]}",
    ]);
    // Most generated lines raise, and a failed node does nothing more. So seven in eight are wrapped in `try`.
    let line = (forms, value.clone(), value, 0..8).prop_map(|(form, a, b, luck)| {
        let line = form.replace('A', &a).replace('B', &b);
        if luck == 0 { format!(" {line}\n") } else { format!(" try: {line}\n except Exception: pass\n") }
    });
    let heads = ["on_start(x=0)", "on_request(x)", "on_message(src, x)", "on_timer(x)", "show(x=0)"];
    let body = prop::collection::vec(line, 1..3).prop_map(|lines| lines.concat());
    try_programs(
        prop::collection::vec(body, heads.len()).prop_map(move |bodies| {
            heads.iter().zip(bodies).map(|(head, body)| format!("def {head}:\n{body}")).collect()
        }),
    );
}

#[test]
fn damaged_outputs_do_no_harm() {
    let heads = select(vec![
        r"s1\x01a",
        r"r1\x011",
        "aleader",
        "aapplied",
        "adecided",
        "t5",
        "t18446744073709551615",
        "s",
        "r",
        "t",
        "c",
        "p",
        "o",
        "e",
        "d",
        "D",
        "N",
        "F",
        "C",
        "二",
        "",
    ]);
    let fields = select(vec![
        "",
        "1",
        "-1",
        "9223372036854775807",
        "-9223372036854775808",
        "1e999",
        "{}",
        "[[[[[[",
        "null",
        r"\x1b\u202e",
        r#"{"term":9223372036854775807,"index":-1,"txn":1,"commit":true,"request":{"client":[],"number":"\\u001b"}}"#,
        r#"{"type":"\\u0000","\\u202e":"\\ud800"}"#,
        r#"File "node.py", line 0"#,
    ]);
    let record = (heads, prop::collection::vec(fields, 1..3))
        .prop_map(|(head, fields)| format!(r"\x00{head}\x01{}", fields.join(r"\x01")));
    let output = prop::collection::vec(record, 0..3).prop_map(|records| records.concat());
    try_programs([output.clone(), output.clone(), output.clone(), output].prop_map(|[start, event, disk, look]| {
        format!(
            "{FORGE}def on_start(): me == 2 and forge('{start}')\n\
             def on_request(*args): forge('{event}')\n\
             on_message = on_timer = on_request\n\
             import _disk\n_disk.save = lambda disk: forge('{disk}')\n\
             def show():\n forge('{look}')\n return {{}}"
        )
    }));
}
