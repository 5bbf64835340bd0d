//! The question `raft-sites`.

use super::common::{assert_agrees_with_theory, place, results, safest_rows, served, table};
use netsplit::i18n::Lang;
use netsplit::what_if::{Figures, Results};

fn shares(results: &Results, row: usize) -> [f64; 4] {
    ["normal", "two", "smallest", "largest"].map(|incident| served(results, row, incident))
}

#[test]
fn all_is_served_where_a_majority_is_left_and_nothing_elsewhere() {
    let defaults = results("raft-sites");
    assert_eq!(safest_rows(&defaults), [3]);
    assert_agrees_with_theory(&defaults, 0.0);
    // Split votes now and then outlast the 2 s that users wait by default.
    let results = results("raft-sites?wait_ms=5000");
    assert_eq!(shares(&results, 0), [1.0, 1.0, 0.0, 0.0], "5");
    assert_eq!(shares(&results, 1), [1.0, 1.0, 1.0, 0.0], "3 + 2");
    assert_eq!(shares(&results, 2), [1.0, 0.0, 1.0, 1.0], "1 + 1 + 1");
    assert_eq!(shares(&results, 3), [1.0, 1.0, 1.0, 1.0], "2 + 2 + 1");
}

#[test]
fn the_same_holds_for_distant_sites_in_any_order() {
    let results = results("raft-sites?between_ms=300&client_timeout_ms=1000&wait_ms=30000&row=1,1,3&row=1,3,3");
    assert_eq!(shares(&results, 0), [1.0, 1.0, 1.0, 0.0], "1 + 1 + 3");
    assert_eq!(shares(&results, 1), [1.0, 1.0, 1.0, 1.0], "1 + 3 + 3");
    assert_agrees_with_theory(&results, 0.0);
}

/// A round trip takes 2 ms within a site, and 60 ms between two.
#[test]
fn a_save_takes_a_round_trip_to_the_leader_and_one_to_its_median_follower() {
    let results = results("raft-sites");
    let by_leader: [&[f64]; 4] =
        [&[4.0; 5], &[4.0, 4.0, 4.0, 120.0, 120.0], &[62.0, 120.0, 120.0], &[62.0, 62.0, 120.0, 120.0, 120.0]];
    for (row, expected_ms) in by_leader.iter().enumerate() {
        let trials = &results.cell(place(results.table(), row, "normal")).trials;
        assert_eq!(trials.len() % expected_ms.len(), 0, "each server leads equally often");
        for (trial, expected_ms) in trials.iter().zip(expected_ms.iter().cycle()) {
            let found_ms = Figures::of([trial]).median().unwrap().0 as f64 / 1e3;
            assert!(
                (found_ms - expected_ms).abs() < 1.0 + 0.05 * expected_ms,
                "row {row}: {found_ms} ms, not {expected_ms}"
            );
        }
    }
}

#[test]
fn empty_sites_are_left_out_and_the_client_is_in_the_largest() {
    let table = table("raft-sites?row=2,0,3");
    assert_eq!(table.name(0, Lang::En).phrase, "5 servers in 2 sites (2 + 3)");
    let plan = table.plan(place(&table, 0, "largest"), 0);
    assert_eq!(plan.sites, [vec!["S1", "S2"], vec!["S3", "S4", "S5", "C1"]]);
    assert_eq!(
        plan.caption.en,
        "S1 leads, and is not in the client’s site. The site of S3, S4 and S5 fails. That leaves 2 of 5 servers, no majority."
    );
}

#[test]
fn only_rows_with_several_sites_get_a_longer_election_timeout_and_their_runs_say_so() {
    let table = table("raft-sites?between_ms=150&row=5&row=3,2");
    let [one, two] = [0, 1].map(|row| table.plan(place(&table, row, "two"), 0));
    assert!(one.settings.contains("election_min_ms=300 ") && !one.caption.en.contains("raised"));
    assert!(two.settings.contains("election_min_ms=1500 ") && two.caption.en.contains("raised to 1.5 s"));
    assert_eq!(one.until - one.from, two.until - two.from);
}

#[test]
fn an_even_row_is_told_whether_it_would_survive_its_largest_site() {
    let table = table("raft-sites?row=1,1&row=2,2&row=3,3&row=2,1,1&row=2,2,2");
    let reasons = table.rows.iter().map(|row| (table.question.objection)(&table.numbers, row).unwrap());
    let stops: Vec<bool> = reasons.map(|reason| reason.en.contains("The cluster would stop.")).collect();
    assert_eq!(stops, [true, true, true, true, false]);
}

#[test]
fn a_row_that_the_lesson_cannot_run_says_why() {
    let results = results("raft-sites?row=0&row=1&row=1,1&row=2,2&row=9,9,9");
    for place in results.table().places() {
        let reason = results.cell(place).unmeasured.as_ref().unwrap();
        assert!(reason.0.en.starts_with("Raft runs on 3, 5, 7 or 9 servers here"), "{reason:?}");
        // The page lists the settings of such a row too.
        assert_eq!(results.table().plan(place, 0).lesson, "raft");
    }
}
