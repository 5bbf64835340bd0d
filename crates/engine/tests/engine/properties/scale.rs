//! A world's size and its number of events grow at most linearly with its nodes. `cargo bench --bench scale` measures
//! the time.

use crate::gossip::{Bench, Gossip};
use netsplit_engine::sim::Micros;

const NODES: [u16; 4] = [100, 200, 500, 1_000];
/// Each node tells one other something about this often.
const BEAT: Micros = Micros::from_ms(20);
const END: Micros = Micros::from_ms(500);

/// Runs a world of this size, and returns four named measures of its size and activity.
fn counts(nodes: u16) -> [(&'static str, usize); 4] {
    let protocol = Gossip { nodes, beat: Some(BEAT) };
    let mut world = Bench::new(protocol, 1).world;
    while world.next_at().is_some_and(|at| at <= END) {
        world.step(&mut ());
    }
    assert_eq!(world.is_sound(), Ok(()));
    let timers = world.slots().iter().map(|slot| slot.timers.len()).sum();
    [
        ("messages in flight", world.in_flight().len()),
        ("timers", timers),
        ("links", world.network().links_known()),
        ("records", world.records() as usize),
    ]
}

/// Whether, in these (nodes, count) pairs, the count per node stays within 125 % of the first pair's.
fn is_linear(counts: &[(u16, usize)]) -> bool {
    let &(fewest_nodes, count) = counts.first().expect("there is something to compare with");
    let count_max = |nodes: u16| count * usize::from(nodes) * 5 / (usize::from(fewest_nodes) * 4);
    counts.iter().all(|(nodes, count)| *count <= count_max(*nodes))
}

#[test]
fn what_is_kept_and_done_grows_with_the_nodes() {
    let all = NODES.map(|nodes| (nodes, counts(nodes)));
    for kind in 0..4 {
        let by_size = all.map(|(nodes, counts)| (nodes, counts[kind].1));
        let what = all[0].1[kind].0;
        assert!(by_size[0].1 >= 30, "{what}: {by_size:?} is something");
        assert!(is_linear(&by_size), "{what}: {by_size:?}");
    }
}

#[test]
fn what_grows_with_the_pairs_of_nodes_is_noticed() {
    let series = |grows: fn(usize) -> usize| NODES.map(|nodes| (nodes, grows(nodes.into())));
    assert!(is_linear(&series(|nodes| nodes * 3)));
    assert!(!is_linear(&series(|nodes| nodes * nodes)));
    assert!(!is_linear(&series(|nodes| nodes * nodes.ilog2() as usize)));
}
