//! The options of a multiple-choice question whose answer is a node, such as "Who becomes leader?".

use crate::session::Picture;
use engine::i18n::Text;
use engine::sim::{NodeId, Protocol, World};

/// The running nodes among these.
pub fn running<P: Protocol>(world: &World<P>, ids: impl Iterator<Item = NodeId>) -> impl Iterator<Item = NodeId> {
    ids.filter(|id| world.node(*id).is_some())
}

/// The options: first the text `nobody`, then the name of each running node in `ids`.
pub fn node_options<L: Picture>(world: &World<L::P>, nobody: Text, ids: impl Iterator<Item = NodeId>) -> Vec<Text> {
    let names = running(world, ids).map(|id| Text::same(L::name(world, id)));
    core::iter::once(nobody).chain(names).collect()
}

/// The index of node `id` in the options that [`node_options`] returns.
pub fn node_option_index<P: Protocol>(
    world: &World<P>,
    ids: impl Iterator<Item = NodeId>,
    id: NodeId,
) -> Option<usize> {
    let index = running(world, ids).position(|other| other == id)?;
    Some(index + 1)
}
