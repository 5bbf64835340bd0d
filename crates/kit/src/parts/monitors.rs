//! Monitors built from functions, and queries on a step's records.

use core::hash::{Hash, Hasher};
use engine::checks::{Kind, Monitor, Signal, Watch, sometimes};
use engine::i18n::Text;
use engine::sim::{DataLoss, Micros, NodeId, Power, Protocol, Record, RecordId, What, World};

/// A property's id, kind, name and description.
pub type PropertyRow = (&'static str, Kind, Text, Text);

/// Builds a property from its row and the monitor that checks it.
pub fn property<P: Protocol>((id, kind, name, description): PropertyRow, monitor: impl Monitor<P>) -> Watch<P> {
    Watch::new(id, kind, name, description, monitor)
}

/// The notes of a step, with the nodes that made them.
pub fn notes<P: Protocol>(records: &[Record<P>]) -> impl Iterator<Item = (NodeId, &P::Note)> {
    records.iter().filter_map(|record| match &record.what {
        What::Noted { node, note } => Some((*node, note)),
        _ => None,
    })
}

/// Whether any note of a step satisfies `predicate`.
pub fn noted<P: Protocol>(records: &[Record<P>], predicate: impl Fn(NodeId, &P::Note) -> bool) -> bool {
    find_in_notes(records, |node, note| predicate(node, note).then_some(())).is_some()
}

/// Like `find_map` over a step's notes: the first `Some` that `extract` returns.
pub fn find_in_notes<P: Protocol, T>(
    records: &[Record<P>],
    extract: impl Fn(NodeId, &P::Note) -> Option<T>,
) -> Option<T> {
    // A plain loop: it runs after every step, also in the page, which is compiled for size.
    for record in records {
        if let What::Noted { node, note } = &record.what
            && let Some(found) = extract(*node, note)
        {
            return Some(found);
        }
    }
    None
}

/// True for a node that is down.
pub fn is_down<P: Protocol>(world: &World<P>, id: NodeId) -> bool {
    let slot = world.slot(id);
    slot.is_some_and(|slot| matches!(slot.power, Power::Down(_)))
}

/// The loss of data in this step, if a disk had one.
pub fn data_loss<P: Protocol>(world: &World<P>, records: &[Record<P>]) -> Option<DataLoss> {
    world.last_data_loss().filter(|loss| records.first().is_some_and(|first| first.id <= loss.record))
}

/// A monitor that hits, with `text`, at each step that satisfies `predicate`.
pub fn event_monitor<P: Protocol>(
    text: Text,
    predicate: impl Fn(&World<P>, &[Record<P>]) -> bool + Clone + 'static,
) -> impl Monitor<P> {
    sometimes(move |world, records| predicate(world, records).then(|| text.clone()))
}

/// Observes a step and updates its memory; returning a text signals a hit.
type Observe<P, M> = fn(&mut M, &World<P>, &[Record<P>]) -> Option<Text>;

/// A monitor whose hits come from a function with a memory of earlier steps.
pub fn stateful_monitor<P: Protocol, M: Default + Clone + Hash + 'static>(observe: Observe<P, M>) -> impl Monitor<P> {
    Remember { memory: M::default(), observe }
}

/// Like [`stateful_monitor`], but steps without notes may be skipped: see [`Monitor::NEEDS_NOTES`].
pub fn stateful_note_monitor<P: Protocol, M: Default + Clone + Hash + 'static>(
    observe: Observe<P, M>,
) -> impl Monitor<P> {
    NotesOnly(stateful_monitor(observe))
}

/// Runs `monitor` until `breach` hits. The harm of a broken assumption can show much later, so it then stays quiet for good.
pub fn quiet_after<P: Protocol>(breach: impl Monitor<P>, monitor: impl Monitor<P>) -> impl Monitor<P> {
    QuietAfter { breach, monitor, is_quiet: false }
}

#[derive(Clone, Hash)]
struct QuietAfter<B, M> {
    breach: B,
    monitor: M,
    is_quiet: bool,
}

impl<P: Protocol, B: Monitor<P>, M: Monitor<P>> Monitor<P> for QuietAfter<B, M> {
    fn observe(&mut self, world: &World<P>, records: &[Record<P>]) -> Signal {
        self.is_quiet = self.is_quiet || matches!(self.breach.observe(world, records), Signal::Hit(_));
        if self.is_quiet { Signal::Quiet } else { self.monitor.observe(world, records) }
    }
}

#[derive(Clone, Hash)]
struct NotesOnly<M>(M);

impl<P: Protocol, M: Monitor<P>> Monitor<P> for NotesOnly<M> {
    const NEEDS_NOTES: bool = true;

    fn observe(&mut self, world: &World<P>, records: &[Record<P>]) -> Signal {
        self.0.observe(world, records)
    }
}

#[derive(Clone)]
pub(super) struct Remember<M, F> {
    pub memory: M,
    pub observe: F,
}

/// The address of a function is no part of a state.
impl<M: Hash, F> Hash for Remember<M, F> {
    fn hash<H: Hasher>(&self, hasher: &mut H) {
        self.memory.hash(hasher);
    }
}

impl<P: Protocol, M: Clone + Hash + 'static, F> Monitor<P> for Remember<M, F>
where
    F: Fn(&mut M, &World<P>, &[Record<P>]) -> Option<Text> + Clone + 'static,
{
    fn observe(&mut self, world: &World<P>, records: &[Record<P>]) -> Signal {
        (self.observe)(&mut self.memory, world, records).map_or(Signal::Quiet, Signal::Hit)
    }
}

/// A monitor that hits once `holds` has been true without interruption for `span`.
pub fn lasting<P: Protocol>(span: Micros, text: Text, holds: fn(&World<P>) -> bool) -> impl Monitor<P> {
    Lasting { span, text, holds, since: None }
}

struct Lasting<P: Protocol> {
    span: Micros,
    text: Text,
    holds: fn(&World<P>) -> bool,
    since: Option<Micros>,
}

impl<P: Protocol> Clone for Lasting<P> {
    fn clone(&self) -> Self {
        Self { text: self.text.clone(), ..*self }
    }
}

/// Only `since` changes during a run, so only it is hashed.
impl<P: Protocol> Hash for Lasting<P> {
    fn hash<H: Hasher>(&self, hasher: &mut H) {
        self.since.hash(hasher);
    }
}

impl<P: Protocol> Monitor<P> for Lasting<P> {
    fn observe(&mut self, world: &World<P>, _: &[Record<P>]) -> Signal {
        if !(self.holds)(world) {
            self.since = None;
            return Signal::Quiet;
        }
        let since = *self.since.get_or_insert(world.now());
        if world.now() - since < self.span {
            return Signal::Quiet;
        }
        Signal::Hit(self.text.clone())
    }

    fn wait(&self) -> Option<(Micros, Option<Micros>)> {
        Some((self.span, self.since))
    }
}

/// A liveness monitor. It hits when `seen` finds progress in a step, and starts over after each fault or repair. If
/// `seen` looks only at the world, the property counts as met only while `seen` finds something.
pub fn progress_monitor<P: Protocol>(seen: fn(&World<P>, &[Record<P>]) -> Option<Text>) -> impl Monitor<P> {
    Progress { last_fault: None, seen }
}

struct Progress<P: Protocol> {
    last_fault: Option<RecordId>,
    seen: fn(&World<P>, &[Record<P>]) -> Option<Text>,
}

impl<P: Protocol> Clone for Progress<P> {
    fn clone(&self) -> Self {
        Self { ..*self }
    }
}

/// The address of a function is no part of a state.
impl<P: Protocol> Hash for Progress<P> {
    fn hash<H: Hasher>(&self, hasher: &mut H) {
        self.last_fault.hash(hasher);
    }
}

impl<P: Protocol> Monitor<P> for Progress<P> {
    fn observe(&mut self, world: &World<P>, records: &[Record<P>]) -> Signal {
        if world.last_fault() != self.last_fault {
            self.last_fault = world.last_fault();
            return Signal::Reset;
        }
        (self.seen)(world, records).map_or(Signal::Quiet, Signal::Hit)
    }
}

/// A liveness monitor for a state that must still hold at the end of a run. It hits when `holds` becomes true, and
/// starts over when it becomes false.
pub fn settles<P: Protocol>(text: Text, holds: fn(&World<P>) -> bool) -> impl Monitor<P> {
    Settles { text, holds, has_held: false }
}

#[derive(Clone)]
struct Settles<P: Protocol> {
    text: Text,
    holds: fn(&World<P>) -> bool,
    has_held: bool,
}

impl<P: Protocol> Hash for Settles<P> {
    fn hash<H: Hasher>(&self, hasher: &mut H) {
        self.has_held.hash(hasher);
    }
}

impl<P: Protocol> Monitor<P> for Settles<P> {
    fn observe(&mut self, world: &World<P>, _: &[Record<P>]) -> Signal {
        let holds = (self.holds)(world);
        match (core::mem::replace(&mut self.has_held, holds), holds) {
            (true, false) => Signal::Reset,
            (false, true) => Signal::Hit(self.text.clone()),
            _ => Signal::Quiet,
        }
    }
}

/// The cost that a step is charged for a monitor that scans all messages in flight: see
/// [`crate::session::Claims::step_work`].
pub fn flight_scan<P: Protocol>(world: &World<P>) -> u64 {
    world.in_flight().len() as u64 / 32
}
