//! The choice of nodes for the replicas of a block.
//!
//! A rack can fail as a whole, so a block should span two racks. The limit of replicas per rack is strict. The
//! preferred rack gives way if it has no usable node.

use super::{Hdfs, NameNode, Nodes, Variant, old};
use engine::sim::{NodeId, Random};

/// How many random nodes are tried before all nodes are scanned.
const GUESSES: u32 = 4;

impl Hdfs {
    /// The rack of a data node.
    pub fn rack(&self, id: NodeId) -> u16 {
        id.0 / self.per_rack
    }

    /// The number of racks that these nodes occupy.
    pub fn racks_of(&self, nodes: Nodes) -> u16 {
        // `Nodes` is a bit set, which here holds one bit for each rack.
        Nodes(nodes.fold(0, |racks, id| racks | 1 << self.rack(id))).size()
    }

    /// Whether another of these nodes is in the rack of `id`.
    pub fn shares_rack(&self, id: NodeId, mut nodes: Nodes) -> bool {
        nodes.any(|other| other != id && self.rack(other) == self.rack(id))
    }

    /// The number of racks with a registered node that is neither dead nor decommissioned.
    pub(super) fn living_racks(&self, name: &NameNode) -> u16 {
        if self.edition.has(old::DEAD_RACKS_COUNT) {
            return self.racks;
        }
        // A nonce of zero means that the node has not registered.
        let lives = |id: NodeId| name.entries[id.index()].nonce > 0 && !name.dead.has(id);
        self.racks_of(self.staying(self.data_nodes()).only(&lives))
    }

    /// The most of `total` replicas that one rack may hold, in a cluster of `racks` racks.
    pub(super) fn rack_limit(&self, total: u16, racks: u16) -> u16 {
        if self.has(Variant::OnePerRack) {
            return 1;
        }
        if racks <= 1 || total <= 1 || self.has(Variant::RackBlind) {
            return total;
        }
        // One more than an even share, but never all replicas.
        let even_share_rounded_up = (total - 1) / racks + 1;
        (even_share_rounded_up + 1).min(total - 1)
    }

    /// Extends `chosen` to `total` nodes, or as far as possible.
    pub(super) fn place(&self, chosen: &mut Vec<NodeId>, total: u16, racks: u16, usable: Nodes, random: &mut Random) {
        let limit = self.rack_limit(total, racks);
        while chosen.len() < total.into()
            && let Some(id) = self.next_within(chosen, limit, &|id| usable.has(id), random)
        {
            chosen.push(id);
        }
    }

    /// The node for the next of `total` replicas, while all racks are alive.
    pub fn next_target(
        &self,
        chosen: &[NodeId],
        total: u16,
        is_usable: &dyn Fn(NodeId) -> bool,
        random: &mut Random,
    ) -> Option<NodeId> {
        self.next_within(chosen, self.rack_limit(total, self.racks), is_usable, random)
    }

    /// The node for the next replica (section 3). The second replica goes to another rack, and the third joins it.
    fn next_within(
        &self,
        chosen: &[NodeId],
        limit: u16,
        is_usable: &dyn Fn(NodeId) -> bool,
        random: &mut Random,
    ) -> Option<NodeId> {
        let chosen_in_rack_of = |id| chosen.iter().filter(|other| self.rack(**other) == self.rack(id)).count();
        let allowed = |id| is_usable(id) && !chosen.contains(&id) && chosen_in_rack_of(id) < limit.into();
        let preferred = |id| match chosen {
            _ if self.has(Variant::RackBlind) => true,
            // All replicas so far share one rack, so the next should leave it.
            [first, ..] if chosen_in_rack_of(*first) == chosen.len() => chosen_in_rack_of(id) == 0,
            [_, second] => self.rack(id) == self.rack(*second),
            _ => true,
        };
        self.draw(&|id| preferred(id) && allowed(id), random).or_else(|| self.draw(&allowed, random))
    }

    /// A random data node that fits. In a large cluster, a few guesses usually save the scan.
    fn draw(&self, fits: &dyn Fn(NodeId) -> bool, random: &mut Random) -> Option<NodeId> {
        let count = self.racks * self.per_rack;
        for _ in 0..GUESSES {
            let guess = NodeId(random.below(count.into()) as u16);
            if fits(guess) {
                return Some(guess);
            }
        }
        let mut fitting = (0..count).map(NodeId).filter(|id| fits(*id));
        fitting.nth(random.below(fitting.clone().count() as u64) as usize)
    }
}
