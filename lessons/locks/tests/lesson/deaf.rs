//! A worker whose requests arrive, but which gets no answer in time, must not keep the lock from the others.

use engine::sim::NodeId;
use kit::session::Search;
use kit::{Setting, given};
use lesson_locks::protocol::Reply;
use lesson_locks::{ENTRY, LocksLesson as This};
use testkit::suites::searches::assert_finds;

const LEASE: &[Setting] = &[];
const QUEUE: &[Setting] = given!["mode" = "queue"];
const W1: NodeId = NodeId(2);
const W2: NodeId = NodeId(3);

/// Whether a worker's job succeeds, in editions 3 and 4.
fn succeeds(worker: NodeId, settings: &[Setting], script: &str) -> [bool; 2] {
    [3, 4].map(|edition| {
        let played = testkit::played::<This>(&[settings, &[("edition", edition)]].concat(), 1, script);
        played.replies().any(|(id, reply)| id == worker && *reply == Reply::Added)
    })
}

#[test]
fn a_worker_that_misses_its_grant_blocks_the_lock_for_two_leases_at_most() {
    for fault in ["cut K>W1", "latency K>W1 fixed 10s"] {
        let script = format!("0s {fault}; 100ms request W1 work; 500ms request W2 work; 25s end");
        assert_eq!(succeeds(W2, LEASE, &script), [false, true], "{fault}");
    }
}

#[test]
fn a_waiter_that_hears_nothing_or_hears_late_leaves_the_queue() {
    for fault in ["cut K>W1", "latency K>W1 fixed 10s", "latency K>W1 fixed 30s"] {
        let script = format!("0s request W3 long; 200ms request W1 work; 500ms request W2 work; 1s {fault}; 100s end");
        assert_eq!(succeeds(W2, QUEUE, &script), [false, true], "{fault}");
    }
}

#[test]
fn a_waiter_goes_on_once_it_hears_again() {
    for settings in [LEASE, QUEUE] {
        let script = "0s request W3 long; 200ms request W1 work; 1s cut K>W1; 60s heal all; 65s end";
        assert_eq!(succeeds(W1, settings, script), [true, true]);
    }
}

#[test]
fn the_search_with_lasting_faults_finds_the_blocked_lock_of_edition_3() {
    assert_finds(&ENTRY, &Search::Lasting, given!["edition" = 3], "each-request");
    assert_finds(&ENTRY, &Search::Lasting, given![QUEUE; "edition" = 3], "each-request");
}
