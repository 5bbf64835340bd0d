//! Makes the runs that check a program. A climate is a profile of faults, from which a seed draws a `Plan` of timed
//! faults and requests. `follow` executes a plan. A plan may have a hunter: an adversary that watches each step, and
//! adds faults in response.

pub mod climate;
mod hunter;
pub mod luck;
mod plan;
mod recast;
pub mod size;

pub(crate) use plan::climates_of;
pub(crate) use plan::harsh;
pub(crate) use plan::short_climate_of;
pub use plan::{Plan, calm, long_outage};
pub use recast::Struck;

use crate::protocol::{Node, Workshop};
use crate::scenario::Scenario;
use crate::stage::config;
use climate::{Climates, SecondClimates, ShortClimates};
use engine::explore::{Act, Outcome, Planned, first_violation};
use engine::sim::{Input, Latency, Micros, NodeFault, Record, World};
use hunter::Step;
use kit::session::STEPS_MAX;

/// The delay of messages without faults.
pub const LATENCY: Latency = Latency::Uniform(Micros::from_ms(10), Micros::from_ms(30));
/// No climate delays a message longer.
pub const DELAY_MAX_MS: u64 = 600;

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

/// The faults and the load under which an assignment's programs are checked.
#[derive(Copy, Clone, Debug)]
pub struct Trial {
    /// The climates of each seed's main run. The next two fields are for the extra runs that some seeds have.
    pub climates: Climates,
    pub second_climates: SecondClimates,
    pub short_climates: ShortClimates,
    /// How long faults go on, from the start of a run.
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
        second_climates: &[None],
        short_climates: &[None],
        faults_ms: 2_000,
        requests: 14,
        calm_requests: 20,
        clocks_jump: false,
        minority_fails: false,
        ending: Ending::Requests,
    };
}

/// A run that has been made.
pub struct Tried {
    pub world: World<Workshop>,
    pub seed: u64,
    pub outcome: Outcome,
    /// The messages that faults have hit, which shrinking needs to find them again.
    pub struck: Struck,
    /// The longest timer that the program has set.
    pub longest_timer: Micros,
}

impl Tried {
    /// The id of the property that it violates.
    pub fn violated(&self) -> Option<&'static str> {
        self.outcome.violated.as_ref().map(|it| it.property)
    }

    /// The whole run, in a form that can be replayed.
    pub fn scenario(&self) -> Scenario {
        Scenario::tried(self.world.protocol(), self.seed, &self.outcome.script, self.world.now())
    }
}

/// Runs a plan to its end or to the first violation. Unlike the engine's runner, it lets a hunter add to the plan.
pub fn follow(workshop: &Workshop, seed: u64, mut plan: Plan, mut on_step: impl FnMut(&Step<'_>)) -> Tried {
    let mut world = World::new(workshop.clone(), config(seed));
    let mut watches = Vec::from_iter(workshop.assignment.all_rules().map(|rule| rule.watch()));
    let (mut records, mut script, mut violated) = (Vec::new(), Vec::new(), None);
    let mut longest_timer = Micros::ZERO;
    while violated.is_none() && world.steps() < STEPS_MAX {
        let is_spent = plan.work_max.is_some_and(|most| world.work() > most);
        if is_spent || plan.hunter.as_ref().is_some_and(|it| it.is_done()) {
            break;
        }
        records.clear();
        let until = match plan.acts.front() {
            Some(next) => next.at,
            None if is_a_client_waiting(&world) => plan.until + plan.overtime,
            None => plan.until,
        };
        if !world.step_by(until, &mut records) {
            let Some(next) = plan.acts.pop_front() else {
                break;
            };
            let Some(act) = resolve(&world, next, &mut plan) else {
                continue;
            };
            world.apply(&act.input, act.at, &mut records);
            script.push(act);
        }
        for watch in &mut watches {
            watch.observe(&world, &records);
        }
        violated = first_violation(&watches);
        let server = records.first().and_then(Record::node).filter(|id| workshop.is_server(*id));
        let timers = server.into_iter().flat_map(|id| world.slots()[id.index()].timers.values());
        longest_timer = timers.map(|it| it.fire_at - it.armed_at).fold(longest_timer, Micros::max);
        let step = Step { world: &world, records: &records };
        on_step(&step);
        let faults = plan.hunter.as_mut().map(|hunter| hunter.after(&step));
        faults.into_iter().flatten().for_each(|fault| plan.add(fault));
    }
    let (steps, struck) = (world.steps(), plan.recast.struck);
    let outcome = Outcome { steps, violated, script };
    Tried { world, seed, outcome, struck, longest_timer }
}

fn is_a_client_waiting(world: &World<Workshop>) -> bool {
    let is_waiting = |id| matches!(world.node(id), Some(Node::Client(it)) if !it.is_idle());
    world.ids().any(is_waiting)
}

/// Turns a planned input into an act on a definite node or message, and plans its undoing if it is temporary. `None` if
/// the input is not possible now.
fn resolve(world: &World<Workshop>, planned: Planned, plan: &mut Plan) -> Option<Act> {
    let pauses_instead = plan.spares_memory && planned.undo_after.is_some();
    let input = match planned.input {
        Input::Message(id, fault) => Input::Message(plan.recast.message(world, id)?, fault),
        Input::Node(target, NodeFault::Crash) if pauses_instead => Input::Node(target, NodeFault::Pause),
        input => input,
    };
    let input = match (world.check(&input).ok()?, input) {
        (Some(hit), Input::Node(_, fault)) => Input::node(hit, fault),
        (_, input) => input,
    };
    if let Some((after, undo)) = planned.undo_after.zip(input.undo()) {
        plan.add(Planned::once(planned.at + after, undo));
    }
    Some(Act { step: world.steps(), at: planned.at, input })
}
