//! A world with its watches, without the protocol's types. Only this file is compiled for each protocol.

use super::shape::{Numbers, join, shape};
use crate::checks::{Kind, Verdict, Watch};
use crate::internal::attempt::Watched;
use crate::sim::{Input, MessageId, Micros, NodeId, Payload, Power, Protocol, Record, What, World};
use std::rc::Rc;

/// What a copy of a world takes for each node, each message in flight and each watch, generously.
const PART_BYTES: usize = 600;

/// What a node has done.
#[derive(Copy, Clone)]
pub struct Event {
    pub(super) node: NodeId,
    pub(super) deed: Deed,
    /// Equal for events of one kind.
    pub(super) shape: u64,
}

#[derive(Copy, Clone, PartialEq, Eq)]
pub(super) enum Deed {
    Handled,
    Booted,
    Sent(MessageId),
    Noted,
    Invoked,
    Replied,
}

/// A message in flight.
#[derive(Copy, Clone)]
pub struct Flight {
    pub(super) id: MessageId,
    pub(super) from: NodeId,
    pub(super) to: NodeId,
    pub(super) is_held: bool,
}

/// A world that the guided search can copy, and go on from.
#[allow(missing_docs)]
pub trait Branch {
    fn fork(&self) -> Box<dyn Branch>;
    fn now(&self) -> Micros;
    fn next_at(&self) -> Option<Micros>;
    /// Takes the world's next step.
    fn step(&mut self, events: &mut Vec<Event>);
    /// False if the input is refused.
    fn apply(&mut self, input: &Input, at: Micros, events: &mut Vec<Event>) -> bool;
    /// The property that has been violated.
    fn violated(&self) -> Option<&'static str>;
    fn power(&self, id: NodeId) -> Power;
    fn flights(&self) -> Vec<Flight>;
    fn requests(&self) -> Vec<(NodeId, Payload)>;
    /// A bit for each kind of timer that the node has armed. They stand for its role.
    fn role(&self, id: NodeId) -> u64;
    fn disk(&self, id: NodeId) -> Numbers;
    /// An estimate of the memory of a copy.
    fn bytes(&self) -> usize;
}

/// What a world cannot tell the search by itself.
pub trait Particulars<P: Protocol> {
    /// The requests that users can make now.
    fn requests(&self, world: &World<P>) -> Vec<(NodeId, Payload)>;
    /// The memory that nodes and monitors have gathered, in a run that has had so many requests since the search began.
    fn bytes(&self, world: &World<P>, requests: usize) -> usize;
}

struct Typed<P: Protocol> {
    world: World<P>,
    watches: Vec<Watch<P>>,
    records: Vec<Record<P>>,
    is_violated: bool,
    requests: usize,
    particulars: Rc<dyn Particulars<P>>,
}

/// A moment as the root of a guided search, which judges its *always* properties.
pub fn root<P: Protocol>(moment: &Watched<P>, particulars: Rc<dyn Particulars<P>>) -> Box<dyn Branch> {
    let (world, watches) = (moment.world.clone(), moment.chosen(&|watch| watch.kind == Kind::Always));
    Box::new(Typed { world, watches, records: Vec::new(), is_violated: false, requests: 0, particulars })
}

impl<P: Protocol> Typed<P> {
    fn observe(&mut self, events: &mut Vec<Event>) {
        self.is_violated |= Watch::observe_all(&mut self.watches, &self.world, &self.records);
        for record in &self.records {
            let (node, deed, shape) = match &record.what {
                What::Delivered { to: node, .. } | What::Fired { node, .. } => (node, Deed::Handled, 0),
                What::Input { node: Some(node), .. } => (node, Deed::Handled, 0),
                What::Booted { node } => (node, Deed::Booted, 0),
                What::Sent { message, from, payload, .. } => (from, Deed::Sent(*message), shape(&**payload, 2)),
                What::Noted { node, note } => (node, Deed::Noted, join(1, shape(note, 1))),
                What::Invoked { node, .. } => (node, Deed::Invoked, 0),
                What::Replied { node, .. } => (node, Deed::Replied, 0),
                _ => continue,
            };
            events.push(Event { node: *node, deed, shape });
        }
        self.records.clear();
    }
}

impl<P: Protocol> Branch for Typed<P> {
    fn fork(&self) -> Box<dyn Branch> {
        let (world, watches, particulars) = (self.world.clone(), self.watches.clone(), self.particulars.clone());
        Box::new(Self { world, watches, records: Vec::new(), particulars, ..*self })
    }

    fn now(&self) -> Micros {
        self.world.now()
    }

    fn next_at(&self) -> Option<Micros> {
        self.world.next_at()
    }

    fn step(&mut self, events: &mut Vec<Event>) {
        self.world.step(&mut self.records);
        self.observe(events);
    }

    fn apply(&mut self, input: &Input, at: Micros, events: &mut Vec<Event>) -> bool {
        if self.world.check(input).is_err() {
            return false;
        }
        self.requests += usize::from(matches!(input, Input::Request(..)));
        self.world.apply(input, at, &mut self.records);
        self.observe(events);
        true
    }

    fn violated(&self) -> Option<&'static str> {
        if !self.is_violated {
            return None;
        }
        self.watches.iter().find(|watch| matches!(watch.verdict, Verdict::Violated(..))).map(|watch| watch.id)
    }

    fn power(&self, id: NodeId) -> Power {
        self.world.slots()[id.index()].power
    }

    fn flights(&self) -> Vec<Flight> {
        let mut flights = Vec::new();
        for (id, flight) in self.world.in_flight().iter() {
            flights.push(Flight { id: *id, from: flight.from, to: flight.to, is_held: flight.held });
        }
        flights
    }

    fn requests(&self) -> Vec<(NodeId, Payload)> {
        self.particulars.requests(&self.world)
    }

    fn role(&self, id: NodeId) -> u64 {
        let mut kinds = 0;
        for timer in self.world.slots()[id.index()].timers.keys() {
            kinds |= 1 << (shape(timer, 1) % 61);
        }
        kinds
    }

    fn disk(&self, id: NodeId) -> Numbers {
        Numbers::of(&self.world.slots()[id.index()].disk)
    }

    fn bytes(&self) -> usize {
        let parts = self.world.slots().len() + self.world.in_flight().len() + self.watches.len();
        parts * PART_BYTES + self.particulars.bytes(&self.world, self.requests)
    }
}
