//! Runs a test over many seeds on two threads, and decides how many seeds it gets.
//!
//! A test states its `full` count. By default a twentieth of that is run. `NETSPLIT_ALL` asks for the full count, and
//! `NETSPLIT_SWEEP` for a *long sweep*, which multiplies the count of random runs. `NETSPLIT_SAFETY` asks for the full
//! count only where a protocol's safety or a released sample is checked.

use std::sync::atomic::{AtomicU64, Ordering};
use std::thread;

/// Calls `should_stop` with the seeds `0..seeds` on two threads, until it returns true.
fn on_two_threads(seeds: u64, should_stop: impl Fn(u64) -> bool + Sync) {
    let next = AtomicU64::new(0);
    thread::scope(|scope| {
        for _ in 0..2 {
            scope.spawn(|| {
                loop {
                    let seed = next.fetch_add(1, Ordering::Relaxed);
                    if seed >= seeds {
                        return;
                    }
                    if should_stop(seed) {
                        next.store(seeds, Ordering::Relaxed);
                    }
                }
            });
        }
    });
}

/// The factor by which a long sweep multiplies `full`.
const SWEEP_TIMES: u64 = 8;
/// Outside a long sweep, [`all_hold`] runs at most `full` divided by this.
const HOLD_DIVISOR: u64 = 3;

fn is_set(variable: &str) -> bool {
    std::env::var_os(variable).is_some()
}

/// How many of `full` seeds a sweep runs: a twentieth, or all with `NETSPLIT_ALL` or `NETSPLIT_SWEEP`. Only for sweeps
/// in which something must hold; a search that must catch something keeps its count.
pub fn seeds(full: u64) -> u64 {
    // A browser has no environment.
    match cfg!(target_arch = "wasm32") || is_set("NETSPLIT_ALL") || is_set("NETSPLIT_SWEEP") {
        true => full,
        false => full.div_ceil(20),
    }
}

/// How many random runs a correct protocol must hold for: as [`seeds`], but eight times `full` with `NETSPLIT_SWEEP`.
pub fn runs(full: u64) -> u64 {
    match is_set("NETSPLIT_SWEEP") {
        true => full * SWEEP_TIMES,
        false => seeds(full),
    }
}

/// As [`runs`], for a check of safety or of released samples, which `NETSPLIT_SAFETY` gives its full count too.
pub(crate) fn safety_runs(full: u64) -> u64 {
    match is_set("NETSPLIT_SAFETY") {
        true => runs(full).max(full),
        false => runs(full),
    }
}

/// How many of many recorded cases are checked: as [`safety_runs`] of `count`, but all with `NETSPLIT_SWEEP`.
#[cfg(not(target_arch = "wasm32"))]
pub(crate) fn sample(count: u64) -> u64 {
    if is_set("NETSPLIT_SWEEP") { u64::MAX } else { safety_runs(count) }
}

/// The cases that a sweep runs, as [`seeds`] counts them: all, or the last twentieth.
pub fn share<T>(mut cases: Vec<T>) -> Vec<T> {
    let count = seeds(cases.len() as u64) as usize;
    cases.split_off(cases.len() - count)
}

/// Makes [`runs`] of `full` seeds, but no more than a third of `full` outside a long sweep. `run` asserts what must
/// hold, and gives how many steps it took. Says how much was tried.
pub fn all_hold(what: &str, full: u64, run: impl Fn(u64) -> u32 + Sync) {
    let seeds = match is_set("NETSPLIT_SWEEP") {
        true => runs(full),
        false => safety_runs(full).min(full.div_ceil(HOLD_DIVISOR)),
    };
    let steps = AtomicU64::new(0);
    on_two_threads(seeds, |seed| {
        steps.fetch_add(u64::from(run(seed)), Ordering::Relaxed);
        false
    });
    let steps = steps.load(Ordering::Relaxed) / seeds;
    eprintln!("{what}: {seeds} runs of {steps} steps each hold");
}

/// The first seed that breaks what was meant to hold. Every smaller seed has run by then, so it is
/// the same each time.
pub fn first_caught(what: &str, runs_max: u64, breaks: impl Fn(u64) -> bool + Sync) -> u64 {
    let caught = AtomicU64::new(u64::MAX);
    on_two_threads(runs_max, |seed| {
        let breaks = breaks(seed);
        if breaks {
            caught.fetch_min(seed, Ordering::Relaxed);
        }
        breaks
    });
    let seed = caught.load(Ordering::Relaxed);
    assert!(seed < runs_max, "{what} was not caught in {runs_max} runs");
    seed
}
