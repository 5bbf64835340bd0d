//! Hides the protocol's types of a playground behind a trait object, so that its player is compiled only once.

use super::monitored::Typed;
use super::state::State;
use super::trace::Trace;
use crate::session::lesson::playground::{Outcome, Plan, Played, Playground, Sentence};
use crate::session::lesson::traits::Taught;
use core::any::Any;
use engine::i18n::Lang;
use engine::sim::{Input, World};

/// See [`Playground`]. The two states are the start, and a later one of the same trace.
pub(crate) trait AnyPlayground {
    fn plan(&self) -> &Plan;
    /// The input that the lesson's function with the index `offer` computes in this state.
    fn input(&self, offer: usize, state: &State) -> Option<Input>;
    fn outcome(&self, states: [&State; 2], trace: &dyn Trace, lang: Lang) -> Outcome;
    fn explain(&self, states: [&State; 2], trace: &dyn Trace, lang: Lang) -> Vec<Sentence>;
}

pub(super) struct TypedPlayground<L: Taught>(pub Playground<L::P>);

pub(super) fn world<L: Taught>(state: &State) -> &World<L::P> {
    let typed = (&*state.world as &dyn Any).downcast_ref::<Typed<L>>();
    &typed.expect("a run has the state of its own lesson").world
}

pub(super) fn played<'a, L: Taught>([start, now]: [&'a State; 2], trace: &'a dyn Trace) -> Played<'a, L::P> {
    let records = trace.typed::<L>().0.range(start.at.records, now.at.records);
    Played { start: world::<L>(start), world: world::<L>(now), records: records.collect() }
}

impl<L: Taught> AnyPlayground for TypedPlayground<L> {
    fn plan(&self) -> &Plan {
        &self.0.plan
    }

    fn input(&self, offer: usize, state: &State) -> Option<Input> {
        self.0.offers[offer](world::<L>(state))
    }

    fn outcome(&self, states: [&State; 2], trace: &dyn Trace, lang: Lang) -> Outcome {
        (self.0.outcome)(&played::<L>(states, trace), lang)
    }

    fn explain(&self, states: [&State; 2], trace: &dyn Trace, lang: Lang) -> Vec<Sentence> {
        (self.0.explain)(&played::<L>(states, trace), lang)
    }
}
