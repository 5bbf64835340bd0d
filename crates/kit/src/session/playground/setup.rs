//! Builds a playground's two starting runs, with the safeguard and without it, by playing its prepared moves.

use crate::session::api::limits::STEPS_MAX;
use crate::session::lesson::params::{EDITION, ParamError, Params};
use crate::session::lesson::playground::{Moves, PLAYGROUND_SEED, Plan};
use crate::session::run::session::Session;
use crate::session::world::playground::AnyPlayground;

/// Starts a run of a lesson.
pub(super) type Open = fn(Params, u64) -> Result<Box<Session>, ParamError>;

pub(super) struct Setup {
    pub playground: Box<dyn AnyPlayground>,
    /// The start with the safeguard, and without it.
    pub starts: [Session; 2],
}

impl Setup {
    /// The playground that goes with a run.
    pub fn of(run: &Session, open: Open) -> Option<Self> {
        let playground = run.state.world.playground(&run.params)?;
        let (plan, specs) = (playground.plan(), run.param_specs());
        let [with, without] = plan.safeguard.settings;
        let mut with = Params::defaults(specs).with_each(specs, with).ok()?;
        // An old link to a playground stays in the edition in which it was made.
        if run.seed == PLAYGROUND_SEED && specs.iter().any(|spec| spec.key == EDITION) {
            with = with.with(specs, EDITION, run.params.get(specs, EDITION)).ok()?;
        }
        let without = with.with_each(specs, without).ok()?;
        let start = |params| {
            let mut run = *open(params, PLAYGROUND_SEED).ok()?;
            run.set_questions(false);
            for (at, offer) in &plan.start.inputs {
                run.advance(*at, STEPS_MAX);
                run.inject(playground.input(*offer, &run.state)?).ok()?;
            }
            run.advance(plan.start.span, STEPS_MAX);
            Some(run)
        };
        let starts = [start(with)?, start(without)?];
        Some(Self { playground, starts })
    }

    pub fn plan(&self) -> &Plan {
        self.playground.plan()
    }

    pub fn moves(&self, suggestion: usize) -> &Moves {
        &self.plan().suggestions[suggestion].moves
    }

    /// Whether a required suggestion follows this one.
    pub(crate) fn goes_on_after(&self, suggestion: usize) -> bool {
        let next = self.plan().suggestions.get(suggestion + 1);
        next.is_some_and(|next| !next.is_optional)
    }

    /// The side whose prepared start is a prefix of this run, if any.
    pub(crate) fn side_of(&self, run: &Session) -> Option<Side> {
        Side::BOTH.into_iter().find(|side| {
            let start = &self.starts[*side];
            let (branch, steps) = (run.branch(), start.state.at.steps);
            start.has_same_setup(run)
                && branch.steps >= steps
                && branch.script.before(steps).0 == start.branch().script.0
        })
    }
}

/// A side of the switch.
#[derive(Copy, Clone, PartialEq, Eq)]
pub(super) enum Side {
    /// With the safeguard.
    With,
    Without,
}

impl Side {
    pub const BOTH: [Self; 2] = [Self::With, Self::Without];

    pub fn other(self) -> Self {
        if self == Self::With { Self::Without } else { Self::With }
    }
}

impl<T> core::ops::Index<Side> for [T; 2] {
    type Output = T;

    fn index(&self, side: Side) -> &T {
        &self[side as usize]
    }
}
