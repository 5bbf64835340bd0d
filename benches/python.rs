//! How many runs of a Raft in Python one core makes, and whether memory stays bounded:
//! `cargo bench --bench python --features wasmtime`.
//!
//! The promise is at least 15 runs a second. Without the feature it takes about ten times as long.

use python::{Module, Python};
use std::fs;
use std::path::Path;
use std::time::Instant;
use workshop::{Assignment, Checker, Program};

const RAFT: &str = include_str!("../crates/workshop/tests/solutions/raft/reference.py");
/// The numbers of runs after which it reports.
const MARKS: [u64; 2] = [1_000, 10_000];

/// The resident memory, where the system is Linux.
fn resident() -> Option<String> {
    let status = fs::read_to_string("/proc/self/status").ok()?;
    let size = status.lines().find_map(|it| it.strip_prefix("VmRSS:"))?;
    let kib: f64 = size.split_whitespace().next()?.parse().ok()?;
    Some(format!("{:.1} MiB", kib / 1024.0))
}

fn main() {
    let path = Path::new(env!("CARGO_MANIFEST_DIR")).join(Module::PATH);
    let bytes = fs::read(path).expect("`cargo xtask workshop` makes the interpreter");
    let from = Instant::now();
    let module = Module::new(&bytes).expect("`cargo xtask workshop` renews the interpreter");
    let python = Python::start(&module.runtime()).expect("it starts");
    let program = Program::new(&python, RAFT).expect("it is a program");
    let host = if Module::IS_COMPILED {
        "Wasmtime"
    } else {
        "wasmi"
    };
    println!("{host} is ready in {} ms", from.elapsed().as_millis());
    let raft = Assignment::named("raft").expect("it is an assignment");
    let checker = Checker::new(raft, program);
    let (from, mut done) = (Instant::now(), 0);
    for mark in MARKS {
        for seed in done..mark {
            assert_eq!(checker.fails(seed), Ok(false), "seed {seed}");
        }
        done = mark;
        let rate = done as f64 / from.elapsed().as_secs_f64();
        let memory = resident().unwrap_or_else(|| "unknown".to_owned());
        println!("after {done} runs: {rate:.1} runs a second, resident memory {memory}");
    }
}
