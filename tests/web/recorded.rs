//! Every lesson gives in a browser the digests and the numbers that were recorded natively.

use crate::common::words::INCLUDED;
use testkit::Tested;
use testkit::suites::{measure, replay};
use wasm_bindgen_test::wasm_bindgen_test;

fn lessons() -> impl Iterator<Item = Tested> {
    netsplit::lessons::all().iter().map(|entry| Tested::included(entry, INCLUDED))
}

#[wasm_bindgen_test]
fn its_runs_are_the_same_on_every_target() {
    lessons().for_each(|lesson| replay::its_runs_are_the_same_on_every_target(&lesson));
}

#[wasm_bindgen_test]
fn experiments_give_the_numbers_that_are_recorded() {
    // A lesson without experiments must say why in its own tests.
    let measuring = Vec::from_iter(lessons().filter(|lesson| !(lesson.experiments)().is_empty()));
    assert!(!measuring.is_empty());
    measuring.iter().for_each(measure::experiments_give_the_numbers_that_are_recorded);
}
