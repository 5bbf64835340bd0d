//! Only fresh numbers about a whole window end an alert, and the checks see what keeps those from the monitor.

use engine::checks::Verdict;
use engine::sim::NodeId;
use lesson_monitoring::MonitoringLesson as This;
use lesson_monitoring::protocol::{Alert, Note};
use testkit::played;

const NO_NUMBERS: Alert = Alert::Silent { node: NodeId(3) };
const DISKS: kit::Setting = ("mode", 2);

/// Whether the alert ends in the first edition, and in the second.
fn ends(alert: Alert, script: &str) -> [bool; 2] {
    [1, 2].map(|edition| {
        let run = played::<This>(&[("edition", edition)], 1, &format!("0s latency all fixed 10ms; {script}"));
        assert!(run.notes().any(|(_, note)| *note == Note::Fires { alert }));
        run.notes().any(|(_, note)| *note == Note::Resolved { alert })
    })
}

fn is_unclaimed(id: &str, settings: &[kit::Setting], script: &str) -> bool {
    let run = played::<This>(settings, 1, script).run;
    run.properties().into_iter().any(|view| view.id == id && matches!(view.verdict, Verdict::Unclaimed(..)))
}

#[test]
fn an_old_sample_ends_no_alert_except_in_the_first_edition() {
    for script in [
        // Message 72 is the last sample of U.
        "1140ms hold 72; 1200ms crash U; 20s deliver 72; 21s end",
        "1s latency U>M fixed 2s; 6s end",
        "1s cut M>U; 3s heal M>U; 3200ms pause M; 3200ms crash U; 20s resume M; 22s end",
    ] {
        assert_eq!(ends(NO_NUMBERS, script), [true, false], "{script}");
    }
}

#[test]
fn a_restart_or_a_gap_ends_no_alert_except_in_the_first_edition() {
    for script in [
        "1s cut U>S2; 4s crash U; 8s restart U; 12s end",
        "1s cut U>S2; 3s cut M>U; 3s heal U>S2; 28s cut U>S2; 30s heal M>U; 34s end",
    ] {
        assert_eq!(ends(Alert::Errors, script), [true, false], "{script}");
    }
}

#[test]
fn an_alert_ends_once_a_whole_window_is_known_again() {
    let script = "1s cut U>S2; 4s crash U; 4s heal U>S2; 8s restart U; 11s end";
    assert_eq!(ends(Alert::Errors, script), [true, true]);
}

#[test]
fn a_gap_hides_no_outage_except_in_the_first_edition() {
    let script = "0s latency all fixed 10ms; 1s cut M>U; 59750ms cut U>S1; 59750ms cut U>S2; 59750ms cut U>S3; \
        60130ms heal M>U; 62s end";
    for (edition, fires) in [(1, false), (2, true)] {
        let run = played::<This>(&[("edition", edition)], 1, script);
        assert_eq!(run.notes().any(|(_, note)| *note == Note::Fires { alert: Alert::Errors }), fires);
    }
}

#[test]
fn nothing_is_claimed_of_an_alert_that_is_lost_with_the_disk() {
    for (restart, is_lost) in [("restart", false), ("wipe", true)] {
        let script = format!("1s cut U>S2; 3s cut M>U; 5s crash M; 5s {restart} M; 8s end");
        assert_eq!(is_unclaimed("no-false-all-clear", &[], &script), is_lost);
    }
}

#[test]
fn a_slow_message_disturbs_the_trend_after_its_link_is_mended() {
    let scrape = "1s latency M>S1 fixed 40s; 1500ms latency M>S1 uniform 15ms 45ms; 35s end";
    assert!(is_unclaimed("foreseen", &[DISKS], scrape));
    let request = "1s latency U>S1 fixed 20s; 1500ms latency U>S1 uniform 15ms 45ms; 27s end";
    assert!(is_unclaimed("no-false-warning", &[DISKS, ("write", 3)], request));
}
