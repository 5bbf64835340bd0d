//! The conditions of termination that the lesson names.

use kit::{Setting, given};
use lesson_paxos::PaxosLesson as This;
use lesson_paxos::protocol::Note;
use testkit::played;

#[test]
fn a_lone_proposer_needs_a_timeout_longer_than_a_round_trip() {
    let answers =
        |settings: &[Setting]| played::<This>(settings, 1, "0s request P1 propose 1; 5s end").replies().count();
    assert_eq!(answers(given!["latency_ms" = 100]), 0);
    assert_eq!(answers(given!["latency_ms" = 100, "ballot_timeout_ms" = 400]), 1);
}

#[test]
fn a_learner_that_missed_every_vote_learns_from_the_next_ballot() {
    let has_learned = |rest: &str| {
        let run = played::<This>(&[], 1, &format!("0s crash L1; 0s request P1 propose 1; 1s restart L1; {rest}"));
        let learner = run.world.protocol().learners().next().unwrap();
        run.notes().any(|(id, note)| id == learner && matches!(note, Note::Learned { .. }))
    };
    assert!(!has_learned("60s end"));
    assert!(has_learned("2s request P2 propose 2; 3s end"));
}
