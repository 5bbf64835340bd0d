//! How nodes are made to lie: the lies of a protocol as a table.

use super::World;
use engine::i18n::Text;
use engine::sim::{Input, Lie, NodeFault, NodeId};
use kit::session::LieChoice;

/// The `Lie` of a node that does not lie.
pub const HONEST: Lie = Lie(0);

/// The named lies: each has a name for scripts and a description of the node's behaviour.
pub struct Lies(pub &'static [(&'static str, Lie, Text)]);

impl Lies {
    /// The available choices.
    pub fn choices(&self) -> impl Iterator<Item = LieChoice> {
        self.0.iter().map(|(_, lie, label)| LieChoice { label: label.clone(), lie: *lie })
    }

    /// The lie of this name.
    pub fn named(&self, words: &str) -> Option<Lie> {
        let (_, lie, _) = self.0.iter().find(|(name, ..)| *name == words)?;
        Some(*lie)
    }

    /// The name of a lie, and a description of the node's behaviour.
    pub fn describe(&self, lie: Lie) -> Option<(&'static str, &'static Text)> {
        let (name, _, description) = self.0.iter().find(|(_, known, _)| *known == lie)?;
        Some((*name, description))
    }
}

/// True for a node that has been made to lie.
pub fn lies(world: &World, id: NodeId) -> bool {
    world.slot(id).is_some_and(|slot| slot.lie != HONEST)
}

/// The input that makes a node lie or, if it already does, the input from `then`.
pub fn lie_then(world: &World, id: NodeId, lie: Lie, then: fn(&World) -> Option<Input>) -> Option<Input> {
    if lies(world, id) { then(world) } else { Some(Input::node(id, NodeFault::Lie(lie))) }
}
