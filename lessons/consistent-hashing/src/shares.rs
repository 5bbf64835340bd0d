//! Counts how a run's first members share many keys, for the table of *What if*.
//!
//! The stage's census is not used. It has ten times the keys, which is too slow for a table of many rings.

use crate::Ch;
use crate::protocol::placement::{Placement, key_hash};
use core::fmt::Write;
use engine::sim::NodeId;

/// How many keys are counted.
pub const KEYS: u64 = 10_000;

/// The hashes of the first keys of the census.
fn hashes() -> Vec<u64> {
    let mut name = String::new();
    let hash = |key| {
        name.clear();
        write!(name, "key-{key}").expect("a string has room");
        key_hash(&name)
    };
    (0..KEYS).map(hash).collect()
}

/// The run's placement on its first members, and on so many spares that have joined them.
fn placement(config: &Ch, joined: u16) -> Placement {
    let members = Vec::from_iter((0..config.members + joined).map(NodeId));
    config.placement(config.scheme_used(), &members)
}

/// For each key, the nodes that have a copy, as a bit mask.
fn holders(config: &Ch, joined: u16) -> Vec<u32> {
    let (placement, hashes) = (placement(config, joined), hashes());
    let holders = |(hash, owner): (&u64, _)| {
        let is_distinct = true;
        let replicas = placement.replicas(*hash, owner, config.replicas.into(), is_distinct);
        replicas.iter().fold(0, |set, node| set | (1 << node))
    };
    hashes.iter().zip(placement.assign(&hashes)).map(holders).collect()
}

/// The most copies that one member has.
pub fn most_held(config: &Ch) -> u64 {
    let holders = holders(config, 0);
    let held = |member: u16| holders.iter().filter(|set| **set & (1 << member) != 0).count() as u64;
    (0..config.members).map(held).max().unwrap_or(0)
}

/// How many copies go to a node that lacked them when the first spare joins.
pub fn moved_by_join(config: &Ch) -> u64 {
    let [before, after] = [0, 1].map(|joined| holders(config, joined));
    before.iter().zip(&after).map(|(before, after)| u64::from((after & !before).count_ones())).sum()
}

/// The ways to choose some of the members.
#[derive(Copy, Clone, PartialEq, Eq, Debug)]
pub struct Choices {
    /// How many there are.
    pub all: u64,
    /// How many of them include every replica of some key.
    pub fatal: u64,
}

/// Tries every choice of so many members that fail. A set of members is a bit mask.
pub fn choices(config: &Ch, failed: u32) -> Choices {
    let replica_sets: Vec<u32> = kit::distinct(holders(config, 0));
    let mut choices = Choices { all: 0, fatal: 0 };
    let sets = core::iter::successors(Some((1 << failed) - 1), |set| Some(next_of_same_size(*set)));
    for down in sets.take_while(|set| *set < 1 << config.members) {
        choices.all += 1;
        choices.fatal += u64::from(replica_sets.iter().any(|replicas| replicas & !down == 0));
    }
    choices
}

/// The next greater bit mask with as many members, by Gosper's rule.
fn next_of_same_size(set: u32) -> u32 {
    let carried = set + (1 << set.trailing_zeros());
    carried | ((set ^ carried) >> (set.trailing_zeros() + 2))
}
