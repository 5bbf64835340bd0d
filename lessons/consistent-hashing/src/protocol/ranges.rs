//! Sharding by key range: the keys stay in their order, and each member has one unbroken range of them.
//!
//! Every storage node has a fixed *first key*. A member's range runs from there up to the next member's first key, and
//! the lowest member also has all keys below its own. So the ranges follow from the members, as a ring does: a node that
//! joins splits one range, and the range of one that leaves merges with a neighbour's. The ranges are those of
//! Bigtable (Chang et al. 2006, section 2), which, unlike this lesson, partitions its rows dynamically.

use super::placement::Scheme;
use super::{ConsistentHashing, Key};
use engine::sim::{NodeId, sort_few};

impl ConsistentHashing {
    /// Whether keys are placed by range. The variant with modulo replaces this scheme, as it does any other.
    pub(crate) fn is_by_key_range(&self) -> bool {
        self.scheme_used() == Scheme::KeyRange
    }

    /// The first keys are evenly spaced. The spares come last, so the last member begins with the largest range.
    fn first_key(&self, id: NodeId) -> Key {
        Key(id.0 * self.keys / (self.members + self.spares))
    }

    /// For each key in turn, `count` nodes: its owner, and the members after that one.
    pub(super) fn replicas_by_range(&self, members: &[NodeId], count: usize) -> Vec<NodeId> {
        let mut members = members.to_vec();
        sort_few(&mut members);
        let replicas = |key: Key| {
            let owner = members.iter().rposition(|id| self.first_key(*id) <= key).unwrap_or(0);
            members.iter().copied().cycle().skip(owner).take(count)
        };
        self.key_ids().flat_map(replicas).collect()
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::protocol::{Members, View};

    fn by_range(members: u16) -> ConsistentHashing {
        ConsistentHashing { scheme: Scheme::KeyRange, ..ConsistentHashing::new(members) }
    }

    fn owners(config: &ConsistentHashing, nodes: Vec<NodeId>) -> Vec<NodeId> {
        let view = View::new(config, Members { epoch: 1, nodes });
        config.key_ids().filter_map(|key| view.owner(key)).collect()
    }

    /// Every set of the ten nodes is tried, as a bit mask.
    #[test]
    fn every_member_has_one_range_and_a_join_splits_one() {
        let config = by_range(8);
        let members = |set: u32| Vec::from_iter((0..10).filter(|k| set >> k & 1 == 1).map(NodeId));
        for set in 1..1 << 10 {
            let before = owners(&config, members(set));
            let mut ranges = before.clone();
            ranges.dedup();
            assert_eq!(ranges, members(set));
            for joiner in (0..10).filter(|k| set >> k & 1 == 0) {
                let after = owners(&config, members(set | 1 << joiner));
                let mut moves = Vec::from_iter(before.iter().zip(&after).filter(|(from, to)| from != to));
                moves.dedup();
                assert!(matches!(moves[..], [(_, to)] if *to == NodeId(joiner)), "{set:b} and {joiner}: {moves:?}");
            }
        }
    }

    #[test]
    fn the_replicas_are_the_next_members_in_whatever_order_they_are_listed() {
        let view = View::new(&by_range(5), Members { epoch: 1, nodes: [4, 0, 3, 1].map(NodeId).into() });
        assert_eq!(view.replicas(Key(0)), [0, 1, 3].map(NodeId));
        assert_eq!(view.replicas(Key(23)), [4, 0, 1].map(NodeId));
    }
}
