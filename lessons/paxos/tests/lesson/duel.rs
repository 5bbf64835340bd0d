//! The story of the duel, with and without the random wait.

use engine::i18n::Lang;
use kit::session::{Driven, Params};
use lesson_paxos::ENTRY;
use testkit::suites::drive::press;

#[test]
fn only_the_random_wait_ends_the_duel_and_no_task_fits_it() {
    let params = Params::defaults(ENTRY.params).with_each(ENTRY.params, (ENTRY.tracks)()[2].params);
    let params = params.expect("they are allowed");
    for seed in 1..=29 {
        let mut run = (ENTRY.open)(params.clone(), seed).expect("it opens");
        while let Some(pressed) = press(&mut run) {
            assert_eq!(pressed.driven, Driven::Arrived, "seed {seed}: {}", pressed.id);
        }
        let replay = run.without().iter().find(|it| it.card == "agree");
        let both = replay.expect("there is one").both(&run, ENTRY.open).expect("it opens");
        assert!(both.iter().flat_map(|it| it.tasks()).all(|task| !task.fits));
        let [with, without] = both.map(|it| it.outcome("agree", Lang::En));
        assert!(with.starts_with("only value"), "seed {seed}: {with}");
        assert!(without.starts_with("nothing is chosen"), "seed {seed}: {without}");
    }
}
