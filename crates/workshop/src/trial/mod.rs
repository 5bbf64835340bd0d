//! The runs of a check: their networks, their plans, and following one.

pub mod climate;
mod hunter;
mod plan;

pub use plan::{Plan, calm, harsh};

use crate::protocol::{Node, Workshop};
use climate::Climates;
use engine::checks::Watch;
use engine::explore::{Act, Outcome, Planned, first_violation};
use engine::sim::{Input, Latency, Micros, Record, World};
use kit::session::STEPS_MAX;

/// The delay of messages without faults.
pub const LATENCY: Latency = Latency::Uniform(Micros::from_ms(10), Micros::from_ms(30));
/// No climate delays a message longer.
pub const DELAY_MAX_MS: u64 = 600;
/// A run whose clients still wait goes on for so long at most.
const OVERTIME: Micros = Micros::from_s(10);

/// How a run goes on after its faults, so that a lack of progress shows.
#[derive(Copy, Clone, PartialEq, Eq, Debug)]
pub enum Ending {
    /// After faults, every client makes one more request.
    Requests,
    /// Once all has settled, every server is read.
    Reads,
    /// Once all has settled, one request is made.
    LateRequest,
    /// Time passes.
    Wait,
}

/// How an assignment is tried.
#[derive(Copy, Clone, Debug)]
pub struct Trial {
    pub climates: Climates,
    pub faults_ms: u64,
    pub requests: u32,
    /// The requests of the run without faults, in which costs are measured.
    pub calm_requests: u32,
    pub clocks_jump: bool,
    /// Whether a minority of the servers may stay down.
    pub minority_fails: bool,
    pub ending: Ending,
}

impl Trial {
    /// The time that a program has to make progress once faults have ended. Elections and ballots are races, which a
    /// correct program can lose for 3 s in one run of some thousands.
    pub const fn settle(&self) -> Micros {
        Micros::from_s(if self.minority_fails { 6 } else { 3 })
    }

    pub const USUAL: Self = Self {
        climates: climate::FOR_ANY,
        faults_ms: 2_000,
        requests: 14,
        calm_requests: 20,
        clocks_jump: false,
        minority_fails: false,
        ending: Ending::Requests,
    };
}

/// Runs a plan to its end or to the first violation. Unlike the engine's runner, it lets a hunter add to the plan.
pub fn follow(
    world: &mut World<Workshop>,
    watches: &mut [Watch<Workshop>],
    mut plan: Plan,
    mut on_step: impl FnMut(&World<Workshop>, &[Record<Workshop>]),
) -> Outcome {
    let (mut records, mut script, mut violated) = (Vec::new(), Vec::new(), None);
    while violated.is_none() && world.steps() < STEPS_MAX {
        records.clear();
        let until = match plan.acts.front() {
            Some(next) => next.at,
            None if is_a_client_waiting(world) => plan.until + OVERTIME,
            None => plan.until,
        };
        if !world.step_by(until, &mut records) {
            let Some(next) = plan.acts.pop_front() else {
                break;
            };
            let Some(act) = resolve(world, next, &mut plan) else {
                continue;
            };
            world.apply(&act.input, act.at, &mut records);
            script.push(act);
        }
        for watch in watches.iter_mut() {
            watch.observe(world, &records);
        }
        violated = first_violation(watches);
        on_step(world, &records);
        let blows = plan.hunter.as_mut().map(|hunter| hunter.after(&records));
        blows.into_iter().flatten().for_each(|blow| plan.add(blow));
    }
    Outcome {
        steps: world.steps(),
        violated,
        script,
    }
}

fn is_a_client_waiting(world: &World<Workshop>) -> bool {
    let is_waiting = |id| matches!(world.node(id), Some(Node::Client(it)) if !it.is_idle());
    world.ids().any(is_waiting)
}

/// The act at the node that it hits, if the world allows it. Its undoing joins the plan.
fn resolve(world: &World<Workshop>, planned: Planned, plan: &mut Plan) -> Option<Act> {
    let input = match (world.check(&planned.input).ok()?, planned.input) {
        (Some(hit), Input::Node(_, fault)) => Input::node(hit, fault),
        (_, input) => input,
    };
    if let Some((after, undo)) = planned.undo_after.zip(input.undo()) {
        plan.add(Planned::once(planned.at + after, undo));
    }
    Some(Act {
        step: world.steps(),
        at: planned.at,
        input,
    })
}
