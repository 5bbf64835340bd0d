//! The name node never keeps only the replica of a node that had crashed before the excess arose.

use lesson_hdfs::HdfsLesson as This;
use lesson_hdfs::protocol::Reply;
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
        let is_always_read = [2, 3].map(|edition| {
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
    assert_eq!([2, 3].map(is_violated), [true, false]);
}
