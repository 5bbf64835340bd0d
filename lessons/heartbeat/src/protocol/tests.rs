//! Tests of the fixed timeout and the φ detector: single rules, and short runs with faults.

use super::*;
use engine::sim::{Input, Latency, LinkSettings, NodeFault, Record, What, World, WorldConfig};

const MS: LocalUs = 1_000;
const S1: NodeId = NodeId(0);
const S2: NodeId = NodeId(1);

/// A watcher's view of a node after these heartbeats, each given as (sent, arrived) in milliseconds.
fn view_after(heartbeat: &Heartbeat, beats: &[(LocalUs, LocalUs)]) -> Watched {
    let mut watched = Watched::new(0, 450 * MS);
    for (sent_at, now) in beats {
        heartbeat.heard(&mut watched, sent_at * MS, now * MS);
    }
    watched
}

#[test]
fn a_heartbeat_is_fresh_from_when_it_was_sent() {
    let heartbeat = Heartbeat::new(5);
    let check = |beats: &[(LocalUs, LocalUs)], fresh_until_ms: LocalUs| {
        let watched = view_after(&heartbeat, beats);
        assert_eq!(watched.fresh_until, fresh_until_ms * MS, "{beats:?}");
    };
    check(&[], 450);
    check(&[(100, 112)], 462);
    check(&[(100, 112), (200, 290)], 562);
    // An old one that comes late changes nothing.
    check(&[(100, 112), (300, 312), (200, 400)], 662);
    // The sender's clock is an hour behind.
    check(&[(100 - 3_600_000, 112)], 462);
}

#[test]
fn the_least_delay_is_forgotten_after_eight_heartbeats() {
    let heartbeat = Heartbeat::new(5);
    let beats: Vec<_> = (1..=9).map(|k| (100 * k, 100 * k + if k == 1 { 5 } else { 50 })).collect();
    assert_eq!(view_after(&heartbeat, &beats[..8]).least_delay(), Some(5 * MS));
    assert_eq!(view_after(&heartbeat, &beats).least_delay(), Some(50 * MS));
}

#[test]
fn a_timeout_leaves_room_for_half_an_interval() {
    let mut heartbeat = Heartbeat::new(5);
    assert_eq!(heartbeat.timeout(), Micros::from_ms(350));
    heartbeat.missed = 1;
    assert_eq!(heartbeat.timeout(), Micros::from_ms(150));
}

/// Runs until `until_ms`, applying each input at its time in milliseconds. Returns every note with its node.
fn notes(heartbeat: Heartbeat, acts: &[(u64, Input)], until_ms: u64) -> Vec<(NodeId, Note)> {
    let latency = Latency::Fixed(Micros::from_ms(12));
    let link = LinkSettings::with_latency(latency);
    let mut world = World::new(heartbeat, WorldConfig { seed: 3, link });
    let mut records: Vec<Record<Heartbeat>> = Vec::new();
    let mut run_until = |world: &mut World<Heartbeat>, at: Micros, act: Option<&Input>| {
        world.run_before(at, &mut records);
        if let Some(act) = act {
            world.apply(act, at, &mut records);
        }
    };
    for (at_ms, act) in acts {
        run_until(&mut world, Micros::from_ms(*at_ms), Some(act));
    }
    run_until(&mut world, Micros::from_ms(until_ms), None);
    let noted = records.into_iter().filter_map(|record| match record.what {
        What::Noted { node, note } => Some((node, note)),
        _ => None,
    });
    noted.collect()
}

fn on(node: NodeId, fault: NodeFault) -> Input {
    Input::node(node, fault)
}

#[test]
fn a_crash_is_suspected_and_a_restart_trusted() {
    let heartbeat = Heartbeat::new(3);
    let monitor = heartbeat.monitor();
    let acts = [(1_000, on(S1, NodeFault::Crash)), (2_000, on(S1, NodeFault::Restart))];
    let expect = [Note::Suspected { node: S1 }, Note::Trusted { node: S1 }];
    assert_eq!(notes(heartbeat, &acts, 3_000), expect.map(|note| (monitor, note)));
}

#[test]
fn a_link_that_is_cut_one_way_leaves_one_or_both_suspicious() {
    let heartbeat = Heartbeat::new(3);
    let monitor = heartbeat.monitor();
    let suspicions = |cut| {
        let mut notes = notes(heartbeat.clone(), &[(1_000, cut)], 3_000);
        notes.sort_by_key(|(node, _)| *node);
        notes
    };
    let by_server = (S2, Note::Suspected { node: monitor });
    let by_monitor = (monitor, Note::Suspected { node: S2 });
    assert_eq!(
        suspicions(Input::Cut(S2, monitor)),
        [by_server.clone(), by_monitor],
        "no heartbeats, and so no answers"
    );
    assert_eq!(suspicions(Input::Cut(monitor, S2)), [by_server]);
}

#[test]
fn a_monitor_that_was_paused_blames_nobody_unless_it_is_broken() {
    let mut heartbeat = Heartbeat::new(3);
    let monitor = heartbeat.monitor();
    let acts = [(1_000, on(monitor, NodeFault::Pause)), (2_000, on(monitor, NodeFault::Resume))];
    let of_monitor = |heartbeat: &Heartbeat| {
        let notes = notes(heartbeat.clone(), &acts, 3_000).into_iter();
        let own = notes.filter(|(node, _)| *node == monitor);
        own.map(|(_, note)| note).collect::<Vec<_>>()
    };
    let notes = of_monitor(&heartbeat);
    assert!(matches!(notes[..], [Note::WasAway { gap_us }] if gap_us > 900 * MS), "{notes:?}");
    heartbeat.variants = Variant::BlamesOwnPause.into();
    let suspected = |note: &Note| matches!(note, Note::Suspected { .. });
    assert!(of_monitor(&heartbeat).iter().any(suspected));
}

#[test]
fn a_server_that_is_cut_off_alone_is_stopped_and_one_that_began_anew_is_not() {
    let mut heartbeat = Heartbeat::new(3);
    heartbeat.acts = true;
    let monitor = heartbeat.monitor();
    let stopped = |acts: &[(u64, Input)]| {
        let notes = notes(heartbeat.clone(), acts, 4_000);
        let stopped = notes.into_iter().filter(|(_, note)| *note == Note::StoppedAsTold);
        stopped.map(|(node, _)| node).collect::<Vec<_>>()
    };
    assert_eq!(stopped(&[(1_000, Input::Cut(S1, monitor))]), [S1]);
    assert_eq!(stopped(&[(1_000, on(S1, NodeFault::Crash)), (2_000, on(S1, NodeFault::Restart)),]), []);
    let all = vec![vec![S1, S2, NodeId(2)], vec![monitor]];
    assert_eq!(
        stopped(&[(1_000, Input::Partition(all)), (2_000, Input::HealAll)]),
        [],
        "a monitor that hears nobody doubts itself"
    );
}

/// An accrual detector with the threshold 8 that remembers so many intervals.
fn accrual(window: u16) -> Accrual {
    Accrual { threshold: 8, distribution: Distribution::Normal, window, least_deviation: Micros::from_ms(10) }
}

/// The numbers of Akka's own tests of its history of heartbeats.
#[test]
fn mean_and_deviation_are_those_of_the_intervals() {
    let check = |intervals: &[LocalUs], mean: LocalUs, variance: LocalUs| {
        let (found, deviation) = accrual(20).usual(intervals);
        assert_eq!((found, deviation), (mean, variance.isqrt()));
    };
    let intervals = [100, 200, 125, 340, 130].map(|ms| ms * MS);
    check(&intervals, 179 * MS, 7_584 * MS * MS);
    // With perfectly regular heartbeats, the minimum deviation applies.
    assert_eq!(accrual(20).usual(&[100 * MS; 5]), (100 * MS, 10 * MS));
    assert_eq!(accrual(20).patience(&[100 * MS; 5]), 156_120);
}

#[test]
fn an_outage_is_not_learned_from_and_a_slower_server_is() {
    let heartbeat = Heartbeat { accrual: Some(accrual(5)), ..Heartbeat::new(1) };
    let learned = |heartbeat: &Heartbeat, beats: &[LocalUs]| {
        let mut watched = Watched { intervals: heartbeat.first_intervals(), ..Watched::new(0, 0) };
        for at in beats {
            let times = (at * MS, at * MS);
            heartbeat.heard_by_accrual(&accrual(5), &mut watched, times, true);
        }
        watched.intervals
    };
    let after_outage = [100, 200, 5_000, 5_100];
    assert_eq!(learned(&heartbeat, &after_outage), [75, 125, 100, 100].map(|ms| ms * MS));
    let slower = [100, 400, 700, 1_000, 1_300, 1_600];
    assert_eq!(learned(&heartbeat, &slower), [300 * MS; 5]);
    let broken = Heartbeat { variants: Variant::OutagesCount.into(), ..heartbeat };
    assert!(learned(&broken, &after_outage).contains(&(4_800 * MS)));
}

#[test]
fn a_full_window_forgets_its_oldest_interval() {
    let accrual = Accrual { least_deviation: Micros::ZERO, ..accrual(3) };
    let mut watched = Watched::new(0, 0);
    for at in [0, 400, 500, 610, 700] {
        Heartbeat::new(1).heard_by_accrual(&accrual, &mut watched, (at * MS, at * MS), true);
    }
    assert_eq!(accrual.usual(&watched.intervals), (100 * MS, 66_666_667_i64.isqrt()));
}

#[test]
fn an_interval_of_a_day_does_not_overflow() {
    let day = 86_400_000 * MS;
    assert!(accrual(20).patience(&[100 * MS, day]) > day / 2);
}

#[test]
fn both_normal_curves_give_the_numbers_of_akkas_tests() {
    for distribution in [Distribution::Normal, Distribution::Logistic] {
        for (silence, mean, deviation, expect) in [
            (0.0, 0.0, 10.0, 0.5),
            (6.0, 0.0, 10.0, 0.7257),
            (15.0, 0.0, 10.0, 0.9332),
            (20.0, 0.0, 10.0, 0.97725),
            (25.0, 0.0, 10.0, 0.99379),
            (35.0, 0.0, 10.0, 0.99977),
            (22.0, 20.0, 3.0, 0.7475),
        ] {
            let found = 1.0 - distribution.later(silence, mean, deviation);
            assert!((found - expect).abs() < 0.001, "{silence}: {found}");
        }
    }
}

#[test]
fn phi_crosses_the_threshold_within_two_microseconds_of_the_deadline() {
    for distribution in [Distribution::Normal, Distribution::Logistic, Distribution::Exponential] {
        for (threshold, ..) in QUANTILES {
            let accrual = Accrual { threshold, distribution, ..accrual(20) };
            let deadline = accrual.deadline(1_000 * MS, 1_000 * MS) as f64;
            let phi = |silence| -libm::log10(distribution.later(silence, 1e6, 1e6));
            let around = phi(deadline - 2.0)..phi(deadline + 2.0);
            assert!(around.contains(&threshold.into()), "{accrual:?}");
        }
    }
}

#[test]
fn two_monitors_judge_independently() {
    let heartbeat = Heartbeat { monitors: 2, ..Heartbeat::new(3) };
    let second = NodeId(4);
    let mut notes = notes(heartbeat, &[(1_000, Input::Cut(S1, second))], 2_000);
    notes.sort_by_key(|(node, _)| *node);
    assert_eq!(notes, [(S1, second), (second, S1)].map(|(id, node)| (id, Note::Suspected { node })));
}
