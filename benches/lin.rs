//! The checker on long and hard histories: `cargo bench --bench lin`.
//!
//! Each case runs in a process of its own, so that its peak memory can be measured. Times exclude
//! reading, and are the best of the runs that begin within a second, at least three. Bytes per
//! configuration are the growth of the peak, and are shown only for searches that
//! are large enough to dominate it. `--features porcupine` adds the times of porcupine-rs, a port of
//! Porcupine. Porcupine's test data is used if `NETSPLIT_HISTORIES` names its folder: see docs/reference/tests.md.
//!
//! The targets are a verdict no later than porcupine-rs's on every history, and 100 bytes a configuration.

#[path = "../tests/it/cli_lin/made.rs"]
mod made;
#[cfg(feature = "porcupine")]
#[path = "lin/porcupine.rs"]
mod porcupine;

use netsplit::checks::linearizable::{LIMIT_DEFAULT, Limits, Report, Verdict};
use netsplit::histories::{LinModel, Recording};
use std::cell::Cell;
use std::path::Path;
use std::process::Command;
use std::time::{Duration, Instant};
use std::{env, fs};

/// A name, a model, and the histories that are timed together.
type Case = (&'static str, LinModel, fn() -> Vec<String>);

#[rustfmt::skip]
const CASES: [Case; 19] = [
    ("stale read, 10,000", LinModel::Register, || vec![made::stale_read(10_000)]),
    ("stale read, 100,000", LinModel::Register, || vec![made::stale_read(100_000)]),
    ("stale read, kv, 2,000", LinModel::Kv, || vec![keyed(&made::stale_read(2_000))]),
    ("1 % unknown, 10,000", LinModel::Register, || vec![made::register(10_000, 1)]),
    ("5 % unknown, 10,000", LinModel::Register, || vec![made::register(10_000, 5)]),
    ("1 % unknown, 100,000", LinModel::Register, || vec![made::register(100_000, 1)]),
    ("20 unknown writes", LinModel::Register, || vec![made::unwritten_read()]),
    ("dequeued twice, 24", LinModel::Queue, || vec![made::dequeued_twice()]),
    ("impossible sum, 25", LinModel::Counter, || vec![made::impossible_sum()]),
    ("swapped pair, 28", LinModel::Queue, || vec![made::hard_queue()]),
    ("one client, writes, 2,000", LinModel::Register, || vec![serial("write", 2_000)]),
    ("one client, queue, 2,000", LinModel::Queue, || vec![serial("enqueue", 1_000) + &serial("dequeue", 1_000)]),
    ("two clients, queue, 20,000", LinModel::Queue, || vec![made::long_queue(5_000)]),
    ("50 clients, appends, 2,000", LinModel::Kv, || vec![made::store(2_000, u32::MAX, |key| key)]),
    ("50 clients, stale gets, 2,000", LinModel::Kv, || vec![made::store(2_000, 1_000, |key| key)]),
    ("Porcupine's etcd", LinModel::CasRegister, || porcupine_histories("etcd", ".log")),
    ("Porcupine's c01-ok, c10-ok", LinModel::Kv, || porcupine_histories("kv", "-ok.txt")),
    ("Porcupine's c01-bad, c10-bad", LinModel::Kv, || porcupine_histories("kv", "-bad.txt")),
    ("Porcupine's c50-bad", LinModel::Kv, || porcupine_histories("hard", "c50-bad.txt")),
];

fn main() {
    if let Some(case) = CASES.iter().find(|case| env::args().any(|arg| arg == case.0)) {
        return measure(case);
    }
    println!(
        "| history | linearizable | verdict after | explained after | configurations | bytes each | porcupine-rs, verdict |"
    );
    println!("{}|", "| --- ".repeat(7));
    for (name, ..) in CASES {
        let status = env::current_exe().and_then(|own| Command::new(own).arg(name).status());
        assert!(status.is_ok_and(|status| status.success()), "{name} failed");
    }
}

/// Porcupine's histories in `folder` whose names end with `ending`. Empty if `NETSPLIT_HISTORIES` is not set.
fn porcupine_histories(folder: &str, ending: &str) -> Vec<String> {
    let Some(root) = env::var_os("NETSPLIT_HISTORIES") else { return Vec::new() };
    let folder = Path::new(&root).join(folder);
    let files = fs::read_dir(&folder).into_iter().flatten().flatten();
    let texts: Vec<String> = files
        .filter(|file| file.file_name().to_string_lossy().ends_with(ending))
        .map(|file| fs::read_to_string(file.path()).expect("it can be read"))
        .collect();
    assert!(!texts.is_empty(), "check NETSPLIT_HISTORIES: {} has no *{ending}", folder.display());
    texts
}

/// Operations that never overlap, and therefore need no search.
fn serial(f: &str, count: u32) -> String {
    let operation = |n| format!("0 :invoke :{f} {n}\n0 :ok :{f} {n}\n");
    (1..=count).map(operation).collect()
}

/// Rewrites a register's log for a key-value store with the single key `:k`.
fn keyed(log: &str) -> String {
    let events = log.lines().filter_map(|line| line.rsplit_once(' '));
    events.map(|(event, value)| format!("{event} [:k {value}]\n")).collect()
}

/// Repeats `run` until `time_budget` is spent. The budget is five times as long for the first three runs.
fn repeated<T>(time_budget: Duration, mut run: impl FnMut() -> T) -> Vec<T> {
    let (began, mut all) = (Instant::now(), vec![run()]);
    while began.elapsed() < time_budget * if all.len() < 3 { 5 } else { 1 } {
        all.push(run());
    }
    all
}

/// The result of checking one history, with the best times to its verdict and to its explanation.
struct Timed {
    report: Report,
    decided: Duration,
    explained: Duration,
}

fn timed(history: &Recording, time_budget: Duration) -> Timed {
    let mut last = None;
    let times = repeated(time_budget, || {
        let (began, failed) = (Instant::now(), Cell::new(None));
        let report =
            history.check(&Limits { on_failure: &|| failed.set(Some(began.elapsed())), ..Limits::of(LIMIT_DEFAULT) });
        let explained = began.elapsed();
        last = Some(report);
        (failed.get().unwrap_or(explained), explained)
    });
    Timed {
        report: last.expect("it ran"),
        decided: times.iter().map(|time| time.0).min().unwrap_or_default(),
        explained: times.iter().map(|time| time.1).min().unwrap_or_default(),
    }
}

fn measure((name, model, texts): &Case) {
    let texts = texts();
    if texts.is_empty() {
        return println!("| {name} | skipped: needs NETSPLIT_HISTORIES |");
    }
    let time_budget = Duration::from_secs(1) / texts.len() as u32;
    let read = |text: &String| Recording::read(text, *model, None, &mut drop).expect("it is valid");
    let histories: Vec<Recording> = texts.iter().map(read).collect();
    let before = made::peak_bytes();
    let all: Vec<Timed> = histories.iter().map(|one| timed(one, time_budget)).collect();
    let explored: u64 = all.iter().map(|one| one.report.explored).sum();
    let bytes = match made::peak_bytes().zip(before) {
        Some((peak, before)) if explored >= 1_000_000 => ((peak - before) / explored).to_string(),
        _ => "-".to_owned(),
    };
    let holds = |one: &&Timed| matches!(one.report.verdict, Verdict::Linearizable(_));
    let result = match all[0].report.verdict {
        Verdict::GaveUp(_) => "gave up".to_owned(),
        _ => format!("{} of {}", all.iter().filter(holds).count(), all.len()),
    };
    let decided: Duration = all.iter().map(|one| one.decided).sum();
    let explained: Duration = all.iter().map(|one| one.explained).sum();
    #[cfg(feature = "porcupine")]
    let porcupine_result = porcupine::measure(&texts, &all, time_budget);
    #[cfg(not(feature = "porcupine"))]
    let porcupine_result = "not run";
    println!("| {name} | {result} | {decided:.1?} | {explained:.1?} | {explored} | {bytes} | {porcupine_result} |");
}
