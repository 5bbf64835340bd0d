//! Playgrounds, in cases whose answers are known. Each lesson's own tests play all orders of its suggestions.
//!
//! A `Trial` uses a playground as a learner does: `press(n)` presses the suggested act at index n, and `watch` plays
//! until the run pauses. Outcomes come in pairs: with the safeguard, then without it. The *horizon* is the time by
//! which the last act has had its consequences.

use crate::free_play::{act, assert_contains_in_order, fault_message, wait};
use kit::session::playground::OutcomesAhead;
use netsplit::i18n::Lang;
use netsplit::lessons;
use netsplit::sim::{MessageFault, Micros, NodeId};
use testkit::suites::playground::Trial;

/// The side of a playground that runs the protocol with its safeguard.
const WITH_SAFEGUARD: usize = 0;

fn open(id: &str, side: usize) -> Trial {
    Trial::new(lessons::find(id).expect("the lesson is on the map").opening, side)
}

fn outcomes(trial: &mut Trial) -> [String; 2] {
    trial.player.update(&trial.run);
    trial.outcomes().expect("there is an act").map(|it| it.words)
}

#[test]
fn the_switch_replays_the_learners_own_acts() {
    for side in [0, 1] {
        let mut trial = open("retry", side);
        act(&mut trial.run, "request C1 pay 7");
        fault_message(&mut trial.run, "pay 7", MessageFault::Duplicate);
        assert_eq!(outcomes(&mut trial), ["charged once", "charged twice"]);
        assert!(trial.view().has_own_acts && trial.view().missing.1.is_empty());
    }
}

#[test]
fn a_message_is_matched_by_what_it_is_and_not_by_its_number() {
    let mut trial = open("primary-backup", WITH_SAFEGUARD);
    act(&mut trial.run, "request C1 put x 9");
    fault_message(&mut trial.run, "written", MessageFault::Drop);
    outcomes(&mut trial);
    let [(one, lost), (other, also_lost)] = [(); 2].map(|()| {
        trial.player.switch(&mut trial.run);
        trial.watch();

        (trial.run.script().0.pop().map(|it| it.input), crate::free_play::title(&trial.run))
    });
    assert_ne!(one, other);
    assert_eq!(lost, also_lost);
}

#[test]
fn an_act_without_a_counterpart_is_named() {
    let mut trial = open("raft", WITH_SAFEGUARD);
    for suggestion in [0, 2] {
        assert!(trial.press(suggestion));
        trial.watch();
    }
    // Without random timeouts, there is no second leader to cut off.
    let (side, titles) = trial.view().missing;
    assert_eq!((side, titles.len()), (1, 1));
    assert_contains_in_order(&titles[0], &["You cut S"]);
}

#[test]
fn undo_takes_back_a_whole_press() {
    let mut trial = open("hdfs", WITH_SAFEGUARD);
    let start = (trial.view(), trial.run.digest());
    assert!(trial.press(0) && trial.press(1));
    trial.wait(Micros(1));
    trial.player.undo(&mut trial.run);
    assert_eq!(trial.view().next, Some(1));
    trial.player.undo(&mut trial.run);
    assert_eq!((trial.view(), trial.run.digest()), start);
}

#[test]
fn undoing_the_payment_leaves_its_reply_to_be_lost_again() {
    let mut trial = open("retry", WITH_SAFEGUARD);
    assert!(trial.press(0));
    let armed = trial.view();
    assert_eq!(armed.awaited, Some((NodeId(0), NodeId(3), MessageFault::Drop)));
    assert!(trial.press(1));
    trial.watch();
    trial.player.undo(&mut trial.run);
    assert_eq!(trial.view(), armed);
}

#[test]
fn a_lease_that_has_expired_is_not_blamed_on_a_write() {
    let mut trial = open("cache", WITH_SAFEGUARD);
    trial.wait(Micros::from_s(3));
    assert!(trial.press(1));
    trial.watch();
    let explanation = trial.player.explanation(&trial.run, Lang::En).expect("the press is explained");
    let sentences: Vec<&str> = explanation.consequences.iter().map(|it| &*it.sentence).collect();
    assert!(sentences.iter().all(|it| !it.contains("write")), "{sentences:?}");
    assert_contains_in_order(sentences[0], &["has expired"]);
}

#[test]
fn both_outcomes_follow_a_run_that_ends_after_the_horizon() {
    let mut trial = open("paxos", WITH_SAFEGUARD);
    act(&mut trial.run, "slow P1 400ms; request P1 propose 1");
    trial.player.update(&trial.run);
    trial.wait(trial.view().horizon.unwrap() - trial.run.status().now);
    assert_eq!((&*trial.present()[0].words, trial.view().is_settled), ("nobody has the seat yet", false));
    wait(&mut trial.run, 30_000);
    assert_eq!(outcomes(&mut trial), ["only P1 gets the seat"; 2]);
    let now = trial.run.status().now;
    trial.player.switch(&mut trial.run);
    trial.watch();
    assert_eq!((trial.run.status().now, trial.view().compared_at), (now, None), "Watch comes back to the same moment");
}

#[test]
fn an_outcome_is_not_final_while_a_later_election_will_change_it() {
    let mut trial = open("raft", WITH_SAFEGUARD);
    act(&mut trial.run, "crash S2; crash S5; cut S1-S3");
    trial.present();
    let horizon = trial.view().horizon.unwrap();
    trial.wait(horizon - trial.run.status().now);
    assert_eq!((&*trial.present()[0].words, trial.view().is_settled), ("nobody takes over", false));
    let Some(OutcomesAhead::Settle { at, unchanged_for: None }) = trial.view().ahead else { panic!("it settles") };
    trial.wait(at - horizon);
    assert_eq!((&*trial.present()[0].words, trial.view().is_settled), ("S4 takes over", true));
}

#[test]
fn an_outcome_is_not_final_before_the_learners_own_request_has_ended() {
    let mut trial = open("transactions", WITH_SAFEGUARD);
    act(&mut trial.run, "loss all 40%; request C1 move 10 1>2");
    outcomes(&mut trial);
    assert!(trial.view().is_settled && trial.run.history(9, Lang::En).iter().all(|it| it.ended.is_some()));
    assert_contains_in_order(&crate::free_play::lines_after(&mut trial.run, 0), &["That request was an earlier one."]);
}

#[test]
fn equal_outcomes_differ_if_the_client_was_told_something_else() {
    let mut trial = open("primary-backup", WITH_SAFEGUARD);
    act(&mut trial.run, "cut S1-S2; request C1 put x 1");
    let [with, without] = outcomes(&mut trial);
    assert!(without.ends_with("; C1 is told “written”") && !with.contains("written”"), "{with} | {without}");
}

#[test]
fn before_the_horizon_only_a_violation_is_judged() {
    let mut trial = open("raft", WITH_SAFEGUARD);
    assert!(trial.press(0));
    trial.watch();
    let [with, without] = trial.present().map(|it| (it.words, it.is_good));
    assert_eq!((with, without), (("S4 takes over".into(), None), ("nobody takes over".into(), None)));
    let mut trial = open("retry", WITH_SAFEGUARD);
    assert!(trial.press(0) && trial.press(1));
    trial.wait(Micros::from_ms(700));
    assert_eq!((trial.present().map(|it| it.is_good), trial.view().is_settled), ([None, Some(false)], false));
}

#[test]
fn beyond_the_limit_both_sides_stay_at_one_named_moment() {
    let mut trial = open("raft", WITH_SAFEGUARD);
    act(&mut trial.run, "crash S2");
    while trial.run.record_count() < 51_000 {
        wait(&mut trial.run, 1_000);
    }
    let [one, later] = [(); 2].map(|()| {
        wait(&mut trial.run, 1_000);
        (trial.present(), trial.view().compared_at.expect("the moment is named"))
    });
    assert_eq!(one, later);
}

#[test]
fn a_press_during_another_ends_that_and_acts_at_once() {
    let [hasty, patient] = [false, true].map(|watches| {
        let mut trial = open("paxos", WITH_SAFEGUARD);
        assert!(trial.press(0));
        if watches {
            trial.watch();
        }
        assert!(trial.press(1));
        (trial.run.script().0.len(), trial.run.digest())
    });
    assert_eq!((hasty, hasty.0), (patient, 2));
}

#[test]
fn the_race_takes_the_place_of_earlier_presses_which_stay_as_a_branch() {
    let (mut alone, mut later) = (open("paxos", WITH_SAFEGUARD), open("paxos", WITH_SAFEGUARD));
    assert!(alone.press(3) && later.press(0) && later.press(3));
    let times: Vec<_> = alone.run.script().0.iter().map(|act| act.at).collect();
    assert_eq!(times, [times[0]; 2]);
    assert_eq!((later.run.digest(), later.run.branches().len()), (alone.run.digest(), 2));
    assert_eq!(later.view().suggestions.iter().map(|it| it.is_done).collect::<Vec<_>>(), [false, false, false, true]);
}

#[test]
fn where_nothing_moves_after_a_fault_the_request_is_pointed_at() {
    let mut trial = open("voting", WITH_SAFEGUARD);
    act(&mut trial.run, "crash M2");
    trial.present();
    let view = trial.view();
    assert_eq!(view.suggestions[view.starter.unwrap()].label, "Compute 7²");
    assert!(trial.press(1));
    assert_eq!(trial.view().starter, None);
}
