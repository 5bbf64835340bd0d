//! The last sentence of an account: after a crash, a drop, a partition and its heal, in five lessons' playgrounds.

use crate::free_play::{act, assert_contains_in_order, fault_message, report_after};
use netsplit::lessons;
use netsplit::sim::MessageFault;
use testkit::suites::playground::Trial;

/// Each row has acts, the words of a message to drop, the milliseconds that pass, and what the account then ends with.
/// A row that heals goes on from the one before it.
fn assert_concludes(lesson: &str, rows: &[(&str, &str, u64, &str)]) {
    let start = || Trial::new(lessons::find(lesson).unwrap().opening, 0).run;
    let mut run = start();
    for (acts, dropped, ms, expected) in rows {
        if !acts.starts_with("heal") {
            run = start();
        }
        if !acts.is_empty() {
            act(&mut *run, acts);
        }
        if !dropped.is_empty() {
            fault_message(&mut *run, dropped, MessageFault::Drop);
        }
        let report = report_after(&mut *run, *ms);
        assert_contains_in_order(&report.conclusion.unwrap(), &[expected]);
    }
}

#[test]
#[rustfmt::skip]
fn retry() {
    assert_concludes("retry", &[
        ("crash S; request C1 pay 5", "", 5_000, "the backup holds a payment"),
        ("request C1 pay 5", "pay 5", 1, "no answer yet"),
        ("request C1 pay 5", "pay 5", 2_000, "succeeded, because the client asked again"),
        ("request C1 pay 5", "receipt", 2_000, "the key kept the service from charging twice"),
        ("partition S | B,L,C1; request C1 pay 5", "", 5_000, "until one comes"),
        ("heal all", "", 5_000, "charged, because the backup kept it"),
        ("cut S>C1; request C1 pay 5", "", 3_000, "Attempt 1 was charged, but no receipt came in time. The key made the backup's copy harmless"),
        ("partition C1 | S,B,L; request C1 pay 5", "", 20_000, "The request failed"),
        ("heal all; request C1 pay 5", "", 500, "the client's breaker is open"),
    ]);
}

#[test]
#[rustfmt::skip]
fn voting() {
    assert_concludes("voting", &[
        ("crash M2; request C compute 7", "", 500, "from 2 of 3 modules"),
        ("request C compute 7", "M1", 500, "from 2 of 3 modules"),
        ("request C compute 7", "M1", 1, "The client still waits"),
        ("request C compute 7", "output", 1, "the voter has decided, but its output has not arrived"),
        ("request C compute 7", "output", 500, "nothing came from the only voter"),
        ("crash V; request C compute 7", "", 2_000, "nothing came from the only voter"),
        ("partition M1,M2 | M3,V,C; request C compute 7", "", 500, "did not get 2 equal answers"),
        ("heal all", "", 500, "the client can get the right result"),
    ]);
}

#[test]
#[rustfmt::skip]
fn paxos() {
    assert_concludes("paxos", &[
        ("crash A1; request P1 propose 1", "", 200, "4 of 5 acceptors voted for value 1, and 3 are enough"),
        ("request P1 propose 1", "A1", 200, "4 other acceptors promised, and 3 are enough"),
        ("request P1 propose 1; crash P1; request P2 propose 2", "", 200, "P1 stopped before it had won enough votes"),
        ("partition P1,A1,A2 | P2,A3,A4,A5,L1; request P1 propose 1", "", 500, "P1 needs 3 acceptors but reaches 2"),
        ("heal all", "", 3_000, "5 of 5 acceptors voted for value 1"),
        ("partition P1,A1,A2 | P2,A3,A4,A5,L1; request P1 propose 1", "", 500, "P1 needs 3 acceptors"),
        ("heal all", "", 3_000, "P1 gave up ballot 1.1 because too few answered in time. Its ballot"),
        ("partition P1,A1,A2 | P2,A3,A4,A5,L1; request P1 propose 1; request P2 propose 2", "", 500, "for value 2"),
        ("heal all", "", 3_000, "had already chosen value 2, since 3 votes are enough. P1 therefore had to adopt it"),
    ]);
}

#[test]
#[rustfmt::skip]
fn raft() {
    assert_concludes("raft", &[
        ("crash S1", "", 1_000, "S4 leads and reaches 4 of 5 servers, after a follower's timer ran out"),
        ("crash S1; crash S2; crash S3", "", 1_000, "No candidate reaches a majority"),
        ("", "heartbeat", 1, "waits for the next heartbeat"),
        ("", "heartbeat", 200, "S1 still leads, because its next message reached"),
        ("partition S1 | S2,S3,S4,S5,C1", "", 1_000, "S1 has not heard of the new term"),
        ("heal all", "", 1_000, "S1 stepped down on hearing of a newer term"),
        ("partition S3 | S1,S2,S4,S5,C1", "", 1_000, "S1 leads and reaches 4 of 5"),
        ("heal all", "", 1_000, "While cut off, S3 raised its term"),
        ("partition S1,S2,C1 | S3,S4,S5; request C1 put x 2", "", 1_000, "reaches no running client"),
        ("heal all", "", 2_000, "never committed, which takes a majority, so a new leader replaced it. The write took effect because C1 sent it again"),
        ("partition S1,S2,C1 | S3,S4,S5; request C1 get x", "", 1_000, "reaches no running client"),
        ("heal all", "", 2_000, "never committed, so it was replaced by the one that the leader"),
    ]);
}

#[test]
#[rustfmt::skip]
fn consistent_hashing() {
    assert_concludes("consistent-hashing", &[
        ("crash S3", "", 6_000, "waits until S3 is back"),
        ("request C1 put k2 7", "is written", 2_000, "sent the write again. It was recognised, so k2 was written only once"),
        ("", "ping", 2_000, "pings in a row"),
        ("partition S3 | S1,S2,S4,S5,R1,C1", "", 6_000, "waits until S3 is back"),
        ("heal all", "", 3_000, "It has joined again, and its keys have moved back. 6 of 6 stored keys can be read"),
    ]);
}
