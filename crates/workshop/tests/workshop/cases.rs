//! Programs as students write them, in `tests/cases/`. `expected.tsv` has the exit status that `check` must give each.

use crate::common::*;
use netsplit_workshop::{Checker, RUNS_DEFAULT, check};
use std::fs;

const TABLE: &str = "tests/cases/expected.tsv";
/// In Paxos and Raft, the seed of a run with messages that return in a later ballot or term.
const AIMED_SEED: u64 = 22;

struct Case {
    file: String,
    assignment: String,
    passes: bool,
    /// None if it passes, or fails without any fault.
    seed: Option<u64>,
}

impl Case {
    fn all() -> Vec<Self> {
        let table = fs::read_to_string(path(TABLE)).unwrap();
        let case = |row: &str| {
            let cells = Vec::from_iter(row.split('\t'));
            Self {
                file: cells[0].to_owned(),
                assignment: cells[1].to_owned(),
                passes: cells[2] == "0",
                seed: cells[3].parse().ok(),
            }
        };
        table.lines().skip(1).map(case).collect()
    }

    fn checker(&self) -> Checker {
        checker(&self.assignment, &case_source(&self.file))
    }

    fn record(&mut self) {
        let checker = self.checker();
        let first = || (0..RUNS_DEFAULT).find(|seed| checker.fails(*seed).unwrap());
        let needs_faults = checker.calm().unwrap().failure.is_none();
        let seed = needs_faults.then(|| first().expect(&self.file));
        let row = |seed: Option<u64>| {
            let seed = seed.map_or("-".to_owned(), |seed| seed.to_string());
            format!("{}\t{}\t1\t{seed}\n", self.file, self.assignment)
        };
        let table = fs::read_to_string(path(TABLE)).unwrap();
        fs::write(path(TABLE), table.replace(&row(self.seed), &row(seed))).unwrap();
        self.seed = seed;
    }
}

#[test]
fn every_program_has_a_row() {
    assert_eq!(case_sources().len(), Case::all().len());
}

#[test]
#[should_panic(expected = "`y` occurs 0 times")]
fn an_edit_that_matches_nothing_is_refused() {
    apply_edits("x = x + 1", "## renamed\n-y\n+z\n");
}

#[test]
#[should_panic(expected = "`x` occurs 2 times")]
fn an_edit_that_matches_twice_is_refused() {
    apply_edits("x = x + 1", "## renamed\n-x\n+z\n");
}

#[test]
fn right_programs_pass() {
    for case in Case::all().iter().filter(|it| it.passes) {
        let seeds = match is_sweep() {
            true => 0..RUNS_DEFAULT,
            false => AIMED_SEED..AIMED_SEED + 1,
        };
        let report = check(&case.checker(), seeds, &mut |_| ()).unwrap();
        assert_eq!(report.failure, None, "{}", case.file);
    }
}

/// With `NETSPLIT_WRITE=1`, the table gets the first seed that fails.
#[test]
fn wrong_programs_fail() {
    for mut case in Case::all().into_iter().filter(|it| !it.passes) {
        if is_set("NETSPLIT_WRITE") {
            case.record();
        }
        let (checker, file) = (case.checker(), &case.file);
        let fails = match case.seed {
            Some(seed) => seed < RUNS_DEFAULT && checker.fails(seed).unwrap(),
            None => checker.calm().unwrap().failure.is_some(),
        };
        assert!(fails, "{file}: NETSPLIT_WRITE=1 looks for another seed");
        if is_sweep() && case.seed.is_some() {
            let is_caught = |range: &u64| (0..RUNS_DEFAULT).any(|it| checker.fails(range * RUNS_DEFAULT + it).unwrap());
            assert!((0..10).filter(is_caught).count() >= 9, "{file}");
            let report = check(&checker, 0..RUNS_DEFAULT, &mut |_| ()).unwrap();
            let why = report.failure.expect(file).why.en;
            assert!(!why.contains("too much work"), "{file}");
        }
    }
}
