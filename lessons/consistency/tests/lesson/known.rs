//! Answers that are known from the literature, or from working the cases out by hand.
//!
//! A lamp stays lit while the clients' history meets its level. C1 begins at the replica R1, and C2 at R2. A client's
//! token has two version vectors, its halves: one for its writes, and one for what it has read.

use engine::checks::Verdict;
use engine::protocols::register::Reply;
use engine::sim::What;
use kit::session::Teaching;
use kit::{Setting, given};
use lesson_consistency::ConsistencyLesson as This;
use lesson_consistency::protocol::Message;
use testkit::{Played, played};

/// The index of the causal lamp in [`lamps`].
const CAUSAL: usize = 2;

// The indexes of the experiment's series.
const WITHOUT_TOKEN: usize = 0;
const WITH_TOKEN: usize = 1;

/// Whether the lamps linearizable, sequential and causal are lit; `None` for one that no longer judges.
fn lamps(played: &Played<This>) -> [Option<bool>; 3] {
    let properties = played.run.properties();
    ["not-linearizable", "not-sequential", "not-causal"].map(|id| {
        match properties.iter().find(|it| it.id == id).unwrap().verdict {
            Verdict::Pending => Some(true),
            Verdict::Witnessed(..) => Some(false),
            _ => None,
        }
    })
}

fn reads(played: &Played<This>) -> Vec<Option<u32>> {
    let values = played.replies().filter_map(|(_, reply)| match reply {
        Reply::Value(value) => Some(*value),
        _ => None,
    });
    values.collect()
}

#[test]
fn of_four_outcomes_one_is_linearizable_three_are_sequential_and_all_are_causal() {
    let mut lit = [0; 3];
    for cuts in ["", "0s cut R1>R2; ", "0s cut R2>R1; ", "0s cut R1-R2; "] {
        let script = format!(
            "{cuts}0s request C1 write x; 200ms request C2 write y; 400ms request C2 read x; 600ms request C1 read y; 1s end"
        );
        for (count, lamp) in lit.iter_mut().zip(lamps(&played::<This>(&[], 1, &script))) {
            *count += u32::from(lamp.unwrap());
        }
    }
    assert_eq!(lit, [1, 3, 4]);
}

/// The lamps search for a valid order, while the monitors follow the protocol's order, so each checks the other.
#[test]
fn each_level_keeps_its_own_lamp_lit_and_can_put_out_the_one_above() {
    let levels = [
        given!["mode" = "linearizable"],
        given!["mode" = "sequential"],
        given!["mode" = "causal"],
        given!["mode" = "eventual"],
    ];
    for (own_lamp, level) in levels.into_iter().enumerate() {
        let settings =
            [&level[..], given!["nodes" = 3, "clients" = 3, "ask_every_ms" = 300, "resend_ms" = 300]].concat();
        // The lamps are in the order of `levels`, so the strongest level has none above it.
        let mut is_above_out = own_lamp == 0;
        for seed in 0..testkit::seeds::seeds(400).max(60) {
            let played = played::<This>(
                &settings,
                seed,
                "0s latency R1>R2 fixed 2s; 0s latency R2>R3 fixed 2s; 0s loss all 5%; 8s end",
            );
            let lamps = lamps(&played);
            assert!(lamps[own_lamp..].iter().all(|lamp| *lamp == Some(true)), "{level:?}, seed {seed}");
            assert!(played.failed().iter().all(|id| ["converges", "answered"].contains(id)));
            is_above_out |= lamps[own_lamp.saturating_sub(1)] == Some(false);
        }
        assert!(is_above_out, "{level:?}");
    }
}

#[test]
fn the_causal_monitor_and_the_causal_lamp_agree_on_a_broken_token() {
    let settings =
        given!["mode" = "causal", "variant" = "token-of-writes", "nodes" = 3, "clients" = 3, "ask_every_ms" = 300];
    let verdicts = (0..60).map(|seed| {
        let played = played::<This>(settings, seed, "0s latency R1>R2 fixed 2s; 0s latency R2>R3 fixed 2s; 8s end");
        let is_broken = played.failed().contains(&"causal");
        assert_eq!(lamps(&played)[CAUSAL], Some(!is_broken), "seed {seed}");
        is_broken
    });
    assert!((1..60).contains(&verdicts.filter(|is_broken| *is_broken).count()));
}

/// The lamp checks causal consistency for a store whose replicas converge. The textbook's *causal memory* is a
/// different model, which rejects this correct run.
#[test]
fn a_convergent_run_that_is_not_causal_memory_keeps_the_causal_lamp_lit() {
    let script = "0s cut R1-R2; 0s request C1 write y; 0s request C1 write x; 0s request C1 write y; \
        0s request C2 write x; 0s request C2 write x; 0s request C2 read y; 1s heal all; \
        4s request C2 read y; 4s request C2 read x; 5s end";
    let played = played::<This>(given!["mode" = "causal"], 1, script);
    // C1 wrote 1, 3 and 5, and C2 wrote 2 and 4: its last x wins the tie of stamps.
    assert_eq!(reads(&played), [None, Some(5), Some(4)]);
    assert_eq!((lamps(&played)[CAUSAL], played.failed()), (Some(true), vec![]));
}

#[test]
fn without_a_token_a_quarter_of_the_reads_miss_and_with_one_they_wait_25_ms_on_average() {
    testkit::measures(&This::EXPERIMENTS[0], &[], WITHOUT_TOKEN, &[(100.0, 0.2453)]);
    testkit::measures(&This::EXPERIMENTS[0], &[], WITH_TOKEN, &[(100.0, 0.0)]);
    let wait_us = |seed: u64| {
        let script = format!(
            "0s latency all fixed 0ms; 0s latency R1>R2 exponential 0ms 100ms; 0s latency R1>R3 exponential 0ms 100ms; \
             0s request C1 write x; 100ms request C1 move R{}; 100ms request C1 read x; 3s end",
            seed % 3 + 1
        );
        let records = played::<This>(given!["nodes" = 3, "own_writes" = "on"], seed, &script).records;
        let reply = records.iter().rfind(|it| matches!(it.what, What::Replied { .. }));
        reply.unwrap().at.0 - 100_000
    };
    // Of the reads, 24.53 % find the copy missing, and wait 100 ms on average. The standard error is 0.85 ms.
    let mean_us = (0..6_000).map(wait_us).sum::<u64>() / 6_000;
    assert!(mean_us.abs_diff(24_530) < 2_500, "{mean_us}");
}

#[test]
fn each_session_guarantee_makes_one_kind_of_request_need_one_half_of_the_token() {
    // C1 reads what R2 accepted, writes at R1, and then reads and writes once more.
    let script = "0s request C2 write y; 200ms request C1 read y; 200ms request C1 write x; \
        200ms request C1 read x; 1s request C1 write x; 2s end";
    let needs = |guarantee: &[Setting]| {
        let played = played::<This>(guarantee, 1, script);
        let asks = played.sent().filter_map(|message| match message {
            Message::Ask(operation) => Some([operation.needs[0], operation.needs[1]]),
            _ => None,
        });
        // What C1's last three requests need (a write, a read and a write), as counts of R1's and R2's writes.
        asks.skip(2).collect::<Vec<_>>()
    };
    assert_eq!(needs(given!["own_writes" = "on"]), [[0, 0], [1, 0], [0, 0]]);
    assert_eq!(needs(given!["monotonic_reads" = "on"]), [[0, 0], [0, 1], [0, 0]]);
    assert_eq!(needs(given!["monotonic_writes" = "on"]), [[0, 0], [0, 0], [1, 0]]);
    assert_eq!(needs(given!["follow_reads" = "on"]), [[0, 1], [0, 0], [1, 1]]);
}

#[test]
fn each_session_monitor_catches_a_client_without_a_token() {
    for (guarantee, property, requests) in [
        (given!["own_writes" = "on"], "own-writes", "C1 write x, C1 move R2, C1 read x"),
        (
            given!["monotonic_reads" = "on"],
            "monotonic-reads",
            "C1 write x, C2 move R1, C2 read x, C2 move R2, C2 read x",
        ),
        (given!["monotonic_writes" = "on"], "monotonic-writes", "C1 write x, C1 move R2, C1 write y"),
        (given!["follow_reads" = "on"], "follow-reads", "C1 write x, C2 move R1, C2 read x, C2 move R2, C2 write y"),
    ] {
        let requests = (1..).zip(requests.split(", ")).map(|(nth, it)| format!("{}s request {it}; ", 3 * nth));
        let script = format!("0s cut R1-R2; {}20s end", requests.collect::<String>());
        let fails = |variant: &[Setting]| {
            played::<This>(&[&guarantee[..], variant].concat(), 1, &script).failed().contains(&property)
        };
        assert!(fails(given!["variant" = "sticky-timer"]) && !fails(&[]), "{property}");
    }
}

#[test]
fn a_read_that_goes_back_breaks_the_sequential_monitor() {
    let script = "0s cut R1>R2; 0s request C1 write x; 0s request C1 move R2; 0s request C1 read x; 1s end";
    let played = played::<This>(given!["mode" = "linearizable", "variant" = "local-read"], 1, script);
    assert_eq!(played.failed()[..3], ["linearizable", "sequential", "causal"]);
}

#[test]
fn after_a_hundred_operations_the_lamps_say_that_they_do_not_know() {
    let lamps = |end| lamps(&played::<This>(&[], 1, &format!("0s every 200ms: request C1 write x; {end} end")));
    assert_eq!(lamps("20100ms"), [Some(true); 3]);
    assert_eq!(lamps("20300ms"), [None; 3]);
}

#[test]
fn requests_are_read_as_they_are_written() {
    testkit::requests_read_back::<This>(&["read x", "write y", "move R3"], &["", "read z", "write x 1", "move R4"]);
}
