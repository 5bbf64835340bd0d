//! Nodes that fail together.

use engine::sim::NodeId;

/// A data centre or an availability zone, which the stage draws as one named box: see [`crate::session::Picture::sites`].
#[derive(Clone, PartialEq, Debug)]
pub struct Site {
    /// What the box says, in the reader's language.
    pub label: &'static str,
    /// The nodes in it.
    pub nodes: Vec<NodeId>,
    /// Whether it is cut off from all other nodes. It is then dark, and so are its nodes.
    pub is_offline: bool,
}

impl Site {
    /// A site in this state.
    pub fn new(label: &'static str, nodes: Vec<NodeId>, is_offline: bool) -> Self {
        Self { label, nodes, is_offline }
    }

    pub(crate) fn is_dark(all: &[Self], id: NodeId) -> bool {
        all.iter().any(|site| site.is_offline && site.nodes.contains(&id))
    }
}
