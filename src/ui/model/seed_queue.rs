//! Hands out seeds in batches to the workers that check a program. In whatever order they report, the outcome is the
//! same as if one worker had tried the seeds in order.

use std::ops::Range;

/// The most seeds in a batch. Each batch costs a round trip between the page and a worker.
const BATCH_MAX: u64 = 10;

/// How a search has ended.
#[derive(Copy, Clone, PartialEq, Eq, Debug)]
pub enum Outcome {
    Passed,
    /// This is the lowest seed that fails.
    Failed(u64),
}

pub struct SeedQueue {
    unassigned: Range<u64>,
    /// The first seed of each batch that is under way.
    running: Vec<u64>,
    /// The lowest seed that is known to fail.
    pub failing: Option<u64>,
    pub passed: u64,
}

impl SeedQueue {
    pub fn new(runs: u64) -> Self {
        Self { unassigned: 0..runs, running: Vec::new(), failing: None, passed: 0 }
    }

    /// The next batch for one of so many threads. Batches are small at the start, where most programs fail, and at
    /// the end, so that the threads finish together.
    pub fn deal(&mut self, threads: u64) -> Option<Range<u64>> {
        let Range { start, end } = self.unassigned;
        if self.failing.is_some() || start == end {
            return None;
        }
        let size = start.min(end - start) / (2 * threads);
        self.unassigned.start += size.clamp(1, BATCH_MAX);
        self.running.push(start);
        Some(start..self.unassigned.start)
    }

    /// Takes in the result of a batch: the seeds that passed, and whether the one after them failed.
    pub fn report(&mut self, passed: Range<u64>, has_failed: bool) {
        self.running.retain(|first| *first != passed.start);
        self.passed += passed.end - passed.start;
        if has_failed {
            self.failing = Some(self.failing.unwrap_or(u64::MAX).min(passed.end));
        }
    }

    /// `None` while a batch can still change it.
    pub fn outcome(&self) -> Option<Outcome> {
        match self.failing {
            Some(seed) if self.running.iter().all(|first| *first > seed) => Some(Outcome::Failed(seed)),
            None if self.running.is_empty() && self.unassigned.is_empty() => Some(Outcome::Passed),
            _ => None,
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    /// The outcome and the number of passed runs, if the thread at `pick(batches)` always reports next.
    fn search(failing: &[u64], threads: u64, pick: fn(usize) -> usize) -> (Outcome, u64) {
        let (mut queue, mut batches) = (SeedQueue::new(500), Vec::new());
        loop {
            if let Some(outcome) = queue.outcome() {
                return (outcome, queue.passed);
            }
            batches.extend((batches.len() as u64..threads).map_while(|_| queue.deal(threads)));
            let batch = batches.remove(pick(batches.len()));
            let failed = batch.clone().find(|seed| failing.contains(seed));
            queue.report(batch.start..failed.unwrap_or(batch.end), failed.is_some());
        }
    }

    #[test]
    fn any_order_of_reports_gives_the_outcome_of_one_thread() {
        let picks: [fn(usize) -> usize; 3] = [|_| 0, |count| count - 1, |count| count / 2];
        for (threads, pick) in [1, 2, 7, 32].into_iter().flat_map(|it| picks.map(|pick| (it, pick))) {
            assert_eq!(search(&[], threads, pick), (Outcome::Passed, 500));
            for failing in [&[0, 1][..], &[3, 4, 90], &[137, 150, 151], &[499]] {
                assert_eq!(search(failing, threads, pick).0, Outcome::Failed(failing[0]));
            }
        }
    }

    #[test]
    fn a_failure_does_not_wait_for_higher_seeds() {
        let mut queue = SeedQueue::new(500);
        assert_eq!([queue.deal(2), queue.deal(2)], [Some(0..1), Some(1..2)]);
        queue.report(0..0, true);
        assert_eq!((queue.outcome(), queue.deal(2)), (Some(Outcome::Failed(0)), None));
    }
}
