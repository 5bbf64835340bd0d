//! How many unsafe mutants of correct programs the default check finds. docs/benchmarks.md has the result.

use crate::common::*;
use crate::mutants::{Mutant, mutants};
use netsplit_workshop::{RUNS_DEFAULT, check};
use std::hash::{BuildHasher, BuildHasherDefault, DefaultHasher};
use std::sync::Mutex;

const SAFETY: [&str; 5] = ["agreement", "proposed", "one-leader", "one-request", "linearizable"];
const FOUND_PERCENT_MIN: usize = 95;

fn programs(id: &str) -> [String; 2] {
    let reference = solution(id, "reference.py");
    match id {
        "paxos" => [reference, case_source("paxos--told-decision.py")],
        _ => [reference.replace("at + 8", "at + 2"), case_source("raft--read-index.py")],
    }
}

/// The first seed that shows a mutant to be unsafe. One that the default check first refuses for another reason, such as
/// an exception, has none.
fn unsafe_at(id: &str, mutant: &Mutant, runs: u64) -> Option<u64> {
    let checker = checker(id, &mutant.source);
    let mut violations = (0..runs).filter_map(|seed| Some((seed, SAFETY.contains(&checker.violated(seed).unwrap()?))));
    let (seed, is_unsafe) = violations.find(|(seed, is_unsafe)| *is_unsafe || *seed < RUNS_DEFAULT)?;
    is_unsafe.then_some(seed)
}

/// Outside the sweep, only the mutants that forget their log or their accepted value are tried.
fn the_default_check_finds_nearly_all(id: &str, long_runs: u64) {
    let mut all = Vec::from_iter(programs(id).iter().flat_map(|it| mutants(it)));
    all.retain(|it| is_sweep() || ["forgets disk.log", "forgets disk.accepted"].contains(&&*it.name));
    // A sweep takes hours. In this order, one that is stopped early has tried a fair sample.
    all.sort_by_key(|it| BuildHasherDefault::<DefaultHasher>::default().hash_one(&it.source));
    println!("{id}: {} mutants", all.len());
    let (queue, seeds) = (Mutex::new(all.iter()), Mutex::new(Vec::new()));
    let work = || {
        for mutant in std::iter::from_fn(|| queue.lock().unwrap().next()) {
            let seed = unsafe_at(id, mutant, long_runs);
            let verdict = seed.map_or("not shown unsafe".into(), |seed| format!("seed {seed}"));
            println!("{id}, {verdict}: {}", mutant.name);
            seeds.lock().unwrap().extend(seed);
        }
    };
    let cores = std::thread::available_parallelism().map_or(1, usize::from);
    std::thread::scope(|scope| (0..cores).for_each(|_| _ = scope.spawn(work)));
    let seeds = seeds.into_inner().unwrap();
    let found = seeds.iter().filter(|seed| **seed < RUNS_DEFAULT).count();
    println!("{id}: {} unsafe, {found} found", seeds.len());
    assert!(found > 0 && found * 100 >= seeds.len() * FOUND_PERCENT_MIN);
}

#[test]
fn the_default_check_finds_nearly_all_unsafe_mutants_of_paxos() {
    the_default_check_finds_nearly_all("paxos", 4_000);
}

#[test]
fn the_default_check_finds_nearly_all_unsafe_mutants_of_raft() {
    the_default_check_finds_nearly_all("raft", 2_000);
}

#[test]
fn a_late_promise_and_a_late_acknowledgement_are_found_and_replay() {
    for (id, guard, unguarded, seed, words) in [
        ("paxos", " and node.offer is None", "", 33, "was chosen"),
        ("raft", "heard >= asked", "True", 21, "would have fitted"),
    ] {
        let [_, right] = programs(id);
        assert!(!checker(id, &right).fails(seed).unwrap(), "{id}");
        let wrong = right.replace(guard, unguarded);
        let report = check(&checker(id, &wrong), seed..seed + 1, &mut |_| ());
        let failure = report.unwrap().failure.expect(id);
        assert!(failure.why.en.contains(words), "{}", failure.why.en);
        let run = failure.scenario.play(assignment(id), &program(&wrong));
        assert_eq!(violation(&run).map(|it| it.1), Some(failure.why));
    }
}
