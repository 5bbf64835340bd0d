//! The question `raft-timeout`.

use super::common::{figures, place, results, safest_rows, served};
use netsplit::what_if::{Figures, Results};

/// The longest wait of each trial in milliseconds, from the shortest on.
fn waits_ms(results: &Results, row: usize, incident: &str) -> Vec<u64> {
    let trials = &results.cell(place(results.table(), row, incident)).trials;
    let mut waits: Vec<u64> = trials.iter().map(|trial| Figures::of([trial]).longest().unwrap().as_ms()).collect();
    waits.sort_unstable();
    waits
}

#[test]
fn pre_vote_keeps_a_short_timeout_from_deposing_a_live_leader() {
    let results = results("raft-timeout?slow_ms=100");
    assert!(served(&results, 0, "slow") < 0.5);
    assert!(served(&results, 1, "slow") > 0.9);
    // Four messages take at most 60 ms, so a longer wait had an election in it.
    assert!(waits_ms(&results, 0, "follower")[7] > 150);
    assert!(waits_ms(&results, 1, "follower")[14] <= 60);
    assert!(!safest_rows(&results).contains(&0));
}

/// The last heartbeat came at most half a timeout before the crash, and a follower waits at least a whole one.
#[test]
fn a_new_leader_takes_longer_with_a_longer_timeout() {
    let results = results("raft-timeout");
    for (row, timeout_ms) in [(2, 500), (3, 1000)] {
        let waits = waits_ms(&results, row, "leader");
        assert!(waits[0] > timeout_ms / 2, "{timeout_ms} ms: {waits:?}");
        assert!(waits[7] > waits_ms(&results, row - 1, "leader")[7]);
    }
}

#[test]
fn a_timeout_shorter_than_a_round_trip_elects_nobody() {
    let results = results("raft-timeout?delay_ms=100&slow_ms=100&row=40,off&row=1000,on");
    assert_eq!(served(&results, 0, "normal"), 0.0);
    assert_eq!(served(&results, 0, "leader"), 0.0);
    let median_ms = figures(&results, 1, "normal").median().unwrap().as_ms();
    assert!((340..=420).contains(&median_ms), "four messages, and no queue: {median_ms} ms");
}

/// The stalls last from 160 to 440 ms. A follower waits one to two timeouts from the last heartbeat.
#[test]
fn a_stall_deposes_the_leader_under_a_short_timeout() {
    let results = results("raft-timeout?delay_ms=1&slow_ms=10&row=50,off&row=2000,on");
    let elections = |row, incident| figures(&results, row, incident).elections;
    assert!(elections(0, "stall") >= Some(15));
    assert_eq!([elections(1, "stall"), elections(1, "normal"), elections(1, "leader")], [Some(0), Some(0), None]);
    assert!(!safest_rows(&results).contains(&0));
}
