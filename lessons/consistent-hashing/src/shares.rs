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

/// The most keys that one member owns.
pub fn most_owned(config: &Ch) -> u64 {
    let mut loads = vec![0; usize::from(config.members)];
    for owner in placement(config, 0).assign(&hashes()) {
        loads[owner as usize] += 1;
    }
    loads.into_iter().max().unwrap_or(0)
}

/// How many keys get another owner when the first spare joins.
pub fn moved_by_join(config: &Ch) -> u64 {
    let hashes = hashes();
    let [before, after] = [0, 1].map(|joined| placement(config, joined).assign(&hashes));
    before.iter().zip(&after).filter(|(from, to)| from != to).count() as u64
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
    let (placement, hashes) = (placement(config, 0), hashes());
    let mut replica_sets: Vec<u32> = Vec::new();
    for (hash, owner) in hashes.iter().zip(placement.assign(&hashes)) {
        let is_distinct = true;
        let replicas = placement.replicas(*hash, owner, config.replicas.into(), is_distinct);
        kit::add_once(&mut replica_sets, replicas.iter().fold(0, |set, node| set | (1 << node)));
    }
    let mut choices = Choices { all: 0, fatal: 0 };
    for down in (0..1_u32 << config.members).filter(|set| set.count_ones() == failed) {
        choices.all += 1;
        choices.fatal += u64::from(replica_sets.iter().any(|replicas| replicas & !down == 0));
    }
    choices
}
