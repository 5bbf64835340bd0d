//! Runs the protocol's own handlers round by round, with a chosen order of delivery.
//!
//! In each phase, a node goes on with the first message that it gets. So a round's *schedule* need only say whom each node
//! hears first in each of the two phases. That makes 2³ × 2³ = 64 schedules. The other messages come too late to matter.

use crate::protocol::{Bit, Consensus, Disk, Message, Mode, NODES, Node, Request, Tie, Variant};
use engine::protocols::Edition;
use engine::sim::{Cx, Effects, Lie, Micros, NodeId, Protocol, Random};

/// For each node, the node whose message it gets first in a phase.
pub type Senders = [NodeId; 3];

/// Three nodes between two rounds.
#[derive(Clone)]
pub struct Cluster {
    consensus: Consensus,
    nodes: [(Node, Disk); 3],
    /// The message that each node has sent last.
    sent: [Option<Message>; 3],
    random: Random,
}

impl Cluster {
    /// All three nodes have begun, and have sent their first reports.
    pub fn new(values: [Bit; 3], tie: Tie, seed: u64) -> Self {
        // No timer ever fires here.
        let (timeout, repeat_after) = (Micros::ZERO, Micros::ZERO);
        let (variant, edition) = (Variant::None, Edition::NEWEST);
        let consensus = Consensus { mode: Mode::Rounds, values, tie, timeout, repeat_after, variant, edition };
        let mut cluster =
            Self { consensus, nodes: Default::default(), sent: [None; 3], random: Random::stream(seed, 0) };
        for id in NODES {
            cluster.handle(id, &|consensus, node, disk, cx| consensus.on_request(node, disk, Request::Begin, cx));
        }
        cluster
    }

    fn handle(&mut self, id: NodeId, handler: &Handler<'_>) {
        let (mut effects, now_us, honest) = (Effects::new(), 0, Lie(0));
        let (node, disk) = &mut self.nodes[id.index()];
        handler(&self.consensus, node, disk, &mut Cx::new(id, now_us, honest, &mut self.random, &mut effects));
        self.sent[id.index()] = effects.sends.pop().map(|(_, message)| message);
    }

    /// Plays one round, with the senders of its reports and then those of its proposals.
    pub fn play_round(&mut self, schedule: [Senders; 2]) {
        for senders in schedule {
            let sent = self.sent;
            for (id, from) in NODES.into_iter().zip(senders) {
                let message = sent[from.index()].expect("every node sends in every phase, until one has decided");
                self.handle(id, &|consensus, node, disk, cx| consensus.on_message(node, disk, from, &message, cx));
            }
        }
    }

    /// The values with which the nodes begin the next round; `None` once a node has decided.
    pub fn undecided_values(&self) -> Option<[Bit; 3]> {
        let value = |disk: &Disk| Some(disk.position.filter(|_| disk.decision.is_none())?.value);
        let [first, second, third] = self.nodes.each_ref().map(|(_, disk)| value(disk));
        Some([first?, second?, third?])
    }
}

type Handler<'a> = dyn Fn(&Consensus, &mut Node, &mut Disk, &mut Cx<Consensus>) + 'a;

/// The senders if the link between two nodes with the same value is slow: both hear the third node first.
pub fn with_slow_link(values: [Bit; 3]) -> Senders {
    let is_third = |index: &usize| values[(index + 1) % 3] == values[(index + 2) % 3];
    let third = (0..3).find(is_third).expect("two of three bits are equal");
    [0, 1, 2].map(|index| NODES[if index == third { (third + 1) % 3 } else { third }])
}

#[cfg(test)]
mod tests {
    use super::*;
    use std::collections::BTreeSet;

    /// The lowest three bits of a number.
    fn bits(number: u8) -> [Bit; 3] {
        [0, 1, 2].map(|place| number >> place & 1)
    }

    fn schedules() -> impl Iterator<Item = [Senders; 2]> {
        let senders = |choices: [Bit; 3]| [0, 1, 2].map(|index| NODES[(index + 1 + usize::from(choices[index])) % 3]);
        (0..64).map(move |number| [senders(bits(number)), senders(bits(number >> 3))])
    }

    /// The values after one round; `None` if a node has decided in it.
    fn after_round(values: [Bit; 3], tie: Tie, schedule: [Senders; 2]) -> Option<[Bit; 3]> {
        let mut cluster = Cluster::new(values, tie, 0);
        cluster.play_round(schedule);
        cluster.undecided_values()
    }

    fn schedules_into(starts: &BTreeSet<[Bit; 3]>, values: [Bit; 3], tie: Tie) -> usize {
        schedules().filter_map(|schedule| after_round(values, tie, schedule)).filter(|it| starts.contains(it)).count()
    }

    /// The starts from which delays can prevent a decision for ever: the largest set in which each start has a schedule
    /// that leads back into the set.
    fn endless_starts(tie: Tie) -> BTreeSet<[Bit; 3]> {
        let mut starts = BTreeSet::from_iter((0..8).map(bits));
        while let Some(values) = starts.iter().copied().find(|values| schedules_into(&starts, *values, tie) == 0) {
            starts.remove(&values);
        }
        starts
    }

    fn starts_with_ones(counts: &[u8]) -> BTreeSet<[Bit; 3]> {
        (0..8).map(bits).filter(|values| counts.contains(&values.iter().sum())).collect()
    }

    #[test]
    fn a_round_has_64_schedules() {
        assert_eq!(BTreeSet::from_iter(schedules()).len(), 64);
    }

    #[test]
    fn one_slow_link_keeps_every_mixed_start_undecided_if_nodes_keep_their_values() {
        assert_eq!(endless_starts(Tie::Keep), starts_with_ones(&[1, 2]));
        for values in starts_with_ones(&[1, 2]) {
            assert_eq!(after_round(values, Tie::Keep, [with_slow_link(values); 2]), Some(values));
        }
    }

    #[test]
    fn a_fixed_value_for_ties_leaves_16_schedules_if_two_nodes_have_the_other_value() {
        for (tie, ones) in [(Tie::Zero, 2), (Tie::One, 1)] {
            let starts = endless_starts(tie);
            assert_eq!(starts, starts_with_ones(&[ones]), "{tie:?}");
            for values in &starts {
                assert_eq!(schedules_into(&starts, *values, tie), 16, "{tie:?}, {values:?}");
                let next = after_round(*values, tie, [with_slow_link(*values); 2]);
                assert!(next.is_some_and(|next| !starts.contains(&next)), "the slow link alone fails here");
            }
        }
    }

    #[test]
    fn equal_values_are_decided_in_one_round_whatever_the_schedule() {
        for tie in [Tie::Keep, Tie::Zero, Tie::One, Tie::Coin] {
            for values in starts_with_ones(&[0, 3]) {
                assert!(schedules().all(|schedule| after_round(values, tie, schedule).is_none()));
            }
        }
    }
}
