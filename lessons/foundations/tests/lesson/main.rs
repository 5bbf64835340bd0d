//! The tests that every lesson passes, and this lesson's known answers.
#![cfg(not(target_arch = "wasm32"))]

mod coin;

use engine::checks::{Verdict, Watch};
use engine::i18n::Lang;
use engine::sim::{NodeId, What};
use kit::given;
use kit::session::Claims;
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

/// No variant invents a value, so the monitors are shown the decisions of a run that had other starting values.
#[test]
fn a_decision_that_no_node_started_with_breaks_validity() {
    let deciding_zero = testkit::played::<This>(given!["values" = "0-0-0"], 1, "1ms request N1 begin; 2s end");
    let violated = |settings: &[kit::Setting]| {
        let start = testkit::played::<This>(settings, 1, "1ms end");
        let mut watches = This::properties(start.run.params());
        Watch::observe_all(&mut watches, &start.world, &deciding_zero.records);
        testkit::ids(&watches, |verdict| matches!(verdict, Verdict::Violated(..)))
    };
    assert_eq!(violated(given!["values" = "1-1-1"]), ["validity"]);
    assert!(violated(given!["values" = "0-1-1"]).is_empty());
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

/// What the account says after *Now:* at the end of this script.
fn now(settings: &[kit::Setting], script: &str) -> String {
    let played = testkit::played::<This>(settings, 1, script);
    kit::session::outlook(&played.run, Lang::En).expect("the lesson has an outlook").sentence
}

#[test]
fn now_says_who_has_decided_and_what_holds_up_each_other_node() {
    let check = |settings: &[kit::Setting], faults: &str, expected: &[&str]| {
        let sentence = now(settings, &format!("{faults}; 10ms request N2 begin; 10s end"));
        assert!(expected.iter().all(|words| sentence.contains(words)), "{faults}: {sentence}");
    };
    let zero: &[kit::Setting] = given!["mode" = "rounds", "tie" = "zero"];
    check(zero, "1ms crash N3; 1ms cut N1>N2", &["N1 hears only N2", "N2 needs to hear", "N3 is down"]);
    check(zero, "1ms crash N3", &["N1 and N2 decided 0", "N3 is down"]);
    check(zero, "1ms pause N3", &["N1 and N2 decided 0", "N3 is paused"]);
    check(&[], "1ms cut N3>N1", &["N2 and N3 decided 1", "cannot get one from N3"]);
    check(&[], "1ms cut N1-N3; 1ms cut N2>N3", &["N2 needs all three values, but cannot", "N3 has not begun"]);
}

#[test]
fn now_does_not_give_up_a_value_that_is_on_its_way() {
    let script = "0s latency all fixed 100ms; 2ms request N1 begin; 150ms crash N3";
    assert_eq!(decisions(&[], &format!("{script}; 1s end")), [Some(1), Some(1), None]);
    let sentence = now(&[], &format!("{script}; 160ms end"));
    assert!(sentence.contains("still waits") && !sentence.contains("cannot get"), "{sentence}");
}

#[test]
fn after_a_crash_two_nodes_that_keep_their_values_tie_for_ever_and_now_says_so() {
    let script = "1ms crash N3; 2ms request N1 begin; 20s end";
    assert_eq!(decisions(given!["mode" = "rounds"], script), [None; 3]);
    assert!(now(given!["mode" = "rounds"], script).contains("tie for ever"));
}

/// Each of the 64 ways to cut links in one direction, with and without a crash, and with one node that begins.
#[test]
fn now_says_that_a_node_goes_on_only_if_it_does() {
    check_who_is_called_stuck(given!["mode" = "rounds", "tie" = "zero"]);
    check_who_is_called_stuck(given!["mode" = "rounds", "tie" = "coin"]);
}

fn check_who_is_called_stuck(settings: &[kit::Setting]) {
    const LINKS: [&str; 6] = ["N1>N2", "N1>N3", "N2>N1", "N2>N3", "N3>N1", "N3>N2"];
    let others = "2ms request N2 begin; 2ms request N3 begin; ";
    let continuations = [String::new(), others.to_owned(), format!("{others}3ms crash N3; ")];
    for (cuts, then) in (0..64).flat_map(|cuts| continuations.iter().map(move |then| (cuts, then))) {
        let cut =
            (0..LINKS.len()).filter(|link| (cuts >> link) & 1 == 1).map(|link| format!("1ms cut {}; ", LINKS[link]));
        let script = format!("{}2ms request N1 begin; {then}10s end", String::from_iter(cut));
        let played = testkit::played::<This>(settings, 1, &script);
        let sentence = kit::session::outlook(&played.run, Lang::En).unwrap().sentence;
        for (index, slot) in played.world.slots().iter().enumerate() {
            let name = format!("N{}", index + 1);
            let is_stuck = slot.disk.decision.is_none() && slot.disk.position.is_none_or(|it| it.round < 5);
            let is_called_stuck =
                ["is down", "has not begun", "needs to hear", "hears only"].map(|it| format!("{name} {it}"));
            assert_eq!(is_called_stuck.iter().any(|it| sentence.contains(it)), is_stuck, "{script}: {sentence}");
        }
    }
}

#[test]
fn a_paused_node_owes_a_decision_only_once_it_runs_again() {
    let failed = |script: &str| testkit::played::<This>(given!["mode" = "rounds", "tie" = "zero"], 1, script).failed();
    let paused = "1ms cut N1>N3; 1ms cut N2>N3; 1ms pause N3; 2ms request N1 begin";
    assert!(failed(&format!("{paused}; 5s end")).is_empty());
    assert_eq!(failed(&format!("{paused}; 5s resume N3; 7s end")), ["termination"]);
}
