//! Tests the arithmetic of counters and limits against published numbers, and which alerts fire in small runs.

use super::*;
use engine::sim::{Input, Latency, Lie, LinkSettings, NodeFault, Record, What, World, WorldConfig};

const S1: NodeId = NodeId(0);
const S2: NodeId = NodeId(1);
/// The server fails 100 % of its requests.
const FAILS_ALL: Lie = Lie(100);

/// Samples taken every five minutes, each with the start of its node in minutes and a counter.
fn every_five_minutes(counters: &[(u64, u64)]) -> Vec<Sample> {
    let sample = |(k, (born, requests)): (u64, &(u64, u64))| Sample {
        at: Micros::from_s(300 * k),
        born: Micros::from_s(60 * born),
        requests: *requests,
        ..Sample::default()
    };
    (0..).zip(counters).map(sample).collect()
}

const FIFTY_MINUTES: Micros = Micros::from_s(3_000);

/// The series are those of Prometheus' own tests of `rate` and `increase` (functions.test); what it extrapolates is left out.
#[test]
fn counters_grow_across_a_restart() {
    let monitoring = Monitoring::new(1);
    let grown = |counters: &[(u64, u64)]| {
        let growth = monitoring.increase(&every_five_minutes(counters), FIFTY_MINUTES);
        (growth.over, growth.requests)
    };
    let steady: Vec<_> = (0..=10).map(|k| (0, 80 * k)).collect();
    assert_eq!(grown(&steady), (FIFTY_MINUTES, 800), "0.2667 a second");
    let restarted: Vec<_> = (0..=5).map(|k| (0, 10 * k)).collect();
    let restarted: Vec<_> = restarted.into_iter().chain((0..=4).map(|k| (26, 10 * k))).collect();
    assert_eq!(grown(&restarted), (FIFTY_MINUTES, 90));
    assert_eq!(grown(&[(0, 5), (1, 7)]).1, 7, "larger again already");
    assert_eq!(grown(&[(0, 5)]), (Micros::ZERO, 0));
    assert_eq!(grown(&[]), (Micros::ZERO, 0));
    let broken = Monitoring { variants: Variant::ResetIsNegative.into(), ..monitoring.clone() };
    let samples = every_five_minutes(&[(0, 5), (1, 3)]);
    let growth = broken.increase(&samples, FIFTY_MINUTES);
    assert_eq!(growth.requests, u64::MAX - 1, "two less than nothing");
}

#[test]
fn a_window_begins_with_the_latest_sample_that_is_old_enough() {
    let counters: Vec<_> = (0..=10).map(|k| (0, k)).collect();
    let samples = every_five_minutes(&counters);
    let grown = |minutes: u64| {
        let window = Micros::from_s(60 * minutes);
        Monitoring::new(1).increase(&samples, window).requests
    };
    assert_eq!([5, 6, 10, 11, 60].map(grown), [1, 2, 2, 3, 10]);
}

/// Samples are `(seconds, usage)`. The sawtooth series is that of Prometheus' own tests of `deriv`.
#[test]
fn a_line_tells_how_full_a_disk_will_be() {
    let predict = |samples: &[(u64, u32)], after_s: u64| {
        let sample = |(at_s, used_ppm): &(u64, u32)| Sample {
            at: Micros::from_s(*at_s),
            used_ppm: *used_ppm,
            ..Sample::default()
        };
        let samples: Vec<_> = samples.iter().map(sample).collect();
        predicted(&samples, Micros::from_s(after_s))
    };
    assert_eq!(predict(&[(0, 0), (1, 1), (2, 2)], 3), 5);
    let saw = [0, 10, 20, 30, 40, 0, 10, 20, 30, 40, 50].map(|used| used * 1_000_000);
    let saw: Vec<_> = (0..).map(|k| 300 * k).zip(saw).collect();
    let growth_per_second = (predict(&saw, 1_000) - predict(&saw, 0)) / 1_000;
    assert_eq!(growth_per_second, 10_606, "0.010606 a second");
    assert_eq!(predict(&[(7, 3)], 9), 3);
    assert_eq!(predict(&[], 9), 0);
}

/// The table of the workbook: which share of a month's budget each alert lets go.
#[test]
fn limits_follow_from_the_budget() {
    let monitoring = Monitoring { budget_ppm: Some(10_000), ..Monitoring::new(3) };
    let spent_percent = |rule: &Rule| {
        let hours = rule.long.0 / HOUR.0;
        rule.limit_ppm * hours * 100 / (10_000 * 720)
    };
    let rules = monitoring.rules();
    assert_eq!(rules.iter().map(spent_percent).collect::<Vec<_>>(), [2, 5]);
    let shorter = |rule: &Rule| rule.long.0 / rule.short.0;
    assert_eq!(rules.iter().map(shorter).collect::<Vec<_>>(), [12, 12]);
}

/// Whether the rule on a fixed share of failures fires. Each entry is the failures among one sample's ten requests.
fn rule_holds(failures: &[u64]) -> Option<bool> {
    let monitoring = Monitoring::new(1);
    let mut sample = Sample::default();
    let mut samples = vec![sample];
    for failed in failures {
        sample.at += SCRAPE_EVERY;
        sample.requests += 10;
        sample.failed += failed;
        samples.push(sample);
    }
    monitoring.holds(&monitoring.rules()[0], &samples)
}

#[test]
fn nothing_is_all_right_before_the_whole_window_is_known() {
    assert_eq!(rule_holds(&[]), None);
    assert_eq!(rule_holds(&[0, 0, 0]), None);
    assert_eq!(rule_holds(&[0; 8]), Some(false));
    assert_eq!(rule_holds(&[5, 5]), Some(true));
    assert_eq!(rule_holds(&[1, 1, 1, 1, 0, 0, 0, 0]), Some(false), "just 5 %");
    assert_eq!(rule_holds(&[1, 1, 1, 1, 1, 0, 0, 0]), Some(true));
}

/// Runs a world with these acts, in milliseconds, until a time: the notes, with the nodes that made them.
fn notes(monitoring: Monitoring, acts: &[(u64, Input)], until_ms: u64) -> Vec<(NodeId, Note)> {
    let latency = Latency::Fixed(Micros::from_ms(12));
    let link = LinkSettings::with_latency(latency);
    let mut world = World::new(monitoring, WorldConfig { seed: 3, link });
    let mut records: Vec<Record<Monitoring>> = Vec::new();
    for (at_ms, act) in acts {
        let at = Micros::from_ms(*at_ms);
        world.run_before(at, &mut records);
        world.apply(act, at, &mut records);
    }
    let until = Micros::from_ms(until_ms);
    world.run_before(until, &mut records);
    let noted = records.into_iter().filter_map(|record| match record.what {
        What::Noted { node, note } => Some((node, note)),
        _ => None,
    });
    noted.collect()
}

/// What fired at the monitor.
fn fired(monitoring: &Monitoring, acts: &[(u64, Input)]) -> Vec<Alert> {
    let notes = notes(monitoring.clone(), acts, 5_000).into_iter();
    let alerts = notes.filter_map(|(_, note)| match note {
        Note::Fires { alert } => Some(alert),
        _ => None,
    });
    alerts.collect()
}

fn on(node: NodeId, fault: NodeFault) -> Input {
    Input::node(node, fault)
}

#[test]
fn a_gray_failure_shows_in_the_numbers_of_users_alone() {
    let monitoring = Monitoring::new(3);
    let cut = Input::Cut(monitoring.users(), S2);
    assert_eq!(fired(&monitoring, &[]), []);
    assert_eq!(fired(&monitoring, &[(1_000, cut)]), [Alert::Errors]);
    let lies = on(S1, NodeFault::Lie(FAILS_ALL));
    assert_eq!(fired(&monitoring, &[(1_000, lies)]), [Alert::Errors]);
    let mut both = fired(&monitoring, &[(1_000, on(S2, NodeFault::Crash))]);
    both.sort_by_key(|alert| *alert == Alert::Errors);
    assert_eq!(both, [Alert::Silent { node: S2 }, Alert::Errors]);
    let broken = Monitoring { variants: Variant::ServersOnly.into(), ..monitoring.clone() };
    let cut = Input::Cut(monitoring.users(), S2);
    assert_eq!(fired(&broken, &[(1_000, cut)]), []);
}

#[test]
fn an_alert_outlives_the_monitor_that_raised_it() {
    let resolved = |variant: Variant| {
        let monitoring = Monitoring { variants: variant.into(), ..Monitoring::new(3) };
        let monitor = monitoring.monitor();
        let acts = [
            (1_000, Input::Cut(monitoring.users(), S2)),
            (3_000, on(monitor, NodeFault::Crash)),
            (3_100, on(monitor, NodeFault::Restart)),
        ];
        let ended = Note::Resolved { alert: Alert::Errors };
        notes(monitoring, &acts, 6_000).contains(&(monitor, ended))
    };
    assert!(!resolved(Variant::None));
    assert!(resolved(Variant::NoDataIsFine));
}

#[test]
fn a_lost_report_is_made_good_and_a_dead_monitor_is_missed() {
    let operator_notes = |variant: Variant, fault: fn(&Monitoring) -> [(u64, Input); 3]| {
        let monitoring = Monitoring { variants: variant.into(), ..Monitoring::new(3) };
        let operator = monitoring.operator();
        let acts = fault(&monitoring);
        let notes = notes(monitoring, &acts, 6_000).into_iter();
        let own = notes.filter(|(node, _)| *node == operator);
        own.map(|(_, note)| note).collect::<Vec<_>>()
    };
    let lost = |monitoring: &Monitoring| {
        let (monitor, operator) = (monitoring.monitor(), monitoring.operator());
        [
            (1_000, Input::Cut(monitor, operator)),
            (1_000, Input::Cut(monitoring.users(), S2)),
            (4_000, Input::Heal(monitor, operator)),
        ]
    };
    let woken = Note::Woken { alert: Alert::Errors };
    assert_eq!(operator_notes(Variant::None, lost), [Note::MonitorMissing, woken]);
    assert_eq!(operator_notes(Variant::FireAndForget, lost), []);
}

#[test]
fn one_failure_in_ten_burns_slowly_and_a_full_outage_fast() {
    let monitoring = Monitoring { budget_ppm: Some(10_000), ..Monitoring::new(1) };
    let first_alert = |percent: u16| {
        let lies = [(1_000, on(S1, NodeFault::Lie(Lie(percent))))];
        let notes = notes(monitoring.clone(), &lies, 60_000);
        let mut fires = notes.into_iter().filter_map(|(_, note)| match note {
            Note::Fires { alert } => Some(alert),
            _ => None,
        });
        fires.next()
    };
    assert_eq!(first_alert(100), Some(Alert::FastBurn));
    assert_eq!(first_alert(10), Some(Alert::SlowBurn));
    assert_eq!(first_alert(5), None);
}

#[test]
fn servers_count_their_errors_but_not_requests_that_vanish() {
    let at_servers = Monitoring { at_servers: true, ..Monitoring::new(3) };
    let lie = |lie| [(1_000, on(S2, NodeFault::Lie(lie)))];
    assert_eq!(fired(&at_servers, &lie(FAILS_ALL)), [Alert::Errors]);
    assert_eq!(fired(&at_servers, &lie(SWALLOWS)), []);
    assert_eq!(fired(&at_servers, &[(1_000, Input::Cut(at_servers.users(), S2))]), []);
    assert_eq!(fired(&Monitoring::new(3), &lie(SWALLOWS)), [Alert::Errors]);
}

#[test]
fn a_stuck_server_hides_its_full_disk() {
    let disks = Some(Disks::new(1_000, false));
    let monitoring = Monitoring { disks, ..Monitoring::new(1) };
    let dump = Input::Request(S1, engine::sim::Payload::of(&Ask::Dump(90)));
    let acts = [(500, on(S1, NodeFault::Lie(STUCK))), (1_000, dump)];
    assert_eq!(fired(&monitoring, &acts), []);
    assert_eq!(fired(&monitoring, &acts[1..]), [Alert::FullSoon { node: S1 }]);
}

#[test]
fn a_pending_alert_fires_only_if_its_condition_lasts() {
    let patient = Monitoring { pending_for: Micros::from_s(3), ..Monitoring::new(1) };
    let burst = [(500, 100), (800, 0)].map(|(at_ms, share)| (at_ms, on(S1, NodeFault::Lie(Lie(share)))));
    assert_eq!(fired(&Monitoring::new(1), &burst), [Alert::Errors]);
    assert_eq!(fired(&patient, &burst), []);
    assert_eq!(fired(&patient, &burst[..1]), [Alert::Errors]);
}

/// The series of Prometheus' tests of `resets`, which have three resets and one.
#[test]
fn counters_grow_across_several_resets() {
    for (start_minutes, values, resets, expect) in [
        ([0, 0, 0, 1, 1, 2, 2, 2, 2, 3], [1, 2, 3, 0, 1, 0, 0, 1, 2, 0], 3, 5),
        ([0, 0, 0, 0, 0, 1, 1, 1, 1, 1], [1, 2, 3, 4, 5, 1, 2, 3, 4, 5], 1, 9),
    ] {
        let counters: Vec<_> = start_minutes.into_iter().zip(values).collect();
        let samples = every_five_minutes(&counters);
        let found = samples.windows(2).filter(|pair| pair[1].is_reset_since(&pair[0]));
        assert_eq!(found.count(), resets);
        let growth = Monitoring::new(1).increase(&samples, FIFTY_MINUTES);
        assert_eq!(growth.requests, expect);
    }
}

#[test]
fn the_burn_rates_of_the_workbook_follow_from_share_and_window() {
    let limit = |(percent, hours)| rules::burn_limit_ppm(1_000, percent, hours);
    assert_eq!([(2, 1), (5, 6), (10, 72)].map(limit), [14_400, 6_000, 1_000]);
}

fn with_disks(disks: Disks) -> Monitoring {
    Monitoring { disks: Some(disks), ..Monitoring::new(1) }
}

fn request(node: NodeId, ask: Ask) -> Input {
    Input::Request(node, engine::sim::Payload::of(&ask))
}

#[test]
fn a_deep_check_detects_failed_writes_but_no_gray_failure() {
    let shallow = Disks::new(1_000, true);
    let deep = with_disks(Disks { checks_writes: true, ..shallow });
    let alert = Alert::Unhealthy { node: S1 };
    let acts = [(1_000, request(S1, Ask::Dump(100))), (3_000, request(deep.operator(), Ask::CleanUp))];
    assert_eq!(fired(&with_disks(shallow), &acts), [Alert::Errors]);
    let seen = notes(deep.clone(), &acts, 5_000);
    assert!(seen.contains(&(deep.monitor(), Note::Fires { alert })));
    assert!(seen.contains(&(deep.monitor(), Note::Resolved { alert })));
    assert!(!seen.contains(&(deep.operator(), Note::Woken { alert })));
    for gray in [Input::Cut(deep.users(), S1), on(S1, NodeFault::Lie(FAILS_ALL))] {
        assert_eq!(fired(&deep, &[(1_000, gray)]), [Alert::Errors]);
    }
}

#[test]
fn users_notice_a_growing_queue_before_the_server_does() {
    let alerts = |work_ms, at_servers| {
        let monitoring = Monitoring { work: Micros::from_ms(work_ms), at_servers, ..Monitoring::new(1) };
        fired(&monitoring, &[])
    };
    assert_eq!(alerts(81, false), [], "the queue is still short");
    assert_eq!(alerts(95, false), [Alert::Errors]);
    assert_eq!(alerts(95, true), [], "late answers count as successes");
    assert_eq!(alerts(200, true), [Alert::Errors], "the queue overflows");
}

#[test]
fn noise_causes_false_warnings_and_the_guard_suppresses_them() {
    let warns = |jitter_ppm, is_guarded, percent| {
        let disks = Disks { jitter_ppm, is_guarded, ahead: Micros::from_s(240), ..Disks::new(0, true) };
        let acts = [(50, request(S1, Ask::Dump(percent)))];
        !notes(with_disks(disks), &acts, 30_000).is_empty()
    };
    assert!(!warns(0, false, 30));
    assert!(warns(50_000, false, 30));
    assert!(!warns(50_000, true, 30));
    assert!(warns(50_000, true, 80));
}
