//! What the tests of every question need. Rows and columns count from zero.

use netsplit::i18n::Lang;
use netsplit::lessons::{self, Opening};
use netsplit::what_if::{Face, Fate, Figures, Place, QUESTIONS, Results, Safest, Table, question};
use std::sync::{LazyLock, OnceLock};

pub fn find(lesson: &str) -> Option<&'static Opening> {
    lessons::find(lesson).map(|entry| entry.opening)
}

/// The table of an address such as `retry?queue=20&row=300,3`, in which nothing may be wrong.
pub fn table(address: &str) -> Table {
    let (id, query) = address.split_once('?').unwrap_or((address, ""));
    let reading = Table::read(question(id).expect("a test names a question"), query);
    assert_eq!(reading.complaints, [], "{address}");
    reading.table
}

/// That table with all its trials. A default table is run only once for all tests.
pub fn results(address: &str) -> Results {
    static DEFAULTS: LazyLock<Vec<OnceLock<Results>>> =
        LazyLock::new(|| QUESTIONS.iter().map(|_| OnceLock::new()).collect());
    let run = || Results::complete(table(address), &find);
    match QUESTIONS.iter().position(|question| question.listed.id == address) {
        Some(index) => DEFAULTS[index].get_or_init(run).clone(),
        None => run(),
    }
}

/// The cell of a row under the incident with this id.
pub fn place(table: &Table, row: usize, incident: &str) -> Place {
    let column = table.question.incidents.iter().position(|column| column.trouble.id() == incident);
    Place { row, incident: column.expect("a test names an incident of its question") }
}

/// The pooled figures of a cell, which must have been measured.
pub fn figures(results: &Results, row: usize, incident: &str) -> Figures {
    let cell = results.cell(place(results.table(), row, incident));
    assert_eq!(cell.unmeasured, None, "row {row}, {incident}");
    Figures::of(&cell.trials)
}

/// The share of a cell's requests that were served, from 0 to 1.
pub fn served(results: &Results, row: usize, incident: &str) -> f64 {
    figures(results, row, incident).share(Fate::Served)
}

/// What a cell shows, in English.
pub fn face(results: &Results, row: usize, incident: &str) -> Face {
    results.face(place(results.table(), row, incident), Lang::En).expect("the cell has been run")
}

/// The rows that are named safest, in the table's order; none if the table names none.
pub fn safest_rows(results: &Results) -> Vec<usize> {
    if let Some(Safest::Rows(rows)) = results.safest() { rows } else { Vec::new() }
}

/// Asserts that each cell with a theory is within `tolerance` of it, and that there is such a cell. A theory of none
/// or of all must hold exactly.
pub fn assert_agrees_with_theory(results: &Results, tolerance: f64) {
    let table = results.table();
    let theories: Vec<_> = table.places().filter_map(|place| Some((place, table.theory(place)?.value))).collect();
    assert!(!theories.is_empty(), "{} has no theory", table.hash(None));
    for (place, expected) in theories {
        let figures = figures(results, place.row, table.question.incidents[place.incident].trouble.id());
        let found = figures.keys.map_or_else(|| figures.share(Fate::Served), |ratio| ratio.value());
        let is_exact = figures.keys.is_none() && (expected == 0.0 || expected == 1.0);
        let tolerance = if is_exact { 0.0 } else { tolerance };
        assert!((found - expected).abs() <= tolerance, "{}: {found}, in theory {expected}", table.hash(Some(place)));
    }
}
