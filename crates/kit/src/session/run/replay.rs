//! Opening a link a few steps at a time, so that a page stays responsive and its reader can stop.

use super::link::Shared;
use super::session::Session;
use crate::session::api::limits::STEPS_MAX;
use crate::session::world::state::State;
use engine::sim::Micros;

/// The progress of opening a link. The run is played to its `end`, so that the timeline is complete, and then returns
/// to the `shared` position. Both are a step count and a time.
pub(super) struct Replay {
    shared: (u32, Micros),
    end: (u32, Micros),
    /// The state at the shared moment, once it is passed. Seeking back to it could take long.
    shared_state: Option<State>,
}

impl Session {
    /// The run at the moment that its link shared.
    pub(super) fn replayed(mut self) -> Self {
        while self.replay_step() {}
        self
    }

    /// Gives a run in which nothing has happened yet the acts and the moments of a link.
    pub fn follow(&mut self, shared: Shared) {
        self.branches[0].script = shared.script;
        let steps = shared.steps_known.max(shared.step).min(STEPS_MAX);
        self.replay =
            Some(Replay { shared: (shared.step, shared.now), end: (steps, shared.known_until), shared_state: None });
    }

    /// Takes one step of a link that was only loaded, and gives the progress in percent. `None` once the run is at the
    /// shared moment; nothing else may move it until then.
    pub fn replay(&mut self) -> Option<u32> {
        self.replay_step();
        let replay = self.replay.as_ref()?;
        // The page shows the digest at once, and that of a long run takes a while.
        if replay.shared_state.is_none() {
            self.digest();
        }
        Some(self.state.at.steps * 100 / replay.end.0.max(1))
    }

    /// Takes one step of the link. After the last, it returns to the shared moment and gives false.
    fn replay_step(&mut self) -> bool {
        let steps = self.state.at.steps;
        let Some(replay) = &mut self.replay else {
            return false;
        };
        let ((shared_step, shared_at), (end_step, end_at)) = (replay.shared, replay.end);
        if steps == shared_step {
            replay.shared_state = Some(self.state.clone());
        }
        if steps < end_step && self.step() {
            return true;
        }
        self.wait_until(end_at);
        if let Some(state) = self.replay.take().and_then(|replay| replay.shared_state) {
            self.state = state;
        }
        self.wait_until(shared_at);
        false
    }
}
