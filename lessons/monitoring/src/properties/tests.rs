//! Each property catches its broken variant, and holds for the correct protocol under the same faults.

use super::{disk_properties, properties};
use crate::MonitoringLesson;
use crate::parts::HONEST;
use crate::protocol::{Ask, Disks, Monitoring, STUCK, SWALLOWS, Variant};
use engine::checks::{Verdict, Watch};
use engine::i18n::Lang;
use engine::sim::{Input, Latency, Lie, LinkChange, LinkSettings, LinkTo, Micros, NodeFault, NodeId, WorldConfig};
use kit::session::{Lesson, Params};
use testkit::{ids, watched};

const S1: NodeId = NodeId(0);
const USERS: NodeId = NodeId(1);
const MONITOR: NodeId = NodeId(2);
const OPERATOR: NodeId = NodeId(3);

// The share of its requests that a faulty server fails.
const FAILS_A_TENTH: Lie = Lie(10);
const FAILS_HALF: Lie = Lie(50);
const FAILS_ALL: Lie = Lie(100);

/// One server, so that every request fails when it does.
fn monitoring(variant: Variant, has_budget: bool) -> Monitoring {
    Monitoring { budget_ppm: has_budget.then_some(10_000), variants: variant.into(), ..Monitoring::new(1) }
}

/// The properties with their verdicts after `until_s` seconds. Each input comes with its time in milliseconds.
fn watches(monitoring: &Monitoring, acts: &[(u64, Input)], until_s: u64) -> Vec<Watch<Monitoring>> {
    let watches = properties(monitoring, link());
    watched(monitoring.clone(), config(), watches, acts, until_s)
}

fn config() -> WorldConfig {
    WorldConfig { seed: 3, link: link() }
}

fn link() -> LinkSettings {
    LinkSettings::with_latency(Latency::Uniform(Micros::from_ms(15), Micros::from_ms(45)))
}

fn is_violated(verdict: &Verdict) -> bool {
    matches!(verdict, Verdict::Violated(..))
}

/// The result of `violated` if neither the variant nor the correct protocol violates anything.
const NOTHING: [Vec<&str>; 2] = [Vec::new(), Vec::new()];

/// What is violated within eight seconds, by a variant and by the correct protocol.
fn violated(variant: Variant, acts: &[(u64, Input)]) -> [Vec<&'static str>; 2] {
    [variant, Variant::None].map(|variant| {
        let watches = watches(&monitoring(variant, /* has_budget */ false), acts, 8);
        ids(&watches, is_violated)
    })
}

fn on(node: NodeId, fault: NodeFault) -> Input {
    Input::node(node, fault)
}

#[test]
fn failures_that_only_users_feel_have_to_be_noticed() {
    for fault in [Input::Cut(USERS, S1), on(S1, NodeFault::Lie(FAILS_ALL)), on(S1, NodeFault::Pause)] {
        let found = violated(Variant::ServersOnly, &[(1_000, fault.clone())]);
        assert_eq!(found, [vec!["noticed"], vec![]], "{fault:?}");
    }
    let blind = [(1_000, Input::Cut(MONITOR, USERS)), (1_000, Input::Cut(USERS, S1))];
    assert_eq!(violated(Variant::ServersOnly, &blind), NOTHING);
}

#[test]
fn an_alert_must_not_end_because_its_data_has() {
    let cut = |to_ms| [(1_000, Input::Cut(USERS, S1)), (3_000, Input::Cut(MONITOR, USERS)), (to_ms, Input::HealAll)];
    let found = violated(Variant::NoDataIsFine, &cut(6_000));
    assert_eq!(found, [vec!["no-false-all-clear"], vec![]]);
    let found = violated(Variant::NoDataIsFine, &cut(3_500));
    assert_eq!(found, NOTHING, "the data is still fresh");
}

#[test]
fn a_restart_must_not_look_like_traffic() {
    let acts = [(3_000, on(S1, NodeFault::Crash)), (3_100, on(S1, NodeFault::Restart))];
    let found = violated(Variant::ResetIsNegative, &acts);
    assert_eq!(found, [vec!["true-counts"], vec![]]);
}

#[test]
fn an_alert_must_end_soon_after_the_failures() {
    let acts = [(1_000, Input::Cut(USERS, S1)), (3_000, Input::Heal(USERS, S1))];
    let found = violated(Variant::NeverResolves, &acts);
    assert_eq!(found, [vec!["no-stale-alert"], vec![]]);
    let both = vec![vec![USERS], vec![S1]];
    let acts = [(1_000, Input::Partition(both)), (4_000, Input::HealAll)];
    let after = |variant| ids(&watches(&monitoring(variant, true), &acts, 14), is_violated);
    assert_eq!(after(Variant::OneWindow), ["no-stale-alert"]);
    assert_eq!(after(Variant::None), [""; 0]);
}

#[test]
fn a_monitor_that_is_down_has_to_be_missed() {
    for fault in [NodeFault::Crash, NodeFault::Pause] {
        let found = violated(Variant::FireAndForget, &[(1_000, on(MONITOR, fault))]);
        assert_eq!(found, [vec!["missed"], vec![]], "{fault:?}");
    }
    let short = [(1_000, on(MONITOR, NodeFault::Pause)), (2_000, on(MONITOR, NodeFault::Resume))];
    assert_eq!(violated(Variant::FireAndForget, &short), NOTHING);
}

/// Three servers whose disks are full after thirty seconds.
fn filling(variant: Variant) -> Monitoring {
    let disks = Disks::new(8_000, true);
    Monitoring { disks: Some(disks), variants: variant.into(), ..Monitoring::new(3) }
}

#[test]
fn a_full_disk_has_to_be_foreseen_but_not_too_early() {
    let after = |variant, acts: &[(u64, Input)]| {
        let watches = watches(&filling(variant), acts, 35);
        ids(&watches, is_violated)
    };
    assert_eq!(after(Variant::None, &[]), [""; 0]);
    assert_eq!(after(Variant::TwoSamples, &[]), ["no-false-warning"]);
    let pause = [(10_000, on(S1, NodeFault::Pause)), (22_000, on(S1, NodeFault::Resume))];
    assert_eq!(after(Variant::None, &pause), [""; 0], "written all at once");
    let mut late = filling(Variant::None);
    late.disks.as_mut().expect("they fill").by_trend = false;
    let watches = watched(late, config(), disk_properties(link()).into(), &[], 35);
    assert_eq!(ids(&watches, is_violated), ["foreseen"], "a fixed limit");
}

#[test]
fn many_faults_are_no_reasons_to_break_a_promise() {
    let slow = LinkChange::Latency(Latency::Fixed(Micros::from_ms(900)));
    for fault in [
        on(MONITOR, NodeFault::Slow(Micros::from_s(1))),
        on(MONITOR, NodeFault::Drift(-500_000)),
        on(MONITOR, NodeFault::Drift(1_000_000)),
        on(MONITOR, NodeFault::Skew(-5_000_000)),
        on(USERS, NodeFault::Crash),
        on(OPERATOR, NodeFault::Crash),
        Input::Link(LinkTo::All, LinkChange::Loss(500_000)),
        Input::Link(LinkTo::All, LinkChange::Duplication(500_000)),
        Input::Link(LinkTo::All, LinkChange::Reordering(1_000_000)),
        Input::Link(LinkTo::All, slow),
    ] {
        for has_budget in [false, true] {
            let acts = [(1_000, fault.clone()), (3_000, Input::Cut(USERS, S1))];
            let watches = watches(&monitoring(Variant::None, has_budget), &acts, 20);
            assert_eq!(ids(&watches, is_violated), [""; 0], "{fault:?}");
        }
    }
}

#[test]
fn the_operator_knows_in_the_end_what_fires() {
    let witnessed = |acts: &[(u64, Input)]| {
        let watches = watches(&monitoring(Variant::None, false), acts, 4);
        ids(&watches, |verdict| matches!(verdict, Verdict::Witnessed(..)))
    };
    assert_eq!(witnessed(&[]), ["told"]);
    let cut = |at_ms| (at_ms, Input::Cut(USERS, S1));
    assert_eq!(witnessed(&[cut(1_000)]), ["woken", "gray", "told"]);
    let unheard = (900, Input::Cut(MONITOR, OPERATOR));
    assert_eq!(witnessed(&[unheard, cut(1_000)]), ["gray"]);
}

#[test]
fn a_report_that_is_sent_once_can_be_lost_for_good() {
    let acts =
        [(1_000, Input::Cut(MONITOR, OPERATOR)), (2_000, on(S1, NodeFault::Lie(FAILS_ALL))), (5_000, Input::HealAll)];
    for (variant, is_lost) in [(Variant::FireAndForget, true), (Variant::None, false)] {
        let watches = watches(&monitoring(variant, false), &acts, 20);
        let pending = ids(&watches, |verdict| *verdict == Verdict::Pending);
        assert_eq!(pending.contains(&"told"), is_lost);
    }
}

#[test]
fn every_claim_holds_under_every_lie() {
    let at_servers = Monitoring { at_servers: true, ..monitoring(Variant::None, false) };
    let services =
        [monitoring(Variant::None, false), monitoring(Variant::None, true), filling(Variant::None), at_servers];
    for service in &services {
        for lie in [FAILS_A_TENTH, FAILS_HALF, FAILS_ALL, SWALLOWS, STUCK] {
            let acts = [
                (1_000, on(S1, NodeFault::Lie(lie))),
                (9_000, on(S1, NodeFault::Crash)),
                (9_100, on(S1, NodeFault::Restart)),
                (15_000, on(S1, NodeFault::Lie(HONEST))),
            ];
            let found = ids(&watches(service, &acts, 50), is_violated);
            assert_eq!(found, [""; 0], "{lie:?} in {service:?}");
        }
    }
}

#[test]
fn a_guarded_warning_is_promised_in_time_only_for_slow_growth() {
    for (written_ppm, is_in_time) in [(8_000, true), (20_000, false)] {
        let mut guarded = filling(Variant::None);
        guarded.disks = Some(Disks { is_guarded: true, ..Disks::new(written_ppm, true) });
        let claimed = ids(&properties(&guarded, link()), |_| true);
        assert_eq!(claimed.contains(&"foreseen"), is_in_time);
        assert!(claimed.contains(&"no-false-warning"));
        assert_eq!(ids(&watches(&guarded, &[], 35), is_violated), [""; 0]);
    }
}

#[test]
fn noise_weakens_the_claims_by_a_margin() {
    let noisy = |variant, jitter_ppm, by_trend| Monitoring {
        disks: Some(Disks { jitter_ppm, ..Disks::new(8_000, by_trend) }),
        ..filling(variant)
    };
    for (jitter_ppm, is_in_time) in [(10_000, true), (20_000, false), (50_000, false)] {
        let monitoring = noisy(Variant::None, jitter_ppm, true);
        for seed in 0..10 {
            let config = WorldConfig { seed, ..config() };
            let all = watched(monitoring.clone(), config, properties(&monitoring, link()), &[], 45);
            assert_eq!(ids(&all, is_violated), [""; 0]);
            let held = ids(&all, |verdict| *verdict != Verdict::Pending);
            assert!(held.contains(&"told") && held.contains(&"no-false-warning"));
            assert_eq!(held.contains(&"foreseen"), is_in_time);
        }
    }
    for (variant, by_trend, broken) in
        [(Variant::TwoSamples, true, "no-false-warning"), (Variant::None, false, "foreseen")]
    {
        let all = watched(noisy(variant, 10_000, by_trend), config(), disk_properties(link()).into(), &[], 35);
        assert!(ids(&all, is_violated).contains(&broken));
    }
}

/// The properties that are not guaranteed in this run, because one of their assumptions failed.
fn unclaimed(monitoring: &Monitoring, acts: &[(u64, Input)], until_s: u64) -> Vec<&'static str> {
    ids(&watches(monitoring, acts, until_s), |verdict| matches!(verdict, Verdict::Unclaimed(..)))
}

#[test]
fn what_only_a_broken_assumption_excuses_is_not_claimed() {
    let fails = (1_000, Input::Cut(USERS, S1));
    let blind = |at_ms| (at_ms, Input::Cut(MONITOR, USERS));
    let down = |node| (1_000, on(node, NodeFault::Crash));
    let slow_clock = (500, on(MONITOR, NodeFault::Drift(-1_000)));
    // S1 restarts ten times while the monitor cannot scrape it.
    let mut restarts = vec![(900, Input::Cut(MONITOR, S1))];
    for k in 10..20 {
        restarts.push((k * 100, on(S1, NodeFault::Crash)));
        restarts.push((k * 100 + 10, on(S1, NodeFault::Restart)));
    }
    restarts.push((2_000, Input::HealAll));
    let healed = (3_000, Input::Heal(USERS, S1));
    for (variant, acts, expect) in [
        (Variant::None, vec![fails.clone()], &[][..]),
        (Variant::None, vec![blind(500)], &[]),
        (Variant::None, vec![down(MONITOR)], &[]),
        (Variant::None, vec![blind(500), fails.clone()], &["noticed"]),
        (Variant::None, vec![fails.clone(), blind(3_000), healed], &["no-stale-alert"]),
        (Variant::None, vec![down(MONITOR), down(OPERATOR)], &["missed"]),
        (Variant::None, restarts, &["true-counts"]),
        (Variant::NoDataIsFine, vec![slow_clock, fails, blind(3_000)], &["no-false-all-clear"]),
    ] {
        assert_eq!(unclaimed(&monitoring(variant, false), &acts, 8), expect, "{acts:?}");
    }
}

#[test]
fn a_disk_that_fills_too_soon_or_unsteadily_is_not_claimed() {
    let steady = filling(Variant::None);
    assert_eq!(unclaimed(&steady, &[], 35), [""; 0]);
    let quick = Monitoring { disks: Some(Disks::new(50_000, true)), ..steady };
    assert_eq!(unclaimed(&quick, &[], 10), ["foreseen"]);
    let dump = [(6_000, kit::ask(S1, &Ask::Dump(20)))];
    assert_eq!(unclaimed(&filling(Variant::None), &dump, 9), ["no-false-warning"]);
}

#[test]
fn the_invented_count_is_the_one_that_the_monitor_believes() {
    let acts = [(3_000, on(S1, NodeFault::Crash)), (3_100, on(S1, NodeFault::Restart))];
    let all = watches(&monitoring(Variant::ResetIsNegative, false), &acts, 8);
    // The negative difference wraps round to just below 2^64, which begins with these digits.
    let says = |how: &engine::i18n::Text| how.get(Lang::En).contains("handled 18446744073709551");
    assert!(all.iter().any(|watch| matches!(&watch.verdict, Verdict::Violated(_, how) if says(how))));
}

#[test]
fn random_plans_crash_the_users_entry_and_the_operator() {
    let params = Params::defaults(MonitoringLesson::PARAMS);
    let acts = testkit::plans::<MonitoringLesson>(&params, &[S1, MONITOR], &[USERS, OPERATOR]).concat();
    for node in [USERS, OPERATOR] {
        assert!(acts.iter().any(|act| act.input == on(node, NodeFault::Crash)));
    }
    assert!(acts.iter().all(|act| act.at + act.undo_after.unwrap() <= testkit::FAULTS_FOR));
}
