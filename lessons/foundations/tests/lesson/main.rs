//! The tests that every lesson passes, and this lesson's known answers.
#![cfg(not(target_arch = "wasm32"))]

use engine::sim::{NodeId, What};
use kit::given;
use lesson_foundations::FoundationsLesson as This;
use lesson_foundations::protocol::Note;

testkit::lesson_tests!(
    lesson_foundations::ENTRY,
    lacks {
        Rules: "a first lesson is for watching faults, and not for assembling an algorithm",
        RuleForVariants: "each variant is the setting of a task",
    }
);

#[test]
fn stories_and_solved_tasks_fit_a_phone() {
    testkit::suites::phone::stories_and_solved_tasks_fit_a_phone(&TESTED);
}

/// What each node has decided after this script.
fn decisions(settings: &[kit::Setting], script: &str) -> [Option<u8>; 3] {
    let mut decisions = [None; 3];
    for (id, note) in testkit::played::<This>(settings, 1, script).notes() {
        if let Note::Decided { value } = note {
            assert_eq!(decisions[id.index()].replace(*value), None, "a decision is final");
        }
    }
    decisions
}

#[test]
fn waiting_for_all_survives_a_delay_but_no_crash() {
    assert_eq!(decisions(&[], "0s latency N3>N1 fixed 5s; 1ms request N1 begin; 6s end"), [Some(1); 3]);
    assert_eq!(decisions(&[], "1ms crash N3; 2ms request N1 begin; 60s end"), [None; 3]);
}

#[test]
fn a_timeout_survives_a_crash_but_no_delay() {
    let settings = given!["mode" = "timeout"];
    assert_eq!(decisions(settings, "1ms crash N3; 2ms request N1 begin; 2s end"), [Some(0), Some(0), None]);
    let slow = "0s latency N3>N1 fixed 5s; 1ms request N1 begin; 6s end";
    assert_eq!(decisions(settings, slow), [Some(0), Some(1), Some(1)]);
}

#[test]
fn one_slow_link_stops_the_rounds_unless_ties_are_tossed() {
    let slow = "0s latency N2-N3 fixed 900ms; 1ms request N1 begin; 60s end";
    assert_eq!(decisions(given!["mode" = "rounds"], slow), [None; 3]);
    let [first, second, third] = decisions(given!["mode" = "rounds", "tie" = "coin"], slow);
    assert!(first.is_some() && first == second && first == third);
}

#[test]
fn a_node_that_missed_everything_learns_the_decision() {
    let script = "1ms crash N3; 2ms request N1 begin; 5s restart N3; 7s end";
    assert_eq!(decisions(given!["mode" = "rounds", "tie" = "zero"], script), [Some(0); 3]);
}

#[test]
fn n1_sees_the_same_in_all_five_silences() {
    let seen_by_n1 = |faults: &str| {
        let script = format!("0s latency all fixed 100ms; {faults}; 3s end");
        let played = testkit::played::<This>(&[], 1, &script);
        let is_seen = |what: &What<_>| {
            matches!(what, What::Delivered { to: NodeId(0), .. } | What::Fired { node: NodeId(0), .. })
        };
        Vec::from_iter(played.records.iter().filter(|record| is_seen(&record.what)).map(|record| record.at))
    };
    let silences = ["crash N3", "pause N3", "cut N3>N1", "loss N3>N1 100%", "latency N3>N1 fixed 5s"];
    let views = silences.map(|fault| seen_by_n1(&format!("1ms {fault}; 2ms request N1 begin")));
    assert!(!views[0].is_empty() && views.iter().all(|view| *view == views[0]), "{views:?}");
    assert_ne!(seen_by_n1("2ms request N1 begin"), views[0]);
}
