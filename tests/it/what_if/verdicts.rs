//! Which rows are named, in tables that are really run.

use super::common::{find, results, safest_rows};
use super::random::values;
use netsplit::i18n::Lang;
use netsplit::sim::Random;
use netsplit::what_if::{Fate, Figures, Place, QUESTIONS, Results, Table, Values};

fn verdict(address: &str) -> (Vec<usize>, String) {
    let results = results(address);
    (safest_rows(&results), results.sentence(Lang::En).unwrap().whole(Lang::En))
}

#[test]
fn a_row_whose_reads_can_be_old_or_that_stays_overloaded_is_never_named() {
    let (rows, said) = verdict("quorums?row=3,2,2&row=5,3,1");
    assert!(rows == [0] && said.contains("can survive “Two are down”") && said.contains("not considered"), "{said}");
    let (rows, said) = verdict("retry?freeze_ms=1500&row=1000,3,200&row=300,3,200");
    assert!(rows.is_empty() && said.contains("overloaded"), "{said}");
}

#[test]
fn an_incident_that_no_row_could_survive_is_set_aside() {
    assert_eq!(verdict("raft-sites?between_ms=1&row=3&row=2,1&row=1,1,1").0, [2]);
    assert_eq!(verdict("quorums?row=2,2,2&row=3,2,2").0, [1]);
}

#[test]
fn a_row_without_rivals_must_survive_every_single_failure() {
    assert!(verdict("quorums?row=3,1,1&row=3,1,3").0.is_empty());
    assert!(verdict("raft-sites?row=2,2&row=2,1").0.is_empty());
    assert_eq!(verdict("raft-sites?row=2,2&row=1,1,1").0, [1]);
}

#[test]
fn rows_that_survive_different_incidents_are_a_trade_off() {
    let (_, said) = verdict("raft-sites?row=3,2&row=1,1,1");
    assert!(
        said.starts_with("It is a trade-off.") && said.contains("Two servers") && said.contains("Largest"),
        "{said}"
    );
}

/// A table near the defaults: one number in three is drawn, and three rows.
fn random_table(index: u64) -> Table {
    let mut random = Random::stream(1, index);
    let ranked = Vec::from_iter(QUESTIONS.iter().filter(|question| question.is_ranked));
    let question = *ranked[index as usize % ranked.len()];
    loop {
        let mut numbers = Values::defaults(question.numbers);
        for (spec, value) in values(question.numbers, &mut random).iter() {
            if random.below(3) == 0 {
                numbers.set(spec.key, value);
            }
        }
        let rows = Vec::from_iter((0..3).map(|_| values(question.options, &mut random)));
        if rows.iter().all(|row| (question.objection)(&numbers, row).is_none()) {
            return Table { question, numbers, rows, seed: 1 };
        }
    }
}

/// Asserts that a named row is not worse than a row that could have been named, by more than its own trials vary.
fn assert_no_worse(results: &Results, row: usize) {
    let table = results.table();
    let said = results.sentence(Lang::En).unwrap().rest;
    let faces =
        |row| table.places().filter(move |place| place.row == row).map(|place| results.face(place, Lang::En).unwrap());
    let is_rival = |row| {
        let is_flawed = |small: &str| small == "stays overloaded" || small.starts_with("write lost");
        !table.name(row, Lang::En).detail.ends_with("can be old")
            && faces(row).all(|face| face.large != "not measured" && !face.small.as_deref().is_some_and(is_flawed))
    };
    assert!(is_rival(row), "{}", table.hash(None));
    for place in table.places().filter(|place| is_rival(place.row)) {
        let title = table.filled(&table.question.incidents[place.incident].title, Lang::En);
        let own = &results.cell(Place { row, ..place }).trials;
        let shares = || own.iter().map(|trial| Figures::of([trial]).share(Fate::Served));
        let spread = shares().fold(0.0, f64::max) - shares().fold(1.0, f64::min);
        let deficit =
            Figures::of(&results.cell(place).trials).share(Fate::Served) - Figures::of(own).share(Fate::Served);
        assert!(deficit <= spread || said.contains(&format!("can survive “{title}”")), "{}", table.hash(Some(place)));
    }
}

#[test]
fn in_random_tables_no_two_sets_of_seeds_name_opposite_rows() {
    let (tables, sets) = if std::env::var_os("NETSPLIT_SWEEP").is_some() { (100, 5) } else { (4, 2) };
    let mut naming = 0;
    for table in (0..tables).map(random_table) {
        let named = Vec::from_iter((0..sets).map(|set| {
            let results = Results::complete(Table { seed: 1 + 20 * set, ..table.clone() }, &find);
            let rows = safest_rows(&results);
            rows.iter().for_each(|row| assert_no_worse(&results, *row));
            rows
        }));
        let named = Vec::from_iter(named.iter().filter(|rows| !rows.is_empty()));
        let overlap = |a: &Vec<usize>| named.iter().all(|b| a.iter().any(|row| b.contains(row)));
        assert!(named.iter().all(|rows| overlap(rows)), "{}: {named:?}", table.hash(None));
        naming += u64::from(!named.is_empty());
    }
    println!("{naming} of {tables} tables name a row");
    assert!(naming > 0, "no table names a row, so nothing was checked");
}
