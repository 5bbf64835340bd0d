//! Model checking for a lesson: a breadth-first search of every run within the budgets, until a property is violated.
//!
//! A `Start` is where the search begins, and its `moment` is the world with its monitors there. `Worlds` is the
//! engine's model of the states that follow.

use super::moment::{LessonSpec, Typed, requests};
use super::start::{BOOTED, Start};
use crate::session::api::limits::LinkError;
use crate::session::lesson::params::{ParamError, Params};
use crate::session::lesson::traits::Taught;
use core::ops::Range;
use engine::checks::{Kind, Verdict};
use engine::explore::{
    Act, Bounds, Budgets, Expanded, FanOut, Known, Offers, Progress, Search, Situation, Stopped, Walker, Worlds,
};
use engine::i18n::Text;
use engine::sim::{Lie, Micros, NodeId, Protocol, World};
use std::sync::Arc;

/// The settings of a search.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct ExploreAsk {
    /// The seed of the run.
    pub seed: u64,
    /// How many faults, requests and other events of each kind a run may have.
    pub budgets: Budgets,
    /// How far to search.
    pub bounds: Bounds,
    /// The single property to check; if absent, all are checked. Checking only one leaves fewer distinct states.
    pub property: Option<String>,
}

/// The result of a search.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct ExploreOutcome {
    /// Why it stopped.
    pub stopped: Stopped,
    /// How far it came.
    pub progress: Progress,
    /// The properties checked, each with the shortest path to its finding.
    pub properties: Vec<(&'static str, Kind, Option<ExploreFind>)>,
    /// The properties that were not claimed in some state, because an assumption was broken on the way to it.
    pub unclaimed: Vec<&'static str>,
}

/// The nearest state that violates an *always* or witnesses a *sometimes*.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct ExploreFind {
    /// How many things happened on the way: arrivals, timers, faults, requests.
    pub actions: u32,
    /// How many of them are inputs; the others came about by themselves.
    pub inputs: u32,
    /// How many steps the run has.
    pub steps: u32,
    /// When it ends.
    pub at: Micros,
    /// A description of the finding.
    pub why: Text,
    /// The run as the value of `run=` in a page address.
    pub link: Result<String, LinkError>,
}

/// Explores the states that a lesson's world can reach once its nodes have started: see [`engine::explore::Worlds`].
/// `on_progress` is called with the progress of the search, and may stop it.
pub fn explore<L: Taught>(
    params: &Params,
    settings: &ExploreAsk,
    on_progress: &mut dyn FnMut(&Progress) -> Option<Stopped>,
) -> Result<ExploreOutcome, ParamError> {
    let start = Start::new(LessonSpec::of::<L>(), params, settings.seed, BOOTED)?;
    Ok(start.moment.explore(&start, settings, on_progress))
}

/// Explores the states reachable from the moment at which a run was shared, given as the value of `run=`.
pub fn explore_link<L: Taught>(
    link: &str,
    settings: &ExploreAsk,
    on_progress: &mut dyn FnMut(&Progress) -> Option<Stopped>,
) -> Result<ExploreOutcome, LinkError> {
    let start = Start::of_link::<L>(link)?;
    Ok(start.moment.explore(&start, settings, on_progress))
}

/// The same as [`explore`], with parts of the search done by `fan`, which may do several at once.
pub fn explore_on<L: Taught>(
    params: &Params,
    settings: &ExploreAsk,
    on_progress: &mut dyn FnMut(&Progress) -> Option<Stopped>,
    fan: FanOut<'_>,
) -> Result<ExploreOutcome, ParamError> {
    let start = Start::new(LessonSpec::of::<L>(), params, settings.seed, BOOTED)?;
    let params = &start.params;
    Ok(on_threads(&start, &|| Typed::<L>::begin(params, settings.seed, BOOTED), settings, on_progress, fan))
}

/// Like [`explore_on`], for the nearest state in which the property of `settings` is not claimed, and in fact broken.
/// `None` if its monitors cannot tell that.
pub fn explore_in_fact<L: Taught>(
    params: &Params,
    settings: &ExploreAsk,
    on_progress: &mut dyn FnMut(&Progress) -> Option<Stopped>,
    fan: FanOut<'_>,
) -> Option<ExploreOutcome> {
    let start = Start::new(LessonSpec::of::<L>(), params, settings.seed, BOOTED).ok()?;
    let (params, only) = (&start.params, settings.property.as_deref());
    let begin = || Typed::<L>::begin(params, settings.seed, BOOTED).broken_in_fact(only);
    begin()?;
    Some(on_threads(&start, &|| begin().expect("it begins alike each time"), settings, on_progress, fan))
}

/// Threads cannot share monitors, so each part of the search calls `moment` for its own.
fn on_threads<L: Taught>(
    start: &Start,
    moment: &(dyn Fn() -> Typed<L> + Sync),
    settings: &ExploreAsk,
    on_progress: &mut dyn FnMut(&Progress) -> Option<Stopped>,
    fan: FanOut<'_>,
) -> ExploreOutcome {
    let servers = fallible_nodes(start);
    // All threads mark here the properties whose assumptions were broken in some state.
    let unclaimed = Arc::default();
    let begin = || worlds(&moment(), servers.clone(), settings).marking(Arc::clone(&unclaimed));
    let worlds = begin();
    let mut search = Search::new(&worlds, settings.bounds);
    let expand = |known: &Known<'_>, states: Range<u32>| -> Expanded {
        let worlds = begin();
        let mut walker = Walker::new(&worlds, &settings.bounds);
        states.map(|state| walker.expand(known, state)).collect()
    };
    let stopped = search.run_on(fan, &expand, on_progress);
    outcome(start, &worlds, &search, stopped)
}

/// Explores the states that are reachable from `moment`, on one thread.
pub(super) fn from<L: Taught>(
    moment: &Typed<L>,
    start: &Start,
    settings: &ExploreAsk,
    on_progress: &mut dyn FnMut(&Progress) -> Option<Stopped>,
) -> ExploreOutcome {
    let worlds = worlds(moment, fallible_nodes(start), settings);
    let mut search = Search::new(&worlds, settings.bounds);
    let stopped = search.run(on_progress);
    outcome(start, &worlds, &search, stopped)
}

fn fallible_nodes(start: &Start) -> Vec<NodeId> {
    start.ids().filter(|id| start.fails(*id)).collect()
}

/// The model of the states reachable from a moment, in which these nodes can crash.
fn worlds<L: Taught>(Typed(moment): &Typed<L>, servers: Vec<NodeId>, settings: &ExploreAsk) -> Worlds<'static, L::P> {
    let only = settings.property.as_deref();
    let first = Situation {
        world: moment.world.clone(),
        watches: moment.chosen(&|watch| only.is_none_or(|id| id == watch.id) && !watch.is_settled()),
        left: settings.budgets,
    };
    let offers = Offers {
        servers,
        requests: Box::new(requests::<L>),
        lies: Box::new(lies::<L>),
        alike: L::alike(&moment.world),
    };
    Worlds::new(first, offers)
}

fn lies<L: Taught>(world: &World<L::P>) -> Vec<(NodeId, Lie)> {
    let mut all = Vec::new();
    for id in world.ids() {
        for choice in &L::lies(world, id) {
            all.push((id, choice.lie));
        }
    }
    all
}

fn outcome<P: Protocol>(
    start: &Start,
    worlds: &Worlds<'_, P>,
    search: &Search<'_, Worlds<'_, P>>,
    stopped: Stopped,
) -> ExploreOutcome {
    let (mut properties, mut unclaimed) = (Vec::new(), Vec::new());
    for (index, property) in search.properties().iter().enumerate() {
        let find = search.found(index).map(|found| {
            let (end, acts) = worlds.replay(&found.path);
            let reached = (end.world.steps(), end.world.now());
            find(start, found.path.len(), &acts, reached, &end.watches[index].verdict)
        });
        unclaimed.extend(worlds.was_unclaimed(index).then_some(property.id));
        properties.push((property.id, property.kind, find));
    }
    ExploreOutcome { stopped, progress: search.progress(), properties, unclaimed }
}

fn find(start: &Start, actions: usize, acts: &[Act], (steps, at): (u32, Micros), verdict: &Verdict) -> ExploreFind {
    let count = |of| u32::try_from(of).unwrap_or(u32::MAX);
    ExploreFind {
        actions: count(actions),
        inputs: count(acts.len()),
        steps,
        at,
        why: match verdict {
            Verdict::Violated(_, text) | Verdict::Witnessed(_, text) => text.clone(),
            Verdict::Pending | Verdict::Holding | Verdict::Unclaimed(..) => Text::new("", ""),
        },
        link: start.shared(acts, steps, at).encode(),
    }
}
