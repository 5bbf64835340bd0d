//! One run of the guided search: a world, the acts that led to it, and those that are still to come.

use super::branch::{Branch, Deed, Event};
use super::shape::{Numbers, join};
use crate::explore::{Planned, fingerprint};
use crate::sim::{Input, Micros, NodeId, Power};
use std::rc::Rc;

/// An act, with those before it. Runs that branch from one world share them.
struct Past {
    act: Planned,
    before: Option<Rc<Past>>,
}

/// What the search knows of a node.
#[derive(Copy, Clone, Default)]
struct Summary {
    role: u64,
    disk: Numbers,
    /// Whether `role` and `disk` were read after its last step.
    is_current: bool,
    /// Whether it waits for the answer to a request.
    is_busy: bool,
}

pub(super) struct Run {
    pub world: Box<dyn Branch>,
    /// No act comes before this time.
    from: Micros,
    past: Option<Rc<Past>>,
    pub acts: usize,
    /// The steps since the root.
    pub depth: u64,
    /// The acts to come, in order of time.
    pub agenda: Vec<Planned>,
    /// The events at which a fault may still strike.
    pub targets: Vec<Event>,
    nodes: Vec<Summary>,
}

impl Clone for Run {
    fn clone(&self) -> Self {
        let (agenda, targets, nodes) = (self.agenda.clone(), self.targets.clone(), self.nodes.clone());
        Self { world: self.world.fork(), past: self.past.clone(), agenda, targets, nodes, ..*self }
    }
}

impl Run {
    pub fn new(world: Box<dyn Branch>, from: Micros, node_count: usize) -> Self {
        let nodes = vec![Summary::default(); node_count];
        Self { world, from, past: None, acts: 0, depth: 0, agenda: Vec::new(), targets: Vec::new(), nodes }
    }

    pub fn now(&self) -> Micros {
        self.world.now().max(self.from)
    }

    pub fn is_busy(&self, client: NodeId) -> bool {
        self.nodes[client.index()].is_busy
    }

    /// Plans an act for this much later.
    pub fn later(&mut self, after: Micros, input: Input) {
        let at = self.now() + after;
        self.agenda.insert(self.agenda.partition_point(|act| act.at <= at), Planned::once(at, input));
    }

    /// Applies an act. False if the world refuses it.
    pub fn act(&mut self, act: Planned, events: &mut Vec<Event>) -> bool {
        if !self.world.apply(&act.input, act.at, events) {
            return false;
        }
        self.acts += 1;
        self.past = Some(Rc::new(Past { act, before: self.past.take() }));
        true
    }

    pub fn script(&self) -> Vec<Planned> {
        let past = core::iter::successors(self.past.as_deref(), |past| past.before.as_deref());
        let mut acts = Vec::from_iter(past.map(|past| past.act.clone()));
        acts.reverse();
        acts
    }

    /// Takes in the events of a step. Returns whether the step is worth saving: one with a note, a boot or a reply.
    pub fn follow(&mut self, events: &[Event]) -> bool {
        self.depth += 1;
        let mut is_notable = false;
        for event in events {
            let node = &mut self.nodes[event.node.index()];
            node.is_current = false;
            if matches!(event.deed, Deed::Booted | Deed::Invoked | Deed::Replied) {
                node.is_busy = event.deed == Deed::Invoked;
            }
            if matches!(event.deed, Deed::Booted | Deed::Sent(_) | Deed::Noted) {
                self.targets.push(*event);
            }
            is_notable |= matches!(event.deed, Deed::Booted | Deed::Noted | Deed::Replied);
        }
        is_notable
    }

    /// The world's key in the archive: the servers' roles and how their disks compare, whichever server has which.
    pub fn key(&mut self, servers: &[NodeId]) -> u64 {
        for id in servers {
            let node = &mut self.nodes[id.index()];
            if !node.is_current {
                (node.disk, node.is_current) = (self.world.disk(*id), true);
                // A server that is down keeps its last role, so that a crash alone makes no new key.
                if !matches!(self.world.power(*id), Power::Down(_)) {
                    node.role = self.world.role(*id);
                }
            }
        }
        let summaries = || servers.iter().map(|id| &self.nodes[id.index()]);
        let mut key = 0_u64;
        for Summary { role, disk, .. } in summaries() {
            let (mut is_newest, mut longer, mut equal) = (true, 0, 0);
            for other in summaries() {
                is_newest &= other.disk.first <= disk.first;
                longer += u64::from(other.disk.count > disk.count);
                equal += u64::from(other.disk.rest == disk.rest);
            }
            key = key.wrapping_add(fingerprint::of(&join(join(join(*role, is_newest.into()), longer), equal)));
        }
        key
    }
}
