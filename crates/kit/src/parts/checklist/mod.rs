//! A task's goal as a checklist: the same lines grade a run and are shown to the learner.

mod lines;
mod syntax;

pub use lines::{LineKind, Lines};

use core::hash::{Hash, Hasher};
use engine::checks::{Monitor, Signal, TaskCondition, Watch};
use engine::i18n::{Lang, Text};
use engine::sim::{Micros, Protocol, Record, World};
use lines::History;

/// What the lines of a [`checklist`](crate::checklist!) need to know of a run's past. It rewinds with the world.
pub trait Memory<P: Protocol>: Default + Clone + Hash + 'static {
    /// Takes note of a step, before the lines are checked.
    fn observe(&mut self, world: &World<P>, step: &[Record<P>]);
}

impl<P: Protocol> Memory<P> for () {
    fn observe(&mut self, _: &World<P>, _: &[Record<P>]) {}
}

/// Gives a checklist's lines, from the last to the first.
type List<P, M> = fn(&World<P>, &[Record<P>], &M, &mut Lines);

/// The monitor that [`checklist`](crate::checklist!) makes.
#[doc(hidden)]
pub struct Checklist<P: Protocol, M> {
    list: List<P, M>,
    memory: M,
    grader: Grader<P>,
}

/// The part of a checklist that is compiled once for a lesson, and not for each of its memories.
#[derive(Clone)]
struct Grader<P: Protocol> {
    history: History,
    /// The property that must be broken as well.
    property: Option<Box<Watch<P>>>,
}

impl<P: Protocol> Grader<P> {
    #[inline(never)]
    fn grade(&mut self, world: &World<P>, step: &[Record<P>], lines: Lines) -> Signal {
        let mut is_met = lines.conclude(&mut self.history);
        if let Some(property) = &mut self.property {
            Watch::observe_all(core::slice::from_mut(&mut **property), world, step);
            is_met &= property.is_settled();
        }
        if is_met { Signal::Hit(Text::new("", "")) } else { Signal::Quiet }
    }
}

impl<P: Protocol, M: Memory<P>> Checklist<P, M> {
    pub fn new(list: List<P, M>) -> Self {
        Self { list, memory: M::default(), grader: Grader { history: History::default(), property: None } }
    }

    /// A goal that has the violation of a property as its last line: see [`crate::breaks`].
    pub fn leading_to(mut self, property: Watch<P>) -> Watch<P> {
        let id = property.id;
        let name = property.name.clone();
        self.grader.property = Some(Box::new(property));
        let mut goal = super::goal(id, self);
        goal.name = name;
        goal
    }
}

impl<P: Protocol, M: Clone> Clone for Checklist<P, M> {
    fn clone(&self) -> Self {
        Self { list: self.list, memory: self.memory.clone(), grader: self.grader.clone() }
    }
}

/// Only a search hashes monitors, and the site searches for no task. So its download is spared this code.
impl<P: Protocol, M: Hash> Hash for Checklist<P, M> {
    fn hash<H: Hasher>(&self, hasher: &mut H) {
        if cfg!(feature = "split") {
            unreachable!("the site's build cannot search for a task");
        }
        self.memory.hash(hasher);
        self.grader.history.hash(hasher);
        if let Some(property) = &self.grader.property {
            property.hash_memory(hasher);
        }
    }
}

impl<P: Protocol, M: Memory<P>> Monitor<P> for Checklist<P, M> {
    fn observe(&mut self, world: &World<P>, step: &[Record<P>]) -> Signal {
        self.memory.observe(world, step);
        let mut lines = Lines::new(self.grader.history, world.now(), None);
        (self.list)(world, step, &self.memory, &mut lines);
        self.grader.grade(world, step, lines)
    }

    fn wait(&self) -> Option<(Micros, Option<Micros>)> {
        self.grader.property.as_ref()?.wait()
    }

    fn checklist(&self, world: &World<P>, lang: Lang) -> Vec<TaskCondition> {
        let mut lines = Lines::new(self.grader.history, world.now(), Some(lang));
        // The learner looks between steps, when no event is happening.
        (self.list)(world, &[], &self.memory, &mut lines);
        lines.into_shown()
    }
}
