//! The breaking points.

use super::common::{face, find, results, safest_rows, served, table};
use netsplit::i18n::Lang;
use netsplit::what_if::{Place, QUESTIONS, Results, Table};

fn swept(address: &str) -> Results {
    let mut results = results(address);
    results.run(results.lacking(&results.table().points()), &find);
    results
}

#[test]
fn a_point_is_the_cell_of_the_table_with_that_number_and_has_an_address() {
    for question in QUESTIONS.iter().filter(|question| question.listed.id != "hashing") {
        let (own, id) = (Table::new(question), question.listed.id);
        let (key, column) = (question.sweep.as_ref().expect(id).key, own.swept_column().expect(id));
        assert_eq!(own.sizes().len(), 7, "{id}");
        assert_eq!((own.sizes()[2].ms, own.sizes()[2].column), (own.numbers.get(key), column), "{id}");
        for size in own.sizes() {
            let (point, other) = (Place { row: 1, incident: size.column }, table(&format!("{id}?{key}={}", size.ms)));
            assert_eq!(own.plan(point, 1), other.plan(Place { row: 1, incident: column }, 1), "{id}, {size:?}");
            let reading = Table::read(question, own.hash(Some(point)).split_once('?').unwrap().1);
            assert_eq!((reading.cell, reading.complaints), (Some(point), Vec::new()));
        }
    }
}

#[test]
fn sizes_stay_within_the_range_of_their_number() {
    let sizes = |address| Vec::from_iter(table(address).sizes().iter().map(|size| size.ms));
    assert_eq!(sizes("retry?freeze_ms=20000"), [5_000, 10_000, 20_000, 30_000]);
    assert_eq!(sizes("quorums?lag_ms=1"), [1, 2, 3, 5]);
    assert!(sizes("hashing").is_empty());
}

#[test]
fn retries_without_a_budget_have_a_cliff_and_the_sentence_finds_it() {
    let results = swept("retry?row=1000,1&row=1000,3,200&row=1000,3,200,10");
    let reach = |row| results.reach(row, Lang::En).unwrap();
    for row in [0, 2] {
        assert_eq!(reach(row), "Recovers from freezes of up to about 5 s. That is the most that was tried.");
    }
    assert!(
        reach(1).starts_with("Recovers from freezes of up to about 1 s. At 1.5 s, its retries keep"),
        "{}",
        reach(1)
    );
    let longer = super::common::results("retry?row=1000,3,200&freeze_ms=3000");
    assert_eq!(face(&longer, 0, "freeze").small.unwrap(), "stays overloaded");
    assert_eq!(
        results.served(Place { row: 1, incident: results.table().sizes()[5].column }),
        Some(served(&longer, 0, "freeze"))
    );
}

/// A save with W = 3 waits for the lagging link, and users wait 2 s.
#[test]
fn a_write_to_all_breaks_once_the_lag_outlasts_the_user() {
    let results = swept("quorums?lag_ms=400&row=3,1,3&row=3,2,2");
    let reach = |row| results.reach(row, Lang::En).unwrap();
    assert_eq!(reach(0), "Serves at least 90 % with lags of up to 1.2 s. At 2 s, it serves 50 %.");
    assert!(reach(1).starts_with("Serves at least 90 % with lags of up to 2 s. That is"));
}

#[test]
fn a_named_row_that_breaks_within_twice_the_size_says_so() {
    let warns = |address| {
        let results = results(address);
        assert_eq!(safest_rows(&results), [1], "{address}");
        results.sentence(Lang::En).unwrap().rest.contains("little margin")
    };
    assert!(warns("retry?row=1000,1&row=1000,3,200"));
    assert!(!warns("retry?row=1000,1&row=1000,3,200&freeze_ms=400"));
}
