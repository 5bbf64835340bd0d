//! Fuzzers for links, scripts and hand-ins: any input is opened or refused, without a panic and within the limits.
//!
//! `NETSPLIT_TRIES=100000 cargo test --test it fuzz_scripts -- --nocapture` runs one fuzzer for longer
//! and prints its counts. The peak memory belongs to the whole process, so run one fuzzer at a time to
//! measure it. `cargo bench --bench links` looks for the most expensive link.

mod texts;

use crate::common::forged::Forged;
use netsplit::homework;
use netsplit::i18n::Lang;
use netsplit::lessons;
use netsplit::session::words::{Limit, NamesOf, PlayError, parse, play};
use netsplit::session::{Params, STEPS_MAX};
use netsplit::sim::{Input, Micros, NodeId, Random, Schedule};
use std::panic::{AssertUnwindSafe, catch_unwind};
use std::time::{Duration, Instant};

/// The longest time that an input took to open. It is reported, never asserted.
#[derive(Default)]
struct WorstTime(Duration);

impl WorstTime {
    fn time<T>(&mut self, open: impl FnOnce() -> T) -> T {
        let start = Instant::now();
        let result = open();
        self.0 = self.0.max(start.elapsed());
        result
    }
}

/// Tries inputs and prints the counts. `try_input` makes and checks an input, and returns whether it opened. More
/// than one input in `one_in` must open.
fn fuzz(name: &str, default: u64, one_in: u64, try_input: impl Fn(&mut Random, &mut WorstTime) -> bool) {
    let asked = std::env::var("NETSPLIT_TRIES").ok();
    let tries = asked.and_then(|asked| asked.parse().ok()).unwrap_or(default);
    let (mut opened, mut worst) = (0, WorstTime::default());
    for number in 0..tries {
        let attempt = AssertUnwindSafe(|| try_input(&mut Random::stream(number, 0), &mut worst));
        let is_open = catch_unwind(attempt).unwrap_or_else(|_| panic!("{name}: try {number} failed"));
        opened += u64::from(is_open);
    }
    let status = std::fs::read_to_string("/proc/self/status").unwrap_or_default();
    let peak = status.lines().find_map(|line| line.strip_prefix("VmHWM:"));
    println!(
        "{name}: {tries} tried, {} refused, {opened} opened; worst time {:.3} s; peak memory {}",
        tries - opened,
        worst.0.as_secs_f64(),
        peak.map_or("unknown", str::trim)
    );
    assert!(opened * one_in > tries, "too few {name} opened");
}

#[test]
fn fuzz_links() {
    fuzz("links", 36, 4, |random, worst| {
        let forged = Forged::random(random);
        let link = forged.link();
        let Ok(mut session) = worst.time(|| (forged.lesson.opening.open_link)(&link)) else {
            return false;
        };
        let status = session.status();
        assert!(status.step <= STEPS_MAX && status.now <= Micros::END, "{link}");
        // The link replays to the same digest, and playing or seeking further stays within the time limit.
        let again = (forged.lesson.opening.open_link)(&link).map(|again| again.digest());
        assert_eq!(again.ok(), Some(session.digest()), "{link}");
        session.advance(Micros::MAX, 100);
        session.seek_time(Micros::MAX);
        assert!(session.status().now <= Micros::END, "{link}");
        let known = session.branches().into_iter().map(|branch| branch.known_until);
        assert!(known.max() <= Some(Micros::END), "{link}");
        true
    });
}

#[test]
fn fuzz_scripts() {
    fuzz("scripts", 100, 10, |random, worst| {
        let entry = texts::any(lessons::all(), random);
        let text = texts::script(entry, random);
        let mut run = (entry.open)(Params::defaults(entry.params), 1).expect("valid defaults");
        let played = worst.time(|| {
            let mut script = parse(&text, &NamesOf(run.as_ref())).map_err(|error| error.to_string())?;
            let first = play(run.as_mut(), &script);
            // The acts after an impossible one are played too, so that more of them meet in one run.
            let mut result = first.clone();
            while let Err(PlayError::Refused { line, .. }) = result {
                script.acts.retain(|act| act.line > line);
                result = play(run.as_mut(), &script);
            }
            match first {
                Err(error) if !error.is_limit() => Err(error.to_string()),
                _ => Ok(()),
            }
        });
        if let Err(why) = &played {
            assert!(why.starts_with("line "), "{why}");
        }
        let status = run.status();
        assert!(status.step <= STEPS_MAX && status.now <= Micros::END, "{text}");
        if let Ok(link) = run.link() {
            let again = (entry.open_link)(&link).map(|again| again.digest());
            assert_eq!(again, Ok(run.digest()), "{text}");
        }
        played.is_ok()
    });
}

/// Grades a file and checks that every result is one harmless row of CSV. Returns the number of rows,
/// or `None` if there is none.
fn graded(bytes: &[u8], worst: &mut WorstTime) -> Option<usize> {
    let grades = worst.time(|| {
        let mut intake = homework::intake::Intake::new(&[], Lang::En);
        intake.add("file.txt", bytes).ok()?;
        let (pile, checker) = (intake.finish(), homework::check::Checker::new(lessons::find, &[], Lang::En));
        let checked = pile.hand_ins.iter().flat_map(|hand_in| checker.check(hand_in));
        Some(Vec::from_iter(checked.map(|it| it.grade))).filter(|grades| !grades.is_empty())
    })?;
    for grade in &grades {
        let line = homework::csv(grade.cells().iter().map(String::as_str));
        assert!(!line.replace('\n', "").contains(char::is_control), "{line:?}");
        let mut reader = csv::Reader::from_reader(line.as_bytes());
        let cells = reader.headers().expect("valid CSV");
        assert_eq!(cells.len(), homework::COLUMNS.len(), "{line:?}");
        let is_formula = |cell: &str| cell.starts_with(['=', '+', '-', '@']);
        assert!(!cells.iter().any(is_formula), "{line:?}");
        assert_eq!(reader.records().count(), 0, "{line:?}");
    }
    Some(grades.len())
}

#[test]
fn fuzz_class_lists() {
    let solutions = texts::solutions();
    fuzz("class lists", 50, 10, |random, worst| graded(&texts::class_list(&solutions, random), worst).is_some());
}

#[test]
fn fuzz_homework_files() {
    let solutions = texts::solutions();
    fuzz("homework files", 50, 10, |random, worst| {
        let bytes = texts::homework_file(&solutions, random);
        let rows = graded(&bytes, worst);
        // A file that the page imports must be graded in full, and must survive another export.
        if let Ok(Ok(file)) = std::str::from_utf8(&bytes).map(homework::file::read) {
            assert_eq!(rows.unwrap_or(0), file.lessons.iter().map(|(_, tasks)| tasks.len()).sum::<usize>());
            assert_eq!(homework::file::read(&homework::file::write(&file)), Ok(file));
        }
        rows.is_some()
    });
}

#[test]
fn a_long_name_is_not_copied_into_every_row() {
    let long = "a".repeat(100_000);
    let solved = serde_json::json!({ &long: { "t": null } });
    let file = serde_json::json!({ "netsplit": "homework", "version": 1, "name": long, "solved": solved });
    let rows = homework::file::submissions(&file.to_string()).expect("it is homework");
    assert_eq!(rows[0].each_ref().map(String::len), [200, 202, 0]);
}

/// Without the limits, the first link takes gigabytes and the second takes hours.
#[test]
fn costly_links_stop_at_a_limit() {
    let retry = lessons::find("retry").expect("the lesson exists");
    let limit = |link| {
        let mut run = (retry.open_link)(link).expect("the link is valid");
        run.seek(run.status().steps_known);
        Limit::of(&run.status())
    };
    let limits: Vec<_> = include_str!("costly-links.txt").lines().map(limit).collect();
    assert_eq!(limits, [Some(Limit::Steps), Some(Limit::Work)]);
}

#[test]
fn time_ends_for_every_run() {
    for entry in lessons::all() {
        let params = Params::defaults(entry.opening.params);
        let mut run = (entry.opening.open)(params, 1).expect("the defaults are allowed");
        run.seek_time(Micros::MAX);
        assert!(run.status().now <= Micros::END, "{}", entry.about.id);
    }
}

#[test]
fn a_link_that_is_replayed_in_slices_is_the_run_that_was_shared() {
    let raft = lessons::find("raft").expect("it is a lesson");
    let params = Params::defaults(raft.params);
    let mut run = (raft.open)(params, 1).expect("the defaults are allowed");
    // The digests are taken out of order here, and in order by the replay.
    for step in [12_000, 0, 9_000, 5_000, 12_000] {
        run.seek(step);
        let link = run.link().expect("it is short");
        let mut loaded = (raft.load_link)(&link).expect("it is whole");
        let percents: Vec<u32> = std::iter::from_fn(|| loaded.replay()).collect();
        assert_eq!((percents.len(), percents.last()), (12_000, Some(&100)));
        assert_eq!((loaded.status(), loaded.digest()), (run.status(), run.digest()));
    }
}

/// Each of these took gigabytes or minutes before its cost counted as work.
#[test]
fn schedules_that_swell_a_run_stop_at_the_work_limit() {
    let unknown_nodes = Input::Partition(vec![vec![NodeId(900)]; 200]);
    for (lesson, input) in [("raft", Some(unknown_nodes)), ("paxos", None), ("logs-and-clocks", None)] {
        let entry = lessons::find(lesson).expect("it is a lesson");
        let mut run = (entry.open)(Params::defaults(entry.params), 1).expect("they are allowed");
        let choice = run.requests().remove(0);
        let schedule = Schedule {
            every: Micros::from_ms(1),
            times: 0,
            input: input.unwrap_or(Input::Request(choice.node, choice.request)),
            undo_after: None,
        };
        run.inject(Input::Every(Box::new(schedule))).expect("it is allowed");
        run.seek(STEPS_MAX);
        assert_eq!(Limit::of(&run.status()), Some(Limit::Work), "{lesson}");
    }
}

/// Automatic writes are not charged as requests, but they lengthen the logs that the monitors compare.
#[test]
fn long_logs_of_primary_and_backup_count_as_work() {
    let entry = lessons::find("primary-backup").expect("it is a lesson");
    let settings = [("latency_ms", 1), ("write_every_ms", 10)];
    let params = Params::defaults(entry.params).with_each(entry.params, &settings);
    let mut run = (entry.open)(params.expect("they are allowed"), 1).expect("it opens");
    run.seek(STEPS_MAX);
    assert_eq!(Limit::of(&run.status()), Some(Limit::Work));
}
