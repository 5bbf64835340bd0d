//! Shrinks a failing run of a lesson. The engine shrinks the script; this file also tries fewer nodes, and supplies the
//! correct protocol as a control for a broken variant.

use super::start::{NOT_BOOTED, Start};
use crate::session::lesson::params::{ParamKind, VARIANT};
use crate::session::lesson::rule::{RULE, rules};
use engine::explore::{Act, Planned};
use engine::internal::attempt::{Attempt, Broken};
use engine::internal::shrink::{Case, Effort, Shrinker};
use engine::sim::{Input, LinkTo, Micros, NodeId, Target};

/// The shrunk failure.
pub(super) struct Shrunk {
    pub start: Start,
    pub attempt: Attempt,
    pub broke: Broken,
}

/// A cluster of another size draws other random numbers, so this many seeds are tried for it.
const OTHER_SEEDS: u64 = 8;
/// How many of the smallest values of a range are tried.
const SMALLER_VALUES_MAX: usize = 4;
/// The value of the parameters `variant` and `rule` that selects the correct protocol.
const CORRECT: i64 = 0;

/// The values of `is_whole`.
pub(super) const WHOLE_RUN: bool = true;
pub(super) const CONTINUATION: bool = false;

/// Shrinks the acts after `start` that violate a property. Returns `None` if the same acts at the same times do not
/// violate it. `is_whole` means that the run starts from the very beginning, so fewer nodes can be tried.
pub(super) fn shrink(
    mut start: Start,
    acts: &[Act],
    broke: &Broken,
    is_whole: bool,
    effort: &mut Effort<'_>,
) -> Option<Shrunk> {
    let mut shrinker = Shrinker::new(case(&start, broke.property), acts, broke.at, effort)?;
    shrinker.leave_out();
    if is_whole {
        reduce_count(&mut shrinker, &mut start, "nodes");
        reduce_count(&mut shrinker, &mut start, "clients");
    }
    shrinker.tidy();
    let Shrinker { attempt, broke, .. } = shrinker;
    Some(Shrunk { start, attempt, broke })
}

fn case(start: &Start, property: &'static str) -> Case {
    Case {
        origin: start.moment.clone(),
        from: start.now,
        control: control_start(start).map(|control_start| control_start.moment as _),
        quiet_for: start.quiet_for(),
        property,
    }
}

/// The control run's start: the same start with the correct protocol, where this one is a broken variant.
fn control_start(start: &Start) -> Option<Start> {
    // Past steps are the variant's own; the correct protocol would have taken others. The control run is
    // possible only where the past holds nothing but the start of the nodes.
    if start.is_correct() || !start.script.is_empty() || start.now > Micros::ZERO {
        return None;
    }
    let specs = start.lesson.params;
    let mut params = start.params.with(specs, VARIANT, CORRECT).ok()?;
    if !rules(specs).is_empty() {
        params = params.with(specs, RULE, CORRECT).ok()?;
    }
    let has_booted = start.moment.steps() > 0;
    Start::new(start.lesson, &params, start.seed, has_booted).ok()
}

/// Tries smaller values of a node-count parameter, smallest first.
fn reduce_count(shrinker: &mut Shrinker, start: &mut Start, key: &str) {
    let specs = start.lesson.params;
    let Some(spec) = specs.iter().find(|spec| spec.key == key) else {
        return;
    };
    let current = start.params.get(specs, key);
    let mut values: Vec<i64> = match &spec.kind {
        ParamKind::Choice(choices) => choices.iter().map(|choice| choice.value).collect(),
        ParamKind::Range(low, _, _) => (*low..current).take(SMALLER_VALUES_MAX).collect(),
        ParamKind::Flag | ParamKind::Span(..) | ParamKind::Rule(..) => Vec::new(),
    };
    values.retain(|value| *value < current && (start.lesson.offers)(&start.params, key, *value));
    engine::sim::sort_few(&mut values);
    for value in values {
        if let Some(smaller) = smaller(shrinker, start, key, value) {
            *start = smaller;
            return shrinker.leave_out();
        }
    }
}

/// The start with this value, if the renumbered acts still violate the property there with some seed.
fn smaller(shrinker: &mut Shrinker, start: &Start, key: &str, value: i64) -> Option<Start> {
    let params = start.params.with(start.lesson.params, key, value).ok()?;
    let original_seed = start.seed;
    for seed in core::iter::once(original_seed).chain((0..OTHER_SEEDS).filter(|seed| *seed != original_seed)) {
        if shrinker.effort.is_spent() {
            break;
        }
        let other = Start::new(start.lesson, &params, seed, NOT_BOOTED).ok()?;
        let acts = Renumber::between(start, &other).acts(&shrinker.acts);
        if shrinker.moves_to(case(&other, shrinker.broke.property), acts) {
            return Some(other);
        }
    }
    None
}

/// Maps the nodes of a world to those of a smaller world of the same lesson.
struct Renumber {
    /// The counterpart of each node, in order.
    to: Vec<Option<NodeId>>,
}

impl Renumber {
    /// Servers are mapped to servers and clients to clients, by their order.
    fn between(from: &Start, to: &Start) -> Self {
        let split =
            |start: &Start| -> (Vec<NodeId>, Vec<NodeId>) { start.ids().partition(|id| start.moment.is_server(*id)) };
        let (servers, others) = split(from);
        let (new_servers, new_others) = split(to);
        let index = |ids: &[NodeId], id: NodeId| ids.iter().position(|known| *known == id);
        let counterpart = |id: NodeId| match index(&servers, id) {
            Some(index) => new_servers.get(index).copied(),
            None => new_others.get(index(&others, id)?).copied(),
        };
        Self { to: from.ids().map(counterpart).collect() }
    }

    fn node(&self, id: NodeId) -> Option<NodeId> {
        *self.to.get(usize::from(id.0))?
    }

    fn acts(&self, acts: &[Planned]) -> Vec<Planned> {
        let act = |act: &Planned| Some(Planned { input: self.input(&act.input)?, ..act.clone() });
        acts.iter().filter_map(act).collect()
    }

    /// The input in the smaller world; `None` when it names a node that the smaller world lacks.
    fn input(&self, input: &Input) -> Option<Input> {
        Some(match input {
            Input::Node(Target::Node(id), fault) => Input::node(self.node(*id)?, *fault),
            Input::Cut(from, to) => Input::Cut(self.node(*from)?, self.node(*to)?),
            Input::Heal(from, to) => Input::Heal(self.node(*from)?, self.node(*to)?),
            Input::Partition(groups) => {
                let group =
                    |group: &Vec<NodeId>| -> Vec<NodeId> { group.iter().filter_map(|id| self.node(*id)).collect() };
                Input::Partition(groups.iter().map(group).collect())
            }
            Input::Link(links, change) => {
                let links = match links {
                    LinkTo::OneWay(from, to) => LinkTo::OneWay(self.node(*from)?, self.node(*to)?),
                    LinkTo::All => LinkTo::All,
                };
                Input::Link(links, *change)
            }
            Input::FireTimer(id, timer) => Input::FireTimer(self.node(*id)?, timer.clone()),
            Input::Request(id, request) => Input::Request(self.node(*id)?, request.clone()),
            other => other.clone(),
        })
    }
}
