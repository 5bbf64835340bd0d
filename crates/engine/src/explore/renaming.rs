//! Symmetry reduction for the exhaustive search.
//!
//! If handlers and properties distinguish some nodes only by their numbers, permuting those numbers gives a state
//! with the same behaviour. The search keeps just one of these states: the one with the smallest fingerprint over all
//! renamings.
//!
//! Nodes are hashed under other names, so no protocol has to say how its states are renamed. But its data about other
//! nodes must be keyed by node number: Raft keeps lists by position, and so declares no symmetry.

use super::fingerprint::{Fingerprint, Renamed};
use crate::checks::Watch;
use crate::sim::{NodeId, Protocol, World};
use core::hash::{Hash, Hasher};

/// No more members of a group are renamed than this: 120 renamings of each state.
const MEMBERS_MAX: usize = 5;

/// The permutations of node numbers within groups of interchangeable nodes. Leaving some out is safe: it only merges
/// fewer states.
#[derive(Clone, Debug, Default)]
pub(super) struct Renamings {
    /// For each permutation, the new number of every node.
    all: Vec<Vec<u16>>,
}

impl Renamings {
    /// All combinations of permutations within each group, in a world of `count` nodes.
    pub fn of(groups: &[Vec<NodeId>], count: usize) -> Self {
        let identity: Vec<u16> =
            (0..count).map(|id| u16::try_from(id).expect("nodes are numbered with 16 bits")).collect();
        let mut all = vec![identity];
        for group in groups {
            let members = &group[..group.len().min(MEMBERS_MAX)];
            let renamed = |names: &Vec<u16>| -> Vec<Vec<u16>> {
                let permutations = permutations(members);
                let exchanged = permutations.iter().map(|order| {
                    let mut names = names.clone();
                    for (from, to) in members.iter().zip(order) {
                        names[from.index()] = to.0;
                    }
                    names
                });
                exchanged.collect()
            };
            all = all.iter().flat_map(renamed).collect();
        }
        Self { all }
    }

    /// The smallest fingerprint of a world, its watches and any other data that distinguishes states; `None` if
    /// nothing is renamed.
    pub fn smallest<P: Protocol>(
        &self,
        world: &World<P>,
        watches: &[Watch<P>],
        extra_state: &impl Hash,
    ) -> Option<u64> {
        let print =
            |names: &Vec<u16>| hash_state(Renamed::new(names), by_new_numbers(names), world, watches, extra_state);
        (self.all.len() > 1).then(|| self.all.iter().map(print).min())?
    }
}

/// The nodes in the order of their new numbers.
fn by_new_numbers(names: &[u16]) -> Vec<NodeId> {
    let mut order = vec![NodeId(0); names.len()];
    for (id, name) in (0..).zip(names) {
        order[usize::from(*name)] = NodeId(id);
    }
    order
}

/// The fingerprint of a world, its watches and `extra_state`, with no node renamed.
pub(super) fn print<P: Protocol>(world: &World<P>, watches: &[Watch<P>], extra_state: &impl Hash) -> u64 {
    hash_state(Fingerprint::new(), world.ids(), world, watches, extra_state)
}

/// A fresh hasher's hash of everything that distinguishes states, with the nodes in this order.
fn hash_state<P: Protocol, H: Hasher + Clone>(
    fresh: H,
    order: impl IntoIterator<Item = NodeId>,
    world: &World<P>,
    watches: &[Watch<P>],
    extra_state: &impl Hash,
) -> u64 {
    let mut hasher = fresh.clone();
    extra_state.hash(&mut hasher);
    world.hash_untimed(order, &fresh, &mut hasher);
    for watch in watches {
        watch.hash_memory(&mut hasher);
    }
    hasher.finish()
}

/// Every order of some nodes.
fn permutations(nodes: &[NodeId]) -> Vec<Vec<NodeId>> {
    let Some((first, rest)) = nodes.split_first() else {
        return vec![Vec::new()];
    };
    let with_first = |order: Vec<NodeId>| {
        (0..=order.len()).map(move |index| {
            let mut order = order.clone();
            order.insert(index, *first);
            order
        })
    };
    permutations(rest).into_iter().flat_map(with_first).collect()
}
