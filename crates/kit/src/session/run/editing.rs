//! Copying a run, and taking an act back.

use super::session::{Branch, Session};
use crate::session::script::Entry;
use crate::session::world::state::State;
use crate::session::world::trace::AnyRecord;
use engine::sim::Micros;

impl Session {
    /// An independent copy of the run up to the present.
    pub fn fork(&self) -> Self {
        let (facts, state, trace) = (self.facts.clone(), self.state.clone(), self.trace().prefix(0));
        let mut fork = Self::assemble(facts, self.params.clone(), self.seed, state, trace);
        fork.branches[0] = Branch { parent: None, ..self.branch_so_far() };
        (fork.now, fork.questions, fork.violation_stops) = (self.now, self.questions, self.violation_stops);
        fork.passed = self.questions_met();
        fork
    }

    /// A [fork](Self::fork) whose steps are quicker, since it has no monitors. It has no verdicts, and cannot be drawn.
    pub fn unmonitored_fork(&self) -> Self {
        let mut fork = self.fork();
        fork.state.world.drop_monitors();
        fork
    }

    /// A new run with the settings and the seed of this one, which judges a task even if it lacks that task's settings. Its
    /// link opens an ordinary run, so this earns no homework.
    pub fn judging_task(&self, id: &str) -> Option<Self> {
        let (mut facts, mut state) = (self.facts.clone(), self.state_after(0));
        let index = facts.tasks.iter().position(|task| task.id == id)?;
        if !core::mem::replace(&mut facts.tasks[index].fits, true) {
            let nth = facts.tasks[..index].iter().filter(|task| task.fits).count();
            state.world.add_goal(nth, index);
        }
        Some(Self::assemble(facts, self.params.clone(), self.seed, state, self.trace().prefix(0)).started())
    }

    /// A copy of the state after so many of this branch's steps.
    pub(crate) fn state_after(&self, steps: u32) -> State {
        let (branch, here) = (self.branch(), self.state.at.steps);
        let mut state = match branch.checkpoints.before(steps) {
            Some((kept, state)) if here > steps || kept > here => (*state).clone(),
            _ => self.state.clone(),
        };
        while state.at.steps < steps && state.step(&branch.script) {}
        state
    }

    /// A copy of the state at a time up to which the branch has been run.
    pub(crate) fn state_at(&self, at: Micros) -> State {
        self.state_after(self.steps_at(at))
    }

    /// The number of steps at or before a time up to which the branch has been run.
    pub(crate) fn steps_at(&self, at: Micros) -> u32 {
        let last = self.trace().range(0, self.trace().first_after(at)).next_back();
        last.map_or(0, |record| record.step + 1)
    }

    /// Goes to the time `at`, just before a step.
    pub(crate) fn go_before(&mut self, step: u32, at: Micros) {
        self.go_to(step);
        self.wait_until(at);
    }

    /// Goes back to the time `at`, just before a step, and forgets what came after it on this branch.
    pub fn take_back(&mut self, step: u32, at: Micros) {
        self.go_before(step, at);
        let (id, now, kept) = (self.current, self.now, self.branch_so_far());
        let branch = &mut self.branches[id];
        *branch = Branch { name: core::mem::take(&mut branch.name), parent: branch.parent, ..kept };
        // The points at which this branch leaves its parent, and its children leave it, cannot lie after its new end.
        for (other, branch) in self.branches.iter_mut().enumerate() {
            if let Some(parent) = branch.parent.as_mut().filter(|parent| other == id || parent.0 == id) {
                let (parent_id, fork_step, fork_at) = *parent;
                *parent = (parent_id, fork_step.min(step), fork_at.min(now));
            }
        }
        self.forget_caches();
    }

    /// Adds entries to the end of the script, to be done when the run comes to their steps.
    pub(crate) fn plan(&mut self, entries: &[Entry]) {
        self.branches[self.current].script.0.extend_from_slice(entries);
    }

    /// Whether the same script gives the same trace in both.
    pub(crate) fn has_same_setup(&self, other: &Self) -> bool {
        (&self.params, self.seed) == (&other.params, other.seed)
    }

    /// The record that set off a step, which was at this time.
    pub(crate) fn first_record(&self, step: u32, at: Micros) -> Option<AnyRecord<'_>> {
        let trace = self.trace();
        let records = trace.range(0, trace.first_after(at)).rev().skip_while(|record| record.step > step);
        records.take_while(|record| record.step == step).last()
    }
}
