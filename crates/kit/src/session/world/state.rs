//! Everything about a run that moves with its steps, so that one clone is one checkpoint.

use super::monitored::MonitoredWorld;
use crate::session::api::limits::{STEPS_MAX, WORK_MAX};
use crate::session::script::Script;
use engine::checks::Mark;
use engine::sim::{DataLoss, Input, Micros, NodeId, Target};

/// Where a run stands, as of its last step.
#[derive(Clone, Default)]
pub(crate) struct Position {
    pub steps: u32,
    pub now: Micros,
    pub records: u32,
    /// When the world's own next event is due.
    pub event_at: Option<Micros>,
    /// The work of faults: see [`engine::sim::World::work`].
    pub world_work: u64,
    /// The work of monitors, and of keeping large inputs in the trace.
    pub own_work: u64,
    /// The requests that were made by hand or by a schedule.
    pub requests: u32,
    /// How many properties are violated.
    pub violations: usize,
    /// Whether the tasks that need every property to hold can no longer be solved.
    pub is_unsafe: bool,
    /// When a disk was first wiped, and whose.
    pub first_wipe: Option<(Mark, NodeId)>,
    /// When a disk first lost writes, and whose.
    pub first_lost_write: Option<(Mark, NodeId)>,
    /// When each story step was reached: (step, time). Steps are reached in order; `None` for a skipped step.
    pub story: Vec<Option<(u32, Micros)>>,
    /// After which step each question came up.
    pub asked: Vec<Option<u32>>,
}

/// A world with its monitors, and how far story, questions and tasks have come.
pub(crate) struct State {
    pub world: Box<dyn MonitoredWorld>,
    pub at: Position,
    /// See [`crate::session::Claims::REQUEST_WORK`].
    pub request_work: u64,
}

impl Clone for State {
    fn clone(&self) -> Self {
        Self { world: self.world.copy(), at: self.at.clone(), request_work: self.request_work }
    }
}

impl State {
    /// A copy for looking ahead in the story. It has no verdicts, since the monitors take much of a step's time.
    pub(crate) fn unmonitored(&self) -> Self {
        let mut state = self.clone();
        state.world.drop_monitors();
        state
    }

    /// When the next step happens: the script's entry for it, or the world's own event.
    pub fn next_at(&self, script: &Script) -> Option<Micros> {
        match script.at_step(self.at.steps) {
            // An act happens no later than the next event, and no earlier than the last step.
            Some(entry) => Some(entry.at.min(self.at.event_at.unwrap_or(Micros::END)).max(self.at.now)),
            None => self.at.event_at,
        }
    }

    /// Takes the next step. False when there is none.
    pub fn step(&mut self, script: &Script) -> bool {
        let entry = script.at_step(self.at.steps);
        if let Some(entry) = entry
            && let Some(step) = self.step_of_act(&entry.input)
        {
            // The story's steps before that one are marked as skipped.
            self.at.story.resize(step, None);
        }
        self.world.step(entry, &mut self.at)
    }

    /// The story step that this act belongs to, if it is the next fault that the story would cause: a reader who
    /// crashes the leader early need not wait for the steps before it.
    fn step_of_act(&self, input: &Input) -> Option<usize> {
        let mut index = self.at.story.len();
        loop {
            if self.world.story_step(index)?.acts {
                match self.world.story_act(index) {
                    // A request is no fault, so the search goes on to later steps.
                    Some(Input::Request(..)) => {}
                    act => {
                        return act.is_some_and(|act| self.is_same(&act, input)).then_some(index);
                    }
                }
            }
            index += 1;
        }
    }

    /// Whether two inputs are equal, once roles such as "leader" are resolved to nodes.
    fn is_same(&self, act: &Input, input: &Input) -> bool {
        let node = |target: &Target| match target {
            Target::Node(id) => Some(*id),
            Target::Role(role) => self.world.player(*role),
        };
        match (act, input) {
            (Input::Node(one, what), Input::Node(other, done)) => {
                what == done && node(one).is_some() && node(one) == node(other)
            }
            _ => act == input,
        }
    }

    /// Whether the run has come to its end, however much is left to happen.
    pub(crate) fn is_at_limit(&self) -> bool {
        self.at.steps >= STEPS_MAX || self.work() + u64::from(self.at.requests) * self.request_work >= WORK_MAX
    }

    /// The work of faults and monitors so far.
    pub fn work(&self) -> u64 {
        self.at.world_work + self.at.own_work
    }
}

impl Position {
    /// Remembers the first wipe and the first lost write. It is called after every step, so a new loss is of this step.
    pub(crate) fn note_loss(&mut self, DataLoss { node, record, is_wipe, .. }: DataLoss) {
        let first = if is_wipe { &mut self.first_wipe } else { &mut self.first_lost_write };
        first.get_or_insert((Mark { step: self.steps, at: self.now, record }, node));
    }
}
