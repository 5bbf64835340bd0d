//! What the worst link costs: `cargo bench --bench links`. The promise is 2 s and 300 MB.
//!
//! The search is by hill climbing: mutate a generated (`Forged`) link, and keep the mutation if a shortened run (a
//! sample) gets slower. Only the final link of a climb is run at full length, since doing so for every try would take
//! hours. A sample misses costs that grow late in a run, so each lesson also runs to the limit with random parameters.

#[path = "../tests/it/common/forged.rs"]
mod forged;
#[path = "common/processor.rs"]
mod processor;

use forged::Forged;
use netsplit::lessons;
use netsplit::sim::Random;
use processor::processor_ns;
use std::time::Instant;

const CLIMBS: u64 = 125;
const TRIES_PER_CLIMB: u64 = 80;
/// Whole runs with random parameters, for each lesson.
const RANDOM_RUNS_PER_LESSON: u64 = 25;
/// A sample is this many times shorter than a whole run.
const SAMPLE_DIVISOR: u32 = 40;

/// The processor time that opening a link takes; `None` if the link is refused.
fn seconds_to_open(forged: &Forged, link: &str) -> Option<f64> {
    let from = Instant::now();
    let before_ns = processor_ns(from);
    let _run = (forged.lesson.open_link)(link).ok()?;
    Some((processor_ns(from) - before_ns) / 1e9)
}

/// The most memory that this process has held, where the system reports it.
fn peak_mb() -> Option<u64> {
    let status = std::fs::read_to_string("/proc/self/status").ok()?;
    let line = status.lines().find(|line| line.starts_with("VmHWM:"))?;
    Some(line.split_whitespace().nth(1)?.parse::<u64>().ok()? / 1_024)
}

/// The link that one climb ends with. Each sample that opens is counted in `opened`.
fn climb(seed: u64, opened: &mut u64) -> Forged {
    let mut random = Random::stream(seed, 0);
    let (mut cost, mut best) = (None, Forged::random(&mut random));
    for _ in 0..TRIES_PER_CLIMB {
        let next = match cost {
            Some(_) => best.changed(&mut random),
            None => Forged::random(&mut random),
        };
        let took = seconds_to_open(&next, &next.sample(SAMPLE_DIVISOR));
        *opened += u64::from(took.is_some());
        // The whole link may be too long where its sample is not.
        if took > cost && (next.lesson.load_link)(&next.link()).is_ok() {
            (cost, best) = (took, next);
        }
    }
    best
}

fn main() {
    let (mut worst, mut opened) = ((0.0, String::new()), 0);
    let climbed = (0..CLIMBS).map(|seed| climb(seed, &mut opened));
    let untouched = lessons::all().iter().flat_map(|lesson| {
        (0..RANDOM_RUNS_PER_LESSON).map(|seed| Forged::untouched(lesson, &mut Random::stream(seed, 1)))
    });
    let mut full_runs = 0;
    for forged in climbed.chain(untouched) {
        let (link, before_mb) = (forged.link(), peak_mb());
        let Some(took) = seconds_to_open(&forged, &link) else {
            continue;
        };
        full_runs += 1;
        let address = format!("#/lesson/{}?run={link}", forged.lesson.about.id);
        if took > 1.0 || peak_mb() > before_mb.max(Some(250)) {
            eprintln!("{took:.2} s, peak {} MB: {address}", peak_mb().unwrap_or(0));
        }
        if took > worst.0 {
            worst = (took, address);
        }
    }
    println!(
        "{} samples tried, {opened} opened; {full_runs} whole runs; the slowest took {:.2} s; peak memory {}\n{}",
        CLIMBS * TRIES_PER_CLIMB,
        worst.0,
        peak_mb().map_or("unknown".to_owned(), |mb| format!("{mb} MB")),
        worst.1
    );
}
