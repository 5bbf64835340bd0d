//! The account of a fault that is followed by a request, that breaks a property, or that the nodes notice late.

use crate::free_play::{
    act, assert_contains_in_order, fault_message, lines_after, open, raft_with_leader, report_after, title, wait,
};
use netsplit::sim::MessageFault;

/// Retry's variant `no-key`.
const NO_KEY: i64 = 1;

#[test]
fn the_new_leader_is_told_before_the_write_that_it_commits() {
    for fault in ["partition S5 | S1,S2,S3,S4", "crash S5"] {
        for gap_ms in [0, 50, 1_000, 10_000] {
            let mut run = raft_with_leader();
            act(&mut run, fault);
            wait(&mut run, gap_ms);
            let before = run.status();
            act(&mut run, "request C1 put x 1");
            let report = report_after(&mut run, 3_000);
            assert_contains_in_order(&title(&run), &["You c", "S5"]);
            assert_contains_in_order(&lines_after(&mut run, 0), &["becomes leader", "“written”"]);
            assert_eq!(report.last, (before.step, before.now), "Undo takes the request alone");
            assert_contains_in_order(&lines_after(&mut run, 0), &["You gave Client C1"]);
        }
    }
}

#[test]
fn a_request_is_told_after_a_repair_and_long_after_a_fault() {
    for (acts, gap_ms) in [("crash S1; restart S1", 100), ("crash S1", 200_000)] {
        let mut run = raft_with_leader();
        act(&mut run, acts);
        wait(&mut run, gap_ms);
        act(&mut run, "request C1 put x 1");
        assert_contains_in_order(&lines_after(&mut run, 1_000), &["You gave", "“written”"]);
    }
}

#[test]
fn a_cause_is_told_before_the_property_that_it_breaks() {
    let mut run = open("retry", &[("variant", NO_KEY)]);
    act(&mut run, "request C1 pay 5");
    fault_message(&mut run, "receipt", MessageFault::Drop);
    let lines = lines_after(&mut run, 2_000);
    assert_contains_in_order(&lines, &["charges 5", "is broken"]);
}

#[test]
fn a_crash_that_is_noticed_late_says_when_more_will_follow() {
    let mut run = open("hdfs", &[]);
    wait(&mut run, 600);
    act(&mut run, "crash D1");
    let report = report_after(&mut run, 100);
    assert!(report.next_at.is_some(), "{report:?}");
}
