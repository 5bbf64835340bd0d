//! The scripted stories: their answers, and how each ends with and without its safeguard.

use engine::i18n::Lang;
use kit::session::{Drive, Driven};
use lesson_raft::ENTRY;
use testkit::seeds::seeds;
use testkit::suites::drive::{FRAME_US, open};
use testkit::suites::story::tracks;

// The indexes of the stories.
const REPAIR: usize = 1;
const FIGURE_8: usize = 2;
const READS: usize = 3;
const PRE_VOTE: usize = 4;
const MEMBERS: usize = 5;

/// Plays a story under many seeds. `answers` has the index of the right option of each question, and `outcomes` the
/// ending with and without the safeguard.
fn assert_story(track: usize, answers: [usize; 2], outcomes: [&str; 2]) {
    for seed in 1..=seeds(29) {
        let frame_us = if seed % 4 == 1 { FRAME_US } else { 50_000 };
        let mut run = open(&ENTRY, &tracks(&ENTRY)[track], seed);
        let (mut right, mut ended) = (Vec::new(), Vec::new());
        while let Some(mut drive) = Drive::begin_unwatched(&run) {
            let card = run.story()[drive.step().expect("it goes to a card")].id;
            for frame in 0.. {
                match drive.frame(&mut run, frame_us) {
                    Driven::Going if frame < 2_000 => {}
                    Driven::Question => right.extend(run.answer(0).map(|it| it.right.expect("the run answers it"))),
                    Driven::Arrived => break,
                    other => panic!("{card}, seed {seed}: {other:?} {:?}", run.script()),
                }
            }
            for without in run.without().iter().filter(|it| it.card == card) {
                for replay in without.both(&run, ENTRY.open).expect("both open") {
                    assert!(replay.tasks().iter().all(|task| !task.fits));
                    ended.push(replay.outcome(card, Lang::En));
                }
            }
        }
        assert_eq!(right, answers, "seed {seed}");
        assert_eq!(ended, outcomes, "seed {seed}");
    }
}

#[test]
fn comparing_logs_saves_a_confirmed_write() {
    assert_story(REPAIR, [0, 1], ["the confirmed x=9 survives", "the confirmed x=9 is lost"]);
}

#[test]
fn the_entry_that_figure_8_loses_was_never_confirmed() {
    assert_story(FIGURE_8, [0, 1], ["x=2 was never confirmed; C2 reads 1", "x=2 was confirmed; C2 reads 1"]);
}

#[test]
fn asking_a_majority_prevents_a_stale_read() {
    assert_story(READS, [1, 0], ["C1 reads x = 2", "C1 reads the outdated x = 1"]);
}

#[test]
fn pre_vote_keeps_the_leader_when_a_server_returns() {
    assert_story(PRE_VOTE, [0, 0], ["S1 leads; x=2 is confirmed", "nobody leads; x=2 still waits"]);
}

#[test]
fn a_snapshot_has_to_keep_the_new_member() {
    assert_story(MEMBERS, [2, 1], ["S5 counts; x=7 is confirmed", "S5 does not count; x=7 still waits"]);
}

#[test]
fn a_node_or_a_value_that_a_card_names_and_its_picture_lacks_is_found() {
    let html = "<li>S2 commits x = 2 in Term 3, with <b class=\"chip tint-1\">key a</b>.</li>";
    let missing = |shown| testkit::suites::visible::missing(html, &["S1", "S2"], shown);
    let lacks = |shown| missing(shown).join("; ").replace(" is not to be seen", "");
    assert_eq!(lacks("S2 term 3 x=2 key a"), "");
    assert_eq!(lacks("S1 term 3 x=2 key a"), "“S2”");
    assert_eq!(lacks("S2 term 30 x=1 key b"), "“key a”; “x=2”; “term 3”");
}
