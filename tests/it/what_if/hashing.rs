//! The question `hashing`.

use super::common::{figures, find, place, results, safest_rows};
use netsplit::checks::Verdict;
use netsplit::i18n::Lang;
use netsplit::protocols::consistent_hashing::placement::Ring;
use netsplit::session::Session;
use netsplit::what_if::{Figures, Results, Trial};

// The default rows.
const MODULO: usize = 0;
const ONE_POINT: usize = 1;
const SOME_POINTS: usize = 2;
const MANY_POINTS: usize = 3;
const RENDEZVOUS: usize = 4;

fn ratio(results: &Results, row: usize, incident: &str) -> f64 {
    figures(results, row, incident).keys.expect("keys are counted").value()
}

fn replayed(trial: &Trial) -> Box<Session> {
    (find(&trial.lesson).unwrap().open_link)(&trial.link).unwrap()
}

/// A tolerance is three standard errors of five rings, or of 10,000 keys where the ring does not matter.
#[test]
fn the_default_table_agrees_with_theory_under_any_seeds() {
    let expected = [
        (MODULO, "normal", 1.0, 0.08),
        (RENDEZVOUS, "normal", 1.0, 0.08),
        (MODULO, "join", 7.0 / 9.0, 0.01),
        (ONE_POINT, "join", 1.0 / 9.0, 0.13),
        (SOME_POINTS, "join", 1.0 / 9.0, 0.036),
        (MANY_POINTS, "join", 1.0 / 9.0, 0.01),
        (RENDEZVOUS, "join", 1.0 / 9.0, 0.005),
        // An arc of a ring can be too short to have a key.
        (ONE_POINT, "failure", 8.0 / 28.0, 0.008),
        (MODULO, "failure", 8.0 / 28.0, 1e-9),
        (RENDEZVOUS, "failure", 1.0, 1e-9),
    ];
    for address in ["hashing", "hashing?seed=101"] {
        let results = results(address);
        for (row, incident, value, tolerance) in expected {
            let theory = results.table().theory(place(results.table(), row, incident)).unwrap();
            assert!((theory.value - value).abs() < 1e-9, "row {row}, {incident}: {theory:?}");
            let found = ratio(&results, row, incident);
            assert!((found - value).abs() <= tolerance, "{address}, row {row}, {incident}: {found}");
        }
        // More points even out the shares, and make more pairs fatal. So no row wins.
        let rings = |incident| [ONE_POINT, SOME_POINTS, MANY_POINTS].map(|row| ratio(&results, row, incident));
        assert!(rings("normal").is_sorted_by(|a, b| a > b) && rings("failure").is_sorted(), "{address}");
        assert!(safest_rows(&results).is_empty());
    }
}

/// The lengths of the arcs need no keys, so they check the count independently.
#[test]
fn each_figure_is_that_of_the_ring_in_its_link() {
    let results = results("hashing?copies=1&row=modulo&row=ring,1");
    let harmonic_8 = 761.0 / 280.0;
    let theory = results.table().theory(place(results.table(), ONE_POINT, "normal")).unwrap();
    assert!(
        (theory.value - harmonic_8).abs() < 1e-9 && (ratio(&results, ONE_POINT, "normal") - harmonic_8).abs() <= 1.0
    );
    for incident in ["normal", "join"] {
        let mut seen = Vec::new();
        for trial in &results.cell(place(results.table(), ONE_POINT, incident)).trials {
            let salt = replayed(trial).params().get(find(&trial.lesson).unwrap().params, "ring");
            let names = Vec::from_iter((1..=9).map(|node| format!("S{node}/{salt}")));
            let names = Vec::from_iter(names.iter().map(String::as_str));
            let counted = Figures::of([trial]).keys.unwrap();
            let (arc_ppm, share) = match incident {
                "join" => (Ring::new(&names, 1).shares_ppm()[8], counted.value()),
                _ => (Ring::new(&names[..8], 1).shares_ppm().into_iter().max().unwrap(), counted.value() / 8.0),
            };
            assert!((share - f64::from(arc_ppm) / 1e6).abs() < 0.015, "{incident}, ring {salt}: {share}, {arc_ppm}");
            assert!(counted.whole == 10_000 && !seen.contains(&arc_ppm));
            seen.push(arc_ppm);
        }
    }
}

#[test]
fn the_run_of_a_join_hands_keys_over_and_under_modulo_moves_some_needlessly() {
    let results = results("hashing");
    for row in [MODULO, MANY_POINTS, RENDEZVOUS] {
        let run = replayed(results.cell(place(results.table(), row, "join")).middle().unwrap());
        let verdict = |id| run.properties().into_iter().find(|property| property.id == id).unwrap().verdict;
        assert!(matches!(verdict("handover"), Verdict::Witnessed(..)), "row {row}");
        assert_eq!(matches!(verdict("affected-arcs"), Verdict::Violated(..)), row == MODULO);
    }
}

#[test]
fn the_run_of_a_failure_loses_a_key_exactly_if_some_choice_does() {
    for (address, is_fatal) in [("hashing", true), ("hashing?copies=3&row=ring", false)] {
        let results = results(address);
        for row in 0..results.table().rows.len() {
            let cell = place(results.table(), row, "failure");
            assert_eq!(ratio(&results, row, "failure") > 0.0, is_fatal);
            for trial in &results.cell(cell).trials {
                let history = replayed(trial).history(usize::MAX, Lang::En);
                let served = history.iter().filter(|operation| operation.is_served).count();
                assert_eq!((history.len(), served), (25, if is_fatal { 24 } else { 25 }), "{address}, row {row}");
                assert_eq!(results.table().plan(cell, trial.number).caption.en.contains("loses a key"), is_fatal);
            }
        }
    }
}

/// Of the 20 ways to choose three of six nodes in a circle, only the two that alternate have no neighbours.
#[test]
fn more_failures_than_copies_are_fatal_if_they_include_neighbours() {
    let results = results("hashing?nodes=6&failed=3&row=modulo");
    assert!((ratio(&results, 0, "failure") - 18.0 / 20.0).abs() < 1e-9);
}

#[test]
fn every_copy_is_counted() {
    let all = results("hashing?nodes=3&copies=3&row=ring,1");
    assert_eq!(ratio(&all, 0, "normal"), 1.0);
    let [one, three] =
        [1, 3].map(|copies| ratio(&results(&format!("hashing?copies={copies}&row=ring,1")), 0, "normal"));
    assert!(three > 1.2 && three < 0.75 * one, "three arcs together vary less than one: {one}, {three}");
}
