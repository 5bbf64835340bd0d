//! [`Check::explore`]: an exhaustive search of all schedules, with a budget for each kind of fault.

use super::{Cause, Check, Holds, Report};
use crate::checks::{Kind, Verdict};
use crate::explore::{Bounds, Budgets, Model, Offers, Property, Search, Situation, Stopped, Worlds};
use crate::internal::attempt::{Origin, Watched};
use crate::sim::{Input, Protocol};

/// The seed of the world. It affects only the handlers' random numbers, because this search ignores latencies.
const SEED: u64 = 0;

impl<P: Protocol> Check<P> {
    /// Tries every order of arrivals, timers, requests and faults, shortest runs first. `budgets` limits how many
    /// timers, requests and faults one run has. See [`Worlds`] for what this proves.
    pub fn explore(&self, budgets: Budgets) -> Report {
        let (mut start, plan) = (self.start(SEED), self.plan(SEED));
        let failure = self.nondeterminism(SEED, &start.attempt(&plan.acts, plan.until, None));
        if failure.is_some() {
            return Report { failure, ..Report::default() };
        }
        start.watches.retain(|watch| watch.kind == Kind::Always);
        start.settle_nodes();
        let model = self.model(&start, budgets);
        let bounds = Bounds { states_max: self.states_max, ..Bounds::default() };
        let mut search = Search::new(&model, bounds);
        let stopped = search.run(|_| None);
        let found = (0..search.properties().len()).find_map(|index| search.found(index));
        let failure = found.map(|found| {
            let (end, acts) = model.worlds.replay(&found.path);
            let (cause, why) = match end.watches.get(found.property).map(|watch| &watch.verdict) {
                Some(Verdict::Violated(_, why)) => (Cause::Violated, &*why.en),
                _ => (Cause::Overdue, "Nothing more can happen."),
            };
            let property_and_reason = (search.properties()[found.property].id, why.to_owned());
            self.failure(cause, property_and_reason, SEED, acts, end.world.steps())
        });
        Report {
            states: search.progress().distinct,
            is_complete: stopped == Stopped::Complete,
            failure,
            ..Report::default()
        }
    }

    fn model<'a>(&'a self, start: &'a Watched<P>, budgets: Budgets) -> WorldsWithGoals<'a, P> {
        let first = Situation { world: start.world.clone(), watches: start.watches.clone(), left: budgets };
        let offers = Offers {
            servers: self.setting.servers.clone(),
            requests: Box::new(|_| self.setting.requests.clone()),
            lies: Box::new(|_| Vec::new()),
            alike: Vec::new(),
        };
        WorldsWithGoals {
            worlds: Worlds::new(first, offers),
            start,
            goals: &self.goals,
            has_requests: !self.setting.requests.is_empty(),
        }
    }
}

/// A protocol's state space, with liveness turned into safety: each *eventually* (a goal) must hold in every quiescent
/// state. The goals are numbered after the watches.
struct WorldsWithGoals<'a, P: Protocol> {
    worlds: Worlds<'a, P>,
    start: &'a Watched<P>,
    goals: &'a [(&'static str, Holds<P>)],
    has_requests: bool,
}

impl<P: Protocol> WorldsWithGoals<'_, P> {
    /// Whether no request is left to make, no event is pending, and no fault is in effect.
    fn is_quiescent(&self, state: &Situation<P>) -> bool {
        let may_request = self.has_requests && state.left.requests > 0;
        !may_request && state.world.next_at().is_none() && self.start.is_calm(&state.world)
    }
}

impl<P: Protocol> Model for WorldsWithGoals<'_, P> {
    type State = Situation<P>;
    type Action = Input;

    fn initial(&self) -> Vec<Situation<P>> {
        self.worlds.initial()
    }

    fn actions(&self, state: &Situation<P>, actions: &mut Vec<Input>) {
        self.worlds.actions(state, actions);
    }

    fn next(&self, state: &Situation<P>, action: &Input) -> Option<Situation<P>> {
        self.worlds.next(state, action)
    }

    fn properties(&self) -> Vec<Property> {
        let mut all = self.worlds.properties();
        all.extend(self.goals.iter().map(|(name, _)| Property::always(name)));
        all
    }

    fn hits(&self, state: &Situation<P>, property: usize) -> bool {
        match property.checked_sub(state.watches.len()) {
            Some(goal) => self.is_quiescent(state) && !(self.goals[goal].1)(&state.world),
            None => self.worlds.hits(state, property),
        }
    }

    fn fingerprint(&self, state: &Situation<P>) -> u64 {
        self.worlds.fingerprint(state)
    }
}
