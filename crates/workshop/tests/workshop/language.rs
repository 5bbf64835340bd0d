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
    assert_eq!(violation(&run), None, "{source}");
    printed(&run)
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
    let source = "import netsplit\nprint(*[name for name in sorted(dir(netsplit)) if name[0] != '_'])";
    assert_eq!(output(source, &[]), [names.join(" ")]);
    for name in names.iter().filter(|name| name.starts_with(char::is_lowercase)) {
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
    let faults = [NodeFault::Crash, NodeFault::Restart, NodeFault::Crash, NodeFault::RestartWiped];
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
    let acts = [at_server(5, NodeFault::Disk(DiskFault::Tears)), at_server(40, NodeFault::Restart)];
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
fn an_effect_whose_error_is_caught_is_not_sent() {
    let source = "try: send(me, 'a', x=[1, {2}])\nexcept TypeError: send(me, 'b')\n\
        def on_message(src, msg): print(msg)";
    assert_eq!(output(source, &[]), ["{'type': 'b'}"]);
}

#[test]
fn filling_and_emptying_a_large_dict_is_within_a_handlers_work() {
    let source = "d = {}\nfor k in range(8000): d[k] = k\nfor k in range(7999): del d[k]\nprint(d)";
    assert_eq!(output(source, &[]), ["{7999: 7999}"]);
}

#[test]
fn objects_of_the_library_and_of_the_program_survive_a_crash() {
    let source = r#"
from collections import Counter, OrderedDict, defaultdict, deque, namedtuple
from dataclasses import dataclass, field
from enum import Enum, IntEnum
from typing import NamedTuple
import uuid
class Role(Enum):
    LEADER = 1
class Level(IntEnum):
    LOW = 1
class Ballot(NamedTuple):
    round: int
    by: int = 0
Pair = namedtuple("Pair", "a b")
@dataclass(frozen=True)
class Entry:
    ballot: Ballot
    role: Role
    seen: list = field(default_factory=list)
class Log(list):
    def __init__(self, name): self.name = name
def on_first_start():
    disk.a = [Entry(Ballot(1), Role.LEADER, [Pair(1, Level.LOW)]), {Role.LEADER: "领导"}]
    disk.b = [Counter("aab"), deque([1], 2), OrderedDict(z=1, a=2), uuid.UUID(int=5), range(3)]
    disk.sets, disk.nested, disk.log = defaultdict(set), defaultdict(lambda: defaultdict(int)), Log("x")
def on_start():
    disk.sets[len(disk.log)].add(1)
    disk.nested[len(disk.log)]["n"] += 1
    disk.log.append(disk.log.name)
    print(disk.a, disk.b, disk.a[0].role is Role.LEADER)
    print(dict(disk.sets), [dict(it) for it in disk.nested.values()], disk.log)"#;
    let faults = [NodeFault::Crash, NodeFault::Restart].repeat(2);
    let acts: Vec<_> = (1..).zip(faults).map(|it| at_server(it.0, it.1)).collect();
    let said = output(source, &acts);
    assert!(said[0].ends_with("True") && said[0] == said[2] && said[0] == said[4], "{said:?}");
    assert_eq!(said[5], "{0: {1}, 1: {1}, 2: {1}} [{'n': 1}, {'n': 1}, {'n': 1}] ['x', 'x', 'x']");
}

#[test]
fn enums_and_named_tuples_serve_in_the_api() {
    let source = "from enum import Enum\nfrom collections import namedtuple\n\
        class Kind(str, Enum): ASK = 'ask'\n\
        send(me, Kind.ASK, pair=namedtuple('P', 'a b')(1, 2), by={Kind.ASK: Kind.ASK})\nset_timer(Kind.ASK, 50)\n\
        def on_message(src, msg): print(msg, msg['type'] == Kind.ASK)\ndef on_timer(name): print(name)";
    let message = "{'pair': [1, 2], 'by': {'ask': 'ask'}, 'type': 'ask'} True";
    assert_eq!(output(source, &[]), [message, "ask"]);
}
