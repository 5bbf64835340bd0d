//! Each broken variant violates its property, and the correct protocol violates none, whatever the faults.

use super::properties;
use crate::protocol::{
    Ask, COLLECTOR, DATABASE, FRONT, Message, ORDERS, Request, SAMPLED, STOCK, Tracing, USER, Variant, WORKER, parse,
};
use engine::checks::{Verdict, Watch};
use engine::sim::{Input, Latency, Lie, LinkChange, LinkSettings, LinkTo, Micros, NodeFault, What, World, WorldConfig};
use kit::{ask, sent, world};
use testkit::{ids, watched};

const SEED: u64 = 3;
const RUN_S: u64 = 3;
/// An empty list of property ids.
const NONE: [&str; 0] = [];
/// Makes a service fail 100 % of its requests.
const ALWAYS_FAILS: Lie = Lie(100);

/// The properties with their verdicts after a run. Each act comes with its time in milliseconds.
fn watches(variant: Variant, acts: &[(u64, Input)]) -> Vec<Watch<Tracing>> {
    let latency = Latency::Uniform(Micros::from_ms(3), Micros::from_ms(7));
    let link = LinkSettings::with_latency(latency);
    let is_sampled = matches!(variant, Variant::DecidesAgain | Variant::LateAlone);
    let tracing = Tracing { percent: is_sampled.then_some(25), variants: variant.into(), ..Tracing::new() };
    let config = WorldConfig { seed: SEED, link };
    watched(tracing, config, properties(is_sampled), acts, RUN_S)
}

fn violated(variant: Variant, acts: &[(u64, Input)]) -> Vec<&'static str> {
    let is_violated = |verdict: &Verdict| matches!(verdict, Verdict::Violated(..));
    ids(&watches(variant, acts), is_violated)
}

fn order() -> Input {
    ask(USER, &Request::Ask(Ask::Order))
}

fn clock_jump() -> Input {
    Input::node(ORDERS, NodeFault::Skew(-1_000_000))
}

#[test]
fn each_mistake_breaks_its_property() {
    let one = [(100, order())];
    let two = [(100, order()), (100, order())];
    let skewed = [(100, order()), (120, clock_jump())];
    assert_eq!(violated(Variant::ContextDropped, &one), ["one-trace"]);
    assert_eq!(violated(Variant::HeaderPassedOn, &one), ["parent-known"]);
    assert_eq!(violated(Variant::FlagsWhole, &one), ["sampled"]);
    assert_eq!(violated(Variant::QueueUntraced, &one), NONE, "no queue");
    assert_eq!(violated(Variant::QueueUntraced, &two), ["from-arrival"]);
    assert_eq!(violated(Variant::WallDurations, &two), NONE, "no jump");
    assert_eq!(violated(Variant::WallDurations, &skewed), ["true-durations"]);
    for acts in [&one[..], &two, &skewed] {
        assert_eq!(violated(Variant::None, acts), NONE);
        assert_eq!(violated(Variant::ReadsTwice, acts), NONE);
    }
}

#[test]
fn a_trace_must_not_be_decided_about_twice() {
    let orders = (10..20).map(|k| (k * 100, order()));
    let mut acts = vec![
        (900, ask(FRONT, &Request::RecordAll(true))),
        (900, Input::node(WORKER, NodeFault::Lie(ALWAYS_FAILS))),
        (950, Input::node(WORKER, NodeFault::Pause)),
    ];
    acts.extend(orders.clone());
    acts.push((2_400, Input::node(WORKER, NodeFault::Resume)));
    assert_eq!(violated(Variant::LateAlone, &acts), ["one-decision"]);
    let orders: Vec<(u64, Input)> = orders.collect();
    assert_eq!(violated(Variant::LateAlone, &orders), NONE, "none is late");
    assert_eq!(violated(Variant::DecidesAgain, &orders), ["sampled"]);
}

#[test]
fn no_fault_is_a_reason_to_break_a_promise() {
    for fault in [
        Input::node(DATABASE, NodeFault::Crash),
        Input::node(STOCK, NodeFault::Slow(Micros::from_ms(300))),
        Input::node(ORDERS, NodeFault::Drift(2_000_000)),
        Input::node(ORDERS, NodeFault::Pause),
        Input::Link(LinkTo::All, LinkChange::Loss(300_000)),
        Input::Link(LinkTo::All, LinkChange::Duplication(1_000_000)),
        Input::Link(LinkTo::All, LinkChange::Reordering(1_000_000)),
    ] {
        let mut acts: Vec<(u64, Input)> = (10..30).map(|k| (k * 50, order())).collect();
        acts.insert(4, (690, fault.clone()));
        assert_eq!(violated(Variant::None, &acts), NONE, "{fault:?}");
    }
}

#[test]
fn what_can_be_seen_is_seen() {
    let occurred = |acts: &[(u64, Input)]| {
        let is_witnessed = |verdict: &Verdict| matches!(verdict, Verdict::Witnessed(..));
        ids(&watches(Variant::None, acts), is_witnessed)
    };
    assert_eq!(occurred(&[]), NONE);
    assert_eq!(occurred(&[(100, order())]), ["whole"]);
    let report = (100, ask(USER, &Request::Ask(Ask::Report)));
    assert_eq!(occurred(&[report, (110, order())]), ["queue", "whole"]);
    let lost = |from| (50, Input::Cut(from, COLLECTOR));
    assert_eq!(occurred(&[lost(STOCK), (100, order())]), ["hole"]);
    assert_eq!(occurred(&[lost(WORKER), (100, order())]), NONE, "a leaf is not missed");
}

#[test]
fn separate_rates_are_consistent_unless_services_decide_at_random() {
    let orders: Vec<_> = (1..20).map(|k| (k * 100, order())).collect();
    for (variant, expect) in [(Variant::None, &[][..]), (Variant::DecidesAgain, &["nested"])] {
        let tracing = Tracing { percent: Some(50), own_rates: true, variants: variant.into(), ..Tracing::new() };
        let config = world(SEED, Micros::from_ms(5));
        let watches = watched(tracing, config, super::optional_properties().into(), &orders, RUN_S);
        assert_eq!(ids(&watches, |verdict| matches!(verdict, Verdict::Violated(..))), expect);
    }
}

#[test]
fn recorded_calls_carry_the_threshold_of_the_service_that_decided() {
    for (own_rates, records_all, expect) in
        [(false, false, "ot=th:8"), (false, true, "ot=th:0"), (true, false, "ot=th:c")]
    {
        let tracing = Tracing {
            percent: Some(50),
            own_rates,
            sends_state: true,
            order_every: Micros::from_ms(100),
            ..Tracing::new()
        };
        let mut world = World::new(tracing, world(SEED, Micros::from_ms(5)));
        let mut records = Vec::new();
        world.run_until(Micros::ZERO, &mut records);
        world.apply(&ask(FRONT, &Request::RecordAll(records_all)), Micros::ZERO, &mut records);
        while world.now() < Micros::from_s(3) && world.step(&mut records) {}
        let mut recorded = 0;
        records.retain(|record| matches!(record.what, What::Sent { from: STOCK, .. }));
        for (_, message) in sent(&records) {
            if let Message::Request(call) = message {
                let context = call.traceparent.as_deref().and_then(parse).expect("a valid header");
                let is_recorded = context.flags & SAMPLED != 0;
                assert_eq!(call.tracestate.as_deref(), is_recorded.then_some(expect));
                recorded += u32::from(is_recorded);
            }
        }
        assert!(recorded > 0);
    }
}

#[test]
fn the_stored_run_of_late_spans_has_three_acts() {
    let broken = super::BROKEN.iter().find(|it| it.variant == "late-alone");
    let lines = broken.expect("the variant is listed").script.lines();
    assert_eq!(lines.filter(|line| !line.ends_with(" end")).count(), 3);
}

/// The properties that are no longer guaranteed after these acts, because one of their assumptions has failed.
fn unclaimed(acts: &[(u64, Input)]) -> Vec<&'static str> {
    let is_unclaimed = |verdict: &Verdict| matches!(verdict, Verdict::Unclaimed(..));
    ids(&watches(Variant::None, acts), is_unclaimed)
}

#[test]
fn true_durations_need_a_clock_of_the_right_rate() {
    assert_eq!(unclaimed(&[(100, order()), (120, clock_jump())]), NONE);
    let drift = Input::node(ORDERS, NodeFault::Drift(1_000_000));
    assert_eq!(unclaimed(&[(100, order()), (120, drift)]), ["true-durations"]);
}

#[test]
fn nothing_is_claimed_of_calls_and_spans_that_are_forgotten() {
    let after = |orders: u64| {
        let mut acts = vec![(50, Input::node(ORDERS, NodeFault::Pause))];
        acts.extend((0..orders).map(|k| (100 + k, order())));
        acts.push((900, Input::node(ORDERS, NodeFault::Resume)));
        unclaimed(&acts)
    };
    assert_eq!(after(5), NONE);
    assert_eq!(after(200), ["one-trace", "parent-known", "sampled", "true-durations"]);
}
