//! The setting `ring`, which salts the hashed names.

use engine::sim::NodeId;
use kit::{Setting, given};
use lesson_consistent_hashing::protocol::Key;
use lesson_consistent_hashing::protocol::placement::key_hash;
use lesson_consistent_hashing::{ENTRY, HashingLesson as This};
use testkit::played;
use testkit::suites::correct::holds_in;

/// The owner of each key, as the keeper of a run has it.
fn owners(settings: &[Setting]) -> Vec<NodeId> {
    let world = played::<This>(settings, 1, "100ms end").world;
    let view = &world.slots()[world.protocol().keeper().index()].disk.view;
    world.protocol().key_ids().filter_map(|key| view.owner(key)).collect()
}

/// The owner of each key among five nodes with one point each: the nearest point clockwise.
fn owners_by_hand(salt: &str) -> Vec<NodeId> {
    let point = |id: &NodeId| key_hash(&format!("S{id}{salt}-0"));
    let owner = |key: Key| (0..5).map(NodeId).min_by_key(|id| point(id).wrapping_sub(key_hash(&key.to_string())));
    (0..24).map(Key).filter_map(owner).collect()
}

#[test]
fn the_number_is_hashed_with_the_names_unless_it_is_zero() {
    assert_eq!(owners(given!["vnodes" = 1]), owners_by_hand(""));
    assert_eq!(owners(given!["vnodes" = 1, "ring" = 7]), owners_by_hand("/7"));
    assert_ne!(owners_by_hand(""), owners_by_hand("/7"));
    assert_ne!(owners(given!["scheme" = "rendezvous"]), owners(given!["scheme" = "rendezvous", "ring" = 7]));
}

#[test]
fn the_properties_hold_on_another_ring() {
    holds_in(&ENTRY, given!["ring" = 7, "vnodes" = 4, "replicas" = 2], 20);
}
