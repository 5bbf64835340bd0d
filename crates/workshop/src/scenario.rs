//! A run without its program: the same acts at the same times can be played with another.

use crate::assignment::Assignment;
use crate::program::Program;
use crate::protocol::Workshop;
use crate::stage;
use engine::explore::Act;
use engine::sim::{Input, Micros};
use kit::session::{Advance, STEPS_MAX, Session};
use serde::{Deserialize, Serialize};

/// The seed and the acts of a run.
#[derive(Clone, PartialEq, Debug, Serialize, Deserialize)]
#[allow(missing_docs)]
pub struct Scenario {
    pub seed: u64,
    /// Whether clients make requests of their own accord.
    pub is_busy: bool,
    /// Faults and requests, in order.
    pub acts: Vec<(Micros, Input)>,
    /// When it ends.
    pub until: Micros,
    /// How many servers it has, if not as many as its assignment. Only `paxos` and `raft` have a second number, five.
    #[serde(default)]
    pub servers: Option<u16>,
    /// Whether every handler draws the same random numbers.
    #[serde(default)]
    pub is_unlucky: bool,
}

impl Scenario {
    /// A run without faults in which clients are busy, at its start.
    pub fn fresh(seed: u64) -> Self {
        Self { seed, is_busy: true, acts: Vec::new(), until: Micros::ZERO, servers: None, is_unlucky: false }
    }

    /// A run of a check.
    pub(crate) fn tried(workshop: &Workshop, seed: u64, acts: &[Act], until: Micros) -> Self {
        let servers = workshop.assignment.servers;
        Self {
            seed,
            is_busy: false,
            acts: acts.iter().map(|act| (act.at, act.input.clone())).collect(),
            until,
            servers: workshop.assignment.on(servers).map(|_| servers),
            is_unlucky: workshop.fixed_seed.is_some(),
        }
    }

    /// A run up to its present moment, and whether acts were left out. Those on single messages are, since another
    /// program sends other messages.
    pub fn of(run: &Session) -> (Self, bool) {
        let mut acts: Vec<_> = run.script().0.into_iter().map(|it| (it.at, it.input)).collect();
        let count = acts.len();
        acts.retain(|(_, input)| !matches!(input, Input::Message(..)));
        let is_partial = acts.len() < count;
        (
            Self {
                seed: run.seed(),
                is_busy: stage::is_busy(run.params()),
                acts,
                until: run.status().now,
                servers: stage::servers(run.params()),
                is_unlucky: stage::is_unlucky(run.params()),
            },
            is_partial,
        )
    }

    /// Plays it with a program, to its end or to the first violation.
    pub fn play(&self, assignment: &'static Assignment, program: &Program) -> Box<Session> {
        let mut run = stage::begin(stage::params(assignment, self), program, self.seed);
        run.set_violation_stops(true);
        for (at, input) in &self.acts {
            if run.advance(*at, STEPS_MAX) != Advance::Reached {
                return Box::new(run);
            }
            // With another program, an act may not apply any more.
            if run.inject(input.clone()).is_ok() && run.just_broken().is_some() {
                return Box::new(run);
            }
        }
        run.advance(self.until, STEPS_MAX);
        Box::new(run)
    }
}
