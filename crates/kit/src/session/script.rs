//! The script of a run: the learner's acts and their times.
//!
//! An act has a step as well as a time, since several things can happen at one time, and an act falls between two of them.

use engine::sim::{Input, Micros, NodeFault, Target};
use serde::{Deserialize, Serialize};

/// The largest number of inputs in a script.
pub const INPUTS_MAX: usize = 10_000;

/// One act, at its place in the run.
#[derive(Clone, PartialEq, Eq, Debug, Serialize, Deserialize)]
pub struct Entry {
    /// How many steps were taken before it. It is a step itself.
    pub step: u32,
    /// When it happened: after the last event before it, before the next.
    pub at: Micros,
    /// The act performed.
    pub input: Input,
}

/// Everything that was done to a run, in order; no two entries at one step.
#[derive(Clone, PartialEq, Eq, Debug, Default, Serialize, Deserialize)]
pub struct Script(pub Vec<Entry>);

impl Script {
    /// The entry that is the step number `step`, when one is.
    pub fn at_step(&self, step: u32) -> Option<&Entry> {
        // Most steps come after the last act.
        if self.0.last()?.step < step {
            return None;
        }
        let index = self.0.binary_search_by_key(&step, |entry| entry.step).ok()?;
        self.0.get(index)
    }

    /// The acts in the first `steps` steps.
    pub fn before(&self, steps: u32) -> Self {
        Self(self.0[..self.count_before(steps)].to_vec())
    }

    /// How many things were done in the first `steps` steps.
    pub fn count_before(&self, steps: u32) -> usize {
        self.0.partition_point(|entry| entry.step < steps)
    }

    /// When the last thing was done that is no user's request.
    pub fn quiet_from(&self) -> Micros {
        let mut acts = self.0.iter();
        let last = acts.rfind(|entry| !matches!(entry.input, Input::Request(..)));
        last.map_or(Micros::ZERO, |entry| entry.at)
    }

    /// Whether the drift of a node may change while that node is slow. A role may mean any node, and a repeated act may
    /// come at any later time. How a stored link plays depends on this answer, so it must never change.
    pub fn may_drift_a_slow_node(&self) -> bool {
        let may_be_same = |one: &Target, other: Target| match (*one, other) {
            (Target::Node(one), Target::Node(other)) => one == other,
            _ => true,
        };
        let (mut slow, mut slowed_repeatedly, mut drifted_repeatedly) = (Vec::new(), Vec::new(), Vec::new());
        let mut has_drifted = false;
        for entry in &self.0 {
            let (input, is_repeated) = match &entry.input {
                Input::Every(schedule) => (&schedule.input, true),
                input => (input, false),
            };
            let Input::Node(target, fault) = *input else { continue };
            match fault {
                NodeFault::Slow(Micros::ZERO) if !is_repeated && matches!(target, Target::Node(_)) => {
                    slow.retain(|it| *it != target);
                }
                NodeFault::Slow(Micros::ZERO) => {}
                NodeFault::Slow(_) if drifted_repeatedly.iter().any(|it| may_be_same(it, target)) => return true,
                NodeFault::Slow(_) if is_repeated => slowed_repeatedly.push(target),
                NodeFault::Slow(_) => slow.push(target),
                // This changes no clock.
                NodeFault::Drift(0) if !has_drifted && !is_repeated => {}
                NodeFault::Drift(_) => {
                    if slow.iter().chain(&slowed_repeatedly).any(|it| may_be_same(it, target)) {
                        return true;
                    }
                    has_drifted = true;
                    drifted_repeatedly.extend(is_repeated.then_some(target));
                }
                _ => {}
            }
        }
        false
    }

    /// True when entries are in order, each at a step of its own, and not too many.
    pub fn is_sound(&self) -> bool {
        let ordered = self.0.windows(2).all(|pair| pair[0].step < pair[1].step);
        ordered && self.0.len() <= INPUTS_MAX
    }
}
