//! Finds the message that a fault should hit when a run is repeated with fewer acts, as in shrinking.
//!
//! Messages are numbered as they are sent, so leaving out one act renumbers all later messages.

use crate::protocol::{Message, Workshop};
use engine::sim::{MessageId, NodeId, World};
use std::collections::BTreeMap;
use std::rc::Rc;

/// The messages that acts have hit: the sender, the receiver and the content of each.
pub type Struck = BTreeMap<MessageId, (NodeId, NodeId, Rc<Message>)>;

#[derive(Default)]
pub struct Recast {
    /// The messages that were hit in the earlier run.
    before: Struck,
    /// Maps an id in the earlier run to the id in this run.
    new_ids: BTreeMap<MessageId, MessageId>,
    /// The messages that have been hit in this run.
    pub struck: Struck,
}

impl Recast {
    pub fn new(before: Struck) -> Self {
        Self { before, ..Self::default() }
    }

    /// This run's counterpart of the earlier run's message `id`: one in flight of the same type on the same link,
    /// preferably with the same content. An id that the earlier run did not hit is taken as it is.
    pub fn message(&mut self, world: &World<Workshop>, id: MessageId) -> Option<MessageId> {
        let new_id = match (self.new_ids.get(&id), self.before.get(&id)) {
            (Some(new_id), _) => *new_id,
            (None, None) => id,
            (None, Some((from, to, message))) => {
                let candidates = world.in_flight().iter().filter(|(number, it)| {
                    (it.from, it.to) == (*from, *to)
                        && is_same_type(&it.payload, message)
                        && !self.struck.contains_key(number)
                });
                *candidates.max_by_key(|(number, it)| (it.payload == *message, **number == id))?.0
            }
        };
        let flight = world.in_flight().get(&new_id)?;
        self.new_ids.insert(id, new_id);
        self.struck.insert(new_id, (flight.from, flight.to, flight.payload.clone()));
        Some(new_id)
    }
}

fn is_same_type(one: &Message, other: &Message) -> bool {
    match (one, other) {
        (Message::Peer(one, _), Message::Peer(other, _)) => one == other,
        _ => true,
    }
}
