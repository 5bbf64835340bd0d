//! The protocol's behaviour in scripted runs, the known answers, and the numbers of the experiments.

use super::RedundancyLesson as This;
use super::experiments::{
    COMMON_1_OF_2, COMMON_1_OF_3, COMMON_2_OF_3, EXPERIMENTS, MEASURED, N_CREWS, ONE_CREW, ONE_OF_N, ONE_OF_TWO,
    THREE_OF_FIVE, TWO_OF_N, TWO_OF_THREE, WITH_DRILLS, WITHOUT_DRILLS, available, with_common,
};
use super::parts::{M1, M2};
use super::tasks::tasks;
use super::trials;
use crate::protocol::{Ask, Cause, HOLLOW, Note, OFF, STUCK};
use engine::checks::Verdict;
use engine::explore::drive;
use engine::sim::{Input, Micros, NodeFault, NodeId, World};
use kit::entry::Opening;
use kit::session::words::{NamesOf, parse, play};
use kit::session::{Claims, Lesson, Params, Session};
use kit::{Setting, given, notes};
use testkit::mistakes_differ;
use testkit::{played, requests_read_back, watched};

const STANDBY: &[Setting] = given!["mode" = "standby"];
const DRILLED: &[Setting] = given![STANDBY; "drill_s" = 10];
const M3: NodeId = NodeId(2);

/// The notes of a run with faults at whole seconds. No property may break.
fn run(settings: &[Setting], faults: &[(u64, NodeId, NodeFault)], until_s: u64) -> Vec<(NodeId, Note)> {
    let params = Params::defaults(This::PARAMS).with_each(This::PARAMS, settings).unwrap();
    let mut world = World::new(This::protocol(&params), This::config(&params, 1));
    let acts: Vec<_> = faults.iter().map(|&(at, id, fault)| (Micros::from_s(at), Input::node(id, fault))).collect();
    let (mut watches, mut trace) = (This::properties(&params), Vec::new());
    assert_eq!(drive(&mut world, &mut watches, &acts, Micros::from_s(until_s), &mut trace), None);
    notes(&trace).map(|(id, note)| (id, *note)).collect()
}

fn nodes_noting(notes: &[(NodeId, Note)], wanted: Note) -> Vec<NodeId> {
    notes.iter().filter(|(_, note)| *note == wanted).map(|(id, _)| *id).collect()
}

#[test]
fn drills_rotate_through_sound_spares_without_losing_a_request() {
    for settings in [DRILLED, given![DRILLED; "start" = "warm"]] {
        let notes = run(settings, &[], 39);
        assert_eq!(nodes_noting(&notes, Note::TookOver), [M2, M3, M1]);
        assert_eq!(nodes_noting(&notes, Note::Failed), []);
    }
}

#[test]
fn only_a_switch_drill_finds_a_disabled_takeover() {
    let found =
        |settings| nodes_noting(&run(settings, &[(1, M2, NodeFault::Lie(OFF))], 19), Note::Halted(Cause::Broken));
    assert_eq!(found(DRILLED), [M2]);
    assert_eq!(found(given![DRILLED; "drill" = "side"]), []);
}

/// Whether a request is served after the first ten seconds.
fn is_served_later(settings: &[Setting], script: &str) -> bool {
    let run = played::<This>(settings, 1, script);
    let later = run.records.partition_point(|record| record.at < Micros::from_s(10));
    notes(&run.records[later..]).any(|(_, note)| matches!(note, Note::Served(_)))
}

#[test]
fn no_spare_replaces_an_active_module_that_is_cut_off_from_the_front_end() {
    assert!(!is_served_later(STANDBY, "1s cut F>M1; 130s end"));
    assert!(!is_served_later(STANDBY, "1s cut M2>F; 2s crash M1; 130s end"));
    // Here F's order to stop arrives.
    assert!(is_served_later(STANDBY, "1s cut M1>F; 20s end"));
}

#[test]
fn a_spare_replaces_an_active_module_that_is_late_with_every_result() {
    for script in ["1s slow M1 600ms; 20s end", "1s latency F>M1 fixed 1200ms; 20s end"] {
        assert!(!is_served_later(given![STANDBY; "edition" = 1], script), "{script}");
        assert!(is_served_later(STANDBY, script), "{script}");
        let resending = played::<This>(given![STANDBY; "resend" = "on"], 1, script);
        assert!(notes(&resending.records).any(|(id, note)| (id, *note) == (M2, Note::TookOver)), "{script}");
    }
}

#[test]
fn a_drill_of_a_dead_spare_does_not_delay_a_real_takeover() {
    let notes = run(DRILLED, &[(1, M2, NodeFault::Crash), (11, M1, NodeFault::Crash)], 15);
    assert_eq!(nodes_noting(&notes, Note::TookOver), [M3]);
}

#[test]
fn a_returning_module_takes_over_only_with_preemption() {
    let faults = [(1, M1, NodeFault::Crash), (6, M1, NodeFault::Restart)];
    let takeovers = |settings| nodes_noting(&run(settings, &faults, 12), Note::TookOver);
    assert_eq!(takeovers(STANDBY), [M2]);
    assert_eq!(takeovers(given![STANDBY; "preempt" = "on"]), [M2, M1]);
}

#[test]
fn a_failed_start_passes_the_turn_and_survives_a_reboot() {
    let faults = [(1, M1, NodeFault::Crash), (6, M2, NodeFault::Crash), (7, M2, NodeFault::Restart)];
    let notes = run(given![STANDBY; "start_ok_pct" = 0], &faults, 8);
    assert_eq!(nodes_noting(&notes, Note::Halted(Cause::Broken)), [M2, M3, M2]);
}

#[test]
fn the_self_test_finds_a_hung_worker_before_the_front_end_does() {
    let takeovers =
        |settings, until_s| nodes_noting(&run(settings, &[(1, M1, NodeFault::Lie(STUCK))], until_s), Note::TookOver);
    assert_eq!(takeovers(STANDBY, 3), [M2]);
    assert_eq!(takeovers(given![STANDBY; "self_test" = "off"], 3), []);
    assert_eq!(takeovers(given![STANDBY; "self_test" = "off"], 5), [M2]);
}

#[test]
fn faults_elsewhere_do_not_excuse_a_missing_takeover() {
    let settings = given![STANDBY; "variant" = "never-promotes"];
    let params = Params::defaults(This::PARAMS).with_each(This::PARAMS, settings).unwrap();
    let plant = This::protocol(&params);
    let client = plant.clients()[0];
    let acts = [
        (500, Input::node(M1, NodeFault::Crash)),
        (2_500, Input::node(client, NodeFault::Crash)),
        (4_500, Input::node(M3, NodeFault::Crash)),
    ];
    let watches = watched(plant, This::config(&params, 1), This::properties(&params), &acts, 6);
    let promoted = watches.iter().find(|it| it.id == "promoted").unwrap();
    assert!(matches!(promoted.verdict, Verdict::Violated(..)));
}

#[test]
fn each_failed_attempt_extends_the_time_for_a_takeover() {
    let hollow = [M1, M2].map(|id| (1, id, NodeFault::Lie(HOLLOW)));
    let notes = run(given![STANDBY; "rate" = 1], &hollow, 12);
    assert_eq!(nodes_noting(&notes, Note::TookOver), [M2, M3]);
    // M1 displaces M2 late in its start, and crashes late in its own. The outage lasts for almost three starts.
    let faults = [(1, M1, NodeFault::Crash), (28, M1, NodeFault::Restart), (60, M1, NodeFault::Crash)];
    let cold = given![STANDBY; "preempt" = "on", "start" = "cold", "drill" = "off"];
    assert_eq!(nodes_noting(&run(cold, &faults, 90), Note::TookOver), []);
    assert_eq!(nodes_noting(&run(cold, &faults, 95), Note::TookOver), [M2]);
}

/// The ids of the properties whose assumptions a script breaks, and of those that it violates.
fn unclaimed_and_violated(settings: &[Setting], script: &str) -> [Vec<&'static str>; 2] {
    let params = Params::defaults(This::PARAMS).with_each(This::PARAMS, settings);
    let mut run = Session::new::<This>(params.unwrap(), 1).unwrap().started();
    run.set_questions(false);
    run.set_violation_stops(false);
    let script = parse(&script.replace("; ", "\n"), &NamesOf(&run)).unwrap();
    play(&mut run, &script).unwrap();
    let (mut unclaimed, mut violated) = (Vec::new(), Vec::new());
    for view in run.properties() {
        match view.verdict {
            Verdict::Unclaimed(..) => unclaimed.push(view.id),
            Verdict::Violated(..) => violated.push(view.id),
            _ => {}
        }
    }
    [unclaimed, violated]
}

#[test]
fn a_time_bound_is_not_claimed_once_its_premise_is_broken() {
    const ALL: &[&str] = &["promoted", "one-active", "carries"];
    for (acts, unclaimed) in [
        ("1s crash M1; 2s pause F; 3s crash C1; 4s heal all", &[][..]),
        ("1s drift M2 -50%", ALL),
        ("1s slow M2 1s", ALL),
        ("1s loss all 10%", ALL),
        ("1s fire M2 takeover timer", ALL),
        ("1ms drop 0", ALL),
        ("1s cut M1-M2", &["promoted"]),
        ("1s crash C1; 2s lie M1 hollow", &["promoted"]),
        ("1s pause M1", &["carries"]),
    ] {
        let found = unclaimed_and_violated(STANDBY, &format!("{acts}; 9s end"));
        assert_eq!(found, [unclaimed, &[]], "{acts}");
    }
}

#[test]
fn the_job_of_a_side_drill_counts_as_load() {
    const FULL: &[Setting] = given![STANDBY; "nodes" = 2, "rate" = 5, "capacity" = 5];
    let settings = given![FULL; "drill" = "side", "drill_s" = 20, "start" = "warm", "preempt" = "on"];
    let found = unclaimed_and_violated(settings, "500ms crash M1; 14050ms restart M1; 25200ms end");
    assert!(found.iter().all(Vec::is_empty), "{found:?}");
}

#[test]
fn cures_without_a_fault_do_not_excuse_a_missing_takeover() {
    let settings = given![STANDBY; "variant" = "never-promotes"];
    let found = unclaimed_and_violated(settings, "1s crash M1; 3s heal all; 5s heal all; 7s end");
    assert_eq!(found, [&[][..], &["promoted"]]);
}

#[test]
fn random_plans_have_every_bug_and_every_power_cut() {
    let params = Params::defaults(This::PARAMS);
    let plant = This::protocol(&params);
    let inputs = testkit::usual_faults::<This>(&[], &[]);
    for other in [1, 2] {
        assert!(inputs.contains(&kit::ask(plant.clients()[0], &Ask::Poison(other))));
        assert!(inputs.contains(&kit::ask(plant.front(), &Ask::Trip(other))));
    }
}

#[test]
fn requests_are_read_as_they_are_written() {
    requests_read_back::<This>(&["work", "poison C", "trip 1", "restore 3", "retire"], &["poison D", "trip 0"]);
}

#[track_caller]
fn assert_near(found: f64, expected: f64, tolerance: f64) {
    assert!((found - expected).abs() <= tolerance * expected, "{found}, not {expected}");
}

#[test]
fn known_answers() {
    let plant = This::protocol(&Params::defaults(This::PARAMS));
    assert_eq!([M1, M2].map(|id| plant.skew(id).0), [218_750, 414_062]);
    assert_eq!([M1, M2].map(|id| plant.master_down(id).0), [3_218_750, 3_414_062]);
    for (size, expected) in [((1, 2), 0.99), ((2, 3), 0.972), ((3, 5), 0.99144), ((1, 3), 0.999), ((2, 2), 0.81)] {
        assert_near(available(size, 0.9), expected, 1e-9);
    }
    assert_near((1.0 - available((1, 3), 0.9)) * 365.0 * 24.0 * 60.0, 526.0, 0.001);
    for (size, expected) in [
        ((1, 2), [1e-4, 1.98e-4, 1.08e-3]),
        ((1, 3), [1e-6, 1.01e-4, 1.0007e-3]),
        ((2, 3), [2.98e-4, 3.92e-4, 1.24e-3]),
    ] {
        for (beta, expected) in [0.0, 0.01, 0.1].into_iter().zip(expected) {
            assert_near(with_common(size, 0.01, beta), expected, 0.003);
        }
    }
    for (size, expected) in [((1, 2), 6.5), ((2, 3), 2.5)] {
        let total: f64 = (0..1_000).map(|seed| trials::lifetime(size, 1, 0.1, seed)).sum();
        assert_near(total / 1e3, expected, 0.08);
    }
}

/// Checks that a series' formula and its trials give the `known` points (x, y), within a relative tolerance.
fn check(id: &str, settings: &[Setting], series: usize, tolerance: f64, known: &[(f64, f64)]) {
    let experiment = EXPERIMENTS.iter().find(|it| it.id == id).unwrap();
    let known: Vec<_> = known.iter().map(|&(x, y)| (x, y, tolerance * y)).collect();
    testkit::gives(experiment, settings, (series, experiment.trials), &known);
}

#[test]
fn copies_follow_the_binomial_sum_and_not_the_harmonic_formulas() {
    check("red-k-of-n", &[], ONE_OF_TWO, 0.02, &[(0.5, 0.75), (0.6, 0.84), (0.8, 0.96), (0.9, 0.99), (0.99, 0.9999)]);
    check(
        "red-k-of-n",
        &[],
        TWO_OF_THREE,
        0.02,
        &[(0.5, 0.5), (0.6, 0.648), (0.8, 0.896), (0.9, 0.972), (0.99, 0.9997)],
    );
    check(
        "red-k-of-n",
        &[],
        THREE_OF_FIVE,
        0.02,
        &[(0.5, 0.5), (0.6, 0.683), (0.8, 0.942), (0.9, 0.9914), (0.99, 0.99999)],
    );
    check("red-lifetime", &[], ONE_OF_N, 0.06, &[(2.0, 1.5)]);
    check("red-lifetime", &[], TWO_OF_N, 0.08, &[(2.0, 0.5), (3.0, 0.8333)]);
    for (experiment, x, claimed) in [(&EXPERIMENTS[0], 0.9, 0.45), (&EXPERIMENTS[1], 2.0, 0.5)] {
        let harmonic = experiment.theory.last().unwrap();
        assert_eq!((harmonic.value)(&Params::defaults(experiment.params), x), Some(claimed));
    }
    mistakes_differ(&EXPERIMENTS);
}

#[test]
fn a_shared_crew_multiplies_the_downtime() {
    for (k, n, ratio, one, each) in [
        (1, 2, 0.1, 0.01639, 0.00826),
        (2, 3, 0.1, 0.0483, 0.0233),
        (3, 5, 0.1, 0.0413, 0.00653),
        (1, 3, 0.1, 0.0044, 0.00075),
        (1, 2, 0.01, 1.96e-4, 9.8e-5),
        (2, 3, 0.01, 5.9e-4, 2.9e-4),
    ] {
        check("red-repair", &[("needed", k), ("nodes", n)], ONE_CREW, 0.2, &[(ratio, one)]);
        check("red-repair", &[("needed", k), ("nodes", n)], N_CREWS, 0.2, &[(ratio, each)]);
    }
}

/// Measuring from time zero, when all modules work, would give 0.66 instead of 0.688.
#[test]
fn slow_repairs_of_five_modules_are_measured_without_bias() {
    let settings = [("fine", 1), ("nodes", 5), ("needed", 3)];
    let known = [(0.5, 0.688, 0.008), (0.3, 0.401, 0.008)];
    testkit::gives(&EXPERIMENTS[2], &settings, (ONE_CREW, 2_000), &known);
}

#[test]
fn outages_that_are_too_rare_to_count_get_no_point() {
    assert_eq!(trials::downtime((1, 7), 1, 0.01, 1), None);
    assert!(trials::downtime((1, 2), 7, 0.01, 1).is_some());
}

#[test]
fn common_causes_and_takeovers_set_a_floor() {
    check("red-common", &[], COMMON_1_OF_3, 0.03, &[(0.0, 0.001), (0.01, 0.00197), (0.1, 0.0107)]);
    let rare = &[("down_pct", 1)];
    check("red-common", rare, COMMON_1_OF_3, 0.03, &[(0.0, 1e-6), (0.01, 1.01e-4), (0.1, 1.0007e-3)]);
    check("red-common", rare, COMMON_1_OF_2, 0.03, &[(0.0, 1e-4), (0.01, 1.98e-4), (0.1, 1.08e-3)]);
    check("red-common", rare, COMMON_2_OF_3, 0.03, &[(0.0, 2.98e-4), (0.01, 3.92e-4), (0.1, 1.24e-3)]);
    check("red-switch", &[], MEASURED, 0.03, &[(0.1, 0.29), (1.0, 2.91), (3.0, 8.74)]);
    check(
        "red-takeover",
        &[],
        MEASURED,
        0.08,
        &[(0.0, 0.00227), (1.0, 0.0039), (2.7, 0.0068), (5.0, 0.0105), (10.0, 0.0187), (30.0, 0.05)],
    );
}

#[test]
fn an_untested_spare_decays() {
    for (series, x, y) in [
        (WITH_DRILLS, 0.1, 0.952),
        (WITH_DRILLS, 0.5, 0.787),
        (WITH_DRILLS, 1.0, 0.632),
        (WITH_DRILLS, 2.0, 0.432),
        (WITH_DRILLS, 5.0, 0.199),
        (WITHOUT_DRILLS, 1.0, 0.368),
    ] {
        check("red-drill", &[], series, 0.02 / y, &[(x, y)]);
    }
}

#[test]
#[rustfmt::skip]
fn failed_starts_limit_the_lifetime() {
    check("red-coverage", &[], MEASURED, 0.08, &[(0.5, 1.79), (0.9, 4.3), (0.99, 6.19), (1.0, 6.5)]);
    check("red-coverage", &[("repair", 0)], MEASURED, 0.08, &[(0.5, 1.25)]);
    check("red-coverage", &[("repair", 100)], MEASURED, 0.08, &[(0.9, 8.6), (1.0, 51.5)]);
}

/// Whether a script solves a task. The task's own settings override the others.
fn solves(id: &str, settings: &[Setting], script: &str) -> bool {
    let task = tasks().into_iter().find(|task| task.id == id).unwrap();
    let params = Params::defaults(This::PARAMS).with_each(This::PARAMS, settings).unwrap();
    let params = params.with_each(This::PARAMS, task.params).unwrap();
    let mut session = (Opening::of::<This>().open)(params, 1).unwrap();
    session.set_questions(false);
    let script = parse(&script.replace("; ", "\n"), &NamesOf(&session)).unwrap();
    play(&mut session, &script).unwrap();
    session.tasks().iter().any(|task| task.id == id && task.solved.is_some())
}

#[test]
fn shortcuts_solve_no_task() {
    let mut shortcuts: Vec<(&str, &[Setting], &str)> = vec![
        ("quick", &[], "500ms crash M1; 600ms fire M2 takeover timer; 2s end"),
        ("quick", &[], "900ms drift M2 +900%; 1100ms crash M1; 2s end"),
        ("silent", &[], "15s crash C1; 15s crash C2; 16s crash M2; 40s end"),
        ("silent", &[], "16s crash M2; 17s pause M1; 40s end"),
        ("silent", &[], "16s crash M2; 17s cut F-M1; 40s end"),
        ("blind-spot", &[], "21s lie M2 off; 22s crash M1; 27s end"),
        ("break-version", given!["rooms" = 1], "1s request F trip 1; 2s end"),
        ("break-version", given!["needed" = 3], "1s request F trip 1; 2s end"),
        ("break-room", given!["versions" = 1], "1s request C1 poison A; 2s end"),
    ];
    shortcuts.retain(|(id, settings, script)| solves(id, settings, script));
    assert!(shortcuts.is_empty(), "{shortcuts:?}");
}

#[test]
fn any_hidden_defect_will_do() {
    for defect in ["hollow", "stuck", "off"] {
        assert!(solves("break-ping", &[], &format!("1s lie M2 {defect}; 11s end")), "{defect}");
        assert!(solves("silent", &[], &format!("15s lie M1 {defect}; 16s crash M2; 37s end")), "{defect}");
    }
}
