//! Known answers, most of them from Hadoop's `TestReplicationPolicy` and `TestBlockRecovery`.
//!
//! A set of nodes is a bit mask, with node 0 as the lowest bit. `Hdfs::new(3, 2)` has three racks of two nodes, so
//! `0b11` is the first rack. `Rbw` is a replica being written, and `Rwr` one that waits for recovery.

use super::State::{Absent, Finalized, Rbw, Rwr};
use super::*;

#[test]
fn replicas_follow_the_rack_rule() {
    let hdfs = Hdfs::new(3, 2);
    for seed in 0..100 {
        // The racks of `total` replicas on the `usable` nodes, if the first is on node 0.
        let racks = |total, usable| -> Vec<u16> {
            let mut chosen = vec![NodeId(0)];
            hdfs.place(&mut chosen, total, 3, Nodes(usable), &mut Random::stream(seed, 0));
            assert_eq!(chosen.len(), usize::from(Nodes::of(&chosen).size()));
            chosen.iter().map(|id| hdfs.rack(*id)).collect()
        };
        assert_eq!(racks(1, 0b11_1111), [0]);
        assert!(matches!(racks(2, 0b11_1111)[..], [0, 1 | 2]));
        assert!(matches!(racks(3, 0b11_1111)[..], [0, 1, 1] | [0, 2, 2]));
        assert!(matches!(racks(4, 0b11_1111)[..], [0, 1, 1, _] | [0, 2, 2, _]));
        assert!(matches!(racks(4, 0b11_1101)[..], [0, 1, 1, 2] | [0, 2, 2, 1]));
        assert_eq!(racks(3, 0b11), [0, 0]);
    }
    assert_eq!([1, 2, 3, 6].map(|total| hdfs.rack_limit(total, 3)), [1, 1, 2, 3]);
}

#[test]
fn recovery_takes_the_least_length_in_the_best_state() {
    // The state and length of two replicas, then the agreed length and the nodes that adopt it.
    for (first, second, len, members) in [
        ((Finalized, 6_000), (Finalized, 6_000), 6_000, 0b11),
        ((Finalized, 6), (Rbw, 6), 6, 0b11),
        ((Finalized, 6), (Rbw, 5), 6, 0b01),
        ((Finalized, 6), (Rwr, 6), 6, 0b01),
        ((Rbw, 6), (Rbw, 5), 5, 0b11),
        ((Rbw, 6), (Rwr, 5), 6, 0b01),
        ((Rwr, 5), (Rwr, 6), 5, 0b11),
        ((Absent, 0), (Absent, 0), 0, 0),
    ] {
        let replicas = [(first, 2), (second, 1)].map(|((state, len), stamp)| Replica { state, stamp, fence: 4, len });
        assert_eq!(Hdfs::new(3, 2).sync(&replicas), (len, Nodes(members)), "{replicas:?}");
    }
}

#[test]
fn the_most_endangered_blocks_come_first() {
    // The holders and the replication factor of each block. Queue 0 is served first.
    let blocks = [(0b1, 3), (0b11, 7), (0b11, 6), (0b111, 3), (0, 3), (0b1011, 3)];
    let queues = blocks.map(|(live, wanted)| Hdfs::new(3, 3).queue(Nodes(live), wanted));
    assert_eq!(queues, [Some(0), Some(1), Some(2), Some(3), Some(4), None]);
}

#[test]
fn the_threshold_of_safe_mode_is_rounded_down() {
    assert_eq!([1_000, 24].map(redundancy::threshold), [999, 23]);
}

#[test]
fn a_block_on_decommissioned_nodes_alone_comes_first() {
    let mut hdfs = Hdfs::new(3, 3);
    hdfs.decommissioned = Nodes(0b11);
    assert_eq!(hdfs.queue(Nodes(0b11), 3), Some(0));
}

#[test]
fn a_target_has_at_most_twice_the_mean_load() {
    for (loads, targets) in [([2, 1, 1, 0], 0b1111), ([2, 1, 0, 0], 0b1110)] {
        let entries = loads.map(|transfers| Entry { transfers, ..Entry::default() });
        let name = NameNode { entries: entries.into(), reported: Nodes(0b1111), ..NameNode::default() };
        assert_eq!(Hdfs::new(2, 2).targets(&name, &[], 0), Nodes(targets));
    }
}
