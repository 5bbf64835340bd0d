//! *Replay without …*: the same faults, on a system that lacks something.

use crate::session::api::limits::STEPS_MAX;
use crate::session::api::session::Session;
use crate::session::lesson::declarations::Without;
use crate::session::lesson::params::{ParamError, Params};
use crate::session::run::any_run::AnyRun;
use crate::session::run::mirror::{Mirror, UNCHANGED};
use crate::session::script::Entry;

/// Starts a run of a lesson.
type Open = fn(Params, u64) -> Result<Box<dyn Session>, ParamError>;

impl Without {
    /// Replays the seed and the acts of `run` in two new runs, and returns both at their end: first with the same
    /// parameters, then without the safeguard.
    pub fn both(&self, run: &dyn Session, open: Open) -> Result<[Box<dyn Session>; 2], ParamError> {
        let params_without = run.params().with_each(run.param_specs(), self.params)?;
        let mut both = [open(run.params().clone(), run.seed())?, open(params_without, run.seed())?];
        let (script, end) = (run.script(), run.status().now + self.after);
        let event_at =
            |entry: &Entry| AnyRun::of(run).map_or(Some(entry.at), |it| it.state_after(entry.step).at.event_at);
        // Each act is paired with whether it came before an event that was due at the same time.
        let acts: Vec<_> = script.0.iter().map(|entry| (entry, event_at(entry) == Some(entry.at))).collect();
        for replay in &mut both {
            replay.set_questions(false);
            let first_steps = (0, 0);
            let mut mirror = Mirror::new(run, &acts, first_steps);
            // An act on a message that this run never sends is left out.
            while mirror.has_acts() && mirror.step(&mut **replay, end, UNCHANGED) {}
            replay.advance(end, STEPS_MAX);
        }
        Ok(both)
    }
}
