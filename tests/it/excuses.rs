//! A run with lasting faults may excuse a lesson from progress. No lesson's share of such runs may rise unnoticed.

use kit::session::Search;
use netsplit::lessons::{self, Entry};
use std::{env, fs};

const RUNS: u64 = 24;
/// For each lesson, how many of the first `RUNS` runs left a promise unclaimed.
const SHARES: &str = "tests/it/excused-runs.txt";

fn excused(entry: &Entry) -> usize {
    let settings = entry.fuzzed();
    let runs = settings.iter().cycle().zip(0..RUNS);
    runs.filter(|(params, seed)| !entry.searches.run(&Search::Lasting, params, *seed).unwrap().unclaimed.is_empty())
        .count()
}

#[test]
fn no_lesson_is_excused_more_often_than_is_recorded() {
    let counts = Vec::from_iter(lessons::all().iter().map(|entry| (entry.about.id, excused(entry))));
    if env::var_os("NETSPLIT_WRITE").is_some() {
        fs::write(SHARES, String::from_iter(counts.iter().map(|(id, count)| format!("{id} {count} of {RUNS}\n"))))
            .unwrap();
    }
    let lines = fs::read_to_string(SHARES).unwrap();
    let recorded =
        |id: &str| lines.lines().find_map(|line| line.strip_prefix(&format!("{id} "))?.split(' ').next()?.parse().ok());
    let risen =
        Vec::from_iter(counts.iter().filter(|(id, count)| recorded(id).is_some_and(|most: usize| *count > most)));
    assert!(
        risen.is_empty(),
        "{risen:?}; if that is meant, `NETSPLIT_WRITE=1 cargo test --test it excuses::` records it"
    );
}
