//! Answers that are known from the literature, or from working the cases out by hand.

use engine::checks::Verdict;
use engine::i18n::Lang;
use engine::sim::{Micros, What};
use kit::given;
use kit::session::{Lesson, Params, Session, Teaching};
use lesson_pbft::PbftLesson as This;
use lesson_pbft::protocol::Message;
use testkit::played;

const SENT: &str = "0s latency all fixed 50ms; 0s request C send";

#[test]
fn one_request_takes_29_messages_and_five_delays() {
    let run = played::<This>(&[], 1, &format!("{SENT}; 3s end"));
    let count = |is: fn(&Message) -> bool| run.sent().filter(|it| is(it)).count();
    assert_eq!(count(|it| matches!(it, Message::Propose { .. })), 3);
    assert_eq!(count(|it| matches!(it, Message::Prepare { .. })), 9);
    assert_eq!(count(|it| matches!(it, Message::Commit { .. })), 12);
    assert_eq!(count(|_| true), 29);
    let reply = run.records.iter().find(|it| matches!(it.what, What::Replied { .. })).unwrap();
    assert_eq!(reply.at, Micros::from_ms(5 * 50));
    let trial = |replicas| (This::EXPERIMENTS[0].trial)(&Params::defaults(&[]), 0, replicas, 1);
    assert_eq!([7.0, 10.0].map(trial), [Some(84.0), Some(180.0)]);
}

#[test]
fn two_quorums_share_an_honest_replica_and_the_honest_ones_are_a_quorum() {
    let mut pbft = This::protocol(&Params::defaults(This::PARAMS));
    for (replicas, quorum) in (4..=10).zip([3, 4, 4, 5, 6, 6, 7]) {
        pbft.replicas = replicas;
        let n = u32::from(replicas);
        let f = pbft.f();
        assert_eq!(pbft.quorum(), quorum);
        assert!(2 * quorum - n > f && quorum <= n - f);
    }
}

#[test]
fn a_backup_refuses_a_new_view_against_the_proofs() {
    let run = played::<This>(given!["liars" = "r2"], 1, include_str!("../../scripts/trust.txt"));
    assert!(run.notes().any(|(_, note)| matches!(note, lesson_pbft::protocol::Note::Refused(_))));
    assert_eq!(run.run.properties()[0].verdict, Verdict::Holding);
}

#[test]
fn a_second_faulty_replica_ends_the_claim_even_after_the_first_is_honest_again() {
    for (faults, is_claimed) in [
        ("1s lie R1 silent; 2s crash R1; 2s wipe R1", true),
        ("1s crash R2; 1s wipe R2; 2s crash C; 2s wipe C", true),
        ("1s lie R1 silent; 2s lie R1 honest; 3s crash R2; 3s wipe R2", false),
        ("1s lie R1 silent; 2s lie R1 honest; 3s lie R2 silent", false),
    ] {
        let run = played::<This>(&[], 1, &format!("{SENT}; {faults}; 4s end")).run;
        assert_eq!(run.properties()[0].verdict == Verdict::Holding, is_claimed, "{faults}");
    }
}

#[test]
fn the_task_of_two_views_says_why_forwarded_commits_do_not_count() {
    let run = played::<This>(&[], 1, include_str!("../../scripts/views.tempting.txt")).run;
    let second = (&run as &Session).conditions("views", Lang::En).remove(1);
    assert!(!second.is_met);
    assert!(second.words.contains("R4 is in view 1, but used forwarded commits of view 0"), "{}", second.words);
}

#[test]
fn no_result_is_claimed_behind_a_lasting_partition() {
    let run = played::<This>(&[], 1, &format!("0s partition R1,R2 | R3,R4; {SENT}; 60s end"));
    assert_eq!((run.failed(), run.replies().count()), (vec!["answered"], 0));
}

#[test]
fn without_votes_a_partition_alone_breaks_agreement() {
    let script = format!("0s partition R1 | R2,R3,R4; {SENT}; 5s end");
    assert_eq!(played::<This>(given!["votes" = "off"], 1, &script).failed(), ["agreement"]);
    assert!(played::<This>(&[], 1, &script).failed().is_empty());
}

#[test]
fn a_replica_that_is_honest_again_completes_a_quorum() {
    let run = played::<This>(&[], 1, &format!("0s lie R1 silent; 0s crash R4; {SENT}; 10s lie R1 honest; 20s end"));
    assert_eq!(run.replies().count(), 1);
}
