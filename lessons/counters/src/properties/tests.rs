//! The monitors under wiped disks and lies, and the verdicts on histories.
//!
//! In the scripts, the client C1 uses the replica R1, and C2 uses R2. `wipe` restarts a node with an empty disk, and
//! `lie R3 0` ends a lie. A property is `Unclaimed` once a wipe has broken its assumption. The modes 0 to 2 exchange
//! states, deltas and operations.

use super::This;
use engine::checks::Verdict;
use engine::i18n::Lang;
use engine::sim::{Input, Micros, NodeFault, NodeId};
use kit::scene::Piece;
use kit::session::{Lesson, LinearVerdict, Params, Session, linearity};
use kit::{Setting, given};

fn played(settings: &[Setting], script: &str) -> Session {
    testkit::played::<This>(settings, 1, script).run
}

/// Checks which properties are violated or still pending at the end of a script.
#[track_caller]
fn check(settings: &[Setting], script: &str, expect: &[&str]) {
    let views = played(settings, script).properties().into_iter();
    let failed = views.filter(|view| matches!(view.verdict, Verdict::Violated(..) | Verdict::Pending));
    assert_eq!(failed.map(|view| view.id).collect::<Vec<_>>(), expect);
}

#[test]
fn a_wiped_replica_catches_up_from_states_and_deltas_but_not_from_operations() {
    let script = "0s request C1 add 5; 15s crash R1; 15.1s wipe R1; 15.2s request C1 add 3; 30s end";
    check(&[], script, &[]);
    check(given!["mode" = "delta"], script, &[]);
    check(given!["mode" = "op"], script, &["converge"]);
}

#[test]
fn a_wipe_excuses_its_own_loss_but_no_later_one() {
    let script = "0s request C1 add 5; 200ms crash R1; 210ms wipe R1; 220ms request C1 add 1; \
                  400ms crash R1; 410ms restart R1; 9s end";
    check(&[], script, &[]);
    check(given!["variant" = "slot-forgotten"], script, &["no-lost-add", "grows", "converge"]);
}

#[test]
fn what_a_wipe_excuses_is_not_claimed() {
    let run = |fault: &str| played(&[], &format!("0s request C1 add 5; {fault}; 15s end"));
    let unclaimed = |fault| {
        let views = run(fault).properties().into_iter();
        let views = views.filter(|view| matches!(view.verdict, Verdict::Unclaimed(..)));
        views.map(|view| view.id).collect::<Vec<_>>()
    };
    let early = "200ms crash R1; 210ms wipe R1";
    assert_eq!(unclaimed("200ms crash R1; 210ms restart R1"), [""; 0]);
    assert_eq!(unclaimed("5s crash R1; 6s wipe R1"), ["grows"]);
    assert_eq!(unclaimed(early), ["no-lost-add", "grows"]);
    let converge = run(early).properties().pop().unwrap().verdict;
    // The replicas converge, and the verdict says that an update is missing.
    assert!(matches!(converge, Verdict::Witnessed(_, text) if text != super::SAME));
}

#[test]
fn random_plans_wipe_a_replica_that_can_be_refilled() {
    let wipes = |settings| {
        let params = Params::defaults(This::PARAMS).with_each(This::PARAMS, settings);
        testkit::further_faults::<This>(&params.unwrap(), &[], &[])
            .contains(&Input::node(NodeId(3), NodeFault::RestartWiped))
    };
    assert!(wipes(&[]) && wipes(given!["mode" = "delta"]));
    assert!(!wipes(given!["mode" = "op"]) && !wipes(given!["clients" = 4]));
}

#[test]
fn a_wiped_client_is_not_taken_for_its_former_self() {
    check(&[], "0s request C1 add 5; 1s crash C1; 2s wipe C1; 3s request C1 add 1; 9s end", &[]);
}

#[test]
fn a_retry_after_a_wipe_counts_twice() {
    let script = "0s cut R1>C1; 10ms request C1 add 1; 300ms crash R1; 301ms wipe R1; 2s end";
    for mode in 0..3 {
        let views = played(&[("mode", mode), ("fan", 1), ("gossip_ms", 100)], script).properties();
        let verdict = |id: &str| &views.iter().find(|view| view.id == id).unwrap().verdict;
        assert!(matches!(verdict("never-over"), Verdict::Unclaimed(_, why) if why.en.contains("in fact broken")));
        assert!(matches!(verdict("converge"), Verdict::Unclaimed(..)));
    }
}

#[test]
fn a_wipe_excuses_no_other_double_count() {
    let script = "0s cut R1>C1; 10ms request C1 add 1; 200ms crash R1; 201ms wipe R1; 9s end";
    assert!(testkit::played::<This>(given!["variant" = "merge-adds"], 1, script).failed().contains(&"never-over"));
}

#[test]
fn a_checksum_stops_a_flipped_bit_but_not_an_invented_count() {
    let script = |lie| format!("0s cut R3>R1; 0s request C1 add 1; 5s lie R3 {lie}; 9s lie R3 0; 15s end");
    let poisoned = ["never-over", "own-slot", "converge"];
    check(&[], &script("flips"), &poisoned);
    check(given!["checksum" = "on"], &script("flips"), &[]);
    check(given!["checksum" = "on"], &script("invents"), &poisoned);
}

#[test]
fn a_g_counter_refuses_to_subtract() {
    // No count changes, so the two properties that wait for a disagreement stay pending.
    check(given!["kind" = "g"], "0s request C1 sub 1; 1s end", &["apart", "together-again"]);
}

fn is_linearizable(settings: &[Setting], script: &str) -> bool {
    let link = played(settings, script).link().unwrap();
    let judged = linearity::<This>(&link, 10_000, Lang::En);
    let verdict = judged.unwrap().verdict;
    assert!(!matches!(verdict, LinearVerdict::GaveUp));
    matches!(verdict, LinearVerdict::Yes(_))
}

#[test]
fn a_read_sees_its_own_replica_but_can_miss_another() {
    let script = |reader| format!("0s partition 1 | 2,3,4; 0s request C1 add 5; 1s request {reader} read; 2s end");
    for mode in 0..3 {
        assert!(is_linearizable(&[("mode", mode)], &script("C1")));
        assert!(!is_linearizable(&[("mode", mode)], &script("C2")));
    }
}

/// The read waits in the client's queue, and then misses the addition because R1 has forgotten it.
#[test]
fn a_queued_read_must_see_the_addition_before_it() {
    let script = "0s request C1 add 5; 0s request C1 read; 1ms pause C1; \
                  200ms crash R1; 210ms restart R1; 220ms resume C1; 1s end";
    assert!(is_linearizable(&[], script));
    assert!(!is_linearizable(given!["variant" = "slot-forgotten"], script));
}

/// Maelstrom's rule: a final read is the sum of the answered updates and of any unanswered ones. The checker decides
/// exactly this rule for a history without other reads.
#[test]
fn final_reads_obey_the_rule_of_maelstrom() {
    let adds = "0s request C1 add 2; 0s request C2 add 3";
    for unanswered in ["", "1s cut R1>C1; 1s request C1 sub 7; ", "1s cut C1>R1; 1s request C1 sub 7; "] {
        let script = format!("{adds}; {unanswered}9s request C2 read; 10s end");
        for mode in 0..3 {
            assert!(is_linearizable(&[("mode", mode)], &script));
        }
        assert!(!is_linearizable(given!["variant" = "plain-lww"], &script));
    }
}

/// The cases come from the tests of Maelstrom and Jepsen.
#[test]
fn known_histories_get_their_known_verdicts() {
    use super::{Call, Model, judged};
    use engine::checks::linearizable::{Answer, Operation, Verdict};
    // The calls run in sequence. An output is `None` without an answer, and `Some(None)` for a confirmed addition.
    let accepts = |calls: &[(Call, Option<Option<i128>>)]| {
        let history = (0..).zip(calls).map(|(k, (input, output))| Operation::<Model> {
            client: k,
            called: 2 * k,
            input: input.clone(),
            answer: output.map(|output| Answer { at: 2 * k + 1, output }),
        });
        let same_key = vec![0; calls.len()];
        let judged = judged(&Model::default(), &(history.collect(), same_key), 1_000);
        matches!(judged.report.verdict, Verdict::Linearizable(_))
    };
    let add = |amount| (Call::Add(amount), Some(None));
    let read = |value| (Call::Read, Some(Some(value)));
    for value in 4..=6 {
        assert_eq!(accepts(&[add(2), add(3), read(value)]), value == 5);
    }
    assert!(accepts(&[(Call::Add(1), None), read(0), read(1)]));
    assert!(!accepts(&[read(1)]));
}

#[test]
fn a_replica_frames_the_slot_that_it_counts_in() {
    let script = "0s request C1 add 5; 0s request C2 add 3; 5s end";
    let staging = played(&[], script).staging(Micros::ZERO, None, Lang::En);
    for (k, own) in ["5", "3", "0"].into_iter().enumerate() {
        let framed = usize::from(staging.scene.nodes[k].glance.strip_framed.unwrap());
        let Piece::Cells(cells, _) = &staging.plates[k].facts[0].value[0] else {
            panic!("the slots come first");
        };
        assert_eq!(cells[framed].label, own);
    }
}
