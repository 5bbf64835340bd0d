//! A parent that loses its disk, a probe that is fired early, a late heartbeat, and a slow supervisor.

use engine::checks::Verdict;
use kit::Setting;
use lesson_self_healing::SelfHealingLesson;
use lesson_self_healing::protocol::{Message, STORE};

const PROBES: Setting = ("mode", 1);
const RECONCILE: Setting = ("mode", 2);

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

#[test]
fn an_old_heartbeat_brings_back_no_lost_host_from_the_third_edition_on() {
    // Message 35 answers the first declaration.
    let script = "0s latency all fixed 10ms; 1s request A forget H1; 1021ms hold 35; 2s crash H1; \
        3s request A forget H1; 4s deliver 35; 5s request A scale 3; 10s end";
    for (edition, is_reached) in [(2, false), (3, true)] {
        let found = verdict(&[RECONCILE, ("edition", edition)], script, "actual-is-wanted");
        assert_eq!(matches!(found, Verdict::Witnessed(..)), is_reached);
    }
}

#[test]
fn a_host_that_runs_comes_back_after_it_was_declared_lost() {
    let declared = "1s request A forget H1; 1s request A forget H2; 1s request A forget H3; 5s end";
    let silent = "1s cut H1>A; 1s cut H2>A; 1s cut H3>A; 6s heal H1>A; 9s end";
    for (force, script) in [(0, declared), (1, silent)] {
        let run = testkit::played::<SelfHealingLesson>(&[RECONCILE, ("force", force)], 1, script);
        let store = &run.world.slots()[STORE.index()].disk;
        assert!(store.lost_in[0] > 0 && !store.store.lost[0], "{script}");
    }
}

#[test]
fn a_slow_supervisor_repeats_a_lost_kill_from_the_third_edition_on() {
    let script = "1s slow S2 600ms; 1s cut S2>W4; 1s crash R; 1s restart R; 4s heal S2>W4; 20s end";
    for (edition, has_settled) in [(2, false), (3, true)] {
        let found = verdict(&[("edition", edition)], script, "up-again");
        assert_eq!(matches!(found, Verdict::Witnessed(..)), has_settled);
    }
}

#[test]
fn a_copy_of_a_probe_takes_no_worker_out_of_service() {
    let says_unready = |edition| {
        let run = testkit::played::<SelfHealingLesson>(
            &[PROBES, ("edition", edition)],
            1,
            "300ms duplication K>P1 100%; 20s end",
        );
        run.sent().any(|message| matches!(message, Message::Health { ready: false, .. }))
    };
    assert_eq!([3, 4].map(says_unready), [true, false]);
}
