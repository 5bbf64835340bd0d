//! What a sentence of the story points at.

use super::{Area, Point};
use engine::sim::{NodeId, RecordId};

/// What a sentence's pin is attached to. If a variant lists several things, all are outlined and the first gets the
/// pin.
#[derive(Clone, PartialEq, Debug)]
pub enum Subject {
    /// Whole nodes.
    Nodes(Vec<NodeId>),
    /// The fact with this id, on each of these nodes. For a node that is drawn as a dot, the fact is written beside it.
    Facts(Vec<NodeId>, &'static str),
    /// Messages, identified by the records of their sending. Their paths stay drawn after they arrive.
    Messages(Vec<RecordId>),
    /// A set of nodes, by its index in [`super::Scene::sets`].
    Set(usize),
    /// The link between two nodes, or the partition that cuts it.
    Link(NodeId, NodeId),
    /// A circle on the backdrop, in its units: the middle and the radius.
    Circle(Point, f64),
    /// Entries in the table of logs, by server and index. If the table is not shown, the first server gets the pin.
    Cells(Vec<(NodeId, u64)>),
    /// A lamp, by its index in [`crate::session::Picture::lamps`].
    Lamp(usize),
    /// Messages whose labels also say how long each takes from its sender to its receiver.
    Timed(Vec<RecordId>),
    /// Links, which are drawn although no message is on them.
    Links(Vec<(NodeId, NodeId)>),
    /// A line or a bar of the chart, by its index. The chart is then the card's main picture.
    Chart(usize),
    /// A rectangle on the backdrop, in its units.
    Frame(Area),
}

impl Subject {
    /// One node.
    pub fn node(id: NodeId) -> Self {
        Self::Nodes(vec![id])
    }

    /// One fact of one node.
    pub fn fact(id: NodeId, fact: &'static str) -> Self {
        Self::Facts(vec![id], fact)
    }
}
