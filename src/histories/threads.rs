//! Searches several keys of a history in parallel. Native only: the page has no threads.
//!
//! The checker works in rounds. In each, a key gets a [`Turn`], which is a search within a budget. [`Taken`] is its
//! result.

use crate::checks::linearizable::{Limits, Model, Operation, Taken, Turn};
use std::sync::atomic::{AtomicUsize, Ordering::Relaxed};
use std::sync::mpsc::{self, RecvTimeoutError};
use std::thread;
use std::time::Duration;

/// Threads do not pay for a round whose total budget of configurations is below this.
const BUDGET_MIN: u64 = 50_000;
/// How often the deadline is checked.
const POLL_INTERVAL: Duration = Duration::from_millis(10);

/// The results of a round's turns, up to the first that fails. The memory limit is divided among the threads. The
/// caller runs any turn that it needs and that has no result.
pub(super) fn search_in_parallel<M: Model<Input: Sync, Output: Sync>>(
    model: &(dyn Fn() -> M + Sync),
    operations: &[Operation<M>],
    turns: &[Turn<'_>],
    limits: &Limits<'_>,
) -> Vec<Option<Taken>> {
    let count = thread_count(turns);
    if count < 2 || (limits.is_late)() {
        return Vec::new();
    }
    let bytes = limits.bytes / count as u64;
    // The turns from `end` on are no longer wanted.
    let (next, end) = (AtomicUsize::new(0), AtomicUsize::new(turns.len()));
    let work = |sender: mpsc::Sender<_>| loop {
        let nth = next.fetch_add(1, Relaxed);
        let is_late = &|| nth >= end.load(Relaxed);
        if is_late() {
            break;
        }
        let mut limits = Limits::of(u64::MAX);
        (limits.bytes, limits.is_late) = (bytes, is_late);
        let taken = turns[nth].take(&model(), operations, &limits);
        if taken.as_ref().is_some_and(Taken::fails) {
            end.fetch_min(nth, Relaxed);
        }
        sender.send((nth, taken)).ok();
    };
    let mut results: Vec<_> = turns.iter().map(|_| None).collect();
    thread::scope(|scope| {
        let (sender, receiver) = mpsc::channel();
        for sender in vec![sender; count] {
            // If no thread can be spawned, the caller runs the turns itself.
            let started = thread::Builder::new().spawn_scoped(scope, || work(sender));
            started.ok();
        }
        // `limits.is_late` is not `Sync`, so this thread polls it for the workers.
        loop {
            match receiver.recv_timeout(POLL_INTERVAL) {
                Ok((nth, taken)) => results[nth] = taken,
                Err(RecvTimeoutError::Timeout) => {}
                Err(RecvTimeoutError::Disconnected) => break,
            }
            if (limits.is_late)() {
                end.store(0, Relaxed);
            }
        }
    });
    results
}

fn thread_count(turns: &[Turn<'_>]) -> usize {
    let budget = turns.iter().map(Turn::budget).fold(0, u64::saturating_add);
    if turns.len() < 2 || budget < BUDGET_MIN {
        return 1;
    }
    let cores = thread::available_parallelism().map_or(1, usize::from);
    cores.min(turns.len())
}
