//! A watcher that stays slow still notices a crash, and one that is paused again and again blames nobody.

use engine::sim::NodeId;
use kit::session::Search;
use kit::{Setting, given};
use lesson_heartbeat::ENTRY;
use lesson_heartbeat::HeartbeatLesson as This;
use lesson_heartbeat::protocol::Note;
use testkit::played;
use testkit::suites::searches::assert_finds;

#[test]
fn a_slow_watcher_suspects_a_crashed_node_from_the_third_edition_on() {
    let faults = ["slow M 13ms; 2s crash S1", "slow M 4s; 2s crash S1", "slow S1 60ms; 2s crash M"];
    for fault in faults {
        for mode in [0, 1] {
            let script = format!("1s {fault}; 25s end");
            let failed =
                |edition| played::<This>(&[("nodes", 2), ("mode", mode), ("edition", edition)], 1, &script).failed();
            assert_eq!(failed(2), ["complete"], "{fault}");
            assert!(failed(3).is_empty(), "{fault}");
        }
    }
}

#[test]
fn a_slow_monitor_gives_orders_and_repeats_them_from_the_third_edition_on() {
    let new_order = "1s slow M 20ms; 2s cut S1>M; 5s end";
    let lost_order = "1s cut S1-M; 2s slow M 20ms; 3s heal S1-M; 5s end";
    for script in [new_order, lost_order] {
        for (edition, stopped) in [(2, vec![]), (3, vec![NodeId(0)])] {
            let run = played::<This>(&[("act", 1), ("edition", edition)], 1, script);
            let stops = run.notes().filter(|(_, note)| **note == Note::StoppedAsTold);
            assert_eq!(Vec::from_iter(stops.map(|(id, _)| id)), stopped, "{script}");
        }
    }
}

#[test]
fn a_watcher_that_runs_only_for_moments_suspects_nobody() {
    let settings: [&[Setting]; 3] = [&[], given!["missed" = 2], given!["mode" = "phi"]];
    for settings in settings {
        for (name, watcher) in [("S1", NodeId(0)), ("M", NodeId(2))] {
            for pause_ms in [40, 160, 900] {
                let pauses = (0..40).map(|count| {
                    let at = 1_000 + count * (pause_ms + 1);
                    format!("{at}ms pause {name}; {}ms resume {name}; ", at + pause_ms)
                });
                let script = String::from_iter(pauses) + "40s end";
                let run = played::<This>(&[settings, &[("nodes", 2)]].concat(), 1, &script);
                let suspects = run.notes().any(|(id, note)| id == watcher && matches!(note, Note::Suspected { .. }));
                assert!(!suspects, "{name} is paused for {pause_ms} ms at a time, with {settings:?}");
            }
        }
    }
}

#[test]
fn the_search_with_lasting_faults_finds_the_blind_watcher_of_the_second_edition() {
    assert_finds(&ENTRY, &Search::Lasting, &[("edition", 2)], "complete");
}
