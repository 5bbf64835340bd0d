//! The story of the three generals: each battle with four, and replayed with three.

use engine::checks::Verdict;
use engine::i18n::Lang;
use kit::session::{Driven, Session};
use lesson_voting::ENTRY;
use testkit::suites::drive::{open, press};
use testkit::suites::story::tracks;

/// The index of the story among those of the lesson.
const THREE_GENERALS: usize = 3;

fn violated(run: &Session) -> Vec<&'static str> {
    let all = run.properties().into_iter();
    all.filter(|it| matches!(it.verdict, Verdict::Violated(..))).map(|it| it.id).collect()
}

#[test]
fn four_generals_withstand_each_traitor_and_three_do_not() {
    // A card, its outcomes with four generals and with three, and the property that three break.
    let replays = [
        ("fourth-report", ["the loyal all retreat", "the loyal disagree"], "ic1"),
        ("must-attack", ["G2 obeys: attack", "G2 disobeys: retreat"], "ic2"),
    ];
    for seed in 1..=29 {
        let mut run = open(&ENTRY, &tracks(&ENTRY)[THREE_GENERALS], seed);
        for (card, outcomes, property) in replays {
            loop {
                let pressed = press(&mut run).expect("the card is still to come");
                assert_eq!(pressed.driven, Driven::Arrived, "seed {seed}");
                if pressed.id == card {
                    break;
                }
            }
            let without = run.without().iter().find(|it| it.card == card);
            let both = without.expect("the card has a replay").both(&run, ENTRY.open);
            let both = both.expect("its settings are allowed");
            assert_eq!(both.each_ref().map(|it| it.outcome(card, Lang::En)), outcomes, "seed {seed}");
            assert_eq!(both.each_ref().map(|it| violated(it)), [vec![], vec![property]], "seed {seed}");
            assert!(both.iter().flat_map(|it| it.tasks()).all(|task| !task.fits));
        }
    }
}
