//! The timing of the checks, and the monitors that no stored variant exercises.

use super::super::parts::{S3, Site, balancer, totals};
use super::super::tasks::tasks;
use super::{This, users};
use crate::protocol::{Ask, Balancing, Check, HANG, Note, Outcome, Policy, QUICK_ERROR, Timer, Variant};
use engine::checks::Verdict;
use engine::explore::drive;
use engine::sim::{Input, Micros, NodeFault, NodeId, Payload, Record, What};
use kit::session::{Claims, Lesson, Params};
use kit::{Setting, ask, given, notes};
use testkit::{ids, requests_read_back, watched};

pub fn health_params(settings: &[Setting]) -> Params {
    let all = [given!["mode" = "health"], settings].concat();
    Params::defaults(This::PARAMS).with_each(This::PARAMS, &all).unwrap()
}

/// Applies faults to S3 at times in milliseconds.
pub fn run(
    settings: &[Setting],
    seed: u64,
    faults: &[(u64, NodeFault)],
    until_s: u64,
) -> (Site, Vec<Record<Balancing>>) {
    let params = health_params(settings);
    let mut world = Site::new(This::protocol(&params), This::config(&params, seed));
    let acts: Vec<_> = faults.iter().map(|(ms, fault)| (Micros::from_ms(*ms), Input::node(S3, *fault))).collect();
    let mut records = Vec::new();
    drive(&mut world, &mut [], &acts, Micros::from_s(until_s), &mut records);
    (world, records)
}

#[test]
fn a_crash_is_detected_after_five_to_seven_seconds() {
    for (crash_ms, after_ms) in [(1_020, 6_980), (2_000, 6_000), (2_999, 5_001)] {
        let (_, records) = run(&[], 1, &[(crash_ms, NodeFault::Crash)], 10);
        let down = records.iter().find(|it| matches!(it.what, What::Noted { note: Note::Down(S3), .. }));
        assert_eq!(down.unwrap().at.as_ms() - crash_ms, after_ms);
    }
}

#[test]
fn ejections_grow_and_keep_failures_rare() {
    for lie in [QUICK_ERROR, HANG] {
        let (world, records) = run(given!["policy" = "round-robin"], 1, &[(1, NodeFault::Lie(lie))], 60);
        let spans = notes(&records).filter_map(|(_, note)| match note {
            Note::Ejected(S3, span) => Some(span.as_ms()),
            _ => None,
        });
        assert_eq!(spans.take(3).collect::<Vec<_>>(), [5_000, 10_000, 15_000]);
        let [ended, failed, _] = totals(&world);
        assert!(failed * 20 < ended, "{failed} of {ended}");
    }
}

#[test]
fn pardons_let_a_tenth_of_all_requests_fail() {
    let (world, _) = run(given!["variant" = "pardons"], 1, &[(1, NodeFault::Lie(QUICK_ERROR))], 60);
    let [ended, failed, _] = totals(&world);
    assert!((9..=12).contains(&(failed * 100 / ended)), "{failed} of {ended}");
}

#[test]
fn slow_start_has_known_weights() {
    let mut protocol = This::protocol(&health_params(given!["slow_start_s" = 60]));
    assert_eq!([0, 30, 59, 60].map(|s| protocol.ramp_pct(s)), [10, 50, 98, 100]);
    protocol.aggression_pct = 200;
    assert_eq!(protocol.ramp_pct(15), 50);
    protocol.slow_start_s = 0;
    assert_eq!(protocol.ramp_pct(0), 100);
}

#[test]
fn the_cap_rounds_down_but_allows_one_ejection() {
    for (nodes, pct, cap) in [(6, 0, 1), (6, 10, 1), (19, 10, 1), (20, 10, 2), (7, 50, 3), (6, 100, 6)] {
        let params = health_params(&[("nodes", nodes), ("max_ejection_pct", pct)]);
        assert_eq!(This::protocol(&params).cap(), cap, "{pct} % of {nodes}");
    }
}

#[test]
fn panic_begins_below_the_threshold_and_ignores_drained_servers() {
    // A server is usable (u), down (d), ejected (e) or drained (-).
    for (pct, states, panics) in [
        (50, "uuudde", false),
        (50, "uuddee", true),
        (51, "uuuddd", true),
        (50, "uudd--", false),
        (50, "udd---", true),
        (50, "------", false),
        (0, "dddddd", false),
        (100, "uuuuue", true),
    ] {
        let (world, _) = run(&[("panic_pct", pct)], 1, &[], 1);
        let mut view = balancer(&world).unwrap().clone();
        for (it, state) in view.backends.iter_mut().zip(states.chars()) {
            (it.up, it.ejected, it.drained) = (state != 'd', state == 'e', state == '-');
        }
        assert_eq!(world.protocol().too_few(&view), panics, "{pct} {states}");
    }
}

// The balancer, the database and the users follow the six servers.
const B1: NodeId = NodeId(6);
const DATABASE: NodeId = NodeId(7);
const U1: NodeId = NodeId(8);
const U2: NodeId = NodeId(9);

fn crash(id: NodeId) -> Input {
    Input::node(id, NodeFault::Crash)
}

/// The verdict of a property or a task after 25 seconds.
fn verdict_of(id: &str, settings: &[Setting], acts: &[(u64, Input)]) -> Verdict {
    let task = tasks().into_iter().find(|task| task.id == id);
    let params = health_params(task.as_ref().map_or(settings, |task| task.params));
    let property = This::properties(&params).into_iter().find(|it| it.id == id);
    let watch = property.or(task.map(|task| task.goal)).expect(id);
    watched(This::protocol(&params), This::config(&params, 1), vec![watch], acts, 25).remove(0).verdict
}

#[test]
fn failures_become_rare_only_if_a_crash_is_detected() {
    let with = |settings| verdict_of("errors-rare", settings, &[(1_000, crash(S3))]);
    assert_eq!(with(given!["policy" = "round-robin", "mode" = "spread"]), Verdict::Pending);
    assert_ne!(with(given!["policy" = "round-robin"]), Verdict::Pending);
}

#[test]
fn unlimited_ejections_break_the_cap() {
    let settings = given!["variant" = "ejects-everyone", "orders_pct" = 80];
    let verdict = verdict_of("capped", settings, &[(1, crash(DATABASE))]);
    assert!(matches!(verdict, Verdict::Violated(..)));
}

#[test]
fn a_flood_is_noticed_after_a_switch_to_round_robin() {
    let acts = [
        (1, crash(S3)),
        (8_000, Input::node(S3, NodeFault::Restart)),
        (12_000, ask(B1, &Ask::Policy(Policy::RoundRobin))),
    ];
    let floods = |settings| matches!(verdict_of("no-flood", settings, &acts), Verdict::Violated(..));
    assert!(floods(given!["variant" = "no-slow-start"]));
    assert!(!floods(&[]));
}

#[test]
fn a_crash_without_traffic_does_not_count_as_unseen() {
    for acts in [
        [(1, ask(B1, &Ask::Drain(S3))), (1_000, crash(S3)), (10_000, ask(B1, &Ask::Undrain(S3)))],
        [(1, crash(U1)), (1, crash(U2)), (1_000, crash(S3))],
    ] {
        assert!(!matches!(verdict_of("unseen", &[], &acts), Verdict::Witnessed(..)));
    }
}

#[test]
fn crashing_the_users_is_not_maintenance() {
    // An early crash stops the traffic. A late one erases the users' counts of failures.
    for ms in [2, 11_000] {
        let acts = [(1, crash(S3)), (ms, crash(U1)), (ms, crash(U2)), (12_000, Input::node(S3, NodeFault::Restart))];
        assert!(!matches!(verdict_of("maintenance", &[], &acts), Verdict::Witnessed(..)));
    }
}

#[test]
fn slow_start_saves_most_failures_of_a_cold_server() {
    let failures = |settings: &[Setting]| -> usize {
        let of_seed = |seed| {
            let (_, records) = run(settings, seed, &[(1, NodeFault::Crash), (8_000, NodeFault::Restart)], 22);
            let later = notes(&records).skip_while(|(_, note)| **note != Note::Returned(S3));
            later.filter(|(_, note)| matches!(note, Note::Closed(S3, outcome) if *outcome != Outcome::Served)).count()
        };
        (0..5).map(of_seed).sum()
    };
    let with = failures(given!["policy" = "round-robin"]);
    let without = failures(given!["policy" = "round-robin", "variant" = "no-slow-start"]);
    assert!(with <= 20 && without >= 55, "{with} and {without}");
}

fn ids_with_verdict(variant: Variant, act: Input, is: fn(&Verdict) -> bool) -> Vec<&'static str> {
    let params = health_params(given!["orders_pct" = 100]);
    let protocol = Balancing { variants: variant.into(), ..This::protocol(&params) };
    ids(&watched(protocol, This::config(&params, 1), This::properties(&params), &[(1, act)], 12), is)
}

#[test]
fn monitors_notice_missing_rules() {
    let violated = |variant, act| ids_with_verdict(variant, act, |it| matches!(it, Verdict::Violated(..)));
    assert_eq!(violated(Variant::EjectsEveryone, Input::node(DATABASE, NodeFault::Crash)), ["capped", "never-nobody"]);
    assert_eq!(violated(Variant::NoFilter, ask(B1, &Ask::Drain(S3))), ["ejected-unused"]);
    assert!(violated(Variant::None, ask(B1, &Ask::Weight(NodeId(u16::MAX), 0))).is_empty());
}

#[test]
fn recovery_is_not_witnessed_while_the_trouble_lasts() {
    let pending = |variant, act| ids_with_verdict(variant, act, |it| *it == Verdict::Pending);
    let lie = || Input::node(S3, NodeFault::Lie(QUICK_ERROR));
    assert!(pending(Variant::BlackHole, lie()).contains(&"errors-rare"));
    assert!(!pending(Variant::None, lie()).contains(&"errors-rare"));
    assert!(pending(Variant::None, Input::node(B1, NodeFault::Pause)).contains(&"all-used"));
}

/// The properties that no longer apply, because the run has broken one of their assumptions. None may be violated.
fn unclaimed(settings: &[Setting], acts: &[(u64, Input)]) -> Vec<&'static str> {
    let params = health_params(settings);
    let (protocol, config) = (This::protocol(&params), This::config(&params, 1));
    let watches = watched(protocol, config, This::properties(&params), acts, 15);
    assert!(ids(&watches, |it| matches!(it, Verdict::Violated(..))).is_empty());
    ids(&watches, |it| matches!(it, Verdict::Unclaimed(..)))
}

#[test]
fn a_restarted_balancer_ends_the_claims_that_need_its_memory() {
    let reboot = |id| [(1_000, crash(id)), (8_000, Input::node(id, NodeFault::Restart))];
    assert!(unclaimed(&[], &reboot(S3)).is_empty());
    assert_eq!(unclaimed(&[], &reboot(B1)), ["ejected-unused", "fair", "errors-bounded", "no-flood"]);
    let spread = given!["mode" = "spread", "policy" = "round-robin"];
    assert!(unclaimed(spread, &reboot(B1)).contains(&"turns-kept"));
    let mut ramp = vec![(1, ask(B1, &Ask::Check(Check::Shallow)))];
    assert!(unclaimed(spread, &ramp).is_empty());
    ramp.extend(reboot(S3));
    assert_eq!(unclaimed(spread, &ramp), ["turns-kept"]);
}

#[test]
fn an_ejection_that_is_ended_by_hand_ends_the_claim_of_its_length() {
    let mut acts = vec![(1, Input::node(S3, NodeFault::Lie(QUICK_ERROR)))];
    assert!(unclaimed(&[], &acts).is_empty());
    acts.push((3_000, Input::FireTimer(B1, Payload::of(&Timer::Ejection(S3)))));
    assert_eq!(unclaimed(&[], &acts), ["errors-bounded"]);
}

#[test]
fn settings_that_void_a_claim_say_so() {
    assert_eq!(unclaimed(given!["rate" = 60], &[]), ["errors-rare"]);
    let no_panic = given!["panic_pct" = 0, "check" = "deep"];
    assert_eq!(unclaimed(no_panic, &[(1, crash(DATABASE))]), ["never-nobody"]);
}

#[test]
fn a_queue_must_hold_what_least_connections_sends_to_a_heavy_server() {
    const MANY: &[Setting] = given!["nodes" = 20, "rate" = 14];
    assert_eq!(unclaimed(given![MANY; "weight" = 10], &[]), ["errors-rare"]);
    assert_eq!(unclaimed(given![MANY; "weight" = 8, "balancers" = 2], &[]), ["errors-rare"]);
    assert!(unclaimed(given![MANY; "weight" = 8], &[]).is_empty());
}

#[test]
fn without_probes_a_server_that_is_marked_down_need_not_return() {
    let off = ask(B1, &Ask::Check(Check::Off));
    let acts = [(1_000, crash(S3)), (9_000, off), (10_000, Input::node(S3, NodeFault::Restart))];
    assert_eq!(unclaimed(&[], &acts), ["all-used"]);
}

#[test]
fn a_second_or_missing_outcome_is_caught() {
    let (world, mut records) = run(&[], 1, &[], 5);
    let is_violated = |records: &[_]| users::one_outcome(&mut Default::default(), &world, records).is_some();
    assert!(!is_violated(&records));
    let end = records.iter().position(|it| matches!(it.what, What::Noted { note: Note::Ended(..), .. }));
    let end = records.remove(end.unwrap());
    assert!(is_violated(&records));
    records.extend([end.clone(), end]);
    assert!(is_violated(&records));
}

#[test]
fn instructions_read_back() {
    requests_read_back::<This>(
        &["page", "order", "drain S3", "undrain S20", "weight S1 5", "policy two-choices", "check deep", "passive off"],
        &["drain S0", "drain", "weight S1", "policy best", "page 2"],
    );
}
