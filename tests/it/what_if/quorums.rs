//! The question `quorums`.

use super::common::{assert_agrees_with_theory, figures, results, safest_rows};
use netsplit::i18n::Lang;
use netsplit::what_if::{Fate, Kind, Results};

/// The shares of saves and of reloads that were answered in time, if only with old data.
fn answered(results: &Results, row: usize, incident: &str) -> [f64; 2] {
    let all = figures(results, row, incident);
    [false, true].map(|is_reload| 1.0 - all.only(|it| (it.kind == Kind::Reload) == is_reload).share(Fate::Failed))
}

fn old(results: &Results, row: usize, incident: &str) -> f64 {
    figures(results, row, incident).only(|request| request.kind == Kind::Reload).share(Fate::Old)
}

fn assert_follows_arithmetic(results: &Results) {
    for (index, row) in results.table().rows.iter().enumerate() {
        let [n, r, w] = ["n", "r", "w"].map(|key| row.get(key));
        for (incident, down) in [("normal", 0), ("lag", 0), ("one", 1), ("two", 2)] {
            let cell = format!("N {n}, R {r}, W {w}, {incident}");
            let expected = [down <= n - w, down <= n - r].map(f64::from);
            assert_eq!(answered(results, index, incident), expected, "{cell}");
            if r + w > n {
                assert_eq!(old(results, index, incident), 0.0, "{cell}");
            }
        }
    }
    assert_agrees_with_theory(results, 0.0);
}

#[test]
fn saving_survives_n_minus_w_crashes_and_no_reload_is_old_if_the_quorums_overlap() {
    let defaults = results("quorums");
    assert_follows_arithmetic(&defaults);
    assert_eq!(safest_rows(&defaults), [3]);
    assert_follows_arithmetic(&results("quorums?delay_ms=100&lag_ms=2000&wait_ms=5000&row=1,1,1&row=2,1,2&row=4,4,1"));
}

/// After an old reload, the replicas keep two values. A reload of both is still old.
#[test]
fn without_overlap_some_reloads_are_old_and_all_behind_a_lagging_link() {
    let results = results("quorums");
    assert!((0.01..0.2).contains(&old(&results, 0, "normal")));
    assert_eq!(old(&results, 0, "lag"), 1.0);
}

#[test]
fn five_replicas_without_overlap_show_old_reloads_too() {
    let results = results("quorums?row=5,2,2&row=5,2,3&row=5,3,3");
    assert!(old(&results, 0, "lag") > 0.1 && old(&results, 1, "lag") > 0.1);
    assert_eq!(safest_rows(&results), [2]);
    let warns = |row| results.table().name(row, Lang::En).detail.ends_with("reads can be old");
    assert_eq!([0, 1, 2].map(warns), [true, true, false]);
}

#[test]
fn a_row_whose_reloads_are_all_old_or_all_fail_is_not_safe() {
    let sentence = results("quorums?row=3,1,1&row=3,3,1").sentence(Lang::En).unwrap();
    assert_eq!(sentence.lead, "No row is named safest.");
    assert!(sentence.rest.starts_with("In “One replica is down”, most requests"), "{}", sentence.rest);
}

#[test]
fn a_quorum_of_more_than_n_is_refused_and_not_cut_down() {
    let results = results("quorums?row=2,3,1&row=2,1,3");
    for place in results.table().places() {
        let reason = results.cell(place).unmeasured.as_ref().unwrap();
        assert!(reason.0.en.contains("more than N, which is 2"), "{reason:?}");
    }
}

#[test]
fn a_crash_after_a_save_loses_it_exactly_if_one_copy_confirmed_it() {
    let results = results("quorums?row=3,1,1&row=5,3,1&row=3,1,2&row=3,2,2&row=3,1,3&row=5,3,3");
    let count = |fate| [0, 1, 2, 3, 4, 5].map(|row| figures(&results, row, "crash").count(fate));
    assert_eq!(count(Fate::Lost), [5, 5, 0, 0, 0, 0]);
    assert_eq!(count(Fate::Served), [5, 5, 5, 10, 10, 10]);
}
