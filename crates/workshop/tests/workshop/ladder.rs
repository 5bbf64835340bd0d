//! For each assignment, both solutions (`reference.py` and `second.py`) pass, while the starter and the mistakes in
//! `wrong.txt` fail. `Checker::calm` runs without faults, and a seed selects a run with faults.

use crate::common::*;
use netsplit_workshop::{ASSIGNMENTS, Checker, RUNS_DEFAULT, check};
use std::ops::Range;

/// In the sweep, a check must catch each mistake from each of these starting seeds.
const FIRST_SEEDS: [u64; 5] = [0, 1_000, 31_337, 1 << 32, u64::MAX - RUNS_DEFAULT];

/// The seeds on which a solution is tried: `brief` by default, `full` with `NETSPLIT_ALL`, and 2,000 in the sweep.
fn seeds_to_try(brief: Range<u64>, full: Range<u64>) -> Range<u64> {
    match (is_sweep(), is_set("NETSPLIT_ALL")) {
        (true, _) => 0..2_000,
        (false, true) => full,
        (false, false) => brief,
    }
}

fn assert_passes(id: &str, checker: &Checker, seeds: Range<u64>) {
    for seed in seeds {
        if checker.fails(seed).unwrap() {
            panic!("{id}, seed {seed}: {:?}", checker.failure(seed));
        }
    }
}

fn reference_passes_at_the_recorded_costs(id: &str, seeds: u64) {
    let checker = checker(id, &solution(id, "reference.py"));
    let calm = checker.calm().unwrap();
    let recorded: Vec<_> = assignment(id).costs.iter().map(|it| it.reference).collect();
    assert_eq!((calm.failure, calm.costs), (None, recorded), "{id}");
    assert_passes(id, &checker, seeds_to_try(0..2, 0..seeds));
}

fn second_passes(id: &str) {
    let checker = checker(id, &solution(id, "second.py"));
    if is_sweep() || is_set("NETSPLIT_ALL") {
        assert_eq!(checker.calm().unwrap().failure, None, "{id}");
    }
    assert_passes(id, &checker, seeds_to_try(2..4, 12..24));
}

/// With `NETSPLIT_WRITE=1`, `wrong.txt` gets the first seed that shows each mistake.
fn mistakes_are_caught(id: &str) {
    let all = wrong_ones(id);
    assert!(all.len() >= 3, "{id}");
    for wrong in all {
        let (name, property) = (&wrong.name, &*wrong.property);
        let checker = checker(id, &wrong.source);
        let Some(seed) = wrong.seed else {
            let failure = checker.calm().unwrap().failure;
            assert_eq!(failure.expect(name).property, property, "{id} {name}");
            continue;
        };
        let shows_it = |seed: &u64| checker.violated(*seed).unwrap() == Some(property);
        if is_set("NETSPLIT_WRITE") {
            let first = (0..RUNS_DEFAULT).find(shows_it).expect(name);
            let [old, new] = [seed, first].map(|seed| format!("## {name} {property} {seed}\n"));
            let text = solution(id, "wrong.txt").replace(&old, &new);
            std::fs::write(path(&format!("tests/solutions/{id}/wrong.txt")), text).unwrap();
        } else {
            assert!(shows_it(&seed), "{id} {name}: NETSPLIT_WRITE=1 looks for another seed");
        }
        if is_sweep() {
            let runs = FIRST_SEEDS.map(|first| {
                let place = (first..first + RUNS_DEFAULT).position(|it| checker.fails(it).unwrap());
                place.unwrap_or_else(|| panic!("{id} {name} passes from seed {first}")) + 1
            });
            let failure = checker.failure(seed).unwrap().unwrap();
            let run = (failure.scenario).play(assignment(id), &program(&wrong.source));
            assert_eq!(violation(&run), Some((property, failure.why)), "{id} {name}");
            let acts = failure.scenario.acts.len();
            println!("{id:16} {name:32} {property:14} {acts:2} acts, caught in runs {runs:3?}");
        }
    }
}

fn starter_runs_and_fails(id: &str) {
    let checker = checker(id, assignment(id).starter);
    let property = (0..6).find_map(|seed| checker.violated(seed).unwrap());
    assert!(property.is_some_and(|it| it != "runs"), "{id}: {property:?}");
    if is_sweep() {
        let report = check(&checker, 0..RUNS_DEFAULT, &mut |_| ()).unwrap();
        let failure = report.failure.expect(id);
        // A cost is that of the whole run without faults.
        let is_short = failure.property == "cost" || failure.scenario.acts.len() <= 8;
        assert!(is_short, "{id}: {failure:?}");
    }
}

/// A module of tests for each assignment, so that threads share them.
macro_rules! ladder {
    ($($module:ident $seeds:expr,)*) => {
        $(mod $module {
            fn id() -> String {
                stringify!($module).replace('_', "-")
            }
            #[test]
            fn reference_passes_at_the_recorded_costs() {
                super::reference_passes_at_the_recorded_costs(&id(), $seeds);
            }
            #[test]
            fn second_passes() {
                super::second_passes(&id());
            }
            #[test]
            fn mistakes_are_caught() {
                super::mistakes_are_caught(&id());
            }
            #[test]
            fn starter_runs_and_fails() {
                super::starter_runs_and_fails(&id());
            }
        })*
        const _: () = assert!([$(stringify!($module)),*].len() == ASSIGNMENTS.len());
    };
}

// How many of the students' seeds each reference solution meets in a full run: as many as wasmi runs in about 3
// seconds. `cargo xtask sweep` runs them all.
ladder! {
    exactly_once 100,
    unique_ids 100,
    broadcast 36,
    cheap_broadcast 24,
    counter 60,
    election 24,
    register 24,
    commit 40,
    paxos 54,
    raft 24,
}

#[test]
fn every_property_is_violated_by_a_mistake() {
    let all = ASSIGNMENTS.iter().flat_map(|it| wrong_ones(it.id));
    let violated: Vec<_> = all.map(|wrong| wrong.property).collect();
    for (id, ..) in ASSIGNMENTS.iter().flat_map(|it| it.properties()) {
        // The programs that violate `runs` are in errors.rs.
        assert!(id == "runs" || violated.iter().any(|it| it == id), "{id}");
    }
}

#[test]
fn doing_nothing_passes_no_assignment() {
    for assignment in &ASSIGNMENTS {
        let checker = checker(assignment.id, "def on_request(req): pass");
        let property = checker.violated(1).unwrap();
        assert!(
            matches!(property, Some("answers" | "answers-alone" | "leader-stays")),
            "{}: {property:?}",
            assignment.id
        );
    }
}

#[test]
fn a_constant_answer_passes_no_assignment() {
    for (id, answer, property) in [
        ("exactly-once", "0", "linearizable"),
        ("unique-ids", "me", "unique"),
        ("broadcast", "[]", "reaches-all"),
        ("broadcast", "list(range(99))", "not-invented"),
        ("cheap-broadcast", "None", "not-invented"),
        ("counter", "0", "converges"),
        ("register", "0", "linearizable"),
        ("commit", "True", "every-yes"),
        ("paxos", "1", "proposed"),
        ("raft", "0", "one-request"),
    ] {
        let checker = checker(id, &format!("def on_request(req): reply(req, {answer})"));
        let found = (0..3).find_map(|seed| checker.violated(seed).unwrap());
        assert_eq!(found, Some(property), "{id}: {answer}");
    }
}

#[test]
fn a_fixed_leader_is_no_election() {
    let source = "if me == 1:\n node.role = 'leader'\n announce('leader', term=1)";
    let checker = checker("election", source);
    let found = (0..60).find_map(|seed| checker.violated(seed).unwrap());
    assert_eq!(found, Some("leader-stays"));
}
