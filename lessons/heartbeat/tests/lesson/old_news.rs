//! Old answers do not count as new, and the checks know for how long a watcher remembers a fault.

use engine::sim::NodeId;
use lesson_heartbeat::HeartbeatLesson as This;
use lesson_heartbeat::protocol::Note;
use testkit::played;

const PHI: kit::Setting = ("mode", 1);

#[test]
fn an_old_confirmation_ends_no_new_order_except_in_the_first_edition() {
    // Message 58 confirms the first order.
    let script = "0s latency all fixed 10ms; 500ms cut S1>M; 1055ms heal S1>M; 1061ms hold 58; 1200ms crash S1; \
        1210ms restart S1; 1500ms pause S1; 1500ms cut M>S1; 2200ms deliver 58; 2300ms heal M>S1; 2300ms resume S1; \
        5s end";
    for (edition, stops) in [(1, 1), (2, 2)] {
        let run = played::<This>(&[("nodes", 3), ("act", 1), ("edition", edition)], 1, script);
        assert_eq!(run.notes().filter(|(_, note)| **note == Note::StoppedAsTold).count(), stops);
    }
}

#[test]
fn an_answer_to_an_earlier_process_revives_no_monitor_except_in_the_first_edition() {
    // Message 7 acknowledges a heartbeat of S1.
    let script = "0s latency all fixed 10ms; 200ms hold 7; 300ms crash M; 400ms crash S1; 410ms restart S1; \
        5s deliver 7; 6s end";
    for (edition, is_trusted) in [(1, true), (2, false)] {
        let run = played::<This>(&[("nodes", 2), ("edition", edition)], 1, script);
        assert_eq!(run.notes().any(|(_, note)| matches!(note, Note::Trusted { .. })), is_trusted);
    }
}

#[test]
fn the_monitors_own_pause_delays_no_suspicion_except_in_the_first_edition() {
    let monitor = NodeId(5);
    let script = "0s latency all fixed 10ms; 3s pause M; 3350ms resume M; \
        4s crash S1; 4s crash S2; 4s crash S3; 4s crash S4; 4s crash S5; 4300ms end";
    for (edition, suspects) in [(1, 3), (2, 5)] {
        let run = played::<This>(&[PHI, ("edition", edition)], 1, script);
        let suspicions = run.notes().filter(|(id, note)| *id == monitor && matches!(note, Note::Suspected { .. }));
        assert_eq!(suspicions.count(), suspects);
    }
}

#[test]
fn a_fault_is_a_reason_until_the_monitor_has_replaced_its_intervals() {
    let script = "1s latency S1>M fixed 3s; 1100ms latency S1>M uniform 6ms 18ms; 4150ms pause M; 9s resume M; 10s end";
    for edition in [1, 2] {
        assert!(!played::<This>(&[PHI, ("edition", edition)], 1, script).failed().contains(&"calm"));
    }
}

#[test]
fn a_fault_is_a_reason_until_a_server_has_replaced_its_delays() {
    let script = "0s latency all fixed 1ms; 2s latency all uniform 175ms 525ms; 2s pause S1; 2s pause S2; \
        6s resume S1; 6s resume S2; 10s end";
    let run = played::<This>(&[("nodes", 2), ("missed", 10), ("latency_ms", 350)], 3, script);
    assert!(run.notes().any(|(_, note)| *note == Note::Suspected { node: NodeId(2) }));
    assert!(!run.failed().contains(&"calm"));
}

#[test]
fn heartbeats_that_are_fired_by_hand_are_a_reason() {
    let fired: String = (0..25).map(|k| format!("{}ms fire S1 heartbeat timer; ", 3_000 + 2 * k)).collect();
    let run = played::<This>(&[PHI], 1, &format!("{fired}4s end"));
    assert!(run.notes().any(|(_, note)| *note == Note::Suspected { node: NodeId(0) }));
    assert!(!run.failed().contains(&"calm"));
}

#[test]
fn doubt_is_not_demanded_while_servers_still_have_time_for_their_first_heartbeat() {
    let script = "0s cut S1>M; 0s cut S2>M; 0s cut S3>M; 600ms cut S4>M; 2s end";
    let run = played::<This>(&[PHI, ("threshold", 1), ("missed", 10), ("act", 1)], 1, script);
    assert!(run.notes().any(|(_, note)| matches!(note, Note::Ordered { .. })));
    assert!(!run.failed().contains(&"no-order-in-doubt"));
}
