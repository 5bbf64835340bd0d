//! Writes that are read before they are confirmed, and disks that are lost at one moment.

use engine::checks::{Verdict, linearizable};
use kit::Setting;
use kit::session::{Claims, Lesson, Params};
use lesson_consistent_hashing::HashingLesson as This;
use lesson_consistent_hashing::protocol::{Message, Reply};
use testkit::played;

/// How a run has ended.
#[derive(PartialEq, Debug)]
struct Ending {
    last_read: Option<u32>,
    readable: &'static str,
    does_judge_object: bool,
}

const KEPT: Ending = Ending { last_read: Some(2), readable: "holding", does_judge_object: false };
const UNDONE: Ending = Ending { last_read: Some(1), readable: "violated", does_judge_object: true };

fn ending(settings: &[Setting], script: &str) -> Ending {
    let played = played::<This>(settings, 1, script);
    let Some((_, Reply::Found(_, item))) = played.replies().last() else { panic!("the script ends with a read") };
    let views = played.run.properties();
    let readable = match views.iter().find(|view| view.id == "readable").unwrap().verdict {
        Verdict::Violated(..) => "violated",
        Verdict::Unclaimed(..) => "unclaimed",
        _ => "holding",
    };
    let params = Params::defaults(This::PARAMS).with_each(This::PARAMS, settings).unwrap();
    let mut judge = [This::history_judge(&params).unwrap().into_watch()];
    let script = played.run.script();
    let acts = Vec::from_iter(script.0.iter().map(|act| (act.at, act.input.clone())));
    let mut world = kit::session::new_world::<This>(This::protocol(&params), &params, 1);
    let violation = engine::explore::drive(&mut world, &mut judge, &acts, played.world.now(), &mut Vec::new());
    Ending { last_read: item.map(|item| item.value), readable, does_judge_object: violation.is_some() }
}

#[track_caller]
fn assert_cured(nodes: i64, script: &str) {
    let endings = [3, 4].map(|edition| ending(&[("nodes", nodes), ("clients", 2), ("edition", edition)], script));
    assert_eq!(endings, [UNDONE, KEPT]);
    assert_linearizable(&[("nodes", nodes), ("clients", 2)], script);
}

/// In the newest edition, a write that some replica lacks is read nowhere, so it may still act later.
#[track_caller]
fn assert_linearizable(settings: &[Setting], script: &str) {
    let Ending { readable, does_judge_object, .. } = ending(settings, script);
    assert_eq!((readable, does_judge_object), ("holding", false));
    let judged = This::linearizable(&mut played::<This>(settings, 1, script).records.iter(), 10_000).unwrap();
    assert!(matches!(judged.report.verdict, linearizable::Verdict::Linearizable(_)));
}

/// C1's write reaches only the owner S1, where C2 reads it. Then C1's router stalls.
const READ_AT_THE_OWNER: &str = "100ms cut S1>S2; 100ms cut S1>S4; 100ms request C1 put k4 1; \
    130ms request C2 get k4; 200ms pause R2; 200ms heal all";

#[test]
fn a_write_that_was_read_is_not_numbered_again_by_another_replica() {
    let rest =
        "200ms cut R1>S1; 210ms request C2 put k4 2; 300ms heal all; 800ms resume R2; 3s request C2 get k4; 4s end";
    assert_cured(5, &format!("{READ_AT_THE_OWNER}; {rest}"));
}

#[test]
fn a_late_copy_of_a_write_that_was_read_does_not_outrank_the_next() {
    let script = "0s latency all fixed 5ms; 100ms latency S2>S1 fixed 300ms; 100ms cut S2>S3; 100ms request C1 put k1 1; \
        115ms request C2 get k1; 140ms latency all fixed 5ms; 140ms pause R2; 140ms heal all; 140ms cut R1>S2; \
        140ms cut R1>S3; 140ms request C2 put k1 2; 760ms heal all; 2s resume R2; 3s request C2 get k1; 4s end";
    assert_cured(3, script);
}

#[test]
fn a_new_owner_does_not_repeat_a_write_that_was_read() {
    let rest = "200ms crash C1; 200ms crash S1; 210ms request C2 put k4 2; 4s resume R2; 6s request C2 get k4; 9s end";
    let script = format!("{READ_AT_THE_OWNER}; {rest}");
    assert_eq!(ending(&[("clients", 2), ("edition", 4)], &script), UNDONE);
    assert_linearizable(&[("clients", 2)], &script);
}

/// Every replica has reserved C1's write, but only the owner has stored it, where C2 reads it. Then the owner fails.
#[test]
fn a_repeat_keeps_its_version_whichever_replicas_survive() {
    for lost in ["S1", "S1; 200ms crash S2", "S1; 200ms crash S4"] {
        let script = format!(
            "0s latency all fixed 5ms; 100ms request C1 put k4 1; 122ms cut S1>S2; 122ms cut S1>S4; \
             130ms request C2 get k4; 200ms pause R2; 200ms pause C1; 200ms heal all; 200ms crash {lost}; \
             4s request C2 put k4 2; 7s resume R2; 7s resume C1; 9s request C2 get k4; 11s end"
        );
        let run = played::<This>(&[("clients", 2)], 1, &script);
        assert!(matches!(run.replies().next(), Some((_, Reply::Found(_, Some(item)))) if item.value == 1), "{lost}");
        assert_eq!(run.replies().count(), 4, "{lost}: the repeat is confirmed too");
        assert_eq!(ending(&[("clients", 2)], &script), KEPT, "{lost}");
    }
}

#[test]
fn a_write_goes_through_although_no_router_reaches_the_owner() {
    let script =
        "100ms cut R1>S1; 100ms cut R2>S1; 100ms cut S1>R2; 100ms request C1 put k4 2; 100ms request C1 get k4; 1s end";
    assert_eq!(ending(&[], script), KEPT);
}

/// Two writes reach S2, but not the next owner, S4.
#[test]
fn a_new_owner_outranks_the_writes_that_it_has_missed() {
    let script = "100ms cut S1>S4; 100ms request C1 put k4 1; 100ms request C2 put k4 3; 200ms crash C1; 200ms crash C2; \
        200ms crash R2; 200ms crash S1; 210ms restart R2; 210ms restart C2; 3s request C2 put k4 2; \
        3s request C2 get k4; 3200ms end";
    assert_eq!(ending(&[("clients", 2)], script), KEPT);
}

/// C1's write reaches S2, and in the next ring C2's reaches S3. In the third ring, S2 is the owner and C1 repeats.
#[test]
fn a_repeat_is_confirmed_although_a_replica_has_a_later_version() {
    let script = "100ms cut S1>S4; 100ms request C1 put k4 1; 200ms pause C1; 200ms crash R2; 200ms crash S1; \
        210ms restart R2; 3s cut S4>S2; 3s request C2 put k4 2; 3100ms crash C2; 3100ms crash R2; 3100ms crash S4; \
        3110ms restart R2; 6s resume C1; 6s request C1 get k4; 8s end";
    assert_eq!(ending(&[("clients", 2), ("edition", 4)], script), KEPT);
    assert_linearizable(&[("clients", 2)], script);
}

#[test]
fn the_claim_ends_if_a_disk_is_lost_at_time_zero_after_a_message() {
    let delivered = |numbers: &[u32]| String::from_iter(numbers.iter().map(|number| format!("0s deliver {number}; ")));
    let script = format!(
        "0s duplicate 0; 0s hold 3; {}0s request C1 put k4 1; {}0s crash S1; 0s wipe S1; 0s deliver 3; \
         100ms request C1 get k4; 1s end",
        delivered(&[0, 1, 2, 4, 5, 6, 7, 8, 9, 12]),
        delivered(&[13, 14, 15, 16, 17, 18, 19, 20]),
    );
    let excused = Ending { last_read: None, readable: "unclaimed", does_judge_object: false };
    assert_eq!(ending(&[("nodes", 3), ("edition", 4)], &script), excused);
    let at_once = "0s crash S1; 0s wipe S1; 100ms request C1 put k4 2; 100ms request C1 get k4; 3s end";
    assert_eq!(ending(&[("nodes", 3)], at_once), KEPT);
}

#[test]
fn two_disks_that_are_lost_at_one_moment_greet_with_different_numbers() {
    let script = "1s crash S1; 1s wipe S1; 1s crash S1; 1s wipe S1; 1001ms end";
    for (edition, are_equal) in [(3, true), (4, false)] {
        let played = played::<This>(&[("edition", edition)], 1, script);
        let hellos = Vec::from_iter(played.sent().filter(|message| matches!(message, Message::Hello(_))));
        assert_eq!(hellos[0] == hellos[1], are_equal);
    }
}
