//! What is claimed after a wipe and under overload, and what a copy of an answer does.

use engine::checks::Verdict;
use kit::Setting;
use lesson_tracing::TracingLesson;
use lesson_tracing::protocol::USER;

const SAMPLE: Setting = ("mode", 1);

fn verdict(settings: &[Setting], script: &str, id: &str) -> Verdict {
    let run = testkit::played::<TracingLesson>(settings, 1, script).run;
    run.properties().into_iter().find(|view| view.id == id).unwrap().verdict
}

#[test]
fn a_wiped_collector_may_decide_again() {
    let after = |restart: &str| {
        let before = "0s request F record all; 0s lie W fails-100; 1s pause W; 1s request U order; 2s crash C";
        verdict(&[SAMPLE], &format!("{before}; 2s {restart} C; 2s resume W; 3s end"), "one-decision")
    };
    assert!(matches!(after("restart"), Verdict::Holding));
    assert!(matches!(after("wipe"), Verdict::Unclaimed(..)));
}

#[test]
fn whole_traces_are_not_claimed_under_overload() {
    let script = "3s crash W; 3100ms restart W; 5s end";
    assert!(matches!(verdict(&[("ask_ms", 15)], script, "whole"), Verdict::Unclaimed(..)));
    assert!(matches!(verdict(&[("ask_ms", 200)], script, "whole"), Verdict::Witnessed(..)));
}

#[test]
fn a_copy_of_an_answer_does_not_count() {
    let script = "0s lie D fails-100; 0s duplication F>U 100%; 1s request U order; 2s end";
    let world = testkit::played::<TracingLesson>(&[], 1, script).world;
    let answered = world.slots()[USER.index()].disk.answered;
    assert_eq!((answered.all, answered.failed), (1, 1));
}
