//! A world as a model: the running protocol code, under every schedule that budgets allow.
//!
//! # What can happen
//! Any message in flight arrives, is dropped or duplicated; any armed timer fires; a server crashes,
//! or starts again from its disk; a node begins to lie; a user asks something. All but an arrival and a restart is paid
//! for from a budget, since most protocols would otherwise go on for ever. A message that never
//! arrives costs nothing, so safety seldom needs drops.
//!
//! # What is left out
//! Time is ignored. Messages arrive and timers fire in any order, as in a fully asynchronous system. Two worlds count
//! as the same state if they agree in [`World::hash_untimed`], in the remaining budgets, and in the monitors' memory.
//! They may still differ in their clocks and random streams, and only the first of them is explored further. So a
//! complete search is a proof only if the handlers use clocks and randomness for nothing but timer delays.
//!
//! Neither of a node's clocks is hashed: the wall clock and the monotonic clock advance with every step, so no state
//! would ever recur and a search would never finish. Any reading that a handler keeps is in its node or on its disk,
//! and is hashed there.
//!
//! # Why what is found is real
//! A path is a list of ordinary inputs. The engine produced each state by applying them to the initial world, and
//! [`Worlds::replay`] does so again, so the abstraction cannot cause a false alarm. An arrival or a timer that the
//! engine would have run next anyway needs no entry in the script.

use super::model::{Model, Property};
use super::renaming::{self, Renamings};
use super::runner::Act;
use crate::checks::{Kind, Verdict, Watch};
use crate::sim::{
    DiskFault, Input, Lie, MessageFault, NodeFault, NodeId, Payload, Power, Protocol, Record, Upcoming, World, Writes,
};
use serde::{Deserialize, Serialize};
use std::sync::Arc;
use std::sync::atomic::{AtomicU64, Ordering};

/// How often each kind of event may happen on one path, so that the search can end.
#[derive(Copy, Clone, PartialEq, Eq, Hash, Debug, Default, Serialize, Deserialize)]
pub struct Budgets {
    /// Messages that are dropped.
    pub drops: u16,
    /// Messages that are duplicated.
    pub duplicates: u16,
    /// Crashes of servers; each may start again.
    pub crashes: u16,
    /// Timers that fire.
    pub timers: u16,
    /// Requests of users.
    pub requests: u16,
    /// Nodes that begin to lie, or lie in another way.
    pub lies: u16,
    /// Disks of servers that begin to lie, lose the next write or tear it.
    pub disks: u16,
}

/// A world with its watches and remaining budgets.
#[allow(missing_docs)]
pub struct Situation<P: Protocol> {
    pub world: World<P>,
    /// The watches, which have observed every step leading here.
    pub watches: Vec<Watch<P>>,
    /// The remaining budgets.
    pub left: Budgets,
}

impl<P: Protocol> Clone for Situation<P> {
    fn clone(&self) -> Self {
        Self { world: self.world.clone(), watches: self.watches.clone(), left: self.left }
    }
}

impl<P: Protocol> Situation<P> {
    /// Applies one input and lets the watches observe it. Returns the action for the script, unless the world would
    /// have done it next anyway.
    fn take(&mut self, input: &Input) -> Option<Act> {
        let mut records: Vec<Record<P>> = Vec::new();
        let act = if self.comes_next(input) {
            self.world.step(&mut records);
            None
        } else {
            let act = Act { step: self.world.steps(), at: self.world.now(), input: input.clone() };
            self.world.apply(input, act.at, &mut records);
            Some(act)
        };
        for watch in &mut self.watches {
            watch.observe(&self.world, &records);
        }
        act
    }

    fn comes_next(&self, input: &Input) -> bool {
        match (input, self.world.upcoming()) {
            (Input::Message(id, MessageFault::DeliverNow), Some(Upcoming::Arrival(next))) => *id == next,
            (Input::FireTimer(id, timer), Some(Upcoming::Timer(next, name))) => {
                *id == next && *timer == Payload::of(&name)
            }
            _ => false,
        }
    }
}

/// The possible actions at a world's nodes, each with its argument.
pub type Offer<'a, P, T> = Box<dyn Fn(&World<P>) -> Vec<(NodeId, T)> + 'a>;

/// The choices that a world leaves to protocol-specific code.
pub struct Offers<'a, P: Protocol> {
    /// The nodes that may crash.
    pub servers: Vec<NodeId>,
    /// The requests that users may make, and to which nodes.
    pub requests: Offer<'a, P, Payload>,
    /// How nodes may lie.
    pub lies: Offer<'a, P, Lie>,
    /// Groups of interchangeable nodes.
    pub alike: Vec<Vec<NodeId>>,
}

/// The model of a world's possible futures.
pub struct Worlds<'a, P: Protocol> {
    first: Situation<P>,
    offers: Offers<'a, P>,
    renamings: Renamings,
    /// A bit for each watch whose assumptions were broken ([`Verdict::Unclaimed`]) in some state. The workers of a
    /// parallel search share it.
    unclaimed: Arc<AtomicU64>,
}

impl<'a, P: Protocol> Worlds<'a, P> {
    /// The possible futures of this world. *Eventually* properties are left out: they concern the future, not a
    /// single state.
    pub fn new(mut first: Situation<P>, offers: Offers<'a, P>) -> Self {
        first.watches.retain(|watch| watch.kind != Kind::Eventually);
        let count = first.world.slots().len();
        Self { renamings: Renamings::of(&offers.alike, count), first, offers, unclaimed: Arc::default() }
    }

    /// Makes the model record unclaimed properties in this bit set, which the workers of a parallel search share.
    pub fn marking(self, unclaimed: Arc<AtomicU64>) -> Self {
        let worlds = Self { unclaimed, ..self };
        worlds.mark_unclaimed(&worlds.first);
        worlds
    }

    /// Whether the property with this index was not claimed in some state so far.
    pub fn was_unclaimed(&self, property: usize) -> bool {
        self.unclaimed.load(Ordering::Relaxed) & bit(property) != 0
    }

    fn mark_unclaimed(&self, at: &Situation<P>) {
        for (property, watch) in at.watches.iter().enumerate() {
            if matches!(watch.verdict, Verdict::Unclaimed(..)) && !self.was_unclaimed(property) {
                self.unclaimed.fetch_or(bit(property), Ordering::Relaxed);
            }
        }
    }

    /// Replays a path. Returns its final state, and the script that reproduces it.
    pub fn replay(&self, path: &[Input]) -> (Situation<P>, Vec<Act>) {
        let mut at = self.first.clone();
        let script = path.iter().filter_map(|input| at.take(input)).collect();
        (at, script)
    }

    /// Every delivery and every possible message fault. Among messages that differ only in their numbers, the first
    /// represents the rest.
    fn message_acts(&self, at: &Situation<P>, acts: &mut Vec<Input>) {
        let flights = at.world.in_flight();
        let mut seen: Vec<(NodeId, NodeId, bool, &P::Message)> = Vec::new();
        for (id, flight) in flights.iter() {
            let key = (flight.from, flight.to, flight.held, &*flight.payload);
            if seen.contains(&key) {
                continue;
            }
            seen.push(key);
            let mut push = |fault| acts.push(Input::Message(*id, fault));
            push(MessageFault::DeliverNow);
            if at.left.duplicates > 0 {
                push(MessageFault::Duplicate);
            }
            if at.left.drops > 0 {
                push(MessageFault::Drop);
            }
        }
    }

    fn timer_acts(&self, at: &Situation<P>, acts: &mut Vec<Input>) {
        for id in at.world.ids() {
            let timers = at.world.slot(id).into_iter().flat_map(|slot| slot.timers.keys());
            acts.extend(timers.map(|timer| Input::FireTimer(id, Payload::of(timer))));
        }
    }

    fn server_acts(&self, at: &Situation<P>, acts: &mut Vec<Input>) {
        for &id in &self.offers.servers {
            let slot = at.world.slot(id).expect("a server is a node");
            match slot.power {
                Power::Down(_) => acts.push(Input::node(id, NodeFault::Restart)),
                _ if at.left.crashes > 0 => acts.push(Input::node(id, NodeFault::Crash)),
                _ => {}
            }
            if at.left.disks > 0 && slot.writes == Writes::Durable {
                let faults = [DiskFault::Lies, DiskFault::Loses, DiskFault::Tears];
                acts.extend(faults.map(|fault| Input::node(id, NodeFault::Disk(fault))));
            }
        }
    }
}

/// Properties beyond the 64th share the last bit.
fn bit(property: usize) -> u64 {
    1 << property.min(63)
}

impl<P: Protocol> Model for Worlds<'_, P> {
    type State = Situation<P>;
    type Action = Input;

    fn initial(&self) -> Vec<Situation<P>> {
        vec![self.first.clone()]
    }

    fn actions(&self, at: &Situation<P>, acts: &mut Vec<Input>) {
        let from = acts.len();
        self.message_acts(at, acts);
        if at.left.timers > 0 {
            self.timer_acts(at, acts);
        }
        if at.left.requests > 0 {
            let requests = (self.offers.requests)(&at.world).into_iter();
            acts.extend(requests.map(|(id, request)| Input::Request(id, request)));
        }
        if at.left.lies > 0 {
            let lies = (self.offers.lies)(&at.world).into_iter();
            acts.extend(lies.map(|(id, lie)| Input::node(id, NodeFault::Lie(lie))));
        }
        self.server_acts(at, acts);
        // The world's own next event goes first, so that among equally short paths the search takes the one with
        // fewer inputs.
        let next = acts[from..].iter().position(|act| at.comes_next(act));
        if let Some(next) = next {
            acts[from..=from + next].rotate_right(1);
        }
    }

    fn next(&self, at: &Situation<P>, act: &Input) -> Option<Situation<P>> {
        at.world.check(act).ok()?;
        let mut next = at.clone();
        let left = &mut next.left;
        match act {
            Input::Message(_, MessageFault::Drop) => left.drops -= 1,
            Input::Message(_, MessageFault::Duplicate) => left.duplicates -= 1,
            Input::Node(_, NodeFault::Crash) => left.crashes -= 1,
            Input::FireTimer(..) => left.timers -= 1,
            Input::Request(..) => left.requests -= 1,
            Input::Node(_, NodeFault::Lie(_)) => left.lies -= 1,
            Input::Node(_, NodeFault::Disk(_)) => left.disks -= 1,
            _ => {}
        }
        next.take(act);
        self.mark_unclaimed(&next);
        Some(next)
    }

    fn properties(&self) -> Vec<Property> {
        let property = |watch: &Watch<P>| Property { id: watch.id, kind: watch.kind };
        self.first.watches.iter().map(property).collect()
    }

    fn hits(&self, at: &Situation<P>, property: usize) -> bool {
        at.watches.get(property).is_some_and(Watch::is_settled)
    }

    fn fingerprint(&self, at: &Situation<P>) -> u64 {
        renaming::print(&at.world, &at.watches, &at.left)
    }

    fn symmetric_print(&self, at: &Situation<P>) -> Option<u64> {
        self.renamings.smallest(&at.world, &at.watches, &at.left)
    }
}
