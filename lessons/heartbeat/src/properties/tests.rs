//! Each property is violated by its broken variant, and holds for the correct detector under the same faults.
//!
//! `"calm"` forbids a suspicion without a fault, and `"in-time"` forbids trusting a crashed server for too long. A
//! property is `Witnessed` once its event has happened, and `Unclaimed` once the run has broken one of its assumptions.

use super::properties;
use crate::HeartbeatLesson;
use crate::protocol::{Heartbeat, Swim, Variant};
use engine::checks::{Verdict, Watch};
use engine::explore::drive;
use engine::i18n::Lang;
use engine::sim::{Input, Latency, LinkChange, LinkSettings, LinkTo, Micros, NodeFault, NodeId, World, WorldConfig};
use kit::entry::Opening;
use kit::session::{Claims, Lesson, Params};
use testkit::ids;

const S1: NodeId = NodeId(0);
/// The monitor of three servers.
const M: NodeId = NodeId(3);
/// The monitor under the default settings, which have five servers.
const DEFAULT_MONITOR: NodeId = NodeId(5);

/// Three servers and a monitor that gives orders.
fn heartbeat(variant: Variant) -> Heartbeat {
    Heartbeat { acts: true, variants: variant.into(), ..Heartbeat::new(3) }
}

/// The properties with their verdicts after four seconds. Each input comes with its time in milliseconds.
fn watches(variant: Variant, inputs: &[(u64, Input)]) -> Vec<Watch<Heartbeat>> {
    let latency = Latency::Uniform(Micros::from_ms(6), Micros::from_ms(18));
    let link = LinkSettings::with_latency(latency);
    let mut world = World::new(heartbeat(variant), WorldConfig { seed: 3, link });
    let mut watches = properties(&heartbeat(variant), link);
    let inputs: Vec<(Micros, Input)> =
        inputs.iter().map(|(at_ms, input)| (Micros::from_ms(*at_ms), input.clone())).collect();
    let until = Micros::from_s(4);
    drive(&mut world, &mut watches, &inputs, until, &mut Vec::new());
    watches
}

fn violated(variant: Variant, inputs: &[(u64, Input)]) -> Vec<&'static str> {
    let is_violated = |verdict: &Verdict| matches!(verdict, Verdict::Violated(..));
    ids(&watches(variant, inputs), is_violated)
}

fn on(node: NodeId, fault: NodeFault) -> Input {
    Input::node(node, fault)
}

#[test]
fn a_pause_of_the_watcher_and_a_jump_of_its_clock_are_no_reasons() {
    let pause = [(1_000, on(M, NodeFault::Pause)), (2_000, on(M, NodeFault::Resume))];
    let jump = [(1_000, on(M, NodeFault::Skew(5_000_000)))];
    assert_eq!(violated(Variant::None, &pause), [""; 0]);
    assert_eq!(violated(Variant::None, &jump), [""; 0]);
    assert_eq!(violated(Variant::BlamesOwnPause, &pause), ["calm"]);
    assert_eq!(violated(Variant::WallClock, &jump), ["calm"]);
}

#[test]
fn faults_of_nodes_and_links_are_reasons() {
    let slow = LinkChange::Latency(Latency::Fixed(Micros::from_ms(900)));
    for fault in [
        on(S1, NodeFault::Crash),
        on(S1, NodeFault::Pause),
        on(S1, NodeFault::Drift(-800_000)),
        on(M, NodeFault::Drift(4_000_000)),
        Input::Cut(S1, M),
        Input::Cut(M, S1),
        Input::Link(LinkTo::All, LinkChange::Loss(700_000)),
        Input::Link(LinkTo::OneWay(S1, M), slow),
    ] {
        assert_eq!(violated(Variant::None, &[(1_000, fault.clone())]), [""; 0], "{fault:?}");
    }
}

#[test]
fn a_late_heartbeat_keeps_a_dead_server_alive_when_it_counts_from_its_arrival() {
    let slow = LinkChange::Latency(Latency::Fixed(Micros::from_ms(900)));
    let inputs = [(2_000, Input::Link(LinkTo::OneWay(S1, M), slow)), (2_300, on(S1, NodeFault::Crash))];
    assert_eq!(violated(Variant::None, &inputs), [""; 0]);
    assert_eq!(violated(Variant::LateCounts, &inputs), ["in-time"]);
}

#[test]
fn a_monitor_that_is_cut_off_must_not_give_orders() {
    let servers = (0..3).map(NodeId).collect();
    let inputs = [(1_000, Input::Partition(vec![vec![M], servers]))];
    assert_eq!(violated(Variant::None, &inputs), [""; 0]);
    assert_eq!(violated(Variant::ActsInDoubt, &inputs), ["no-order-in-doubt"]);
}

#[test]
fn the_truth_comes_out_after_the_last_fault_and_not_before() {
    let witnessed = |inputs: &[(u64, Input)]| {
        let is_witnessed = |verdict: &Verdict| matches!(verdict, Verdict::Witnessed(..));
        ids(&watches(Variant::None, inputs), is_witnessed)
    };
    assert_eq!(witnessed(&[]), ["complete", "accurate"]);
    let crash = |at_ms| (at_ms, on(S1, NodeFault::Crash));
    assert_eq!(witnessed(&[crash(3_900)]), ["accurate"], "it is too early to know");
    assert_eq!(witnessed(&[crash(1_000)]), ["suspected", "complete", "accurate"]);
    let restart = (3_998, on(S1, NodeFault::Restart));
    assert_eq!(witnessed(&[crash(1_000), restart]), ["suspected", "complete"]);
}

/// The properties with this verdict after fifteen seconds.
fn ids_with_verdict(heartbeat: Heartbeat, inputs: &[(u64, Input)], is: fn(&Verdict) -> bool) -> Vec<&'static str> {
    let config = kit::world(3, Micros::from_ms(12));
    let watches = properties(&heartbeat, config.link);
    ids(&testkit::watched(heartbeat, config, watches, inputs, 15), is)
}

/// The *sometimes* and *eventually* properties that have come true.
fn occurred_in_15_s(heartbeat: Heartbeat, inputs: &[(u64, Input)]) -> Vec<&'static str> {
    ids_with_verdict(heartbeat, inputs, |verdict| matches!(verdict, Verdict::Witnessed(..)))
}

fn violated_in_15_s(heartbeat: Heartbeat, inputs: &[(u64, Input)]) -> Vec<&'static str> {
    ids_with_verdict(heartbeat, inputs, |verdict| matches!(verdict, Verdict::Violated(..)))
}

#[test]
fn lost_answers_cause_a_one_sided_suspicion_and_a_disagreement() {
    let found = occurred_in_15_s(Heartbeat::new(3), &[(1_000, Input::Cut(M, S1))]);
    assert_eq!(found, ["disagree", "one-sided", "complete", "accurate"]);
}

#[test]
fn the_second_monitor_is_checked_too() {
    let second_monitor = NodeId(4);
    let two = Heartbeat { monitors: 2, ..heartbeat(Variant::WallClock) };
    let jump = on(second_monitor, NodeFault::Skew(5_000_000));
    assert_eq!(violated_in_15_s(two, &[(1_000, jump)]), ["calm"]);
}

#[test]
fn helpers_hide_a_cut_link() {
    for helpers in [0, 1] {
        let swim = Swim { helpers, ..Swim::new(5) };
        let found = occurred_in_15_s(swim.into(), &[(1_000, Input::Cut(S1, NodeId(1)))]);
        assert_eq!(found.contains(&"false-alarm"), helpers == 0);
    }
}

#[test]
fn a_group_needs_time_to_list_a_crashed_member_as_faulty() {
    for (at_ms, expect) in [(1_000, true), (13_200, false)] {
        let found = occurred_in_15_s(Swim::new(5).into(), &[(at_ms, on(S1, NodeFault::Crash))]);
        assert_eq!(["complete", "views-agree"].map(|id| found.contains(&id)), [expect; 2]);
    }
}

#[test]
fn a_group_reunites_after_a_long_partition_unless_a_rule_is_broken() {
    let halves = vec![vec![S1, NodeId(1)], vec![NodeId(2), NodeId(3)]];
    let inputs = [(1_000, Input::Partition(halves)), (9_000, Input::HealAll)];
    let group = |variant: Variant| Heartbeat::from(Swim { variants: variant.into(), ..Swim::new(4) });
    let agrees = |variant| occurred_in_15_s(group(variant), &inputs).contains(&"views-agree");
    assert!(agrees(Variant::None) && !agrees(Variant::StaleAliveDropped));
    assert_eq!(violated_in_15_s(group(Variant::None), &inputs), [""; 0]);
    assert_eq!(violated_in_15_s(group(Variant::EqualClears), &inputs), ["view-grows"]);
    assert_eq!(violated_in_15_s(group(Variant::AccuserRaises), &inputs), ["own-incarnation"]);
}

#[test]
fn each_track_offers_its_own_roles_and_tasks() {
    let entry = Opening::of::<HeartbeatLesson>();
    let offered = |track: usize| {
        let track = &(entry.tracks)()[track];
        let params = Params::defaults(entry.params).with_each(entry.params, track.params);
        let run = (entry.open)(params.expect("the track is valid"), 1).expect("it opens");
        let tasks = run.tasks().into_iter().filter(|task| track.admits(task.params));
        (run.roles().len(), tasks.map(|task| task.id).collect::<Vec<_>>())
    };
    let (timeout_track, swim_track) = (0, 2);
    assert_eq!(offered(swim_track), (0, vec!["clear-your-name", "build-merge"]));
    let (roles, tasks) = offered(timeout_track);
    assert_eq!(roles, 1);
    assert!(tasks.contains(&"one-sided") && !tasks.contains(&"patience"));
}

/// The verdict of a property after seven seconds of a run with these settings.
fn verdict(id: &str, settings: &[kit::Setting], inputs: &[(u64, Input)]) -> Verdict {
    let specs = HeartbeatLesson::PARAMS;
    let params = Params::defaults(specs).with_each(specs, settings).unwrap();
    let config = HeartbeatLesson::config(&params, 1);
    let watches = HeartbeatLesson::properties(&params);
    let all = testkit::watched(HeartbeatLesson::protocol(&params), config, watches, inputs, 7);
    all.into_iter().find(|it| it.id == id).unwrap().verdict
}

#[test]
fn the_accrual_detector_claims_nothing_about_a_heartbeat_that_comes_late() {
    let slow = LinkChange::Latency(Latency::Fixed(Micros::from_s(2)));
    let inputs = [(3_000, Input::Link(LinkTo::OneWay(S1, DEFAULT_MONITOR), slow)), (3_500, on(S1, NodeFault::Crash))];
    let phi = &[("mode", 1)];
    assert_eq!(verdict("in-time", &[], &inputs), Verdict::Holding);
    assert_eq!(verdict("in-time", phi, &inputs[..1]), Verdict::Holding);
    assert_eq!(verdict("in-time", phi, &inputs[1..]), Verdict::Holding);
    let Verdict::Unclaimed(mark, why) = verdict("in-time", phi, &inputs) else {
        panic!("the dead server is trusted again");
    };
    // The first delayed heartbeat arrives between 5.0 and 5.1 s.
    assert_eq!(mark.at.0 / 100_000, 50);
    assert!(why.get(Lang::En).ends_with("φ counts from the arrival."));
}

#[test]
fn nothing_is_claimed_of_a_paused_monitor_that_trusts_the_dead() {
    let inputs = [(1_000, on(DEFAULT_MONITOR, NodeFault::Pause)), (1_100, on(S1, NodeFault::Crash))];
    assert_eq!(verdict("in-time", &[], &inputs[..1]), Verdict::Holding);
    let found = verdict("in-time", &[], &inputs);
    assert!(matches!(found, Verdict::Unclaimed(..)), "{found:?}");
}

#[test]
fn trust_in_the_dead_is_checked_from_the_start() {
    let slow = LinkChange::Latency(Latency::Fixed(Micros::from_ms(400)));
    let inputs = [(200, Input::Link(LinkTo::OneWay(S1, M), slow)), (400, on(S1, NodeFault::Crash))];
    assert_eq!(violated(Variant::None, &inputs), [""; 0]);
    assert_eq!(violated(Variant::LateCounts, &inputs), ["in-time"]);
}

#[test]
fn an_order_in_doubt_is_excused_only_by_a_fault_of_the_monitor() {
    let servers = (0..5).map(NodeId).collect();
    let inputs = [
        (900, on(DEFAULT_MONITOR, NodeFault::Drift(1_000))),
        (1_000, Input::Partition(vec![vec![DEFAULT_MONITOR], servers])),
    ];
    let (correct, acts_in_doubt) = (0, 4);
    let verdict_with = |variant, inputs| verdict("no-order-in-doubt", &[("act", 1), ("variant", variant)], inputs);
    assert_eq!(verdict_with(correct, &inputs), Verdict::Holding);
    assert!(matches!(verdict_with(acts_in_doubt, &inputs), Verdict::Unclaimed(..)));
    assert!(matches!(verdict_with(acts_in_doubt, &inputs[1..]), Verdict::Violated(..)));
}

#[test]
fn random_plans_slow_down_a_link_to_the_monitor() {
    let params = Params::defaults(HeartbeatLesson::PARAMS);
    let inputs = &testkit::plans::<HeartbeatLesson>(&params, &[0, 1, 2, 3].map(NodeId), &[])[1];
    let slows = |input: &Input| matches!(input, Input::Link(LinkTo::OneWay(_, M), LinkChange::Latency(_)));
    assert!(slows(&inputs[0].input));
    assert!(inputs[0].at + inputs[0].undo_after.unwrap() <= testkit::FAULTS_FOR);
}

#[test]
fn a_slow_message_is_a_reason_after_its_link_is_mended() {
    let slow = LinkChange::Latency(Latency::Fixed(Micros::from_s(3)));
    let usual = LinkChange::Latency(kit::world(1, Micros::from_ms(12)).link.latency);
    let inputs = [(1_000, Input::Link(LinkTo::All, slow)), (1_200, Input::Link(LinkTo::All, usual))];
    assert_eq!(verdict("calm", &[], &inputs), Verdict::Holding);
}
