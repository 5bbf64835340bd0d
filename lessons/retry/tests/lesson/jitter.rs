//! The story of jitter, with its safeguard and without.

use engine::i18n::Lang;
use kit::session::{Driven, Params};
use lesson_retry::ENTRY;
use testkit::suites::drive::{open, press};

fn params() -> Params {
    const JITTER_TRACK: usize = 2;
    Params::defaults(ENTRY.params)
        .with_each(ENTRY.params, (ENTRY.tracks)()[JITTER_TRACK].params)
        .expect("they are allowed")
}

#[test]
fn all_twenty_pay_with_jitter_and_eight_fail_without() {
    for seed in 1..=29 {
        let mut run = open(&ENTRY, &params(), seed);
        while let Some(pressed) = press(&mut run) {
            assert_eq!(pressed.driven, Driven::Arrived, "seed {seed}");
        }
        let replay = run.without().iter().find(|it| it.card == "all-paid");
        let both = replay.expect("the last card has one").both(&run, ENTRY.open).expect("both open");
        let [with, without] = both.map(|run| {
            assert!(run.tasks().iter().all(|task| !task.fits));
            let outcome = run.outcome("all-paid", Lang::En);
            let table = run.chart(Lang::En).expect("a crowd has a chart").table;
            assert_eq!(table.len(), 3);
            for (label, count) in table {
                assert!(outcome.contains(&format!("{count} {label}")), "{outcome}");
            }
            outcome
        });
        let all_succeed_with = |calls| with == format!("20 succeeded, 0 failed, {calls} calls");
        assert!((37..=42).any(all_succeed_with), "seed {seed}: {with}");
        assert_eq!(without, "12 succeeded, 8 failed, 62 calls", "seed {seed}");
    }
}

#[test]
fn no_task_fits_the_story_even_with_its_own_settings() {
    for task in open(&ENTRY, &params(), 1).tasks() {
        let params = params().with_each(ENTRY.params, task.params);
        let run = open(&ENTRY, &params.expect("they are allowed"), 1);
        assert!(run.tasks().iter().all(|it| !it.fits), "{}", task.id);
    }
}
