//! Runs side by side: the same acts at the same times, with each run's costs and results.

use crate::session::api::views::{Advance, Tally};
use crate::session::run::session::Session;
use engine::sim::{Input, Micros};

/// One of the runs.
struct Side {
    run: Box<Session>,
    tally: Tally,
}

/// Several runs that get the same inputs at the same times.
pub struct SideBySide {
    sides: Vec<Side>,
    acts: Vec<(Micros, Input)>,
    /// How many of the acts were done.
    done: usize,
}

impl SideBySide {
    /// Takes runs at their start, and the acts to apply to each of them, in time order.
    pub fn new(runs: Vec<Box<Session>>, acts: Vec<(Micros, Input)>) -> Self {
        let side = |mut run: Box<Session>| {
            run.set_questions(false);
            let tally = Tally::default();
            Side { run, tally }
        };
        Self { sides: runs.into_iter().map(side).collect(), acts, done: 0 }
    }

    /// The time that all runs have reached.
    pub fn now(&self) -> Micros {
        let times = self.sides.iter().map(|side| side.run.status().now);
        times.min().unwrap_or_default()
    }

    /// Advances all runs to a time, injecting the acts that are due. Returns false if a run used up `steps_max` first.
    pub fn advance(&mut self, until: Micros, steps_max: u32) -> bool {
        while !self.is_over() {
            let next = self.acts.get(self.done).filter(|(at, _)| *at <= until);
            let next = next.cloned();
            let target = next.as_ref().map_or(until, |(at, _)| *at);
            let mut all_arrived = true;
            for Side { run, tally } in &mut self.sides {
                if run.status().now < target {
                    all_arrived &= run.advance(target, steps_max) != Advance::Budget;
                    run.tally(tally);
                }
            }
            match next {
                _ if !all_arrived => return false,
                None => return true,
                Some((_, input)) => {
                    self.done += 1;
                    self.act(&input);
                }
            }
        }
        true
    }

    /// Injects an input into all runs now. A run may refuse it, as when the node is already down.
    pub fn act(&mut self, input: &Input) {
        for Side { run, tally } in &mut self.sides {
            let _ = run.inject(input.clone());
            run.tally(tally);
        }
    }

    /// Whether any run has reached its step limit. All of them then stop, since they would no longer be comparable.
    pub fn is_over(&self) -> bool {
        self.sides.iter().any(|side| side.run.status().at_limit)
    }

    /// Each run, with its costs and results.
    pub fn sides(&self) -> impl ExactSizeIterator<Item = (&Session, &Tally)> {
        self.sides.iter().map(|side| (&*side.run, &side.tally))
    }
}
