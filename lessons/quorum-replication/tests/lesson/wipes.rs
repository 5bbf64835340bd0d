//! What is claimed after a lost disk, and when a write takes effect twice.

use engine::checks::{Kind, Verdict};
use lesson_quorum_replication::QuorumReplicationLesson as This;
use lesson_quorum_replication::protocol::Reply;
use testkit::played;
use testkit::scenarios::settings;

/// S2 confirms, loses its disk, and fetches S3's copy before the write gets there. Then S1 loses its disk.
const TWO_DISKS: &str = "0s latency all fixed 5ms
    100ms request C1 put 1 S1
    106ms hold 2
    120ms request S2 replace
    121ms drop 4
    150ms release 2
    320ms request S1 replace
    400ms request C2 get S2
    500ms end";

/// The same leaves the write on two disks, and later both are lost.
const TWO_DISKS_TWICE: &str = "0s latency all fixed 5ms
    100ms request C1 put 1 S1
    106ms hold 2
    120ms request S2 replace
    121ms drop 4
    150ms release 2
    320ms request S1 replace
    400ms request S1 replace
    400ms request S3 replace
    500ms end";

/// S2 shows a read an unfinished write, and loses its disk while that answer is held.
const LOSS_DURING_READ: &str = "0s latency all fixed 5ms
    100ms request C2 put 1 S2
    106ms drop 1
    106ms drop 2
    110ms request C1 get S1
    116ms drop 5
    121ms hold 6
    130ms request S2 replace
    150ms cut 1>3
    150ms release 6
    200ms request C3 get S3
    300ms end";

/// A duplicate of the first request reaches S1's new disk after the deletion.
const LATE_DUPLICATE: &str = "100ms request C1 put 1 S1
    101ms duplicate 0
    101ms hold 1
    200ms request C1 delete S1
    300ms request S1 replace
    400ms release 1
    500ms request C1 get
    600ms end";

/// S1's new disk takes a duplicate, and counts a confirmation of the original for it.
const OLD_CONFIRMATION: &str = "0s latency all fixed 5ms
    100ms request C1 put 1 S1
    101ms duplicate 0
    101ms hold 1
    111ms hold 4
    111ms hold 5
    120ms request S1 replace
    140ms cut 1>2
    140ms cut 1>3
    140ms release 1
    160ms release 4
    200ms request C2 get S2
    300ms end";

/// Both writes get the number 101, so the answer to the first confirms the second.
const REUSED_NUMBER: &str = "0s latency all fixed 5ms
    100ms crash C1
    100ms wipe C1
    100ms request C1 put 1 S1
    100ms crash C1
    100ms wipe C1
    100ms request C1 put 2 S1
    200ms request C2 get
    300ms end";

/// A write is answered and a disk is replaced before any time has passed.
const LOSS_AT_TIME_ZERO: &str = "0s cut 1>3
    0s request C1 put 1 S1
    0s deliver 0
    0s deliver 1
    0s deliver 3
    0s deliver 4
    0s request S2 replace
    100ms request C2 get S3
    300ms end";

/// The answer to a write is lost, and the user writes the same value at another server.
const WRITES_AGAIN: &str = "0s latency all fixed 5ms
    100ms request C1 put 1 S1
    116ms drop 5
    1200ms request C1 put 1 S2
    1300ms request C1 get
    1400ms end";

/// C2 reads 1, then reads nothing, and then writes.
const FORGOTTEN_READ: &str = "0s latency all fixed 5ms
    50ms cut 1>2
    50ms cut 1>3
    100ms request C1 put 1 S1
    150ms heal 1>2
    200ms request C2 get S1
    300ms request C2 get S3
    400ms request C2 put 2 S1
    500ms request C3 get S1
    600ms end";

/// The verdicts of `fresh-read`, `no-lost-write`, `true-siblings` and, if it applies, `new-stays`. "broken" means
/// unclaimed, and in fact broken.
fn verdicts(words: &str, script: &str) -> Vec<&'static str> {
    let views = played::<This>(&settings::<This>(words), 1, script).run.properties();
    let guarantees = views.into_iter().filter(|view| view.kind == Kind::Always);
    let verdicts = guarantees.map(|view| match view.verdict {
        Verdict::Holding => "holding",
        Verdict::Unclaimed(_, why) if why.en.contains("in fact broken") => "broken",
        Verdict::Unclaimed(..) => "unclaimed",
        _ => "violated",
    });
    verdicts.collect()
}

/// The values that the last read returned.
fn last_read(words: &str, script: &str) -> Vec<u32> {
    let run = played::<This>(&settings::<This>(words), 1, script);
    let reads = run.replies().filter_map(|(_, reply)| match reply {
        Reply::Found(register) => Some(register),
        Reply::Written(_) => None,
    });
    reads.last().expect("a read is answered").values().collect()
}

#[test]
fn two_disks_may_be_lost_at_a_time_only_with_epochs() {
    assert_eq!(verdicts("w=3 r=1", TWO_DISKS), ["broken", "unclaimed", "holding"]);
    assert_eq!(verdicts("w=3 r=1", TWO_DISKS_TWICE), ["unclaimed", "broken", "holding"]);
    assert_eq!(verdicts("w=3 r=1 join=epochs", TWO_DISKS), ["holding"; 3]);
    let one_at_a_time = TWO_DISKS.replace("320ms request S1", "380ms request S1");
    assert_eq!(verdicts("w=3 r=1", &one_at_a_time), ["holding"; 3]);
    assert_eq!(last_read("w=3 r=1", &one_at_a_time), [1]);
}

#[test]
fn a_disk_may_be_lost_during_a_read_only_with_epochs() {
    assert_eq!(verdicts("repair=before clients=3", LOSS_DURING_READ), ["holding", "holding", "holding", "broken"]);
    assert_eq!(verdicts("repair=before clients=3 join=epochs", LOSS_DURING_READ), ["holding"; 4]);
    let between_reads = "100ms request C1 put 1; 200ms request C1 get; 400ms request S2 replace; 600ms request C1 get";
    assert_eq!(verdicts("repair=before", between_reads), ["holding"; 4]);
}

#[test]
fn a_duplicated_write_takes_effect_once_unless_its_coordinator_loses_its_disk() {
    let instead = |acts: &str| LATE_DUPLICATE.replace("300ms request S1 replace", acts);
    for script in [instead("300ms crash S1; 300ms restart S1"), instead("300ms request S2 replace")] {
        assert_eq!(verdicts("", &script), ["holding"; 3]);
        assert!(last_read("", &script).is_empty());
    }
    for script in [LATE_DUPLICATE.to_owned(), instead("300ms crash S1; 300ms wipe S1")] {
        assert_eq!(verdicts("", &script), ["unclaimed", "unclaimed", "broken"]);
        assert_eq!(last_read("", &script), [1]);
    }
    assert_eq!(verdicts("", OLD_CONFIRMATION), ["broken", "unclaimed", "unclaimed"]);
}

#[test]
fn nothing_is_claimed_once_a_wiped_client_uses_a_number_again() {
    assert_eq!(verdicts("", REUSED_NUMBER), ["unclaimed"; 3]);
    let later = "100ms request C1 put 1; 101ms crash C1; 102ms wipe C1; 103ms request C1 put 2; 300ms end";
    assert_eq!(verdicts("", later), ["holding"; 3]);
}

#[test]
fn a_disk_that_is_lost_at_time_zero_matters_only_after_a_message_has_arrived() {
    assert_eq!(verdicts("", LOSS_AT_TIME_ZERO), ["broken", "unclaimed", "holding"]);
    assert_eq!(verdicts("", "0s request C1 put 1; 0s request S2 replace; 300ms end"), ["holding"; 3]);
}

#[test]
fn a_write_replaces_only_the_values_of_its_clients_last_answer() {
    assert_eq!(last_read("", WRITES_AGAIN), [1, 1]);
    assert_eq!(verdicts("", WRITES_AGAIN), ["holding"; 3]);
    assert_eq!(last_read("repair=off clients=3", FORGOTTEN_READ), [1, 2]);
    assert_eq!(verdicts("repair=off clients=3", FORGOTTEN_READ), ["holding"; 3]);
}
