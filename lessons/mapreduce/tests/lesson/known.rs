//! Answers that are known from the literature, or from working the cases out by hand.

use kit::session::{Params, Teaching};
use kit::{Setting, given};
use lesson_mapreduce::MapReduceLesson as This;
use lesson_mapreduce::protocol::{COORDINATOR, Job, Note, STORE, Task};
use std::collections::BTreeSet;
use testkit::{Played, played};

fn started(settings: &[Setting], script: &str) -> Played<This> {
    played::<This>(settings, 1, &format!("0s latency all fixed 50ms; 0s request C start; {script}"))
}

fn job(run: &Played<This>) -> &Job {
    run.world.slots()[COORDINATOR.index()].disk.job.as_ref().unwrap()
}

/// Each word's number with its count.
fn file(run: &Played<This>, reduce: u8) -> Vec<(u8, u8)> {
    let files = run.world.slots()[STORE.index()].disk.finals.iter().filter(|it| it.reduce == reduce);
    files.flat_map(|it| &it.lines).map(|it| (it.word, it.count)).collect()
}

/// How many attempts there were at maps, and at reduces.
fn attempts(run: &Played<This>) -> (usize, usize) {
    let maps = job(run).started.iter().filter(|it| matches!(it, Task::Map(_))).count();
    (maps, job(run).started.len() - maps)
}

#[test]
fn the_input_has_eight_words_and_takes_six_fetches() {
    let run = started(&[], "3s end");
    assert_eq!((file(&run, 0), file(&run, 1)), (vec![(0, 3)], vec![(1, 2), (2, 3)]));
    assert_eq!((job(&run).words, attempts(&run)), (8, (3, 2)));
    assert_eq!(run.notes().filter(|(_, note)| matches!(note, Note::Fetched(_))).count(), 6);
}

#[test]
fn a_finished_map_is_repeated_and_a_finished_reduce_is_not() {
    let run = started(&[], "1120ms crash W1; 6s end");
    assert_eq!((job(&run).words, attempts(&run), run.failed()), (8, (4, 2), vec![]));
    // W3 is a straggler from its reduce on, so the job still runs when W2 has finished reduce 1 and crashes.
    let run = started(&[], "1100ms lie W3 straggles; 2500ms crash W2; 15s end");
    assert_eq!((job(&run).words, attempts(&run), run.failed()), (8, (4, 2), vec![]));
}

#[test]
fn only_a_backup_attempt_gets_round_a_worker_that_cannot_reach_the_store() {
    let has_ended = |settings| job(&started(settings, "0s cut W3>F; 30s end")).took.is_some();
    assert!(!has_ended(&[]));
    assert!(has_ended(given!["backups" = "on"]));
}

#[test]
fn an_attempt_that_stops_anywhere_leaves_two_lines_with_a_rename_and_up_to_four_without() {
    let lengths = |settings| {
        let lines = |ms| file(&started(settings, &format!("{ms}ms crash W3; 8s end")), 1).len();
        BTreeSet::from_iter((1_200..2_400).step_by(100).map(lines))
    };
    assert_eq!(lengths(&[]), [2].into());
    assert_eq!(lengths(given!["variant" = "direct-write"]), [2, 3, 4].into());
}

#[test]
fn backups_save_what_was_worked_out() {
    let experiment = &This::EXPERIMENTS[0];
    for (maps, settings, means) in [
        (100.0, [("slow_pct", 1), ("slowdown", 10)], [6.7057, 1.7136]),
        (10.0, [("slow_pct", 10), ("slowdown", 5)], [3.6053, 1.9382]),
    ] {
        let params = Params::defaults(experiment.params).with_each(experiment.params, &settings).unwrap();
        for (series, mean) in means.into_iter().enumerate() {
            assert!(((experiment.theory[series].value)(&params, maps).unwrap() - mean).abs() < 1e-4);
            let times: Vec<f64> =
                (0..200).map(|seed| (experiment.trial)(&params, series, maps, seed).unwrap()).collect();
            let measured = times.iter().sum::<f64>() / 200.0;
            let variance = times.iter().map(|it| (it - measured) * (it - measured)).sum::<f64>() / 199.0;
            assert!((measured - mean).abs() < 4.0 * (variance / 200.0).sqrt(), "{maps} maps: {measured}, not {mean}");
        }
    }
}

#[test]
fn the_job_is_not_said_to_end_behind_a_partition_or_without_its_files() {
    for faults in ["1s partition F | C,W1,W2,W3", "3s crash F; 3s wipe F", "1s crash C; 1s wipe C"] {
        assert_eq!(started(&[], &format!("{faults}; 20s end")).failed(), ["ends"], "{faults}");
    }
}

#[test]
fn a_late_done_of_a_dead_worker_counts_until_that_worker_has_failed_again() {
    // Message 30 is W1's "done", and 33 its answer to a ping, which lists the output too.
    let faults = "1060ms hold 30; 1060ms drop 33; 1060ms crash W1; 1900ms deliver 30";
    let maps_done = |end: &str| job(&started(&[], &format!("{faults}; {end} end"))).maps_done();
    assert_eq!(["2550ms", "2650ms"].map(maps_done), [3, 2]);
    assert_eq!(started(&[], &format!("{faults}; 6s end")).failed(), [""; 0]);
}
