//! Plays a copy of a run on without further acts, to see what will happen instead of predicting it.
//!
//! A *round* is the time in which a request can be expected to end: the lesson's pace, and some trips over the slowest
//! link. The *span* is how far ahead a statement about the future reaches.

use super::session::Session;
use crate::session::api::limits::WORK_STRIDE;
use crate::session::view::fault_labels::mean_latency;
use engine::sim::{Micros, NodeId, Power};

const STEPS_MAX: u32 = 20_000;
const WORK_MAX: u64 = 2 * WORK_STRIDE;
const TRIPS_PER_ROUND: u64 = 4;
const ROUNDS_PER_SPAN: u64 = 16;

/// Why [`Future::play_until`] has returned.
#[derive(Copy, Clone, PartialEq)]
pub(crate) enum Halt {
    Arrived,
    /// It was time to stop. The next call goes on from there.
    Interrupted,
    /// The copy has used up its steps or its work.
    Exhausted,
}

/// A copy of a run.
pub(crate) struct Future {
    pub run: Session,
    steps_left: u32,
    work_max: u64,
}

impl Future {
    /// Starts at the time `at`, or at the run's present if that is earlier. The branch's remaining acts still happen.
    pub(crate) fn of_branch(run: &Session, at: Micros) -> Self {
        let mut copy = run.fork();
        if at < copy.now {
            copy.take_back(run.steps_at(at), at);
        }
        let script = &run.branch().script;
        copy.plan(&script.0[script.count_before(copy.state.at.steps)..]);
        Self::new(copy)
    }

    /// It has no verdicts, since the monitors take much of a step's time.
    pub fn new(mut run: Session) -> Self {
        run.state.world.drop_monitors();
        Self::monitored(run)
    }

    pub fn monitored(run: Session) -> Self {
        Self { steps_left: STEPS_MAX, work_max: run.state.work() + WORK_MAX, run }
    }

    /// Takes the steps up to the time `until`, and calls `after_step` after each.
    pub fn play_until(
        &mut self,
        until: Micros,
        time_to_stop: &dyn Fn() -> bool,
        after_step: &mut dyn FnMut(&Session),
    ) -> Halt {
        while self.run.next_at().is_some_and(|at| at <= until) {
            if time_to_stop() {
                return Halt::Interrupted;
            }
            if self.steps_left == 0 || self.run.state.work() > self.work_max || !self.run.step() {
                return Halt::Exhausted;
            }
            self.steps_left -= 1;
            after_step(&self.run);
        }
        self.run.set_now(until.max(self.run.now));
        Halt::Arrived
    }
}

impl Session {
    pub(crate) fn round(&self) -> Micros {
        let (world, network) = (&self.state.world, self.state.world.network());
        let links = network.special().map(|(.., link)| link).chain([network.default_settings()]);
        let slowness = world.ids().filter_map(|id| Some(world.condition(id)?.slow));
        let slowest = links.map(|link| mean_latency(link.latency)).chain(slowness).max().unwrap_or_default();
        self.pace() + Micros(TRIPS_PER_ROUND * slowest.0)
    }

    pub(crate) fn span(&self) -> Micros {
        rounded_down(Micros(self.round().0.saturating_mul(ROUNDS_PER_SPAN)))
    }

    pub(crate) fn is_running(&self, id: NodeId) -> bool {
        self.state.world.condition(id).is_some_and(|it| matches!(it.power, Power::Up))
    }

    /// Whether some link loses messages by chance, so that a request at another moment may fare otherwise.
    pub(crate) fn has_lossy_link(&self) -> bool {
        let network = self.state.world.network();
        let mut links = network.special().map(|(.., link)| link).chain([network.default_settings()]);
        links.any(|link| link.loss_ppm > 0)
    }
}

/// To one significant digit.
pub(crate) fn rounded_down(span: Micros) -> Micros {
    Micros(span.0 - span.0 % 10_u64.pow(span.0.max(1).ilog10()))
}
