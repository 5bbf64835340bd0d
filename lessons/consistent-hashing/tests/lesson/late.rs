//! Late messages that did harm up to edition 2, and do none since.

use engine::checks::Verdict;
use kit::Setting;
use lesson_consistent_hashing::HashingLesson as This;
use lesson_consistent_hashing::protocol::Reply;
use testkit::{failures, played};

#[track_caller]
fn assert_cured(settings: &[Setting], script: &str) {
    let found = [2, 3, 4, 5].map(|edition| failures::<This>(&[settings, &[("edition", edition)]].concat(), 1, script));
    assert_eq!(found, [vec!["readable", "history"], vec![], vec![], vec![]]);
}

fn is_unclaimed(settings: &[Setting], script: &str, property: &str) -> bool {
    let views = played::<This>(settings, 1, script).run.properties();
    views.iter().any(|view| view.id == property && matches!(view.verdict, Verdict::Unclaimed(..)))
}

#[test]
fn a_paused_routers_write_undoes_no_newer_one() {
    let script = "100ms pause R2; 100ms request C1 put k1 1; 1500ms request C1 put k1 2; 2s resume R2; \
        5s request C1 get k1; 6s end";
    assert_cured(&[], script);
}

#[test]
fn a_paused_routers_write_does_not_undo_that_of_another_client_after_the_key_has_moved() {
    let script = "100ms pause R2; 100ms request C1 put k1 1; 100ms request C2 get k2; 1500ms request C2 put k1 2; \
        3s request R1 join S4; 3s request R1 join S5; 4s request R1 leave S1; 4s request R1 leave S2; \
        4s request R1 leave S3; 6s resume R2; 8s request C2 get k1; 9s end";
    assert_cured(&[("nodes", 3), ("replicas", 2), ("clients", 2)], script);
}

#[test]
fn the_first_prepare_puts_no_new_disk_into_service() {
    let script = "1ms hold 1; 500ms request C1 put k1 1; 600ms crash S2; 610ms wipe S2; 620ms deliver 1; \
        900ms request C1 get k1; 2s end";
    assert_cured(&[("nodes", 3)], script);
}

#[test]
fn a_refill_fences_the_keys_that_it_fetches() {
    let script = "0s latency all fixed 5ms; 360ms request C1 put k1 1; 371ms hold 15; 385ms pause R2; \
        390ms crash S1; 391ms wipe S1; 800ms cut 1>2; 972ms deliver 15; 1000ms resume R2; \
        1100ms crash S2; 1100ms request C1 get k1; 1300ms end";
    assert_cured(&[("nodes", 3)], script);
}

#[test]
fn progress_is_not_claimed_once_all_replicas_of_a_key_have_lost_their_disks() {
    let script = "100ms crash S2; 101ms wipe S2; 5s request C1 put k1 1; 9s end";
    assert!(is_unclaimed(&[("nodes", 3), ("replicas", 1)], script, "progress"));
    assert!(played::<This>(&[("nodes", 3), ("replicas", 2)], 1, script).failed().is_empty());
    assert!(!is_unclaimed(&[("nodes", 3), ("replicas", 2)], script, "progress"));
}

#[test]
fn readability_is_not_claimed_after_a_client_loses_its_count() {
    let script = |restart| format!("100ms request C1 put k1 1; 1s crash C1; 1s {restart} C1; 2s end");
    assert!(is_unclaimed(&[], &script("wipe"), "readable"));
    assert!(!is_unclaimed(&[], &script("restart"), "readable"));
}

/// The values that reads return, in order.
fn reads(settings: &[Setting], script: &str) -> Vec<Option<u32>> {
    let played = played::<This>(settings, 1, script);
    let found = |(_, reply): (_, &Reply)| match reply {
        Reply::Found(_, item) => Some(item.map(|item| item.value)),
        Reply::Written(..) => None,
    };
    played.replies().filter_map(found).collect()
}

#[test]
fn a_write_that_reached_one_replica_is_not_repeated_after_a_later_write_there() {
    let script = "0s latency all fixed 5ms; 50ms request C2 get k2; 100ms cut 2>1; 100ms cut 2>3; \
        100ms request C1 put k1 1; 120ms pause R2; 120ms heal all; 200ms request C2 get k1; \
        250ms resume R2; 250ms cut R2>S1; 250ms request C2 put k1 2; 300ms request C2 get k1; \
        350ms heal all; 2s request C2 get k1; 3s end";
    let reads = |edition| reads(&[("nodes", 3), ("clients", 2), ("edition", edition)], script);
    assert_eq!([4, 5].map(reads), [[None, Some(1), Some(2), Some(2)], [None, None, Some(2), Some(2)]]);
}

#[test]
fn an_unfinished_write_at_one_replica_does_not_outrank_its_clients_next() {
    let script = "0s latency all fixed 5ms; 100ms cut 2>1; 100ms cut 2>3; 100ms request C1 put k1 1; \
        120ms crash C1; 120ms crash R2; 130ms restart C1; 130ms restart R2; 130ms heal all; \
        500ms cut R1>S2; 500ms request C1 put k1 2; 520ms heal all; 3s request C1 get k1; 4s end";
    assert_eq!(reads(&[("nodes", 3)], script), [Some(2)]);
}

#[test]
fn a_version_that_a_new_disk_gives_again_stalls_no_write() {
    let script = "0s latency all fixed 5ms; 100ms cut 2>3; 100ms request C1 put k1 1; 120ms crash C1; \
        120ms crash R2; 120ms crash S2; 130ms restart C1; 130ms restart R2; 130ms wipe S2; \
        130ms heal all; 130ms cut 2>1; 2s heal all; 3s request C1 put k1 2; 4s request C1 get k1; 5s end";
    assert_eq!(reads(&[("nodes", 3)], script), [Some(2)]);
}

#[test]
fn a_newcomer_that_loses_its_disk_before_the_commit_fetches_again() {
    let script = "0s latency all fixed 5ms; 100ms request C1 fill; 1s cut S3>R1; 1s request R1 join S4; \
        1100ms crash S4; 1110ms wipe S4; 1800ms heal all; 3s request C1 get k1; 4s end";
    let settings = [("nodes", 3), ("replicas", 1)];
    assert_eq!(reads(&settings, script), [Some(100)]);
    assert!(is_unclaimed(&[settings[0], settings[1], ("edition", 2)], script, "readable"));
}

#[test]
fn a_refilled_node_that_is_not_in_service_yet_can_hand_nothing_over() {
    let script = "0s latency all fixed 5ms; 100ms request C1 put k1 1; 200ms crash S3; 200ms crash S1; \
        210ms wipe S1; 1500ms crash S2; 1510ms wipe S2; 1510ms wipe S3; 5s request C1 put k1 2; 9s end";
    assert!(is_unclaimed(&[("nodes", 3)], script, "progress"));
}
