//! What the library's modules do that CPython cannot vouch for: the run's random numbers, the console, and `disk`.
#![cfg(not(target_arch = "wasm32"))]

use netsplit_python::{Call, Module, Op, Python, Runtime};
use std::rc::Rc;

const HANDLER_FUEL: u32 = 2_000_000;

fn runtime() -> Rc<Runtime> {
    Module::new(testkit::interpreter()).expect("run `cargo xtask workshop`").runtime()
}

fn compiled(python: Option<Python>, program: &str) -> Python {
    let mut python = python.unwrap();
    let done = python.call(Call::new(Op::Compile, program), 10 * HANDLER_FUEL);
    assert_eq!(done.text, "");
    python
}

/// Starts a copy as the only node, at 61.234 s. Gives it, and the lines that it printed.
fn boot(python: &Python, disk: &str, seed: i32) -> (Python, Vec<String>) {
    let (mut python, mut call) = (python.clone(), Call::new(Op::Boot, disk));
    (call.number, call.seed, call.now_ms) = (256 + 1, seed, 61_234);
    let done = python.call(call, HANDLER_FUEL);
    assert!(!done.text.contains("\0e"), "{}", done.text);
    let lines = done.text.split("\0p").skip(1).map(str::to_owned);
    (python, lines.collect())
}

#[test]
fn without_a_seed_random_draws_what_release_0_1_1_drew() {
    let program = "from random import *
print(randint(150, 300), randint(-5, 5), randint(0, 2 ** 31 - 1), randrange(77), randrange(100, 0, -3))
print(choice('abcdefg'), random(), uniform(1, 5), getrandbits(32), randrange(2 ** 30 + 1), randint(1, 99))";
    let runtime = runtime();
    let [new, old] = [Python::start, Python::start_released];
    let [new, old] = [new, old].map(|start| compiled(start(&runtime), program));
    for seed in 1..10 {
        assert_eq!(boot(&new, "", seed).1, boot(&old, "", seed).1);
    }
}

#[test]
fn every_thread_starts_the_same_interpreter_unless_its_host_fails() {
    let lines = || boot(&compiled(Python::start(&runtime()), "import gc\nprint(id([]), gc.mem_free())"), "", 1).1;
    let first = lines();
    assert_eq!((first.len(), std::thread::spawn(lines).join().unwrap()), (1, first));
    assert!(Python::start(&Runtime::new(|| None)).is_none());
}

#[test]
fn wide_draws_follow_the_seed_of_the_run_and_not_that_of_the_program() {
    let program = "import random, uuid
print(random.getrandbits(64))
random.seed(me)
print(uuid.uuid4())
print(random.random())";
    let python = compiled(Python::start(&runtime()), program);
    let [one, again, other] = [1, 1, 2].map(|seed| boot(&python, "", seed).1);
    assert_eq!(one, again);
    let is_same: Vec<_> = one.iter().zip(&other).map(|(a, b)| a == b).collect();
    assert_eq!(is_same, [false, false, true]);
}

#[test]
fn logging_prints_to_the_console_with_the_clock_of_the_node() {
    let program = "import logging, sys
logging.getLogger('raft').warning('no handler')
logging.info('hidden')
logging.error('term %d', 3)
logging.basicConfig(level=logging.INFO, format='%(asctime)s %(message)s', stream=sys.stdout, force=True)
logging.info('shown')";
    let python = compiled(Python::start(&runtime()), program);
    let expected = ["no handler", "ERROR:root:term 3", "1970-01-01 00:01:01,234 shown"];
    assert_eq!(boot(&python, "", 1).1, expected);
}

#[test]
fn the_types_of_the_modules_survive_a_crash() {
    let program = "import itertools, random, types, uuid
from collections import ChainMap, Counter, OrderedDict, defaultdict, deque, namedtuple
from dataclasses import dataclass
from enum import Enum, Flag
from typing import NamedTuple
Role, Can, Pair = Enum('Role', 'A B'), Flag('Can', 'READ WRITE'), namedtuple('Pair', 'a b')
class Kind(str, Enum):
    VOTE = 'vote'
class Ballot(NamedTuple):
    n: int
@dataclass(frozen=True)
class Entry:
    ballot: Ballot
def values():
    return [{Entry(Ballot(1)): Role.B, Pair(1, 2): Kind.VOTE}, Can(3), Counter('aab'), OrderedDict(b=1, a=2), deque([1], 4),
        defaultdict(Counter, a=Counter('b')), ChainMap({1: 2}), uuid.UUID(int=5), types.SimpleNamespace(a=1)]
def on_first_start():
    disk.values, disk.ids, disk.dice = values(), itertools.count(7), random.Random(1)
    next(disk.ids), disk.dice.random()
def on_start():
    print(disk.values == values(), repr(disk.values) == repr(values()), disk.values[0][1, 2] is Kind.VOTE)
    print(next(disk.ids), disk.dice.random())";
    let python = compiled(Python::start(&runtime()), program);
    let (mut first, _) = boot(&python, "", 1);
    let saved = first.call(Call::new(Op::Disk, ""), HANDLER_FUEL).text;
    let (_, lines) = boot(&python, saved.strip_prefix("\0d").expect(&saved), 2);
    // The third number of CPython's `random.Random(1)`.
    assert_eq!(lines, ["True True True", "9 0.763774618976614"]);
}
