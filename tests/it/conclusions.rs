//! The last sentence of an account: after a crash, a drop, a partition and its heal, in five lessons' playgrounds.

use crate::common::cli::{program, run_with_stdin, text};
use crate::free_play::{act, assert_contains_in_order, fault_message, report_after};
use kit::session::playground::promise;
use netsplit::checks::Verdict;
use netsplit::i18n::Lang;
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
            act(&mut run, acts);
        }
        if !dropped.is_empty() {
            fault_message(&mut run, dropped, MessageFault::Drop);
        }
        let report = report_after(&mut run, *ms);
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
        ("request C compute 7", "output", 500, "the voter decided, but its output did not arrive"),
        ("crash V; request C compute 7", "", 2_000, "nothing came from the only voter"),
        ("partition V | M1,M2,M3; request C compute 7", "", 900, "no module's answer reached the voter"),
        ("partition M1,M2 | M3,V,C; request C compute 7", "", 500, "did not get 2 equal answers"),
        ("heal all", "", 500, "the client can get the right result"),
    ]);
}

#[test]
#[rustfmt::skip]
fn paxos() {
    assert_concludes("paxos", &[
        ("crash A1; request P1 propose 1", "", 200, "4 of 5 acceptors voted for value 1, and a quorum is 3"),
        ("request P1 propose 1", "A1", 200, "4 of the other acceptors promised, and a quorum is 3"),
        ("request P1 propose 1; crash P1; request P2 propose 2", "", 200, "P1 stopped before it had won enough votes"),
        ("partition P1,A1,A2 | P2,A3,A4,A5,L1; request P1 propose 1", "", 500, "P1 needs 3 of the acceptors but reaches 2"),
        ("heal all", "", 3_000, "5 of 5 acceptors voted for value 1"),
        ("partition P1,A1,A2 | P2,A3,A4,A5,L1; request P1 propose 1", "", 500, "P1 needs 3 of the acceptors"),
        ("heal all", "", 3_000, "P1 gave up ballot 1.1 because too few answered in time. Its ballot"),
        ("partition P1,A1,A2 | P2,A3,A4,A5,L1; request P1 propose 1; request P2 propose 2", "", 500, "for value 2"),
        ("heal all", "", 3_000, "had already chosen value 2, since a quorum is 3. P1 therefore had to adopt it"),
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
        ("crash S3", "", 6_000, "R1 counts S3 as failed. S2 must take over"),
        ("request C1 put k2 7", "is written", 2_000, "sent the write again. It was recognised, so k2 was written only once"),
        ("", "ping", 100, "pings in a row"),
        ("partition S3 | S1,S2,S4,S5,R1,C1", "", 6_000, "waits until S3 is back"),
        ("heal all", "", 3_000, "keys on it. 6 of 6 stored keys can be read"),
    ]);
}

/// What `netsplit run --explain` prints for a script.
fn explain(arguments: &str, script: &str) -> String {
    let mut command = program();
    command.arg("run").args(arguments.split(' ')).args(["--explain", "--script", "-"]);
    text(&run_with_stdin(&mut command, script.replace("; ", "\n").as_bytes()).stdout).to_owned()
}

/// The arguments of a run, its script, and what it prints, in parts that `|` separates.
#[rustfmt::skip]
const REASONS: &[(&str, &str, &str)] = &[
    ("retry", "0s crash S; 100ms request C1 quote; 2s request C1 quote; 3s request C1 pay 5; 3500ms end",
        "Now: The open breaker stopped the payment before it was sent."),
    ("retry --param keep_keys_s=1", "0s cut S>C1; 100ms request C1 pay 5; 3s end",
        "It had forgotten the key, which it keeps for only 1 s"),
    ("raft --nodes 3", "500ms cut S1>S2; 500ms cut S3>S2; 10s end", "Now: Leaders come and go. S2 hears no other server"),
    ("paxos --param mode=multi --nodes 3", "1s cut S1>S2; 1s cut S3>S2; 10s end", "Now: Leaders come and go. S2 hears no other server"),
    ("raft --param pre_vote=on", "663ms drop 80; 738ms drop 87; 813ms drop 94; 2s end", "Now: S1 timed out, but it has won no pre-vote"),
    ("raft --seed 3", "600ms partition S2 | S1,S3,S4,S5; 770ms heal all; 3s end", "Now: S5 leads and reaches 5 of 5"),
    ("consistent-hashing", "100ms request C1 put k1 1; 1s crash S2; 1500ms request R1 leave S2; 6s end",
        "Now: S2 did not answer, so the change went on without it."),
    ("paxos --param phase_1_quorum=5", "0s crash L1; 10ms request P1 propose 1; 1s end", "and a quorum is 1, so it is chosen"),
    ("voting --param mode=byzantine", "0s lie G4 opposite; 100ms request G1 attack; 101ms drop 0; 1s end",
        "order” is broken.|Now: In the next battle, with 1 of 4"),
];

#[test]
fn a_reason_is_that_of_the_trace_and_not_the_usual_one() {
    for (arguments, script, expected) in REASONS {
        assert_contains_in_order(&explain(arguments, script), &Vec::from_iter(expected.split('|')));
    }
}

#[test]
fn a_promise_that_is_in_fact_broken_takes_the_place_of_the_main_one() {
    let mut run = crate::free_play::open("voting", &[("mode", 2)]);
    act(&mut run, "lie G4 opposite; request G1 attack");
    fault_message(&mut run, "attack", MessageFault::Drop);
    report_after(&mut run, 1_000);
    let shown = promise(&run, None, Lang::En).unwrap();
    let Some(Verdict::Unclaimed(_, why)) = shown.verdict else { panic!("{shown:?}") };
    assert_contains_in_order(why.get(Lang::En), &["in fact broken", "retreat"]);
}

#[test]
fn raft_says_why_an_entry_on_all_servers_is_uncommitted_until_it_is_committed() {
    let start = "0s latency all fixed 10ms; 1s request C1 put x 1 at S5; 1025ms crash S5; 1025ms crash C1";
    for (rest, is_committed) in [
        ("4s end", false),
        ("1500ms restart C1; 4s end", false),
        ("2s restart C1; 3s request C1 put y 1; 8s end", true),
    ] {
        let account = explain("raft", &format!("{start}; {rest}"));
        assert_eq!(account.contains("commits the log up to"), is_committed, "{account}");
        assert_eq!(account.contains("Entry 1 is from an earlier term"), !is_committed, "{account}");
    }
}

#[test]
fn a_node_that_returns_to_a_larger_ring_is_said_to_have_the_keys_that_it_has_fetched() {
    let account = explain("consistent-hashing", "1s crash S3; 4s request R1 join S6; 8s restart S3; 14s end");
    let (_, fetched) = account.split_once("S3 starts to fetch ").unwrap();
    let share = format!("puts {} of the 24 keys on it", fetched.split(' ').next().unwrap());
    assert_contains_in_order(&account, &["Now: S3 was taken out", &share]);
}

#[test]
fn a_lossy_link_is_named_beside_the_node_that_a_client_waits_for() {
    let faults = "100ms request C1 put k5 1; 1s pause S1; 1s loss S3-S5 70%";
    let script = format!("{faults}; 1100ms request C1 put k5 2; 1200ms request C1 get k3; 2s end");
    let expected = ["Now: ", "S1 is out of reach", "70 % of messages between S3 and S5"];
    assert_contains_in_order(&explain("consistent-hashing", &script), &expected);
}
