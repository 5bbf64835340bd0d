//! What a sentence of the story points at.

use super::Point;
use engine::sim::{NodeId, RecordId};

/// Something on the stage. Of several things all are outlined, and the first gets the sentence's number.
#[derive(Clone, PartialEq, Debug)]
#[non_exhaustive]
pub enum Subject {
    /// Whole nodes.
    Nodes(Vec<NodeId>),
    /// The fact of this name, in each of these nodes. That of a dot is written beside it.
    Facts(Vec<NodeId>, &'static str),
    /// Messages, by the records of their sending. They leave trails.
    Messages(Vec<RecordId>),
    /// A set of nodes, by its place in [`super::Scene::sets`].
    Set(usize),
    /// The link between two nodes, or the partition that cuts it.
    Link(NodeId, NodeId),
    /// A circle on the backdrop, in its units: the middle and the radius.
    Circle(Point, f64),
    /// Entries in the table of logs, by server and index. Without the table, the first server has the number.
    Cells(Vec<(NodeId, u64)>),
    /// A lamp, by its place in [`crate::session::Picture::lamps`].
    Lamp(usize),
    /// Messages whose labels also say how long each takes from its sender to its receiver.
    Timed(Vec<RecordId>),
    /// Links, which are drawn although no message is on them.
    Links(Vec<(NodeId, NodeId)>),
    /// A line or a bar of the chart, by its place. The chart is then the card's main picture.
    Chart(usize),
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
