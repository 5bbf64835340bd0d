//! Addresses and runs of *What if* as release 0.2.0 made them. The files never change.

use super::common::find;
use netsplit::sim::digest_hex;
use netsplit::what_if::{Table, Values, question, word};

/// A row has an address, and what it opens: the cell's row and incident, the seed, the numbers, and each row's settings.
const ADDRESSES: &str = include_str!("../released/what-if-0.2.0.txt");
/// A row has the lesson, the digest and the link of a cell's run.
const RUNS: &str = include_str!("../released/what-if-runs-0.2.0.txt");

/// Whether the values begin with the released ones. A later release may have more.
fn begins_with(values: &Values, released: &str) -> bool {
    let present = Vec::from_iter(values.iter().map(|(spec, value)| format!("{}={}", spec.key, word(spec, value))));
    present.iter().take(released.split(',').count()).eq(released.split(','))
}

#[test]
fn an_address_opens_the_same_numbers_rows_and_cell() {
    assert_eq!(ADDRESSES.lines().count(), 34, "it must stay as released");
    for line in ADDRESSES.lines() {
        let [hash, row, incident, seed, numbers, ref rows @ ..] = Vec::from_iter(line.split(' '))[..] else {
            panic!("{line}")
        };
        let (id, query) = hash.strip_prefix("#/what-if/").and_then(|it| it.split_once('?')).expect(line);
        let reading = Table::read(question(id).expect(line), query);
        let (table, cell) = (reading.table, reading.cell.expect(line));
        assert_eq!(reading.complaints, [], "{line}");
        let opened =
            [cell.row.to_string(), table.question.incidents[cell.incident].trouble.id().into(), table.seed.to_string()];
        assert_eq!(opened, [row, incident, seed], "{line}");
        assert!(begins_with(&table.numbers, numbers), "{line}");
        let has_default_rows = !query.contains("row=");
        assert!(table.rows.len() == rows.len() || has_default_rows && table.rows.len() > rows.len(), "{line}");
        assert!(table.rows.iter().zip(rows).all(|(present, released)| begins_with(present, released)), "{line}");
    }
}

#[test]
fn a_cells_run_keeps_its_digest() {
    assert_eq!(RUNS.lines().count(), 12, "it must stay as released");
    for line in RUNS.lines() {
        let [lesson, digest, link] = Vec::from_iter(line.split(' '))[..] else { panic!("{line}") };
        let run = (find(lesson).expect(line).open_link)(link).expect(line);
        assert_eq!(digest_hex(run.digest()), digest, "{line}");
    }
}
