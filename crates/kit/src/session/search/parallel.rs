//! The parallel search: shares the random runs of a failure search among threads, and finds the same run as one would.
//!
//! Each worker (a *scout*) tries every nth run, and reports whether it is *clear*, that is, free of violations. Reports
//! are counted in the order of the runs, however they arrive. At the first run that is not clear, or after the last,
//! one thread takes over with [`crate::session::Hunter::hunt`].

use serde::{Deserialize, Serialize};
use std::collections::VecDeque;

/// One worker's report of one run.
#[derive(Copy, Clone, PartialEq, Eq, Debug, Serialize, Deserialize)]
pub struct Scouted {
    pub(super) run: u32,
    /// How many steps it took; `None` if it needs a closer look.
    pub(super) steps: Option<u32>,
}

impl Scouted {
    /// Whether nothing was violated in it.
    pub fn is_clear(&self) -> bool {
        self.steps.is_some()
    }
}

/// The first runs of a failure search, in which nothing was violated.
#[derive(Copy, Clone, PartialEq, Eq, Debug, Default, Serialize, Deserialize)]
pub struct Cleared {
    /// How many.
    pub runs: u32,
    /// How many steps they had in all.
    pub steps: u64,
}

/// A parallel search: the reports of its workers so far.
#[derive(Debug)]
pub struct Scouting {
    runs_max: u32,
    cleared: Cleared,
    /// The reports of the runs after the cleared ones, in order, as far as they have come.
    later: VecDeque<Option<Scouted>>,
}

impl Scouting {
    /// Begins a search of at most `runs_max` runs.
    pub fn new(runs_max: u32) -> Self {
        Self { runs_max, cleared: Cleared::default(), later: VecDeque::new() }
    }

    /// Takes a report in.
    pub fn take(&mut self, scouted: Scouted) {
        let Some(index) = scouted.run.checked_sub(self.cleared.runs) else {
            return;
        };
        let index = index as usize;
        self.later.resize(self.later.len().max(index + 1), None);
        self.later[index] = Some(scouted);
        while let Some(Some(Scouted { steps: Some(steps), .. })) = self.later.front().copied() {
            self.later.pop_front();
            self.cleared.runs += 1;
            self.cleared.steps += u64::from(steps);
        }
    }

    /// The runs that a hunt can skip.
    pub fn cleared(&self) -> Cleared {
        self.cleared
    }

    /// Whether no further report can clear more runs.
    pub fn is_over(&self) -> bool {
        self.cleared.runs >= self.runs_max || matches!(self.later.front(), Some(Some(_)))
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_late_failure_waits_for_the_runs_before_it() {
        let mut scouting = Scouting::new(9);
        for (run, steps) in [(1, Some(10)), (3, None), (0, Some(20)), (4, Some(5))] {
            scouting.take(Scouted { run, steps });
            assert!(!scouting.is_over(), "run 2 may fail too");
        }
        scouting.take(Scouted { run: 2, steps: Some(1) });
        assert!(scouting.is_over());
        assert_eq!(scouting.cleared(), Cleared { runs: 3, steps: 31 });
    }
}
