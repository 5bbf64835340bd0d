//! *Replay without …*: the same faults, on a system that lacks something.

use crate::session::api::limits::STEPS_MAX;
use crate::session::lesson::declarations::Without;
use crate::session::lesson::params::{ParamError, Params};
use crate::session::run::mirror::{Mirror, UNCHANGED};
use crate::session::run::session::Session;
use crate::session::script::Entry;
use engine::sim::Micros;

/// Starts a run of a lesson.
type Open = fn(Params, u64) -> Result<Box<Session>, ParamError>;

impl Without {
    /// Replays the seed and the acts of `run` in two new runs, and returns both at their end: first with the same
    /// parameters, then without the safeguard.
    pub fn both(&self, run: &Session, open: Open) -> Result<[Box<Session>; 2], ParamError> {
        let params_without = run.params().with_each(run.param_specs(), self.params)?;
        let mut both = [open(run.params().clone(), run.seed())?, open(params_without, run.seed())?];
        let end = run.status().now + self.after;
        for replay in &mut both {
            repeat_acts(run, replay, end);
        }
        Ok(both)
    }
}

/// Repeats the acts of `model` in the new run `copy`, and plays that on to the time `end`. Returns how many acts were
/// left out, because they were not possible there or their message was never sent.
pub fn repeat_acts(model: &Session, copy: &mut Session, end: Micros) -> usize {
    let script = model.script();
    let event_at = |entry: &Entry| model.state_after(entry.step).at.event_at;
    // Each act is paired with whether it came before an event that was due at the same time.
    let acts: Vec<_> = script.0.iter().map(|entry| (entry, event_at(entry) == Some(entry.at))).collect();
    copy.set_questions(false);
    let first_steps = (0, 0);
    let mut mirror = Mirror::new(model, &acts, first_steps);
    while mirror.has_acts() && mirror.step(copy, end, UNCHANGED) {}
    copy.advance(end, STEPS_MAX);
    mirror.take_missing().len()
}
