//! The tests that every lesson passes, and those of this one.
#![cfg(not(target_arch = "wasm32"))]

mod claims;
mod clocks;
mod experiments;
mod fuzz;
mod jitter;
mod no_charge;
mod practice;
mod tail;
mod why;

testkit::lesson_tests!(
    lesson_retry::ENTRY,
    lacks { ExerciseForEachVariant: "key-in-memory came after the release, and a new task would change marks" }
);

#[test]
fn stories_and_solved_tasks_fit_a_phone() {
    testkit::suites::phone::stories_and_solved_tasks_fit_a_phone(&TESTED);
}

#[test]
fn two_payments_do_not_look_like_a_double_charge() {
    use engine::{i18n::Lang, sim::Micros};
    use kit::scene::Piece;
    let script = "0s latency all fixed 20ms; 10ms request C1 pay 5; 1s request C1 pay 5; 2s end";
    let run = testkit::played::<lesson_retry::RetryLesson>(&[("clients", 1), ("ask_every_ms", 0)], 1, script).run;
    let plates = run.staging(Micros::ZERO, None, Lang::En).plates;
    let charges = plates.iter().flat_map(|plate| &plate.facts).find(|fact| fact.id == "charges").unwrap();
    assert_eq!(charges.value, ["2×", "for 2 payments"].map(|words| Piece::Words(words.to_owned())));
}

/// So many trials of an experiment, by its name, with some parameters changed.
fn measured(id: &str, settings: &[(&str, i64)], trials: u32) -> kit::session::measurement::Measurement {
    testkit::Trials::named((lesson_retry::ENTRY.experiments)(), id, settings).measured(trials)
}
