//! What a learner can press on the stage.

use crate::sim::{MessageId, NodeId};

/// Something on the stage that has a menu.
#[derive(Copy, Clone, PartialEq, Eq, Debug)]
pub enum Thing {
    /// A node.
    Node(NodeId),
    /// The link between two nodes.
    Link(NodeId, NodeId),
    /// A message in flight.
    Message(MessageId),
}
