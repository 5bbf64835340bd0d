//! The untimed view of a world: the possible next events if nothing has to wait until it is due.

use super::{End, Event, MessageId, NodeId, Power, Protocol, World, Writes};
use core::hash::{Hash, Hasher};

/// A world's next step, where it involves one of the nodes.
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum Upcoming<T> {
    /// This message arrives.
    Arrival(MessageId),
    /// This timer of this node fires.
    Timer(NodeId, T),
}

impl<P: Protocol> World<P> {
    /// The next step, if it is a message arriving or a timer firing; `None` if it is something else, or no events
    /// remain.
    pub(crate) fn upcoming(&self) -> Option<Upcoming<P::Timer>> {
        match &self.queue.first()?.1 {
            Event::Message(id) => {
                let arrives = matches!(self.in_flight.get(id)?.end, End::Arrive);
                arrives.then_some(Upcoming::Arrival(*id))
            }
            Event::Timer(id, timer) => Some(Upcoming::Timer(*id, timer.clone())),
            Event::Boot(_) | Event::Schedule(_) | Event::Undo(..) => None,
        }
    }

    /// Hashes the state that determines the possible next steps when any message may arrive and any timer may fire at
    /// any moment. It covers: for each node, in the given order, whether it is running, its lie, its state, its disk
    /// and write behaviour, and its armed timers; the cut links; and the messages in flight, unordered, each with its
    /// endpoints, whether it is held and whether it would arrive. `fresh` is an unused hasher.
    ///
    /// The hash excludes the time, clocks, due times, node and link delays, link probabilities, schedules, random
    /// streams, and step, record and message numbers. Protocol state in the nodes is hashed as is, including times
    /// and random numbers.
    pub fn hash_untimed<H: Hasher + Clone>(&self, order: impl IntoIterator<Item = NodeId>, fresh: &H, hasher: &mut H) {
        for slot in order.into_iter().filter_map(|id| self.slots.get(id.index())) {
            let power: u8 = match slot.power {
                Power::Off => 0,
                Power::Up => 1,
                Power::Paused(_) => 2,
                Power::Down(_) => 3,
            };
            (power, slot.lie, &slot.node, &slot.disk).hash(hasher);
            match &slot.writes {
                Writes::Durable => {}
                Writes::Cached(written) => (1_u8, written).hash(hasher),
                Writes::LosesNext(_) => 2_u8.hash(hasher),
                Writes::TearsNext(_) => 3_u8.hash(hasher),
            }
            slot.timers.len().hash(hasher);
            for timer in slot.timers.keys() {
                timer.hash(hasher);
            }
        }
        // Items in an unordered collection are hashed individually.
        let alone = |one: &dyn Fn(&mut H)| {
            let mut hasher = fresh.clone();
            one(&mut hasher);
            hasher.finish()
        };
        let hash_of = |flight: &super::InFlight<P>| {
            let end: u8 = match flight.end {
                End::Arrive => 0,
                End::Lose(..) => 1,
            };
            alone(&|hasher| {
                (flight.from, flight.to, flight.held, end, &*flight.payload).hash(hasher);
            })
        };
        sorted(&mut self.in_flight.values().map(hash_of)).hash(hasher);
        let cuts = self.network.cuts();
        sorted(&mut cuts.map(|cut| alone(&|hasher| cut.hash(hasher)))).hash(hasher);
    }
}

fn sorted(hashes: &mut dyn Iterator<Item = u64>) -> Vec<u64> {
    let mut hashes: Vec<u64> = hashes.collect();
    hashes.sort_unstable();
    hashes
}
