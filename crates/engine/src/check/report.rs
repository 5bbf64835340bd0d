//! The result of a check, and how it reads.

use crate::explore::Act;
use core::fmt;

/// How many acts of a script are printed.
const ACTS_SHOWN: usize = 30;

/// The result of a [`super::Check`]. It prints as a few lines for people.
#[derive(Clone, PartialEq, Eq, Debug, Default)]
#[must_use = "a failure is only reported: call `assert_holds`"]
#[non_exhaustive]
pub struct Report {
    /// How many random runs were made.
    pub runs: u64,
    /// How many steps they had in all.
    pub steps: u64,
    /// How many different states an exhaustive search visited.
    pub states: u64,
    /// Whether those were all the states within its budgets.
    pub is_complete: bool,
    /// The first failure.
    pub failure: Option<Failure>,
}

/// Why a run failed.
#[derive(Copy, Clone, PartialEq, Eq, Debug)]
#[non_exhaustive]
pub enum Cause {
    /// An *always* was violated.
    Violated,
    /// An *eventually* did not come about.
    Overdue,
    /// The run reached its limit of steps.
    Endless,
    /// The same seed gave two different runs.
    Nondeterministic,
}

/// A run that fails.
#[derive(Clone, PartialEq, Eq, Debug)]
#[non_exhaustive]
pub struct Failure {
    /// Why.
    pub cause: Cause,
    /// The name of the claim; empty if the run is endless or nondeterministic.
    pub property: &'static str,
    /// What more is known, in words; may be empty.
    pub why: String,
    /// The seed of the run that failed. For a random run, the same search of `seed..seed + 1` finds it again.
    pub seed: u64,
    /// The seed of the world in which the script fails. Shrinking may have moved it to another.
    pub world_seed: u64,
    /// The acts that lead to it. Where a claim fails, they are as few as the search could make them.
    pub script: Vec<Act>,
    /// The same in words.
    pub acts: Vec<String>,
    /// The last records of the run, in words.
    pub trace: Vec<String>,
}

impl Report {
    /// # Panics
    /// When there is a failure, with its seed, its script and the end of its trace.
    #[track_caller]
    pub fn assert_holds(&self) {
        assert!(self.failure.is_none(), "{self}");
    }

    /// The failure of a protocol that is broken on purpose.
    ///
    /// # Panics
    /// When there is none.
    #[track_caller]
    pub fn assert_fails(&self) -> &Failure {
        match &self.failure {
            Some(failure) => failure,
            None => panic!("it was to fail. {self}"),
        }
    }
}

impl fmt::Display for Report {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let Self { runs, steps, states, .. } = self;
        match &self.failure {
            Some(failure) => failure.fmt(f),
            None if *runs > 0 => write!(f, "No failure in {runs} runs of {steps} steps in all."),
            None if self.is_complete => {
                write!(f, "No failure in all {states} states within the budgets.")
            }
            None => write!(f, "No failure in the first {states} states. There are more: raise `states_max`."),
        }
    }
}

impl fmt::Display for Failure {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let Self { property, seed, .. } = self;
        match self.cause {
            Cause::Violated => write!(f, "\"{property}\" is violated, with seed {seed}."),
            Cause::Overdue => write!(f, "\"{property}\" does not come about, with seed {seed}."),
            Cause::Endless => write!(f, "The run does not end, with seed {seed}."),
            Cause::Nondeterministic => {
                write!(f, "The protocol is not deterministic, with seed {seed}.")
            }
        }?;
        if !self.why.is_empty() {
            write!(f, " {}", self.why)?;
        }
        f.write_str(if self.acts.is_empty() { "\n\nIt takes no fault and no request.\n" } else { "\n\nScript:\n" })?;
        for act in self.acts.iter().take(ACTS_SHOWN) {
            writeln!(f, "{act}")?;
        }
        if self.acts.len() > ACTS_SHOWN {
            writeln!(f, "and {} more acts", self.acts.len() - ACTS_SHOWN)?;
        }
        write!(f, "\nEnd of the trace:\n{}", self.trace.join("\n"))
    }
}
