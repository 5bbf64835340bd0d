//! The question `algorithms`. Its default rows are the two primaries, quorums, Raft and Multi-Paxos.

use super::common::{assert_agrees_with_theory, figures, results, served};
use netsplit::i18n::Lang;
use netsplit::what_if::{Fate, Results, Safest};

fn loses_a_write(results: &Results, row: usize) -> bool {
    results
        .table()
        .question
        .incidents
        .iter()
        .any(|incident| figures(results, row, incident.trouble.id()).count(Fate::Lost) > 0)
}

#[test]
fn only_the_primary_that_does_not_wait_loses_writes() {
    let defaults = results("algorithms");
    assert_eq!([0, 1, 2, 3, 4].map(|row| loses_a_write(&defaults, row)), [false, true, false, false, false]);
    let distant = results("algorithms?delay_ms=100&client_timeout_ms=1000&wait_ms=5000&row=sync,2&row=async,2");
    assert_eq!([0, 1].map(|row| loses_a_write(&distant, row)), [false, true]);
    let longest_ms = figures(&distant, 1, "slow").longest().unwrap().as_ms();
    assert!(longest_ms <= 300, "two messages, since the slow S2 is never the primary: {longest_ms} ms");
}

#[test]
fn a_slow_follower_delays_only_the_primary_that_waits_for_it() {
    let results = results("algorithms");
    // Two messages of 10 ms reach a server and return, and two more reach the others. The follower adds 100 ms.
    for (row, expected_ms) in [140, 20, 40, 40, 40].into_iter().enumerate() {
        let found_ms = figures(&results, row, "slow").median().unwrap().as_ms();
        assert!(found_ms.abs_diff(expected_ms) <= 3, "row {row}: {found_ms} ms");
    }
}

#[test]
fn a_second_crash_stops_a_majority_of_three_but_not_of_five() {
    let three = results("algorithms");
    assert_eq!([2, 3, 4].map(|row| served(&three, row, "second")), [0.0; 3]);
    assert_agrees_with_theory(&three, 0.0);
    let five = results("algorithms?wait_ms=4000&row=raft,5&row=paxos,5");
    assert_eq!([0, 1].map(|row| served(&five, row, "second")), [1.0; 2]);
}

#[test]
fn the_primaries_survive_it_but_name_their_view_service_and_are_not_called_safest() {
    let results = results("algorithms");
    for row in [0, 1] {
        assert!(served(&results, row, "second") > 0.9);
        assert!(results.table().name(row, Lang::En).detail.contains("a view service that never fails here"));
    }
    assert_eq!(results.safest(), Some(Safest::Unranked));
}
