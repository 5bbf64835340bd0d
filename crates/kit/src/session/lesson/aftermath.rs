//! What a lesson is given to explain how things stand after a fault.

use engine::sim::{NodeId, Protocol, Record, What, World};

/// A run since the learner's last fault: see [`crate::session::Teaching::conclusion`].
#[non_exhaustive]
pub struct Aftermath<'a, P: Protocol> {
    /// The world now.
    pub world: &'a World<P>,
    /// The records from that fault on, in order. Of more than 4,000, these are the latest.
    pub records: Vec<&'a Record<P>>,
    /// The sender, the receiver and the content of the message, if the fault dropped one and is among the records.
    pub dropped: Option<(NodeId, NodeId, &'a P::Message)>,
}

impl<'a, P: Protocol> Aftermath<'a, P> {
    /// The notes in order, each with its node.
    pub fn notes(&self) -> impl DoubleEndedIterator<Item = (NodeId, &'a P::Note)> {
        self.records.iter().filter_map(|record| match &record.what {
            What::Noted { node, note } => Some((*node, note)),
            _ => None,
        })
    }
}
