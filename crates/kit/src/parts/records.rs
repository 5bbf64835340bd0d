//! Queries on a step's records other than notes.

use engine::sim::{Input, Micros, NodeId, Power, Protocol, Record, What, World};

/// The messages that were sent in a step, each with the node that it goes to.
pub fn sent<P: Protocol>(records: &[Record<P>]) -> impl Iterator<Item = (NodeId, &P::Message)> {
    records.iter().filter_map(|record| match &record.what {
        What::Sent { to, payload, .. } => Some((*to, &**payload)),
        _ => None,
    })
}

/// The responses in a step: the client, its request number, and the reply, if any.
pub fn answers<P: Protocol>(records: &[Record<P>]) -> impl Iterator<Item = (NodeId, u64, Option<&P::Reply>)> {
    records.iter().filter_map(|record| match &record.what {
        What::Replied { node, op, reply } => Some((*node, *op, reply.as_ref())),
        _ => None,
    })
}

/// The inputs that a user or a schedule applied to the world in a step.
pub fn inputs<P: Protocol>(records: &[Record<P>]) -> impl Iterator<Item = &Input> {
    records.iter().filter_map(|record| match &record.what {
        What::Input { input, .. } => Some(&**input),
        _ => None,
    })
}

/// Whether a node runs at full speed.
pub fn runs_at_full_speed<P: Protocol>(world: &World<P>, id: NodeId) -> bool {
    let slot = world.slot(id);
    slot.is_some_and(|slot| slot.power == Power::Up && slot.slow == Micros::ZERO)
}

/// A condition of a story or a question: a step has a note of this pattern.
#[macro_export]
macro_rules! on_note {
    ($pattern:pat) => {
        |_, records| $crate::noted(records, |_, note| matches!(note, $pattern))
    };
}
