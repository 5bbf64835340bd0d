//! The name node never keeps only the replica of a node that had crashed before the excess arose.

use lesson_hdfs::HdfsLesson as This;
use lesson_hdfs::protocol::{Note, Reply};
use testkit::Played;

/// At the start, file a is on these nodes.
const HOLDERS: [&str; 3] = ["D1", "D7", "D8"];

/// Reduces file a to one replica at this time, and reads it later.
fn reduced(edition: i64, seed: u64, acts: &str, at_ms: u64) -> Played<This> {
    let script = format!("{acts}; {at_ms}ms request C2 setrep a 1; 2500ms request C1 get a; 2700ms end");
    testkit::played::<This>(&[("edition", edition)], seed, &script)
}

fn is_read(played: &Played<This>) -> bool {
    played.replies().any(|(_, reply)| matches!(reply, Reply::Read(..)))
}

#[test]
fn a_file_stays_readable_however_recently_a_holder_has_crashed() {
    // The crashed holder is not yet missed, overdue, and stale.
    for at_ms in [1_001, 1_200, 2_000] {
        let is_always_read = [2, 4].map(|edition| {
            let survives = |holder, seed| is_read(&reduced(edition, seed, &format!("1s crash {holder}"), at_ms));
            HOLDERS.iter().all(|holder| (1..4).all(|seed| survives(holder, seed)))
        });
        assert_eq!(is_always_read, [false, true], "{at_ms}");
    }
}

#[test]
fn nothing_is_deleted_while_all_holders_are_silent() {
    for paused in HOLDERS {
        let faults = HOLDERS.map(|id| format!("1s {} {id}", if id == paused { "pause" } else { "crash" })).join("; ");
        let script = format!("{faults}; 1500ms request C2 setrep a 1; 2s resume {paused}; 3s request C1 get a; 4s end");
        assert!(is_read(&testkit::played::<This>(&[], 1, &script)), "{paused}");
    }
}

#[test]
fn the_property_sees_an_order_that_keeps_only_a_stale_holder() {
    let is_violated = |edition| reduced(edition, 1, "1s crash D8", 2_000).failed().contains(&"never-delete-last");
    assert_eq!([2, 4].map(is_violated), [true, false]);
}

/// Whether the file is read at the end, and whether the property objects, in editions 3 and 4.
fn outcomes(replication: i64, script: &str) -> [(bool, bool); 2] {
    [3, 4].map(|edition| {
        let script = format!("{script}; 3s request C1 get a; 4s end");
        let played = testkit::played::<This>(&[("replication", replication), ("edition", edition)], 1, &script);
        (matches!(played.replies().last(), Some((_, Reply::Read(..)))), played.failed().contains(&"never-delete-last"))
    })
}

#[test]
fn a_heartbeat_from_before_the_crash_does_not_end_the_wait() {
    let script = "900ms latency D8>NN fixed 100ms; 1s crash D8; 1010ms request C2 setrep a 1";
    assert_eq!(outcomes(3, script), [(false, true), (true, false)]);
}

#[test]
fn a_damaged_copy_does_not_cost_the_only_running_replica() {
    let script = "1s crash D8; 1s lie D1 bad-nic; 1010ms request C1 get a; 1100ms lie D1 0";
    assert_eq!(outcomes(2, script), [(false, true), (true, false)]);
}

#[test]
fn an_excess_is_deleted_although_one_holder_gets_no_order() {
    let played = reduced(4, 1, "1s cut NN>D8", 1_001);
    assert_eq!(played.notes().filter(|(_, note)| matches!(note, Note::Excess(..))).count(), 2);
    assert!(is_read(&played));
}
