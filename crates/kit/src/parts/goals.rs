//! Goals: conditions that a run has to reach. A task has one, and so has a *refutation*, the stored run that disproves
//! a common misconception.

use super::monitors::Remember;
use super::{Setting, event_monitor, lasting};
use crate::session::{Claims, Params, Teaching};
use engine::checks::{Kind, Monitor, Watch};
use engine::i18n::Text;
use engine::sim::{Micros, Protocol, Record, World};

/// The goal of a task or a refutation.
pub fn goal<P: Protocol>(id: &'static str, monitor: impl Monitor<P>) -> Watch<P> {
    let empty = || Text::new("", "");
    Watch::new(id, Kind::Sometimes, empty(), empty(), monitor)
}

/// A goal that is the violation of a property that the lesson claims with these settings.
///
/// # Panics
/// When the lesson claims no such property then, which a test of every stored run excludes.
pub fn breaks<L: Claims>(id: &'static str, settings: &[Setting], property: &str) -> Watch<L::P> {
    let params = Params::defaults(L::PARAMS)
        .with_each(L::PARAMS, settings)
        .expect("settings by name are settings of the lesson");
    L::properties(&params)
        .into_iter()
        .find(|watch| watch.id == property)
        .map(|watch| watch.as_goal(id))
        .expect("the lesson has the properties that its tasks break")
}

/// The goal of one of the lesson's tasks, for a refutation.
///
/// # Panics
/// When the lesson has no such task, which a test of every stored run excludes.
pub fn solves<L: Teaching>(id: &'static str, task: &str) -> Watch<L::P> {
    let task = L::tasks().into_iter().find(|it| it.id == task);
    task.expect("the lesson has the tasks that its refutations solve").goal.as_goal(id)
}

/// A monitor that hits at a step for which `condition` is true.
pub fn when<P: Protocol>(condition: fn(&World<P>, &[Record<P>]) -> bool) -> impl Monitor<P> {
    event_monitor(Text::new("", ""), condition)
}

/// Like [`when`], but `condition` also gets a value that it keeps between steps.
pub fn when_remembered<P: Protocol, M: Default + Clone + core::hash::Hash + 'static>(
    condition: fn(&mut M, &World<P>, &[Record<P>]) -> bool,
) -> impl Monitor<P> {
    let observe = move |memory: &mut M, world: &World<P>, step: &[Record<P>]| {
        condition(memory, world, step).then(|| Text::new("", ""))
    };
    Remember { memory: M::default(), observe }
}

/// A monitor that hits once `holds` has been true without interruption for `span`.
pub fn when_lasting<P: Protocol>(span: Micros, holds: fn(&World<P>) -> bool) -> impl Monitor<P> {
    lasting(span, Text::new("", ""), holds)
}
