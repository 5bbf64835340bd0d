//! A parent that loses its disk, and a probe that is fired early.

use engine::checks::Verdict;
use kit::Setting;
use lesson_self_healing::SelfHealingLesson;

const PROBES: Setting = ("mode", 1);

fn verdict(settings: &[Setting], script: &str, id: &str) -> Verdict {
    let run = testkit::played::<SelfHealingLesson>(settings, 1, script).run;
    run.properties().into_iter().find(|view| view.id == id).unwrap().verdict
}

#[test]
fn a_violation_after_a_parents_wipe_names_the_broken_assumption() {
    let cases: [(&[Setting], &str, &str); 4] = [
        (&[PROBES], "800ms lie P1 crashes; 9s crash K; 9s wipe K; 11s end", "restart-rate"),
        (
            &[PROBES, ("max_starting", 2), ("work_ms", 2_000)],
            "700ms request K redeploy 4; 1200ms crash K; 1200ms wipe K; 2s end",
            "admission",
        ),
        (&[PROBES, ("work_ms", 4_000)], "700ms request P1 exit; 1s crash K; 1s wipe K; 4500ms end", "spares-starting"),
        (&[], "1s crash S1; 1s wipe S1; 1s lie W2 crashes; 1s crash R; 1s restart R; 8s end", "order"),
    ];
    for (settings, script, id) in cases {
        let found = verdict(settings, script, id);
        assert!(matches!(&found, Verdict::Violated(_, text) if text.en.contains("assumption")), "{id}: {found:?}");
    }
}

#[test]
fn an_answer_counts_although_the_next_probe_comes_early_except_in_the_first_edition() {
    let script = "900ms cut K>P1; 2900ms heal K>P1; 3300ms cut K>P1; 3300ms fire K next probe; 4s end";
    for (edition, is_violated) in [(1, true), (2, false)] {
        let found = verdict(&[PROBES, ("edition", edition)], script, "kills-only-hung");
        assert_eq!(matches!(found, Verdict::Violated(..)), is_violated);
    }
}
